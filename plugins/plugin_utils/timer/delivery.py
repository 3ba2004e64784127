# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Send the timer's mails."""

import smtplib
import socket
import subprocess
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from email import policy
from email.header import Header
from email.message import EmailMessage

from ..hosts import rehearsal
from ..hosts.errors import HostError
from . import last_resort
from .mail_settings import MailSettings


class NotDelivered(HostError):
    """The relay or the local sendmail has not accepted a mail for every recipient."""


@dataclass(frozen=True)
class Attachment:
    """A text file. ``subtype``: the second half of its media type, such as ``plain`` or ``html``."""

    name: str
    subtype: str
    text: str


@dataclass(frozen=True)
class Mail:
    """The content of a mail. All of it may contain text from servers."""

    subject: str
    body: str
    attachments: Sequence[Attachment] = ()


def send_mail(settings: MailSettings, mail: Mail, patience: last_resort.Patience | None = None) -> None:
    """Send a mail. Raises NotDelivered. Without ``patience``, there is one attempt."""
    if rehearsal.is_running():
        raise NotDelivered("a rehearsal sends no mail to a relay", remedy="try the timer with make practice")
    try:
        last_resort.send(_encode(mail), asdict(settings), patience)
    except (OSError, subprocess.SubprocessError) as error:
        if any(code // 100 == 4 for code in last_resort.reply_codes(error)):
            remedy = "try again in a few minutes, because the relay calls this error temporary"
        elif settings.host:
            remedy = "check the relay's name and port, and that it accepts mail from this machine without a logon"
        else:
            remedy = "install or repair a mail system that has the program sendmail, such as Postfix, or give a relay"
        raise NotDelivered(f"{settings.relay} has not accepted the mail: {_describe(error)}", remedy=remedy) from error


def send_test_mail(settings: MailSettings, lines: Sequence[str] = ()) -> None:
    """Send a mail that shows that the settings work. Raises NotDelivered.

    ``lines``: further lines of its body, such as the next dates.
    """
    machine = socket.gethostname()
    greeting = f"The timer for Exchange updates on {machine} will mail the result of each run to this address."
    send_mail(
        settings, Mail(f"Test mail from the Exchange update timer on {machine}", "\n".join([greeting, "", *lines]))
    )


def _encode(mail: Mail) -> EmailMessage:
    """Return a mail in seven bits, which every relay takes."""
    message = EmailMessage(policy.default.clone(cte_type="7bit", refold_source="none"))
    subject = " ".join(_printable(mail.subject).split())
    # A mail program would decode what looks like an encoded word (RFC 2047), so such a subject is encoded itself.
    charset = "us-ascii" if subject.isascii() and "=?" not in subject else "utf-8"
    message.set_raw("Subject", Header(subject, charset, header_name="Subject").encode(maxlinelen=76))
    message.set_content(_printable(mail.body), cte="quoted-printable")
    for attachment in mail.attachments:
        text = attachment.text.encode(errors="replace").decode()
        message.add_attachment(text, subtype=attachment.subtype, filename=attachment.name, cte="base64")
    return message


def _printable(text: str) -> str:
    """Return the text with a blank for each control character, such as one that reverses the direction of writing."""
    return "".join(character if character.isprintable() or character == "\n" else " " for character in text)


def _describe(error: Exception) -> str:
    """Return the reason that the relay or sendmail has given."""
    if isinstance(error, smtplib.SMTPRecipientsRefused):
        answers = error.recipients.items()
        return "; ".join(f"{address}: {code} {_decode(answer)}" for address, (code, answer) in answers)
    if isinstance(error, smtplib.SMTPResponseException):
        return f"{error.smtp_code} {_decode(error.smtp_error)}"
    if isinstance(error, subprocess.CalledProcessError):
        return f"exit code {error.returncode} {_decode(error.stderr)}".strip()
    return str(error)


def _decode(answer: bytes | str) -> str:
    text = answer if isinstance(answer, str) else answer.decode(errors="replace")
    return " ".join(_printable(text).split())
