# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster of the lab whose states a table sets, also those that the lab would not reach by itself."""

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

STORE = "Information Store"
SMTP = "SMTP"
"""Parts of the types of two resources."""


class ScriptedNode(LabSession):
    """A session to a node. N1 owns EVS1 and the quorum, and N2 a file share.

    ``before``: changes to the cluster. ``effects``: if there are any, the first changing command only begins them, and
    each pause brings the next one. ``later``: the same without a command. ``words``: replaced in all output.
    """

    exit_code = 0
    """Of the command that begins the effects."""

    def __init__(self, before=(), effects=(), later=(), host="n1", words=None):
        hosts = {name: {"cluster": "mail"} for name in ("n1", "n2", "n3")}
        super().__init__(world_of({**CLUSTER, "hosts": hosts}), host)
        self.poll_interval = 25.0
        self.cluster = self.world.clusters["mail"]
        self.commands = []
        self._words = words or {"Initializing": "Inizializza?"}
        self._effects = list(effects)
        self._coming = list(later)
        self._sleep = self.clock.sleep
        self.clock.sleep = self._pause
        for change in before:
            self._apply(change)

    def _apply(self, change):
        with self.world.clock.lock:
            change(self.cluster)
            self.world.changed()

    def _pause(self, seconds):
        self._sleep(seconds)
        if self._coming:
            self._apply(self._coming.pop(0))

    def _send(self, call):
        if call.changes:
            self.commands.append(call.line)
        if call.changes and self._effects:
            first, *self._coming = self._effects
            self._effects = []
            self._apply(first)
            return Output(self.exit_code, "")
        output = super()._send(call)
        text = output.stdout
        for word, other in self._words.items():
            text = text.replace(word, other)
        return Output(output.exit_code, text, output.stderr)

    def attempt(self, operation, *arguments, **options):
        """Return "changed", "as it was" or the error's message, and the events."""
        try:
            result = operation(self, *arguments, timeout=300, **options)
            outcome = "changed" if result["changed"] else "as it was"
        except HostError as error:
            result = error.details
            outcome = f"{error.message} {error.remedy}"
        return outcome, " ".join(event["event"] for event in result.get("events", ()))


def group(state=None, kind="", owner=None, name="EVS1", by_command=True):
    """Return a change of a group's owner, and of the state of its resources whose type contains ``kind``.

    ``by_command``: a resource that goes offline gets the persistent state 0.
    """

    def change(cluster):
        found = cluster.groups[name]
        found.owner = owner or found.owner
        for resource in found.resources:
            if state and kind in resource.type:
                resource.state = "initializing" if state == "unknown" else state
                resource.persistent_state = int(state != "offline" or not by_command)

    return change


def node(name, state):
    """Return a change of a node's state."""
    return lambda cluster: setattr(cluster.nodes[name], "state", state)
