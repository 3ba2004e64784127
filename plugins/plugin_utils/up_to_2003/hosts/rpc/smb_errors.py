# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors of SMB and RPC calls, with their meaning and a remedy for the operator."""

from typing import Any

from ....hosts.errors import LOGON_REFUSED, CommandFailed, HostError, Unreachable
from ....hosts.smb.errors import SmbLogonRefused
from ....wording.durations import format_limit

NOT_FOUND = frozenset({0xC0000034, 0xC000003A, 0xC000000F, 0xC0000039, 0xC0000033})
"""STATUS_OBJECT_NAME_NOT_FOUND, _PATH_NOT_FOUND, NO_SUCH_FILE, OBJECT_PATH_INVALID, OBJECT_NAME_INVALID."""
EXISTS = 0xC0000035
SHARING_VIOLATION = 0xC0000043
DELETE_PENDING = 0xC0000056
NOT_EMPTY = 0xC0000101
IS_DIRECTORY = 0xC00000BA
ACCESS_DENIED = 0xC0000022
END_OF_FILE = 0xC0000011
NO_MORE_FILES = 0x80000006
BAD_SHARE = 0xC00000CC
NOT_SUPPORTED = frozenset({0xC00000BB, 0xC0000002, 0xC0000010, 0xC0000148})

# Errors of a logon (NTSTATUS, [MS-ERREF]).
_WRONG_PASSWORD = (0xC000006D, 0xC000006A)
_NTLMV2_SECONDS = 1800
"""NT 4.0 and Windows 2000 refuse an NTLMv2 logon if the clocks differ by more than this. Server 2003 allows 36 hours,
but its domain controller may be older [V, MS-NLMP 3.1.1.1, and its note 39]."""
_LOGON_TEXTS = {
    0xC000006D: ("the logon was refused: unknown account or wrong password", "check ansible_user and ansible_password"),
    0xC0000064: ("the logon was refused: there is no such account", "check ansible_user"),
    0xC000006A: ("the logon was refused: wrong password", "check ansible_password"),
    0xC000006E: (
        "the logon was refused: account restriction",
        "check the account's settings; members of Protected Users cannot use NTLM, which this host requires",
    ),
    0xC000006F: ("the logon was refused at this hour", "check the account's logon hours"),
    0xC0000070: (
        "the logon was refused for this control node",
        "check which computers the account may log on from (Log On To, userWorkstations)",
    ),
    0xC0000071: ("the password has expired", "set a new password for the account"),
    0xC0000072: ("the account is disabled", "enable the account, or use another one"),
    0xC0000193: ("the account has expired", "check the account's expiration date"),
    0xC0000224: ("the password must be changed first", "set a password that need not be changed at the next logon"),
    0xC0000234: ("the account is locked out", "unlock it, and check ansible_password before the next run"),
    0xC000015B: (
        "the account may not log on over the network",
        "grant it the right `access this computer from the network` on the host",
    ),
    0xC000018B: ("the host has no account in its domain", "check whether the host is a member of its domain"),
    0xC000018D: ("the host's trust relationship with its domain failed", "check whether it can reach a DC"),
    0xC000005E: ("no domain controller is available to validate the logon", "check whether one is running"),
    0xC0000413: (
        "the trust with the account's domain, or an authentication policy, restricts it to selected computers",
        "grant it Allowed to authenticate on the host's computer object, or check its policy and silo",
    ),
    0xC0000418: (
        "the logon was refused: NTLM is disabled",
        "allow it for this host: Network security: Restrict NTLM, with its exceptions for servers",
    ),
    0xC0000022: ("the logon was refused", "the account must be an administrator of the host"),
}

SMB_TEXTS = {
    ACCESS_DENIED: ("access is denied", "the account must be an administrator of the host"),
    BAD_SHARE: (
        "there is no such share",
        "administrative shares may be disabled on the host (AutoShareServer); the rpc channel needs them",
    ),
    # STATUS_DUPLICATE_NAME, with which Windows 2000 and Server 2003 refuse a share's path [V, KB 281308].
    0xC00000BD: (
        "it does not accept an alias as its name",
        "use its own name or its IP address, in ansible_host or in the path of the share",
    ),
    0xC000007F: ("the disk is full", "free up space on the host's drive"),
    0xC00000A2: ("the disk is write-protected", "check the host's drive"),
    0xC000000D: ("the host rejects the request", ""),
    SHARING_VIOLATION: ("the file is open in another program", "check which program on the host holds it"),
    DELETE_PENDING: ("the file is about to be deleted", "check which program on the host still holds it"),
    0xC000009A: ("the host is short of memory for network requests", "check the host's event log (IRPStackSize)"),
    0xC0000205: ("the host is short of memory for network requests", "check the host's event log (2011, IRPStackSize)"),
    0xC0000034: ("it does not exist", ""),
    0xC000003A: ("the folder does not exist", ""),
}

