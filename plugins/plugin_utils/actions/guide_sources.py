# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documents of the Security Update Guide, from a web service or from saved files."""

from __future__ import annotations

import ssl
import time
import zlib
from collections.abc import Iterator
from datetime import date
from http import HTTPStatus
from http.client import HTTPException
from io import BufferedIOBase
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.parse import urlsplit

from ansible.module_utils.urls import open_url

from ..exchange.catalogue.guide_document import DOCUMENT_ID, Document, document_id, parse_document
from ..files import limits, printable
from ..hosts.errors import Refused

SILENCE, DURATION = 60.0, 900.0
"""Most seconds without an answer, and for a whole document."""
_PIECE = 64 * 1024
_LOOPBACK = ("localhost", "127.0.0.1", "::1")
_NETWORK = (
    "Check the control node's way to that address, and https_proxy in its environment, or try later. Without internet,"
    " save the documents elsewhere, and specify their folder in catalogue_source."
)
_AUTHORITY = "Add the CA, such as that of your proxy, to the system's certificates, or name its file in SSL_CERT_FILE."


def check_address(address: str) -> None:
    """Raise Refused unless the documents can be trusted to come from this address, and messages may show it."""
    if "@" in address or "?" in address or not _is_protected(address):
        raise Refused(
            "catalogue_source is not an https address without account and query",
            remedy="Specify such an address, or a folder with saved documents. Only localhost may use http.",
        )


def download(service: str, month: date) -> Document | None:
    """Return the document of a month, or None if the service has none. Raises Refused."""
    address = f"{service.rstrip('/')}/cvrf/{document_id(month)}"
    try:
        with open_url(address, headers={"Accept": "application/xml"}, timeout=SILENCE, use_netrc=False) as answer:
            if not _is_protected(answer.url):
                raise ValueError("it redirects to an address without TLS")
            document = parse_document(_pieces(answer))
    except HTTPError as error:
        error.close()
        if error.code == HTTPStatus.NOT_FOUND:
            return None
        raise Refused(f"{address} answers with HTTP {error.code}", remedy=_NETWORK) from None
    except (OSError, ValueError, HTTPException, EOFError, zlib.error) as error:
        cause = error.reason if isinstance(error, URLError) else error
        remedy = _AUTHORITY if isinstance(cause, ssl.SSLCertVerificationError) else _NETWORK
        raise Refused(f"{address} cannot be read: {_reason(cause)}", remedy=remedy) from None
    if document.month != month:
        raise Refused(f"{address} answers with the document {document_id(document.month)}", remedy=_NETWORK)
    return document


def read_saved(folder: Path) -> tuple[list[Document], list[str]]:
    """Return the documents in a folder, and the names of its other files. Raises Refused."""
    documents = []
    others = []
    path = folder
    try:
        for path in sorted(folder.iterdir()):
            is_named_like_one = path.suffix.lower() == ".xml" or DOCUMENT_ID.fullmatch(path.stem)
            if path.name.startswith(".") or not is_named_like_one:
                others.append(printable.line(path.name))
                continue
            with limits.open_file(path, limits.GUIDE) as file:
                documents.append(parse_document(_pieces(file)))
    except (OSError, ValueError) as error:
        raise Refused(
            f"{printable.line(str(path))} cannot be read: {_reason(error)}",
            remedy="Specify a folder with one whole document for each month, saved as XML, such as 2027-Jan.xml.",
        ) from None
    return documents, others


def _is_protected(address: str) -> bool:
    try:
        url = urlsplit(address)
    except ValueError:
        return False
    return url.scheme == "https" or (url.scheme == "http" and url.hostname in _LOOPBACK)


def _pieces(stream: BufferedIOBase) -> Iterator[bytes]:
    end = time.monotonic() + DURATION
    while piece := stream.read1(_PIECE):
        if time.monotonic() > end:
            raise TimeoutError(f"it takes longer than {DURATION / 60:.0f} minutes")
        yield piece


def _reason(error: object) -> str:
    """Return an error in words. One of HTTP may quote the server's text, and one on a proxy's address its password."""
    if isinstance(error, HTTPException):
        return f"the request has failed ({type(error).__name__})"
    text = printable.line(str(getattr(error, "strerror", None) or error))
    return "the proxy's address is invalid" if "@" in text else text
