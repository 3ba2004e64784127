# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of Ansible's own connections winrm and psrp: adopted with the same meaning, or refused by their name.

None is weakened: an operator who asks for Kerberos must not be logged on by NTLM. An equivalent setting of this
collection wins, so that a variable that other modules need can stay where it is.
"""

import difflib
from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from ..errors import Refused

PREFIX = "ansible_winrm_"
PSRP = "ansible_psrp_"
USERS = ("ansible_user", f"{PSRP}user", f"{PREFIX}user", "mailops_exchange_user")
"""Variables for the account."""
_TRUE = ("1", "1.0", "yes", "on", "true", "y", "t")
_FALSE = ("0", "0.0", "no", "off", "false", "n", "f")
_LOGONS = ("ntlm", "kerberos", "negotiate", "certificate")
_STRICT = {
    "transport": ("kerberos", "certificate"),
    "scheme": ("https",),
    "cert_validation": ("validate",),
    "message_encryption": ("always",),
}
"""Values that a variable of the other connection must not replace."""
NO_PROXY = "the control node has to reach the server without a proxy: use one that does, and remove it there"
Reader = Callable[[Any, Mapping[str, Any]], Any]


class AnsibleConnection(NamedTuple):
    """Ansible's own connection of a host, and what it uses whether a variable says so or not."""

    name: str
    port: int | None = None
    service: str | None = None
    """Service part of the host's Kerberos principal."""
    proxy: str | None = None
    """Variable by which ssh uses a jump host."""


class _Unsupported(Exception):
    """A value that has no meaning here. The text says what to write."""


class _NoEffect(Exception):
    """A variable that changes nothing here, and whose loss weakens nothing."""


def short_name(connection: Any) -> str:
    """Return the name of one of Ansible's own connections without its collection. Other names stay as they are."""
    name = str(connection or "").removeprefix("ansible.builtin.").removeprefix("ansible.legacy.")
    return "ssh" if name == "smart" else name


def translate_options(
    theirs: Mapping[str, Any], own: Mapping[str, Any], no_effect: Callable[[str], None] = lambda name: None
) -> dict[str, Any]:
    """Return the values of ``theirs`` by the names of this connection's options, without options that ``own`` sets.

    ``theirs``: variable -> value; those of winrm have priority over those of psrp. ``own``: option -> value, None if
    it is not set. ``no_effect`` gets the names of harmless variables that are not used. Raises Refused, which names
    the variable, but not its value: a proxy may have a password.
    """
    options: dict[str, Any] = {}
    for prefix, table in ((PSRP, PSRP_SETTINGS), (PREFIX, SETTINGS)):
        given = {
            name.removeprefix(prefix): value
            for name, value in theirs.items()
            if name.startswith(prefix) and value not in (None, "", [])
        }

        # As in Ansible, the connection_timeout of winrm overrides both other timeouts [V, its winrm.py].
        for name, value in sorted(given.items(), key=lambda item: item[0] == "connection_timeout"):
            option, read = table.get(name) or (None, _always_refuse(_remedy_for_unknown(name)))
            if option and own.get(option) is not None:
                continue
            try:
                adopted = _by_option(option, read(value, given))
            except _NoEffect:
                no_effect(prefix + name)
                continue
            except _Unsupported as error:
                raise Refused(f"{prefix}{name} is not supported with this value", remedy=str(error)) from None

            if (
                option in adopted
                and options.get(option) in _STRICT.get(option, ())
                and adopted[option] != options[option]
            ):
                raise Refused(
                    f"{prefix}{name} contradicts a variable {PSRP}* that asks for {options[option]}",
                    remedy=f"set mailops_exchange_{option}",
                )
            options |= adopted
    return options


def default_logon(connection: str, user: str | None, certificate: Any = None) -> str:
    """Return the logon of a host whose variables choose none. ``connection``: its short name.

    Ansible's winrm takes Kerberos for name@domain, and otherwise a client certificate or Basic [V, winrm.py of
    ansible-core]. NTLM replaces Basic, which would give the password to the server.
    """
    if connection != "winrm":
        return "negotiate" if connection in ("psrp", "ssh") else "ntlm"
    if "@" in (user or ""):
        return "kerberos"
    return "certificate" if certificate else "ntlm"


