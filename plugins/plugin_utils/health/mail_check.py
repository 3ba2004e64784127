# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the mail flow through the servers on a host, before and after its update, and save a failure."""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace

from ..exchange.servers import mail_verdict
from ..exchange.servers.mail_verdict import describe_result, describe_tests
from ..formats.action_results import MailResult
from ..formats.mail_tests import (
    PICKUP,
    SMTP,
    SYSTEM_SMTP,
    TURNED_OFF,
    WAYS,
    MailBaseline,
    MailTest,
    Proof,
    bouncing_mailboxes,
    is_unknown,
    join_baselines,
    proof,
    working_ways,
)
from ..formats.results import FollowUp
from ..hosts.errors import WaitTimeout
from ..wording.follow_up_tasks import task_for
from . import record_file
from .mail_flow import NO_LOGS, Sender, tracking_is_off
from .mail_servers import MailServer
from .record import HealthRecord, MailFailure

_REMEDY = (
    "{advice} When mail flows, the next run continues with the next server. To continue despite this failure, set "
    "mailops_exchange_mail_failure: continue."
)
_CHECK_QUEUES = "Check the SMTP service and the queues on {}, and send a message manually."
_CHECK_DELIVERY = "Check the Mailbox Transport Delivery service and the queues on {}, and send a message manually."
_CHECK_MANUALLY = "Mail may flow: send a message through {} manually, and restore what the test needs."
_ALL_DISMOUNTED = "none of its databases is mounted"
_ACTIVATE = "Activate or mount one database on {} (Move-ActiveMailboxDatabase), and leave its message tracking on."


