# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates for a computer with only the management tools: none needs data that only a server has."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import judged, row
from ansible_collections.mailops.exchange.tests.unit.gates.cumulative_estate import CU15, RUNNING, closed
from ansible_collections.mailops.exchange.tests.unit.gates.cumulative_estate import estate as for_setup
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import STATEMENTS, estate


def beside(*, alone: bool = False) -> dict[str, Any]:
    """Return an estate with a server and such a computer, or only the computer."""
    given = estate()
    tools = {**given["hosts"]["ex1"], "exchange": {**given["hosts"]["ex1"]["exchange"], "role": "tools"}}
    tools["exchange"] |= {"computer_name": "ADM1", "services": {}}
    given["hosts"] = {"adm1": tools} if alone else {**given["hosts"], "adm1": tools}
    return given


@pytest.mark.parametrize("alone", [False, True])
def test_server_checks_are_skipped_for_management_tools(alone: bool) -> None:
    given = beside(alone=alone)
    if alone:
        given["organization"] = None
    found = judged(given, statements=STATEMENTS)
    assert found["problems"] == []
    about = {each["id"] for each in found["gates"] if each["host"] == "adm1"}
    assert not about & {"backup_databases", "certificates", "in_service", "services_enabled"}
    assert {"channel", "package", "setup_account"} <= about
    assert bool([each for each in found["gates"] if each["id"] == "remote_shell"]) is not alone
    back = row(found, "rollback")["observed"]
    assert "On adm1 only the management tools are updated: to roll back, uninstall them" in back
    assert ("from ex1: Microsoft advises against it" in back) is not alone


def test_its_system_state_stops_nobody() -> None:
    """That of a server closes the gate."""
    found = judged(beside(), statements=STATEMENTS[:1])
    results = {each["host"]: each["result"] for each in found["gates"] if each["id"] == "backup_system_state"}
    assert results == {"ex1": "failed", "adm1": "warning"}


def test_a_security_update_needs_no_account_of_the_domain() -> None:
    given = beside(alone=True)
    given["hosts"]["adm1"]["facts"]["account"] = None
    assert judged(given, statements=STATEMENTS)["problems"] == []


def test_services_disabled_on_client_windows_fail_no_check() -> None:
    given = for_setup(*CU15)
    host = given["hosts"]["ex1"]
    host["facts"]["services"] = {"RemoteRegistry": {**RUNNING, "start_type": "disabled"}}
    assert closed(given) == {"prerequisites"}
    host["exchange"] |= {"role": "tools", "os": {"name": "workstation"}}
    assert closed(given) == set()