def variables_for(what: str, connection: Any) -> list[str]:
    """Return the variables that a host's ``user``, ``password`` or ``host`` comes from, the one with priority first."""
    name = short_name(connection)
    if what == "password":
        # psrp has no variables of its own for the password, and reads those of winrm.
        connections = ["winrm"]
    elif name in ("winrm", "psrp"):
        connections = [name]
    else:
        connections = ["winrm", "psrp"]
    if name == "ssh":
        connections.append("ssh")
    endings = ("password", "pass") if what == "password" else (what,)
    return [
        f"mailops_exchange_{what}",
        *(f"ansible_{plugin}_{ending}" for plugin in connections for ending in endings),
        f"ansible_{what}",
    ]


def value_for(what: str, variable: Callable[[str], Any]) -> Any:
    """Return a host's ``user``, ``password`` or ``host``, or None. ``variable`` returns the value of one, or None."""
    return next(filter(None, map(variable, variables_for(what, variable("ansible_connection")))), None)


def logon_of(variable: Callable[[str], Any], user: str | None = None) -> str:
    """Return the logon that Ansible's variables choose for a host, or an empty text if they are refused.

    ``variable`` returns the value of one, or None. ``user``: the account if no variable has one.
    """
    connection = short_name(variable("ansible_connection"))
    ignored_prefix = {"winrm": PSRP, "psrp": PREFIX}.get(connection, " ")
    names = (f"{PREFIX}transport", f"{PREFIX}cert_pem", f"{PSRP}auth")
    try:
        options = translate_options({name: variable(name) for name in names if not name.startswith(ignored_prefix)}, {})
    except Refused:
        return ""
    if "transport" not in options and connection == "winrm":
        user = value_for("user", variable) or user
    return str(options.get("transport") or default_logon(connection, str(user), options.get("certificate_pem")))


def _by_option(option: str | None, value: Any) -> dict[str, Any]:
    if isinstance(value, dict):
        return value
    return {} if option is None or value is None else {option: value}


def _remedy_for_unknown(name: str) -> str:
    similar = difflib.get_close_matches(name, SETTINGS, 1)
    return f"remove it, or write {PREFIX}{similar[0]}" if similar else "remove it"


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


def _one_of(*words: str) -> Reader:
    def read(value: Any, given: Mapping[str, Any]) -> str:
        word = str(value).strip().lower()
        if word not in words:
            raise _Unsupported(f"write {' or '.join(words)}")
        return word

    return read


def _logon(value: Any, given: Mapping[str, Any]) -> str:
    """Return the first logon of a list that is offered here. Kerberos and NTLM together are ``negotiate``.

    ``ssl`` is only accepted with a client certificate. Without one it would give the password to the server.
    """
    listed = value if isinstance(value, (list, tuple)) else str(value).split(",")
    words = [str(item).strip().lower() for item in listed if str(item).strip()]
    offered = ["certificate" if word == "ssl" and given.get("cert_pem") else word for word in words]
    offered = [word for word in offered if word in _LOGONS]
    if offered:
        return "negotiate" if offered[0] != "certificate" and {"kerberos", "ntlm"} <= {*offered} else offered[0]
    raise _Unsupported(
        f"set mailops_exchange_transport to one of {', '.join(_LOGONS)}, which applies only to this collection: "
        f"{', '.join(words)} is not supported, because it would send the password to the server"
    )


def _encryption(value: Any, given: Mapping[str, Any]) -> str:
    word: str = _one_of("auto", "always", "never")(value, given)
    if word == "never":
        # Without TLS the messages are always encrypted by the logon's keys.
        raise _NoEffect
    return word


def _both_timeouts(value: Any, given: Mapping[str, Any]) -> dict[str, Any]:
    """Return both timeouts. The value is for operations; as in Ansible, responses may take ten seconds more."""
    seconds = _seconds(value, given)
    return {"operation_timeout": seconds, "read_timeout": seconds + 10}


def _ca_file(value: Any, given: Mapping[str, Any]) -> str | None:
    return None if str(value) == "legacy_requests" else str(value)


def _kinit_mode(value: Any, given: Mapping[str, Any]) -> dict[str, Any]:
    """Return the option for ``kinit_mode``. ``manual``: the operator gets the ticket, even with a password."""
    return {"has_ticket": _one_of("managed", "manual")(value, given) == "manual"}


