# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The members of a load-balanced set leave it, are updated in parallel and rejoin it, also if one of them fails."""

import json
import subprocess
import sys
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults.moments import at_command, during_setup
from ansible_collections.mailops.exchange.tests.support.playbooks import quick_rehearsal
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    ESTATES,
    LIMIT,
    ROOT,
    Run,
    merge,
    rehearse,
    serving,
)

WEB: dict[str, Any] = {"role": "front_end", "load_balanced": "web"}


def web(balancer: str = "nlb", **changes: Any) -> dict[str, Any]:
    """Return a set of two without waits, whose first member requires a restart, and the server behind it."""
    member = WEB | {"balancer": balancer}
    restarted = member | {"setup": {"exit_code": 3010, "minutes": 12}}
    estate = {"update": "exchange2003-sp2", "speed": 0, "hosts": {"fe1": restarted, "fe2": member, "mbx1": {}}}
    return merge(estate, changes)


def steps(run: Run, word: str) -> dict[str, dict[str, Any]]:
    """Return the steps of one kind by host."""
    return {step["host"]: step for step in run.record["steps"] if step["step"] == word}


def switches(run: Run, host: str) -> list[str]:
    """Return the commands of Network Load Balancing that changed a host."""
    return [e["call"].split()[1] for e in run.changing if e["host"] == host and e["call"].startswith("wlbs ")]


def assert_set_updated(run: Run, members: tuple[str, ...] = ("fe1", "fe2")) -> None:
    """Check that all members left before the first update, were updated in parallel, and rejoined afterwards."""
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    left, installed, joined = (steps(run, word) for word in ("leave_rotation", "install_update", "join_rotation"))
    assert set(left) == set(joined) == set(members)
    begun = [installed[name]["started"] for name in members]
    assert max(left[name]["ended"] for name in members) <= min(begun)
    assert max(begun) < min(installed[name]["ended"] for name in members)
    assert max(installed[name]["ended"] for name in members) <= min(joined[name]["started"] for name in members)
    behind = [step["started"] for name, step in installed.items() if name.startswith("mbx")]
    assert behind
    assert min(behind) >= max(joined[name]["ended"] for name in members)
    assert [found["times"] for found in run.referee["sets"].values()] == [1]
    assert [len(found["outages"]) for found in run.record["sets"].values()] == [1]


def test_a_set_behind_network_load_balancing_and_a_front_end_alone(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATES / "front_ends.yml", arguments=["-e", "mailops_exchange_drain_timeout=600"])
    assert_set_updated(run)
    alone = steps(run, "install_update")["relay"]
    assert alone["ended"] <= steps(run, "install_update")["mbx1"]["started"]
    # Users of fe2 take longer than the others, but no connection is cut.
    assert "stop" not in switches(run, "fe1") + switches(run, "fe2")


def test_a_set_behind_a_balancer_of_its_own(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATES / "front_ends_hardware.yml")
    assert_set_updated(run)
    puts = [e["call"] for e in run.changing if e["host"] == "balancer"]
    wanted = [f'{name} {{"state": "{state}"}}' for state in ("out", "in") for name in ("fe1", "fe2")]
    assert [call.rpartition("/")[2] for call in sorted(puts, key=lambda call: ('"in"' in call, call))] == wanted


@pytest.mark.explore(release=["hardware"])
@pytest.mark.parametrize("balancer", ["nlb", "hardware", "none"])
def test_check_mode_tells_the_steps_and_switches_nothing(tmp_path: Path, balancer: str) -> None:
    run, check = (rehearse(tmp_path, web(balancer), check=each) for each in (False, True))
    assert run.status == check.status == 0, run.output[-3000:] + check.output[-3000:]
    assert check.steps == run.steps
    assert check.changing == []
    assert (balancer == "none") == (steps(run, "leave_rotation") == {})


def test_users_who_do_not_go_are_ended_at_the_deadline(tmp_path: Path) -> None:
    # At speed 0, the lab would let hours pass during a wait.
    estate = web(hosts={"fe2": {"drain_minutes": 600}}, speed=600)
    run = rehearse(tmp_path, estate, arguments=["-e", "mailops_exchange_drain_timeout=300"])
    assert_set_updated(run)
    assert switches(run, "fe1")[:2] == ["drainstop", "suspend"]
    assert switches(run, "fe2")[:3] == ["drainstop", "stop", "suspend"]


FAILS = [{"host": "fe2", "on": "install", "do": "exit", "code": 1603}]


def test_when_one_fails_in_a_held_pool_the_others_come_to_their_end_and_nobody_serves(tmp_path: Path) -> None:
    run = rehearse(tmp_path, web(), faults=FAILS, arguments=["-e", "mailops_exchange_set_failure=hold"])
    assert run.status == 2
    assert run.record["outcome"] == "stopped"
    assert run.referee["violations"] == []
    assert steps(run, "verify_host").keys() == {"fe1"}
    assert steps(run, "join_rotation") == {}
    assert "mbx1" not in steps(run, "install_update")
    held = [problem["what"] for problem in run.record["problems"] if problem["host"] == "fe1"]
    assert "was kept out of the pool web because of fe2" in held[0]
    assert "serve_with_updated" in held[0]


