# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of Ansible's own connection winrm (``ansible_winrm_*``): adopted with the same meaning, or refused.

None is ignored silently: an operator who asks for Kerberos must not be logged on by NTLM. An equivalent setting of this
collection wins, so that a variable that other servers need can stay where it is.

Those of the connection psrp (``ansible_psrp_*``) are not adopted, but compared with what is in force.
"""

from __future__ import annotations

import difflib
from collections.abc import Callable, Collection, Mapping
from typing import Any

from ..accounts import same_account
from ..errors import Refused

PREFIX, PSRP = "ansible_winrm_", "ansible_psrp_"
_TRUE, _FALSE = ("1", "1.0", "yes", "on", "true", "y", "t"), ("0", "0.0", "no", "off", "false", "n", "f")
_LOGONS = ("ntlm", "kerberos", "certificate")


class _Unsupported(Exception):
    """A value that has no meaning here. The text says what to write."""


def translate_options(theirs: Mapping[str, Any], own: Mapping[str, Any]) -> dict[str, Any]:
    """Return the values of ``theirs`` by the names of this connection's options, without options that ``own`` sets.

    ``theirs``: variable -> value. ``own``: option -> value, None if it is not set. Raises Refused, which names the
    variable.
    """
    found: dict[str, Any] = {}
    given = {name.removeprefix(PREFIX): value for name, value in theirs.items() if value not in (None, "", [])}
    for name, value in given.items():
        option, read = SETTINGS.get(name, (None, None))
        if option and own.get(option) is not None:
            continue
        if read is None:
            raise _refusal(name, _unknown(name))
        try:
            found |= _by_option(option, read(value, given))
        except _Unsupported as error:
            raise _refusal(name, str(error)) from None
    return found


def check_psrp_options(theirs: Mapping[str, Any], in_force: Mapping[str, Any], own: Collection[str]) -> list[str]:
    """Return a warning for each variable of psrp that has no effect, and whose loss weakens nothing.

    ``theirs``: variable -> value. ``in_force``: this connection's values, by the names of its settings without their
    prefix, and ``has_port``: whether a port was given. ``own``: the settings that the operator has made. Raises
    Refused, which names all other variables that differ, without their values: a proxy may have a password.
    """
    given = {name.removeprefix(PSRP): value for name, value in theirs.items() if value not in (None, "", [])}
    # [V, psrp.py of ansible-core] Without a protocol, psrp uses TLS on every port but 5985.
    chosen = "protocol" in given or "port" in given or "scheme" in own or in_force["has_port"]
    plain = in_force["scheme"] == "http" and not chosen
    refused, warnings = {}, []
    for name, value in given.items():
        setting, harmless = PSRP_SETTINGS[name]
        word = str(value).strip().casefold()
        if plain and setting in ("cert_validation", "ca_trust_path"):
            refused[name] = f"set mailops_exchange_scheme: https, and mailops_exchange_{setting}"
        elif setting in own or (setting and _says_the_same(setting, word, in_force[setting])):
            continue
        elif harmless is _ANY or word in harmless:
            instead = f"; the setting here is mailops_exchange_{setting}" if setting else ""
            warnings.append(f"{PSRP}{name} has no effect on the connection mailops.exchange.winrm{instead}.")
        else:
            refused[name] = f"set mailops_exchange_{setting}" if setting else "remove it, or make it empty for this run"
    if refused:
        raise Refused(
            "this connection does not use the variables of Ansible's connection psrp, and would not do what these ask"
            f" for: {', '.join(PSRP + name for name in refused)}",
            remedy="; ".join(f"for {PSRP}{name} {remedy}" for name, remedy in refused.items()),
        )
    return warnings


def _says_the_same(setting: str, word: str, in_force: Any) -> bool:
    if isinstance(in_force, bool):
        return word in (_TRUE if in_force else _FALSE)
    return same_account(word, in_force) if setting == "user" else word == str(in_force).casefold()


def _by_option(option: str | None, value: Any) -> dict[str, Any]:
    if isinstance(value, dict):
        return value
    return {} if option is None or value is None else {option: value}


def _refusal(name: str, remedy: str) -> Refused:
    return Refused(
        f"{PREFIX}{name}, a setting of Ansible's own connection winrm, has no meaning here as it stands",
        remedy=remedy,
    )


def _unknown(name: str) -> str:
    near = difflib.get_close_matches(name, SETTINGS, 1)
    return f"remove it{f', or write {PREFIX}{near[0]}' if near else ''}"


def _text(value: Any, given: Mapping[str, Any]) -> str:
    return str(value)


def _seconds(value: Any, given: Mapping[str, Any]) -> int:
    try:
        return int(str(value))
    except ValueError:
        raise _Unsupported("write a number of seconds") from None


def _boolean(value: Any, given: Mapping[str, Any]) -> bool:
    word = str(value).strip().lower()
    if word not in (*_TRUE, *_FALSE):
        raise _Unsupported("write true or false")
    return word in _TRUE


def _one_of(*words: str) -> Callable[[Any, Mapping[str, Any]], str]:
    def read(value: Any, given: Mapping[str, Any]) -> str:
        word = str(value).strip().lower()
        if word not in words:
            raise _Unsupported(f"write {' or '.join(words)}")
        return word

    return read


def _logon(value: Any, given: Mapping[str, Any]) -> str:
    """Return the logon. Raises _Unsupported for a list of several, which Ansible would try in turn.

    ``ssl`` is only accepted with a client certificate. Without one it would give the password to the server.
    """
    listed = value if isinstance(value, (list, tuple)) else str(value).split(",")
    words = [str(each).strip().lower() for each in listed if str(each).strip()]
    if words == ["ssl"] and given.get("cert_pem"):
        return "certificate"
    if len(words) == 1 and words[0] in _LOGONS:
        return words[0]
    shown = ", ".join(words)
    if len(words) > 1:
        raise _Unsupported(
            f"set mailops_exchange_transport to one of {shown}: here no second logon is tried after the first"
        )
    raise _Unsupported(
        f"set mailops_exchange_transport to {', '.join(_LOGONS)}: {shown} is not offered, as it would give the password"
        " to the server"
    )


def _encryption(value: Any, given: Mapping[str, Any]) -> str | None:
    word = _one_of("auto", "always", "never")(value, given)
    if word == "never" and str(given.get("scheme", "")).lower() != "https":
        raise _Unsupported("remove it: without TLS the messages are always encrypted by the logon's keys")
    return "auto" if word == "never" else word


def _both_timeouts(value: Any, given: Mapping[str, Any]) -> dict[str, Any]:
    """Return both timeouts. The value is for operations; as in Ansible, responses may take ten seconds more."""
    seconds = _seconds(value, given)
    return {"operation_timeout": seconds, "read_timeout": seconds + 10}


def _authorities(value: Any, given: Mapping[str, Any]) -> str | None:
    return None if str(value) == "legacy_requests" else str(value)


def _ticket(value: Any, given: Mapping[str, Any]) -> dict[str, Any]:
    """``manual``: the operator gets the ticket, even if the inventory has a password."""
    return {"has_ticket": _one_of("managed", "manual")(value, given) == "manual"}


def _no_proxy(value: Any, given: Mapping[str, Any]) -> None:
    if str(value) != "legacy_requests":
        raise _Unsupported("remove it: the control node has to reach the server without a proxy")


def _never(remedy: str) -> Callable[[Any, Mapping[str, Any]], None]:
    def read(value: Any, given: Mapping[str, Any]) -> None:
        raise _Unsupported(remedy)

    return read


_KINIT = "remove it, and get the ticket by a kinit of your own before the run; ansible_password is left out then"
# Name without its prefix -> option of this connection (None: none, or several), and the function that reads the value.
SETTINGS: dict[str, tuple[str | None, Callable[[Any, Mapping[str, Any]], Any]]] = {
    "scheme": ("scheme", _one_of("http", "https")),
    "path": ("path", _text),
    "transport": ("transport", _logon),
    "message_encryption": ("message_encryption", _encryption),
    "server_cert_validation": ("cert_validation", _one_of("validate", "ignore")),
    "ca_trust_path": ("ca_trust_path", _authorities),
    "cert_pem": ("certificate_pem", _text),
    "cert_key_pem": ("certificate_key_pem", _text),
    "service": ("kerberos_service", _text),
    "kerberos_hostname_override": ("kerberos_hostname_override", _text),
    "kerberos_delegation": ("kerberos_delegation", _boolean),
    "kinit_mode": (None, _ticket),
    "kinit_cmd": (None, _never(_KINIT)),
    "kinit_args": (None, _never(_KINIT)),
    "kinit_env_vars": (None, _never("remove it: the environment of ansible-playbook counts as it is")),
    "keytab": (None, _never(_KINIT)),
    "realm": (None, _never("remove it, and write the realm in ansible_user: name@EXAMPLE.COM")),
    "connection_timeout": (None, _both_timeouts),
    "operation_timeout_sec": ("operation_timeout", _seconds),
    "read_timeout_sec": ("read_timeout", _seconds),
    "send_cbt": ("send_cbt", _boolean),
    "proxy": (None, _no_proxy),
    "credssp_disable_tlsv1_2": (None, _never("remove it: CredSSP is not offered")),
}

_ANY = ("any value",)
# Name without its prefix -> the setting of this collection, if any, and the values that ask for no more than it gives.
PSRP_SETTINGS: dict[str, tuple[str, tuple[str, ...]]] = {
    "host": ("host", ()),
    "port": ("port", ()),
    "user": ("user", ()),
    "protocol": ("scheme", ("http",)),
    "path": ("path", ()),
    # negotiate allows NTLM.
    "auth": ("transport", ("negotiate", "ntlm")),
    "cert_validation": ("cert_validation", ("ignore",)),
    "ca_cert": ("ca_trust_path", ()),
    "cert_trust_path": ("ca_trust_path", ()),
    "message_encryption": ("message_encryption", ("auto", "never")),
    "certificate_pem": ("certificate_pem", ()),
    "certificate_key_pem": ("certificate_key_pem", ()),
    "certificate_key_password": ("certificate_key_password", ()),
    "negotiate_hostname_override": ("kerberos_hostname_override", ()),
    "negotiate_service": ("kerberos_service", ("host", "http", "wsman")),
    "negotiate_delegate": ("kerberos_delegation", _ANY),
    "proxy": ("", ()),
    # Another endpoint may restrict the account, and the shell of cmd.exe does not.
    "configuration_name": ("", ("microsoft.powershell",)),
    **{name: (name, _ANY) for name in ("connection_timeout", "operation_timeout", "read_timeout")},
    **dict.fromkeys(("negotiate_send_cbt", "ignore_proxy", "max_envelope_size", "no_profile"), ("", _ANY)),
    **dict.fromkeys(("reconnection_retries", "reconnection_backoff", "connection_backoff"), ("", _ANY)),
    **dict.fromkeys(("credssp_auth_mechanism", "credssp_disable_tlsv1_2", "credssp_minimum_version"), ("", _ANY)),
}
