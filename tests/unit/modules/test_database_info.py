# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module database_info: where the databases of the lab are active, and which copies are healthy."""

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    database_info,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import unchanged
from ansible_collections.mailops.exchange.tests.support.estates.three_members import estate, perform
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import failing_cmdlet

pytestmark = pytest.mark.ci


def test_the_databases_are_read_alike_in_check_mode() -> None:
    with estate() as lab, unchanged(lab.world):
        result = perform(lab, database_info)
        assert perform(lab, database_info, check=True)["copies"] == result["copies"]
    assert any("Get-MailboxDatabaseCopyStatus" in entry["call"] for entry in lab.world.journal.entries)
    assert result["changed"] is False
    assert result["msg"] == "4 databases."
    db04 = result["copies"]["DB04"]
    assert db04["active"] == "EX3"
    assert db04["mounted"] is True
    assert set(db04["healthy"]) == {"EX1", "EX3"}


def test_only_the_databases_with_a_copy_on_a_server() -> None:
    with estate() as lab:
        assert list(perform(lab, database_info, only_on=["ex2"])["copies"]) == ["DB01", "DB02", "DB03"]


def test_unhealthy_databases_are_named_and_fail_no_task() -> None:
    databases = {
        "DB01": {"copies": ["ex1", "ex2"], "states": {"ex2": "Failed"}},
        "OLD": {"copies": ["ex3"], "mounted": False},
    }
    with estate(databases=databases) as lab:
        result = perform(lab, database_info)
    assert result["failed"] is False
    assert result["copies"]["DB01"]["healthy"] == ["EX1"]
    assert result["msg"] == "2 databases; not mounted: OLD; down to one healthy copy: DB01."


def test_a_refused_logon_is_no_empty_list() -> None:
    with estate() as lab:
        result = perform(lab, database_info, password="mistyped")
    assert result["failed"]
    assert "copies" not in result


def test_a_failed_cmdlet_is_no_empty_list() -> None:
    with estate() as lab, failing_cmdlet(lab.world, "Get-MailboxDatabaseCopyStatus"):
        result = perform(lab, database_info)

    assert result["failed"]
    assert "copies" not in result
