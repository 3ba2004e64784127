# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks after interruptions and failures, and in the playbook maintenance."""

import json
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.action import organization_info
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.faults.administrator import maintain
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import AROUND, balancer, hooks, printed
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

STATE_FILE = r"C:\Windows\mailops\roll\hooks.json"
ENDING = ("after_installation", *AROUND[3:])


def estate(*names: str, **more: Any) -> dict[str, Any]:
    hosts = {name: {"product": "se"} for name in names} | more
    return complete({"update": "exchange-2026-10-su", "speed": 0, "weather": "calm", "hosts": hosts})


def restarts(run: Ended) -> int:
    return sum(step == "restart_host" and changed for _host, step, _object, changed in run.steps)


@pytest.mark.explore(release=["after_installation", "after_run"])
@pytest.mark.parametrize("place", ENDING)
def test_a_hook_that_was_killed_runs_again_with_those_after_it(tmp_path: Path, place: str) -> None:
    def between(kill: Callable[[], None]) -> None:
        if any(f"begun {place}" in line for line in lab.said):
            kill()

    with bench(estate("ex1"), tmp_path, extra=hooks(tmp_path, *ENDING)) as lab:
        assert lab.run(between=between).killed
        again = lab.run()
        assert again.outcome == "done"
        assert printed(again) == list(ENDING[ENDING.index(place) :])
        assert (printed(again, "outcome"), restarts(again)) == (["done"], 0)
        assert place != "after_turn" or "after_turn ex1" in printed(again, "begun")
        assert not lab.world.hosts["ex1"].files.exists(STATE_FILE)
        report = lab.world.referee.report()
    assert report["violations"] == []
    assert report["installations"] == {"ex1": 1}