# Win32 codes that the RPC interfaces return.
WIN32_TEXTS = {
    2: "not found",
    5: "access is denied",
    21: "the device is not ready",
    122: "the buffer is too small",
    1051: "other services that depend on it are running",
    1052: "the service does not accept this request",
    1053: "the service did not answer in time",
    1055: "the service database is locked",
    1056: "the service is already running",
    1057: "the account does not exist, or its password is wrong",
    1058: "the service is disabled",
    1059: "the services have a circular dependency",
    1060: "there is no such service",
    1061: "the service cannot accept requests at this time",
    1062: "the service is not running",
    1068: "a service that it depends on does not start",
    1069: "its account was refused: the password is wrong, or the account may not log on as a service",
    1072: "the service is marked for deletion",
    1073: "the service already exists",
    1115: "a shutdown is already in progress",
    1300: "the account lacks a privilege",
    1314: "the account lacks a privilege",
}


class SmbFailed(HostError):
    """The host returned an error for an SMB request. ``status`` is its NTSTATUS."""

    def __init__(self, message: str, status: int, *, remedy: str = "", **details: Any) -> None:
        """Store the status, and add it to the details."""
        super().__init__(message, remedy=remedy, status=f"0x{status:08x}", **details)
        self.status = status


class RpcFailed(CommandFailed):
    """An RPC call returned an error. ``exit_code`` is its Win32 code, or an NTSTATUS for the event log."""


def smb_failed(host: str, what: str, status: int) -> SmbFailed:
    """Return the exception for a failed SMB request. ``what`` describes the request, as in "reading C:\\x"."""
    text, remedy = SMB_TEXTS.get(status, ("", ""))
    return SmbFailed(
        f"{what} on {host} failed: {text + ', ' if text else ''}status 0x{status:08x}", status, remedy=remedy
    )


def rpc_failed(host: str, what: str, code: int) -> RpcFailed:
    """Return the exception for a failed RPC call."""
    text = WIN32_TEXTS.get(code, "")
    code_text = f"error {code}" if code < 0x10000 else f"status 0x{code:08x}"
    remedy = "the account must be an administrator of the host" if code in (5, ACCESS_DENIED) else ""
    return RpcFailed(
        f"{what} on {host} failed: {code_text}{', ' + text if text else ''}", exit_code=code, remedy=remedy
    )


def logon_refused(host: str, user: str, status: int, clock_ahead: float = 0.0) -> Unreachable:
    """Return the exception for a refused logon. ``clock_ahead``: seconds by which the host's clock is ahead."""
    text, remedy = _LOGON_TEXTS.get(status, ("the logon was refused", "check ansible_user and ansible_password"))
    details = {}
    if status in _WRONG_PASSWORD and abs(clock_ahead) > _NTLMV2_SECONDS:
        details["clock_ahead"] = round(clock_ahead)
        direction = "ahead of" if clock_ahead > 0 else "behind"
        remedy = (
            f"the clock of {host} is {format_limit(abs(clock_ahead))} {direction} the control node's. Beyond 30 "
            "minutes, old versions of Windows refuse even the right password. Correct the clock, its time zone or its "
            "daylight saving time. Otherwise check the account and its password"
        )
    error_class = SmbLogonRefused if status in _WRONG_PASSWORD else Unreachable
    return error_class(f"{host}, {user}: {text} (status 0x{status:08x})", remedy=remedy, why=LOGON_REFUSED, **details)


def pipe_missing(host: str, pipe: str, service: str) -> Unreachable:
    """Return the exception for an RPC interface that does not respond."""
    return Unreachable(
        f"{host} offers no pipe {pipe}", remedy=f"check whether the {service} service is running on the host", pipe=pipe
    )
