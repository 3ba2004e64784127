# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors of Exchange's cmdlets and of the connection to them: one sentence each, with the remedy of that cause."""

import contextlib
import re
from collections.abc import Sequence
from typing import Any

from ..hosts import certificates
from ..hosts.errors import (
    LOGON_REFUSED,
    NO_CONTROLLER,
    NO_DNS,
    NO_SUCH_NAME,
    WRONG_SETTINGS,
    ConnectionLost,
    HostError,
    Unreachable,
    WaitTimeout,
)
from ..hosts.kerberos_packages import kerberos_install_remedy, missing_library
from ..hosts.winrm import kerberos_errors, wsman_faults
from ..hosts.winrm.transport import Endpoint
from ..hosts.winrm.winrm_errors import COMMAND_GONE, NOT_EXECUTED, SHELL_GONE, Redirected, fault_code, translate

with contextlib.suppress(ImportError):  # reported by require(), when a shell is opened
    import requests
    from pypsrp.exceptions import AuthenticationError, WinRMTransportError

USE_HTTPS_REMEDY = (
    "set scheme: https (port 443): the server identifies a client's shell by a cookie that cannot be sent over http"
)
"""Remedy if a shell is not found because the client must not send that cookie."""
NO_SUCH_CMDLET = "CommandNotFoundException"
"""Reason of an error: the cmdlet does not exist on the server, or not for this account."""
_NO_CONFIGURATION = 2150858811
_ACCESS_DENIED = 5
# Exchange's own refusals have the same number as every error of PowerShell's plugin. This text is the one for accounts
# without a role [V, quoted answers]. Other texts of AuthZ mean a problem of the server, or a budget that is used up.
_NO_ROLE = "FailureCategory=AuthZ-CmdletAccessDenied"
_NO_DIRECTORY_RIGHT = "INSUFF_ACCESS_RIGHTS"
NO_SUCH_PARAMETER = "ParameterBindingException"
_TOO_MANY_SHELLS = "maximum number of connections"
# Response of Exchange's front end itself: plain text instead of a message [V, quoted by administrators].
_FRONT_END_FAILURE = re.compile(
    r"(?:BackEndServer=(?P<back_end>[\w.-]+)[^\]]*\]\s*)?\[FailureCategory=(?P<category>Cafe-\w+)\](?P<explanation>[^<]*)"
)
_ADD_ROLE = (
    "add the account to a role group that has the cmdlet, such as Organization Management (or View-Only "
    "Organization Management for read-only use); Get-ManagementRole -Cmdlet {cmdlet} lists the roles"
)
# Type of the exception in an error record -> remedy. Exchange's texts depend on its language.
_REMEDIES = {
    NO_SUCH_CMDLET: f"Exchange hides cmdlets outside an account's management roles: {_ADD_ROLE}",
    NO_SUCH_PARAMETER: f"Exchange hides parameters outside an account's management roles: {_ADD_ROLE}",
    "ManagementObjectNotFoundException": "correct the name, or specify a domain controller that has the object",
    "ParseException": "this endpoint accepts only cmdlets with parameters, not scripts",
    "HostException": "the cmdlet prompts for input, which is not possible here",
}


class NoAnswer(Unreachable):
    """No server runs Exchange's cmdlets. That says nothing about the host that a task is for."""


class CmdletFailed(HostError):
    """A cmdlet ended with an error. ``reason``: type of the exception, which is the same in every language."""

    def __init__(self, message: str, *, reason: str, **details: Any) -> None:
        """Keep the reason for callers that expect it."""
        super().__init__(message, reason=reason, **details)
        self.reason = reason


def is_shell_limit(error: HostError) -> bool:
    """Return whether the account has reached its limit of open shells."""
    return fault_code(error) in NOT_EXECUTED - {SHELL_GONE} or _TOO_MANY_SHELLS in error.message


def advises_local_shell(error: HostError) -> bool:
    """Return whether the remedy of an error is the server's own shell."""
    return bool(error.details.get("advises_local_shell"))


def may_be_temporary(error: HostError) -> bool:
    """Return whether the same cmdlet may work later, without a change of the account, its roles or the settings.

    The errors of a directory that is away have many types, so every error without a known lasting cause counts. So does
    an unknown realm: Kerberos reports a failed DNS query with the same number [V, krb5: locate_kdc.c].
    """
    if _NO_ROLE in error.message or _NO_DIRECTORY_RIGHT in error.message:
        return False
    if isinstance(error, NoAnswer):
        return error.why in ("", *NO_CONTROLLER) and fault_code(error) != _NO_CONFIGURATION
    if isinstance(error, CmdletFailed):
        return error.reason not in _REMEDIES and error.details.get("category") != "PermissionDenied"
    return isinstance(error, WaitTimeout)