def test_a_hook_and_a_catalogue_in_the_working_folder_are_used(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    working_folder = tmp_path / "site"
    write(working_folder / "group_vars", "all.yml", {"ntp": "dc1"})
    write(working_folder, "ours.yml", {"exchange2003-sp2": {"title": "Our service pack"}})
    hooks(working_folder, "before_run")
    monkeypatch.chdir(working_folder)
    relative = {
        "mailops_exchange_hooks": {"before_run": "hook.yml"},
        "mailops_exchange_catalogue": [str(tmp_path / "catalogue.yml"), "ours.yml"],
    }
    server = complete({**topologies.ESTATES["2003 server"], "speed": 0, "weather": "calm"})
    with bench(server, tmp_path, extra=topologies.extra("2003 server") | relative) as lab:
        run = lab.run()
    assert run.outcome == "done", run.record["problems"]
    assert printed(run) == ["before_run"]
    assert "Our service pack" in [entry["title"] for entry in run.plan["entries"]]


def test_a_failed_hook_after_an_installation_runs_again_in_maintenance_mode(tmp_path: Path) -> None:
    with bench(estate("ex1"), tmp_path, extra=hooks(tmp_path, "after_installation", "always")) as lab:
        failed = lab.run(extra={"failing": "after_installation"})
        assert failed.outcome == "stopped"
        (outcome,) = printed(failed, "outcome")
        assert outcome.startswith("stopped ")
        assert outcome.endswith("Not now.")
        again = lab.run()
        assert (again.outcome, printed(again), restarts(again)) == ("done", ["after_installation", "always"], 0)
        assert ("ex1", "begin_maintenance", "ex1", True) in again.steps
        assert printed(lab.run()) == []
        assert lab.world.referee.report()["violations"] == []


@pytest.mark.explore(release=["2003 cluster"])
@pytest.mark.parametrize("topology", ["2003 cluster", "2003 front ends", "5.5 server"])
def test_a_failed_hook_causes_no_second_installation(tmp_path: Path, topology: str) -> None:
    settings = topologies.extra(topology) | hooks(tmp_path, "after_installation")
    with bench(complete({"speed": 0, **topologies.ESTATES[topology]}), tmp_path, extra=settings) as lab:
        failed = lab.run(extra={"failing": "after_installation"})
        again = lab.run()
        assert failed.outcome == "stopped", again.record["problems"]
        assert again.outcome == "done", again.record["problems"]
        assert set(printed(failed, "begun")) <= set(printed(again, "begun"))
        assert not any(host.files.exists(STATE_FILE) for host in lab.world.hosts.values())
        report = lab.world.referee.report()
    assert report["violations"] == []
    assert set(report["installations"].values()) == {1}


def test_always_also_ends_a_run_that_only_catches_up_on_a_hook(tmp_path: Path) -> None:
    with bench(estate("ex1"), tmp_path, extra=hooks(tmp_path, "after_turn", "always")) as lab:
        assert printed(lab.run(extra={"failing": "after_turn"})) == ["always"]
        assert printed(lab.run()) == ["after_turn", "always"]


@pytest.mark.explore(release=["servers1"])
@pytest.mark.parametrize("servers", [["ex1"], ["ex1", "ex2"]])
def test_always_runs_once_if_the_hook_before_the_run_fails(tmp_path: Path, servers: list[str]) -> None:
    with bench(estate(*servers), tmp_path, extra=hooks(tmp_path, "before_run", "always")) as lab:
        run = lab.run(extra={"failing": "before_run"})
    assert [line.split()[0] for line in printed(run, "outcome")] == ["stopped"]
    assert "install_update" not in [step[1] for step in run.steps]


@pytest.mark.ci
def test_maintenance_uses_hooks_and_load_balancer_and_can_be_entered_twice(tmp_path: Path) -> None:
    with bench(estate("ex1"), tmp_path, extra=hooks(tmp_path, *AROUND)) as lab:
        entered = maintain(lab, "ex1", "entered", **balancer(tmp_path, "in"))
        assert entered.outcome == "done"
        assert printed(entered) == [*AROUND[:3], "leave owa"]
        assert any("is the only Mailbox server of the site" in line for line in entered.said)
        again = maintain(lab, "ex1", "entered", **balancer(tmp_path, "out"))
        assert again.record["problems"] == []
        assert printed(again) == []
        assert [call["call"] for call in again.calls if call["changes"]] == []
        left = maintain(lab, "ex1", "left", **balancer(tmp_path, "out"))
        assert left.outcome == "done"
        assert printed(left) == ["join owa", *AROUND[3:]]


def shape(seen: dict[str, Any]) -> dict[str, Any]:
    """Return the keys of a plan, of the server's turn and of its first step, each with the type of its value."""
    parts = {"plan": seen["plan"], "turn": seen["turn"], "step": seen["turn"]["steps"][-1]}
    parts["entry"] = seen["plan"]["entries"][0]
    internal = ("planner", "proof", "update")
    return {f"{part}.{key}": type(value) for part in parts for key, value in parts[part].items() if key not in internal}


def test_a_hook_for_updates_finds_all_its_variables_in_maintenance(tmp_path: Path) -> None:
    seen = "{'plan': exchange_roll_current, 'turn': exchange_roll_turn, 'wave': exchange_roll_wave | default('')}"
    file = write(tmp_path, "plan.yml", [{"ansible.builtin.debug": {"msg": f"seen {{{{ {seen} | to_json }}}}"}}])
    before_turn = {"mailops_exchange_hooks": {"before_turn": str(file)}}
    with bench(estate("ex1"), tmp_path, extra={"mailops_exchange_hooks": dict.fromkeys(AROUND, str(file))}) as lab:
        (update,) = map(json.loads, printed(lab.run(check=True, extra=before_turn), "seen"))
        runs = [maintain(lab, "ex1", state) for state in ("entered", "left", "restarted")]
    found = [json.loads(line) for run in runs for line in printed(run, "seen")]
    assert [run.outcome for run in runs] == ["done"] * 3
    assert len(found) == 2 * len(AROUND)
    for each in found:
        assert shape(each) == shape(update)
        assert each["wave"] == 0
    assert [len(found[index]["plan"]["steps"]) for index in (0, -1)] == [2, 3]
    assert len(found[0]["plan"]["digest"]) == 64
    assert found[0]["plan"]["updates"] == ["maintenance"]


def test_a_hook_in_maintenance_knows_the_dag_of_its_server(tmp_path: Path) -> None:
    dags = {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex2", "ex1"]}}}}
    hosts = {name: {"product": "se"} for name in ("ex1", "ex2")}
    file = write(tmp_path, "dag.yml", [{"ansible.builtin.debug": {"msg": "in {{ exchange_roll_turn.cluster }}"}}])
    extra = {"mailops_exchange_hooks": {"before_turn": str(file)}}
    with bench(complete({"speed": 0, "weather": "calm", "hosts": hosts, "dags": dags}), tmp_path, extra=extra) as lab:
        assert printed(maintain(lab, "ex1", "entered"), "in") == ["DAG1"]


def test_maintenance_returns_the_server_to_its_pool_after_a_failure(tmp_path: Path) -> None:
    extra = hooks(tmp_path, "always") | balancer(tmp_path, "in")
    write(tmp_path, "leave.yml", [{"ansible.builtin.set_fact": {"switched": "draining"}}])
    with bench(estate("ex1"), tmp_path, extra=extra) as lab:
        run = maintain(lab, "ex1", "restarted")
    assert printed(run) == ["join owa", "always"]
    assert printed(run, "outcome")[0].startswith("stopped ex1 should be out of")


def test_maintenance_refuses_the_last_server_of_a_site(tmp_path: Path) -> None:
    with bench(estate("ex1", "ex2"), tmp_path) as lab:
        lab.may_break(12, because="the other server of the site is declared dead")
        (organization,) = lab.lab.organizations.values()
        other = next(server for name, server in organization.servers.items() if name.lower() == "ex2")
        other.components.setdefault("ServerWideOffline", {})["Maintenance"] = "Inactive"
        refused = maintain(lab, "ex1", "entered")
        assert "last Mailbox server" in refused.record["problems"][0]["what"]
        assert refused.outcome == "refused"
        assert maintain(lab, "ex1", "entered", mailops_exchange_dead_members="ex2").outcome == "done"


def test_maintenance_refuses_if_the_servers_of_the_site_cannot_be_read(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def fail(*unused: Any) -> None:
        raise HostError("Get-ExchangeServer did not answer")

    monkeypatch.setattr(organization_info, "read_organization", fail)
    with bench(estate("ex1", "ex2"), tmp_path) as lab:
        refused = maintain(lab, "ex1", "entered")
        assert refused.outcome == "refused"
        assert refused.steps == []
        assert "Get-ExchangeServer did not answer" in refused.record["problems"][0]["what"]


def test_maintenance_begins_only_inside_a_window_that_recurs(tmp_path: Path) -> None:
    start = datetime.now(UTC) - timedelta(hours=2)
    with bench(estate("ex1"), tmp_path, extra={"mailops_exchange_start_after": f"{start:%H:%M} UTC"}) as lab:
        refused = maintain(lab, "ex1", "entered", mailops_exchange_stop_after="+1h")
        assert f"{start + timedelta(days=1):%F %H:%M}" in refused.record["problems"][0]["what"]
        assert maintain(lab, "ex1", "entered", mailops_exchange_stop_after="+3h").status == 0


@pytest.mark.parametrize(("name", "time"), [("stop_after", "2020-01-01 04:00"), ("start_after", "2999-01-01 22:00")])
def test_maintenance_begins_only_in_the_window_and_ends_at_any_time(tmp_path: Path, name: str, time: str) -> None:
    with bench(estate("ex1"), tmp_path, extra={f"mailops_exchange_{name}": time}) as lab:
        refused = maintain(lab, "ex1", "restarted")
        assert refused.outcome == "refused"
        assert time in refused.record["problems"][0]["what"]
        assert maintain(lab, "ex1", "left").record["problems"] == []
