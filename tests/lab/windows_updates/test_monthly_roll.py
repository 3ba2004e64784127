# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows updates, pending restarts and a site's own task files roll through the servers like any other update."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import MONTH, Seen, kill_when, site_tool
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

SU = "exchange-2026-10-su"
SERVER = {"product": "2019"}
COPIES = {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex2", "ex3"]}, "DB03": {"copies": ["ex3", "ex1"]}}
DAG = {"DAG1": {"members": ["ex1", "ex2", "ex3"], "witness": "fs1", "databases": COPIES}}


def estate(update: Any, dags: Any = None, **hosts: dict[str, Any]) -> dict[str, Any]:
    written = {"update": update, "speed": 0, "hosts": {name: {**SERVER, **own} for name, own in hosts.items()}}
    return complete(written | ({"dags": dags} if dags else {}))


def done(run: Ended) -> Ended:
    assert run.outcome == "done", run.record["problems"]
    return run


def fact(**facts: Any) -> dict[str, Any]:
    return {"name": "Report", "ansible.builtin.set_fact": facts}


SAY = {"name": "Patch", "ansible.builtin.debug": {"msg": "patched"}}


def test_a_dag_gets_a_month_and_a_security_update_with_one_restart_through_a_kill(tmp_path: Path) -> None:
    with bench(estate([SU, "windows-updates"], DAG, ex1={}, ex2={}, ex3={}), tmp_path) as lab:
        seen = Seen(lab)
        plan = lab.run("plan").plan
        order = [host for wave in plan["waves"] for host in wave]
        words = [step["words"] for step in plan["steps"] if step.get("tasks") and step["step"] == "install_update"]
        assert words == [f"Install Windows updates on {host}: {', '.join(MONTH)}" for host in order]
        assert {state for _host, state, _new, _out in seen.calls} == {"searched"}

        approved = {"mailops_exchange_approved_plan": plan["digest"], "approved_plan_packed": ""}
        in_the_middle = kill_when(lambda: seen.calls[-1][:2] == (order[1], "installed"))
        assert lab.run(extra=approved, between=in_the_middle).killed
        assert seen.restarts == order[:1]
        before = len(seen.calls)
        again = done(lab.run())
        assert {host for host, *_rest in seen.calls[before:]} == set(order[1:])
        assert seen.restarts == order
        for host in order:
            assert seen.installed(host) == MONTH
        for host in order[1:]:
            assert [each["kb"] for each in again.record["hosts"][host]["articles"]] == MONTH
        checked = [text.partition(":")[0] for text in again.record["due"] if "HealthChecker.ps1" in text]
        assert sorted(checked) == sorted(order)

        assert not done(lab.run()).record["changed"]
        for host, state, downloaded, out in seen.calls:
            assert out in {"installed": [[host]], "downloaded": [[]], "searched": [[], [host]]}[state]
            assert state == "downloaded" or not downloaded
        assert seen.violations() == []


@pytest.mark.explore(release=["security update", "restart"])
@pytest.mark.parametrize("moment", ["download", "security update", "restart", "last round"])
def test_a_kill_costs_no_second_restart_and_no_second_search(tmp_path: Path, moment: str) -> None:
    with bench(estate([SU, "windows-updates"], ex1={}), tmp_path) as lab:
        seen, host = Seen(lab), lab.world.hosts["ex1"]
        build = host.exchange_build
        moments: dict[str, Callable[[], object]] = {
            "download": lambda: len(seen.calls) == 2,
            "security update": lambda: host.exchange_build != build,
            "restart": lambda: seen.restarts,
            "last round": lambda: len(seen.calls) == 4,
        }
        assert lab.run(between=kill_when(moments[moment])).killed
        run = done(lab.run())
        assert [each["kb"] for each in run.record["hosts"]["ex1"]["articles"]] == MONTH
        assert (seen.installed("ex1"), seen.restarts, seen.violations()) == (MONTH, ["ex1"], [])
        # The only search in maintenance mode is the one after the restart.
        assert [state for _host, state, _new, out in seen.calls if out and state != "installed"] in ([], ["searched"])


@pytest.mark.ci
def test_windows_updates_are_repeated_until_nothing_is_left(tmp_path: Path) -> None:
    offers = [{"kb": "KB9900101", "replaces": "KB9900001"}, {"kb": "KB9900102", "after": "KB9900101"}]
    offers += [{"kb": "KB9900103", "title": "Preview"}, {"kb": "KB9900104", "title": "Update For Exchange Server 2019"}]
    host = {"hotfixes": ["KB9900001"], "windows_updates": offers}
    extra = {"mailops_exchange_windows_reject": ["preview"]}
    with bench(estate("windows-updates", ex1=host), tmp_path, extra=extra) as lab:
        seen = Seen(lab)
        run = done(lab.run())
        assert run.record["hosts"]["ex1"]["after"]["hotfixes"] == ["KB9900101", "KB9900102"]
        assert [each["kb"] for each in run.record["hosts"]["ex1"]["articles"]] == ["KB9900101", "KB9900102"]
        assert (seen.restarts, seen.violations()) == (["ex1", "ex1"], [])
        assert not {"release_notes", "package", "setup_account"} & {row["id"] for row in run.record["gates"]}


@pytest.mark.parametrize(
    ("offer", "faults", "said"),
    [
        ({"rolls_back": True}, [], "KB9900101: it was installed twice"),
        ({}, [{"host": "ex1", "on": "install", "do": "exit", "code": 1603, "times": 2}], "KB9900101: Fatal error"),
    ],
)
def test_an_update_that_fails_stops_the_run_with_the_server_in_service(
    tmp_path: Path, offer: dict[str, Any], faults: list[dict[str, Any]], said: str
) -> None:
    host = {"windows_updates": [{"kb": "KB9900101", **offer}]}
    with bench(estate("windows-updates", ex1=host), tmp_path, faults=faults) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert [said in problem["what"] for problem in run.record["problems"]] == [True], run.record["problems"]
        assert run.record["closing"]["servers"]["ex1"]["in_service"]
        assert run.record["closing"]["servers"]["ex1"]["lacks"] == ["windows-updates"]
        assert Seen(lab).violations() == []
        if faults:
            done(lab.run())


def test_only_the_servers_for_which_windows_waits_are_restarted(tmp_path: Path) -> None:
    marks = {"ex1": {"pending_restart": "windows_update"}, "ex2": {"pending_restart": "left_over"}, "ex3": {}}
    with bench(estate("pending-restart", DAG, **marks), tmp_path, extra={"mailops_exchange_statements": []}) as lab:
        seen = Seen(lab)
        predicted = lab.run(check=True)
        assert done(lab.run()).steps == predicted.steps
        assert not done(lab.run()).record["changed"]
        assert (seen.restarts, seen.violations()) == (["ex1"], [])


def test_a_pending_restart_in_the_same_list_comes_before_windows_updates(tmp_path: Path) -> None:
    with bench(estate("windows-updates", ex1={"pending_restart": "renames"}), tmp_path) as lab:
        lab.world.estate["without_package"].append("pending-restart")
        seen = Seen(lab)
        refused = lab.run()
        assert refused.outcome == "refused"
        assert "pending-restart" in refused.record["problems"][0]["remedy"]
        done(lab.run(extra={"mailops_exchange_update": ["windows-updates", "pending-restart"]}))
        assert (seen.installed("ex1"), seen.restarts, seen.violations()) == (MONTH, ["ex1", "ex1"], [])


def test_tasks_run_again_where_they_were_interrupted_and_on_no_finished_server(tmp_path: Path) -> None:
    mark = {"name": "Run the tool", "ansible.builtin.raw": "labupdate tool site-tool"}
    with bench(estate([], ex1={}, ex2={}), tmp_path, extra=site_tool(tmp_path, [mark, SAY])) as lab:
        seen = Seen(lab)
        assert lab.run(check=True).said == []
        killed = lab.run(between=kill_when(lambda: seen.installed("ex2")))
        assert killed.killed is True
        assert seen.restarts == ["ex1"]
        assert [line for line in done(lab.run()).said if "patched" in line] == ["ex2: patched"]
        assert (seen.restarts, seen.violations()) == (["ex1", "ex2"], [])
        # The run is complete, so the next one is a new one.
        assert list(lab.run("plan").plan["turns"]) == ["ex1", "ex2"]


def test_a_run_that_was_given_up_keeps_no_server_from_next_months_updates(tmp_path: Path) -> None:
    tasks = [SAY, fact(update_tasks_restart=False)]
    with bench(estate([], ex1={}, ex2={}), tmp_path, extra=site_tool(tmp_path, tasks)) as lab:

        def at_the_second_server() -> bool:
            out = [bool(lab.world.referee.today.final(host)["components"]) for host in lab.world.hosts.values()]
            return out == [False, True]

        assert lab.run(between=kill_when(at_the_second_server)).killed
        assert list(lab.run("plan").plan["turns"]) == ["ex2"]
        with lab.world.clock.lock:
            lab.world.clock.sleep(8 * 86400)
        assert sorted(lab.run("plan").plan["turns"]) == ["ex1", "ex2"]


def test_a_check_leaves_a_server_alone_and_tasks_can_do_without_a_restart(tmp_path: Path) -> None:
    check = [fact(update_tasks_needed="{{ inventory_hostname == 'ex2' }}", update_tasks_articles=[5126655])]
    extra = site_tool(tmp_path, [SAY, fact(update_tasks_restart=False)], check)
    with bench(estate([], ex1={}, ex2={}), tmp_path, extra=extra) as lab:
        seen = Seen(lab)
        run = done(lab.run())
        assert (run.said, seen.restarts, seen.violations()) == (["ex2: patched"], [], [])
        harms = [row for row in run.record["gates"] if row["id"] == "harmful_updates"]
        assert [(row["host"], row["result"]) for row in harms if "KB5126655" in row["observed"]] == [("ex2", "warning")]


@pytest.mark.parametrize(
    ("check", "said"),
    [
        ([SAY], "has not set update_tasks_needed"),
        ([{"name": "Ask", "ansible.builtin.fail": {"msg": "No agent"}}], "No agent"),
    ],
)
def test_a_check_without_an_answer_changes_nothing(tmp_path: Path, check: list[dict[str, Any]], said: str) -> None:
    with bench(estate([], ex1={}), tmp_path, extra=site_tool(tmp_path, [SAY], check)) as lab:
        run = lab.run()
        assert not run.record["changed"]
        assert any(said in problem["what"] for problem in run.record["problems"]), run.record["problems"]
