# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recovery databases and dismounted databases: they have no users, and prevent no maintenance."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.activation import is_at_database_limit
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.maintenance_checks import objections
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import Dag
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.dag import DagFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import database, member, plain


def with_another(copies: str, **changes: Any) -> Dag:
    """Return a group with DB01 on both members, and another database whose active copy is on EX1."""
    found = plain(2, {"DB01": "12"})
    found["members"]["EX1"] = member(max_active=2)
    found["databases"]["Other"] = {**database(copies), **changes}
    return Dag.read("DAG1", read_as(DagFacts, found, "DAG1"))


@pytest.mark.parametrize(
    ("copies", "changes", "why"),
    [
        ("1", {"recovery": True}, "a recovery database"),
        ("1", {"recovery": True, "mounted": False}, "a recovery database"),
        ("1", {"mounted": False}, "dismounted"),
        ("12", {"mounted": False}, "dismounted"),
    ],
)
def test_idle_databases_do_not_block_maintenance_mode(copies: str, changes: dict[str, Any], why: str) -> None:
    dag = with_another(copies, **changes)
    assert objections(dag, "EX1") == objections(dag, "EX2") == []
    assert (dag.recovery_databases, dag.dismounted_databases) == (
        ("", ["Other"]) if why == "dismounted" else (f"Other ({why})", [])
    )
    assert dag.active_on("EX1") == ["DB01"]
    assert not is_at_database_limit(dag, "EX1")


def test_one_of_which_nobody_tells_whether_it_is_mounted_is_not_dismounted() -> None:
    dag = with_another("1", mounted=None)
    assert dag.dismounted_databases == []
    assert dag.active_on("EX1") == ["DB01", "Other"]
    assert is_at_database_limit(dag, "EX1")
    (what,) = [each.what for each in objections(dag, "EX1")]
    assert what.startswith("Other has its only copy on EX1")
