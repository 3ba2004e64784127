# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cmdlets of Exchange that answer from a row of a table."""

from types import SimpleNamespace

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import StandingClock


class ScriptedShell(ExchangeShell):
    """A shell whose objects come from ``answer(cmdlet, identity)``. If that returns None, the cmdlets are down."""

    def __init__(self, answer):
        super().__init__(SimpleNamespace(clock=StandingClock(), server="EX9", close=lambda: None))
        self.answer = answer
        self.asked = []

    def ask(self, cmdlet, /, **parameters):
        identity = parameters.get("Identity") or parameters.get("Server")
        self.asked.append((cmdlet, identity))
        objects = self.answer(cmdlet, identity)
        if objects is None:
            raise Unreadable("the cmdlets are down")
        return objects


def component_states(inactive):
    """Return the objects of Get-ServerComponentState. ``inactive``: component -> its requester."""
    return [
        {
            "Component": name,
            "State": "Inactive" if name in inactive else "Active",
            "LocalStates": [{"Requester": inactive[name], "State": "Inactive"}] if name in inactive else [],
            "RemoteStates": [],
            "ServerWideOfflineIsOffline": "ServerWideOffline" in inactive,
        }
        for name in ("ServerWideOffline", "HubTransport", "MapiProxy")
    ]


def exchange_server(name):
    """Return an object of Get-ExchangeServer."""
    version = "Version 15.2 (Build 1748.10)"
    return {"Name": name, "Fqdn": name, "Site": "Rome", "ServerRole": "Mailbox", "AdminDisplayVersion": version}
