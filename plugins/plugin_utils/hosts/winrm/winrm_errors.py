# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors between the control node and a WinRM service: a sentence with the remedy for that cause."""

import contextlib
import re
import socket
from typing import Any
from urllib.parse import urljoin, urlsplit

from .. import certificates, tls_probe
from ..accounts import is_local
from ..addresses import format_address
from ..errors import (
    LOGON_REFUSED,
    WRONG_SETTINGS,
    ConnectionLost,
    HostError,
    NoCredential,
    PasswordRefused,
    Refused,
    Unreachable,
    unresolved_name,
)
from ..kerberos_packages import kerberos_install_remedy, missing_library
from ..timeouts import if_only_slow
from . import kerberos_errors, wsman_faults

with contextlib.suppress(ImportError):  # require() reports it, when a session is opened
    import requests
    from pypsrp.exceptions import AuthenticationError, WinRMError, WinRMTransportError, WSManFaultError
    from spnego.exceptions import SpnegoError

lazy from .transport import Endpoint

OPERATION_TIMEOUT = 2150858793
"""0x80338029: there was no result within the operation timeout; request it again."""
COMMAND_GONE = 995
"""The operation has ended because its shell has."""
SHELL_GONE = 2150858843
"""0x8033805B: the server has no such shell."""
_NO_SHELLS = 2150859180
"""0x803381AC: the service is configured to accept no remote shells."""
NOT_EXECUTED = frozenset(
    {
        SHELL_GONE,
        2150858815,  # 0x8033803F QUOTA_LIMIT
        2150859173,  # 0x803381A5 QUOTA_MAX_SHELLS
        2150859174,  # 0x803381A6 QUOTA_MAX_OPERATIONS: a shell's commands count until the shell is deleted
        2150859175,  # 0x803381A7 QUOTA_USER
        2150859176,  # 0x803381A8 QUOTA_SYSTEM
        2150859179,  # 0x803381AB QUOTA_MAX_SHELLUSERS
        *range(2150859236, 2150859243),  # 0x803381E4 to EA, QUOTA_*_PPQ: limits of a single endpoint
    }
)
"""Faults (wsmerror.h [V]) that the service returns before it begins anything."""
_TOO_LONG = re.compile(r"Request (?:Header )?Too Long", re.IGNORECASE)
"""The page with which Windows refuses a large Kerberos ticket, for WinRM as for IIS [V, KB 2020943]."""
PROFILE_UNLOADED = 2147943418
"""0x800703FA: a registry key is marked for deletion, because Windows has unloaded the account's profile [V, KB
2287297]. A new shell works [V, WinRb/WinRM#200]."""
NEEDS_NEW_SHELL = NOT_EXECUTED | {PROFILE_UNLOADED}
"""Faults after which a command is sent to a new shell, if they have answered its start."""
_UNDECIDED_STATUSES = frozenset({500, 502, 504})
"""HTTP statuses that do not show whether a request was carried out: a gateway got no valid response or none in time [V,
RFC 9110, 15.6], or the server failed at some point."""
_ACCESS_DENIED = (5, 0x80070005)
_MAX_PATH_LENGTH = 80
_LOG_PREFIX = re.compile(r"\[(?:ClientAccessServer|AuthZRequestId)=[^\]]*\] *")
"""Text that Exchange puts before its sentence, for its logs: some 200 characters [V, quoted answers]."""
_MAY_BE_DONE = "check that the host is up; the request may have been carried out"
WITHOUT_NTLM = (
    "NTLM is disabled, or the account is in Protected Users: use Kerberos (mailops_exchange_transport: kerberos, "
    "with the server's FQDN)"
)
"""Further cause of a refused NTLM logon, with its remedy."""
_PORTS = "correct ansible_port: WinRM listens on 5985 without TLS (WinRM 1.1: 80), with it on 5986 (443)"
"""Remedy for a port on which WinRM does not respond."""


class Redirected(Exception):
    """A response redirects to another address. It is not followed, because the logon would be sent there."""

    def __init__(self, answer: requests.Response) -> None:
        """Store the target in a form that can be shown."""
        super().__init__(f"HTTP status {answer.status_code}")
        self.status = answer.status_code
        self.target = _printable_address(answer.url, answer.headers["Location"])


class NoLogonAsked(Exception):
    """The response does not ask for a logon, as on a web site. Without one a message could not be encrypted."""


class LogonForgotten(Exception):
    """A message on a connection with a logon was refused unread with a request for a logon."""


