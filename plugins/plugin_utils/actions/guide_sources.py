# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documents of the Security Update Guide, from a web service or from saved files."""

import ssl
import threading
import zlib
from collections.abc import Callable, Iterator
from concurrent.futures import Future, wait
from datetime import date
from functools import partial
from http import HTTPStatus
from http.client import HTTPException
from io import BufferedIOBase
from pathlib import Path
from urllib.error import HTTPError, URLError
from urllib.parse import urljoin, urlsplit

from ansible.module_utils.urls import open_url

from ..exchange.catalogue.guide_document import DOCUMENT_ID, Document, document_id, parse_document
from ..files import limits, printable
from ..hosts.errors import Refused

SILENCE = 60.0
"""Most seconds without an answer."""
DURATION = 900.0
"""Most seconds for a whole document with its redirects."""
_REDIRECTS = (301, 302, 303, 307, 308)
_MAX_REDIRECTS = 10
_CHUNK_SIZE = 64 * 1024
_LOOPBACK = ("localhost", "127.0.0.1", "::1")
_NETWORK_REMEDY = (
    "Check the control node's way to that address, and https_proxy in its environment, or try later. Without internet,"
    " save the documents elsewhere, and specify their folder in catalogue_source."
)
_CA_REMEDY = "Add the CA, such as that of your proxy, to the system's certificates, or name its file in SSL_CERT_FILE."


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
        document = _within_duration(partial(_fetch, address))
    except HTTPError as error:
        if error.code == HTTPStatus.NOT_FOUND:
            return None
        raise Refused(f"{address} answers with HTTP {error.code}", remedy=_NETWORK_REMEDY) from None
    except (OSError, ValueError, HTTPException, EOFError, zlib.error) as error:
        cause = error.reason if isinstance(error, URLError) else error
        remedy = _CA_REMEDY if isinstance(cause, ssl.SSLCertVerificationError) else _NETWORK_REMEDY
        raise Refused(f"{address} cannot be read: {_describe_error(cause)}", remedy=remedy) from None
    if document.month != month:
        raise Refused(f"{address} answers with the document {document_id(document.month)}", remedy=_NETWORK_REMEDY)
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
                documents.append(parse_document(_read_chunks(file)))
    except (OSError, ValueError) as error:
        raise Refused(
            f"{printable.line(str(path))} cannot be read: {_describe_error(error)}",
            remedy="Specify a folder with one whole document for each month, saved as XML, such as 2027-Jan.xml.",
        ) from None
    return documents, others


def _within_duration(fetch: Callable[[], Document]) -> Document:
    """Return the result of ``fetch``. Raises TimeoutError, also while headers trickle in, which no socket notices."""
    outcome: Future[Document] = Future()

    def work() -> None:
        try:
            outcome.set_result(fetch())
        except Exception as error:
            outcome.set_exception(error)

    # A thread that is given up ends with the process of the task. That of an executor would be waited for.
    threading.Thread(target=work, daemon=True).start()
    if not wait([outcome], timeout=DURATION).done:
        raise TimeoutError(f"it takes longer than {DURATION / 60:.0f} minutes")
    return outcome.result()


def _fetch(address: str) -> Document:
    """Download a document. Redirects are followed here, because urllib reads their bodies, and accepts any target."""
    headers = {"Accept": "application/xml"}
    for _request in range(_MAX_REDIRECTS + 1):
        try:
            with open_url(
                address, headers=headers, timeout=SILENCE, use_netrc=False, follow_redirects="none"
            ) as answer:
                return parse_document(_read_chunks(answer))
        except HTTPError as error:
            error.close()
            if error.code not in _REDIRECTS or not error.headers.get("Location"):
                raise
            address = _redirect_target(address, error.headers["Location"])
    raise ValueError(f"it redirects more than {_MAX_REDIRECTS} times")


def _redirect_target(address: str, location: str) -> str:
    """Return the address to which a redirect leads. Raises ValueError if it has less protection."""
    target = urljoin(address, location.replace(" ", "%20"))
    url = urlsplit(target)
    if not _is_protected(target) or url.scheme not in ("https", urlsplit(address).scheme):
        raise ValueError(f"it redirects to an address without TLS ({url.scheme}://{url.hostname or ''})")
    return target


def _is_protected(address: str) -> bool:
    try:
        url = urlsplit(address)
    except ValueError:
        return False
    return url.scheme == "https" or (url.scheme == "http" and url.hostname in _LOOPBACK)


def _read_chunks(stream: BufferedIOBase) -> Iterator[bytes]:
    while piece := stream.read1(_CHUNK_SIZE):
        yield piece


def _describe_error(error: object) -> str:
    """Return an error in words. One of HTTP may quote the server's text, and one on a proxy's address its password."""
    if isinstance(error, HTTPException):
        return f"the request has failed ({type(error).__name__})"
    text = printable.line(str(getattr(error, "strerror", None) or error))
    return "the proxy's address is invalid" if "@" in text else text
