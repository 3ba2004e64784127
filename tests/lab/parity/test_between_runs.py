# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An administrator acts between two runs. tests/unit/updates/test_between_runs.py has the whole table."""

from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import install
from ansible_collections.mailops.exchange.tests.support.faults.administrator import disable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import HOSTS, Stage, last_lines

AUTOMATIC = {"state": "running", "start_type": "auto"}
MANUAL = {**AUTOMATIC, "start_type": "manual"}
SINGLE = Topology("2003", "single")
CLUSTER = Topology("2003", "cluster")
TEN_WEEKS = 70 * 86400


@pytest.mark.parametrize(
    ("topology", "service", "choice"),
    [
        (Topology("2000", "pool"), "SMTPSVC", "manual"),
        (SINGLE, "LME-NOTES", "disabled"),
        (Topology("5.5", "single"), "MSExchangeES", "manual"),
    ],
    ids=str,
)
def test_the_advice_to_turn_a_service_off_leads_to_the_end(
    tmp_path: Path, topology: Topology, service: str, choice: str
) -> None:
    with Stage(topology, tmp_path) as stage:
        stage.build({"services": {service: AUTOMATIC}})
        first = stage.hosts["ex1"]
        stage.on("installer_ended", lambda host: host is first and stage.break_service(host, service))
        assert "set it to Manual or Disabled" in last_lines(stage.run())
        first.services[service].start_type = choice
        assert (stage.run().outcome, stage.installations, stage.unserved()) == ("done", list(HOSTS), [])
        assert stage.run("verify").outcome == "done"
        assert first.services[service].start_type == choice


def test_a_manual_connector_runs_again_after_a_failed_setup_and_a_restart(tmp_path: Path) -> None:
    services = {"LME-NOTES": MANUAL, "POP3Svc": AUTOMATIC}
    with Stage(SINGLE, tmp_path) as stage:
        stage.build({"services": services, "setup": {"exit_code": 3010}}, names=("ex1",), imitated=False)
        host = stage.hosts["ex1"]
        stage.fault(host, "install", "exit", times=1, code=1603)
        assert stage.run().outcome == "stopped"
        host.services["POP3Svc"].start_type = "disabled"
        assert stage.run().outcome == "done"
        assert [host.service_running(name) for name in services] == [True, False]


def restart(stage: Stage) -> None:
    with stage.world.clock.lock:
        stage.hosts["ex1"].shutdown(cause="boot")
    stage.lab.settle()
    wait(stage.lab, 900)


@pytest.mark.parametrize("stopped_by", ["restart", "administrator"])
def test_after_a_failed_setup_a_manual_service_stays_stopped_only_by_choice(tmp_path: Path, stopped_by: str) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build({"services": {"LME-NOTES": MANUAL, "POP3Svc": MANUAL}}, names=("ex1",))
        host = stage.hosts["ex1"]
        stage.fault(host, "install", "exit", times=1, code=1603)
        assert stage.run().outcome == "stopped"
        disable(stage.lab, "ex1", "POP3Svc")
        if stopped_by == "restart":
            restart(stage)
        else:
            with stage.world.clock.lock:
                host.service_manager.set_at_once("LME-NOTES", "stopped", "boot")
        assert stage.run().outcome == "done"
        assert host.service_running("LME-NOTES") is (stopped_by == "restart")
        assert host.services["POP3Svc"].start_type == "disabled"


def test_what_ran_counts_for_a_setup_after_the_timeout(tmp_path: Path) -> None:
    settings = {"mailops_exchange_setup_method": "operator", "mailops_exchange_install_timeout": 120}
    with Stage(SINGLE, tmp_path) as stage:
        stage.build({"services": {"LME-NOTES": MANUAL}}, names=("ex1",), imitated=False, operator={"reacts_after": 1e7})
        host = stage.hosts["ex1"]
        assert stage.run(extra=settings).outcome == "stopped"
        stage.lab.may_break(
            8, because="Setup comes after the timeout, so no run sees whether its session needs a restart"
        )
        with stage.world.clock.lock:
            install(stage.world, "ex1", "exchange2003-sp2")
            host.service_manager.set_at_once("LME-NOTES", "stopped", "boot")
        disable(stage.lab, "ex1", "SMTPSVC")
        assert stage.run(extra=settings).outcome == "done"
        assert host.service_running("LME-NOTES")
        assert host.service_running("SMTPSVC")


@pytest.mark.parametrize("method", ["command", "operator"])
def test_a_rescue_before_the_restart_forgets_no_manual_connector(tmp_path: Path, method: str) -> None:
    failing = tmp_path / "restart.yml"
    failing.write_text("- ansible.builtin.fail: {msg: Not now.}", encoding="utf-8")
    services = {"LME-NOTES": MANUAL}
    settings = {"mailops_exchange_setup_method": method}
    with Stage(SINGLE, tmp_path) as stage:
        stage.build({"services": services, "setup": {"exit_code": 3010}}, names=("ex1",), imitated=False)
        host = stage.hosts["ex1"]
        stage.run(extra={**settings, "mailops_exchange_step_tasks": {"restart_host": str(failing)}})
        assert host.pending_restart
        assert host.service_running("LME-NOTES")
        restart(stage)
        assert stage.run(extra=settings).outcome == "done"
        assert stage.lacking("LME-NOTES") == []


