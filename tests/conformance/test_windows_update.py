# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A search by ansible.windows.win_updates. Nothing is downloaded or installed."""

import pytest

from ansible.plugins.loader import action_loader
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.own_connection import WINRM, can_go_beside
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.windows_update import MODULE
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_categories import classification
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_offers import Selection

from .machine import Machine, is_simulated
from .page import ROOT, relied_on_by

CLIENT = ROOT / "roles/update_tasks/tasks/win_updates.yml"
OF_THE_LAB = ROOT / "lab/hooks/win_updates.yml"
LIMIT = 1200


def search(machine: Machine, session: WindowsSession) -> dict:
    """Return the result of the first call that the collection makes for a search."""
    calls = machine.do("windows_update_calls", {"goal": "searched", "timeout": LIMIT})
    arguments = calls["next"]["arguments"]
    assert arguments["state"] == "searched"
    # The module cannot run over the collection's own connection.
    way = {} if can_go_beside(machine.variables.get("ansible_connection")) else machine.by("psrp", session.endpoint)
    client = CLIENT
    if is_simulated(session):
        client, way = OF_THE_LAB, {"ansible_connection": WINRM}
    task = {
        "ansible.builtin.include_tasks": {
            "file": str(client),
            "apply": {"timeout": LIMIT, "ignore_errors": True, "ignore_unreachable": True},
        }
    }
    facts = machine.play(task, update_tasks_windows_calls=calls, update_tasks_windows_arguments=arguments, **way)
    return facts["update_tasks_windows"]


@relied_on_by(CLIENT, Selection.offers, classification)
def test_a_search(machine: Machine, session: WindowsSession) -> None:
    """The module win_updates takes our arguments, and each offer has a title and a classification that we know."""
    if not action_loader.find_plugin_with_context(MODULE).resolved:
        pytest.skip("the collection ansible.windows is missing (run make clean, and rerun)")
    if session.services(["wuauserv"])["wuauserv"].start_type == "disabled":
        pytest.skip("the service Windows Update (wuauserv) is disabled")
    result = search(machine, session)
    failed, why = bool(result.get("failed") or result.get("unreachable")), result.get("msg")
    assert not failed, why
    assert result["changed"] is False
    assert result["installed_update_count"] == 0
    offers = Selection(["*"]).offers(result)
    assert len(offers) == len(result["updates"]) + len(result["filtered_updates"])
    unknown = [
        each["categories"] for each in offers if not (each["title"] and any(map(classification, each["categories"])))
    ]
    assert not unknown, unknown
