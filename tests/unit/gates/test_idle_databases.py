# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases that cannot have a backup, and need none."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import failing, judged
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import STATEMENTS, estate


def rows(**databases: dict[str, Any]) -> list[tuple[str, str]]:
    """Return the rows of the backup gate for a server with a database that is backed up, and these others."""
    given = estate()
    usual = {"server": "EX1", "mounted": True, "recovery": False, "last_full_backup": None}
    given["organization"]["databases"] |= {name: usual | changes for name, changes in databases.items()}
    found = judged(given, STATEMENTS)
    assert failing(found) <= {("backup_databases", "ex1")}
    return [(row["result"], row["observed"]) for row in found["gates"] if row["id"] == "backup_databases"]


@pytest.mark.parametrize(
    ("changes", "why"), [({"recovery": True}, "a recovery database"), ({"mounted": False}, "dismounted")]
)
def test_an_idle_database_is_reported_and_fails_no_check(changes: dict[str, Any], why: str) -> None:
    (information, passed) = rows(Other=changes)
    assert information == ("information", f"no backup is required for Other ({why})")
    assert passed[0] == "passed"
    assert passed[1].startswith("its database was backed up")


def test_one_of_which_nobody_tells_whether_it_is_mounted_needs_one() -> None:
    assert [result for result, _observed in rows(Other={"mounted": None})] == ["failed"]
