# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Timeouts for each reply to a test message, after which the message is given up and sent again."""

from email import message_from_string
from email.utils import getaddresses
from io import BytesIO
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import smtp
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.smtp import (
    MessageRefused,
    RecipientRejected,
    message,
    pickup_file,
    submit_message,
)

REPLIES = b"220 ex1 ready\r\n250 ex1\r\n250 sender\r\n250 recipient\r\n354 go on\r\n250 queued\r\n221 bye\r\n"


class Line:
    """Connection to a server with these replies. It records the timeout for the reply to each command."""

    def __init__(self, replies: bytes = REPLIES) -> None:
        self.allowed: dict[str, float] = {}
        self.sent = b""
        self._replies, self._now = BytesIO(replies), 0.0

    def settimeout(self, seconds: float) -> None:
        self._now = seconds
        self.allowed.setdefault("greeting", seconds)

    def sendall(self, data: bytes) -> None:
        self.sent += data
        self.allowed["message" if data.endswith(b"\r\n.\r\n") else data[:4].decode()] = self._now

    def makefile(self, mode: str) -> BytesIO:
        return self._replies

    def getsockname(self) -> tuple[str, int]:
        return "192.0.2.1", 40000

    def close(self) -> None:
        return None


def test_a_receipt_is_waited_for_as_long_as_the_site_wants(monkeypatch: pytest.MonkeyPatch) -> None:
    line = Line()
    monkeypatch.setattr(smtp, "connect", lambda *address: line)
    submit_message("192.0.2.9", 25, "a@contoso.example", message("a@contoso.example", "ex1", "1"), 300)
    assert line.allowed.pop("message") == 300
    # A server that closes the connection late does not delay the run.
    assert line.allowed.pop("quit") < 60
    assert set(line.allowed) == {"greeting", "ehlo", "mail", "rcpt", "data"}
    assert min(line.allowed.values()) > 30, "Exchange takes its time for 30 s"


def test_a_connection_that_ends_is_for_the_moment(monkeypatch: pytest.MonkeyPatch) -> None:
    for replies in (b"", b"220 ex1 ready\r\n", b"421 busy\r\n", b"220 ex1 ready\r\n250 ex1\r\n421 busy\r\n"):
        line: Any = Line(replies)
        monkeypatch.setattr(smtp, "connect", lambda *address, line=line: line)
        with pytest.raises(MessageRefused) as refused:
            submit_message("192.0.2.9", 25, "a@contoso.example", None)
        assert refused.value.is_temporary


def test_each_line_of_the_message_ends_with_crlf(monkeypatch: pytest.MonkeyPatch) -> None:
    line = Line()
    monkeypatch.setattr(smtp, "connect", lambda *address: line)
    submit_message("192.0.2.9", 25, "a@contoso.example", message("a@contoso.example", "ex1", "1"))
    assert b"\r\nSubject: Test message through ex1\r\n" in line.sent
    assert line.sent.count(b"\n") == line.sent.count(b"\r\n")


@pytest.mark.parametrize(
    ("replies", "is_rejected"),
    [
        (b"250 sender\r\n550 5.1.10 Recipient not found\r\n", True),
        (b"250 sender\r\n451 4.7.1 Try again later\r\n", False),
        (b"530 5.7.57 Client was not authenticated\r\n", False),
    ],
)
def test_only_a_permanent_reply_to_rcpt_rejects_the_address(
    monkeypatch: pytest.MonkeyPatch, replies: bytes, is_rejected: bool
) -> None:
    monkeypatch.setattr(smtp, "connect", lambda *address: Line(b"220 ex1 ready\r\n250 ex1\r\n" + replies))
    with pytest.raises(MessageRefused) as refused:
        submit_message("192.0.2.9", 25, "a@contoso.example", None)
    assert isinstance(refused.value, RecipientRejected) == is_rejected


def test_a_message_from_outside_has_no_sender_in_its_envelope(monkeypatch: pytest.MonkeyPatch) -> None:
    line = Line()
    monkeypatch.setattr(smtp, "connect", lambda *address: line)
    mail = message("a@contoso.example", "ex1", "1", from_outside=True)
    submit_message("192.0.2.9", 25, "a@contoso.example", mail, from_outside=True)
    assert b"mail from:<>\r\n" in line.sent.lower()
    assert b"From: mail-test@mailops-exchange.invalid\r\n" in line.sent


@pytest.mark.parametrize("from_outside", [False, True])
def test_a_pickup_file_bounces_to_its_recipient(from_outside: bool) -> None:
    """Exchange takes the envelope's sender from From, or from Sender if From has several addresses."""
    lines = pickup_file(message("a@contoso.example", "ex1", "1", from_outside=from_outside))
    file = message_from_string("\n".join(lines))
    authors = [address for _name, address in getaddresses([file["From"]])]
    assert (authors[0] if len(authors) == 1 else file["Sender"]) == "a@contoso.example"
    assert ("contoso" in file["From"]) != from_outside
