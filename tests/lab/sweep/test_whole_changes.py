# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole changes: the fixed sample of `make ci`, forks that alter no change, and faults that the oracle has to find."""

import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.sessions.direct_calls import DirectCalls
from ansible_collections.mailops.exchange.tests.sweep.changes.oracle import Clause
from ansible_collections.mailops.exchange.tests.sweep.changes.report import describe
from ansible_collections.mailops.exchange.tests.sweep.changes.space import read_change
from ansible_collections.mailops.exchange.tests.sweep.changes.stage import ChangeStage
from ansible_collections.mailops.exchange.tests.sweep.code_under_test import ROOT
from ansible_collections.mailops.exchange.tests.sweep.observations import Observations
from ansible_collections.mailops.exchange.tests.sweep.results import read_results
from ansible_collections.mailops.exchange.tests.sweep.stage import lab_with
from ansible_collections.mailops.exchange.tests.sweep.verdicts import Verdict, judge

Plant = Callable[[pytest.MonkeyPatch, Bench], None]
IGNORE_PAGES = {"mailops_exchange_web_failure": "continue"}


def play(name: str, folder: Path, plant: Callable[[Bench], None] = lambda lab: None) -> Observations:
    change = read_change(f"change/{name}")
    with lab_with(change.estate.described, folder) as lab:
        plant(lab)
        seen = ChangeStage(lab, [change]).play()
    print(describe(seen, judge(seen)))
    return seen


SAMPLE = (
    "dag2/night/hour/undelivered/update",
    "dag2-passive/window/week/tracking-off/pause",
    "2003-two/kill/hour/store/update",
    "se-two/pilot/week/restart/pause",
    "2003-pool/night/hour/web/update",
    "2003-hotfix/window/week/restart/pause",
    "55-cluster/window/hour/store/update",
    # The group fails over to the old node, and the rerun's preflight checks refuse before the planner can advise.
    "55-cluster/night/week/store/turn",
)


@pytest.mark.ci
@pytest.mark.parametrize("name", SAMPLE)
def test_a_whole_change_is_right(tmp_path: Path, name: str) -> None:
    assert judge(play(name, tmp_path)).verdict is Verdict.RIGHT


def test_a_sweep_of_changes_goes_on_where_it_has_stopped_and_a_fork_alters_no_change(tmp_path: Path) -> None:
    file = tmp_path / "results.jsonl"
    options = ["--topology", "2003-two", "--event", "restart", "net8", "--results", str(file)]
    texts = []
    for count in ("1", "4"):
        command = [sys.executable, str(ROOT / "tests/sweep/play.py"), *options, "--changes", count]
        done = subprocess.run(command, capture_output=True, text=True, timeout=1800, check=False)
        assert done.returncode == 0, done.stdout + done.stderr
        texts.append(file.read_text())
    assert texts[1].startswith(texts[0])
    assert texts[1].count("\n") == 4

    # The worker itself plays the last of its changes, and forks play those before it.
    forked = list(read_results(file).values())[1]
    (tmp_path / "alone").mkdir()
    assert play(forked["night"].removeprefix("change/"), tmp_path / "alone")["story"] == forked["story"]


# -- planted faults. They use only the names of settings and modules, so they hold however the checks are written.


def with_settings(patch: pytest.MonkeyPatch, lab: Bench, settings: dict[str, Any], *playbooks: str) -> None:
    """Let these playbooks behave as if they had other settings than the operator has given."""
    usual_run = lab.run

    def run(playbook: str, *, extra: dict[str, Any], **options: Any) -> Ended:
        return usual_run(playbook, extra=extra | (settings if playbook in playbooks else {}), **options)

    patch.setattr(lab, "run", run)


def after_each_run(patch: pytest.MonkeyPatch, lab: Bench, do: Callable[[str, Ended], None]) -> None:
    usual_run = lab.run

    def run(playbook: str, **options: Any) -> Ended:
        ended = usual_run(playbook, **options)
        do(playbook, ended)
        return ended

    patch.setattr(lab, "run", run)


def fail_module(patch: pytest.MonkeyPatch, module: str, when: Callable[[str], object]) -> None:
    """Let a module fail on each server for which ``when`` holds."""
    usual_do = DirectCalls.do

    def do(calls: DirectCalls, action: str, variables: Any, *others: Any) -> dict[str, Any]:
        if action.endswith(f".{module}") and when(variables["inventory_hostname"]):
            return {"failed": True, "changed": False, "msg": "A planted fault."}
        return usual_do(calls, action, variables, *others)

    patch.setattr(DirectCalls, "do", do)


def ignore_broken_pages(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    with_settings(patch, lab, IGNORE_PAGES, "apply", "ready", "verify")


def ignore_broken_pages_except_in_apply(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    with_settings(patch, lab, IGNORE_PAGES, "ready", "verify")


def ignore_the_window(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    with_settings(patch, lab, {"mailops_exchange_stop_after": "2101-01-01 00:00"}, "apply")


def leave_no_block(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    def lift(playbook: str, ended: Ended) -> None:
        for name in lab.world.hosts:
            server = administrator.server(lab, name)
            server.activation_policy, server.move_now = "Unrestricted", False

    after_each_run(patch, lab, lift)


def leave_a_block(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    after_each_run(patch, lab, lambda playbook, ended: setattr(administrator.server(lab, "ex2"), "move_now", True))


def blame_a_healthy_server_in_ready(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    def blame(playbook: str, ended: Ended) -> None:
        if playbook == "ready":
            ended.record["problems"].append({"host": "ex1", "what": "A planted fault.", "remedy": ""})

    after_each_run(patch, lab, blame)


def fail_a_check_beside_a_restricted_page(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    fail_module(patch, "health_check", lambda host: lab.world.estate["hosts"]["ex1"]["denied_pages"])


def install_nothing_after_a_failure(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    fail_module(patch, "update_install", lambda host: host == "ex2")


FAULTS: dict[Plant, tuple[str, set[Clause]]] = {
    ignore_broken_pages: ("dag2/window/hour/pages/pause", {Clause.SPREAD, Clause.FALSE_DONE, Clause.USERS_KEPT}),
    leave_no_block: ("dag2/night/hour/undelivered/update", {Clause.USERS_MOVED}),
    ignore_broken_pages_except_in_apply: ("se-two/window/hour/pages/pause", {Clause.READER_PASSES}),
    blame_a_healthy_server_in_ready: ("se-two/pilot/week/restart/pause", {Clause.READER_FAILS}),
    fail_a_check_beside_a_restricted_page: ("se-two/window/hour/denied/pause", {Clause.STOPPED}),
    leave_a_block: ("dag2-passive/night/hour/blind-copy/start", {Clause.BLOCKED}),
    ignore_the_window: ("se-two/window/hour/blind-copy/start", {Clause.LATE_OUTAGE}),
    install_nothing_after_a_failure: ("se-two/kill/hour/transport/update", {Clause.UNFINISHED}),
}
"""Each fault with a change that shows it, and the clauses that the change breaks."""


def test_each_clause_has_its_fault() -> None:
    assert set().union(*(clauses for _name, clauses in FAULTS.values())) == set(Clause) - {Clause.RAW_ERROR}


@pytest.mark.parametrize("plant", FAULTS, ids=lambda plant: plant.__name__)
def test_a_planted_fault_makes_its_change_wrong(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, plant: Plant) -> None:
    name, clauses = FAULTS[plant]
    seen = play(name, tmp_path, lambda lab: plant(monkeypatch, lab))

    assert seen["errors"] == []
    assert clauses <= {finding.clause for finding, excuse in judge(seen).causes.items() if not excuse}
