# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A setting beside the play with a topology's role counts, or the run is refused before a server leaves service."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    FAILED,
    OCTOBER,
    bench_with_short_setups,
    installations,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import left_behind, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import hooks, printed
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import LONG_FORM
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import (
    DAG,
    FINISH,
    PLAY,
    START,
    assert_updated,
    own_output,
    problems,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

OVER = {"mailops_exchange_stop_after": "2020-01-01 00:00"}


def with_variables(folder: Path, on_import: dict[str, Any], in_play: dict[str, Any]) -> Path:
    return write(folder, "own.yml", [{**START, "vars": on_import}, {**PLAY, "vars": in_play}, FINISH])


@pytest.mark.parametrize(
    ("on_import", "in_play", "check", "words", "before_pre_tasks"),
    [
        ({}, OVER, False, "stop_after is '2020-01-01 00:00' (", True),
        ({}, {"mailops_exchange_stop_after": "{{ '04:00' }}"}, True, "stop_after is '04:00' (", False),
        (
            {"mailops_exchange_update": [OCTOBER], "mailops_exchange_copies_left": 1},
            {},
            False,
            "copies_left is not set",
            False,
        ),
        ({}, {"mailops_exchange_stop_afer": "04:00"}, True, "mailops_exchange_stop_after", False),
    ],
    ids=["window in the play", "template in check mode", "on the import", "misspelt"],
)
def test_a_setting_that_would_not_count_is_refused(
    tmp_path: Path, on_import: dict[str, Any], in_play: dict[str, Any], check: bool, words: str, before_pre_tasks: bool
) -> None:
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(with_variables(tmp_path, on_import, in_play), check=check)
        assert run.status == FAILED
        assert installations(lab) == {}
        assert unavailable(lab) == []
        assert problems(run).count(words) == 1, problems(run)
        assert own_output(run) == ([] if before_pre_tasks else ["m2 is next."])
        assert [file for file in left_behind(lab) if file.endswith("run.json")] == []


def test_a_last_hook_that_would_not_reach_finish_run_is_refused(tmp_path: Path) -> None:
    always = hooks(tmp_path, "always")
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(with_variables(tmp_path, always, always), check=True)
        assert run.status == FAILED, problems(run)
        assert "hooks.always is not set in finish_run" in problems(run), problems(run)


def test_settings_that_count_where_they_are_go_on_working(tmp_path: Path) -> None:
    in_play = hooks(tmp_path, "after_turn") | {
        "mailops_exchange_update": OCTOBER,
        "mailops_exchange_web_failure": "continue",
    }
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(with_variables(tmp_path, {"mailops_exchange_lanes": 1}, in_play))
        assert_updated(lab, run, DAG)
        assert printed(run) == ["after_turn", "after_turn"]


@pytest.mark.parametrize("shared", [True, False])
def test_the_plays_of_the_long_form_have_to_share_their_vars_files(tmp_path: Path, shared: bool) -> None:
    plays = yaml.safe_load(LONG_FORM)
    file = write(tmp_path, "settings.yml", {"mailops_exchange_databases_home": "found"})
    for play in plays if shared else plays[1:2]:
        play["vars_files"] = [str(file)]
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(write(tmp_path, "own.yml", plays), check=True)
        assert (run.status, "databases_home is 'found'" in problems(run)) == ((0, False) if shared else (FAILED, True))


def test_the_update_on_the_import_counts_for_all_three_parts(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, DAG) as lab:
        del lab._inventory["all"]["children"]["exchange_servers"]["vars"]["mailops_exchange_update"]
        assert_updated(lab, lab.run(with_variables(tmp_path, {"mailops_exchange_update": OCTOBER}, {})), DAG)
