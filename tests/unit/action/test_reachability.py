# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waiting for hosts: only for those that a run has changed lately, because they may be starting."""

import os
import threading
import time
from pathlib import Path
from typing import Any, ClassVar

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.action import HostAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon import lockout_guard
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.account_options import Account
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting import reachability
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    LOGON_REFUSED,
    NO_DNS,
    NO_KDC,
    NO_SUCH_NAME,
    WRONG_SETTINGS,
    NoCredential,
    NotAnswering,
    NotTried,
    Unreachable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output

from ...support.sessions.action_runner import FakeSession, run


class Look(HostAction):
    """Action that reads, and retries while the host does not respond."""

    spec: ClassVar[dict[str, Any]] = {}

    def perform(self, session: Any, options: dict[str, Any]) -> dict[str, Any]:
        return {"found": self.read_with_retries(session, lambda: session.run("look", changes=False).stdout, 300)}


def failing(times: int, error: Exception) -> FakeSession:
    left = [times]

    def answer(line: str) -> Output:
        left[0] -= 1
        if left[0] >= 0:
            raise error
        return Output(0, "here")

    return FakeSession(answer=answer)


class Change(HostAction):
    """Action that changes the host."""

    spec: ClassVar[dict[str, Any]] = {}

    def perform(self, session: Any, options: dict[str, Any]) -> dict[str, Any]:
        session.change("shutdown -r", "restarting")
        return {"changed": True}


def passed(session: FakeSession) -> float:
    """Return how many seconds have passed on the session's clock."""
    return session.clock.now() - FakeSession().clock.now()


@pytest.mark.parametrize(
    ("why", "asked", "seconds"),
    [("", 2, 3), (NO_SUCH_NAME, 1, 0), (LOGON_REFUSED, 1, 0), (NO_KDC, 1, 0), (WRONG_SETTINGS, 1, 0)],
)
def test_a_host_that_nobody_has_changed_is_given_up_in_seconds(why: str, asked: int, seconds: float) -> None:
    session = failing(10_000, Unreachable("refused", why=why))
    result = run(Look, {}, session)
    assert result["unreachable"] is True
    assert "mailops.exchange.doctor" in result["remedy"]
    assert len(session.sent) == asked
    assert passed(session) <= seconds


def test_a_moment_may_be_enough() -> None:
    assert run(Look, {}, failing(1, Unreachable("refused")))["found"] == "here"


def test_an_empty_read_result_counts_as_an_answer() -> None:
    assert reachability.read_when_reachable(FakeSession(), lambda: None, 60, starting=True) is None