def _no_proxy(value: Any, given: Mapping[str, Any]) -> None:
    if str(value) != "legacy_requests":
        raise _Unsupported(NO_PROXY)


def _check_configuration_name(value: Any, given: Mapping[str, Any]) -> None:
    """Refuse a session configuration other than PowerShell's own: it may restrict the account, and cmd.exe does not."""
    if not str(value).lower().startswith(("microsoft.powershell", "powershell.7")):
        raise _Unsupported("remove it for these servers: the collection needs the account's full rights in cmd.exe")


def _always_refuse(remedy: str) -> Reader:
    def read(value: Any, given: Mapping[str, Any]) -> None:
        raise _Unsupported(remedy)

    return read


def _no_effect(value: Any, given: Mapping[str, Any]) -> None:
    raise _NoEffect


_KINIT_REMEDY = (
    "set mailops_exchange_transport: kerberos. This collection then runs no kinit: it gets its ticket with the"
    " password, or uses yours if there is no password"
)
# Name without its prefix -> option of this connection (None: none, or several), and the function that reads the value.
SETTINGS: dict[str, tuple[str | None, Reader]] = {
    "scheme": ("scheme", _one_of("http", "https")),
    "path": ("path", _text),
    "transport": ("transport", _logon),
    "message_encryption": ("message_encryption", _encryption),
    "server_cert_validation": ("cert_validation", _one_of("validate", "ignore")),
    "ca_trust_path": ("ca_trust_path", _ca_file),
    "cert_pem": ("certificate_pem", _text),
    "cert_key_pem": ("certificate_key_pem", _text),
    "service": ("kerberos_service", _text),
    "kerberos_hostname_override": ("kerberos_hostname_override", _text),
    "kerberos_delegation": ("kerberos_delegation", _boolean),
    "kinit_mode": (None, _kinit_mode),
    "kinit_cmd": ("transport", _always_refuse(_KINIT_REMEDY)),
    "kinit_args": ("transport", _always_refuse(_KINIT_REMEDY)),
    "connection_timeout": (None, _both_timeouts),
    "operation_timeout_sec": ("operation_timeout", _seconds),
    "read_timeout_sec": ("read_timeout", _seconds),
    "send_cbt": ("send_cbt", _boolean),
    "proxy": (None, _no_proxy),
    # The whole environment counts here. pywinrm does not use realm and keytab either [V, its protocol.py].
    **dict.fromkeys(("kinit_env_vars", "realm", "keytab"), (None, _no_effect)),
    **dict.fromkeys(
        ("credssp_auth_mechanism", "credssp_disable_tlsv1_2", "credssp_minimum_version"), (None, _no_effect)
    ),
}
# The same for psrp. Its address, port, user and key password are variables of this connection's own options.
PSRP_SETTINGS: dict[str, tuple[str | None, Reader]] = {
    **{name: entry for name, entry in SETTINGS.items() if name.startswith(("path", "message_", "credssp_"))},
    "protocol": SETTINGS["scheme"],
    "auth": SETTINGS["transport"],
    "cert_validation": SETTINGS["server_cert_validation"],
    **dict.fromkeys(("cert_trust_path", "ca_cert"), SETTINGS["ca_trust_path"]),
    "certificate_pem": SETTINGS["cert_pem"],
    "certificate_key_pem": SETTINGS["cert_key_pem"],
    "negotiate_hostname_override": SETTINGS["kerberos_hostname_override"],
    "negotiate_service": SETTINGS["service"],
    "negotiate_delegate": SETTINGS["kerberos_delegation"],
    "negotiate_send_cbt": SETTINGS["send_cbt"],
    **{name: (name, _seconds) for name in ("connection_timeout", "operation_timeout", "read_timeout")},
    "proxy": (None, _always_refuse(NO_PROXY)),
    "configuration_name": (None, _check_configuration_name),
    **dict.fromkeys(("ignore_proxy", "max_envelope_size", "no_profile"), (None, _no_effect)),
    **dict.fromkeys(("reconnection_retries", "reconnection_backoff", "connection_backoff"), (None, _no_effect)),
}
