# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An attempt stays open until its verdict, and the habits of a site that this must not punish."""

import random

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.operator_call import (
    NoOperatorNeeded,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import interfering_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import attempts
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.shared_reads import (
    find_interfering,
    read_updates,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import is_never_stopped
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable, WaitTimeout
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.exchange.attended_server import (
    BOOT,
    CALL,
    FAILED_STEP,
    FOLDER,
    HOTFIX,
    LOG,
    REPORT,
    SP2,
    STATE_FILE,
    Server,
)

pytestmark = pytest.mark.ci


@pytest.mark.parametrize("method", ["command", "operator"])
def test_a_late_failure_is_reported_once_with_the_file_to_delete(method: str) -> None:
    server = Server(fails=True)
    server.leave_alone(method)
    assert server.evaluate(check=True)["changed"]
    assert server.observe()["attempt_file"] == STATE_FILE
    result = server.evaluate()
    assert result["failed"]
    assert rf"{FOLDER}\{SP2}-failed.txt" in result["remedy"]
    again = server.evaluate()
    assert not (again.get("failed"))
    assert not (again["changed"])
    assert not (server.host.files.exists(CALL))


@pytest.mark.parametrize("method", ["command", "operator"])
@pytest.mark.parametrize("event", ["later service pack", "deleted log", "deleted attempt"])
def test_a_failed_attempt_does_not_stay_open_for_ever(method: str, event: str) -> None:
    server = Server(fails=True)
    server.host.files.write(LOG, b"The first installation\r\n")
    server.leave_alone(method)
    server.host.files.write(REPORT, b"it has failed")
    if event == "later service pack":
        later = {**read_exchange(server.session), "service_pack": 3}
        assert install.observe(server.session, server.update, later)["attempt"] == "void"
        return
    server.host.files.delete(LOG if event == "deleted log" else STATE_FILE)
    assert not server.evaluate().get("failed")
    assert "attempt" not in server.observe()


def test_an_old_job_and_an_old_report_fail_no_server_without_an_attempt() -> None:
    server = Server()
    assert server.by_command()["success"]
    server.host.files.write(REPORT, b"an old one")
    assert server.by_command()["success"]
    server.host.files.append(LOG, FAILED_STEP)
    assert "attempt" not in server.observe()
    assert not server.evaluate().get("failed")
    assert server.session.world.referee.report()["installations"] == {"mbx1": 1}


def test_a_report_counts_although_setup_has_never_had_a_log() -> None:
    server = Server(setup={"minutes": 5, "log": "none"})
    server.call()
    server.host.files.write(REPORT, b"a step has failed")
    assert server.observe()["attempt"] == "failed"
    assert server.evaluate()["failed"]


@pytest.mark.parametrize("is_due", [True, False], ids=["before Setup", "after Setup"])
def test_only_a_restart_after_setup_counts(is_due: bool) -> None:
    server = Server(setup={"minutes": 5, "exit_code": 3010})
    server.call(0 if is_due else 30)
    note = server.host.files.read(CALL)
    server.host.files.delete(CALL)
    server.host.shutdown()
    server.session.clock.sleep(1800)
    if is_due:
        server.host.files.write(CALL, note)
        server.session.world.person.look_soon()
        server.session.clock.sleep(1800)
    assert server.observe()["restart_pending"] is is_due
    assert server.evaluate()["restart_required"] is is_due
    assert server.observe()["restart_pending"] is is_due


def test_a_hotfix_whose_operator_has_reported_a_failure_counts_as_missing() -> None:
    server = Server(HOTFIX, service_pack=2)
    server.call()
    server.host.files.write(REPORT, b"a step has failed")
    exchange = read_exchange(server.session)
    read_updates(server.session, exchange, {HOTFIX: server.update}, None, installed=True)
    assert exchange["unproven_hotfixes"] == ["KB912442"]
    assert rf"delete {FOLDER}\{HOTFIX}\in-use.txt" in server.evaluate()["remedy"]
    assert server.observe()["unproven"]
    assert server.observe()["in_use"] == []


@pytest.mark.parametrize(
    ("terminal_services", "pending_before", "exit_code", "restart"),
    [
        ("running", False, 0, True),
        ("stopped", False, 0, False),
        ("stopped", True, 0, False),
        ("stopped", False, 3010, True),
    ],
)
def test_only_the_restart_of_an_unwatched_setup_is_due(
    terminal_services: str, pending_before: bool, exit_code: int, restart: bool
) -> None:
    server = Server(setup={"minutes": 5, "exit_code": exit_code}, pending_restart=pending_before)
    server.host.services["TermService"].state = terminal_services
    server.call()
    assert server.observe()["restart_pending"] is restart
    assert server.evaluate()["restart_required"] is restart
    assert server.observe()["restart_pending"] is restart


@pytest.mark.parametrize("minutes", [0, 4, 30], ids=["before Setup", "during Setup", "after Setup"])
def test_the_task_after_a_call_evaluates_that_setup(minutes: int) -> None:
    server = Server(fails=True)
    server.call(minutes)
    if minutes:
        with pytest.raises(NoOperatorNeeded):
            server.by_operator(wait=False)
    assert "returning error code" in server.by_operator(call=False)["problems"][0]["what"]
    assert server.session.world.referee.report()["installations"] == {"mbx1": 1}


def test_a_second_call_takes_a_new_position_in_the_log() -> None:
    server = Server(attended=False)
    server.host.files.write(LOG, FAILED_STEP)
    server.call(0)
    server.host.files.append(LOG, b"Setup was opened\r\n")
    server.call(0)
    assert attempts.read(server.session, SP2).log_positions == {LOG: 2}


@pytest.mark.parametrize("when", ["before the call", "installer_ended"])
def test_a_report_counts_after_the_call_although_the_version_is_there(when: str) -> None:
    server = Server()
    server.session.make_dir(FOLDER)
    server.host.files.write(REPORT, b"an old one")
    server.session.world.observers.append(lambda kind, _facts: kind == when and server.host.files.write(REPORT, b"new"))
    assert server.by_operator()["success"] is (when == "before the call")
    assert not server.host.files.exists(REPORT)


def test_another_setup_is_not_that_of_an_operator_who_never_came() -> None:
    server = Server(attended=False)
    with pytest.raises(WaitTimeout):
        server.by_operator(timeout=60)
    server.host.spawn("setup.exe", r"CONTOSO\exsetup", "interactive")
    assert server.observe()["attempt"] == "waiting"
    assert server.observe()["phase"] == "none"
    server.host.files.write(LOG, b"Beginning Exchange Server setup actions\r\n")
    assert server.observe()["phase"] == "running"


def test_the_files_of_release_1_8_ask_only_for_their_restart() -> None:
    server = Server(attended=False, service_pack=2)
    server.session.make_dir(rf"{FOLDER}\{SP2}")
    boot_time = f"{server.session.boot_time()}\r\n".encode()
    for path, content in {STATE_FILE: boot_time, LOG: FAILED_STEP, REPORT: b"old", CALL: b"setup: sp2"}.items():
        server.host.files.write(path, content)
    assert not server.evaluate().get("failed")
    assert server.observe()["restart_pending"]
    assert not server.host.files.exists(CALL)


def test_a_command_never_starts_beside_a_scanner_that_was_only_saved() -> None:
    server = Server(services={"SMSMSE": "running"})
    server.stop_services("smsmse")
    assert server.host.service_running("SMSMSE")
    assert server.by_command()["success"]
    assert server.host.services["SMSMSE"].start_type == "disabled"
    assert not [broken for broken in server.session.world.referee.violations if "SMSMSE" in broken.what]


@pytest.mark.parametrize("sign", ["setup", "store", "none"])
def test_the_scanner_is_disabled_when_the_operator_begins_without_stopping_it(sign: str) -> None:
    server = Server(attended=False, services={"SMSMSE": "running"})
    server.stop_services("SMSMSE")
    assert 'net stop "SMSMSE" /yes' in server.call(0)
    if sign == "setup":
        server.host.spawn("update.exe", r"CONTOSO\exsetup", "interactive")
    elif sign == "store":
        server.session.stop_service("MSExchangeIS", 600)
    with pytest.raises(WaitTimeout):
        server.by_operator(timeout=60, call=False)
    scanner = server.host.services["SMSMSE"]
    assert (scanner.state, scanner.start_type) == (("running", "auto") if sign == "none" else ("stopped", "disabled"))


@pytest.mark.parametrize("habit", ["own task", "kept", "the store needs it"])
def test_the_prompt_stops_no_other_scanner(habit: str) -> None:
    server = Server(attended=False, services={"SMSMSE": "running"})
    if habit == "the store needs it":
        store = server.host.services["MSExchangeIS"]
        store.after = [*store.after, "SMSMSE"]
    find = find_interfering([], ["SMSMSE"] if habit == "kept" else [])
    interfering_services.stop(server.session, find, is_never_stopped, 600, [] if habit == "own task" else ["SMSMSE"])
    assert "net stop" not in str(server.call(0))
    assert server.host.service_running("SMSMSE") is (habit != "own task")


def test_a_state_file_is_read_as_it_was_written_or_refused() -> None:
    attempt = attempts.Attempt(
        f"{BOOT} uptime 86400",
        "operator",
        service_pack=1,
        was_shown=True,
        was_restart_pending=True,
        pending_files=7,
        terminal_services=True,
        stops_exchange=True,
        called_at=1795340000,
        about="15.2.2562.50 KB5128895",
        log_positions={LOG: 0, r"D:\ä.log": 12},
        scanners={"ScanMail Monitor": "manual"},
    )
    text = " \r\n".join(attempts.to_lines(attempt))
    assert attempts.parse(text, STATE_FILE) == attempt

    chance = random.Random(1)
    refusals = []
    for _ in range(300):
        position = chance.randrange(len(text))
        try:
            attempts.parse(text[:position] + chance.choice("\n: x9") + text[position + 3 :], STATE_FILE)
        except Unreadable as error:
            refusals.append(error.message)

    assert refusals
    assert all(STATE_FILE in message for message in refusals)
