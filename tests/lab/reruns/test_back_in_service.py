# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each way in which a run returns a server to service, by Ansible itself.

Each way runs for every change. The release check adds the further causes that lead to the same way.
test_silent_server.py has those for a rerun that cannot read another server.
"""

import socket
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    ALONE,
    FAILED,
    OCTOBER,
    ROLES,
    assert_restored,
    bench_with_short_setups,
    installations,
    interrupt,
)
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import SITES, in_three_hours
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import site_tool
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, maintain, unavailable
from ansible_collections.mailops.exchange.tests.support.faults.closing_window import CU
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, merge, write


@pytest.mark.ci
def test_each_role_that_restores_a_server_is_tested_here() -> None:
    shared = {"exchange_roll", "cluster_node"}
    assert {path.parts[-3] for path in ROOT.glob("roles/*/tasks/put_back.yml")} == {*ROLES, *shared}


# The roles of Exchange 2000 only import the task files of Exchange 2003, so the release check has them.
@pytest.mark.explore(release=["exchange2000_cluster"])
@pytest.mark.parametrize("role", [pytest.param(role, marks=() if "2000" in role else pytest.mark.ci) for role in ROLES])
def test_after_a_failed_installer(tmp_path: Path, role: str) -> None:
    estate, first = ROLES[role]
    with bench_with_short_setups(tmp_path, estate, {"host": first, "on": "install", "do": "exit", "code": 1603}) as lab:
        assert_restored(lab, lab.run(), role, "put_back")
        assert installations(lab) == {first: 1}


@pytest.mark.ci
def test_after_a_failed_upgrade_of_a_virtual_server(tmp_path: Path) -> None:
    fault = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "times": 99}
    with bench_with_short_setups(tmp_path, topologies.ESTATES["2003 cluster"], fault) as lab:
        assert_restored(lab, lab.run(), "cluster_node", "put_back")


@pytest.mark.ci
def test_by_another_node_after_the_owner_of_a_virtual_server_has_crashed(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, topologies.ESTATES["2003 cluster"]) as lab:
        after(lab, "owner", 5, lambda: lab.world.hosts["n2"].crash(comes_back=False))
        run = lab.run()
        assert run.status == FAILED, run.record["problems"]
        assert unavailable(lab) == [], run.record["problems"]
        assert [step["step"] for step in run.record["steps"] if step["status"] == "ok"][-1] == "bring_online"


@pytest.mark.ci
def test_after_a_failed_installer_on_one_front_end_of_a_pool(tmp_path: Path) -> None:
    """That one gets its services back, but stays out of the pool, because it has another version."""
    estate = merge(topologies.ESTATES["2003 front ends"], {"hosts": {"fe2": {"services": {"SNMP": "running"}}}})
    with bench_with_short_setups(tmp_path, estate, {"host": "fe2", "on": "install", "do": "exit", "code": 1603}) as lab:
        run = lab.run()
        assert run.status == FAILED
        assert unavailable(lab) == ["fe2: web"]
        assert [*run.record["out_of_service"]] == ["fe2"]
        assert {("fe2", "stop_services", True), ("fe2", "start_services", True)} <= {
            (host, step, changed) for host, step, _object, changed in run.steps
        }


@pytest.mark.ci
def test_after_a_front_end_could_not_leave_its_pool(tmp_path: Path) -> None:
    leave = {"name": "mailops.exchange.exchange_roll", "tasks_from": "steps/leave_rotation"}
    tasks = [
        {"ansible.builtin.fail": {}, "when": "inventory_hostname == 'fe2'"},
        {"ansible.builtin.include_role": leave},
    ]
    own = {"mailops_exchange_step_tasks": {"leave_rotation": str(write(tmp_path, "leave.yml", tasks))}}
    with bench_with_short_setups(tmp_path, topologies.ESTATES["2003 front ends"]) as lab:
        run = lab.run(extra=own)
        assert_restored(lab, run, "exchange2003_frontend", "abort")
        assert ("fe1", "leave_rotation", "web", True) in run.steps
        assert installations(lab) == {}


@pytest.mark.explore(release=["exchange_mailbox_server"])
@pytest.mark.parametrize("role", ["exchange_mailbox_server", "exchange_roll"])
def test_the_record_shows_that_a_mailbox_server_is_back_in_its_pool(tmp_path: Path, role: str) -> None:
    estate = merge(ALONE, {"hosts": {"post": {"load_balanced": "owa", "balancer": "nlb"}}})
    killed = role == "exchange_roll"
    faults = [] if killed else [{"host": "post", "on": "install", "do": "exit", "code": 1603}]
    with bench_with_short_setups(tmp_path, estate, *faults) as lab:
        if killed:
            interrupt(lab, "shutdown")
        run = lab.run(extra={"approved_plan": "0" * 64} if killed else {})
        assert_restored(lab, run, role, "run/interrupted_server" if killed else "put_back")
        assert ("post", "join_rotation", "owa", True) in run.steps


def test_after_a_failed_second_update_with_the_restart_of_the_first(tmp_path: Path) -> None:
    extra = site_tool(tmp_path, [{"ansible.builtin.fail": {"msg": "Not tonight."}}])
    extra["mailops_exchange_catalogue"].append(str(tmp_path / CATALOGUE))
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        run = lab.run(extra=extra | {"mailops_exchange_update": [OCTOBER, "site-tool"]})
        assert_restored(lab, run, "exchange_mailbox_server", "put_back")
        assert installations(lab) == {"post": 1}
        assert lab.world.hosts["post"].pending_restart is False


def test_after_a_hook_that_could_not_reach_its_delegate(tmp_path: Path) -> None:
    """Ansible runs no rescue for an unreachable host. The keywords in ``apply`` of hook.yml make a failure of it."""
    hook = write(tmp_path, "hook.yml", [{"ansible.builtin.raw": "echo", "delegate_to": "monitoring"}])
    with socket.socket() as closed, bench_with_short_setups(tmp_path, ALONE) as lab:
        closed.bind(("127.0.0.1", 0))
        monitoring = {"ansible_connection": "psrp", "ansible_host": "127.0.0.1", "ansible_psrp_protocol": "http"}
        monitoring |= {"ansible_port": closed.getsockname()[1], "ansible_psrp_ignore_proxy": True}
        monitoring |= {"ansible_psrp_auth": "ntlm", "ansible_user": "nobody", "ansible_password": "unused"}
        lab._inventory["all"]["children"]["others"] = {"hosts": {"monitoring": monitoring}}
        run = lab.run(extra={"mailops_exchange_hooks": {"before_installation": str(hook)}})
        assert_restored(lab, run, "exchange_mailbox_server", "put_back")
        assert "could not reach monitoring" in str(run.record["problems"])
        assert installations(lab) == {}


@pytest.mark.ci
def test_by_a_rerun_that_finishes_the_update(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        interrupt(lab, "installer_started")
        assert_restored(lab, lab.run(), "exchange_mailbox_server", "main", status=0)
        assert installations(lab) == {"post": 1}


def test_by_a_rerun_before_it_waits_for_its_window(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        interrupt(lab, "installer_started")

        def stop_at_the_wait(kill: Any) -> None:
            if any("waits until then" in line for line in lab.said):
                kill()

        run = lab.run(extra=in_three_hours(), between=stop_at_the_wait)
        lab.settle()
        assert run.killed is True
        assert unavailable(lab) == []
        assert lab.world.hosts["post"].pending_restart is False
        assert "roles/exchange_roll/tasks/run/interrupted_server.yml" in run.files


def test_by_a_rerun_whose_plan_is_not_approved(tmp_path: Path) -> None:
    # The interrupted server is not the first host, which alone would go on after a failed task with run_once.
    with bench_with_short_setups(tmp_path, {**ALONE, "hosts": dict(reversed(SITES.items()))}) as lab:
        killed = interrupt(lab, "shutdown")
        assert list(killed.record["out_of_service"]) == ["bergen"]
        run = lab.run(extra={"approved_plan": killed.plan["digest"]})
        assert_restored(lab, run, "exchange_roll", "run/interrupted_server")
        assert run.outcome == "stopped"
        assert installations(lab) == {"bergen": 1}


def test_by_a_rerun_in_which_the_server_fails_a_preflight_check(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        interrupt(lab, "out")
        run = lab.run(extra={"mailops_exchange_disk_space": 99999999})
        assert_restored(lab, run, "exchange_roll", "skip_server")
        assert installations(lab) == {}


def test_by_a_rerun_after_the_window_that_cannot_finish_the_update(tmp_path: Path) -> None:
    """The cumulative update would need Active Directory to be prepared, and nothing begins after the window."""
    with bench_with_short_setups(tmp_path, {**CU, "hosts": {"post": {"product": "2019"}}}) as lab:
        after(lab, "out", 30)
        assert lab.run(extra={"mailops_exchange_update": OCTOBER}).killed
        assert unavailable(lab)
        run = lab.run(extra={"mailops_exchange_stop_after": "2000-01-01 00:00"})
        assert_restored(lab, run, "exchange_roll", "skip_server")
        assert installations(lab) == {}


@pytest.mark.ci
def test_by_a_rerun_that_starts_what_did_not_recover(tmp_path: Path) -> None:
    with bench_with_short_setups(
        tmp_path, ALONE, {"host": "post", "on": "start MSExchangeIS", "do": "fail", "times": 99}
    ) as lab:
        assert lab.run().status == FAILED
        assert unavailable(lab)
        lab.world.faults.faults.clear()
        assert_restored(lab, lab.run(), "exchange_recovery", "recover_unhealthy", status=0)


@pytest.mark.ci
def test_by_the_playbook_maintenance(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        interrupt(lab, "out")
        assert_restored(lab, maintain(lab, "post", "left"), "exchange_maintenance", "main", status=0)


@pytest.mark.ci
def test_by_the_playbook_maintenance_after_its_restart_has_failed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:

        def refuse(*unused: Any, **more: Any) -> None:
            raise Win32Error(5)

        monkeypatch.setattr(type(lab.world.hosts["post"]), "shutdown", refuse)
        run = maintain(lab, "post", "restarted")
        assert_restored(lab, run, "exchange_maintenance", "main")
        assert [call for call in run.calls if call["changes"] and "ServerWideOffline" in call["call"]]
