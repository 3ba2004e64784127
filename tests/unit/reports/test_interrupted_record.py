# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After an interruption, the record has the step that was cut off, and the checks on which the change began."""

import json
import re
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.open_prompt import OpenPrompt
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.interruption import interruption_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.saved_records import read_record
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld

CLEAN = {"id": "quorum", "title": "Quorum", "host": "", "result": "passed", "observed": "All members vote"}
ALARMING = {**CLEAN, "result": "warning", "observed": "The cluster loses quorum"}


def at(minute: int) -> str:
    return f"2026-12-26T20:{minute:02}:00.000Z"


@pytest.fixture(scope="module")
def plan() -> dict[str, Any]:
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12", "DB02": "21"}))
    return world.plan()


@pytest.fixture
def installation(plan: dict[str, Any]) -> dict[str, Any]:
    return next(step for step in plan["steps"] if step["step"] == "install_update")


def run_until(plan: dict[str, Any], index: int) -> Record:
    """Return a run that has taken the steps before one, each in a minute."""
    record = Record(at(0), run_id="first")
    record.preflight_checked([CLEAN])
    record.plan_made(plan)
    for host in plan["turns"]:
        record.host_seen(host, {"product": "se", "build": "1"})
    for step in plan["steps"][:index]:
        times = {"started": at(step["index"]), "ended": at(step["index"] + 1)}
        record.step_done(step["host"], {"step": step, "changed": True, "after": step["after"], **times}, at(0))
    return record


def interrupted(plan: dict[str, Any], installation: dict[str, Any]) -> Record:
    record = run_until(plan, installation["index"])
    record.task_begun(installation["host"], at(10), installs=True)
    record.cut_off(at(30))
    return record


def page_after_rerun(plan: dict[str, Any], first: Record, checks: list[Any], *, is_refused: bool = False) -> str:
    saved = read_record(json.loads(json.dumps(first.to_dict())), "record")
    record = Record(at(40), run_id="rerun", earlier=lambda: [saved])
    record.updates_specified(plan["update"])
    record.preflight_checked(checks)
    for host in plan["turns"]:
        record.host_seen(host, {"product": "se", "build": "2"})
    if is_refused:
        record.task_failed("", "A check has failed.", refusal=True)
    else:
        record.plan_made(plan | {"resumes": True, "digest": "b" * 64, "steps": []})
    record.run_finished(at(50))
    return render(record.to_dict())


def unfolded(page: str) -> str:
    return re.sub(r"(?s)<details>.*?</details>", "", page)


def test_an_interrupted_installation_is_recorded_with_its_times(plan: Any, installation: Any) -> None:
    (step,) = interrupted(plan, installation).to_dict()["unfinished_steps"]
    assert step["words"] == installation["words"]
    assert (step["started"], step["ended"]) == (at(10), at(30))


def test_the_page_of_the_rerun_has_it_as_a_step_and_as_a_bar(plan: Any, installation: Any) -> None:
    page = page_after_rerun(plan, interrupted(plan, installation), [CLEAN])
    assert f'<td class="what">{installation["words"]}' in page
    assert f"{installation['words']} (at least 20 min, no result)" in page


def test_a_killed_run_has_saved_the_step_that_was_next(plan: Any, installation: Any) -> None:
    page = page_after_rerun(plan, run_until(plan, installation["index"]), [CLEAN])
    assert f"{installation['words']} (unknown, no result)" in page


def test_an_installation_after_a_skipped_step_is_the_interrupted_one(plan: Any, installation: Any) -> None:
    changed = json.loads(json.dumps(plan))
    for step in changed["turns"][installation["host"]]["steps"]:
        step["unpredictable"] = step["index"] == installation["index"] - 1
    record = run_until(changed, installation["index"] - 1)
    record.task_begun(installation["host"], at(10), installs=True)
    assert [step["step"] for step in record.to_dict()["unfinished_steps"]] == ["install_update"]


def test_no_step_is_unfinished_before_the_first_server_or_after_the_last(plan: Any) -> None:
    for index in (0, len(plan["steps"])):
        record = run_until(plan, index)
        record.cut_off(at(50))
        assert record.to_dict()["unfinished_steps"] == []


@pytest.mark.parametrize("has_ended", [False, True])
def test_no_step_follows_a_failure(plan: Any, installation: Any, has_ended: bool) -> None:
    record = run_until(plan, installation["index"])
    record.task_failed(installation["host"], "A hook has failed.")
    if has_ended:
        record.run_finished(at(30))
    assert record.to_dict()["unfinished_steps"] == []


def test_the_page_shows_the_checks_and_the_digest_on_which_the_change_began(plan: Any, installation: Any) -> None:
    page = page_after_rerun(plan, interrupted(plan, installation), [ALARMING])
    assert plan["digest"] in page.partition("</header>")[0]
    assert CLEAN["observed"] in unfolded(page)
    assert ALARMING["observed"] not in unfolded(page)
    assert ALARMING["observed"] in page


def test_an_override_of_the_rerun_is_not_folded_away(plan: Any, installation: Any) -> None:
    overridden = {**ALARMING, "result": "failed", "overridden": "Ticket 7"}
    assert "overridden: Ticket 7" in unfolded(page_after_rerun(plan, interrupted(plan, installation), [overridden]))


def test_the_checks_that_refuse_a_rerun_are_not_folded_away(plan: Any, installation: Any) -> None:
    page = page_after_rerun(plan, interrupted(plan, installation), [{**ALARMING, "result": "failed"}], is_refused=True)
    assert CLEAN["observed"] in unfolded(page)
    assert ALARMING["observed"] in unfolded(page)


@pytest.mark.parametrize("busy", ["nobody", "the server", "another member"])
def test_only_a_step_that_may_have_begun_causes_doubt(plan: Any, busy: str) -> None:
    move = next(step for step in plan["steps"] if step["step"] == "move_database")
    (other,) = plan["turns"].keys() - {move["host"]}
    record = run_until(plan, move["index"])
    record.cut_off(at(30), in_a_step={"nobody": [], "the server": [move["host"]], "another member": [other]}[busy])
    made = record.to_dict()

    assert any("not_known" in database for database in made["databases"].values()) is (busy != "nobody")
    assert interruption_lines(made)[-1].startswith("  Mail is available" if busy == "nobody" else "  Mail may be")


def test_an_open_prompt_is_named_beside_another_problem(plan: Any, installation: Any) -> None:
    record = run_until(plan, installation["index"])
    record.task_failed("other", "A hook has failed.")
    record.cut_off(at(30), in_a_step=[], prompts=[OpenPrompt("ex1", "an operator at EX1 to run Setup", False)])
    assert [problem["what"] for problem in record.to_dict()["problems"]] == [
        "A hook has failed.",
        "The run was interrupted while it waited for an operator at EX1 to run Setup.",
    ]