def _printable_address(request_url: str, location: str) -> str:
    """Return an address from a server in a form for people.

    It has no credentials, query or control characters.
    """
    try:
        parts = urlsplit(urljoin(request_url, re.sub(r"[^!-~]", "", location)))
        origin = f"{parts.scheme}://{format_address(parts.hostname or '', parts.port)}"
    except ValueError:
        return "an address that cannot be read"
    path = parts.path if len(parts.path) <= _MAX_PATH_LENGTH else f"{parts.path[:_MAX_PATH_LENGTH]} ..."
    return f"{origin}{path}"


def fault_code(error: HostError) -> int | None:
    """Return the number of the WS-Management fault that caused this error, or None if there was none."""
    code = error.details.get("fault")
    return code if isinstance(code, int) else None


def may_be_passing_fault(error: Unreachable) -> bool:
    """Return whether the error is a WS-Management fault other than access denied, with or without a number."""
    return "fault" in error.details and error.why != LOGON_REFUSED


def translate(error: Exception, endpoint: Endpoint, host: str, *, may_have_run: bool) -> HostError:
    """Return an exception of the libraries as one of ours: a sentence and a remedy, without secrets.

    ``may_have_run``: the request makes the host run something. Unless the response shows that it has not begun, the
    result is ConnectionLost, because the host may have done it, or may still be doing it.
    """
    if isinstance(error, HostError):
        return error

    error = wsman_faults.expand_fault(error)
    where = f"{host} ({endpoint.url})"
    if isinstance(error, Redirected):
        return Unreachable(
            f"{where} redirects to {error.target} (HTTP status {error.status}), and no logon is sent to another"
            " address",
            remedy="check what is listening there; if the host's WinRM is at the other address, set that: "
            "ansible_host, ansible_port, mailops_exchange_scheme, mailops_exchange_path",
        )
    if isinstance(error, NoLogonAsked):
        return Unreachable(
            f"{where} responds like a website and does not ask for a logon: WinRM is not listening there",
            remedy=f"check what is listening there, or {_PORTS}",
            why=WRONG_SETTINGS,
            wrong_port=True,
        )
    if isinstance(error, LogonForgotten):
        return Unreachable(
            f"{where} accepts user {endpoint.user}, but asks for the logon again with the next message",
            remedy="connect to the host directly: a load balancer or proxy that shares connections among its clients "
            "loses their logon",
            why=WRONG_SETTINGS,
        )

    if isinstance(error, WSManFaultError):
        return _fault_error(error, where, endpoint, host, may_have_run)
    if isinstance(error, AuthenticationError):
        return _naming_ntlm(_logon_error(error, endpoint, where), endpoint)
    if isinstance(error, WinRMTransportError) and error.code == 400 and _TOO_LONG.search(error.response_text or ""):
        return Unreachable(
            f"{where} refuses the logon as too long: the account's Kerberos ticket lists too many groups",
            remedy="use an account that is in fewer groups, or raise MaxFieldLength and MaxRequestBytes in the "
            "server's registry (KB 2020943)",
            why=WRONG_SETTINGS,
        )
    if isinstance(error, WinRMTransportError):
        message = f"{where} responded with HTTP status {error.code} instead of WS-Management"
        if may_have_run and error.code in _UNDECIDED_STATUSES:
            return ConnectionLost(message, remedy=_MAY_BE_DONE)
        return Unreachable(message, remedy=f"check what is listening there, or {_PORTS}")

    if isinstance(error, requests.exceptions.SSLError):
        return _tls_error(error, endpoint, where)
    if isinstance(error, requests.exceptions.ConnectTimeout):
        return Unreachable(
            f"{where} did not respond within {endpoint.connection_timeout} s",
            remedy="check that the host is up, that ansible_host is its address, and that no firewall blocks the port"
            + if_only_slow("connection_timeout"),
        )
    if isinstance(error, requests.exceptions.RequestException):
        return _network_error(error, endpoint, host, may_have_run)
    if isinstance(error, OSError):
        return Refused(f"a file for the connection to {where} cannot be used: {_short_text(error)}")

    # The Kerberos library raises its own errors for a wrong password and for an unknown realm.
    if isinstance(error, (SpnegoError, ImportError)) or type(error).__module__.partition(".")[0] == "krb5":
        return _naming_ntlm(_logon_impossible_error(error, endpoint, where), endpoint)
    if isinstance(error, ValueError) and "incompatible with the specified auth_provider" in str(error):
        return _logon_not_offered_error(endpoint, where)
    if isinstance(error, (WinRMError, ValueError, SyntaxError, LookupError, AttributeError, TypeError)):
        # The response is not XML, does not belong to the request, or lacks parts that the library expects.
        error_class = ConnectionLost if may_have_run else Unreachable
        return error_class(
            f"{where} sent a response that is not a WS-Management message: {_short_text(error)}",
            remedy=f"check what is listening there, or {_PORTS}",
        )
    raise error