def test_a_silent_host_is_not_asked_twice(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(reachability, "_SLOW", -1.0)
    session = failing(10_000, Unreachable("no answer within 10 s"))
    assert run(Look, {}, session)["unreachable"] is True
    assert len(session.sent) == 1


def test_a_host_that_was_changed_is_waited_for() -> None:
    """The change may be that of a run that was killed, because its note is on the control node."""
    assert run(Change, {})["changed"] is True
    session = failing(5, Unreachable("refused"))
    assert run(Look, {}, session)["found"] == "here"
    assert session.reconnects == 5
    session = failing(5, Unreachable("its DNS server is the host itself", why=NO_SUCH_NAME))
    assert run(Look, {}, session)["found"] == "here"


def test_a_kdc_is_waited_for_like_the_host() -> None:
    run(Change, {})
    assert run(Look, {}, failing(9, Unreachable("no KDC responds", why=NO_KDC)))["found"] == "here"


def test_a_host_that_does_not_come_is_unreachable() -> None:
    run(Change, {})
    session = failing(10_000, Unreachable("refused"))
    assert run(Look, {}, session)["msg"] == "refused."
    assert passed(session) >= 300


@pytest.mark.parametrize(("why", "asked"), [(LOGON_REFUSED, 3), (WRONG_SETTINGS, 1)])
def test_a_permanent_error_is_not_retried_for_long(why: str, asked: int) -> None:
    """Retrying a wrong password for minutes would lock the account."""
    run(Change, {})
    session = failing(10_000, Unreachable("no", why=why))
    assert run(Look, {}, session)["msg"] == "no."
    assert len(session.sent) == asked


def test_a_missing_ticket_is_said_at_once_also_after_a_change() -> None:
    run(Change, {})
    session = failing(10_000, NoCredential("there is no ticket", why=LOGON_REFUSED))
    assert run(Look, {}, session)["unreachable"]
    assert len(session.sent) == 1
    assert not passed(session)


@pytest.mark.parametrize(("was_down", "accepted", "waits"), [(0, False, False), (1, False, True), (0, True, True)])
def test_a_refused_password_is_only_retried_for_a_host_that_is_starting(
    monkeypatch: pytest.MonkeyPatch, was_down: int, accepted: bool, waits: bool
) -> None:
    run(Change, {})
    errors = [*[Unreachable("down")] * was_down, Unreachable("refused", why=LOGON_REFUSED)]

    def answer(line: str) -> Output:
        if errors:
            raise errors.pop(0)
        return Output(0, "here")

    session, own = FakeSession(answer=answer), Account("CONTOSO\\exadmin", f"secret {was_down} {accepted}")
    monkeypatch.setattr(Look, "own_account", lambda action: own)
    if accepted:
        with lockout_guard.trying(lockout_guard.folder(), *own, "n2")():
            pass
    result = run(Look, {}, session)
    assert ("found" in result) is waits
    assert waits or (passed(session) < 3 and "still starting" in result["remedy"])


def test_the_original_logon_error_is_kept_when_the_account_is_not_retried() -> None:
    run(Change, {})
    said = iter([Unreachable("the host refuses x", why=LOGON_REFUSED), NotTried("x", "here", "n1")])

    def answer(line: str) -> Output:
        raise next(said)

    assert run(Look, {}, FakeSession(answer=answer))["msg"] == "the host refuses x."


def test_a_cluster_service_that_does_not_answer_is_waited_for() -> None:
    """Its host responds, so the address cannot be wrong."""
    assert run(Look, {}, failing(5, NotAnswering("not yet")))["found"] == "here"


def test_check_mode_changes_nothing_and_nobody_waits() -> None:
    run(Change, {}, check=True)
    assert not reachability.was_changed_recently("n1")


def test_a_change_counts_for_some_hours(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ANSIBLE_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    (tmp_path / "record").mkdir()
    reachability.remember_change("fe80::1%eth0")
    reachability.remember_change("Mbx1.contoso.example")
    assert reachability.was_changed_recently("mbx1.contoso.example")
    assert not reachability.was_changed_recently("mbx2.contoso.example")
    notes = [path for path in tmp_path.rglob("*") if path.is_file()]
    assert len(notes) == 4, "beside the record too: it is what a container leaves behind"
    before = time.time() - reachability.RECENT_SECONDS - 60
    for path in notes:
        os.utime(path, (before, before))
    assert not reachability.was_changed_recently("mbx1.contoso.example")
    reachability.remember_change("mbx2.contoso.example")
    assert len([path for path in tmp_path.rglob("*") if path.is_file()]) == 2, "old notes go"


def test_an_unwritable_state_file_is_skipped(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "file").touch()
    monkeypatch.setenv("ANSIBLE_HOME", str(tmp_path / "file"))
    assert run(Change, {})["changed"] is True
    assert not reachability.was_changed_recently("n1")


def test_a_pipe_in_place_of_a_state_file_does_not_block(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("ANSIBLE_HOME", str(tmp_path))
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    (tmp_path / "record/changed-hosts").mkdir(parents=True)
    os.mkfifo(tmp_path / "record/changed-hosts/n1")
    noting = threading.Thread(target=reachability.remember_change, args=("n1",), daemon=True)
    noting.start()
    noting.join(10)
    assert not noting.is_alive()


def test_only_the_own_state_files_are_removed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Other users may be able to write to the record's folder, and replace this one by a link to a private folder."""
    monkeypatch.setenv("ANSIBLE_HOME", str(tmp_path / "home"))
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    letters = tmp_path / "letters"
    for folder in (letters, tmp_path / "record", tmp_path / "home" / "mailops.exchange" / "changed-hosts"):
        folder.mkdir(parents=True)
    (tmp_path / "record" / "changed-hosts").symlink_to(letters)
    own = tmp_path / "home" / "mailops.exchange" / "changed-hosts"
    (own / "with text").write_text("text")
    old = [letters / "empty", own / "mbx1", own / "with text"]
    for path in old:
        path.touch()
        os.utime(path, (1, 1))
    reachability.remember_change("n1")
    assert [path.exists() for path in old] == [True, False, True]
    assert sorted(path.name for path in letters.iterdir()) == ["empty"]


class Blind(HostAction):
    """Action that changes the host, and has no wait of its own."""

    spec: ClassVar[dict[str, Any]] = {}

    def perform(self, session: Any, options: dict[str, Any]) -> dict[str, Any]:
        return {"found": session.run("look", changes=False).stdout}


def away_for(minutes: float, why: str) -> FakeSession:
    """Return a session to a host that cannot be reached at first."""

    def answer(line: str = "") -> Output:
        if passed(session) < 60 * minutes:
            raise Unreachable("away", why=why)
        return Output(0, "here")

    session = FakeSession(answer=answer)
    session.boot_time = answer
    return session


@pytest.mark.parametrize(
    ("why", "is_changed", "waits"),
    [
        (NO_DNS, True, True),
        (NO_KDC, True, True),
        (NO_DNS, False, False),
        (NO_KDC, False, False),
        (NO_SUCH_NAME, True, False),
        (LOGON_REFUSED, True, False),
    ],
)
def test_a_task_on_a_changed_host_waits_for_dns_and_the_kdc(why: str, is_changed: bool, waits: bool) -> None:
    if is_changed:
        run(Change, {})
    session = away_for(5, why)
    result = run(Blind, {}, session)
    assert result.get("found") == ("here" if waits else None)
    assert round(passed(session) / 60) == (5 if waits else 0)


def test_a_domain_controller_that_stays_away_is_waited_for_once() -> None:
    run(Change, {})
    session = away_for(1000, NO_DNS)
    for _task in range(2):
        assert run(Blind, {}, session)["unreachable"]
        assert round(passed(session) / 60) == 10


def test_a_task_is_repeated_only_once_if_its_host_responds() -> None:
    run(Change, {})
    session = failing(10_000, Unreachable("another server cannot be found", why=NO_DNS))
    session.boot_time = lambda: ""
    assert run(Blind, {}, session)["unreachable"]
    assert len(session.sent) == 2
