# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lines for an administrator to type: each holds a single command, whatever the names of servers and components."""

from datetime import UTC, datetime
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag.manual_commands import (
    end_maintenance_commands,
    set_state_command,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.organization import problems_of

ODD = "x; echo 42"
SAFE = "'x; echo 42'"


def test_texts_of_servers_are_in_quotes() -> None:
    assert set_state_command("EX1", "HubTransport", "Maintenance", "Active").count("'") == 0
    assert set_state_command(ODD, ODD, ODD, ODD) == (
        f"Set-ServerComponentState {SAFE} -Component {SAFE} -Requester {SAFE} -State {SAFE}"
    )
    note = {"member": {"paused": False, "policy": ODD}, "components": {}}
    lines = end_maintenance_commands(ODD, note, services={ODD: {"start_type": "auto"}})
    assert not any(ODD in each.replace(SAFE, "") for each in lines)


def test_a_member_without_its_state_file_gets_the_same_commands() -> None:
    names = ("HubTransport", "ServerWideOffline", "HighAvailability")
    saved = {"components": {name: {} for name in names}, "member": {"policy": "Unrestricted", "paused": False}}
    lines = end_maintenance_commands("M1", saved)
    assert [line.split()[0] for line in lines] == [
        *("Set-ServerComponentState", "Set-ServerComponentState", "Resume-ClusterNode", "Set-MailboxServer"),
        *("Set-ServerComponentState", "Restart-Service"),
    ]
    lines.insert(4, "Set-MailboxServer M1 -DatabaseCopyActivationDisabledAndMoveNow $false")
    assert end_maintenance_commands("M1", member=True) == lines
    assert end_maintenance_commands("M1", requests=[(name, "Maintenance") for name in names], member=True) == lines


def test_problems_of_a_server_hold_no_second_command() -> None:
    asked = {"state": "Inactive", "registry": {ODD: "Inactive"}, "directory": {}}
    server: dict[str, Any] = {
        "name": ODD,
        "version": None,
        "cumulative_update": None,
        "newest_update": None,
        "components": {ODD: asked},
        "health": [ODD],
        "unread_certificates": 1,
    }
    remedies = [problem["remedy"] for problem in problems_of(server, datetime.now(UTC))]
    assert len(remedies) == 3
    assert not any(ODD in each.replace(SAFE, "") for each in remedies)
