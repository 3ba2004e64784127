# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clusters with Exchange 5.5: checks whether an installer may start on a node, and brings their group back online.

Exchange 5.5 has one group in a cluster of two nodes. Its services are Generic Service resources of that group [V,
Q290651]. A service pack is first installed on the node that owns the group, and the group is not moved: Setup takes the
services offline and brings them online again [V, KB 328839, Q221393]. A hotfix does not support clusters: while it is
installed on the node that owns the group's disks, the group has to be offline [V, Q271634].
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from ....exchange.installer.installer import Installer
from ....exchange.installer.outcome import has_update
from ....exchange.servers.exchange_info import read_marks
from ....formats.cluster import ClusterFacts, ServerEvent
from ....formats.cluster_node import NodeReport
from ....formats.host import Exchange
from ....formats.incoming import read_as
from ....formats.results import GroupResult, ObjectState
from ....formats.update import Update
from ....hosts.caller import Expected
from ....hosts.computer import computer_name
from ....hosts.errors import CommandFailed, HostError, Refused
from ....hosts.jobs import Job
from ....hosts.process_names import running_on
from ....hosts.session import Session
from ....updates.kinds import kind_of
from ...cluster import operations
from ...cluster.model import ClusterState
from ...cluster.run_and_wait import TRANSIENT
from ...cluster.state_reader import SERVICE, read_cluster, require_group
from .virtual_server import Unmet

GENERIC = "Generic Service"
"""Type of the resources for services of Exchange 5.5 [V, Q290651]. Later versions have their own types."""
INSTALLERS = ("setup.exe", "update.exe", "xcopy.exe")
"""Programs that must not run while a service pack is installed [V, KB 328839]."""
_ANSWER = 300.0
_STARTED = Expected("the Cluster service runs", "cluster_service")
_KEPT = frozenset(kind.lower() for kind in operations.KEPT_TYPES)


def group_of(cluster: ClusterFacts) -> str | None:
    """Return the group of Exchange 5.5 in a cluster (as ``ClusterState.to_dict``), or None if there is none.

    It is recognised by the service of one of its resources, not by a name.
    """
    for name, group in cluster["groups"].items():
        hold = group["hold"]
        if group["virtual_server"] and hold and cluster["resources"][hold["resource"]]["type"] == GENERIC:
            return name
    return None


def services_of(state: ClusterState, group: str) -> list[str]:
    """Return the short names of the services behind the group's resources."""
    configured = state.configuration.resources if state.configuration else {}
    names = [configured[name].private.get("servicename", "") for name in state.resources_of(group)]
    return [name for name in names if name]


def read_when_ready(session: Session, timeout: float = _ANSWER) -> ClusterState:
    """Return the cluster as this node sees it. Wait if its service has just started. ``timeout``: seconds."""
    return session.wait(
        lambda: read_cluster(session),
        what="the Cluster service to answer",
        timeout=timeout,
        tolerate=TRANSIENT,
    )


def read_node(session: Session, update: Update) -> NodeReport:
    """Return the state of a node for an installation on another node. Nothing is changed."""
    installer = Installer(update, session.place)
    installing = running_on(session, {*INSTALLERS, *installer.programs})
    if Job(session, installer.folder, installer.task).observe().phase == "running":
        installing.append(f"the job of {update['id']}")
    marks = read_marks(session)
    return {
        "node": computer_name(session),
        "installing": installing,
        "exchange": {
            "product": marks["product"],
            "service_pack": marks["service_pack"],
            "build": marks["build"],
            "hotfixes": marks["hotfixes"],
        },
        "cluster": read_cluster(session).to_dict(),
    }


def check_may_install(session: Session, update: Update, peers: Sequence[NodeReport]) -> None:
    """Raise Refused if an installer of Exchange 5.5 must not start on this node now. Outside a cluster it does nothing.

    ``peers``: current results of ``read_node`` on the other nodes.
    """
    service = session.services([SERVICE]).get(SERVICE)
    if service is None or (service.state == "stopped" and service.start_type == "disabled"):
        return
    here = computer_name(session)
    if service.state not in ("running", "stopped"):
        raise Refused(
            f"{update['id']} is not installed: the Cluster service of {here} is {service.state}",
            remedy="Wait until its state is stable.",
        )
    own = read_cluster(session).to_dict() if service.state == "running" else None
    reasons = obstacles(update, here, own, peers)
    if reasons:
        remedy = " ".join(dict.fromkeys(each.remedy for each in reasons))
        if not peers and session.caller.is_custom:
            remedy = "Run update_install with state observed on the other node, and list its result node in peers."
        error = Refused(
            f"{update['id']} is not installed on {here}: {'; '.join(each.what for each in reasons)}",
            remedy=remedy,
        )
        session.caller.refuse(error, *(each.expected for each in reasons))


