# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The node on which a virtual server can be returned to service."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions import virtual_server_recovery
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.virtual_server_recovery import (
    find_suitable_node,
    restore_virtual_server,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.model import ClusterState, Group

from ....support.sessions.action_runner import FakeSession


@pytest.mark.parametrize(
    ("owner", "node_updated", "server_upgraded", "expected"),
    [
        # Nothing is installed yet, so it comes online on its node.
        ("N1", False, False, "N1"),
        ("N2", False, False, "N2"),
        # Installed, but not moved: it is still on a node with its version.
        ("N1", True, False, "N1"),
        # Moved to the updated node, but not upgraded: it has to go back.
        ("n2", True, False, "N1"),
        # After a failover to a node with an unknown version, it goes back to the previous owner.
        ("N3", True, False, "N1"),
        # Upgraded: it needs an updated node, but not the one that it has left.
        ("N2", True, True, "N2"),
        ("N1", True, True, "N2"),
        ("N3", True, True, "N3"),
        # Upgraded, but neither this node nor the one that it has left is updated.
        ("N2", False, True, None),
        ("N1", False, True, None),
        # A hotfix does not upgrade virtual servers.
        ("N1", True, None, "N1"),
        ("N2", False, None, "N2"),
        ("N2", True, None, "N2"),
    ],
)
def test_carrier(owner: str, node_updated: bool, server_upgraded: bool | None, expected: str | None) -> None:
    found = find_suitable_node(
        owner=owner, here="N2", fallback="N1", node_updated=node_updated, server_upgraded=server_upgraded
    )
    assert found == expected


def test_without_a_fallback_no_node_is_known() -> None:
    assert find_suitable_node(owner="N2", here="N2", fallback=None, node_updated=True, server_upgraded=False) is None


class Cluster:
    """Cluster in which N2 is updated, and a virtual server comes online only on a node with its version."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, owner: str, state: str, *answers: bool) -> None:
        """Create the cluster. ``answers``: whether it is upgraded, for each read of the directory; the last is true."""
        self.owner, self.state, self.answers = owner, state, list(answers)
        self.did: list[str] = []
        for name, value in (
            ("read_cluster", self.read),
            ("computer_name", lambda session: "N2"),
            ("read_version_facts", lambda session: {}),
            ("shows_whole_update", lambda update, marks: True),
            (
                "has_service_pack",
                lambda update, entry: self.answers.pop(0) if len(self.answers) > 1 else self.answers[0],
            ),
        ):
            monkeypatch.setattr(virtual_server_recovery, name, value)
        monkeypatch.setattr(virtual_server_recovery.operations, "move_group", self.move)
        monkeypatch.setattr(virtual_server_recovery.operations, "bring_online", self.online)

    def read(self, session: Any, settle: float, *, restoring: bool = False) -> ClusterState:
        group = Group(self.owner, self.state, [], ["N1", "N2"], virtual_server=True, quorum=False, network_name="EVS1")
        return ClusterState("running", "mail", groups={"EVS1": group})

    def move(self, session: Any, group: str, node: str, timeout: float) -> dict[str, Any]:
        self.did.append(f"move {node}")
        self.owner = node
        return {"events": [{"event": "moved"}]}

    def online(self, session: Any, group: str, timeout: float, leave_offline: Any) -> dict[str, Any]:
        self.did.append("online")
        if (self.owner == "N2") != self.answers[-1]:
            self.state = "failed"
            raise CommandFailed("it does not come online", events=[{"event": "offline"}])
        self.state = "online"
        return {"after": {"owner": self.owner, "state": "online"}, "events": [{"event": "online"}]}

    def serve(self) -> dict[str, Any]:
        return restore_virtual_server(FakeSession(), "EVS1", {"upgrades_virtual_server": True}, Directory(), "N1", 900)


class Directory:
    """Directory without entries. The cluster above decides whether the virtual server is upgraded."""

    def servers(self) -> dict[str, dict[str, Any]]:
        return {}


def test_an_online_virtual_server_is_left_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster(monkeypatch, "N1", "online", False)
    assert cluster.serve()["changed"] is False
    assert cluster.did == []


def test_a_virtual_server_of_the_old_version_goes_back(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster(monkeypatch, "N2", "partially_online", False)
    result = cluster.serve()
    assert cluster.did == ["move N1", "online"]
    assert result["before"] == {"owner": "N2", "state": "partially_online"}
    assert result["after"] == {"owner": "N1", "state": "online"}
    assert [event["event"] for event in result["events"]] == ["moved", "online"]


def test_a_virtual_server_upgraded_manually_returns_to_the_updated_node(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster(monkeypatch, "N2", "partially_online", False, True)
    result = cluster.serve()
    assert cluster.did == ["move N1", "online", "move N2", "online"]
    assert result["after"] == {"owner": "N2", "state": "online"}
    assert [event["event"] for event in result["events"]] == ["moved", "offline", "moved", "online"]


def test_a_virtual_server_that_comes_online_nowhere_fails_with_its_events(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster(monkeypatch, "N2", "partially_online", False)
    monkeypatch.setattr(virtual_server_recovery.operations, "bring_online", _fails)
    with pytest.raises(CommandFailed) as caught:
        cluster.serve()
    assert [event["event"] for event in caught.value.details["events"]] == ["moved", "offline"]
    assert cluster.did == ["move N1"]


def test_without_a_directory_nothing_is_touched(monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster(monkeypatch, "N2", "offline", False)
    with pytest.raises(Refused, match="without Active Directory"):
        restore_virtual_server(FakeSession(), "EVS1", {"upgrades_virtual_server": True}, None, "N1", 900)
    assert cluster.did == []


def _fails(session: Any, group: str, timeout: float, leave_offline: Any) -> dict[str, Any]:
    raise CommandFailed("it does not come online", events=[{"event": "offline"}])