@dataclass
class MailCheck:
    """The mail test of the ``servers`` on one host."""

    sender: Sender
    servers: Sequence[MailServer]
    stops: bool
    """Whether a failure stops the run."""
    host_of: Callable[[str], str]
    """Returns the inventory's name for a computer."""
    say: Callable[[str], None]
    """Shows a line of progress."""
    reads_record: bool
    """False for a task of a user's playbook, which has its baseline in a variable."""
    unsure_ways: Collection[str] = ()
    """Those that end on another server, which may be down. A later check of a healthy server leaves them out."""

    def ask(self) -> MailResult:
        """Return whether the servers would get their test messages."""
        sender = self.sender
        tests = []
        for server in map(sender.with_mailbox, self.servers):
            test = sender.ask(server)
            # The roles pass a shell if there is one. A user's task may only want to know whether the port is open.
            cannot_trace = sender.session.caller.is_ours and server.has_tracking_logs and not server.keeps_logs
            tests.append(server.result("untested", NO_LOGS) if cannot_trace and test["result"] == "open" else test)
        rows = [{**test, "result": "closed"} if test["result"] == "rejected" else test for test in tests]
        return {"mail": rows, "msg": describe_tests(tests), **self._refusal(tests)}

    def take_baseline(self) -> MailResult:
        """Return what works before the update. Only a wrong address of the site is a failure."""
        record = self._read_record()
        if record.mail_before or record.mail_failure:
            return {
                "baseline": record.mail_before,
                "msg": "The update has begun, so the test of an earlier run counts.",
            }

        tests: dict[str, dict[str, MailTest]] = {}
        baseline: MailBaseline = {}
        for server in self.servers:
            tests[server.name], bounced = _try_until_no_bounce(self.sender, self.sender.with_mailbox(server))
            results = {way: test["result"] for way, test in tests[server.name].items()}
            baseline[server.name] = results | dict.fromkeys(bounced, "returned")
        best_tests = [mail_verdict.best_or_untested(list(by_way.values())) for by_way in tests.values()]
        result: MailResult = {"baseline": baseline, "msg": describe_tests(best_tests)}
        if refusal := self._refusal([by_way[SMTP] for by_way in tests.values()]):
            return {**result, **refusal, "failed": True, "msg": refusal["refusal"]}
        for test in best_tests:
            if proof(test["result"]) < Proof.PASSED_ON:
                self.say(f"{describe_tests([test])} Check manually whether mail flows after the update.")
        return result

    def test(self, given: MailBaseline | None, closed: Collection[str], updates: Sequence[str] | None) -> MailResult:
        """Test the servers after their update. With the keys of the ``updates`` on the host, save the outcome.

        ``given``: the task's baseline. ``closed``: without one, the servers that refused mail before.
        """
        record = self._read_record()
        before = join_baselines(record.mail_before, given or {})
        sender = self.sender = replace(self.sender, bouncing=bouncing_mailboxes(before))
        tests = []
        follow_ups = []
        for listed in self.servers:
            expected = {} if sender.named_recipient == TURNED_OFF else working_ways(before.get(listed.name, {}))
            if expected and _has_passed(record) and not record.mail_failure:
                expected = {way: proven for way, proven in expected.items() if way not in self.unsure_ways}
                if not expected:
                    # Its last test stays the one that the run reports.
                    continue
            server = _wait_for_shell(sender, listed, expected)
            must_work = _must_work_without_baseline(server.name, record, closed if given is None else None)
            tests.append(self._test_server(server, expected, before, record, must_work=must_work))
            if _has_passed(record):
                follow_ups += _tasks_for_changes(server, expected)
            self.say(describe_tests(tests[-1:]))

        failures = [test for test in tests if mail_verdict.has_failed(test) or "cannot_deliver" in test]
        blames_another = any(_blamed(test) != test["server"] for test in failures)
        # What another server has failed at is neither saved here, nor does it clear what is.
        if updates is not None and not (self.stops and blames_another):
            self._save(record, failures if self.stops else [], before, updates)
        result: MailResult = {"mail": tests, "baseline": before, "msg": describe_tests(tests)}
        if follow_ups:
            result["due"] = follow_ups
        return {**result, **self._failure(failures)} if failures else result

    def _failure(self, failures: Sequence[MailTest]) -> MailResult:
        message = "; ".join(map(_describe_failure, failures))
        verdict: MailResult = {"failed": True} if self.stops else {"warnings": [message]}
        advice = _CHECK_MANUALLY if is_unknown(failures[0]["result"], failures[0]["why"]) else _CHECK_QUEUES
        if "cannot_deliver" in failures[0]:
            verdict["cannot_deliver"] = failures[0]["cannot_deliver"]
            advice = _ACTIVATE if failures[0]["result"] == "untested" else _CHECK_DELIVERY
        remedy = _REMEDY.format(advice=advice.format(", ".join(map(_blamed, failures))))
        if not self.servers[0].wanted_mailbox_server:
            remedy = f"The update itself is installed. {remedy}"
        return {"msg": f"{message}.", "remedy": remedy, **verdict}

    def _test_server(
        self,
        server: MailServer,
        expected: Mapping[str, Proof],
        before: MailBaseline,
        record: HealthRecord,
        *,
        must_work: bool,
    ) -> MailTest:
        """Test a server after its update: by the ways that have worked before, or else by all."""
        sender = self.sender
        failure = record.mail_failure
        if server.has_only_dismounted and _has_passed(record) and not failure:
            # No mailbox is left. Whether that stops the run is up to the check of the databases.
            return server.result("untested", _ALL_DISMOUNTED)
        if server.has_no_database and not (server.mailbox or must_work):
            # The servers that deliver and trace its messages may be in their own update.
            expected = {SMTP: Proof.ACCEPTED} if sender.named_recipient and SMTP in expected else {}

        has_not_delivered = failure and failure.own_delivery and sender.named_recipient != TURNED_OFF
        if has_not_delivered and not (server.delivers_itself or server.has_no_database):
            why = "it has failed to deliver to its databases, and no database on it can show that it does now"
            return {**server.result("untested", why), "cannot_deliver": server.name}

        def send(way: str, proven: Proof) -> MailTest:
            test = sender.send(server, way, proven)
            if computer := test.get("cannot_deliver"):
                test["cannot_deliver"] = server.name if computer == server.computer else self.host_of(computer)
            return test

        def is_excused(way: str, test: MailTest) -> bool:
            """No message can show a fault, or it ends at another server, where mail has done so before the update."""
            if test["result"] == "untested":
                is_off = server.is_pickup_off if way == PICKUP else not sender.port
                return (is_off and _has_passed(record)) or (server.has_only_bouncing and sender.uses_mailbox(way))
            if test["result"] == "taken":
                return bool(sender.why_untraceable(way, server))
            return _blamed(test) != server.name and test["result"] in before.get(_blamed(test), {}).values()

        if expected:
            test = mail_verdict.repeat_working_ways(expected, send, is_excused)
            # Its earlier failure to deliver counts until a message is seen to arrive.
            return {**test, "cannot_deliver": server.name} if has_not_delivered and test["result"] == "lost" else test
        if not must_work:
            return mail_verdict.best_or_untested([send(way, Proof.NONE) for way in WAYS])
        if not sender.named_recipient:
            return mail_verdict.best_or_failure([send(way, Proof.PASSED_ON) for way in WAYS])
        test = send(SMTP, Proof.PASSED_ON)
        if test["result"] == "bypassed":
            # Only the site's address is known to work, so the Pickup folder can only add proof.
            return mail_verdict.best_or_untested([test, send(PICKUP, Proof.NONE)])
        return mail_verdict.best_or_failure([test])

    def _refusal(self, tests: Sequence[MailTest]) -> MailResult:
        """Return why no update may begin: the site's own address gets no mail, so its test would be left out."""
        wrong_address = mail_verdict.describe_wrong_address(self.sender.named_recipient, tests)
        if not (wrong_address and self.sender.named_recipient and self.stops):
            return {}
        return {"refusal": f"{wrong_address} {mail_verdict.ADDRESS_REMEDY}"}

    def _read_record(self) -> HealthRecord:
        return record_file.read(self.sender.session) if self.reads_record else HealthRecord()

    def _save(
        self, record: HealthRecord, failed: Sequence[MailTest], before: MailBaseline, updates: Sequence[str]
    ) -> None:
        """Save the servers whose tests have ``failed``, or else that the host has passed this check."""
        session = self.sender.session
        tested = replace(record, mail_failure=None)
        if failed:
            first = record.mail_failure or MailFailure(session.host_time(), [])
            # The task names only the updates of Exchange. The record also has those of Windows.
            of_change = record.updates if record.is_unsettled or record.is_compared else ()
            all_updates = sorted({*first.updates, *of_change, *updates})
            own_delivery = first.own_delivery or any("cannot_deliver" in test for test in failed)
            failure = MailFailure(first.at, [test["server"] for test in failed], all_updates, before, own_delivery)
            tested = replace(record, mail_failure=failure)
        # A node whose virtual servers have gone back has not passed. It is tested when they come again.
        elif list(record.due) == ["mail"] and (self.servers or not record.mail_failure):
            tested = tested.passed()
        if tested != record:
            record_file.change(session, lambda _saved: tested)


