# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Availability groups from practice: unused databases, forgotten ones, and names with special characters."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

MAIL = "Chief's Büro"
OLD = "Old mail"


def estate(
    *, databases: dict[str, Any] | None = None, alone: dict[str, Any] | None = None, **ex2: Any
) -> dict[str, Any]:
    """Return two members with a database. ``databases``: further ones of the group; ``alone``: those without copies."""
    group = {"members": ["ex1", "ex2"], "databases": {MAIL: {"copies": ["ex1", "ex2"]}, **(databases or {})}}
    hosts = {"ex1": {"product": "2019"}, "ex2": {"product": "2019", **ex2}}
    written = {"update": "exchange-2026-10-su", "speed": 0, "hosts": hosts, "dags": {"DAG1": group}}
    return complete({**written, "databases": alone or {}})


def planned(folder: Path, found: dict[str, Any], **settings: Any) -> Ended:
    """Run check mode on an estate, and check that it changes nothing."""
    with bench(found, folder, extra=settings) as lab:
        run = lab.run(check=True)
        assert not any(call["changes"] for call in run.calls)
        return run


def gate(run: Ended, name: str) -> list[tuple[str, str]]:
    return [(row["result"], row["observed"]) for row in run.record["gates"] if row["id"] == name]


def test_a_dismounted_database_is_named_and_left_alone(tmp_path: Path) -> None:
    run = planned(tmp_path, estate(databases={OLD: {"mounted": False}}))
    assert run.outcome == "planned", run.record["problems"]
    assert ("warning", f"dismounted, so that their users have no mail: {OLD}") in gate(run, "dag_copies")
    assert {step[2] for step in run.steps if "database" in step[1]} == {MAIL, "DAG1"}


@pytest.mark.parametrize(
    ("found", "line", "settings"),
    [
        (
            estate(activation_policy="Blocked"),
            "(Set-MailboxServer EX2 -DatabaseCopyAutoActivationPolicy Unrestricted)",
            {},
        ),
        (
            estate(databases={OLD: {"states": {"ex2": "Suspended"}}}),
            f"(Resume-MailboxDatabaseCopy '{OLD}\\EX2')",
            {},
        ),
        (
            estate(alone={OLD: {"host": "ex1"}}),
            "(mailops_exchange_copies_left: 0)",
            {"mailops_exchange_copies_left": 0},
        ),
    ],
    ids=["blocked member", "suspended copy", "no copy"],
)
def test_what_closes_a_gate_comes_with_what_opens_it(
    tmp_path: Path, found: dict[str, Any], line: str, settings: dict[str, Any]
) -> None:
    run = planned(tmp_path, found)
    assert run.outcome == "refused"
    (problem,) = run.record["problems"]
    assert line in problem["remedy"]
    if settings:
        assert planned(tmp_path, found, **settings).outcome == "planned"


def test_a_roll_leaves_alone_what_nobody_uses(tmp_path: Path) -> None:
    idle = {OLD: {"mounted": False}, "RDB": {"recovery": True}}
    with bench(estate(databases=idle), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        lab.settle()
        report = lab.world.referee.report()
        assert report["violations"] == []
        assert report["final"]["DAG1"]["databases"] == {MAIL: "ex1", OLD: "ex1", "RDB": "ex1"}
