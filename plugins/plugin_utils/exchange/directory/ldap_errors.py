# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors of domain controllers: each cause has a sentence of its own, with its remedy."""

import re
import socket

lazy from sansldap import LDAPResult

from ...hosts import certificates, tls_probe
from ...hosts.errors import HostError, PasswordRefused
from ...hosts.kerberos_packages import kerberos_install_remedy
from ...hosts.typed_fields import NotKnown
from ...hosts.winrm.kerberos_errors import cause, is_unusable_account
from ..catalogue.builds import load_data

_NO_TLS_PHRASES = ("WRONG_VERSION_NUMBER", "PACKET_LENGTH_TOO_LONG", "RECORD_LAYER")
_TLS_PORTS = (636, 3269)
# A domain controller without a certificate closes the connection when TLS starts: on these ports at once, on the others
# after StartTLS [V, Samba's].
_CLOSED_PHRASES = ("EOF occurred", "UNEXPECTED_EOF", "Connection reset by peer")
_TLS_VERSION_PHRASES = ("UNSUPPORTED_PROTOCOL", "PROTOCOL_VERSION", "NO_PROTOCOLS", "unsupported protocol")
_CHECK_NETWORK = "Check the address, the port (ldap 389, ldaps 636) and the firewall."
# Busy and unavailable [V, RFC 4511, A.2]: the same request succeeds a little later.
_BUSY_CODES = (51, 52)


class NoConnection(OSError):
    """Nothing accepts a connection at the address."""


class ConnectionBroken(OSError):
    """The connection ended, or something else than LDAP was received."""


class TlsFailed(OSError):
    """TLS could not be started. The cause is what Python or OpenSSL raised."""


class DirectoryError(HostError):
    """The directory cannot be read, or its response allows no conclusion."""


class NoLdapOnPort(DirectoryError):
    """The port accepts no connection, or only TLS."""


class ServerBusy(DirectoryError):
    """The domain controller is too busy for a request."""


class AttributeUnavailable(DirectoryError, NotKnown):
    """An attribute is missing in a response, or has an unknown form."""


class LdapBindRefused(DirectoryError):
    """The domain controller refuses an account.

    ``why``: the reason, or empty if it is unknown or may not apply to a logon elsewhere.
    """

    why = ""


class WrongPassword(LdapBindRefused, PasswordRefused):
    """The account is unknown, or has another password."""


def from_ldap_error(error: OSError, uri: str, host: str, port: int, *, ldaps: bool) -> DirectoryError:
    """Return the error for a connection that failed. ``ldaps``: it was to start with TLS."""
    text = re.sub(r" ?\(_ssl\.c:\d+\)", "", " ".join(str(error.strerror or error).split()))[:300]
    certificate_problem = certificates.explain_refusal(error, host, "ca_file (mailops_exchange_directory)")
    if certificate_problem:
        what, remedy = certificate_problem
        remedy = f"{remedy[:1].upper()}{remedy[1:]}."
        return DirectoryError(f"the certificate of the domain controller at {uri} {what}", remedy=remedy)

    if isinstance(error, socket.gaierror):
        return DirectoryError(
            f"the name {host} of the directory at {uri} does not resolve",
            remedy="Correct uri (mailops_exchange_directory), or the control node's DNS.",
        )

    if isinstance(error, TlsFailed):
        if any(word in text for word in _TLS_VERSION_PHRASES):
            return DirectoryError(
                f"the domain controller at {uri} supports none of the allowed TLS versions: {text}",
                remedy="Set tls_minimum (mailops_exchange_directory) to a version that it supports; Windows Server "
                "2003 supports only 1.0.",
            )
        if any(word in text for word in _CLOSED_PHRASES) and (port in _TLS_PORTS or not ldaps):
            return without_certificate(uri, "closes the connection during the TLS handshake")
        if ldaps and any(word in text for word in (*_NO_TLS_PHRASES, *_CLOSED_PHRASES)):
            return DirectoryError(
                f"{uri} does not use TLS on this port, or has no certificate for it",
                remedy="Use ldap://, which needs no certificate, or port 636.",
            )
    elif not ldaps and "refused" not in text and (port in _TLS_PORTS or tls_probe.speaks_tls(host, port)):
        return NoLdapOnPort(f"{uri} requires TLS on this port", remedy=f"Use ldaps:// with port {port}.")

    error_class = NoLdapOnPort if isinstance(error, NoConnection) else DirectoryError
    return error_class(f"the directory at {uri} cannot be read: {text or 'no response'}", remedy=_CHECK_NETWORK)


