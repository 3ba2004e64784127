# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Error numbers of Kerberos when it gives no ticket, each with a cause and a remedy."""

import errno
import re

from ..errors import LOGON_REFUSED, NO_KDC

# krb5.h: the numbers of the protocol (RFC 4120) start here, followed by MIT's own errors [V].
_BASE = -1765328384
_NO_TICKET = ("there is no ticket", "specify a user and password (-k prompts for it), or get a ticket with kinit")
# In a logon name with an @, the suffix need not be a domain, and the part before it may differ from the account's short
# name.
_USE_OTHER_NAME = r"write the user as whoami shows it on a server: DOMAIN\name; or as name@REALM, the domain's DNS name"
_WRONG_PASSWORD = ("the password is wrong", "correct the password; each attempt counts toward a lockout")
_LOCKED = ("the account is locked or disabled", "have it unlocked in Active Directory")
_EXPIRED = ("the password has expired", "change it")
_NO_USER = ("the realm does not know the user", _USE_OTHER_NAME)
EXPIRED_TICKET = ("the ticket has expired", "get a new one with kinit, or specify a password (-k prompts for it)")
_UNKNOWN_KDC = (
    "no KDC of the user's realm is known",
    "the suffix of a logon name need not be the realm: "
    "write the user as name@REALM, with the DNS name of the domain, and check that krb5.conf or DNS knows it",
)
_SILENT_KDC = ("no KDC of the realm responds", "check that the control node can reach a domain controller on port 88")
_UNRESOLVED_KDC = ("the name of the realm's KDC does not resolve", "check the control node's DNS, and krb5.conf")
_UNAVAILABLE = ("the KDC's service is not available", "check whether a domain controller is restarting")
OTHER_OWNER_REMEDY = (
    "check with setspn -Q HTTP/SERVER whether another account holds the server's service name; for WinRM, set "
    "mailops_exchange_kerberos_service: HOST then"
)
"""The server cannot read a ticket for that name, but accepts one for HOST [V, ansible's issue 17758, pywinrm's 144]."""
_CAUSES: dict[int, tuple[str, str]] = {
    _BASE + 6: _NO_USER,
    _BASE + 7: (
        "the realm does not know the server by this name",
        "use the server's FQDN from Active Directory (setspn -L lists its names); if reverse DNS has another name for "
        "its address, set rdns = false under [libdefaults] in krb5.conf; a workgroup server, such as an "
        "Edge Transport server, needs a local account and mailops_exchange_transport: ntlm",
    ),
    # Samba's KDC returns this for an account that may not log on from a computer, as Windows' does; silos, and trusts
    # with selective authentication: [V, MS-KILE].
    _BASE + 12: (
        "the account is restricted to certain computers or hours, or by an authentication policy",
        "check its Log On To (userWorkstations), its logon hours, and its authentication policy and silo: allow "
        "this control node there, or use an account without these limits; an account from another domain may need "
        "the Allowed to authenticate permission on the server's computer object",
    ),
    _BASE + 14: (
        "the domain controller and the control node have no encryption type in common; a hardened domain disables RC4",
        "reset the account's password to generate its AES keys; check msDS-SupportedEncryptionTypes of the account "
        "and of the server, and permitted_enctypes in krb5.conf here",
    ),
    _BASE + 18: _LOCKED,
    _BASE + 23: _EXPIRED,
    _BASE + 24: _WRONG_PASSWORD,
    _BASE + 29: _UNAVAILABLE,
    _BASE + 31: _WRONG_PASSWORD,
    _BASE + 32: EXPIRED_TICKET,
    _BASE + 37: ("the clock skew is too great", "compare the control node's clock with the domain controller's"),
    # KRB_AP_ERR_MODIFIED, if the server gives a reason with its refusal [V, RFC 4120, 3.2.3].
    _BASE + 41: ("the server cannot decrypt the one that the domain issues for its name", OTHER_OWNER_REMEDY),
    -1765328230: _UNKNOWN_KDC,
    -1765328228: _SILENT_KDC,
    -1765328164: _UNRESOLVED_KDC,
    # The result for a KDC's name while no DNS server responds [V, MIT's sendto_kdc.c: translate_ai_error].
    errno.EAGAIN: _UNRESOLVED_KDC,
    -1765328243: _NO_TICKET,
    -1765328189: _NO_TICKET,
}
_MINOR_CODE = re.compile(r"Minor \((\d+)\)")
_CREDENTIALS_EXPIRED = "Major (720896)"
"""GSS_S_CREDENTIALS_EXPIRED, which need not have a number of Kerberos with it."""


def cause(error: Exception) -> tuple[str, str] | None:
    """Return cause and remedy of an error, or None if it has no known number."""
    if _CREDENTIALS_EXPIRED in str(error):
        return EXPIRED_TICKET
    return _CAUSES.get(_number(error))


def _number(error: Exception) -> int:
    """Return Kerberos' number of an error, or 0 if it has none."""
    code = getattr(error, "err_code", None)
    if isinstance(code, int):
        return code
    # Errors of GSSAPI only have the number in their text, as an unsigned one.
    minor = _MINOR_CODE.search(str(error))
    unsigned = int(minor[1]) if minor else 0
    return unsigned - 2**32 if unsigned >= 2**31 else unsigned


def why_unreachable(error: Exception) -> str:
    """Return ``why`` of Unreachable. An unknown error counts as a refusal, so that no account is locked out."""
    return NO_KDC if cause(error) in (_UNKNOWN_KDC, _SILENT_KDC, _UNRESOLVED_KDC) else LOGON_REFUSED


def may_be_restarting_kdc(error: Exception) -> bool:
    """Return whether the error is one of a KDC that is not at work. Neither of them counts toward a lockout.

    A domain controller that shuts down may say that it does not know the user [V, KB 2683606].
    """
    return cause(error) in (_NO_USER, _UNAVAILABLE)


def is_wrong_password(error: Exception) -> bool:
    """Return whether the domain itself reports a wrong password."""
    return cause(error) is _WRONG_PASSWORD


def is_about_the_account(error: Exception) -> bool:
    """Return whether there is no ticket or the domain refuses the account, so that no server can be logged on to."""
    return cause(error) in (_NO_TICKET, _NO_USER, _WRONG_PASSWORD, _LOCKED, _EXPIRED)


def is_unusable_account(error: Exception) -> bool:
    """Return whether the domain itself reports that an account can log on nowhere, whatever its password."""
    return cause(error) in (_LOCKED, _EXPIRED)
