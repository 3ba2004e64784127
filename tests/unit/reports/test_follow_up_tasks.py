# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow-up tasks are recognized in every wording, and listed once."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.follow_up import (
    planned_follow_up_tasks,
    without_repeated_backups,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import (
    backup_task,
    planned_connector_task,
    reported_connector_task,
    servers_to_back_up,
    with_nodes,
)

EVS1 = with_nodes("mail/EVS 1", "n1, n2")


@pytest.mark.parametrize(
    ("task", "servers"),
    [
        (backup_task("mbx1", "Why: so."), ["mbx1"]),
        (backup_task("n1, n2", "Why."), ["n1", "n2"]),
        (backup_task(EVS1, "Why.", unless="it is old"), ["mail/EVS 1"]),
        # As earlier releases have stored it
        ("mail/EVS1 (on n1, n2): full backup due of all Exchange databases. SP2 was installed", ["mail/EVS1"]),
        ("mbx1: ask whether a full backup due today has run", []),
    ],
)
def test_a_backup_is_read_as_it_was_written(task: str, servers: list[str]) -> None:
    assert servers_to_back_up(task) == servers


@pytest.mark.parametrize(
    ("reported", "listed"),
    [
        (["mbx1", "mbx2", "mbx1"], {"mbx1": 2, "mbx2": 1}),
        (["n2", "n1", "m1"], {"n1, n2": 1, "m1": 2}),
        (["n1, n2", "n2"], {"n1, n2": 1}),
        (["n2", EVS1, "m1"], {EVS1: 1, "m1": 2}),
        ([with_nodes("mail/EVS 1", "n2"), EVS1], {EVS1: 1}),
    ],
)
def test_a_backup_is_listed_once_in_its_last_wording(reported: list[str], listed: dict[str, int]) -> None:
    tasks = [backup_task(subject, f"Wording {number}.") for number, subject in enumerate(reported)]
    expected = [backup_task(subject, f"Wording {number}.") for subject, number in listed.items()]
    clusters = {"n1": "mail", "n2": "mail", "m1": "other"}
    assert without_repeated_backups([*tasks, "n1: restart"], clusters) == [*expected, "n1: restart"]


def test_a_reported_connector_replaces_the_planned_task_of_its_own_server() -> None:
    plan = {"due": [planned_connector_task("a"), planned_connector_task("b"), "a: tune it"]}
    steps = [{"host": host, "step": "install_update", "status": "ok"} for host in "ab"]
    assert planned_follow_up_tasks(plan, steps, [reported_connector_task("a", "6.5", "SP2")]) == plan["due"][1:]
