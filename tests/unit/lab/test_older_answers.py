# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets of Exchange 2013 and 2016 whose output differs from that of later versions."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from .exchange_shell import Shell, estate


def test_a_client_access_server_has_no_roles_to_be_tested() -> None:
    hosts: dict[str, Any] = {"mbx1": {"product": "2013"}, "cas1": {"product": "2013", "role": "client_access"}}
    shell = Shell(make_world(estate(update="exchange-2023-03-su", hosts=hosts)))
    assert all(row["RequiredServicesRunning"] for row in shell("Test-ServiceHealth", Server="mbx1"))
    with pytest.raises(Problem, match=r"no Microsoft Exchange 2007 server roles installed on CAS1\.contoso") as found:
        shell("Test-ServiceHealth", Server="cas1")
    assert found.value.kind == "NoExchangeRoleInstalledException"
    assert found.value.category == 5
    assert [row["Name"] for row in shell("Get-TransportService")] == ["MBX1"]
    with pytest.raises(Problem, match="'cas1' couldn't be found"):
        shell("Get-TransportService", Identity="cas1")


@pytest.mark.parametrize(("product", "shown"), [("2013", [3, 3, 3]), ("2016", [3, 3, 3]), ("2019", [1, 2, 3])])
def test_the_copies_of_older_versions_show_one_preference(product: str, shown: list[int]) -> None:
    hosts = {name: {"product": product} for name in ("ex1", "ex2", "ex3")}
    dag = {"members": [*hosts], "databases": {"DB01": {}}}
    shell = Shell(make_world(estate(hosts=hosts, dags={"DAG1": dag})))
    rows = shell("Get-MailboxDatabaseCopyStatus", Identity="DB01")
    assert [row["ActivationPreference"] for row in rows] == shown
    pairs = shell("Get-MailboxDatabase", Identity="DB01")[0]["ActivationPreference"].items
    assert [pair.text for pair in pairs] == ["[EX1, 1]", "[EX2, 2]", "[EX3, 3]"]
