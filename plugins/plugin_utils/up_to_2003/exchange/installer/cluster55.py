# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Clusters with Exchange 5.5: checks whether an installer may start on a node, and brings their group back online.

Exchange 5.5 has one group in a cluster of two nodes. Its services are Generic Service resources of that group [V,
Q290651]. A service pack is first installed on the node that owns the group, and the group is not moved: Setup takes the
services offline and brings them online again [V, KB 328839, Q248138]. A hotfix does not support clusters: while it is
installed on the node that owns the group's disks, the group has to be offline [V, Q271634].
"""

from collections.abc import Iterable, Mapping, Sequence

from ....exchange.installer.installer import Installer
from ....exchange.installer.outcome import shows_whole_update
from ....exchange.servers.exchange_info import read_version_facts
from ....formats.cluster import ClusterFacts, ServerEvent
from ....formats.cluster_node import NodeReport
from ....formats.host import CLUSTER_SERVICE, Exchange
from ....formats.incoming import read_as
from ....formats.results import GroupResult, ObjectState, online_result
from ....formats.states import STABLE_STATES
from ....formats.update import Update
from ....hosts.caller import Expected
from ....hosts.computer import computer_name
from ....hosts.errors import CommandFailed, HostError, Refused
from ....hosts.jobs import Job
from ....hosts.process_names import running_on
from ....hosts.session import Session
from ....hosts.timeouts import seconds_left
from ....updates.kinds import kind_of
from ...cluster import operations
from ...cluster.model import Change, ClusterState
from ...cluster.run_and_wait import TRANSIENT_ERRORS
from ...cluster.state_reader import read_cluster, require_group
from ...cluster.staying_online import staying_online
from ..maintenance.offline_resources import bring_online_after_failure
from .virtual_server import UnmetPrecondition

GENERIC_SERVICE = "Generic Service"
"""Type of the resources for services of Exchange 5.5 [V, Q290651]. Later versions have their own types."""
INSTALLERS = ("setup.exe", "update.exe", "xcopy.exe")
"""Programs that must not run while a service pack is installed [V, KB 328839]."""
_SERVICE_START_SECONDS = 300.0
_SERVICE_RUNS = Expected("the Cluster service runs", "cluster_service")


def find_exchange_group(cluster: ClusterFacts) -> str | None:
    """Return the group of Exchange 5.5 in a cluster (as ``ClusterState.to_dict``), or None if there is none.

    It is recognised by the service of one of its resources, not by a name.
    """
    for name, group in cluster["groups"].items():
        # ``hold`` names the group's System Attendant resource.
        hold = group["hold"]
        if group["virtual_server"] and hold and cluster["resources"][hold["resource"]]["type"] == GENERIC_SERVICE:
            return name
    return None


def services_of(state: ClusterState, group: str) -> list[str]:
    """Return the short names of the services behind the group's resources."""
    configured = state.configuration.resources if state.configuration else {}
    names = [configured[name].private.get("servicename", "") for name in state.resources_of(group)]
    return [name for name in names if name]


def read_when_ready(session: Session) -> ClusterState:
    """Return the cluster as this node sees it. Wait if its service has just started."""
    return session.wait(
        lambda: read_cluster(session),
        what="the Cluster service to answer",
        timeout=_SERVICE_START_SECONDS,
        tolerate=TRANSIENT_ERRORS,
    )


def read_node(session: Session, update: Update) -> NodeReport:
    """Return the state of a node for an installation on another node. Nothing is changed."""
    installer = Installer(update, session.run_folder)
    installing = running_on(session, {*INSTALLERS, *installer.programs})
    if Job(session, installer.folder, installer.task).observe().phase == "running":
        installing.append(f"the job of {update['id']}")
    level = read_version_facts(session)
    return {
        "node": computer_name(session),
        "installing": installing,
        "exchange": {
            "product": level["product"],
            "service_pack": level["service_pack"],
            "build": level["build"],
            "hotfixes": level["hotfixes"],
        },
        "cluster": read_cluster(session).to_dict(),
    }


