# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pool of Exchange 2003 whose update has stopped returns to service if it is unchanged, and only then."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK, WEB
from ansible_collections.mailops.exchange.tests.support.faults.moments import run_until
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

SP2 = "exchange2003-sp2"
BOTH = ["fe1", "fe2"]
CALL = rf"C:\WINDOWS\mailops\{SP2}\WAITING-FOR-OPERATOR.txt"
NOBODY_COMES = {"packages": {SP2: {"by_hand": True}}, "operator": None}
SHORT_WAIT = {"mailops_exchange_install_timeout": 120}
FAIL = {"ansible.builtin.fail": {"msg": "The ticket is closed."}}


@contextmanager
def pool(folder: Path, member: dict[str, Any] | None = None, **estate: Any) -> Iterator[Bench]:
    """Yield a lab with a pool of two, and check at the end that no rule was broken."""
    hosts = {name: {**WEB, "services": {"SMSMSE": "running"}, **(member or {})} for name in BOTH}
    whole = {"update": SP2, "speed": 0, "weather": "calm", "hosts": hosts, **estate}
    with bench(complete(whole), folder, extra=QUICK) as lab:
        yield lab
        assert lab.world.referee.report()["violations"] == []


def in_pool(lab: Bench) -> list[str]:
    return [member.host.name for member in lab.world.balancing.sets["web"].members if member.in_rotation]


def last_lines(run: Ended) -> str:
    return "\n".join(summary(run.record, "record.html"))


def hook(folder: Path, place: str, task: dict[str, Any]) -> dict[str, Any]:
    (folder / "hook.yml").write_text(yaml.safe_dump([task]), encoding="utf-8")
    return {"mailops_exchange_hooks": {place: str(folder / "hook.yml")}}


