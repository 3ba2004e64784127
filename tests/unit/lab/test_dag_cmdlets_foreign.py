# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A database availability group that pypsrp's own classes read and change."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.unit.lab.pypsrp_client import invoke, listed, properties, refusal

from ...support.estates.exchange_site import Site, contoso_dag, served

FULL = "PowerShell/?SerializationLevel=Full"


@pytest.fixture
def site() -> Iterator[Site]:
    with served(contoso_dag()) as running:
        yield running


def where(site: Site) -> dict[str, str]:
    """Return the server of each database's active copy, as Get-MailboxDatabaseCopyStatus reports it."""
    found = properties(invoke(site, "Get-MailboxDatabaseCopyStatus", Identity="*"))
    return {each["DatabaseName"]: each["MailboxServer"] for each in found if each["ActiveCopy"]}


def test_what_a_group_tells(site: Site) -> None:
    (plain,) = properties(invoke(site, "Get-DatabaseAvailabilityGroup"))
    assert listed(plain["Servers"]) == ["EX1", "EX2", "EX3"]
    assert plain["PrimaryActiveManager"] is None
    (live,) = properties(invoke(site, "Get-DatabaseAvailabilityGroup", Identity="dag1", Status=True))
    assert live["PrimaryActiveManager"] == "EX1"
    assert live["WitnessShareInUse"] == "None"
    assert listed(live["OperationalServers"]) == ["EX1", "EX2", "EX3"]


def test_how_often_databases_go_home(site: Site) -> None:
    dag = site.organization.dags["DAG1"]
    invoke(site, "Set-DatabaseAvailabilityGroup", Identity="DAG1", PreferenceMoveFrequency="-00:00:00.0010000")
    assert dag.moves_home_every is None
    invoke(site, "Set-DatabaseAvailabilityGroup", Identity="DAG1", PreferenceMoveFrequency="02:00:00")
    assert dag.moves_home_every == 7200
    invoke(site, "Set-DatabaseAvailabilityGroup", Identity="DAG1", SkipDagValidation=True)
    assert dag.validations == 2
    (found,) = properties(invoke(site, "Get-DatabaseAvailabilityGroup"))
    assert found["PreferenceMoveFrequency"] == "PT2H"


def test_copies_by_name_and_by_server(site: Site) -> None:
    def names(**asked: Any) -> list[str]:
        return [each["Name"] for each in properties(invoke(site, "Get-MailboxDatabaseCopyStatus", **asked))]

    assert names(Identity="DB01") == [r"DB01\EX1", r"DB01\EX2"]
    assert names(Identity=r"DB02\ex3") == [r"DB02\EX3"]
    assert names(Server="EX3") == names(Identity=r"*\EX3") == [r"Archive\EX3", r"DB02\EX3"]
    assert names() == [r"DB01\EX1", r"DB02\EX1"]
    assert len(names(Identity="*")) == 6


def test_a_copy_and_its_logs(site: Site) -> None:
    copy = site.organization.databases[0].copies[1]
    copy.copy_queue, copy.replay_queue = 12.0, 30.0
    (found,) = properties(invoke(site, "Get-MailboxDatabaseCopyStatus", path=FULL, Identity=r"DB01\EX2"))
    assert str(found["Status"]) == "Healthy"
    assert found["ActiveDatabaseCopy"] == "ex1"
    assert found["LastLogGenerated"] - found["LastLogInspected"] == found["CopyQueueLength"] == 12
    assert found["LastLogInspected"] - found["LastLogReplayed"] == found["ReplayQueueLength"] == 30


