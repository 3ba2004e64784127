# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The records of earlier releases are read whole, and in today's form. The files are frozen."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.folder import RecordFolder
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.saved_records import OLD_RECORD, read_record
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task


def load(name: str) -> Any:
    return json.loads((Path(__file__).parent / name).read_text(encoding="utf-8"))


FIRST_FORMAT = load("../../lab/first_format/record.json")
KILLED_1_3, RELAUNCHED_1_3 = load("records_of_1.3.0.json")
RELEASE_1_11 = load("record_of_1.11.0.json")
RELEASE_1_14 = load("record_of_1.14.0.json")
"""The rerun of a killed update, which could not reach its server."""
FROZEN = {
    "first format": FIRST_FORMAT,
    "1.3.0": KILLED_1_3,
    "1.3.0, relaunched": RELAUNCHED_1_3,
    "1.11.0": RELEASE_1_11,
    "1.14.0": RELEASE_1_14,
    "2.0.0": load("record_of_2.0.0.json"),
}


def values(data: Any, path: str = "") -> dict[str, Any]:
    """Return the single values in JSON by their paths."""
    if not isinstance(data, dict | list):
        return {path: data}
    items = data.items() if isinstance(data, dict) else enumerate(data)
    return {place: value for key, item in items for place, value in values(item, f"{path}/{key}").items()}


@pytest.mark.parametrize("release", FROZEN)
def test_no_value_is_lost(release: str) -> None:
    record: Any = read_record(FROZEN[release], "record")
    assert [describe_task(task) for task in record["follow_ups"]] == FROZEN[release]["due"]
    if "follow_ups" not in FROZEN[release]:
        record["observed"]["lasting_tasks"] = [describe_task(task) for task in record["observed"]["lasting_tasks"]]
    assert values(FROZEN[release]).items() <= values(record).items()


@pytest.mark.parametrize("release", FROZEN)
def test_a_converted_record_is_not_converted_again(release: str) -> None:
    record = read_record(FROZEN[release], "record")
    assert read_record(json.loads(json.dumps(record)), "record") == record


@pytest.mark.parametrize("release", FROZEN)
def test_its_page_can_be_made(release: str) -> None:
    record = read_record(FROZEN[release], "record")
    record["earlier_runs"] = [read_record(run, "earlier_runs") for run in record["earlier_runs"]]
    assert record["digest"] in render(record)


def test_follow_up_tasks_get_their_values_wherever_a_record_has_them() -> None:
    record = read_record(RELEASE_1_14, "record")
    first_run = read_record(record["earlier_runs"][0], "earlier_runs")
    assert [task["servers"] for task in record["follow_ups"] if task.get("topic") == "backup"] == [["ex2"]]
    assert record["this_run"]["follow_ups"][0] == {
        "servers": ["ex1"],
        "text": "Check whether a restart is still pending.",
    }
    assert first_run["observed"]["lasting_tasks"] == [{"servers": ["ex2"], "text": "Run HealthChecker.ps1."}]


def test_the_backup_of_a_virtual_server_keeps_its_nodes() -> None:
    (task,) = read_record(FIRST_FORMAT, "record")["follow_ups"]
    assert (task["servers"], task["nodes"], task["topic"]) == (["mail/EVS1"], "n1, n2", "backup")


def test_a_problem_gets_its_cause() -> None:
    assert [problem["cause"] for problem in read_record(RELEASE_1_14, "record")["problems"]] == ["timed out."]


def test_lost_mail_is_dated_to_the_end_of_its_run() -> None:
    lost_mail = read_record(RELEASE_1_11, "record")["observed"]["lost_mail"]
    assert lost_mail == {"n1": {"since": RELEASE_1_11["ended"], "was_found": False}}


def test_states_and_lost_mail_follow_from_the_older_keys() -> None:
    old_keys = {"out_of_service": {"ex1": "2026-12-26T20:03:00.000Z"}, "without_mail": {"ex2": "MSExchangeIS"}}
    record = read_record({**KILLED_1_3, **old_keys}, "record")
    assert record["server_states"] == {"ex1": "interrupted", "ex2": "not_recovered"}
    assert record["no_mail"] == {"ex2": "not running or not mounted: MSExchangeIS"}


@pytest.mark.parametrize("stored_again", [{}, {"observed": None}], ids=["as written", "as a later release has kept it"])
def test_a_run_without_observations_has_what_its_other_keys_show(stored_again: dict[str, Any]) -> None:
    killed = read_record({**KILLED_1_3, **stored_again}, "record")["observed"]
    assert killed["until"] == KILLED_1_3["steps"][-1]["ended"]
    assert killed["servers"]["ex2"]["undated_seconds"] == 300
    assert killed["not_known"] == OLD_RECORD


def test_a_rerun_without_its_first_run_lacks_the_time_before_it() -> None:
    rerun = {**KILLED_1_3, "plan": {**KILLED_1_3["plan"], "resumes": True}}
    assert read_record(rerun, "record")["missing_before"] == KILLED_1_3["started"]
    assert read_record(KILLED_1_3, "record")["missing_before"] is None


@pytest.mark.parametrize("damage", [{}, {"hosts": "all"}], ids=["whole", "damaged"])
def test_an_update_that_shows_its_changes_only_in_its_steps_keeps_its_name(tmp_path: Path, damage: Any) -> None:
    text = json.dumps({**FIRST_FORMAT, **damage})
    (tmp_path / "record.json").write_text(text, encoding="utf-8")
    RecordFolder(str(tmp_path)).write({"record.json": "{}"}, changed=False)
    assert (tmp_path / "record.json").read_text(encoding="utf-8") == text
    assert (tmp_path / "checked.json").exists()


def test_the_virtual_servers_that_were_not_upgraded_are_read_from_their_sentence() -> None:
    line = (
        "Not upgraded, with unchanged databases: C1/EVS1, C1/EVS 2. Their backups from before this run are still"
        " valid. Keep them for a rollback."
    )
    assert read_record({**RELEASE_1_14, "rollback": [line]}, "record")["not_upgraded"] == ["C1/EVS1", "C1/EVS 2"]
    assert read_record(RELEASE_1_14, "record")["not_upgraded"] == []
