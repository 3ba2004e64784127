# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Hand a mail to the relay. As a program, send the mail of a run whose folder or environment is broken.

The service unit contains a copy of this file from its first import on, so that it needs no file of the installation.
So it is short, imports only Python's own libraries, and runs with the system's Python, from 3.7 on.
"""

from __future__ import annotations

import json
import re
import shutil
import smtplib
import ssl
import subprocess
import sys
from email.message import EmailMessage
from email.utils import formatdate, make_msgid
from pathlib import Path
from typing import Any


def send(mail: EmailMessage, settings: dict[str, Any]) -> None:
    """Address and send a mail. Raises OSError or SubprocessError unless it was accepted for every recipient."""
    sender = settings["sender"]
    recipients = list(settings["recipients"])
    mail["From"] = sender
    mail["To"] = ", ".join(recipients)
    mail["Date"] = formatdate(localtime=True)
    mail["Message-ID"] = make_msgid(domain=sender.partition("@")[2])
    mail["Auto-Submitted"] = "auto-generated"
    if not settings["host"]:
        command = [shutil.which("sendmail") or "/usr/sbin/sendmail", "-i", "-f", sender, "--", *recipients]
        subprocess.run(command, input=mail.as_bytes(), stderr=subprocess.PIPE, timeout=60, check=True)
        return
    tls = ssl.create_default_context()
    if not settings["require_tls"]:
        tls.check_hostname = False
        tls.verify_mode = ssl.CERT_NONE
    begins_with_tls = settings["port"] == smtplib.SMTP_SSL_PORT
    if begins_with_tls:
        relay: smtplib.SMTP = smtplib.SMTP_SSL(settings["host"], settings["port"], timeout=60, context=tls)
    else:
        relay = smtplib.SMTP(settings["host"], settings["port"], timeout=60)
    with relay:
        relay.ehlo_or_helo_if_needed()
        if not begins_with_tls and (settings["require_tls"] or relay.has_extn("starttls")):
            relay.starttls(context=tls)
        refused = relay.sendmail(sender, recipients, mail.as_bytes(policy=mail.policy.clone(linesep="\r\n")))
    if refused:
        raise smtplib.SMTPRecipientsRefused(refused)


def hide_secrets(output: str) -> str:
    """Hide the value of each secret's variable. Ansible quotes the lines of a file around a syntax error."""
    return re.sub(
        r"""(?i)((?:password|passwd|passphrase|_pass|secret|token)["']?[ \t]*[:=]).+""", r"\1 ********", output
    )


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
    send(mail, json.loads(settings))


if __name__ == "__main__":
    main(*sys.argv[1:])