def switch_by_module(lab: Bench, folder: Path, host: str, state: str) -> None:
    play = {"hosts": host, "gather_facts": False, "tasks": [{"mailops.exchange.nlb_node": {"state": state}}]}
    (folder / "switch.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    assert lab.run(folder / "switch.yml").status == 0


def let_setup_fail(lab: Bench, *hosts: str) -> None:
    lab.world.faults.load([{"host": host, "on": "install", "do": "exit", "code": 1603} for host in hosts])


def assert_returned(lab: Bench, run: Ended) -> None:
    assert run.status == 2, last_lines(run)
    assert in_pool(lab) == BOTH, last_lines(run)
    assert run.record["out_of_service"] == {}, last_lines(run)
    assert "stays out" not in last_lines(run)
    for host in lab.world.hosts.values():
        assert host.services["SMSMSE"].state == "running"
        assert host.files.exists(CALL) is False


@pytest.mark.parametrize("balancer", [pytest.param("nlb", marks=pytest.mark.ci), "hardware"])
def test_the_pool_returns_if_nobody_comes(tmp_path: Path, balancer: str) -> None:
    with pool(tmp_path, {"balancer": balancer}, **NOBODY_COMES) as lab:
        assert_returned(lab, lab.run(extra=SHORT_WAIT))


@pytest.mark.parametrize("task", [FAIL, {"ansible.builtin.meta": "end_play"}], ids=["fail", "end_play"])
def test_the_pool_returns_if_a_hook_stops_the_run(tmp_path: Path, task: dict[str, Any]) -> None:
    with pool(tmp_path) as lab:
        assert_returned(lab, lab.run(extra=hook(tmp_path, "before_installation", task)))


@pytest.mark.parametrize(("place", "balancer"), [("before_run", "nlb"), ("before_turn", "hardware")])
def test_a_pool_that_a_killed_run_has_drained_returns_without_its_call(
    tmp_path: Path, place: str, balancer: str
) -> None:
    with pool(tmp_path, {"balancer": balancer}, **NOBODY_COMES) as lab:
        run_until(lab, lambda: lab.world.hosts["fe1"].files.exists(CALL))
        assert in_pool(lab) == []
        assert_returned(lab, lab.run(extra=hook(tmp_path, place, FAIL)))


def test_after_a_rejected_answer_file_the_next_outage_needs_an_approval_and_a_window(tmp_path: Path) -> None:
    """The members have got the prerequisite for Windows by then."""
    member = {"os_service_pack": 0, "hotfixes": []}
    with pool(tmp_path, member, update=["windows2003-kb831464", SP2], operator=None) as lab:
        catalogue = yaml.safe_load((tmp_path / CATALOGUE).read_text())
        catalogue[SP2] = {"package": catalogue[SP2]["package"], "answer_file": "sp2.ini"}
        (tmp_path / CATALOGUE).write_text(yaml.safe_dump(catalogue))
        (tmp_path / "sp2.ini").write_bytes(b"[Something else]\r\n")
        first = lab.run()
        assert_returned(lab, first)
        assert all("KB831464" in host.hotfixes for host in lab.world.hosts.values())

        (tmp_path / "sp2.ini").write_bytes(b"[Version]\r\n")
        assert lab.run(extra={"approved_plan": first.plan["digest"]}).outcome == "refused"
        lab.run(extra={"mailops_exchange_stop_after": "2000-01-01 00:00"})
        assert lab.world.referee.report()["sets"]["web"]["times"] == 1
        assert lab.run().outcome == "done"
        assert in_pool(lab) == BOTH


def test_a_member_that_an_administrator_has_taken_out_stays_out_in_every_run(tmp_path: Path) -> None:
    with pool(tmp_path) as lab:
        with lab.world.clock.lock:
            lab.world.balancing.stop(lab.world.balancing.member(lab.world.hosts["fe2"]))
        for _run in range(2):
            run = lab.run(extra=hook(tmp_path, "before_installation", FAIL))
            assert in_pool(lab) == ["fe1"], last_lines(run)
        # That member is no reason to finish the pool with another content than the approved one.
        assert lab.run(extra={"approved_plan": run.plan["digest"]}).outcome == "refused"
        assert in_pool(lab) == ["fe1"]


def test_a_member_that_was_taken_out_with_the_module_stays_out(tmp_path: Path) -> None:
    with pool(tmp_path) as lab:
        switch_by_module(lab, tmp_path, "fe2", "out")
        lab.run(extra=hook(tmp_path, "before_installation", FAIL))
        assert in_pool(lab) == ["fe1"]


def test_a_member_without_iis_stays_out(tmp_path: Path) -> None:
    def break_iis(kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_ended" and facts["host"].name == "fe2":
            facts["host"].service_manager.set_at_once("W3SVC", "stopped", "installer")

    with pool(tmp_path) as lab:
        let_setup_fail(lab, *BOTH)
        lab.world.faults.load([{"host": "fe2", "on": "start W3SVC", "do": "fail", "times": 99}])
        lab.world.observers.append(break_iis)
        run = lab.run()
        assert in_pool(lab) == ["fe1"], last_lines(run)
        assert "W3SVC" in last_lines(run)


def test_the_pool_waits_for_a_setup_that_outlasts_the_timeout(tmp_path: Path) -> None:
    by_operator = {"packages": {SP2: {"by_hand": True}}, "operator": {"reacts_after": 10}}
    with pool(tmp_path, {"setup": {"minutes": 600}}, **by_operator) as lab:
        run = lab.run(extra=SHORT_WAIT)
        assert in_pool(lab) == []
        assert "has a running Setup" in last_lines(run)


def test_a_held_pool_serves_with_one_version_by_the_advice(tmp_path: Path) -> None:
    with pool(tmp_path) as lab:
        for _run in range(2):
            let_setup_fail(lab, "fe2")
            run = lab.run(extra={"mailops_exchange_set_failure": "hold"})
            assert in_pool(lab) == []
            assert "ansible fe1 -m mailops.exchange.nlb_node -a state=in" in last_lines(run)
        switch_by_module(lab, tmp_path, "fe1", "in")
        let_setup_fail(lab, "fe2")
        assert lab.run().outcome == "stopped"
        assert in_pool(lab) == ["fe1"]
        assert lab.run().outcome == "done"
        assert in_pool(lab) == BOTH
