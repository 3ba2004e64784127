# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules for an operator's Setup, each beside the ordinary habit that it must leave alone."""

from collections.abc import Callable

import pytest

from ansible_collections.mailops.exchange.plugins.action import host_info, interfering_services, update_install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.installer import Installer
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.job_install import JobInstall
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.operator_call import (
    OperatorCalled,
    ServerLost,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.setup_proof import read_success_time
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.attempts import Attempt
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.boot_times import read_boot_stamp
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import JobState
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.saved_progress import saved_progress
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.exchange.attended_server import (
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

MARK = rf"{FOLDER}\{SP2}-failed.txt"
OPENED = b"Beginning Exchange Server setup actions\r\n"
HOTFIX_LOG = r"C:\WINDOWS\KB912442.log"
HOTFIX_FAILED = b"KB912442 installation did not complete.\r\n"
SHORT = 240


def after(server: Server, seconds: float, act: Callable[[], object]) -> None:
    server.session.world.clock.after(seconds, act)


def marked_server() -> Server:
    """Return a server that shows SP2 after a failure. Nobody answers a call there."""
    server = Server(attended=False, service_pack=2)
    server.session.make_dir(FOLDER)
    server.host.files.write(MARK, b"failed\r\n")
    server.host.files.write(LOG, FAILED_STEP)
    return server


def log_success(server: Server) -> None:
    server.host.log_event("Application", "MSExchangeSetup", 1001, "information", "Exchange Setup has completed.")


@pytest.mark.parametrize("was_restored", [True, False], ids=["after a timeout", "after a kill"])
def test_a_stopped_scanner_alone_does_not_make_an_unanswered_call_an_interruption(was_restored: bool) -> None:
    server = Server(attended=False, services={"SMSMSE": "running"})
    server.stop_services("SMSMSE")
    server.call(0)
    if was_restored:
        assert on(server.session, interfering_services.ActionModule, {"state": "restored"})["changed"]
    server.session.stop_service("SMSMSE", 60)
    facts = on(server.session, host_info.ActionModule, {"updates": [SP2]})
    assert list(facts["interfering"]["note"]) == ["SMSMSE"]
    assert saved_progress(facts).begun is not was_restored


@pytest.mark.parametrize("has_log", [False, True], ids=["no Setup", "no known phrase"])
def test_a_report_without_a_known_failure_leaves_the_attempt_waiting(has_log: bool) -> None:
    server = Server(attended=False)
    server.call(0)
    if has_log:
        server.host.files.write(LOG, OPENED)
    server.host.files.write(REPORT, b"too late")
    assert server.observe()["attempt"] == "waiting"


@pytest.mark.parametrize(("returns_early", "succeeds"), [(False, True), (True, False)])
def test_a_second_try_counts_unless_the_first_may_still_have_run(returns_early: bool, succeeds: bool) -> None:
    server = Server(HOTFIX, attended=False, service_pack=2)
    server.update = {**server.update, "returns_early": returns_early}
    after(server, 60, lambda: server.host.files.write(HOTFIX_LOG, HOTFIX_FAILED))
    after(server, 180, lambda: server.host.files.append(HOTFIX_LOG, b"Hotfix started\r\n"))
    after(server, 180, lambda: server.host.hotfixes.append("KB912442"))
    assert server.by_operator(SHORT)["success"] is succeeds


def test_no_processes_are_listed_while_a_good_setup_replaces_files(monkeypatch: pytest.MonkeyPatch) -> None:
    """Over RPC that would put Exchange's performance libraries in use."""
    server = Server(attended=False)
    after(server, 30, lambda: server.host.files.write(LOG, OPENED))
    after(server, 90, lambda: server.host.files.append(LOG, b"Copying files\r\n"))
    after(server, 200, lambda: setattr(server.host, "service_pack", 2))
    list_processes = server.session.processes
    listings_during_setup = []

    def processes() -> object:
        if server.host.files.exists(LOG) and server.host.service_pack < 2:
            listings_during_setup.append(server.session.clock.now())
        return list_processes()

    monkeypatch.setattr(server.session, "processes", processes)
    assert server.by_operator(600)["success"]
    assert listings_during_setup == []


def test_a_failure_keeps_its_cause_if_nobody_tries_again() -> None:
    server = Server(attended=False)
    after(server, 60, lambda: server.host.files.write(LOG, FAILED_STEP))
    assert "error code 1603" in server.by_operator(SHORT)["problems"][0]["what"]


def test_a_cancelled_setup_does_not_hide_a_failed_step() -> None:
    server = Server(fails=True)
    server.call()
    server.host.files.append(LOG, OPENED)
    assert server.observe()["attempt"] == "failed"


@pytest.mark.parametrize("proof", ["event", "deleted mark"])
def test_a_repeat_ends_with_its_proof_and_without_the_old_failure(proof: str) -> None:
    server = marked_server()
    after(server, 60, lambda: log_success(server) if proof == "event" else server.host.files.delete(MARK))
    assert server.by_operator(SHORT)["success"]
    assert not server.host.files.exists(MARK)


@pytest.mark.parametrize("sign", ["opened", "closing line", "event before the call"])
def test_nothing_else_proves_a_repeat(sign: str) -> None:
    server = marked_server()
    server.update = {**server.update, "log": {**server.update["log"], "success": ["completed successfully"]}}
    if sign == "event before the call":
        log_success(server)
        server.session.clock.sleep(5)
    line = b"Setup has completed successfully\r\n" if sign == "closing line" else OPENED
    after(server, 60, lambda: server.host.files.append(LOG, line))
    with pytest.raises(WaitTimeout) as timeout:
        server.by_operator(SHORT)
    assert timeout.value.remedy.startswith("Setup has run, but")
    assert f"delete {MARK}" in timeout.value.remedy
    assert server.host.files.exists(MARK)
    assert server.observe()["attempt"] == "waiting"


@pytest.mark.parametrize(("node", "is_proof"), [("n1", True), ("n2", False)])
def test_only_its_own_event_proves_the_repeat_of_a_node(node: str, is_proof: bool) -> None:
    hosts = {name: {"cluster": "mail", "service_pack": 2} for name in ("n1", "n2")}
    clusters = {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}}
    session = LabSession(world_of({"update": SP2, "hosts": hosts, "clusters": clusters}), "n1")
    attempt = Attempt(read_boot_stamp(session), "operator", was_shown=True, called_at=int(session.local_time()))
    session.clock.sleep(60)
    session.world.hosts[node].log_event("Application", "MSExchangeSetup", 1001, "information", "Setup has completed.")
    assert session.events("Application", source="MSExchangeSetup", ids=[1001])
    success_time = read_success_time(session, Installer(load()[SP2], session.run_folder), attempt)
    assert (success_time is not None) is is_proof


def test_a_failed_hotfix_counts_as_installed_once_its_mark_is_deleted() -> None:
    server = Server(HOTFIX, attended=False, service_pack=2)
    after(server, 60, lambda: server.host.files.write(HOTFIX_LOG, HOTFIX_FAILED))
    after(server, 60, lambda: server.host.hotfixes.append("KB912442"))
    assert not server.by_operator(SHORT)["success"]
    assert server.observe()["unproven"]
    server.host.files.delete(rf"{FOLDER}\{HOTFIX}\in-use.txt")
    result = server.by_operator(SHORT)
    assert result["success"] is True
    assert result["changed"] is False


def test_a_suite_whose_exchange_is_up_to_date_waits_for_its_operator() -> None:
    server = Server(attended=False, service_pack=2)
    server.update = {
        **server.update,
        "restart": "always",
        "result": {**server.update["result"], "suite_service_pack": 1},
    }
    with pytest.raises(WaitTimeout):
        server.by_operator(60)


def test_a_log_that_is_locked_meanwhile_does_not_end_the_wait(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(HOTFIX, attended=False, service_pack=2)

    def locked(paths: object) -> None:
        raise CommandFailed("the file is in use")

    after(server, 30, lambda: monkeypatch.setattr(server.session, "count_lines", locked))
    after(server, 120, lambda: server.host.hotfixes.append("KB912442"))
    assert server.by_operator(SHORT)["success"]


def test_a_restart_right_after_a_job_is_not_made_again(monkeypatch: pytest.MonkeyPatch) -> None:
    server = Server(setup={"minutes": 1, "exit_code": 3010})
    first_boot = server.session.boot_time()
    finish = JobInstall.finish

    def restart_and_finish(job: JobInstall, state: JobState) -> object:
        server.host.shutdown()
        server.session.clock.sleep(1200)
        return finish(job, state)

    monkeypatch.setattr(JobInstall, "finish", restart_and_finish)
    assert server.by_command()["boot_time"] == first_boot != server.session.boot_time()
    assert not server.observe()["restart_pending"]


def test_a_timeout_without_any_setup_asks_for_an_operator() -> None:
    with pytest.raises(WaitTimeout) as timeout:
        Server(attended=False).by_operator(60)
    assert timeout.value.remedy == "Have an operator available, and try again."


def test_a_server_that_is_lost_after_setup_has_shown_its_result_is_reported_as_lost() -> None:
    server = Server()
    world = server.session.world

    def keep_program_and_crash(kind: str, _facts: object) -> None:
        if kind == "installer_ended":
            server.host.spawn(server.update["processes"][0], "SYSTEM", "service")
            after(server, 300, lambda: server.host.crash(comes_back=False))

    world.observers.append(keep_program_and_crash)
    with pytest.raises(ServerLost, match="was lost while the run waited for an operator to finish Setup"):
        server.by_operator()


def test_only_the_prompt_of_a_repeat_names_a_mark() -> None:
    assert f"the run still waits, confirm that: del {MARK}" in " ".join(marked_server().call(0))
    assert MARK not in " ".join(Server(attended=False).call(0))


@pytest.mark.parametrize(("has_event", "status"), [(True, "succeeded"), (False, "waiting")])
def test_a_repeat_that_release_1_9_has_begun_is_judged(has_event: bool, status: str) -> None:
    server = marked_server()
    server.session.make_dir(rf"{FOLDER}\{SP2}")
    lines = [server.session.boot_time(), "stage: operator", "service_pack: 2", "was_shown: 1", f"log: 1 {LOG}", ""]
    server.host.files.write(STATE_FILE, "\r\n".join(lines).encode())
    server.host.files.append(LOG, OPENED)
    if has_event:
        log_success(server)
    assert server.observe()["attempt"] == status


def test_a_restart_before_setup_changes_only_the_boot_time_for_the_next_one() -> None:
    server = Server(HOTFIX, attended=False, service_pack=2)
    server.update = {**server.update, "restart": "always"}
    first_boot = server.session.boot_time()
    after(server, 120, server.host.shutdown)  # The operator has been called by then.
    after(server, 1200, lambda: server.host.hotfixes.append("KB912442"))
    result = server.by_operator()
    assert result["restart_required"]
    assert result["before"]["boot_time"] == first_boot
    assert result["boot_time"] == server.session.boot_time() != first_boot
    assert server.observe()["restart_pending"]


@pytest.mark.parametrize("has_event", [True, False])
def test_an_unwatched_restart_in_an_unknown_order_is_named(has_event: bool) -> None:
    server = Server(attended=False)
    server.call(0)
    server.host.shutdown()
    server.session.clock.sleep(1200)
    server.host.service_pack = 2
    if has_event:
        log_success(server)
    result = server.evaluate()
    assert result["restart_required"] is has_event
    assert ("restart it again" in " ".join(result["due"])) is not has_event


def test_a_restart_after_setup_is_awaited_and_serves_earlier_installers_too() -> None:
    server = Server(setup={"minutes": 1, "exit_code": 3010})
    first_boot = server.session.boot_time()
    server.session.world.observers.append(lambda kind, _facts: kind == "installer_ended" and server.host.shutdown())
    result = server.by_operator()
    assert result["success"]
    assert not result["restart_required"]
    assert not result["may_lack_restart"]
    assert result["boot_time"] == first_boot != server.session.boot_time()


@pytest.mark.parametrize(
    ("has_restarted", "is_pending", "restart"), [(False, False, True), (True, False, False), (True, True, True)]
)
def test_an_uncalled_setup_gets_its_restart_unless_it_has_had_one(
    has_restarted: bool, is_pending: bool, restart: bool
) -> None:
    server = Server(attended=False, service_pack=2, pending_restart=is_pending)
    planned = "20200101000000.000000+000 uptime 600" if has_restarted else read_boot_stamp(server.session)
    result = install.install(server.session, server.update, method="operator", lacking_since=planned)
    assert result["restart_required"] is restart
    assert result["unchecked_log"] == LOG
    assert server.observe()["restart_pending"] is restart
    assert not server.host.files.exists(MARK)


def test_a_users_task_restarts_no_updated_server_for_another_product() -> None:
    server = Server(attended=False, service_pack=2, pending_restart=True)
    result = on(server.session, update_install.ActionModule, {"update": SP2})
    assert not result["restart_required"]
    assert "due" not in result


@pytest.mark.parametrize(
    ("path", "location", "is_missing"),
    [
        ("/srv/updates/E3SP2ENG.EXE", "E3SP2ENG.EXE", True),
        (r"\\files\updates\E3SP2ENG.EXE", r"\\files\updates\E3SP2ENG.EXE", True),
        (r"C:\gone.exe", r"C:\gone.exe", True),
        (r"C:\E3SP2ENG.EXE", r"C:\E3SP2ENG.EXE", False),
    ],
)
def test_the_prompt_says_where_the_package_is_before_anything_is_stopped(
    path: str, location: str, is_missing: bool
) -> None:
    server = Server(attended=False, services={"SMSMSE": "running"})
    server.host.files.write(r"C:\E3SP2ENG.EXE", b"MZ")
    server.update = {**server.update, "package": {**server.update["package"], "path": path}}
    server.stop_services("SMSMSE")
    with pytest.raises(OperatorCalled) as called:
        server.by_operator(wait=False)
    text = "\n".join(called.value.call["text"])
    assert f"from {location}." in text or f"run {location}," in text
    assert ("The package is not on MBX1." in text.partition("net stop")[0]) is is_missing
    assert "Do not begin later, nor on a server without a prompt." in text