def from_error_records(records: Sequence[Any], cmdlet: str, server: str) -> CmdletFailed:
    """Return the first of a cmdlet's error records as an exception, with the others in its details.

    A cmdlet that was stopped may have no record [R], and a record may lack any of its parts.
    """
    if not records:
        message = f"{cmdlet} on {server} was terminated, and the server gives no reason"
        return CmdletFailed(message, reason="", remedy="check the server's load and its event logs", cmdlet=cmdlet)
    first, *others = records
    reason = _exception_type(first)
    text = _error_text(first) or "an error without a message"
    remedy = _REMEDIES.get(reason, "").format(cmdlet=cmdlet)
    category = getattr(_nested_attribute(first, "CategoryInfo", "Category"), "name", "NotSpecified")
    details: dict[str, Any] = {"category": category, "id": str(_nested_attribute(first, "FullyQualifiedErrorId") or "")}
    if others:
        details["others"] = [_error_text(record) for record in others]
    return CmdletFailed(f"{cmdlet} on {server}: {text}", reason=reason, remedy=remedy, cmdlet=cmdlet, **details)


def _nested_attribute(value: Any, *names: str) -> Any:
    for name in names:
        value = getattr(value, name, None)
    return value


def _error_text(record: Any) -> str:
    message = _nested_attribute(record, "ErrorDetails", "Message") or _nested_attribute(record, "Exception", "Message")
    return " ".join(str(message or "").split())


def _exception_type(record: Any) -> str:
    """Return the exception's type without its namespace: from the category, unless an endpoint leaves that out."""
    from_category = str(_nested_attribute(record, "CategoryInfo", "Reason") or "")
    types = [
        name.removeprefix("Deserialized.")
        for name in _nested_attribute(record, "Exception", "PSObject", "type_names") or []
    ]
    return from_category or (types[0].rpartition(".")[2] if types else "")


def from_connection_error(error: Exception, endpoint: Endpoint, server: str, *, may_have_run: bool) -> HostError:
    """Return any exception of the libraries as one of ours: ConnectionLost if the request ``may_have_run``."""
    error = wsman_faults.expand_fault(error)
    if isinstance(error, WinRMTransportError) and (match := _FRONT_END_FAILURE.search(error.response_text or "")):
        return _front_end_error(match, server, may_have_run)
    if isinstance(error, WinRMTransportError) and error.code in (404, 503):
        return _no_remote_shell_error(error.code, endpoint, server, may_have_run)
    if isinstance(error, WinRMTransportError) and error.code == 403 and _NO_ROLE not in (error.response_text or ""):
        return _forbidden_error(endpoint, server)
    if isinstance(error, AuthenticationError) and "authentication methods" in str(error):
        return _logon_not_offered_error(endpoint, server)
    if isinstance(error, ValueError) and "incompatible with the specified auth_provider" in str(error):
        return _logon_not_offered_error(endpoint, server)

    if isinstance(error, requests.exceptions.SSLError):
        certificate_problem = certificates.explain_refusal(error, endpoint.address, "ca_file")
        if certificate_problem:
            what, remedy = certificate_problem
            return Unreachable(f"the certificate of {server} {what}", remedy=remedy, why=WRONG_SETTINGS)

    translated = translate(error, endpoint, server, may_have_run=may_have_run)
    if isinstance(error, Redirected):
        translated.remedy = (
            "remove the redirect from the PowerShell virtual directory in IIS, or from the load balancer; if remote "
            "PowerShell is at the other address, specify that (servers, port, scheme)"
        )
        return translated
    return translated if translated is error or kerberos_errors.cause(error) else _with_remedy(translated, endpoint)


def may_have_taken_effect(error: Exception, endpoint: Endpoint, server: str) -> bool:
    """Return whether a request that was sent may have taken effect although there was no response."""
    error = wsman_faults.expand_fault(error)
    if isinstance(error, requests.exceptions.SSLError) or (
        # This is the response as long as Exchange's setup runs.
        isinstance(error, WinRMTransportError) and error.code == 503
    ):
        return False
    return isinstance(translate(error, endpoint, server, may_have_run=True), ConnectionLost)


def _no_remote_shell_error(status: int, endpoint: Endpoint, server: str, may_have_run: bool) -> HostError:
    if status == 503:
        # IIS sends this before it begins anything. A gateway may also have lost the server that was working on it.
        error_class = ConnectionLost if may_have_run else Unreachable
        return error_class(
            f"IIS on {server} responds, but remote PowerShell does not ({endpoint.url}): its application pool is "
            "stopped",
            remedy="use another Exchange server; on this one, Setup may be running, or MSExchangePowerShellAppPool "
            "needs to be started",
        )
    return Unreachable(
        f"{server} has no Exchange remote PowerShell at {endpoint.url}",
        remedy="if a cumulative update has removed remote PowerShell, set mailops_exchange_cmdlets: local; otherwise "
        "specify a Mailbox server with Exchange 2013 or later: an Edge Transport server has none",
        why=WRONG_SETTINGS,
        advises_local_shell=True,
    )