def without_certificate(uri: str, how: str) -> DirectoryError:
    """Return the error for a domain controller that cannot speak TLS."""
    return DirectoryError(
        f"the domain controller at {uri} {how}: it has no certificate for that",
        remedy="Use ldap:// without ca_file, which needs no certificate (mailops_exchange_directory), or install a "
        "server authentication certificate for its FQDN.",
    )


def result_text(result: LDAPResult) -> str:
    """Return a result by its name in LDAP, with the text of the server."""
    first, *rest = result.result_code.name.lower().split("_")
    name = first + "".join(map(str.capitalize, rest))
    diagnostics = " ".join(result.diagnostics_message.replace("\0", "").split())[:200]
    return f"{name} ({diagnostics})" if diagnostics else name


def raise_if_busy(result: LDAPResult, uri: str) -> None:
    """Raise ServerBusy if a result says so."""
    if result.result_code in _BUSY_CODES:
        raise ServerBusy(
            f"the domain controller at {uri} is too busy to respond: {result_text(result)}",
            remedy="Check its load, or specify another domain controller.",
        )


def bind_refused_error(
    uri: str, user: str, result: LDAPResult, kerberos_error: Exception | None = None
) -> LdapBindRefused:
    """Return the error for a refused logon. ``kerberos_error``: why it was not made by Kerberos."""
    match = re.search(r"\bdata ([0-9a-f]+)\b", result.diagnostics_message, re.IGNORECASE)
    known_refusal = load_data("logon_refusals.yml").get(match[1].lower(), {}) if match else {}
    remedy = "Fix the account in Active Directory, or specify another one."
    error_class: type[LdapBindRefused] = LdapBindRefused
    # A refusal of Active Directory that is not in the table need not concern the password.
    if match is None or known_refusal.get("about") == "name":
        error_class = WrongPassword
        remedy = "Check the user (name@domain) and the password."
    remedy = str(known_refusal.get("remedy") or remedy)
    if known_refusal.get("by_kerberos") and kerberos_error is not None:
        remedy = f"{remedy} {_explain_missing_ticket(kerberos_error)}"
    refused = error_class(
        f"{uri} does not accept the logon of {user}: {known_refusal.get('why') or result_text(result)}", remedy=remedy
    )
    if known_refusal and known_refusal["about"] != "circumstances":
        refused.why = str(known_refusal["why"])
    return refused


def _explain_missing_ticket(error: Exception) -> str:
    """Return why Kerberos gave no ticket, with its remedy."""
    if isinstance(error, ImportError):
        return f"Kerberos was not tried, because its libraries are missing. {kerberos_install_remedy()}."
    reason, remedy = cause(error) or (" ".join(str(error).split())[:200], "check krb5.conf, DNS, and the clocks")
    return f"Kerberos issued no ticket: {reason}; {remedy}."


def no_ticket_error(uri: str, user: str, error: Exception) -> DirectoryError:
    """Return the error for a logon that may only be made by Kerberos, which gave no ticket."""
    error_class = LdapBindRefused if is_unusable_account(error) else DirectoryError
    refused = error_class(
        f"{user} cannot log on to {uri} by Kerberos, and NTLM is not tried because Kerberos is chosen",
        remedy=_explain_missing_ticket(error),
    )
    if isinstance(refused, LdapBindRefused) and (reason := cause(error)):
        refused.why = reason[0]
    return refused


def wrong_password_error(uri: str, user: str) -> WrongPassword:
    """Return the error for a password that the domain has refused before the domain controller was asked."""
    refused = WrongPassword(
        f"{uri} does not accept the logon of {user}: the password is wrong",
        remedy="Correct the password; each attempt counts toward a lockout.",
    )
    refused.why = "the password is wrong"
    return refused