def obstacles(update: Update, here: str, own: ClusterFacts | None, peers: Sequence[NodeReport]) -> list[Unmet]:
    """Return the reasons why the update must not be installed on the node ``here`` now, each with a remedy.

    ``own``: the cluster as this node sees it, or None while its Cluster service is stopped. ``peers``: results of
    ``read_node`` on the other nodes. A missing result is a reason as well.
    """
    views = [own, *(peer["cluster"] for peer in peers)]
    view = next((entry for entry in views if entry and entry["service"] == "running" and entry["nodes"]), None)
    if view is None:
        what = "no node reports the owner of the group with Exchange"
        return [Unmet(what, "Start the Cluster service on the other node.", _STARTED if peers else None)]
    group = group_of(view)
    if group is None:
        return [
            Unmet("the cluster has no Exchange 5.5 group", "Make sure that the host is a node of the correct cluster.")
        ]
    told = {peer["node"].casefold(): peer for peer in peers}
    reasons = []
    for node in view["nodes"]:
        peer = told.get(node.casefold())
        if node.casefold() == here.casefold():
            continue
        if peer is None:
            reasons.append(
                Unmet(f"it is unknown whether an installer is running on {node}", f"Check that {node} responds.")
            )
        elif peer["installing"]:
            busy = ", ".join(peer["installing"])
            reasons.append(
                Unmet(f"{busy} is running on {node}", f"Let it finish on {node}: nodes are updated one by one.")
            )
    mine = view["groups"][group]["owner"].casefold() == here.casefold()
    if mine and own is None:
        reasons.append(
            Unmet(f"the node owns {group}, and its Cluster service is stopped", "Start the Cluster service.", _STARTED)
        )
    if kind_of(update).cluster55 == "in_place":
        return reasons + _against_service_pack(update, view, group, mine, told)
    return reasons + _against_hotfix(view, group, mine, own)


def _against_service_pack(
    update: Update, view: ClusterFacts, group: str, mine: bool, told: Mapping[str, NodeReport]
) -> list[Unmet]:
    entry = view["groups"][group]
    reasons = []
    if entry["state"] != "online" or (idle := _not_in(view, group, ("online",))):
        what = f"{group} is {_words(entry['state'])}" if entry["state"] != "online" else ", ".join(idle)
        online = Expected(f"{group} is online", "cluster_group")
        reasons.append(Unmet(what, f"Bring {group} online on its current node.", online))
    active = told.get(entry["owner"].casefold())
    if (
        not mine
        and active is not None
        and not has_update(update, read_as(Exchange, active["exchange"], active["node"]))
    ):
        reasons.append(
            Unmet(
                f"{entry['owner']}, which owns {group}, does not have it yet",
                f"Update {entry['owner']} first; {group} is not moved for a service pack.",
                Expected(f"{entry['owner']} has the update", "update_install"),
            )
        )
    return reasons


def _against_hotfix(view: ClusterFacts, group: str, mine: bool, own: ClusterFacts | None) -> list[Unmet]:
    if not mine or own is None:
        what = f"{view['groups'][group]['owner']} owns {group} and the disks of Exchange"
        moved = Expected(f"{group} is offline and on this node", "cluster_group")
        return [Unmet(what, f"Move {group}, which is offline, to this node first.", moved)]
    offline = Expected(f"only the addresses, names and disks of {group} are online", "cluster_resource")
    busy = _not_in(own, group, ("offline",), exchange=True)
    reasons = [
        Unmet(what, f"Take the resources of {group} offline, except addresses, names and disks.", offline)
        for what in busy
    ]
    reasons += [
        Unmet(what, f"Bring the addresses, names and disks of {group} online on this node.", offline)
        for what in _not_in(own, group, ("online",), exchange=False)
    ]
    return reasons


def _not_in(view: ClusterFacts, group: str, states: Iterable[str], exchange: bool | None = None) -> list[str]:
    """Return the group's resources in other states. ``exchange``: only Exchange's own ones, or only all others."""
    return [
        f"{name} is {_words(entry['state'])}"
        for name, entry in view["resources"].items()
        if entry["group"] == group
        and (exchange is None or exchange == (entry["type"].lower() not in _KEPT))
        and entry["state"] not in states
    ]


def restore_group(session: Session, group: str, update: Update, first_owner: str | None, timeout: float) -> GroupResult:
    """Bring the group back online after a failed turn. ``timeout``: seconds for everything.

    After a service pack the group comes online on its current node, and is never moved. After a hotfix it is first
    moved to ``first_owner``, still offline. If that fails, it comes online on its current node, because a hotfix does
    not upgrade the databases.
    """
    started = session.clock.now()
    state = read_cluster(session, settle=timeout, restoring=True)
    name = require_group(session, state, group)
    current = state.groups[name]
    before: ObjectState = {"owner": current.owner, "state": current.state}
    events: list[ServerEvent] = []
    if current.state == "online":
        # Setup may have brought the group online itself. The change record still needs the end of the outage.
        events = [{"virtual_server": name, "event": "online", "at": session.clock.now()}]
        return _result(name, before, before, events, changed=False)

    def rest() -> float:
        return max(timeout - (session.clock.now() - started), 0.0)

    moved = first_owner if kind_of(update).cluster55 != "in_place" else None
    home = state.find_node(moved) if moved else None
    try:
        if home is not None and home != current.owner:
            events += _go_home(session, name, home, rest())
        done = operations.bring_online(session, name, rest())
    except HostError as error:
        error.details["events"] = [*events, *error.details.get("events", [])]
        raise
    after: ObjectState = {"owner": done["after"]["owner"], "state": done["after"]["state"]}
    return _result(name, before, after, [*events, *done["events"]], changed=True)


def _go_home(session: Session, name: str, home: str, timeout: float) -> list[ServerEvent]:
    """Move the offline group back to its original node. A failure is reported, but raises no error."""
    events: list[ServerEvent] = []
    try:
        events += operations.take_offline(session, name, timeout=timeout)["events"]
        session.progress(f"moving {name} back to its original owner {home}")
        events += operations.move_group(session, name, home, timeout)["events"]
    except (CommandFailed, Refused) as error:
        events += error.details.get("events", [])
        session.progress(f"{name} stays where it is: {error.message}")
    return events


def _result(
    name: str, before: ObjectState, after: ObjectState, events: list[ServerEvent], *, changed: bool
) -> GroupResult:
    words = f"{name} is online on {after['owner']}."
    return {"changed": changed, "before": before, "after": after, "events": events, "msg": words}


def _words(state: str) -> str:
    return state.replace("_", " ")