def _forbidden_error(endpoint: Endpoint, server: str) -> HostError:
    """Return the error for HTTP 403. Over http, its known cause is "Require SSL" [V, KB 2276957]."""
    remedy = "check whether IIS, a proxy or a Client Access rule denies the control node the PowerShell directory"
    if endpoint.scheme == "http":
        remedy = (
            'if "Require SSL" is set on the PowerShell virtual directory in IIS, clear it, or specify scheme: https in '
            f"mailops_exchange_shell; otherwise {remedy}"
        )
    message = f"{server} responds, but refuses remote PowerShell with HTTP 403 ({endpoint.url})"
    return Unreachable(message, remedy=remedy, why=WRONG_SETTINGS)


def _front_end_error(match: re.Match[str], server: str, may_have_run: bool) -> HostError:
    """Return the error for a healthy server that has handed the shell to an unreachable one."""
    error_class = ConnectionLost if may_have_run else Unreachable
    back_end = match["back_end"] or "another server"
    explanation = " ".join(match["explanation"].split())[:200]
    return error_class(
        f"{server} proxies remote PowerShell to {back_end}, which does not accept it: "
        f"{explanation or match['category']}",
        remedy=f"check that {back_end} is up and IIS is running, or also specify another Exchange server",
    )


def _logon_not_offered_error(endpoint: Endpoint, server: str) -> HostError:
    return Unreachable(
        f"remote PowerShell on {server} does not offer {endpoint.auth} authentication over {endpoint.scheme}",
        remedy="Exchange accepts only Kerberos unless another method is enabled (Set-PowerShellVirtualDirectory), and "
        "Basic only over https",
        why=LOGON_REFUSED,
    )


def _with_remedy(error: HostError, endpoint: Endpoint) -> HostError:
    """Return the error with a remedy for this endpoint, whose settings and causes differ from those of WinRM."""
    code = fault_code(error)
    why = getattr(error, "why", "")
    if code == _NO_CONFIGURATION:
        error.remedy = "check what is listening there: the session configuration Microsoft.Exchange is missing"
    elif code == _ACCESS_DENIED or _NO_ROLE in error.message:
        # Exchange begins its sentence with numbers for its own log: [AuthZRequestId=...].
        error = Unreachable(re.sub(r"\[\w+=[^\]]*\] *", "", error.message), why=LOGON_REFUSED, **error.details)
        error.remedy = (
            "make the account a member of a role group of Exchange, such as Organization Management, and let it use the"
            " remote shell (Set-User NAME -RemotePowerShellEnabled $true)"
        )
    elif code == SHELL_GONE:
        error.remedy = "specify the server itself, or enable session affinity on the load balancer"
    elif is_shell_limit(error):
        error.remedy = (
            "close the account's other shells: Exchange allows 18 at a time, and closes an abandoned one after 15 "
            "minutes"
        )
    elif why in (NO_DNS, NO_SUCH_NAME):
        error.remedy = "correct the server's name, or the control node's DNS"
    elif why == LOGON_REFUSED and endpoint.auth == "kerberos" and missing_library():
        error.remedy = f"The Kerberos libraries are missing on the control node. {kerberos_install_remedy()}"
    elif why == LOGON_REFUSED and endpoint.auth == "kerberos":
        error.remedy = (
            "check user (name@REALM, in capitals) and password, that the control node's krb5.conf knows the realm, "
            "that the server is specified by its FQDN, and with setspn -Q HTTP/SERVER that no other account holds "
            "that name; without user and password a ticket from kinit is used"
        )
    elif why == LOGON_REFUSED:
        error.remedy = "check user and password, and that the account is not locked out"
    elif code == COMMAND_GONE:
        error.remedy = (
            "the next run first checks what was done: the server closed the session, as it does when IIS or the "
            "application pool MSExchangePowerShellAppPool restarts"
        )
    elif isinstance(error, ConnectionLost):
        error.remedy = "check that the server is up and IIS is running; the request may have been carried out"
    elif why != WRONG_SETTINGS:
        error.remedy = "check that the server is up and IIS is running, or also specify another Exchange server"
    elif error.details.get("wrong_port"):
        error.remedy = (
            "correct the port and scheme for remote PowerShell: Exchange listens on 80 with scheme: http, and on "
            "443 with scheme: https"
        )
    return error
