# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Send a test message into a server, by its Pickup folder or by SMTP, and see what becomes of it.

Since Exchange 2013, the tracking logs show the message until it is delivered. If a message has left the queue of an
earlier version, it was delivered to a mailbox, passed to the next server, or returned to its sender: only somebody who
opens the mailbox can see whether it is there.
"""

import ntpath
import secrets
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from email.message import EmailMessage

from ..cmdlets.shell import ExchangeShell
from ..exchange.servers.message_tracking import Trail, is_tracking_off
from ..exchange.servers.smtp import MessageRefused, RecipientRejected, message, submit_message
from ..formats.mail_tests import PICKUP, SMTP, TURNED_OFF, MailTest, Proof
from ..hosts.computer import computer_name
from ..hosts.errors import CommandFailed, HostError, Refused, Unreadable, WaitTimeout
from ..hosts.session import Session
from ..wording.durations import format_wait
from .mail_servers import MailServer

_INTERVAL = 5.0
"""Seconds between two checks of a folder. Exchange looks into its Pickup folder that often [V]."""
_SEARCH_INTERVAL = 10.0
"""Seconds between two searches of the tracking logs. Most messages are delivered before the second one."""
_UNPROVEN_PICKUP_SECONDS = 30.0
_UNPROVEN_DELIVERY_SECONDS = 120.0
"""The longest waits for something that is not known to work."""
_MAX_FILES_READ = 20
"""Maximum of files that are read to find the test message among those that stay in the queue."""
_FILE_ERRORS = (CommandFailed, Refused, Unreadable)
"""A lost connection is not among them: it says nothing about mail, and the task is repeated."""


@dataclass(frozen=True)
class Sender:
    """Sends the test messages of one host."""

    session: Session
    shell: ExchangeShell | None
    """Finds messages in the tracking logs."""
    port: int
    named_recipient: str
    """The site's address, which replaces a server's system mailbox for SMTP. It may be empty, or ``TURNED_OFF``."""
    timeout: float = 0.0
    """Seconds to accept a message on a way that is known to work, and as many again to pass it on."""

    def ask(self, server: MailServer) -> MailTest:
        """Return whether a server would get a test message, and by which ways. Nothing is sent."""
        ways = []
        why_no_pickup = self._why_not_by(PICKUP, server)
        if not why_no_pickup:
            ways.append(f"for {server.mailbox} in {server.pickup}")

        why_no_smtp = self._why_not_by(SMTP, server)
        if not why_no_smtp:
            recipient = self._recipient(SMTP, server)
            try:
                submit_message(server.address, self.port, recipient, None)
                ways.append(f"for {recipient} on port {self.port}")
            except MessageRefused as error:
                if self.named_recipient:
                    return server.result("rejected" if isinstance(error, RecipientRejected) else "closed", str(error))
                why_no_smtp = str(error)

        if ways:
            return server.result("open", ", and ".join(ways))
        return server.result("untested", "; ".join(dict.fromkeys([why_no_pickup, why_no_smtp])))

    def send(self, server: MailServer, way: str, proven: Proof) -> MailTest:
        """Send a test message, and return what became of it. ``proven``: what that way is known to prove."""
        if reason := self._why_not_by(way, server):
            return server.result("untested", reason)
        marker = secrets.token_hex(8)
        mail = message(self._recipient(way, server), server.name, marker)
        queued_before = self._queue_files(server)

        if way == SMTP:
            refusal = self._submit(server, mail, retries=bool(proven))
        else:
            seconds = self.timeout if proven else min(self.timeout, _UNPROVEN_PICKUP_SECONDS)
            refusal = self._drop(server, mail, marker, seconds)
        if refusal:
            return refusal

        seconds = self.timeout if proven == Proof.PASSED_ON else min(self.timeout, _UNPROVEN_DELIVERY_SECONDS)
        if not server.has_tracking_logs:
            return self._wait_for_queue(server, queued_before, marker, seconds)
        if self.shell is None:
            return server.result("taken", "no Mailbox server can be asked for the tracking logs")
        trail = Trail(self.shell, str(mail["Message-ID"]), [computer_name(self.session), server.mailbox_server])
        return self._wait_for_delivery(server, trail, seconds, retries=proven == Proof.PASSED_ON)

    def is_untraceable(self, server: MailServer) -> bool:
        """Return whether a server's database is on one without tracking logs, to which port 25 may pass any message."""
        return bool(self.shell and server.mailbox_server and is_tracking_off(self.shell, server.mailbox_server))

    def _recipient(self, way: str, server: MailServer) -> str:
        return self.named_recipient if way == SMTP and self.named_recipient else server.mailbox

    def _why_not_by(self, way: str, server: MailServer) -> str:
        """Return why a way cannot even be tried, or an empty text."""
        if self.named_recipient == TURNED_OFF:
            return f"mailops_exchange_mail_test is {TURNED_OFF}"
        if server.why_no_mail:
            return server.why_no_mail
        if not self._recipient(way, server):
            return server.why_no_mailbox
        if way == PICKUP:
            return "" if self._file_names(server.pickup) is not None else "its Pickup folder was not found"
        if not self.port:
            return "mailops_exchange_mail_port is 0"
        return "" if server.address else "its IP address is unknown"

    def _submit(self, server: MailServer, mail: EmailMessage, *, retries: bool) -> MailTest | None:
        """Submit a message by SMTP. Return the result if the server does not accept it."""
        refusal = None

        def is_answered() -> bool | None:
            nonlocal refusal
            refusal = None
            try:
                submit_message(server.address, self.port, str(mail["To"]), mail, self.timeout)
            except MessageRefused as error:
                refusal = server.result("rejected" if isinstance(error, RecipientRejected) else "refused", str(error))
                return None if error.is_temporary and retries else True
            return True

        with suppress(WaitTimeout):
            self.session.wait(is_answered, what=f"{server.name} to accept a test message", timeout=self.timeout)
        return refusal

    def _drop(self, server: MailServer, mail: EmailMessage, marker: str, seconds: float) -> MailTest | None:
        """Put a message into the Pickup folder. Return the result if the server does not take it, and leave no file."""
        session = self.session
        path = rf"{server.pickup}\{marker}.eml"
        lines = mail.as_string().splitlines()
        try:
            if server.has_tracking_logs:
                session.write_text(path, lines)
            else:
                # The SMTP service of Windows may take a file of any name, even a half-written one [R].
                self._move_in(lines, ntpath.join(ntpath.dirname(server.pickup), f"{marker}.txt"), path)
            session.wait(
                lambda: session.file_size(path) is None or None,
                what=f"{server.name} to pick up a test message",
                timeout=seconds,
                interval=_INTERVAL,
            )
        except WaitTimeout:
            session.delete(path)
            return server.result("refused", f"it stayed in the Pickup folder for {format_wait(seconds)}")
        except _FILE_ERRORS as error:
            return server.result("untested", f"its Pickup folder cannot be used: {error.message}")
        return None

    def _move_in(self, lines: Sequence[str], draft: str, path: str) -> None:
        """Write a file under another name, and move it into place. If that is refused, delete it."""
        self.session.write_text(draft, lines)
        try:
            self.session.move_file(draft, path)
        except _FILE_ERRORS:
            self.session.delete(draft)
            raise

    def _wait_for_delivery(self, server: MailServer, trail: Trail, seconds: float, *, retries: bool) -> MailTest:
        """Wait until the tracking logs show what became of the message."""
        why_unseen = "the tracking logs do not show it"

        def search() -> MailTest | None:
            nonlocal why_unseen
            try:
                final = trail.final_result()
            except HostError as error:
                why_unseen = f"the tracking logs cannot be read: {error.message}"
                return None if retries else server.result("taken", why_unseen)
            return server.result(*final) if final else None

        try:
            what = "the test message to be delivered"
            return self.session.wait(search, what=what, timeout=seconds, interval=_SEARCH_INTERVAL)
        except WaitTimeout:
            if not trail.visited:
                return server.result("taken", why_unseen)
        return server.result("stuck", f"{format_wait(seconds)} after it was accepted, last seen on {trail.visited[-1]}")

    def _wait_for_queue(
        self, server: MailServer, before: Collection[str] | None, marker: str, seconds: float
    ) -> MailTest:
        """Wait until everything has left the queue that arrived there together with the test message."""
        arrived: set[str] | None = None
        queued: set[str] | None = set()

        def is_queue_empty() -> bool | None:
            nonlocal arrived, queued
            queued = self._queue_files(server)
            if queued is None or before is None:
                return False
            arrived = queued - set(before) if arrived is None else arrived & queued
            return None if arrived else True

        try:
            has_left = self.session.wait(
                is_queue_empty,
                what=f"the test message to leave the queue of {server.name}",
                timeout=seconds,
                interval=min(_INTERVAL, self.session.poll_interval),
            )
        except WaitTimeout:
            # The remaining messages can be other ones, whose next server is down.
            has_left = not any(self._is_test_message(path, marker) for path in sorted(arrived or ())[:_MAX_FILES_READ])
            if not has_left:
                return server.result("stuck", f"{format_wait(seconds)} after it was accepted", len(queued or ()))
        if not has_left:
            return server.result("taken", "its queue could not be read")
        return server.result("through", waiting=len(queued or ()))

    def _queue_files(self, server: MailServer) -> set[str] | None:
        """Return the files in a server's queue, or None if no folder is known or one of them cannot be read."""
        files: set[str] = set()
        for folder in server.queues:
            names = self._file_names(folder)
            if names is None:
                return None
            files |= {rf"{folder}\{name}" for name in names}
        return files if server.queues else None

    def _file_names(self, folder: str) -> list[str] | None:
        """Return the names of the files in a folder, or None if there is none or it cannot be read."""
        try:
            return self.session.file_names(folder) if folder else None
        except _FILE_ERRORS:
            return None

    def _is_test_message(self, path: str, marker: str) -> bool:
        """Return whether a file is the test message. One that cannot be read may be."""
        try:
            return marker in (self.session.read_text(path) or "")
        except _FILE_ERRORS:
            return True
