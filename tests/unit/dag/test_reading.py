# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's data about a group, read from the forms that real servers return."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.result_fields import Answer, parse_results
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.dags import read_dags


class Shell:
    """Stand-in for the remote shell, which returns objects of an Exchange 2016 server unless a test changes them."""

    def __init__(self, database: dict[str, Any], **active: Any) -> None:
        copy = {
            "DatabaseName": "Mailbox Database 1",
            # In lower case, unlike the other names [V].
            "ActiveDatabaseCopy": "ex2",
            "ActivationPreference": 1,
            "ActivationSuspended": False,
            "CopyQueueLength": 0,
            "ReplayQueueLength": 0,
            "ContentIndexState": "Healthy",
        }

        group = {
            "Name": "DAG1",
            "Servers": ["EX1", "EX2"],
            "OperationalServers": ["EX1", "ex2"],
            "ServersInMaintenance": [],
            "PrimaryActiveManager": "EX1",
            "WitnessServer": "fs1.contoso.example",
            "WitnessShareInUse": "Primary",
        }
        server = {
            "DatabaseAvailabilityGroup": "DAG1",
            "DatabaseCopyAutoActivationPolicy": "Unrestricted",
            "DatabaseCopyActivationDisabledAndMoveNow": False,
            "MaximumActiveDatabases": None,
            "MaximumPreferredActiveDatabases": None,
        }

        self.answers: dict[str, list[dict[str, Any]]] = {
            "Get-MailboxServer": [{"Name": "EX1", **server}, {"Name": "EX2", **server}],
            "Get-DatabaseAvailabilityGroup": [group],
            "Get-MailboxDatabase": [{"Name": "mailbox database 1", "ReplayLagTimes": None, **database}],
            "Get-MailboxDatabaseCopyStatus": [
                {**copy, "MailboxServer": "EX1", "ActiveCopy": False, "Status": "Healthy"},
                {**copy, "MailboxServer": "EX2", "ActiveCopy": True, "Status": "Mounted", **active},
            ],
        }

    def read(self, cmdlet: str, **unused_parameters: Any) -> list[Answer]:
        return parse_results(cmdlet, "ex1", self.answers.get(cmdlet, []))[0]

    def for_each(self, servers: list[str], read: Any, **unused_options: Any) -> dict[str, Any]:
        return {name: read(self, name) for name in servers}


def found(database: dict[str, Any], **active: Any) -> dict[str, Any]:
    shell: Any = Shell(database, **active)
    read: dict[str, Any] = read_dags(shell)["DAG1"]["databases"]["Mailbox Database 1"]
    return read


@pytest.mark.parametrize(
    ("pairs", "preferences"),
    [
        (["[EX1, 2]", "[EX2, 1]"], {"EX1": 2, "EX2": 1}),
        ([{"Key": "ex1.contoso.example", "Value": 2}, {"Key": "EX2", "Value": 1}], {"EX1": 2, "EX2": 1}),
        # If the database does not have them, the preferences of the copies are used.
        (None, {"EX1": 1, "EX2": 1}),
    ],
)
def test_preferences_are_those_of_the_database(pairs: Any, preferences: dict[str, int]) -> None:
    copies = found({"ActivationPreference": pairs})["copies"]
    assert {member: copy["preference"] for member, copy in copies.items()} == preferences


@pytest.mark.parametrize(
    ("status", "mounted"), [("Mounted", True), ("Dismounted", False), ("Mounting", None), ("ServiceDown", None)]
)
def test_dismounted_is_what_exchange_calls_so(status: str, mounted: bool | None) -> None:
    assert found({}, Status=status)["mounted"] is mounted


def test_a_recovery_database_is_known() -> None:
    assert found({"Recovery": True})["recovery"] is True
    assert found({"Recovery": None})["recovery"] is False
