# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The approved plan: its origin, its data about the gates, and its persistence."""

import json
import re
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.callback import change_record
from ansible_collections.mailops.exchange.plugins.callback.change_record import CallbackModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks.unreachable_tasks import WATCH
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.expected_outages import (
    expected_outages,
    outage_events,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.gate_summary import (
    describe_checks,
    summarise_gates,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan import rehearsal_report
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.approval_request import (
    _list_articles,
    request_approval,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import runbook
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.saved_plans import (
    approving_digests,
    describe_if_already_shown,
    find_approved,
    plan_files,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.rollback import rollback_of_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import parse_time, to_timestamp
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World, two_nodes
from ansible_collections.mailops.exchange.tests.unit.reports.callback_events import Command
from ansible_collections.mailops.exchange.tests.unit.reports.gate_rows import gate


@pytest.fixture
def write(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Return a function that saves a plan as a separate run would."""

    def run(plan: dict[str, Any], *, approved: bool = False, gates: Any = None, repeated: bool = False) -> None:
        callback = CallbackModule()
        monkeypatch.setattr(callback, "get_option", lambda name: str(tmp_path))
        callback._begin()
        callback._record.started_by(user="rossi", control_node="ctl1")
        callback._record.preflight_checked(gates, "2026-11-20T09:00:00.000Z")
        told = {"plan": plan, "schedule": make_schedule(plan, {}), "repeated": repeated}
        callback._write_plan(told, approved=approved)

    return run


def names(folder: Path) -> list[str]:
    return sorted(path.name.split("-")[0].split(".")[0] + path.suffix for path in folder.iterdir())


def test_the_plan_shows_the_approver_the_schedule_and_unverified_items() -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    schedule = make_schedule(plan, {})
    signed = [{"who": "A. Rossi", "when": "2026-11-20", "what": "Read them."}]
    gates = [gate("n1", statement=signed), gate("n2", statement=signed), gate("n1", "failed", title="Disk")]
    report = {"digest": plan["digest"], "ended": "2026-11-20T16:30:00.000Z", "outcome": "done", "nights": []}
    # The window ends after the first of two waves has begun.
    window = "2026-11-22 22:00+01:00", "2026-11-22 22:10+01:00", 600.0
    text = "\n".join(request_approval({**plan, "left_out": ["n3"]}, schedule, gates, report, window))
    first, last = plan["waves"]
    assert f"  Plan: {plan['digest']}\n  Servers: {first[0]}, {last[0]}\n  Excluded by a limit: n3" in text
    assert "Start: 2026-11-22 22:00+01:00\n" in text
    assert "other updates stay pending" in text
    assert "End: 2026-11-22 22:10+01:00. No server's update starts after that" in text
    assert f"left for the next window: {last[0]}." in text
    assert f"Rehearsal: {rehearsal_report.describe_last_rehearsal(report)}" in text
    assert "Not verified on the servers:\n  - Reached, confirmed by A. Rossi (n1, n2)" in text
    assert text.endswith("WILL NOT START: a preflight check failed: Disk (n1)")


def test_the_approver_reads_the_kb_articles_and_which_confirmations_are_standing() -> None:
    plan = make_plan(two_nodes().estate(), [{**SP2, "kb": "KB906669"}], {})
    schedule = make_schedule(plan, {})
    offered = [{"kb": "KB5126655", "title": "Cumulative Update (KB5126655)"}, {"kb": "KB5126001", "title": ".NET"}]
    windows = {"step": "install_update", "host": "n1", "object": "windows-updates", "articles": offered}
    lines = _list_articles({**plan, "steps": [*plan["steps"], windows]})
    assert lines[1:-1] == [
        "  - Cumulative Update (KB5126655) (n1)",
        "  - KB5126001: .NET (n1)",
        f"  - KB906669: {SP2['title']} (n1, n2)",
    ]
    assert "What it offers by then is installed" in lines[-1]
    standing = [gate("n1", statement=[{"who": "A. Rossi", "when": "", "what": "", "stored": "the inventory"}])]
    text = "\n".join(request_approval(plan, schedule, standing, {}, ("", "", 0.0)))
    assert lines[3] in text
    assert "by a standing confirmation in the inventory" in text


def test_the_approver_reads_the_downtime_and_what_cannot_be_undone() -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    schedule = make_schedule(plan, {})
    text = "\n".join(request_approval(plan, schedule, [], {}, ("", "", 0.0)))
    downtime = outage_events(expected_outages(plan, schedule))
    assert downtime
    assert all(each["words"] in text.partition("User downtime")[2] for each in downtime)
    assert SP2["title"] in text.partition("Cannot be undone: ")[2].partition("\n")[0]
    assert "Start: as soon as you approve" in text
    assert "WILL NOT START" not in text


def test_the_approver_reads_when_a_person_is_needed_and_whether_somebody_is_called() -> None:
    def request(method: str, hooks: list[str]) -> str:
        plan = make_plan(two_nodes().estate(), [SP2], {"upgrade_method": method, "setup_method": "command"})
        return "\n".join(request_approval({**plan, "hooks": hooks}, make_schedule(plan, {}), [], {}, ("", "", 0.0)))

    text = request("operator", ["before_run"])
    assert re.search(r"A PERSON IS NEEDED.*\n  - \d:\d\d  .*Upgrade Exchange Virtual Server", text)
    assert "NOBODY IS CALLED" in text
    assert "NOBODY IS CALLED" not in request("operator", ["attention"])
    assert "manual step" not in request("command", [])


def test_only_an_update_that_an_operator_installs_is_a_manual_step() -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {"upgrade_method": "command", "setup_method": "operator"})
    assert len(make_schedule(plan, {})["persons"]) == 2
    for step in plan["steps"]:
        step["by_hand"] = False
    assert make_schedule(plan, {})["persons"] == []


def test_the_approver_reads_that_a_late_approval_starts_an_update_without_an_end() -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    lines = request_approval(plan, make_schedule(plan, {}), [], {}, ("2026-11-22 22:00+01:00", "", 0.0))
    assert any("However late you approve, the update starts immediately" in line for line in lines)


def test_no_answer_of_a_survey_adds_a_line_for_the_approver() -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    forged = "x\nTO BE APPROVED\r\x1b[2J\u2028\u202e"
    gates = [gate("n1", statement=[{"who": forged}]), gate("n2", "failed", overridden=forged)]
    lines = request_approval({**plan, "title": forged}, make_schedule(plan, {}), gates, {}, (forged, forged, 0.0))
    assert lines
    assert all(line.isprintable() for line in lines)


def test_the_plan_names_its_author_and_the_preflight_results(tmp_path: Path, write: Any) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    write(plan, gates=[gate("n1"), gate("n2", "failed", overridden="the driver is known", observed="slow")])
    made = json.loads((tmp_path / "plan.json").read_text())
    assert made["user"] == "rossi"
    assert made["control_node"] == "ctl1"
    assert made["gates"]["verdict"] == "open"
    for name in ("plan.md", "plan.html"):
        text = (tmp_path / name).read_text()
        assert "rossi on ctl1" in text
        assert "passed (1 OK, 1 overridden)" in text
        assert "checked 20 November 2026, 09:00 UTC" in text
        assert "the driver is known" in text


@pytest.mark.parametrize(("title", "found"), [(SP2["title"], True), ("The update of last month", False)])
def test_the_plan_has_the_verdict_of_the_preflight_run_before_it(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, title: str, found: bool
) -> None:
    """The record of that run has the update as it was specified, and the plan has the keys of the catalogue."""
    plan = make_plan(two_nodes().estate(), [SP2], {})
    gates = [gate(host, id="backup_databases", observed="backed up last night") for host in ("n1", "n2")]
    record = {"update": "newest", "title": title, "gates": gates, "ended": "2026-11-20T09:00:00.000Z"}
    (tmp_path / "record.json").write_text(json.dumps(record))
    callback = CallbackModule()
    monkeypatch.setattr(callback, "get_option", lambda name: str(tmp_path))
    callback._begin()
    callback._playbook.requested_updates = ["newest"]
    callback._write_plan({"plan": plan, "schedule": make_schedule(plan, {}), "rollback": rollback_of_plan(plan, [])})
    page = (tmp_path / "plan.html").read_text()
    assert ["passed (1 OK)" in page, "backed up last night" in page] == [found, found]
    assert ["not run yet" in page, "not checked yet" in page] == [not found, not found]


@pytest.mark.parametrize(
    ("result", "days", "follows"),
    [("passed", 1, "dress_rehearsal"), ("passed", 30, "preflight"), ("failed", 1, "preflight"), (None, 1, "preflight")],
)
def test_plan_ends_with_its_page_and_with_what_the_checks_allow(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, result: str | None, days: int, follows: str
) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    checks = [gate(host, result) for host in ("n1", "n2") if result]
    record = {
        "update": plan["update"],
        "gates": checks,
        "ended": to_timestamp(datetime.now(UTC) - timedelta(days=days)),
    }
    (tmp_path / "checked.json").write_text(json.dumps(record))
    monkeypatch.setattr(sys, "argv", ["ansible-playbook", "mailops.exchange.plan"])
    monkeypatch.setattr(WATCH, "active", False)
    command = Command(tmp_path)
    monkeypatch.setattr(command.callback, "get_option", {"directory": str(tmp_path), "next_command": True}.get)
    command.callback._record.invocation.playbook = "plan"
    command.task("n1", "rolling_plan", plan=plan, schedule=make_schedule(plan, {}), check_mode=True)
    command.callback.v2_playbook_on_stats(SimpleNamespace(failures={}, dark={}, processed={}))
    assert f"Plan: {tmp_path / 'plan.html'}" in " ".join(" ".join(command.said).split())
    assert command.said[-1].endswith(f"mailops.exchange.{follows}")


def test_an_approved_plan_is_not_rewritten(tmp_path: Path, write: Any) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    write(plan)
    before = {path.name: path.read_bytes() for path in tmp_path.iterdir()}
    write(plan, approved=True, gates=[gate("n1")])
    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == before
    # Without an approval, the plan gets the newest results of the gates.
    write(plan, gates=[gate("n1")])
    assert names(tmp_path) == ["plan.html", "plan.json", "plan.md"]
    assert "passed (1 OK)" in (tmp_path / "plan.md").read_text()


def test_another_plan_leaves_the_earlier_one_under_its_time(tmp_path: Path, write: Any) -> None:
    """So an approved plan is found by its digest, even if there are later ones."""
    plan = make_plan(two_nodes().estate(), [SP2], {})
    write(plan)
    other = World()
    other.server("mbx1")
    write(make_plan(other.estate(), [SP2], {}))
    write(make_plan(other.estate(), [SP2], {}))
    assert names(tmp_path) == ["plan.html", "plan.html", "plan.json", "plan.json", "plan.md", "plan.md"]
    found = [json.loads(path.read_text()) for path in plan_files(tmp_path)]
    assert [plan["digest"] in approving_digests(each, is_trusted=False) for each in found] == [False, True]


def test_no_plan_inherits_the_approval_that_somebody_else_has_written(tmp_path: Path, write: Any) -> None:
    """Another user could wait until such a file is overwritten, because the next plan is owned by the run's account."""
    plan, approved = make_plan(two_nodes().estate(), [SP2], {}), "a" * 64
    for claim in ({"digest": approved}, {"earlier_digests": [approved]}):
        (tmp_path / "plan.json").write_text(json.dumps({**plan, **claim}))
        (tmp_path / "plan.json").chmod(0o666)
        write(plan)
        assert find_approved(plan_files(tmp_path), approved) is None
        assert find_approved(plan_files(tmp_path), plan["digest"])["digest"] == plan["digest"]


def test_the_numbers_of_the_steps_belong_to_the_plan(tmp_path: Path, write: Any) -> None:
    """The digest ignores packages that were already copied, but they change the numbers of the following steps."""
    world = two_nodes()
    first = make_plan(world.estate(), [SP2], {})
    write(first)
    world.do(first["steps"][0])
    again = make_plan(world.estate(), [SP2], {})
    assert again["digest"] == first["digest"]
    write(again, approved=True)
    assert len(json.loads((tmp_path / "plan.json").read_text())["steps"]) == len(first["steps"]) - 1


@pytest.mark.parametrize(
    ("hosts", "update", "verdict"),
    [
        (["n1", "n2", "mbx1"], "exchange2003-sp2", "closed"),
        (["n1"], "exchange2003-sp2", None),
        (["n1", "n2"], "exchange2003-sp1", None),
    ],
)
def test_the_last_judgement_of_these_servers_counts(
    tmp_path: Path, write: Any, hosts: list[str], update: str, verdict: str | None
) -> None:
    record = {"update": update, "started": "2026-11-19T20:00:00Z", "gates": [gate(host, "failed") for host in hosts]}
    (tmp_path / "record-20261119T200000Z.json").write_text(json.dumps(record))
    (tmp_path / "record.json").write_text(json.dumps({"update": "exchange2003-sp2", "gates": []}))
    write(make_plan(two_nodes().estate(), [SP2], {}))
    assert json.loads((tmp_path / "plan.json").read_text())["gates"]["verdict"] == verdict


def test_the_verdict_in_words() -> None:
    assert "not run yet" in describe_checks(summarise_gates([], None))
    closed = summarise_gates([gate("n1", "failed"), gate("n2", "warning"), gate("n3")], None)
    assert describe_checks(closed) == "FAILED (1 OK, 1 failed, 1 with a warning)"


@pytest.mark.parametrize(("owner", "named", "warned"), [(54321, "", True), (0, "", False), (54321, "here", False)])
def test_a_default_folder_owned_by_another_user_is_reported(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, owner: int, named: str, warned: bool
) -> None:
    stat = Path.stat

    def of(path: Path, **how: Any) -> Any:
        found = stat(path, **how)
        return SimpleNamespace(st_uid=owner, st_mode=found.st_mode) if path == tmp_path else found

    callback, said = CallbackModule(), list[str]()
    monkeypatch.setattr(callback, "get_option", lambda name: str(tmp_path) if named else "")
    monkeypatch.setattr(change_record, "record_folder", lambda: tmp_path)
    monkeypatch.setattr(callback._display, "warning", said.append)
    monkeypatch.setattr(Path, "stat", of)
    callback._begin()
    for name in ("a", "b"):
        callback._files._write_files({name: ""}, None)
    assert ["which belongs to user 54321" in each for each in said] == [True] * warned


def test_a_plan_that_was_read_a_moment_ago_is_one_line(tmp_path: Path, write: Any) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    schedule = make_schedule(plan, {})

    def said(user: str = "rossi", hours: float = 1, **other: Any) -> str:
        made = json.loads((tmp_path / "plan.json").read_text())["made"]
        now = to_timestamp(parse_time(made) + timedelta(hours=hours))
        return describe_if_already_shown(tmp_path, {**plan, **other}, schedule, user, now)

    assert describe_if_already_shown(tmp_path, plan, schedule, "rossi", to_timestamp(datetime.now(UTC))) == ""
    write(plan)
    line = said()
    assert line.startswith(f"Plan {plan['digest']}\n")
    assert "plan.html" in line
    assert f"\nPlan {plan['digest']}\n  That is the plan's digest" in runbook(plan), "users paste the whole line"
    assert f"{len(plan['steps'])} steps" in line
    # Another user, day or digest, or a single new word.
    assert said(user="bianchi") == said(user="") == said(hours=5) == said(hours=-1) == ""
    assert said(digest="0" * 64) == said(notices=[*plan["notices"], "The weather changes."]) == ""
    # A file that other users can write to does not count, either.
    (tmp_path / "plan.json").chmod(0o666)
    assert said() == ""


def test_the_plan_time_changes_only_when_the_whole_plan_is_shown(tmp_path: Path, write: Any) -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    write(plan)
    file = tmp_path / "plan.json"
    file.write_text(file.read_text().replace(json.loads(file.read_text())["made"], "2026-11-20T09:00:00.000Z"))
    write(plan, repeated=True, gates=[gate("n1")])
    assert json.loads(file.read_text())["made"] == "2026-11-20T09:00:00.000Z"
    assert json.loads(file.read_text())["gates"]["verdict"] == "open"
    write(plan)
    assert json.loads(file.read_text())["made"] != "2026-11-20T09:00:00.000Z"
