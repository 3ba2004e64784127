# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run ends right whatever its operator does: the advice leads to an end, and `done` is true."""

import copy
import re
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.exchange.operator_prompt import NOTE
from ansible_collections.mailops.exchange.lab.exchange.operator_setup import Habit
from ansible_collections.mailops.exchange.tests.lab.operator.estates import ESTATES
from ansible_collections.mailops.exchange.tests.lab.operator.table import ROWS, Situation
from ansible_collections.mailops.exchange.tests.lab.operator.window import Window, window
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import files_of_attempts

CI = [
    "restarts_first-2003-watched",
    "answers_yes-2003_hotfix-watched",
    "cancels_and_tries_again-2003_hotfix-watched",
]
RELEASE = [
    "follows_the_prompt-5.5_hotfix-killed",
    "follows_the_prompt-2000_hotfix-watched",
    "follows_the_prompt-se_edge-watched",
    "follows_the_prompt-se_tools-watched",
    "has_no_cd-cumulative-watched",
    "restarts_first-se-killed",
    "restarts_first-se_edge-watched",
    "restarts_first-2003_cluster-killed",
    "restarts_each_node_first-5.5_cluster_hotfix-watched",
    "restarts_each_node_first-2000_cluster-watched",
    "restarts_each_node_first-2003_cluster_hotfix-watched",
    "restarts_twice-2003_cluster-watched",
    "restarts_the_active_node_first-5.5_cluster-watched",
    "restarts_the_passive_node_first-5.5_cluster-watched",
    "answers_yes-5.5_cluster-watched",
    "other_store_still_upgrades-2000_two_servers-watched",
    "answers_yes-2000_cluster-watched",
    "clock_is_corrected_during_a_job-2000-watched",
    "clock_is_corrected_during_a_job-se-watched",
    "leaves-5.5-watched",
    "logs_off_during_the_repeat-2003-watched",
    "runs_wrong_package-2003_hotfix-watched",
    "comes_late-2003_pool-watched",
    "other_server_first-se_dag-watched",
    "passive_node_first-5.5_cluster-watched",
    "both_servers_at_once-2003_two_servers-watched",
    "other_server_fails-2003_cluster-watched",
    "other_server_dies-2003_two_servers-watched",
    "runs_later_update-se-watched",
    "overlooks_the_mark-se-watched",
    "half_installs-se-watched",
    "crashes_behind_the_version-2000-watched",
    "crashes_behind_the_version-2003-killed",
    "dies_unreported-2003-watched",
    "repeats-5.5-watched",
    "logs_off-cumulative-watched",
    "other_member_first-2003_two_servers-killed",
]
#: These rows run on Ansible's own executor, and the others on its faster imitation.
ON_ANSIBLE = ["restarts_first-2003-watched", "runs_later_update-se-watched", "leaves-5.5-watched"]


def test_the_release_check_has_each_habit_and_estate() -> None:
    rows = [ROWS[name] for name in (*CI, *RELEASE)]
    assert {habit for situation, _estate, _killed in rows for habit in situation.habits.split()} == set(Habit)
    assert {estate for _situation, estate, _killed in rows} == {estate for _situation, estate, _killed in ROWS.values()}


@pytest.mark.explore(ci=CI, release=RELEASE)
@pytest.mark.parametrize("row", ROWS)
def test_the_window_ends_right(row: str, tmp_path: Path) -> None:
    situation, name, is_killed = ROWS[row]
    estate = copy.deepcopy(ESTATES[name])
    for host in estate["hosts"].values():
        host["setup"]["events"] = situation.writes_events
    operator = {
        "habits": situation.habits.split(),
        "habits_at_calls": list(situation.calls) or [2 if situation.is_repeat else 1],
        "has_cd": situation.has_cd,
    }
    with window(tmp_path, estate, method=situation.method, imitated=row not in ON_ANSIBLE, **operator) as played:
        if breach := situation.breaks.get(name):
            played.lab.may_break(*breach.rules, because=breach.because)
        if situation.is_repeat:
            played.fail_a_step()
        if situation.fault:
            prepare_fault(played, situation)
        if is_killed:
            played.kill_at_the_prompt()
            played.pass_minutes(240 if Habit.COMES_LATE in situation.habits else 60)
        *stopped, done = played.follow_the_advice()

        assert not played.world.journal.problems
        assert not any(fault.left for fault in played.world.faults.faults)
        assert_done_is_true(played, situation, done.last_lines)
        assert len(stopped) <= situation.stops
        for history in played.histories.values():
            assert history.setups <= situation.setups
            assert history.restarts_since_setup <= 1
            assert history.interrupted_stores == 0
        if situation.ran_in_vain and not is_killed:
            assert "Have an operator available" not in stopped[0].last_lines


def prepare_fault(played: Window, situation: Situation) -> None:
    if situation.method == "command":
        played.strike(played.world.hosts["ex1"], situation.fault)
    elif situation.strikes_other_server:
        played.at_the_prompt(lambda host: played.strike(played.other_server(host), situation.fault))
    else:
        played.at_the_prompt(lambda host: played.strike(host, situation.fault))


def assert_done_is_true(played: Window, situation: Situation, last_lines: str) -> None:
    assert played.unchanged_servers() == []
    for name in played.missing_restarts():
        assert situation.may_leave_the_restart, f"{name} has not restarted after Setup"
        assert re.search(rf"- {name}\b.*restart", last_lines), f"nothing says that {name} has to restart"
    # Windows starts some of its own services with a delay.
    played.pass_minutes(5)
    assert unavailable(played.lab) == []
    files = {file for host in played.world.hosts.values() for file in files_of_attempts(host)}
    assert files <= ({NOTE.lower()} if situation.leaves_the_call else set())
    if situation.is_uncalled:
        assert re.search(r"\\[\w ]*\.log|\\Logging\\", last_lines), "no follow-up task names the log"
    else:
        assert played.failed_servers() == []
