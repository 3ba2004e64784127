# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow-up tasks are listed once, and those of earlier releases get their values."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.follow_up import (
    planned_follow_up_tasks,
    without_repeated_backups,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import read_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import (
    as_tasks,
    backup_task,
    describe_task,
    merge_equal_tasks,
    task_for,
)

EVS1 = {"servers": ["mail/EVS 1"], "nodes": "n1, n2"}


def on(*servers: str) -> dict[str, Any]:
    return {"servers": list(servers)}


@pytest.mark.parametrize(
    ("sentence", "values"),
    [
        ("mbx1: full backup due of all Exchange databases. Why: so.", {**on("mbx1"), "topic": "backup"}),
        ("n1, n2: full backup due of all Exchange databases.", {**on("n1", "n2"), "topic": "backup"}),
        ("mail/EVS 1 (on n1, n2): full backup due of all Exchange databases, unless", {**EVS1, "topic": "backup"}),
        ("mbx1: ask whether a full backup due today has run", on("mbx1")),
        ("a: the upgrade of the Active Directory Connector (the option", {**on("a"), "topic": "connector"}),
        ("a: Active Directory Connector 6.5 was left as it is", {**on("a"), "topic": "connector"}),
        ("Mail flow is not tested: ex1.", {"servers": [], "topic": "mail_test"}),
        ("ex1: Setup has taken it offline. Bring it online.", {**on("ex1"), "topic": "offline_by_setup"}),
        ("The last check had to wait: ex1.", on()),
    ],
)
def test_the_sentence_of_an_earlier_release_gets_its_values_and_keeps_its_words(
    sentence: str, values: dict[str, Any]
) -> None:
    (task,) = read_plan({"due": [sentence]}, "plan")["due"]
    assert {key: value for key, value in task.items() if key != "text"} == values
    assert describe_task(task) == sentence


@pytest.mark.parametrize(
    ("reported", "listed"),
    [
        ([on("mbx1"), on("mbx2"), on("mbx1")], {"mbx1": 2, "mbx2": 1}),
        ([on("n2"), on("n1"), on("m1")], {"n1, n2": 1, "m1": 2}),
        ([on("n1", "n2"), on("n2")], {"n1, n2": 1}),
        ([on("n2"), EVS1, on("m1")], {"mail/EVS 1 (on n1, n2)": 1, "m1": 2}),
        ([{**EVS1, "nodes": "n2"}, EVS1], {"mail/EVS 1 (on n1, n2)": 1}),
    ],
)
def test_a_backup_is_listed_once_in_its_last_wording(reported: list[Any], listed: dict[str, int]) -> None:
    tasks = [backup_task("", f"Wording {number}.") | subject for number, subject in enumerate(reported)]
    clusters = {"n1": "mail", "n2": "mail", "m1": "other"}
    remaining = without_repeated_backups([*tasks, task_for("n1", "restart")], clusters)
    expected = [f"{name}: full backup due of all Exchange databases. Wording {n}." for name, n in listed.items()]
    assert [describe_task(task) for task in remaining] == [*expected, "n1: restart"]


def test_a_reported_connector_replaces_the_planned_task_of_its_own_server() -> None:
    plan = {
        "due": [task_for("a", "upgrade", "connector"), task_for("b", "upgrade", "connector"), task_for("a", "tune")]
    }
    steps = [{"host": host, "step": "install_update", "status": "ok"} for host in "ab"]
    assert planned_follow_up_tasks(plan, steps, [task_for("a", "was left", "connector")]) == plan["due"][1:]


def test_servers_with_the_same_task_share_a_line_whatever_their_names_are() -> None:
    tasks = as_tasks([task_for("old one", "restart"), "Note: restart", task_for("mail/EVS 1", "restart")])
    assert merge_equal_tasks(tasks) == ["old one, mail/EVS 1: restart", "Note: restart"]
