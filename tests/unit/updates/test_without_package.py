# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Updates that are task files or a restart: their entries, their plans, and what any update leaves to do."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import Exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.patches.patch_report import metrics, table
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.approval import plan_differences
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.update_keys import update_keys
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates import follow_up
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import NoPlan
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.task_updates import read_articles
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import with_required
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import World
from ansible_collections.mailops.exchange.tests.support.data.reported_servers import report
from ansible_collections.mailops.exchange.tests.support.data.single_servers import OLD, server

KNOWN = load()
SU = "exchange2019-cu15-kb5128896"
WINDOWS = "windows-updates"
RESTART = "pending-restart"
OUT = {"maintenance": {"offline": True}}


def offered(*articles: str, state: str = "none") -> dict[str, Any]:
    return {"state": state, "answer": {"needed": bool(articles), "articles": list(articles)}}


def plan(names: list[str], rows: dict[str, Any], options: Any = None, **more: Any) -> dict[str, Any]:
    updates = with_required(KNOWN, [key for name in names for key in update_keys(name, KNOWN)])
    return make_plan({"hosts": {"ex1": server("ex1", "mailbox", update_tasks=rows, **more)}}, updates, options)


def steps(made: dict[str, Any]) -> list[str]:
    words = {"stage_package": "prepare", "restart_host": "restart"}
    found = [step for step in made["steps"] if step["step"] in (*words, "install_update", "stop_services")]
    return [words.get(step["step"], step["object"] if step["object"] != "ex1" else step["step"]) for step in found]


def test_the_title_has_only_what_this_month_installs() -> None:
    rows, both = {WINDOWS: offered("KB5066782")}, "Security update of October 2026, then Windows updates"
    assert plan([SU, WINDOWS], rows)["title"] == both
    assert plan([SU, WINDOWS], {WINDOWS: offered()})["title"] == "Security update of October 2026"


def test_an_entry_needs_only_a_title_and_a_file_next_to_the_catalogue(tmp_path: Path) -> None:
    (tmp_path / "site.yml").write_text("site-tool: {title: Tool, tasks: patch.yml}")
    with pytest.raises(CatalogueError, match=r"line 1: site-tool\.tasks: it names patch\.yml"):
        load([str(tmp_path / "site.yml")], needed=["site-tool"])
    (tmp_path / "patch.yml").touch()
    entry = load([str(tmp_path / "site.yml")])["site-tool"]
    assert entry["kind"] == "tasks"
    assert entry["tasks"] == str(tmp_path / "patch.yml")
    assert entry["check"] is None


@pytest.mark.parametrize(
    ("text", "key"),
    [
        ("tool: {tasks: a.yml}", "tool.title"),
        ("tool: {title: T, tasks: [a.yml]}", "tool.tasks"),
        ("tool: {title: T, tasks: null}", "tool.tasks"),
        ("tool: {title: T, tasks: a.yml, package: {path: /a.msu}}", "tool.package"),
        ("tool: {title: T, tasks: a.yml, restart: yes}", "tool.restart"),
        ("tool: {title: T, tasks: a.yml, afterwards: [a]}", "tool.afterwards"),
        ("pending-restart: {check: a.yml}", "pending-restart.check"),
        (f"{SU}: {{tasks: a.yml}}", f"{SU}.tasks"),
    ],
)
def test_a_wrong_entry_is_refused_with_its_key(tmp_path: Path, text: str, key: str) -> None:
    (tmp_path / "site.yml").write_text(text)
    with pytest.raises(CatalogueError) as error:
        load([str(tmp_path / "site.yml")])
    assert error.value.key == key


def test_articles_are_read_from_numbers_titles_and_the_result_of_win_updates() -> None:
    found = read_articles([5066782, "kb5066782", "Agent 7", {"title": "Tool\nx64", "kb": ["890830"]}, {"kb": []}])
    assert [tuple(each.values()) for each in found] == [
        ("", "Agent 7"),
        ("KB5066782", "KB5066782"),
        ("KB890830", "Tool x64"),
    ]


@pytest.mark.parametrize("names", [[SU, WINDOWS], [WINDOWS, SU]])
def test_a_security_update_and_windows_updates_have_one_restart(names: list[str]) -> None:
    assert steps(plan(names, {WINDOWS: offered("KB9900101")})) == ["prepare", SU, WINDOWS, "restart"]
    assert steps(plan(names, {WINDOWS: offered()})) == [SU, "restart"]


def test_a_rerun_does_not_restart_under_interrupted_tasks() -> None:
    installed = {"exchange": {**server("ex1", "mailbox")["exchange"], "build": "15.2.1748.55"}}
    jobs = {SU: {"phase": "finished", "restart_pending": True}, WINDOWS: {"phase": "finished"}}
    rows = {WINDOWS: {"state": "begun"}, RESTART: {"answer": {"needed": True}}}
    made = plan([RESTART, SU, WINDOWS], rows, installations=jobs, **OUT, **installed)
    assert steps(made) == [WINDOWS, "restart"]
    assert made["steps"][0]["restart_due"]


