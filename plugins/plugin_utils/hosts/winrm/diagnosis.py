# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The doctor's steps for the WinRM channel: name, port, protocol, logon."""

import contextlib
import re
import warnings
from collections.abc import Iterator
from dataclasses import replace

from .. import diagnosis
from ..diagnosis import Finding
from ..errors import HostError
from ..kerberos_packages import kerberos_install_remedy, missing_library
from .http_session import prepare
from .transport import IDENTIFY, Endpoint, require
from .winrm_errors import Redirected, translate, with_way_to_ntlm

with contextlib.suppress(ImportError):  # require() reports it
    import requests

lazy from .session import WinrmSession

# MS-WSMV: with this header and this message a client may identify the service before it logs on [V].
_IDENTIFY_HEADERS = {"WSMANIDENTIFY": "unauthenticated", "Content-Type": "application/soap+xml;charset=UTF-8"}
_CHECK_SCHEME = "Check that scheme and port match: http on 5985 (WinRM 1.1: 80), https on 5986 (443)."
_CHECK_LISTENER = "Check `winrm enumerate winrm/config/listener` on the host, and the options port, scheme and path."


def check_channel(session: WinrmSession) -> Iterator[Finding]:
    """Yield the steps. A step is skipped if an earlier one that it needs has failed."""
    endpoint = session.endpoint
    try:
        require()
    except HostError as error:
        yield diagnosis.error_finding("channel", "Channel", error)
        return
    yield Finding(
        "channel", "Channel", "ok", f"winrm: {endpoint.url}, logon by {endpoint.auth} as {endpoint.user or '-'}"
    )
    if endpoint.auth == "kerberos":
        libraries = kerberos()
        yield replace(libraries, remedy=libraries.remedy and with_way_to_ntlm(libraries.remedy, endpoint))

    name, addresses = diagnosis.resolve(endpoint.address)
    yield name
    if not addresses:
        yield from diagnosis.skipped_findings("port", "dialect", "logon")
        return

    port = diagnosis.check_port(endpoint.address, endpoint.port, "WinRM")
    yield port
    if port.result == "failed":
        yield from diagnosis.skipped_findings("dialect", "logon")
        return

    yield identify(endpoint, session.host)
    # Also if the service was not identified: some releases do not respond before a logon.
    yield diagnosis.logon(session)


def kerberos() -> Finding:
    """Return whether the libraries exist that only a logon by Kerberos needs."""
    title = "Library kerberos"
    if problem := missing_library():
        return Finding("library_kerberos", title, "failed", problem, kerberos_install_remedy())
    return Finding("library_kerberos", title, "ok", "krb5 and gssapi are installed")


def identify(endpoint: Endpoint, host: str) -> Finding:
    """Return which service responds on the port, without a logon."""
    title = "Protocol"
    try:
        with requests.Session() as http, warnings.catch_warnings():
            # Proxies for web pages do not lead to a server's management port.
            http.trust_env = False
            # The operator has chosen not to verify the certificate.
            warnings.simplefilter("ignore")
            http.verify = endpoint.cert_validation
            prepare(http, tls=endpoint.scheme == "https")
            answer = http.post(
                endpoint.url,
                data=IDENTIFY,
                headers=_IDENTIFY_HEADERS,
                timeout=(endpoint.connection_timeout, endpoint.read_timeout),
                allow_redirects=False,
            )
    except requests.exceptions.Timeout:
        # The port has just accepted a connection, so its service expects another protocol.
        observation = f"the port accepts connections, but does not respond to {endpoint.scheme.upper()}"
        return Finding("dialect", title, "failed", observation, f"{_CHECK_SCHEME} {_CHECK_LISTENER}")
    except requests.exceptions.ConnectionError as error:
        if endpoint.scheme == "http" and "BadStatusLine" in str(error):
            return Finding("dialect", title, "failed", "the service on this port does not speak HTTP", _CHECK_LISTENER)
        return diagnosis.error_finding("dialect", title, translate(error, endpoint, host, may_have_run=False))
    except Exception as error:
        return diagnosis.error_finding("dialect", title, translate(error, endpoint, host, may_have_run=False))

    if answer.is_redirect:
        redirect_error = translate(Redirected(answer), endpoint, host, may_have_run=False)
        return diagnosis.error_finding("dialect", title, redirect_error)

    offered = ", ".join(
        part.split()[0] for part in answer.headers.get("WWW-Authenticate", "").split(",") if part.strip()
    )
    transport = "HTTP" if endpoint.scheme == "http" else "HTTPS"
    product = re.search(r"ProductVersion>([^<]*)<", answer.text)
    if answer.status_code == 200 and product:
        return Finding("dialect", title, "ok", f"WS-Management over {transport}: {product[1].strip()}")
    if answer.status_code == 401 and offered:
        return Finding("dialect", title, "ok", f"{transport} with a logon, offered: {offered}")

    server = answer.headers.get("Server") or "no name"
    observation = f"{transport} status {answer.status_code} instead of WS-Management (server: {server})"
    return Finding("dialect", title, "failed", observation, _CHECK_LISTENER)
