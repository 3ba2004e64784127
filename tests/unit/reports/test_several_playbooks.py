"""Each playbook of the collection has its own change record and summary, also if one command runs several."""

import json
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import playbook_starts
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks.unreachable_tasks import WATCH
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.interruption import interruption_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.tests.unit.reports.callback_events import PLAN, Command


@pytest.fixture
def command(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Command:
    monkeypatch.setattr(playbook_starts, "_first_lines", {})
    monkeypatch.setattr(WATCH, "active", False)
    return Command(tmp_path)


@pytest.mark.ci
def test_imported_playbooks_have_a_record_and_a_summary_each(command: Command) -> None:
    command.playbook("apply", "check", check=True)
    command.playbook("apply", "first")
    command.playbook("apply", "second")
    command.playbook("verify", "later", steps=False, check=True)
    records = command.end()
    assert command.headings == ["check: planned", "first: done", "second: done", "later: planned"]
    assert [len(records[name]["steps"]) for name in ("first", "second")] == [len(PLAN["steps"])] * 2
    assert records["second"]["page"].name == "record.html"
    assert records["later"]["page"].name == "checked.html"
    named = [line.split()[-1] for line in command.said if line.lstrip().startswith("Record:")]
    assert named == [str(records[name]["page"]) for name in ("check", "first", "second", "later")]


def test_a_second_playbook_on_the_command_line_repeats_no_summary(command: Command) -> None:
    command.playbook("apply", "first")
    before = command.end()["first"]
    command.callback.v2_playbook_on_start(None)
    command.playbook("plan", "later", steps=False, check=True)
    assert command.end()["first"] == before
    assert command.headings == ["first: done", "later: planned"]


def test_a_failure_in_a_later_play_of_the_site_is_not_in_the_record(command: Command, tmp_path: Path) -> None:
    command.playbook("apply", "first")
    command.play(tmp_path / "site.yml", 3)
    assert json.loads((tmp_path / "record.json").read_text(encoding="utf-8"))["outcome"] == "done"
    command.task("n1", failed=True, msg="The web server is down")
    assert command.end("n1")["first"]["problems"] == []


def test_the_record_includes_the_plays_between_the_start_and_the_finish(command: Command, tmp_path: Path) -> None:
    command.play(playbook_starts.START, 7, own_play=True)
    command.task("n1", "rolling_plan", plan={**PLAN, "digest": "own", "title": "own"})
    command.play(tmp_path / "site.yml", 3)
    for step in PLAN["steps"]:
        command.task(step["host"], step=step, changed=True)
    command.play(playbook_starts.FINISH, 5)
    command.play(tmp_path / "site.yml", 9)
    command.task("n1", failed=True, msg="The web server is down")
    record = command.end("n1")["own"]
    assert record["outcome"] == "done"
    assert len(record["steps"]) == len(PLAN["steps"])
    assert record["problems"] == []


@pytest.mark.ci
@pytest.mark.parametrize(("failed", "outcome"), [((), "done"), (("n1",), "stopped")])
def test_a_failure_in_the_last_play_counts_unless_it_was_rescued(
    command: Command, failed: tuple[str, ...], outcome: str
) -> None:
    command.playbook("apply", "first")
    command.task("n1", failed=True, msg="It broke")
    command.playbook("apply", "second")
    records = command.end(*failed)
    assert records["first"]["outcome"] == outcome
    assert records["second"]["outcome"] == "done"


@pytest.mark.parametrize(("at_work", "continues"), [(set(), False), ({"n2"}, True), (None, True)])
def test_only_a_running_step_is_said_to_continue(at_work: set[str] | None, continues: bool) -> None:
    record = Record("2026-12-26T20:00:00.000Z")
    record.plan_made(PLAN)
    record.step_done("n2", {"step": PLAN["turns"]["n2"]["steps"][0]}, record.start_time)
    lines = interruption_lines(record.to_dict(), at_work)
    assert any("continues on the server" in line for line in lines) is continues


def test_a_result_that_only_resembles_facts_does_not_disturb_the_record(tmp_path: Path) -> None:
    command = Command(tmp_path)
    command.play(tmp_path / "site.yml", 1)
    command.task("n1", "host_info", maintenance="tonight", exchange={"product": "2003", "hotfixes": "KB1"})
    command.task("n2", "host_info", maintenance={"offline": True}, exchange={"product": "2003"})
    record = command.callback._record.to_dict()
    assert list(record["hosts"]) == ["n2"]
    assert list(record["out_of_service"]) == ["n2"]


def test_a_run_that_is_stopped_while_it_reads_the_servers_says_how_to_continue(
    command: Command, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("sys.argv", ["ansible-playbook", "mailops.exchange.apply"])
    command.play(playbook_starts.START, 7)
    command.task("n1")
    command.callback._early_end.by_signal = True
    command.callback._end_early()
    assert command.said[-1] == "To continue, rerun:\n  ansible-playbook mailops.exchange.apply"
