# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two parallel runs, from any control nodes, never take more out of service than one would.

The number of an example determines everything: the order of tasks, the estate, the purpose of both runs, the start of
the second one, and whether the first one is killed.
"""

import json
import random
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import lock_file
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record import out_of_service
from ansible_collections.mailops.exchange.tests.support.estates.topologies import (
    BY_TOOL,
    ESTATES,
    QUICK,
    WEB,
    WINDOWS_2000,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.sessions.relay import Relay

UPDATE = "exchange-2026-10-su"
QUICKLY = {"product": "2019", "setup": {"minutes": 3}}


def group(size: int = 2) -> dict[str, Any]:
    """Return an estate with a database availability group."""
    members = [f"ex{number}" for number in range(1, size + 1)]
    databases = {f"DB{number:02}": {"copies": members[number:] + members[:number]} for number in range(size)}
    dag = {"members": members, "databases": databases, "witness": "fs1"}
    return {"update": UPDATE, "hosts": dict.fromkeys(members, QUICKLY), "dags": {"DAG1": dag}}


KINDS: dict[str, Callable[[random.Random], dict[str, Any]]] = {
    "group": lambda draw: group(draw.choice([2, 2, 3])),
    "edge": lambda draw: {"update": UPDATE, "hosts": {name: {**QUICKLY, "role": "edge"} for name in ("e1", "e2")}},
    "set": lambda draw: {
        "update": "exchange2000-sp3",
        "hosts": {f"fe{number}": {**WEB, **WINDOWS_2000} for number in range(draw.choice([2, 3]))},
    },
    "cluster": lambda draw: ESTATES["2003 cluster"],
}


def told(run: Ended) -> str:
    return str([f"{each['what']} {each['remedy']}" for each in run.record["problems"]])


def together(lab: Bench, draw: random.Random, *runs: Callable[..., Ended]) -> list[Ended]:
    """Let runs work in parallel. All but the first start some tasks later."""
    relay, ended = Relay(draw), dict[int, Ended]()

    def work(number: int) -> None:
        for unused in range(draw.choice([0, 5, 30, 60, 100, 200]) if number else 0):
            relay.pass_on()
        ended[number] = runs[number](between=lambda kill: relay.pass_on())

    relay.run({str(number): partial(work, number) for number in range(len(runs))})
    return [ended[number] for number in sorted(ended)]


@pytest.mark.explore(release=["0"])
@pytest.mark.parametrize("seed", range(400))
def test_two_runs_take_no_more_out_of_service_than_one(seed: int, tmp_path: Path) -> None:
    draw = random.Random(seed)
    kind = list(KINDS)[seed % len(KINDS)]
    estate = complete({"speed": 0, "seed": seed + 1, **KINDS[kind](draw)})
    hosts = sorted(estate["hosts"])
    with bench(estate, tmp_path, extra={**QUICK, **BY_TOOL}, seed=seed, imitated=True) as lab:

        def run(limit: list[str] | None, **options: Any) -> Ended:
            if draw.random() < 0.5:
                lab.processes.another_system()
            return lab.run(limit=limit, **options)

        # Clusters and sets of legacy servers cannot be updated in part.
        limits = [draw.choice([None, [host]]) if kind in ("group", "edge") else None for host in hosts[:2]]
        first, second = together(lab, draw, *(partial(run, limit) for limit in limits))
        lab.settle()
        assert lab.world.referee.report()["violations"] == [], (limits, told(first), told(second))
        assert {first.outcome, second.outcome} <= {"done", "refused", "stopped"}
        assert "done" in (first.outcome, second.outcome), (told(first), told(second))
        for each in (first, second):
            assert each.outcome == "done" or "is working there in a run on" in told(each), told(each)
        last = lab.run()
        assert last.outcome == "done", told(last)
        assert lab.world.referee.report()["violations"] == []


def test_runs_for_two_groups_leave_their_sites_a_server(tmp_path: Path) -> None:
    """Each group has one member in each of two sites."""
    sites = {"ex1": "Rome", "ex2": "Oslo", "ex3": "Rome", "ex4": "Oslo"}
    dags = {
        f"DAG{first}": {"members": members, "databases": {f"DB0{first}": {"copies": members}}, "witness": "fs1"}
        for first, members in ((1, ["ex1", "ex2"]), (3, ["ex3", "ex4"]))
    }
    hosts = {name: {**QUICKLY, "site": site} for name, site in sites.items()}
    later: list[Ended] = []
    with bench(complete({"speed": 0, "update": UPDATE, "hosts": hosts, "dags": dags}), tmp_path, extra=QUICK) as lab:

        def between(kill: Callable[[], None]) -> None:
            if any(lab.world.failover["DAG1"].paused) and not later:
                lab.processes.another_system()
                later.append(lab.run(limit=["ex3", "ex4"]))

        first = lab.run(limit=["ex1", "ex2"], between=between)
        assert first.outcome == "done", told(first)
        (second,) = later
        assert second.outcome == "refused", told(second)
        assert "is working there in a run on" in told(second), told(second)
        # The run succeeds as soon as no other run is working.
        last = lab.run(limit=["ex3", "ex4"])
        assert last.outcome == "done", told(last)


def killed(lab: Bench, **options: Any) -> Ended:
    """Kill a run as soon as a member is out of service."""

    def between(kill: Callable[[], None]) -> None:
        if any(lab.world.failover["DAG1"].paused):
            kill()

    run = lab.run(between=between, **options)
    assert run.killed
    return run


def test_a_run_takes_over_the_lock_of_a_killed_run(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **group()}), tmp_path, extra=QUICK) as lab:
        killed(lab)
        # On the same control node, the next run detects that the process has ended, and continues at once. It is
        # killed, too.
        killed(lab)

        # Another control node cannot know that until the heartbeat has been missing for some time.
        lab.processes.another_system()
        refused = lab.run(limit=["ex2"])
        assert refused.outcome == "refused", told(refused)
        assert "is working there in a run on" in told(refused), told(refused)
        assert "Remove" not in told(refused)

        name = told(refused).partition("mailops_exchange_take_over=")[2].partition("'")[0]
        looked = lab.run(check=True)
        assert looked.outcome == "planned", told(looked)
        assert any("is working there in a run on" in gate["observed"] for gate in looked.record["gates"])

        # The operator knows that the run has ended. The run that takes over is killed as well.
        killed(lab, extra={"mailops_exchange_take_over": name})
        lab.processes.another_system()
        with lab.world.clock.lock:
            lab.world.clock.sleep(lock_file.HEARTBEAT_TIMEOUT)

        run = lab.run()
        assert run.outcome == "done", told(run)
        lab.settle()
        assert lab.world.referee.report()["violations"] == []


def test_a_run_begun_without_a_lock_file_is_finished(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **group()}), tmp_path, extra=QUICK) as lab:
        killed(lab)
        for host in lab.world.hosts.values():
            host.files.delete(r"C:\Windows\mailops\roll\run.json")
        lab.processes.another_system()
        run = lab.run()
        assert run.outcome == "done", told(run)


def test_a_server_that_an_administrator_put_into_maintenance_mode_is_left_alone(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **group()}), tmp_path, extra=QUICK) as lab:
        lab.may_break(8, because="the administrator asks for a restart without an update")

        def maintain(host: str, state: str) -> Ended:
            return lab.run("maintenance", limit=[host], extra={"maintenance": state})

        way_back = "mailops.exchange.maintenance --limit ex1 -e maintenance=left."
        entered = maintain("ex1", "entered")
        assert entered.outcome == "done"
        update, without_it, second = lab.run(), lab.run(limit=["ex2"]), maintain("ex2", "entered")
        for run in (update, without_it, second):
            assert run.outcome == "refused", told(run)
            assert "has ex1 in maintenance mode in a run on" in told(run), told(run)
        for run in (entered, update, second):
            assert run.record["next_step"].endswith(way_back)
        for state in ("left", "restarted"):
            run = maintain("ex1", state)
            assert run.outcome == "done", told(run)
            assert out_of_service.out_of_service_lines(run.record) == [], told(run)
        # That failback was the fourth move within an hour.
        assert "To fail it back, wait an hour" in str(run.record["due"])
        with lab.world.clock.lock:
            lab.world.clock.sleep(3600)
        run = lab.run()
        assert run.outcome == "done", told(run)


def test_a_run_that_works_elsewhere_keeps_the_servers_that_wait(tmp_path: Path) -> None:
    """It sends no heartbeat to a server whose turn has not come."""
    note = r"C:\Windows\mailops\roll\run.json"
    with bench(complete({"speed": 0, **group()}), tmp_path, extra=QUICK) as lab:
        killed(lab)
        hosts = [lab.world.hosts[name] for name in ("ex1", "ex2")]
        claims = [
            {**json.loads(host.files.read(note)), "run": "theirs", "user": "rossi", "process": ""} for host in hosts
        ]
        claims[0]["alive"] -= 2 * lock_file.HEARTBEAT_TIMEOUT
        for host, claim in zip(hosts, claims, strict=True):
            host.files.write(note, json.dumps(claim).encode())
        run = lab.run("maintenance", limit=["ex1"])
        assert run.outcome == "refused", told(run)
        assert "rossi is working there" in told(run), told(run)
        assert json.loads(hosts[0].files.read(note))["run"] == "theirs"


def test_a_server_that_was_taken_over_during_a_hook_is_left_to_the_other_run(tmp_path: Path) -> None:
    hook, note = tmp_path / "snapshot.yml", r"C:\Windows\mailops\roll\run.json"
    hook.write_text("- name: Take a snapshot\n  ansible.builtin.debug:\n    msg: for hours\n", encoding="utf-8")
    extra = {**QUICK, "mailops_exchange_hooks": {"before_installation": str(hook)}}
    with bench(complete({"speed": 0, "update": UPDATE, "hosts": {"ex1": QUICKLY}}), tmp_path, extra=extra) as lab:
        host = lab.world.hosts["ex1"]
        before = host.exchange_build

        def between(kill: Callable[[], None]) -> None:
            claim = json.loads(host.files.read(note)) if host.files.exists(note) else {}
            if claim.get("silent") == lock_file.LONG_WORK_TIMEOUT:
                host.files.write(note, json.dumps({**claim, "run": "theirs", "user": "rossi", "process": ""}).encode())

        run = lab.run(between=between)
        assert run.outcome == "stopped", told(run)
        assert "another run took over ex1" in told(run), told(run)
        assert "rossi is working there" in told(run), told(run)
        # Nothing is installed, and the other run finds the server out of service as before.
        (server,) = _servers(lab).values()
        assert host.exchange_build == before
        assert server.offline


SINGLE: dict[str, Any] = {"speed": 0, "update": UPDATE, "hosts": dict.fromkeys(["s1", "s2", "s3"], QUICKLY)}
NOTE = r"C:\Windows\mailops\roll\run.json"


def claimed(lab: Bench, silent: dict[str, float]) -> None:
    """Give servers to a run on another control node, whose last heartbeat there was so many seconds ago."""
    for name, seconds in silent.items():
        now = lab.world.clock.time
        claim = {"run": "theirs", "user": "rossi", "node": "ctl2", "since": now - 4000.0, "alive": now - seconds}
        lab.world.hosts[name].files.make_dirs(NOTE.rpartition("\\")[0])
        lab.world.hosts[name].files.write(NOTE, json.dumps(claim).encode())


def test_a_run_that_was_asleep_leaves_its_servers_to_the_one_that_has_taken_them(tmp_path: Path) -> None:
    with bench(complete(SINGLE), tmp_path, extra=QUICK) as lab:
        hosts = lab.world.hosts

        def take_over(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started":
                # The other run is busy with s3.
                lab.world.clock.after(30, lambda: claimed(lab, {"s1": 3000.0, "s2": 3000.0, "s3": 10.0}))

        lab.world.observers.append(take_over)
        run = lab.run()
        assert run.outcome == "stopped", told(run)
        assert "another run took over s1" in told(run), told(run)
        assert "rossi is working there in a run on ctl2" in told(run)
        taken = [(step["host"], step["step"]) for step in run.record["steps"] if step["step"] != "stage_package"]
        assert taken == [("s1", "begin_maintenance"), ("s1", "install_update")]
        assert not any(each["by_hand"] for each in run.record["standing"]["servers"].values())
        assert all(json.loads(hosts[name].files.read(NOTE))["run"] == "theirs" for name in hosts)


def test_a_run_leaves_an_updated_server_alone_that_another_run_has_taken_and_restarted(tmp_path: Path) -> None:
    with bench(complete(SINGLE), tmp_path, extra=QUICK) as lab:
        first = lab.world.hosts["s1"]

        def take_over(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started" and facts["host"].name == "s2":
                claimed(lab, {"s1": 10.0})
                first.crash()
                lab.world.clock.after(600, lambda: setattr(search, "state", "stopped"))

        search = first.services["MSExchangeFastSearch"]
        lab.world.observers.append(take_over)
        run = lab.run()
        assert "another run took over s1" in told(run), told(run)
        assert not first.service_running("MSExchangeFastSearch")


def test_a_run_lives_if_it_works_on_any_of_its_servers(tmp_path: Path) -> None:
    """Another run is for one server, and finds the first one silent for long."""
    with bench(complete(SINGLE), tmp_path, extra=QUICK) as lab:
        claimed(lab, {"s1": 3000.0, "s3": 10.0})
        run = lab.run(limit=["s2"])
        assert run.outcome == "refused", told(run)
        assert "s3: rossi is working there in a run on ctl2" in told(run), told(run)
        assert json.loads(lab.world.hosts["s1"].files.read(NOTE))["run"] == "theirs"


def test_a_run_for_one_server_takes_no_second_one_out(tmp_path: Path) -> None:
    """An interrupted run has left s1 out of service."""
    with bench(complete(SINGLE), tmp_path, extra=QUICK) as lab:

        def between(kill: Callable[[], None]) -> None:
            if any(server.offline for server in _servers(lab).values()):
                kill()

        assert lab.run(between=between).killed
        run = lab.run(limit=["s2"])
        assert run.outcome == "refused", told(run)
        assert "s1 is out of service" in told(run), told(run)
        assert [*run.record["out_of_service"]] == ["s1"]
        assert not any(step["changed"] for step in run.record["steps"])
        assert lab.run(limit=["s1", "s2"]).outcome == "done"


@pytest.mark.parametrize(("member", "ended"), [("ex1", "done"), ("ex2", "stopped")])
def test_members_that_leave_at_the_same_moment(tmp_path: Path, member: str, ended: str) -> None:
    """If neither run can write to the other's servers, they detect each other by Exchange's own state."""
    with bench(complete({"speed": 0, **group()}), tmp_path, extra=QUICK) as lab:
        servers = {name.lower(): each for name, each in _servers(lab).items()}
        other = servers["ex2" if member == "ex1" else "ex1"]

        def leave(kind: str, facts: dict[str, Any]) -> None:
            if servers[member].components.get("HubTransport", {}).get("Maintenance") == "Draining" and not begun:
                begun.append(lab.world.clock.time)
                other.components.setdefault("HubTransport", {})["Maintenance"] = "Draining"
                lab.world.clock.after(30, lambda: other.components["HubTransport"].update(Maintenance="Active"))

        begun: list[float] = []
        lab.world.observers.append(leave)
        run = lab.run("maintenance", limit=[member], extra={"maintenance": "entered"})
        assert begun, told(run)
        assert run.outcome == ended, told(run)
        assert ended == "done" or "entering it right now; EX2 stays in service" in told(run), told(run)
        assert (servers[member].state("HubTransport") == "Active") is (ended == "stopped")


def _servers(lab: Bench) -> dict[str, Any]:
    (organization,) = lab.lab.organizations.values()
    return dict(organization.servers)
