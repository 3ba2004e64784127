# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The settings of the timer's mail: who gets it, who sends it, and through which relay."""

import getpass
import ipaddress
import json
import re
import socket
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from ..files import limits
from ..files.text import read_text
from ..hosts.errors import Refused

MAIL_FILE = "timer/mail.json"
"""Where the settings are stored, below the site's folder."""
SENDMAIL = "sendmail"
"""What a user gives in place of a relay, so that the control node's own mail system takes the mail."""
SMTP_PORT = 25

_HOST = r"\w[\w-]{0,62}(?:\.\w[\w-]{0,62}){0,20}"
# RFC 5322's dot-atom. The first character is no hyphen, which sendmail would take for an option.
_ADDRESS = re.compile(rf"\w[\w.!#$%&'*+/=?^`{{|}}~-]{{0,63}}@{_HOST}", re.ASCII)
_NAMED_ADDRESS = re.compile(r"""(?<![^\s,;])(?:"[^"]{0,200}" ?|[^<>@;"]{0,200})<([^<>\s]+)>""")
_RELAY = re.compile(rf"(?:\[(?P<address>[0-9a-fA-F:.]+)\]|(?P<name>{_HOST})\.?)(?::(?P<port>\d{{1,5}}))?", re.ASCII)


@dataclass(frozen=True)
class MailSettings:
    """Checked settings. ``parse_mail_settings`` makes them from a user's text.

    ``host``: the relay, or empty for the local sendmail.
    ``require_tls``: the relay must offer TLS with a certificate that the control node trusts. Otherwise STARTTLS is
    used if it is offered, with any certificate, as mail servers do among themselves. Port 465 begins with TLS.
    """

    recipients: tuple[str, ...]
    sender: str
    host: str = ""
    port: int = SMTP_PORT
    require_tls: bool = False

    @property
    def relay(self) -> str:
        """The relay as a user writes it: ``host:port``, or ``sendmail``."""
        if not self.host:
            return SENDMAIL
        return f"[{self.host}]:{self.port}" if ":" in self.host else f"{self.host}:{self.port}"


def parse_mail_settings(
    recipients: str | Sequence[str], relay: str = "", sender: str = "", require_tls: bool = False
) -> MailSettings:
    """Return the settings for what a user has typed. Raises Refused.

    ``relay``: ``host`` or ``host:port``; empty or ``sendmail`` for the local sendmail.
    ``sender``: if empty, this account at this machine.
    """
    addresses = parse_recipients(recipients)
    host, port = _parse_relay(relay.strip())
    if require_tls and not host:
        raise Refused(
            "TLS cannot be required of the local sendmail",
            remedy="give a relay, or require TLS in the settings of the control node's mail system",
        )
    return MailSettings(
        recipients=addresses,
        sender=_parse_address(_without_names(sender).strip() or f"{getpass.getuser()}@{socket.getfqdn()}", "sender"),
        host=host,
        port=port,
        require_tls=require_tls,
    )


def parse_recipients(recipients: str | Sequence[str]) -> tuple[str, ...]:
    """Return the addresses in a list, or in a text with commas, semicolons or blanks between them. Raises Refused."""
    listed = recipients if isinstance(recipients, str) else ",".join(map(str, recipients))
    addresses = [_parse_address(text, "recipient") for text in re.findall(r"[^\s,;]+", _without_names(listed))]
    if not addresses:
        raise Refused("the mail has no recipient", remedy="give an address, such as oncall@contoso.example")
    return tuple(dict.fromkeys(addresses))


def mail_file_text(settings: MailSettings) -> str:
    """Return the content of ``MAIL_FILE``."""
    content = {
        "recipients": settings.recipients,
        "relay": settings.relay,
        "sender": settings.sender,
        "require_tls": settings.require_tls,
    }
    return json.dumps(content, indent=2) + "\n"


def read_mail_settings(folder: Path) -> MailSettings:
    """Return the settings that are stored in a site's folder. Raises Refused."""
    path = folder / MAIL_FILE
    remedy = "correct the file, or delete it and run the playbook mailops.exchange.timer"
    try:
        content = limits.parse_json(read_text(path))
    except (OSError, ValueError) as error:
        raise Refused(f"{path} cannot be read: {error}", remedy=remedy) from error
    types = {"recipients": list, "relay": str, "sender": str, "require_tls": bool}
    if not isinstance(content, dict) or {key: type(value) for key, value in content.items()} != types:
        expected = "recipients (a list), relay, sender (texts) and require_tls (true or false)"
        raise Refused(f"{path} must have exactly the keys {expected}", remedy=remedy)
    try:
        return parse_mail_settings(**content)
    except Refused as error:
        raise Refused(f"{path}: {error.message}", remedy=error.remedy) from error


def _without_names(text: str) -> str:
    """Return a text with only the address of each ``Name <address>``. Outlook leaves Rossi, Anna without quotes."""
    return _NAMED_ADDRESS.sub(r" \1 ", text)


def _parse_address(text: str, role: str) -> str:
    if not _ADDRESS.fullmatch(text) or "=?" in text:
        raise Refused(
            f"the {role} {text!r} is not a mail address",
            remedy="write the address in ASCII, such as oncall@contoso.example",
        )
    return text


def _parse_relay(text: str) -> tuple[str, int]:
    """Return host and port. The host is empty for the local sendmail."""
    if text.lower() in ("", SENDMAIL):
        return "", SMTP_PORT
    refusal = Refused(
        f"the mail relay {text!r} is not a host with an optional port",
        remedy=f"write relay.contoso.example, relay.contoso.example:587, [2001:db8::25]:25, or {SENDMAIL}",
    )
    match = _RELAY.fullmatch(text)
    if not match:
        raise refusal
    port = int(match["port"] or SMTP_PORT)
    if not 0 < port < 65536:
        raise refusal
    try:
        return match["name"] or str(ipaddress.ip_address(match["address"])), port
    except ValueError:
        raise refusal from None