def parse_wmi_error(error: Exception) -> tuple[int | None, str] | None:
    """Return code and sentence of an error of WMI itself, or None if the error occurred before WMI was reached."""
    error = wsman_faults.expand_fault(error)
    if not isinstance(error, WSManFaultError):
        return None
    code = error.code if isinstance(error.code, int) else None
    if code in (*_ACCESS_DENIED, OPERATION_TIMEOUT, COMMAND_GONE) or code in NOT_EXECUTED:
        return None
    reason = _fault_reason(error)
    return code, f"error {code if code is not None else error.code}, {reason}"


def _fault_reason(error: Any) -> str:
    """Return the sentence of a fault in one line, shortened."""
    return _LOG_PREFIX.sub("", " ".join(str(error.reason or "no reason given").split()))[:300]


def _fault_error(error: Any, where: str, endpoint: Endpoint, host: str, may_have_run: bool) -> HostError:
    code = error.code if isinstance(error.code, int) else None
    if code == OPERATION_TIMEOUT:
        # Clients "expect a response or a fault within the specified time" [V, DSP0226 6.1]; the operation continues.
        error_class = ConnectionLost if may_have_run else Unreachable
        return error_class(
            f"{where} did not finish the operation in time",
            remedy="check the host's load, or raise mailops_exchange_operation_timeout, and keep "
            "mailops_exchange_read_timeout above it",
            fault=code,
        )

    refusal = f"error {code or error.code}, {_fault_reason(error)}"
    text = f"WinRM on {host} ({endpoint.url}) refused the request: {refusal}"
    if code == COMMAND_GONE or (code is None and may_have_run):
        # A fault without a number may be any error within the service, at any moment.
        return ConnectionLost(text, remedy=_MAY_BE_DONE, fault=code, refusal=refusal)
    if code == _NO_SHELLS:
        return Unreachable(
            f"a policy disables WinRM remote shells on {where}",
            remedy="enable the policy Allow Remote Shell Access for the host (Computer Configuration, Administrative"
            " Templates, Windows Components, Windows Remote Shell)",
            why=WRONG_SETTINGS,
            fault=code,
        )

    if code in _ACCESS_DENIED:
        remedy = "make the account a member of the host's local Administrators group: only they may use WinRM"
        if is_local(endpoint.user or "", host):
            # V: Microsoft's documents on WinRM
            remedy += (
                "; if it is one, log on as the built-in Administrator, or set LocalAccountTokenFilterPolicy to 1 "
                "there: Windows removes administrator rights from other local accounts that log on remotely"
            )
        return Unreachable(text, remedy=remedy, why=LOGON_REFUSED, fault=code, refusal=refusal)

    remedy = ""
    if code == SHELL_GONE:
        remedy = (
            "connect to the host directly: a load balancer that sends each message to a different server loses the "
            "shell"
        )
    elif code in NOT_EXECUTED:
        remedy = "shells from earlier runs may still be open; they time out after a few minutes"
    return Unreachable(text, remedy=remedy, fault=code, refusal=refusal)


def with_way_to_ntlm(remedy: str, endpoint: Endpoint) -> str:
    """Return the remedy of a logon. It names NTLM, too, if Kerberos only follows from the user's name."""
    if endpoint.auth != "kerberos" or endpoint.is_auth_chosen:
        return remedy
    return f"{remedy.rstrip('.')}; to do without Kerberos, set mailops_exchange_transport: ntlm"


def _naming_ntlm(error: HostError, endpoint: Endpoint) -> HostError:
    error.remedy = with_way_to_ntlm(error.remedy, endpoint)
    return error


def _logon_error(error: Exception, endpoint: Endpoint, where: str) -> HostError:
    if "authentication methods" in str(error):
        return _logon_not_offered_error(endpoint, where)
    if endpoint.auth == "certificate":
        return Unreachable(
            f"{where} does not accept the client certificate",
            remedy="map the certificate to an account on the host (winrm/config/service/certmapping)",
            why=LOGON_REFUSED,
        )
    if endpoint.auth in ("kerberos", "negotiate") and not isinstance(error, PasswordRefused):
        # The domain has issued a ticket, so the password is right.
        return Unreachable(
            f"{where} does not accept user {endpoint.user} ({endpoint.auth}), although the domain does",
            remedy=f"check that the account is an administrator there, and {kerberos_errors.OTHER_OWNER_REMEDY}",
            why=LOGON_REFUSED,
        )
    remedy = (
        "check ansible_user (DOMAIN\\name or name@domain) and ansible_password, and that the account is not locked out"
    )
    if endpoint.auth in ("ntlm", "negotiate"):
        # The response is the same for every reason.
        remedy += f"; an Edge Transport server needs a local account; if all of that is correct, {WITHOUT_NTLM}"
    return Unreachable(
        f"{where} does not accept user {endpoint.user} ({endpoint.auth})", remedy=remedy, why=LOGON_REFUSED
    )


