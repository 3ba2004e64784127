# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rerun restores service whatever it waits for or cannot reach, and a plan disturbs no run that is at work."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.callback.change_record import CallbackModule
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import (
    SE,
    SITES,
    UPDATED,
    in_three_hours,
    security_update_bench,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, server, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import _Recorder
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import balancer

POOL = {name: {**SE, "load_balanced": "owa", "balancer": "nlb"} for name in ("web1", "web2")}


def test_a_server_rejoins_its_nlb_cluster_before_the_wait(tmp_path: Path) -> None:
    with security_update_bench(tmp_path, hosts=POOL) as lab:
        members, at_wait = lab.world.balancing.sets["owa"].members, []

        def out_of_pool() -> list[str]:
            return [member.host.name for member in members if not member.in_rotation]

        def watch(unused: Any) -> None:
            if not at_wait and any("waits until then" in line for line in lab.said):
                at_wait.append((out_of_pool(), server(lab, "web1").offline))

        after(lab, "installer_started", 100)
        assert lab.run().killed
        assert out_of_pool() == ["web1"]
        # Without release notes, the run ends soon after its wait.
        run = lab.run(extra=in_three_hours() | {"mailops_exchange_statements": []}, between=watch)
        assert at_wait == [([], False)], run.record["problems"]
        assert lab.world.referee.report()["violations"] == []


def test_a_server_rejoins_its_pool_by_custom_tasks_before_the_wait(tmp_path: Path) -> None:
    with security_update_bench(tmp_path, hosts=dict.fromkeys(POOL, SE)) as lab:
        after(lab, "installer_started", 100)
        assert lab.run(extra=balancer(tmp_path, "in")).killed
        states = {"at_first": "{{ 'out' if inventory_hostname == 'web1' else 'in' }}"}
        run = lab.run(extra=balancer(tmp_path, "in") | states | in_three_hours() | {"mailops_exchange_statements": []})
        before, waits = "\n".join(run.said).partition("waits until then")[:2]
        assert waits, run.record["problems"]
        assert "web1: ended join owa" in before, run.record["problems"]
        assert "web2: ended" not in before, run.record["problems"]


@pytest.mark.parametrize("has_plan", [True, False], ids=["with its plan", "digest only"])
def test_an_approved_run_ends_maintenance_mode_although_a_server_is_silent(tmp_path: Path, *, has_plan: bool) -> None:
    with security_update_bench(tmp_path, hosts=SITES) as lab:
        after(lab, "shutdown", 30)
        killed = lab.run()
        assert killed.killed
        assert list(killed.record["out_of_service"]) == ["bergen"]

        if has_plan:
            (tmp_path / "plan.json").write_text(json.dumps(killed.plan))
        lab.world.hosts["oslo"].crash(comes_back=False)
        wait(lab, 1800)
        run = lab.run(extra={"approved_plan": killed.plan["digest"]})
        problems = str(run.record["problems"])
        assert run.outcome == "stopped", problems
        assert server(lab, "bergen").offline is False, problems
        assert not run.record["out_of_service"]

        if has_plan:
            assert "oslo" in problems
            assert "approved" not in problems
        else:
            # A digest alone does not show that this is the rest of its plan.
            assert "The approved plan is not in the record folder" in problems
            assert "Copy the approved plan.json into the record folder" in problems
        assert lab.world.hosts["oslo"].exchange_build != UPDATED


@pytest.mark.explore(release=["installer_started"])
@pytest.mark.parametrize("moment", ["installer_started", "shutdown"])
def test_a_rerun_without_its_approved_plan_restores_service_and_updates_no_other_server(
    tmp_path: Path, moment: str
) -> None:
    # The interrupted server is not the first host, which alone would go on after a failed task with run_once.
    with security_update_bench(tmp_path, hosts=dict(reversed(SITES.items()))) as lab:
        after(lab, moment, 30)
        killed = lab.run()
        wait(lab, 1800)
        approval = {"approved_plan": killed.plan["digest"]}
        for playbook, check in (("plan", False), ("apply", True)):
            lab.run(playbook, check=check, extra=approval)
            assert server(lab, "bergen").offline
        refused = lab.run(extra=approval)
        assert ["not the plan that was approved" in each["what"] for each in refused.record["problems"]] == [True]
        assert not server(lab, "bergen").offline
        assert [name for name in SITES if lab.world.hosts[name].exchange_build == UPDATED] == ["bergen"]

        (tmp_path / "plan.json").write_text(json.dumps(killed.plan))
        assert lab.run(extra=approval).outcome == "done"
        assert lab.world.referee.report()["violations"] == []


def test_a_plan_leaves_the_plan_files_of_a_running_update_alone(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_Recorder, "_write_plan", CallbackModule._write_plan)
    monkeypatch.setattr(_Recorder, "get_option", lambda unused, name: str(tmp_path) if name == "directory" else None)

    def files() -> dict[str, bytes]:
        return {path.name: path.read_bytes() for path in tmp_path.glob("plan*")}

    with security_update_bench(tmp_path) as lab:
        host, kept = lab.world.hosts["post"], {}

        def plan(unused: Any) -> None:
            moment = server(lab, "post").offline, host.exchange_build == UPDATED
            if any(moment) and moment not in kept:
                before = files()
                lab.run("plan")
                kept[moment] = "plan.json" in before and files() == before

        assert lab.run(between=plan).outcome == "done"
        # In maintenance mode before and after the installer, and back in service.
        assert kept == {(True, False): True, (True, True): True, (False, True): True}
        before = files()
        lab.run("plan")
        assert files()["plan.json"] != before["plan.json"]
