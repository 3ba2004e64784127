# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages for the change board show this change, in the reader's words, and each thing once."""

import json
import re
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.gate_summary import summarise_gates
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches import patch_report
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import render
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.result_readers import (
    FinishedTask,
    read_result,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.step_changes import describe_change
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling import content, digest
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World, two_nodes
from ansible_collections.mailops.exchange.tests.support.data.records import BEGIN, ended, rolled, with_set
from ansible_collections.mailops.exchange.tests.unit.reports.gate_rows import gate

LAYOUT = {"dag": "DAG1", "databases": {"DB01": "EX1"}, "moves_home_every": 3600.0}
RUNNING = {"SNMP": "running", "Scan_1": "running"}


def test_the_plan_lists_a_package_only_with_the_servers_that_get_it() -> None:
    world = two_nodes()
    world.server("mbx1", 2)
    plan = make_plan(world.estate(), [SP2], {})
    items = [
        (kind, content.row_name(kind, key), "ab" * 32)
        for kind in (digest.PACKAGES, digest.COMMANDS)
        for key in (SP2["id"], "exchange2013-cu23-kb5024296")
    ]
    items += [(digest.TASKS, "The file mute.yml in the hook before_run", "cd" * 32)]
    items += [(digest.COMMANDS, "mailops_exchange_upgrade_command", "ef" * 32)]
    digest.cover_content(plan, content.content_rows(dict.fromkeys(world.hosts, items)))
    made = render_plan_files(plan, make_schedule(plan, {}), [])
    assert re.findall(r"<li>(.*): SHA-256", made["plan.html"]) == [
        f"The command line of {SP2['id']}, for n1, n2",
        "mailops_exchange_upgrade_command, for mbx1, n1, n2",
        "The file mute.yml in the hook before_run, for mbx1, n1, n2",
        f"The package of {SP2['id']}, for n1, n2",
    ]
    assert "exchange2013" not in made["plan.md"]

    saved = json.loads(made["plan.json"])
    assert len(saved["content"]) == len(items)
    assert plan["digest"] in digest.verified_digests(saved)


def test_the_plan_has_one_row_for_a_check_that_fails_alike_on_several_servers() -> None:
    plan = make_plan(two_nodes().estate(), [SP2], {})
    checks = summarise_gates([gate(host, "failed", observed="too slow") for host in ("n1", "n2")], BEGIN)
    made = render_plan_files(plan, make_schedule(plan, {}), [], gates=checks)
    for page in (made["plan.html"], made["plan.md"]):
        assert page.count("too slow") == 1
        assert "FAILED (0 OK, 1 failed)" in page
    assert "| failed | Reached | n1, n2 | too slow |" in made["plan.md"]


@pytest.mark.parametrize(
    ("before", "after", "words"),
    [
        ({"databases": None}, LAYOUT, "saved"),
        (LAYOUT, {"databases": None}, "removed"),
        ({"owners": None}, {"owners": {"EVS1": "N1"}, "possible_owners": {"EVS1": ["N1"]}}, "saved"),
        ({"possible_owners": ["N1", "N2"]}, {"possible_owners": ["N2"]}, "possible owners N1, N2 → N2"),
        ({"serving": True}, {"serving": False}, "in service → maintenance mode"),
        ({}, {"serving": True}, "in service"),
        ({"rotation": "draining"}, {"rotation": "in"}, "draining → in the pool"),
        ({"boot_time": "20261227142258.077763+000"}, {"boot_time": "20261227152258.077763+000"}, "restarted"),
        ({"restart_pending": True}, {"restart_pending": False}, "restarted"),
        ({"articles": [], "restarts": 0}, {"articles": ["KB1", "KB2"], "restarts": 1}, "KB1, KB2; 1 restart"),
        ({"build": "15.2.1", "hotfixes": ["KB1"]}, {"build": "15.2.2", "hotfixes": []}, "build 15.2.1 → 15.2.2"),
        ({"version": {"service_pack": 1}}, {"version": {"service_pack": 2}}, "service pack 1 → 2"),
        ({"schema": 17003, "domain": 1}, {"schema": 17004, "domain": 1}, "schema version 17003 → 17004"),
        ({"active": "EX_1"}, {"active": "EX_2"}, "EX_1 → EX_2"),
        ({"active": "EX1"}, {"active": None}, ""),
        ({"services": RUNNING}, {"services": RUNNING | {"Scan_1": "stopped"}}, "Scan_1: running → stopped"),
        ({"phase": "running"}, {"phase": "none", "of_a_later_release": 1.0}, ""),
    ],
)
def test_the_change_of_a_step(before: dict[str, Any], after: dict[str, Any], words: str) -> None:
    assert describe_change(before, after) == words


def test_each_planned_change_has_words_without_internals() -> None:
    dags = DagWorld()
    dags.dag("DAG1", plain(2, {"DB01": "12"}))
    steps = [*dags.plan(copies_left=0)["steps"], *make_plan(with_set(two_nodes(), "in").estate(), [SP2], {})["steps"]]
    for step in steps:
        words = describe_change(step["before"], step["after"])
        assert bool(words) == (step["before"] != step["after"]), step
        assert not re.search(r"_|\b(none|yes|no|true|false)\b|[{\[]", words, re.IGNORECASE), words


def test_short_outages_add_up_to_their_total() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12"}))
    plan = world.plan(copies_left=0)
    assert re.search(
        r"\| 2 \| 1 min \| \S+ for 30 s; \S+ for 30 s", render_plan_files(plan, make_schedule(plan, {}), [])["plan.md"]
    )


def test_the_record_repeats_the_plan_only_while_steps_are_left_and_never_in_print() -> None:
    done, stopped = (render(ended(rolled(two_nodes(), steps=steps))) for steps in (None, 4))
    assert "<pre" not in done
    assert "User impact (h:mm" in stopped.partition("<details>")[2]
    assert "details { display: none; }" in stopped.partition("@media print")[2]


@pytest.mark.parametrize(("with_plan", "result"), [(False, "preflight checks passed"), (True, "planned")])
def test_passed_checks_without_a_plan_are_not_called_planned(with_plan: bool, result: str) -> None:
    record = rolled(two_nodes(), steps=0, check_mode=True) if with_plan else Record(BEGIN, check_mode=True)
    record.host_seen("n1", two_nodes().hosts["n1"]["exchange"])
    record.preflight_checked([gate("n1")], BEGIN)
    made = ended(record)
    assert made["outcome"] == "planned"
    assert summary(made, "checked.html")[1].endswith(result)
    assert ("This is what the update would do" in render(made)) is with_plan
    assert ("Predicted" in render(made)) is with_plan


def test_a_plan_without_steps_names_no_package_of_a_release() -> None:
    world = World()
    world.server("mbx1", 2)
    plan = {**make_plan(world.estate(), [SP2], {}), "update": [SP2["id"], "another-package"]}
    record = Record(BEGIN, check_mode=True)
    record.plan_made(plan)
    made = render_plan_files(plan, make_schedule(plan, {}), [])
    for page in (made["plan.html"], made["plan.md"], render(ended(record))):
        assert SP2["title"] in page
        assert "another-package" not in page


def board_files(*, check_mode: bool = False, simulated: bool = False) -> dict[str, str]:
    """Return the files of a plan and of its record, and the patch report, by name."""
    plan = make_plan(two_nodes().estate(), [SP2], {})
    run = rolled(two_nodes(), check_mode=check_mode)
    task = FinishedTask("host_info", "n1", None, "ok", {}, check_mode, BEGIN)
    read_result(run, task, {"simulated": True} if simulated else {})
    record = ended(run)
    files = render_plan_files(plan, make_schedule(plan, {}), [], origin=run.origin)
    files["patches.html"] = patch_report.page([], BEGIN, simulated=simulated)
    return files | {"record.html": render(record), "record.json": json.dumps(record)}


@pytest.mark.parametrize("name", ["plan.html", "record.html", "patches.html"])
def test_a_page_of_a_rehearsal_says_so_in_its_title_and_its_head(name: str) -> None:
    page = board_files(simulated=True)[name]
    assert "<title>Rehearsal with simulated servers. " in page
    assert "Rehearsal: the servers were simulated." in page.partition("<header>")[2].partition("<h1>")[0]


def test_the_markdown_of_a_rehearsal_says_so_below_its_heading() -> None:
    assert "Rehearsal: the servers were simulated." in board_files(simulated=True)["plan.md"].splitlines()[2]


@pytest.mark.parametrize("check_mode", [False, True])
def test_no_file_about_real_servers_has_that_mark(check_mode: bool) -> None:
    assert [name for name, text in board_files(check_mode=check_mode).items() if "simulated" in text] == []


@pytest.mark.parametrize("name", ["plan.json", "record.json"])
def test_a_rehearsal_stores_its_mark_and_keeps_the_digests(name: str) -> None:
    real = json.loads(board_files()[name])
    assert json.loads(board_files(simulated=True)[name]) == {**real, "simulated": True}


def test_the_user_impact_is_between_the_problems_and_the_status() -> None:
    record = ended(rolled(two_nodes()))
    record["problems"] = [{"host": "n1", "what": "The disk is full.", "remedy": ""}]
    page = render(record)
    assert re.findall(r"<h2>(.*)</h2>", page)[:3] == ["Problems", "User impact", "Status after the run"]
    status = page.partition("Status after the run")[2].partition("</section>")[0]
    assert ">Out of service for</th>" in status
    assert "not how long users were without mail" in status


def test_a_narrow_plan_says_what_the_times_of_its_outages_mean() -> None:
    """A narrow page hides the heads of the columns, and shows data-head in each cell."""
    impact = board_files()["plan.html"].partition("<h2>User impact</h2>")[2].partition("</section>")[0]
    assert 'data-head="When (h:mm after the start)"' in impact


def test_the_ticket_stays_text_on_every_page() -> None:
    ticket = "CHG7 <script>{{ 6 * 7 }}</script> | *x*"
    plan = make_plan(two_nodes().estate(), [SP2], {})
    made = render_plan_files(plan, make_schedule(plan, {}), [], origin={"ticket": ticket})
    record = rolled(two_nodes())
    record.started_by(ticket=ticket)

    for page in (made["plan.html"], render(ended(record))):
        assert "<dd>CHG7 &lt;script&gt;{{ 6 * 7 }}&lt;/script&gt; | *x*</dd>" in page
    assert r"| Change ticket | CHG7 \<script\>\{\{ 6 \* 7 \}\}\</script\> \| \*x\* |" in made["plan.md"]
    assert json.loads(made["plan.json"])["ticket"] == ticket
    assert plan["digest"] in digest.verified_digests(json.loads(made["plan.json"]))
    assert f"  Change ticket: {ticket}" in summary(ended(record), "record.html")


def test_the_plan_shows_the_build_of_each_server_before_and_after() -> None:
    world = two_nodes()
    world.server("mbx1", 2)
    plan = make_plan(world.estate(), [SP2], {})
    made = render_plan_files(plan, make_schedule(plan, {}), [])

    assert "| n1 | Service Pack 1 (7226) | Service Pack 2 (7638) |  |" in made["plan.md"]
    assert "| mbx1 | Service Pack 2 (7638) | unchanged |  |" in made["plan.md"]
    assert made["plan.html"].count("<strong>Service Pack 2 (7638)</strong>") == 2
    assert "Change ticket" not in made["plan.html"]


def test_the_plan_shows_the_builds_of_a_dag() -> None:
    world = DagWorld()
    world.dag("DAG1", plain(2, {"DB01": "12", "DB02": "21"}))
    plan = world.plan()
    page = render_plan_files(plan, make_schedule(plan, {}), [])["plan.md"]

    for step in (step for step in plan["steps"] if step["step"] == "install_update"):
        assert step["before"]["build"] != step["after"]["build"]
        assert f"| {step['host']} | build {step['before']['build']} | build {step['after']['build']} |" in page