def test_a_finished_server_is_updated_again_only_for_new_articles() -> None:
    assert not plan([WINDOWS], {WINDOWS: {"state": "finished", "answer": {"needed": True}}})["changes"]
    assert plan([WINDOWS], {WINDOWS: offered("KB9900102", state="finished")})["changes"]


def test_an_interrupted_hook_keeps_the_installation_in_the_plan_without_a_download() -> None:
    more = {"installations": {WINDOWS: {"phase": "finished"}}, "pending_hooks": [f"after_installation {WINDOWS}"]}
    assert steps(plan([WINDOWS], {WINDOWS: {"state": "finished"}}, **OUT, **more)) == [WINDOWS, "restart"]


def test_verify_does_not_call_a_server_complete_that_needs_windows_updates() -> None:
    hosts = {
        name: server(name, update_tasks={WINDOWS: offered(*kbs)}) for name, kbs in (("a", ["KB9900101"]), ("b", []))
    }
    assert [row["complete"] for row in report(hosts, "2026-12-26", [WINDOWS])] == [False, True]


def test_a_pending_restart_is_all_that_happens_or_comes_first() -> None:
    waits = {RESTART: {"answer": {"needed": True}}}
    agent = {"interfering": {"running": {"CcmExec": {}}}}
    assert steps(plan([RESTART], waits, **agent)) == ["restart"]
    assert steps(plan([SU, RESTART], waits, **agent)) == ["stop_services", "restart", SU, "restart"]
    assert not plan([RESTART], {RESTART: {"answer": {"needed": False}}})["changes"]


def test_updates_without_a_package_are_refused_for_exchange_2003() -> None:
    world = World()
    world.server("mbx1")
    with pytest.raises(NoPlan, match="none of the updates"):
        make_plan({"hosts": world.hosts}, with_required(KNOWN, [WINDOWS]))


def test_a_digest_approves_the_choice_of_windows_updates_and_not_their_articles() -> None:
    afternoon = plan([WINDOWS], {WINDOWS: offered("KB9900101")})
    night = plan([WINDOWS], {WINDOWS: offered("KB9900101", "KB9900102")})
    assert afternoon["digest"] == night["digest"]
    assert list(map(describe_task, follow_up.unapproved_articles(afternoon, night))) == [
        "ex1: windows-updates now includes KB9900102, which the approved plan did not list."
    ]
    other = plan([WINDOWS], {WINDOWS: offered("KB9900101")}, {"windows_categories": ["*"]})
    assert "windows_categories" in plan_differences(afternoon, other)[0]
    assert plan([SU], {})["digest"] == plan([SU], {}, {"windows_categories": ["*"]})["digest"]


def test_follow_up_tasks_include_those_of_the_releases_that_a_server_has_left_out() -> None:
    def tasks(build: str, *keys: str) -> list[str]:
        return follow_up.follow_up_tasks(read_as(Exchange, {"build": build}, "exchange"), keys, KNOWN)

    assert tasks(OLD, SU) == [follow_up.HEALTH_CHECKER]
    assert ["hybrid app" in text for text in tasks("15.2.1748.10", SU)] == [True, False]
    assert tasks("15.2.1544.25", "exchange2019-cu15", SU) == [follow_up.HEALTH_CHECKER]
    assert tasks(OLD, WINDOWS) == []


def test_newer_updates_are_named_with_their_download() -> None:
    final = {"ex1": {"product": "se", "build": "15.2.2562.56"}, "ex2": {"product": "se", "build": "15.2.2562.99"}}
    lacks, notices = follow_up.missing_after_plan(final, KNOWN)
    assert list(lacks) == ["ex1"]
    assert lacks["ex1"][0] == "exchange-2026-11-su"
    assert [text.startswith("ex1: there is a newer update") and "Download" in text for text in notices] == [True]


def test_missing_windows_updates_and_declined_packages_are_named_and_counted() -> None:
    more = {
        "update_tasks": {WINDOWS: offered("KB9900101", "KB9900102")},
        "installations": {"a-msu": {"superseded": True}},
    }
    (row,) = rows = report({"ex1": server("ex1", "mailbox", **more)}, "2026-12-01", [WINDOWS])
    assert f'exchange_patch_lacking_updates{{host="ex1"}} {len(row["lacks"]) + 2}' in metrics(
        rows, "2026-12-01T00:00:00Z"
    )
    assert all(name in " ".join(table(rows)) for name in ("KB9900101", "KB9900102", "declined a-msu"))