def _logon_not_offered_error(endpoint: Endpoint, where: str) -> HostError:
    return Unreachable(
        f"{where} does not offer the {endpoint.auth} logon",
        remedy=f"allow {'Negotiate' if endpoint.auth != 'certificate' else 'Certificate'} in the host's "
        "WinRM service (winrm get winrm/config/service/auth), or set mailops_exchange_transport to another logon",
        why=LOGON_REFUSED,
    )


def _logon_impossible_error(error: Exception, endpoint: Endpoint, where: str) -> HostError:
    known_cause = kerberos_errors.cause(error)
    if known_cause:
        what, remedy = known_cause
        error_class = NoCredential if kerberos_errors.is_about_the_account(error) else Unreachable
        return error_class(
            f"no Kerberos ticket for {where}: {what}", remedy=remedy, why=kerberos_errors.why_unreachable(error)
        )
    text = f"the {endpoint.auth} logon to {where} is not possible: {_short_text(error)}"
    if endpoint.auth == "kerberos" and missing_library():
        return NoCredential(text, remedy=kerberos_install_remedy(), why=LOGON_REFUSED)
    remedy = "check ansible_user and ansible_password"
    if endpoint.auth == "kerberos":
        remedy = (
            "check that krb5.conf knows the realm, and that ansible_host is the host's FQDN; without "
            "ansible_password get a ticket with kinit"
        )
    return Unreachable(text, remedy=remedy, why=LOGON_REFUSED)


def _tls_error(error: Exception, endpoint: Endpoint, where: str) -> HostError:
    certificate_problem = certificates.explain_refusal(error, endpoint.address, "mailops_exchange_ca_trust_path")
    if certificate_problem:
        what, remedy = certificate_problem
        return Unreachable(f"the certificate of {where} {what}", remedy=remedy, why=WRONG_SETTINGS)
    if tls_probe.speaks_http(endpoint.address, endpoint.port):
        return _plain_http_error(where)
    return Unreachable(
        f"no TLS connection to {where}: {_short_text(error)}",
        remedy="Windows Server 2003 supports only TLS 1.0, which this machine may refuse: use http with message "
        "encryption instead (mailops_exchange_scheme: http)",
        why=WRONG_SETTINGS,
    )


def _network_error(error: Exception, endpoint: Endpoint, host: str, may_have_run: bool) -> HostError:
    text = str(error)
    where = f"{host} ({endpoint.url})"
    if any(sign in text for sign in ("NameResolutionError", "Failed to resolve")):
        return unresolved_name(host, endpoint.address, is_temporary=f"[Errno {socket.EAI_AGAIN}]" in text)
    if "NewConnectionError" in text:
        if "refused" in text:
            what = "refuses the connection"
            remedy = f"check whether WinRM runs on the host, or {_PORTS}"
        else:
            what = "cannot be reached over the network"
            remedy = "check the network, the firewall and ansible_host"
        return Unreachable(f"{where} {what}", remedy=remedy)

    if isinstance(error, requests.exceptions.Timeout):
        what = f"did not respond within {endpoint.read_timeout} s"
        if_slow = if_only_slow("read_timeout")
    else:
        what = "dropped the connection"
        if_slow = ""
    if may_have_run:
        return ConnectionLost(f"{where} {what}", remedy=_MAY_BE_DONE + if_slow)
    if endpoint.scheme == "http" and tls_probe.speaks_tls(endpoint.address, endpoint.port):
        message = f"{where} uses TLS on this port, but plain http was sent"
        return Unreachable(
            message, remedy=f"set mailops_exchange_scheme: https, or {_PORTS}", why=WRONG_SETTINGS, wrong_port=True
        )
    if endpoint.scheme == "https" and tls_probe.speaks_http(endpoint.address, endpoint.port):
        return _plain_http_error(where)
    return Unreachable(f"{where} {what}", remedy=f"check whether the host is up{if_slow}")


def _plain_http_error(where: str) -> Unreachable:
    remedy = f"set mailops_exchange_scheme: http, whose messages are encrypted by the logon's keys, or {_PORTS}"
    return Unreachable(
        f"{where} uses http without TLS on this port", remedy=remedy, why=WRONG_SETTINGS, wrong_port=True
    )


def _short_text(error: Exception) -> str:
    return " ".join(str(error).split())[:300] or type(error).__name__