def test_the_next_update_is_not_begun_when_one_has_failed_at_the_one_before(tmp_path: Path) -> None:
    estate = web(update=["exchange2003-sp2", "exchange2003-kb912442"])
    run = rehearse(tmp_path, estate, faults=FAILS)
    assert run.status == 2
    assert run.record["outcome"] == "stopped"
    assert run.referee["violations"] == []
    assert run.referee["installations"] == {"fe1": 1, "fe2": 1}
    what = {problem["host"]: problem["what"] for problem in run.record["problems"]}
    assert "exchange2003-kb912442 was not started on fe1, because of fe2" in what["fe1"]


def test_after_the_window_a_set_is_not_begun_and_one_under_way_is_finished(tmp_path: Path) -> None:
    closed = ["-e", json.dumps({"mailops_exchange_stop_after": "2000-01-01 00:00"})]
    with serving(tmp_path, web()) as lab:
        left = lab.play("apply", *closed, record="left")
        assert [word for word in ("leave_rotation", "install_update") if steps(left, word)] == []
        tool = Path(sys.executable).parent / "ansible"
        command = [str(tool), "-i", str(lab.inventory), "fe1", "-m", "mailops.exchange.nlb_node", "-a", "state=out"]
        subprocess.run(command, cwd=ROOT, check=True, timeout=LIMIT, capture_output=True)
        finished = lab.play("apply", *closed, record="finished")
    assert steps(finished, "install_update").keys() == {"fe1", "fe2"}
    assert steps(finished, "join_rotation").keys() == {"fe1", "fe2"}
    assert steps(finished, "leave_rotation").keys() == {"fe2"}


def test_updated_front_ends_return_to_service_beside_a_failed_one(tmp_path: Path) -> None:
    run = rehearse(tmp_path, web(), faults=FAILS)
    assert run.status == 2
    assert run.record["outcome"] == "stopped"
    assert run.referee["violations"] == []
    assert steps(run, "join_rotation").keys() == {"fe1"}
    assert "mbx1" not in steps(run, "install_update")


def test_when_one_cannot_leave_nobody_is_updated_and_the_others_join_again(tmp_path: Path) -> None:
    tasks = tmp_path / "leave.yml"
    lab = ESTATES.parent / "hooks" / "balancer_leave.yml"
    tasks.write_text(
        "- ansible.builtin.fail: {msg: The balancer refused.}\n"
        "  when: inventory_hostname == 'fe2'\n"
        f"- ansible.builtin.include_tasks: {lab}\n",
        encoding="utf-8",
    )
    run = rehearse(tmp_path, web("hardware"), arguments=["-e", f"mailops_exchange_rotation_leave_tasks={tasks}"])
    assert run.status == 2
    assert run.record["outcome"] == "stopped"
    assert run.referee["violations"] == []
    assert steps(run, "install_update") == {}
    assert run.referee["installations"] == {}
    assert run.referee["sets"] == {"web": {"seconds": 0, "times": 0}}

    puts = [e["call"] for e in run.changing if e["host"] == "balancer" and "members/fe1" in e["call"]]
    assert ['"out"' in puts[0], '"in"' in puts[-1]] == [True, True]
    what = {problem["host"]: problem["what"] for problem in run.record["problems"]}
    assert "The balancer refused." in what["fe2"]
    assert "because fe2 cannot be taken out of it" in what["fe1"]


MOMENTS = {
    "copying the package": at_command("fe2", "copy /z"),
    "leaving the pool": at_command("fe2", "wlbs drainstop"),
    "during setup": during_setup,
    "joining the pool": at_command("fe1", "wlbs start"),
}


@pytest.mark.explore(release=["leaving the pool"])
@pytest.mark.parametrize("moment", MOMENTS)
def test_a_run_that_was_killed_is_finished_by_the_next(tmp_path: Path, moment: str) -> None:
    run = quick_rehearsal.rehearse(tmp_path, web(), at=MOMENTS[moment], do="kill")
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    assert run.referee["installations"] == {"fe1": 1, "fe2": 1, "mbx1": 1}
    assert all(run.referee["final"][name]["service_pack"] == 2 for name in ("fe1", "fe2", "mbx1"))
    assert run.referee["sets"]["web"]["times"] == 1


def test_a_host_that_crashes_in_its_update_does_not_come_back_before_users(tmp_path: Path) -> None:
    run = rehearse(tmp_path, web(), faults=[{"host": "fe2", "on": "install", "do": "crash"}])
    assert run.status == 2
    assert run.record["outcome"] == "stopped"
    assert run.referee["violations"] == []
    assert steps(run, "join_rotation").keys() == {"fe1"}
