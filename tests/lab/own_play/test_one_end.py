# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failed run ends alike, whether the plays of apply end it, or one server in a user's play."""

import json
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import FAILED, bench_with_short_setups
from ansible_collections.mailops.exchange.tests.support.estates.ordinary_dags import with_limits
from ansible_collections.mailops.exchange.tests.support.faults.administrator import left_behind
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import hooks, printed
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import (
    TWO_DAGS,
    playbook,
    problems,
    setup_fails,
)

MEMBERS = ["mx1", "mx2", "mx3"]
SETS_DAG = "Set-DatabaseAvailabilityGroup"
LOCK = r"C:\Windows\mailops\roll\run.json"


@pytest.fixture(params=["apply", "own play"])
def command(request: pytest.FixtureRequest, tmp_path: Path) -> str | Path:
    return "apply" if request.param == "apply" else playbook(tmp_path, "exchange_dag")


def hosts_with(lab: Bench, file: str) -> list[str]:
    left = [path for path in left_behind(lab) if path.endswith(file)]
    return [host for host in sorted(lab.world.hosts) if any(path.startswith(host) for path in left)]


def switch_off(lab: Bench, host: str) -> None:
    lab.world.hosts[host].crash(comes_back=False)


def refuse_to_resume(lab: Bench, _host: str) -> None:
    lab.world.faults.load(
        [{"host": name, "on": f"answer {SETS_DAG}", "do": "refused", "times": 99} for name in MEMBERS]
    )


def take_over(lab: Bench, host: str) -> None:
    files = lab.world.hosts[host].files
    files.write(LOCK, json.dumps({**json.loads(files.read(LOCK)), "run": "theirs", "process": ""}).encode())


@pytest.mark.explore(release=["apply-a member is unreachable", "own play-no member can resume it"])
@pytest.mark.parametrize(
    ("mishap", "interval", "keeps_lock", "follow_ups"),
    [
        pytest.param(switch_off, 3600, True, 0, id="a member is unreachable"),
        pytest.param(refuse_to_resume, None, False, 1, id="no member can resume it"),
        pytest.param(take_over, None, True, 0, id="another run has a member"),
    ],
)
def test_the_paused_failback_after_a_failed_setup(
    tmp_path: Path,
    command: str | Path,
    mishap: Callable[[Bench, str], None],
    interval: int | None,
    keeps_lock: bool,
    follow_ups: int,
) -> None:
    """The mishap comes during the hook always, to the last of the members that were not updated."""
    waiting = list(MEMBERS)
    struck: list[str] = []

    def strike(_kill: Any) -> None:
        if not struck and any("ended always" in line for line in lab.said):
            struck.append(waiting[-1])
            with lab.world.clock.lock:
                mishap(lab, waiting[-1])

    with bench(with_limits(), tmp_path, faults=list(map(setup_fails, MEMBERS))) as lab:
        lab.world.observers.append(
            lambda kind, facts: kind == "installer_started" and waiting.remove(facts["host"].name)
        )
        run = lab.run(command, extra=hooks(tmp_path, "always"), between=strike)
        assert run.status == FAILED
        assert run.outcome == "stopped"
        assert printed(run) == ["always"]
        assert {problem["host"] for problem in run.record["problems"]} == {*MEMBERS} - {*waiting}, problems(run)
        assert next(iter(lab.lab.organizations.values())).dags["MAIL"].moves_home_every == interval
        assert hosts_with(lab, "run.json") == (struck if keeps_lock else [])
    assert sorted(run.record["standing"]["servers"]) == MEMBERS
    resume = f"{SETS_DAG} MAIL -PreferenceMoveFrequency 0.01:00:00 -SkipDagValidation"
    assert sum(task.endswith(resume) for task in run.record["due"]) == follow_ups


@pytest.mark.explore(release=["apply-fails", "own play-succeeds"])
@pytest.mark.parametrize(("refusals", "failing"), [(2, {"s1"}), (99, {"m1", "s1"})], ids=["succeeds", "fails"])
def test_the_last_try_of_a_failback_in_another_dag(
    tmp_path: Path, command: str | Path, refusals: int, failing: set[str]
) -> None:
    with bench_with_short_setups(tmp_path, TWO_DAGS, setup_fails("s1"), side_by_side=True) as lab:

        def refuse_the_failback(event: str, facts: dict[str, Any]) -> None:
            if event == "installer_started" and facts["host"].name == "m1":
                lab.world.faults.load([{"dag": "NORTH", "on": "move Staff", "do": "fail", "times": refusals}])

        lab.world.observers.append(refuse_the_failback)
        lab.may_miss("SOUTH/Sales", because="the DAG may fail it back by itself during the last checks")
        run = lab.run(command, extra=hooks(tmp_path, "always"))
        assert any("NORTH is not finished" in line for line in run.said)
        assert run.status == FAILED
        assert {problem["host"] for problem in run.record["problems"]} == failing
        assert ("Staff" in printed(run, "outcome")[0]) is ("m1" in failing)
        state_file = lab.world.hosts["m2"].files.read(r"C:\Windows\mailops\roll\server.json")
        assert (b'"group"' in state_file) is ("m1" in failing)
        assert hosts_with(lab, "run.json") == []