def test_a_server_is_emptied_as_far_as_it_can_be(site: Site) -> None:
    site.organization.databases[0].copies[1].lasting = "Suspended"
    shell = invoke(site, "Move-ActiveMailboxDatabase", Server="EX1", Confirm=False)
    assert shell.output == []
    assert where(site)["DB01"] == "EX1"
    (error,) = shell.streams.error
    assert error.reason == "AmDbActionWrapperException"
    assert "following state: 'Suspended'" in str(error)
    assert invoke(site, "Resume-MailboxDatabaseCopy", Identity=r"DB01\EX2").output == []
    (moved,) = properties(invoke(site, "Move-ActiveMailboxDatabase", Server="EX1", Confirm=False))
    assert moved["ActiveServerAtStart"] == "ex1"
    assert moved["ActiveServerAtEnd"] == "ex2"
    assert where(site) == {"DB01": "EX2", "DB02": "EX2", "Archive": "EX3"}


def test_nobody_can_confirm(site: Site) -> None:
    shell = invoke(site, "Move-ActiveMailboxDatabase", Identity="DB01")
    assert "does not support user interaction" in str(shell.streams.error[0])
    assert where(site)["DB01"] == "EX1"


def test_a_server_that_is_to_hold_nothing(site: Site) -> None:
    asked: dict[str, Any] = {"DatabaseCopyActivationDisabledAndMoveNow": True}
    invoke(site, "Set-MailboxServer", Identity="EX2", DatabaseCopyAutoActivationPolicy="Blocked", **asked)
    assert where(site)["DB02"] == "EX3"
    (found,) = properties(invoke(site, "Get-MailboxServer", Identity="EX2"))
    assert found["DatabaseCopyAutoActivationPolicy"] == "Blocked"
    assert found["DatabaseAvailabilityGroup"] == "DAG1"
    assert found["DatabaseCopyActivationDisabledAndMoveNow"] is True


def test_a_suspended_copy(site: Site) -> None:
    shell = invoke(site, "Suspend-MailboxDatabaseCopy", Identity=r"DB01\EX1", Confirm=False)
    assert "is the active copy" in str(shell.streams.error[0])
    invoke(site, "Suspend-MailboxDatabaseCopy", Identity=r"DB01\EX2", SuspendComment="disk", Confirm=False)
    (found,) = properties(invoke(site, "Get-MailboxDatabaseCopyStatus", Identity=r"DB01\EX2"))
    assert found["Status"] == "Suspended"
    assert found["ActivationSuspended"] is True
    assert found["SuspendComment"] == "disk"
    members = properties(invoke(site, "Get-MailboxServerRedundancy", DatabaseAvailabilityGroup="DAG1"))
    assert {str(each["Identity"]): each["SafeForMaintenance"] for each in members} == {
        "EX1": False,
        "EX2": True,
        "EX3": False,
    }
    failed = [each for each in properties(invoke(site, "Test-ReplicationHealth", Identity="EX2")) if each["Error"]]
    assert [each["Check"] for each in failed] == ["DBCopySuspended"]


def test_databases_and_who_has_copies(site: Site) -> None:
    found = {each["Name"]: each for each in properties(invoke(site, "Get-MailboxDatabase", Server="EX3", Status=True))}
    assert set(found) == {"DB02", "Archive"}
    assert found["DB02"]["ReplicationType"] == "Remote"
    assert found["Archive"]["ReplicationType"] == "None"
    assert listed(found["DB02"]["ActivationPreference"]) == ["[EX2, 1]", "[EX3, 2]", "[EX1, 3]"]
    assert found["DB02"]["MountedOnServer"] == "EX2.contoso.example"


def test_exchange_2013_lacks_what_came_later(site: Site) -> None:
    for server in site.organization.servers.values():
        server.version = (15, 0, 1497, 2)
    skip = {"Identity": "DB01", "SkipMoveSuppressionChecks": True, "Confirm": False}
    assert "'SkipMoveSuppressionChecks'" in refusal(invoke(site, "Move-ActiveMailboxDatabase", **skip))
    (found,) = properties(invoke(site, "Get-DatabaseAvailabilityGroup"))
    assert "PreferenceMoveFrequency" not in found
