# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remedies for obstacles to a member's turn, as commands that can be pasted."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.maintenance_checks import objections
from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.state import Dag
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.dag import DagFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import database, member, plain

DOWN = {"up": False, "node": "down"}


def remedy(found: dict[str, Any], about: str = "") -> str:
    """Return the remedies for the maintenance of EX1, for objections that begin with ``about``."""
    told = [
        each.remedy
        for each in objections(Dag.read("DAG1", read_as(DagFacts, found, "DAG1")), "EX1")
        if each.what.startswith(about)
    ]
    assert told, "nothing is in the way"
    return " ".join(dict.fromkeys(told))


@pytest.mark.parametrize(
    ("changes", "line"),
    [
        ({"policy": "Blocked"}, "(Set-MailboxServer EX2 -DatabaseCopyAutoActivationPolicy Unrestricted)"),
        (
            {"policy": "IntrasiteOnly", "site": "Milan"},
            "(Set-MailboxServer EX2 -DatabaseCopyAutoActivationPolicy Unrestricted)",
        ),
        ({"move_now": True}, "(Set-MailboxServer EX2 -DatabaseCopyActivationDisabledAndMoveNow $false)"),
        ({"node": "paused"}, "(Resume-ClusterNode EX2)"),
        ({"up": False}, "(Invoke-Command EX2 { Start-Service MSExchangeRepl })"),
        (
            {"held": {"HubTransport": "Draining"}},
            "Set-ServerComponentState EX2 -Component HubTransport -Requester Maintenance -State Active; Restart",
        ),
        ({"max_active": 0}, "(Set-MailboxServer EX2 -MaximumActiveDatabases 1)"),
        ({"max_active": 9, "max_preferred": 0}, "(Set-MailboxServer EX2 -MaximumPreferredActiveDatabases 1)"),
    ],
)
def test_a_member_problem_gets_a_matching_remedy(changes: dict[str, Any], line: str) -> None:
    found = plain(2, {"DB01": "12"})
    found["members"]["EX2"] = member(**changes)
    assert line in remedy(found, "DB01")


@pytest.mark.parametrize(
    ("copy", "line"),
    [
        ({"status": "Suspended"}, "(Resume-MailboxDatabaseCopy 'Chief''s mail\\EX2')"),
        ({"activation_suspended": True}, "(Resume-MailboxDatabaseCopy 'Chief''s mail\\EX2')"),
        ({"status": "FailedAndSuspended"}, "(Update-MailboxDatabaseCopy 'Chief''s mail\\EX2' -DeleteExistingFiles)"),
        ({"status": "Failed"}, "(Get-MailboxDatabaseCopyStatus 'Chief''s mail\\EX2' | Format-List *Error*)"),
        ({"status": "ServiceDown"}, "(Invoke-Command EX2 { Start-Service MSExchangeRepl })"),
        ({"status": "Seeding"}, "(Get-MailboxDatabaseCopyStatus 'Chief''s mail\\EX2')"),
        ({"replay_queue": 99}, "(Get-MailboxDatabaseCopyStatus 'Chief''s mail\\EX2')"),
        ({"index": "Failed"}, "(Update-MailboxDatabaseCopy 'Chief''s mail\\EX2' -CatalogOnly)"),
        ({"index": "Crawling"}, "(Get-MailboxDatabaseCopyStatus 'Chief''s mail\\EX2')"),
        ({"lag": 86400.0}, "(Add-MailboxDatabaseCopy 'Chief''s mail' -MailboxServer EX3)"),
    ],
)
def test_a_copy_problem_gets_a_matching_remedy(copy: dict[str, Any], line: str) -> None:
    found = plain(3, {})
    found["databases"]["Chief's mail"] = database("12", EX2=copy)
    assert line in remedy(found)


def test_one_word_to_a_member_is_said_once_for_all_its_databases() -> None:
    found = plain(2, {"DB01": "12", "DB02": "12"})
    found["members"]["EX2"] = member(policy="Blocked")
    assert remedy(found).count("Set-MailboxServer") == 1


def test_a_database_without_copies_is_accepted_copied_or_emptied() -> None:
    told = remedy(plain(2, {"DB01": "12", "Old mail": "1"}))
    assert "(mailops_exchange_copies_left: 0)" in told
    assert "(Add-MailboxDatabaseCopy 'Old mail' -MailboxServer EX2)" in told
    line = "Get-Mailbox -Database 'Old mail' -ResultSize Unlimited | New-MoveRequest -TargetDatabase DB01"
    assert f"({line})" in told
    # Without another member or database, these commands are impossible, so they are not suggested.
    alone = remedy(plain(1, {"Old mail": "1"}, witness=None))
    assert "copies_left: 0" in alone
    assert "Add-Mailbox" not in alone
    assert "New-MoveRequest" not in alone


def removed(told: str) -> bool:
    lines = (
        'foreach ($each in Get-MailboxDatabase -Server EX3) { Remove-MailboxDatabaseCopy "$($each.Name)\\EX3" '
        "-Confirm:$false }",
        "Remove-DatabaseAvailabilityGroupServer DAG1 -MailboxServer EX3 -ConfigurationOnly",
    )
    return f"({'; '.join(lines)})" in told


def test_a_dead_member_is_named_where_that_is_enough_and_removed_where_it_is_not() -> None:
    """Of four members, three have a majority without the dead one. Of three, the other two cannot spare one."""
    found = plain(4, {"DB01": "12"})
    found["members"]["EX3"] = member(**DOWN)
    told = remedy(found, "EX3 is out of service")
    assert "(mailops_exchange_dead_members: [EX3])" in told
    assert not removed(told)
    found["members"]["EX3"]["dead"] = True
    assert objections(Dag.read("DAG1", read_as(DagFacts, found, "DAG1")), "EX1") == []

    found = plain(3, {"DB01": "12"})
    found["members"]["EX3"] = member(**DOWN)
    for about in ("EX3 is out of service", "Without EX1 the cluster"):
        told = remedy(found, about)
        assert removed(told)
        assert "dead_members" not in told
        assert "Start EX3" in told


def test_a_copy_on_a_dead_member_is_counted_no_more_or_gets_a_substitute() -> None:
    found = plain(4, {"DB01": "123"})
    found["members"]["EX3"] = member(**DOWN, dead=True)
    told = remedy(found, "DB01 would keep 1 of the 2")
    assert removed(told)
    assert "(mailops_exchange_copies_left: 1)" in told
    assert "Start EX3" not in told
    found["databases"]["DB01"] = database("13")
    told = remedy(found, "DB01 would keep no copy")
    assert "(Add-MailboxDatabaseCopy DB01 -MailboxServer EX2)" in told
    assert not removed(told)