@pytest.mark.parametrize(
    ("topology", "fault", "result"),
    [
        (Topology("5.5", "single"), "mail", "warning"),
        (Topology("2000", "pool"), "mail", "warning"),
        (Topology("2000", "pool"), "mount Mailbox Store", "failed"),
        (CLUSTER, "mount Public Folder Store", "failed"),
    ],
    ids=str,
)
def test_a_held_server_returns_without_its_update(tmp_path: Path, topology: Topology, fault: str, result: str) -> None:
    with Stage(topology, tmp_path) as stage:
        stage.build(imitated=not topology.is_cluster, mail_test="mailtest@contoso.example")
        first, second = reversed(HOSTS) if topology.is_cluster else HOSTS
        if fault == "mail":
            stage.fault(stage.hosts[first], fault, "stay", after="install")
        else:
            stage.fault(stage.hosts[first], fault)
        assert stage.run().outcome == "stopped"
        assert stage.installations == [first]

        def kill_when_out(kill: Callable[[], None]) -> None:
            if stage.witness.state(second) != "in_service" and not stage.in_pool()[1:]:
                kill()

        # Parallel lanes give this order by chance.
        state_file = f"{stage.hosts[first].system_root}\\mailops\\roll\\unwell.json"
        files = stage.hosts[first].files
        failure = files.read(state_file)
        files.delete(state_file)
        assert stage.run(between=kill_when_out, extra={"mailops_exchange_mail_failure": "continue"}).killed
        files.write(state_file, failure)

        run = stage.run()
        assert [row["result"] for row in run.record["gates"] if row["id"] == "earlier_health"] == [result]
        assert run.outcome == "stopped"
        assert stage.installations == [first]
        assert run.record["out_of_service"] == {}
        assert stage.witness.state(second) == "in_service"
        assert not topology.is_cluster or stage.group.owner == first.upper()
        stage.repair()
        assert stage.run().outcome == "done"
        assert stage.installations == [first, second]


def test_a_failed_store_counts_until_the_directory_lacks_it(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build(names=("ex1",))
        stage.fault(stage.hosts["ex1"], "mount Public Folder Store")
        run = stage.run()
        assert run.outcome == "stopped"
        assert run.record["no_mail"] == {}
        wait(stage.lab, TEN_WEEKS)
        assert stage.run("verify").outcome != "done"
        entries = stage.world.directory_model.entries
        entries[:] = [entry for entry in entries if not entry["dn"].startswith("CN=Public Folder Store")]
        assert stage.run("verify").outcome == "done"


@pytest.mark.parametrize(("topology", "without_mail"), [(SINGLE, "ex1"), (CLUSTER, "mail/EVS1")], ids=str)
def test_a_store_that_does_not_mount_at_startup_counts_until_it_is_mounted(
    tmp_path: Path, topology: Topology, without_mail: str
) -> None:
    with Stage(topology, tmp_path) as stage:
        stage.build()
        store = (stage.group if topology.is_cluster else stage.hosts["ex1"]).databases[0]
        (entry,) = [each for each in stage.world.directory_model.entries if each["dn"].startswith(f"CN={store.name},")]
        entry["attributes"]["msExchEDBOffline"] = ["TRUE"]
        stage.world.stores.mounted_by_hand.add(store)
        for outcome in ("stopped", "refused"):
            run = stage.run()
            assert run.outcome == outcome
            assert list(run.record["no_mail"]) == [without_mail]
            assert "Do not mount this store at start-up" in last_lines(run)
            warnings = [row["observed"] for row in run.record["gates"] if row["id"] == "services_enabled"]
            assert (store.name in str(warnings)) is (outcome == "stopped")
            # Clearing the box does not mount it.
            entry["attributes"]["msExchEDBOffline"] = ["FALSE"]
            stage.world.stores.mounted_by_hand.clear()
        stage.repair()
        assert stage.run().outcome == "done"
        assert stage.run("verify").outcome == "done"


def test_without_events_such_a_store_is_a_follow_up_task(tmp_path: Path) -> None:
    with Stage(SINGLE, tmp_path) as stage:
        stage.build(names=("ex1",))
        stage.world.stores.logs_mounts = False
        for entry in stage.world.directory_model.entries:
            if entry["dn"].startswith("CN=Mailbox Store"):
                entry["attributes"]["msExchEDBOffline"] = ["TRUE"]
        run = stage.run()
        assert run.outcome == "done"
        assert sum("Mailbox Store (EX1)" in task for task in run.record["due"]) == 1