def check_may_install(session: Session, update: Update, peers: Sequence[NodeReport]) -> None:
    """Raise Refused if an installer of Exchange 5.5 must not start on this node now. Outside a cluster it does nothing.

    ``peers``: current results of ``read_node`` on the other nodes.
    """
    service = session.services([CLUSTER_SERVICE]).get(CLUSTER_SERVICE)
    if service is None or (service.state == "stopped" and service.start_type == "disabled"):
        return

    this_node = computer_name(session)
    if service.state not in STABLE_STATES:
        raise Refused(
            f"{update['id']} is not installed: the Cluster service of {this_node} is {service.state}",
            remedy="Wait until its state is stable.",
        )

    own_view = read_cluster(session).to_dict() if service.state == "running" else None
    reasons = installation_obstacles(update, this_node, own_view, peers)
    if reasons:
        remedy = " ".join(dict.fromkeys(reason.remedy for reason in reasons))
        if not peers and session.caller.is_custom:
            remedy = "Run update_install with state observed on the other node, and list its result node in peers."
        error = Refused(
            f"{update['id']} is not installed on {this_node}: {'; '.join(reason.what for reason in reasons)}",
            remedy=remedy,
        )
        # Raises the error, unless a user's task in check mode may assume the expected state.
        session.caller.refuse(error, *(reason.expected for reason in reasons))


def installation_obstacles(
    update: Update, this_node: str, own_view: ClusterFacts | None, peers: Sequence[NodeReport]
) -> list[UnmetPrecondition]:
    """Return the reasons why the update must not be installed on the node ``this_node`` now, each with a remedy.

    ``own_view``: the cluster as this node sees it, or None while its Cluster service is stopped. ``peers``: results of
    ``read_node`` on the other nodes. A missing result is a reason as well.
    """
    views = [own_view, *(peer["cluster"] for peer in peers)]
    view = next(
        (candidate for candidate in views if candidate and candidate["service"] == "running" and candidate["nodes"]),
        None,
    )
    if view is None:
        what = "no node reports the owner of the group with Exchange"
        return [
            UnmetPrecondition(what, "Start the Cluster service on the other node.", _SERVICE_RUNS if peers else None)
        ]

    group = find_exchange_group(view)
    if group is None:
        return [
            UnmetPrecondition(
                "the cluster has no Exchange 5.5 group", "Make sure that the host is a node of the correct cluster."
            )
        ]

    peer_by_name = {peer["node"].casefold(): peer for peer in peers}
    reasons = []
    for node in view["nodes"]:
        peer = peer_by_name.get(node.casefold())
        if node.casefold() == this_node.casefold():
            continue
        if peer is None:
            reasons.append(
                UnmetPrecondition(
                    f"it is unknown whether an installer is running on {node}", f"Check that {node} responds."
                )
            )
        elif peer["installing"]:
            running_installers = ", ".join(peer["installing"])
            reasons.append(
                UnmetPrecondition(
                    f"{running_installers} is running on {node}",
                    f"Let it finish on {node}: nodes are updated one by one.",
                )
            )

    owns_group = view["groups"][group]["owner"].casefold() == this_node.casefold()
    if owns_group and own_view is None:
        reasons.append(
            UnmetPrecondition(
                f"the node owns {group}, and its Cluster service is stopped",
                "Start the Cluster service.",
                _SERVICE_RUNS,
            )
        )

    is_service_pack = kind_of(update).cluster55 == "in_place"
    if is_service_pack:
        return reasons + _service_pack_obstacles(update, view, group, owns_group, peer_by_name)
    return reasons + _hotfix_obstacles(view, group, owns_group, own_view)


def _service_pack_obstacles(
    update: Update, view: ClusterFacts, group: str, owns_group: bool, peer_by_name: Mapping[str, NodeReport]
) -> list[UnmetPrecondition]:
    group_facts = view["groups"][group]
    reasons = []
    if group_facts["state"] != "online":
        not_online = [f"{group} is {_state_as_text(group_facts['state'])}"]
    else:
        not_online = _resources_in_other_states(view, group, ("online",))
    if not_online:
        online = Expected(f"{group} is online", "cluster_group")
        reasons.append(UnmetPrecondition(", ".join(not_online), f"Bring {group} online on its current node.", online))

    owner_report = peer_by_name.get(group_facts["owner"].casefold())
    if (
        not owns_group
        and owner_report is not None
        and not shows_whole_update(update, read_as(Exchange, owner_report["exchange"], owner_report["node"]))
    ):
        reasons.append(
            UnmetPrecondition(
                f"{group_facts['owner']}, which owns {group}, does not have it yet",
                f"Update {group_facts['owner']} first; {group} is not moved for a service pack.",
                Expected(f"{group_facts['owner']} has the update", "update_install"),
            )
        )
    return reasons