def _has_passed(record: HealthRecord) -> bool:
    """Return whether this is a later check, of a server that has passed the mail test after its update."""
    return record.is_compared and "mail" not in record.due


def _tasks_for_changes(server: MailServer, expected: Mapping[str, Proof]) -> list[FollowUp]:
    """Return a follow-up task for each change by the site that keeps a later check from repeating a test."""
    reasons = [_ALL_DISMOUNTED] if server.has_only_dismounted and expected else []
    if server.is_pickup_off and PICKUP in expected:
        reasons.append(server.why_no_pickup)
    if not server.keeps_logs.get(server.computer, True) and Proof.PASSED_ON in expected.values():
        reasons.append(tracking_is_off([server.computer]))
    advice = "Send a message through it, and check that it arrives."
    return [task_for(server.name, f"Its mail test is incomplete, because {reason}. {advice}") for reason in reasons]


def _try_until_no_bounce(sender: Sender, server: MailServer) -> tuple[dict[str, MailTest], list[str]]:
    """Return way -> test, and the health mailboxes of the server's own active databases that take mail by no way.

    A bounce on another server is not listed, because that one may have the update already.
    """
    bounced = []
    for attempt in sender.with_each_database(server):
        tests = _try_each_way(sender, attempt)
        has_arrived = any(proof(test["result"]) for way, test in tests.items() if sender.uses_mailbox(way))
        if has_arrived or not any(sender.has_bounced(way, test) for way, test in tests.items()):
            break
        if attempt.delivers_itself:
            bounced.append(attempt.mailbox)
    return tests, bounced


def _try_each_way(sender: Sender, server: MailServer) -> dict[str, MailTest]:
    """Return way -> test. The site's address does not show whether a server delivers to its own databases."""
    tests = {way: sender.send(server, way, Proof.NONE) for way in WAYS}
    lacks_pickup = tests[PICKUP]["result"] in ("untested", "refused")
    if lacks_pickup and sender.named_recipient and server.mailbox_server and not server.has_no_database:
        tests[SYSTEM_SMTP] = sender.send(server, SYSTEM_SMTP, Proof.NONE)
    return tests


def _blamed(test: MailTest) -> str:
    return test.get("cannot_deliver", test["server"])


def _describe_failure(test: MailTest) -> str:
    if test["result"] == "untested" or is_unknown(test["result"], test["why"]):
        return f"mail flow through {test['server']} cannot be tested again: {test['why']}"
    if _blamed(test) != test["server"]:
        evidence = f"as the test of {test['server']} shows: {describe_result(test)}"
        return f"mail does not flow through {_blamed(test)}, {evidence}"
    return f"mail does not flow through {test['server']} after the update: {describe_result(test)}"


def _wait_for_shell(sender: Sender, server: MailServer, expected: Mapping[str, Proof]) -> MailServer:
    """Return a server with what the shell has shown before the update. It or a database may still be starting."""
    needs_mailbox = any(map(sender.uses_mailbox, expected))
    server = sender.with_mailbox(server)

    def is_complete() -> bool:
        return bool(server.mailbox or server.has_only_bouncing) if needs_mailbox else bool(server.keeps_logs)

    def read_again() -> bool | None:
        nonlocal server
        server = sender.with_mailbox(server)
        return is_complete() or None

    if expected and sender.shell and server.has_tracking_logs and not is_complete():
        with suppress(WaitTimeout):
            sender.session.wait(read_again, what="a health mailbox", timeout=sender.timeout)
    return server


def _must_work_without_baseline(server: str, record: HealthRecord, closed: Collection[str] | None) -> bool:
    """Return whether a failed test counts for a server on which no way is known to have worked.

    ``closed``: the servers that refused mail before the update, or None if the task has a whole baseline.
    """
    if record.mail_failure and server in record.mail_failure.servers:
        return True
    if record.before.closed is not None and "mail" in record.due:
        closed = record.before.closed
    return closed is not None and server not in closed
