# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The failover cluster below a DAG (Exchange 2013 and later), read and changed through a node.

    cluster = FailoverCluster(session)       # session: to any running member, also to the one that is changed
    cluster.nodes()                          # {"EX1": "up", "EX2": "paused"}; other states: down, joining, unknown
    cluster.read_status()                    # ClusterStatus(nodes={...}, owner="EX1", ...): with the core group
    cluster.keeps_majority_without("EX2")
    cluster.move_core("EX1")                 # this and the next two return True if they have changed something
    cluster.pause("EX2")
    cluster.resume("EX2")

In check mode a necessary change raises ReadOnlyViolation. The cluster is reached by WMI, because not every server has
cluster.exe or the PowerShell modules for clusters. Classes, methods and numbers: [V] Microsoft's documentation of the
cluster's WMI provider and of the cluster API. A DAG without an IP address of its own can only be
reached through its members [V].
"""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from .console.commands import quote
from .errors import CommandFailed, ConnectionLost, Refused, Unreachable, Unreadable, WaitTimeout
from .session import Session
from .typed_fields import NotKnown
from .winrm.winrm_errors import OPERATION_TIMEOUT, fault_code
from .winrm.wmi.session import WindowsSession
from .wmi_fields import Row

NAMESPACE = "root/mscluster"
_EVENT_SOURCE = "Microsoft-Windows-FailoverClustering"
_QUARANTINE_EVENTS = (1672, 1675)
"""Events of a node that its cluster keeps out: its name is the first text, the end the third [V, Microsoft's "Failover
Clustering system log events"]."""
_QUARANTINE_SECONDS = 2.5 * 3600
"""Seconds for which such an event counts: the default is two hours [V]."""
_LOST_QUORUM_EVENT = 1177
"""Event of a node whose Cluster service shuts down for lack of quorum [V, Microsoft's page on that event]."""
_TIME = re.compile(r"(\d{4}/\d\d/\d\d)-(\d\d:\d\d)")
"""Beginning of a time in these events [V, a public report]."""
_NOT_PAUSED = 5058
"""Exit code of cluster.exe for a node that is not paused [V, Microsoft's system error codes]."""
UP = "up"
DOWN = "down"
PAUSED = "paused"
JOINING = "joining"
UNKNOWN = "unknown"
_STATES = {0: UP, 1: DOWN, 2: PAUSED, 3: JOINING}
# The other type of core group holds disks that nothing uses.
_CORE_GROUP_TYPE = 1
_MOVE = "MoveToNewNode"
"""The method that moves a group. It may return an error while the move is still running: the function that it calls
does so, with ERROR_IO_PENDING [V, MoveClusterGroup]. Which error WMI returns after the timeout is not documented."""


@dataclass(frozen=True)
class ClusterStatus:
    """Status of the cluster."""

    nodes: Mapping[str, str]
    """State of each node by its computer name: up, paused, down, joining or unknown."""
    owner: str
    """Node that owns the core group. For Exchange it is the primary active manager."""
    core: str
    """Name of the core group."""


class FailoverCluster:
    """Client for the failover cluster. ``timeout``: seconds that a change may take."""

    def __init__(self, session: Session, timeout: float = 120.0) -> None:
        """Create the client; nothing is sent yet. Raises Refused if the connection has no WMI."""
        if not isinstance(session, WindowsSession):
            raise Refused(
                f"the cluster of {session.host} cannot be read over this connection",
                remedy="set ansible_connection: mailops.exchange.winrm for this host",
            )
        self._session = session
        self._timeout = timeout

    # ---- reading -------------------------------------------------------------------------------------------

    def nodes(self) -> dict[str, str]:
        """Return the state of each node. Raises Unreadable if the cluster does not answer, and Unreachable."""
        rows = self._query("SELECT Name, State FROM MSCluster_Node")
        states = {row["Name"]: _STATES.get(row.value("State"), UNKNOWN) for row in rows}
        if not states:
            raise Unreadable(f"the cluster of {self._session.host} lists no nodes")
        return states

    def without_vote(self) -> list[str]:
        """Return the nodes whose vote an administrator has removed, if Windows reports it. Raises Unreachable."""
        try:
            rows = self._query("SELECT Name, NodeWeight FROM MSCluster_Node")
            return [row["Name"] for row in rows if row["NodeWeight"] == 0]
        except Unreadable:
            return []

    def quarantined_until(self, node: str) -> str:
        """Return until when the cluster keeps a node out, as Windows writes it, or "" if it is not known to do so.

        Since Windows Server 2016, a node that has left three times within an hour may not join, though its service
        runs. Only ask for a node that is down. Raises Unreadable and Unreachable.
        """
        since = self._session.clock.now() - _QUARANTINE_SECONDS
        events = self._session.events("System", source=_EVENT_SOURCE, ids=_QUARANTINE_EVENTS, since=since)
        reports = (event.strings for event in events if len(event.strings) > 2)
        end = next((end for name, _by, end, *_more in reports if name.lower() == node.lower()), "")
        time = _TIME.match(end)
        if time:
            return f"{time[1]} {time[2]}"
        return "the time that its event 1675 shows" if end else ""

    def quorum_losses(self, since: float) -> list[float]:
        """Return when this node has lost quorum since a time, oldest first. Raises Unreadable and Unreachable."""
        events = self._session.events("System", source=_EVENT_SOURCE, ids=[_LOST_QUORUM_EVENT], since=since)
        return sorted(event.time for event in events)

    def read_status(self) -> ClusterStatus:
        """Return the status of the nodes and of the core group. Raises the same errors as ``nodes``."""
        core = self._read_core_group()
        return ClusterStatus(self.nodes(), core["OwnerNode"], core["Name"])

    def read_if_owned(self, node: str, nodes: Mapping[str, str] | None = None) -> ClusterStatus | None:
        """Return the status if this node owns the core group, or None if another node does.

        ``nodes``: states that were just read. Raises Unreadable if the owner is not among them, because it could be
        this node.
        """
        core = self._read_core_group()
        owner = core["OwnerNode"]
        if owner.lower() == node.lower():
            return ClusterStatus(self.nodes(), owner, core["Name"])
        if owner.lower() not in map(str.lower, nodes or self.nodes()):
            raise Unreadable(
                f"the cluster of {self._session.host} reports {owner!r} as owner of its core group, which is not a "
                "node",
                remedy="run Get-ClusterGroup on a member; if it shows another owner, restart the Winmgmt service there",
            )
        return None

    def keeps_majority_without(self, node: str) -> bool:
        """Return whether the cluster, by its own count, would keep its majority if this node went offline now."""
        try:
            answer = self._session.wmi.call(
                "MSCluster_Node", "WillOfflineLoseQuorum", {}, namespace=NAMESPACE, keys={"Name": node}
            )
        except Unreadable as error:
            raise self._no_response_error(error) from None
        return not answer["ReturnValue"]

    def can_spare(self, node: str, *, complete: bool) -> bool:
        """Return whether the node may go offline. ``complete``: no other node is lost. Raises Unreadable if unknown."""
        try:
            return self.keeps_majority_without(node)
        except Unreadable:
            # Clusters before Windows Server 2012 cannot tell [V]. Then it is enough that no other node is lost.
            if not complete:
                raise
            return True

    def _read_core_group(self) -> Row:
        rows = self._query("SELECT GroupType, Name, OwnerNode FROM MSCluster_ResourceGroup WHERE IsCore=TRUE")
        core = next((row for row in rows if row["GroupType"] == _CORE_GROUP_TYPE), None)
        if core is None:
            raise Unreadable(f"the cluster of {self._session.host} does not report its core group")
        return core

    def _query(self, wql: str) -> list[Row]:
        try:
            return self._session.wmi.read(wql, namespace=NAMESPACE)
        except NotKnown:
            raise
        except Unreadable as error:
            raise self._no_response_error(error) from None

    def _no_response_error(self, error: Unreadable) -> Unreadable:
        return Unreadable(
            f"the cluster of {self._session.host} does not respond: {error.message}",
            remedy="check that the ClusSvc service is running there, and that the cluster has quorum",
            **error.details,
        )

    # ---- changing ------------------------------------------------------------------------------------------

    def pause(self, node: str, nodes: Mapping[str, str] | None = None) -> bool:
        """Pause a node, so that no group moves to it; its own groups stay. ``nodes``: states that were just read."""
        return self._set_node_state(node, PAUSED, "Pause", {"DrainType": "0", "TargetNode": ""}, nodes)

    def resume(self, node: str) -> bool:
        """Resume a paused node. No group moves back because of that."""
        return self._set_node_state(node, UP, "Resume", {"FailbackType": "0"})

    def resume_without_reading(self, node: str) -> None:
        """Resume a node without reading its state first, for a cluster that cannot be read.

        If WMI refuses that, use the cluster's own program, which Exchange requires. Raises CommandFailed.
        """
        try:
            self._session.change_by_wmi(
                f"resuming {node} in its cluster",
                "MSCluster_Node",
                "Resume",
                {"FailbackType": "0"},
                namespace=NAMESPACE,
                keys={"Name": node},
                void=True,
            )
        except (CommandFailed, Unreachable) as error:
            self._session.trace(f"trying cluster.exe after: {error.message}")
            output = self._session.run(f"cluster.exe node {quote(node)} /resume", changes=True)
            if output.exit_code not in (0, _NOT_PAUSED):
                raise

    def move_core(self, node: str, status: ClusterStatus | None = None) -> bool:
        """Move the core group to a node. Raises Refused if the node is not up.

        ``status``: status of the cluster, if it was just read.
        """
        status = status or self.read_status()
        target = _canonical_node(status.nodes, node)
        if status.owner.lower() == target.lower():
            return False
        if status.nodes[target] != UP:
            raise Refused(
                f"the core group of the cluster cannot move to {target}, which is {status.nodes[target]}",
                remedy="specify a node that is up, or resume this one",
            )
        self._change(
            f"moving the core group of the cluster to {target}",
            lambda: self._read_core_group()["OwnerNode"].lower() == target.lower(),
            ("MSCluster_ResourceGroup", _MOVE, status.core),
            {"NodeName": target, "TimeOut": str(self._method_timeout())},
        )
        return True

    def _method_timeout(self) -> int:
        """Return the seconds that a method may wait: less than the timeout of its request, or no response comes."""
        return max(1, min(int(self._timeout), self._session.endpoint.operation_timeout * 3 // 4))

    def _set_node_state(
        self,
        node: str,
        wanted: str,
        method: str,
        arguments: Mapping[str, str],
        nodes: Mapping[str, str] | None = None,
    ) -> bool:
        """Pause or resume a node. Raises Refused if the node is not active in the cluster."""
        nodes = nodes or self.nodes()
        name = _canonical_node(nodes, node)
        if nodes[name] == wanted:
            return False
        if nodes[name] not in (UP, PAUSED):
            raise Refused(
                f"{name} is not active in its cluster: it is {nodes[name]}",
                remedy=f"start the ClusSvc service on {name}",
            )
        self._change(
            f"{'pausing' if wanted == PAUSED else 'resuming'} {name} in its cluster",
            lambda: self.nodes().get(name) == wanted,
            ("MSCluster_Node", method, name),
            arguments,
        )
        return True

    def _change(
        self, what: str, is_done: Callable[[], bool], method: tuple[str, str, str], arguments: Mapping[str, str]
    ) -> None:
        """Call a method of an instance, and wait until ``is_done`` confirms the change.

        The cluster may still be working on it after the method has returned.
        """
        class_, name, key = method
        failure_reason = "the cluster accepted the request, but nothing changed"
        try:
            self._session.change_by_wmi(
                what, class_, name, arguments, namespace=NAMESPACE, keys={"Name": key}, void=True
            )
        except ConnectionLost as error:
            # The cluster may still be working on it, longer than WMI waits.
            if fault_code(error) != OPERATION_TIMEOUT:
                raise
        except CommandFailed as error:
            # Another administrator, or a call whose response was lost, may have made the change or be making it now.
            if name != _MOVE and not is_done():
                raise CommandFailed(
                    f"{what} failed: {error.message}",
                    exit_code=error.exit_code,
                    remedy="read the System log of the node (source FailoverClustering)",
                ) from None
            failure_reason = error.message

        try:
            self._session.wait(
                lambda: is_done() or None,
                what=what,
                timeout=self._timeout,
                tolerate=(Unreadable, Unreachable),
                expect_soon=True,
            )
        except WaitTimeout:
            raise CommandFailed(
                f"{what}: {failure_reason}",
                remedy="read the System log of the nodes (source FailoverClustering)",
            ) from None


def _canonical_node(nodes: Mapping[str, str], name: str) -> str:
    """Return a node's name in the cluster's spelling. Raises Refused if the cluster has no such node."""
    canonical = next((node for node in nodes if node.lower() == name.lower()), None)
    if canonical is None:
        raise Refused(f"the cluster has no node {name}", remedy=f"its nodes are {', '.join(nodes)}")
    return canonical