def _hotfix_obstacles(
    view: ClusterFacts, group: str, owns_group: bool, own_view: ClusterFacts | None
) -> list[UnmetPrecondition]:
    take_offline = f"Take the resources of {group} offline, except addresses, names and disks."
    if not owns_group or own_view is None:
        what = f"{view['groups'][group]['owner']} owns {group} and the disks of Exchange"
        moved = Expected(f"{group} is offline and on this node", "cluster_group")
        return [UnmetPrecondition(what, f"{take_offline} Then move {group} to this node.", moved)]
    offline = Expected(f"only the addresses, names and disks of {group} are online", "cluster_resource")
    not_offline = _resources_in_other_states(own_view, group, ("offline",), of_exchange=True)
    reasons = [UnmetPrecondition(what, take_offline, offline) for what in not_offline]
    reasons += [
        UnmetPrecondition(what, f"Bring the addresses, names and disks of {group} online on this node.", offline)
        for what in _resources_in_other_states(own_view, group, ("online",), of_exchange=False)
    ]
    return reasons


def _resources_in_other_states(
    view: ClusterFacts, group: str, states: Iterable[str], of_exchange: bool | None = None
) -> list[str]:
    """Describe the group's resources in other states. ``of_exchange``: only Exchange's own, or only the others."""
    kept = staying_online(view, group)
    return [
        f"{name} is {_state_as_text(resource['state'])}"
        for name, resource in view["resources"].items()
        if resource["group"] == group
        and (of_exchange is None or of_exchange == (name not in kept))
        and resource["state"] not in states
    ]


def restore_group(session: Session, group: str, update: Update, first_owner: str | None, timeout: float) -> GroupResult:
    """Bring the group back online after a failed update. ``timeout``: seconds for everything.

    After a service pack the group comes online on its current node, and is never moved. After a hotfix it is first
    moved to ``first_owner``, still offline. If that fails, it comes online on its current node: the store has not
    started since the hotfix, so it has not upgraded the databases yet, as some hotfixes make it do [V, Q244976]. If
    the store does not start on ``first_owner``, the other node is tried.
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
        return online_result(name, before, before, events, changed=False)

    is_hotfix = kind_of(update).cluster55 != "in_place"
    original_node = state.find_node(first_owner) if is_hotfix and first_owner else None
    try:
        # A run stops no store just to move it.
        stays = original_node in (None, current.owner) or (session.caller.is_ours and state.is_in_service(name))
        if original_node and not stays:
            events += move_offline(session, name, original_node, seconds_left(session.clock, started, timeout))
        try:
            change = bring_online_after_failure(session, name, seconds_left(session.clock, started, timeout))
        except CommandFailed as error:
            if original_node is None:
                raise
            change = _try_other_node(session, name, original_node, error, seconds_left(session.clock, started, timeout))
    except HostError as error:
        error.typed_details["events"] = [*events, *error.typed_details.get("events", [])]
        raise
    after: ObjectState = {"owner": change["after"]["owner"], "state": change["after"]["state"]}
    return online_result(name, before, after, [*events, *change["events"]], changed=True)


def _try_other_node(session: Session, name: str, tried_node: str, failure: CommandFailed, timeout: float) -> Change:
    """Bring the group online on the other node. If it cannot run there either, move it back, and raise ``failure``.

    Only the tried node may have the hotfix that the databases need.
    """
    started = session.clock.now()
    state = read_cluster(session, restoring=True)
    group = state.groups[name]
    others = [node for node in group.possible_owners if node != tried_node and state.nodes[node].state == "up"]
    if group.owner != tried_node or state.is_in_service(name) or not others:
        raise failure

    events = failure.typed_details.setdefault("events", [])
    events += move_offline(session, name, others[0], timeout)
    try:
        change = bring_online_after_failure(session, name, seconds_left(session.clock, started, timeout))
    except CommandFailed as error:
        events += error.typed_details.get("events", [])
        if not read_cluster(session, restoring=True).is_in_service(name):
            events += move_offline(session, name, tried_node, seconds_left(session.clock, started, timeout))
        raise failure from error
    return {**change, "events": [*events, *change["events"]]}


def move_offline(session: Session, name: str, node: str, timeout: float) -> list[ServerEvent]:
    """Move the group offline to a node. A failure is reported, but raises no error."""
    events: list[ServerEvent] = []
    try:
        events += operations.take_offline(session, name, timeout=timeout)["events"]
        session.progress(f"moving {name} to {node}")
        events += operations.move_group(session, name, node, timeout)["events"]
    except (CommandFailed, Refused) as error:
        events += error.typed_details.get("events", [])
        session.progress(f"{name} stays where it is: {error.message}")
    return events


def _state_as_text(state: str) -> str:
    return state.replace("_", " ")
