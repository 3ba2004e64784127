# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hand a mail to the relay. As a program, send the mail of a run whose folder or environment is broken.

The service unit contains a copy of this file from its first import on, so that it needs no file of the installation.
So it is short, imports only Python's own libraries, and runs with the system's Python, from 3.7 on.
"""

from __future__ import annotations

import json
import os
import re
import shutil
import smtplib
import ssl
import subprocess
import sys
import time
from contextlib import closing, suppress
from email.message import EmailMessage
from email.utils import formatdate, make_msgid
from pathlib import Path
from typing import Any

_PR_SET_CHILD_SUBREAPER = 36
_QUOTED = (
    # The lines around a mistake
    r"(?m)(^ *Origin: .*)$(?:\n *)?(?:\n *(?:\d+(?: .*)?|\^.*)$)+",
    # A value that begins with ! or * or &
    r"(constructor\s+for\s+the\s+tag|undefined\s+(?:alias|tag\s+handle)|duplicate\s+anchor)\s+['\"]\S*",
    # Ansible also tries to read a broken inventory as INI.
    r"(?s)(Failed to parse inventory:|with\s+ini\s+plugin:).*?(?=\nOrigin: |\n\n|\n\[|\Z)",
)


class Patience:
    """The time that the service has for its mail. systemd ends it after five minutes, with all its processes."""

    def __init__(self, pauses: tuple[float, ...] = (5, 15, 30, 60, 90), seconds: float = 230) -> None:
        self._pauses = list(pauses)
        self._until = time.monotonic() + seconds

    def __enter__(self) -> Patience:
        """Adopt the process in which sendmail delivers after it has returned. dma has no -odi to prevent that."""
        with suppress(ImportError):
            import ctypes

            ctypes.CDLL(None).prctl(_PR_SET_CHILD_SUBREAPER, *map(ctypes.c_ulong, (1, 0, 0, 0)))
        return self

    def __exit__(self, *error: object) -> None:
        """Wait for that process."""
        with suppress(ChildProcessError):
            while time.monotonic() < self._until:
                os.waitpid(-1, os.WNOHANG)
                time.sleep(0.1)

    def pause(self) -> bool:
        """Wait before another attempt. Return False instead if there is no time for one."""
        if not self._pauses or time.monotonic() + self._pauses[0] > self._until:
            return False
        time.sleep(self._pauses.pop(0))
        return True


def send(mail: EmailMessage, settings: dict[str, Any], patience: Patience | None = None) -> None:
    """Address and send a mail. Raises OSError or SubprocessError unless it was accepted for every recipient.

    With ``patience``, try again after a temporary error, for those who have not got it (RFC 5321, 4.5.4.1).
    """
    waiting = list(settings["recipients"])
    mail["From"] = settings["sender"]
    mail["To"] = ", ".join(waiting)
    mail["Date"] = formatdate(localtime=True)
    mail["Message-ID"] = make_msgid(domain=settings["sender"].partition("@")[2])
    mail["Auto-Submitted"] = "auto-generated"

    refused: dict[str, tuple[int, bytes]] = {}
    while True:
        try:
            answers = _hand_over(mail, settings, waiting)
        except (OSError, subprocess.SubprocessError) as error:
            if not (_is_temporary(error) and patience and patience.pause()):
                raise
            continue

        refused = {**{name: refused[name] for name in refused if name not in waiting}, **answers}
        waiting = [name for name in answers if answers[name][0] // 100 == 4]
        if not (waiting and patience and patience.pause()):
            break

    if refused:
        raise smtplib.SMTPRecipientsRefused(refused)


def reply_codes(error: Exception) -> list[int]:
    """Return the codes with which the relay has refused a mail."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        return [code for code, _text in error.recipients.values()]
    return [error.smtp_code] if isinstance(error, smtplib.SMTPResponseException) else []


def _is_temporary(error: Exception) -> bool:
    if isinstance(error, subprocess.CalledProcessError):
        return error.returncode == os.EX_TEMPFAIL
    if isinstance(error, smtplib.SMTPException):
        return isinstance(error, smtplib.SMTPServerDisconnected) or any(c // 100 == 4 for c in reply_codes(error))
    return isinstance(error, OSError) and not isinstance(error, (FileNotFoundError, ssl.SSLCertVerificationError))


def _hand_over(mail: EmailMessage, settings: dict[str, Any], recipients: list[str]) -> dict[str, tuple[int, bytes]]:
    """Make one attempt. Return the answers for the recipients that were refused, if others have got the mail."""
    sender = settings["sender"]
    if not settings["host"]:
        command = [shutil.which("sendmail") or "/usr/sbin/sendmail", "-i", "-f", sender, "--", *recipients]
        subprocess.run(command, input=mail.as_bytes(), stderr=subprocess.PIPE, timeout=60, check=True)
        return {}

    tls = ssl.create_default_context()
    if not settings["require_tls"]:
        tls.check_hostname = False
        tls.verify_mode = ssl.CERT_NONE

    begins_with_tls = settings["port"] == smtplib.SMTP_SSL_PORT
    if begins_with_tls:
        relay: smtplib.SMTP = smtplib.SMTP_SSL(settings["host"], settings["port"], timeout=60, context=tls)
    else:
        relay = smtplib.SMTP(settings["host"], settings["port"], timeout=60)

    with closing(relay):
        relay.ehlo_or_helo_if_needed()
        if not begins_with_tls and (settings["require_tls"] or relay.has_extn("starttls")):
            relay.starttls(context=tls)
        refused = relay.sendmail(sender, recipients, mail.as_bytes(policy=mail.policy.clone(linesep="\r\n")))
        # The relay has the mail, so an error must not send it again.
        with suppress(OSError):
            relay.quit()
    return refused


def is_proxy_with_logon(name: str, value: str) -> bool:
    """Return whether a variable of the environment is such a proxy. With a # in the password, it is no valid URL."""
    return name.lower() == "https_proxy" and "@" in value


def hide_quoted(text: str) -> str:
    """Hide what an error quotes from a file or from the proxy's logon. A password may have any name."""
    for pattern in _QUOTED:
        text = re.sub(pattern, r"\1 (only in the journal)", text)
    for name, value in os.environ.items():
        if is_proxy_with_logon(name, value):
            text = text.replace(value.rpartition("@")[0].split("://", 1)[-1] + "@", "********@")
    return text


def hide_secrets(output: str) -> str:
    """Hide what errors quote, and the value of each secret's variable."""
    secret = r"""(?i)((?:password|passwd|passphrase|_pass|product_key|secret|token)["']?[ \t]*[:=]).+"""
    return re.sub(secret, r"\1 ********", hide_quoted(output))


def main(folder: str, unit: str, settings: str) -> None:
    """Mail the output in the service's runtime folder."""
    file = Path(folder, "output.txt")
    output = hide_secrets(file.read_text("utf-8", "replace")) if file.exists() else ""
    last_lines = "\n".join(output.splitlines()[-20:])
    mail = EmailMessage()
    if Path(folder, "started").exists():
        mail["Subject"] = f"Result of {unit} is UNKNOWN: check the servers"
    else:
        mail["Subject"] = f"Action needed: {unit} could not start"
    advice = f"Repair the installation on the control node. Then, as root:\nsystemctl start --no-block {unit}"
    mail.set_content(f"{last_lines}\n\n{advice}\n", cte="quoted-printable")
    mail.add_attachment(output, filename="output.txt", cte="quoted-printable")
    with Patience() as patience:
        send(mail, json.loads(settings), patience)


if __name__ == "__main__":
    main(*sys.argv[1:])
