# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No playbook of the collection restarts a server that serves users, and every other server gets its restart."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    NOT_APPROVED,
    PAIR,
    SINGLE,
    WINDOW_ENDED,
    activate,
    broken_rules,
    estate,
    interrupt,
    move_database_back,
    report,
    watch_restarts,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    after,
    disable,
    server,
    unavailable,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write


@pytest.mark.parametrize(
    ("components", "extra"),
    [
        pytest.param(["ServerWideOffline"], NOT_APPROVED, id="refused run"),
        pytest.param(["ServerWideOffline"], WINDOW_ENDED, id="after the window"),
        pytest.param([], NOT_APPROVED, id="only a database"),
    ],
)
def test_a_member_that_was_partly_returned_by_hand_is_restarted_only_in_the_window(
    tmp_path: Path, components: list[str], extra: dict[str, str]
) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        interrupt(lab)
        activate(lab, *components)
        move_database_back(lab)
        restarted = watch_restarts(lab)
        run = lab.run(extra=extra)
        assert broken_rules(lab) == [], report(run)
        assert restarted == [], report(run)
        assert unavailable(lab) == [], report(run)
        assert "ex2 needs a restart, but serves users" in report(run)
        # Exchange allows a database three moves in an hour.
        wait(lab, 3600)
        run = lab.run()
        assert (run.status, sorted(restarted), here.violations()) == (0, ["ex1", "ex2"], []), report(run)


def test_in_the_window_such_a_member_is_drained_again_before_its_restart(tmp_path: Path) -> None:
    """The commonly published cmdlets leave HighAvailability inactive."""
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        interrupt(lab)
        activate(lab, "ServerWideOffline", "HubTransport")
        took_mail: list[bool] = []
        after(lab, "shutdown", 0, lambda: took_mail.append(server(lab, "ex2").takes_mail))
        run = lab.run()
        assert here.violations() == [], report(run)
        assert run.status == 0, report(run)
        assert took_mail == [False], report(run)


def test_a_replaced_restart_is_guarded_too(tmp_path: Path) -> None:
    own_restart = write(tmp_path, "restart.yml", [{"ansible.builtin.raw": "shutdown -r -f -t 0"}])
    with estate(SINGLE, tmp_path) as here:
        lab = here.bench
        after(lab, "installer_ended", 0, lambda: activate(lab, "ServerWideOffline"))
        restarted = watch_restarts(lab)
        run = lab.run(extra={"mailops_exchange_step_tasks": {"restart_host": str(own_restart)}})
        assert broken_rules(lab) == []
        assert restarted == []
        assert unavailable(lab) == []
        assert run.status == 2


def test_a_planned_restart_does_not_cost_the_quorum(tmp_path: Path) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        after(lab, "installer_ended", 0, lambda: setattr(lab.world.failover["DAG1"], "witness_fails", True))
        restarted = watch_restarts(lab)
        run = lab.run()
        assert restarted == []
        assert unavailable(lab) == []
        assert run.status == 2
        assert "would lose quorum" in report(run)


def test_a_single_server_gets_its_restart_while_cmdlets_and_wmi_are_down(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab = here.bench

        def leave_services_disabled() -> None:
            for service in ("W3SVC", "winmgmt"):
                disable(lab, "ex2", service)

        after(lab, "installer_ended", 0, leave_services_disabled)
        restarted = watch_restarts(lab)
        run = lab.run()
        assert here.violations() == [], report(run)
        assert restarted == ["ex2"], report(run)
        assert run.status == 0, report(run)


@pytest.mark.explore(release=["Get-MailboxDatabaseCopyStatus"])
@pytest.mark.parametrize("silent", ["Get-MailboxDatabaseCopyStatus", "MSCluster_Node"])
def test_a_member_gets_its_restart_while_the_cmdlets_or_its_cluster_do_not_answer(tmp_path: Path, silent: str) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        faults = [{"host": host, "on": f"answer {silent}", "do": "refused", "times": 999} for host in PAIR["hosts"]]
        struck: list[int] = []

        def end_faults() -> None:
            struck.extend(fault.struck for fault in lab.world.faults.faults)
            lab.world.faults.faults.clear()

        after(lab, "installer_ended", 0, lambda: lab.world.faults.load(faults))
        after(lab, "shutdown", 0, end_faults)
        run = lab.run(limit=["ex2"])
        assert broken_rules(lab) == [], report(run)
        assert any(struck), report(run)
        assert run.status == 0, report(run)


def test_a_registry_that_does_not_show_maintenance_mode_keeps_no_restart_back(tmp_path: Path) -> None:
    key = r"HKLM\SOFTWARE\Microsoft\ExchangeServer\v15\ServerComponentStates\ServerWideOffline"
    with estate(SINGLE, tmp_path) as here:
        lab = here.bench
        after(lab, "installer_ended", 0, lambda: lab.world.hosts["ex2"].registry.set(key, "Maintenance", "REG_SZ", "?"))
        restarted = watch_restarts(lab)
        assert lab.run().status == 0
        assert restarted == ["ex2"]


@pytest.mark.parametrize(
    ("playbook", "reason"),
    [("apply", "An interrupted run has left it out of service."), ("maintenance", "maintenance")],
)
def test_a_restart_outside_of_a_plan_is_on_the_terminal_and_in_the_record(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], playbook: str, reason: str
) -> None:
    with estate(SINGLE, tmp_path) as here:
        interrupt(here.bench)
        run = here.bench.run(playbook, limit=["ex2"], extra=NOT_APPROVED)
    assert f"ex2: restarting Windows ({reason})" in capsys.readouterr().out
    assert [(each["host"], each["reason"]) for each in run.record["restarted"]] == [("ex2", reason)]
    assert reason in render(run.record).partition("<h2>Restarts</h2>")[2].partition("</section>")[0]
