# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads a cluster through one of its nodes, with one run of cluster.exe's commands."""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace

from ...formats.cluster import Hold
from ...formats.host import CLUSTER_SERVICE
from ...formats.states import GroupState
from ...hosts.caller import Expected
from ...hosts.console.commands import command, quote
from ...hosts.errors import NotAnswering, Refused, Unreadable
from ...hosts.registry_fields import Key
from ...hosts.session import Output, Service, Session
from ...hosts.wait import retry
from ...wording.names import spelled_as_in
from .cluster_keys import read_keys, run_and_print_keys
from .configuration import (
    CLUSTER_KEY,
    Configuration,
    ResourceConfiguration,
    is_virtual_server,
    network_name_of,
    read_configuration,
    system_attendant_of,
)
from .exit_codes import command_error, explain_code
from .model import ClusterState, Group, Node, Resource
from .output_tables import Ambiguous, GroupRow, NodeRow, ResourceRow, parse_groups, parse_nodes, parse_resources
from .state_words import StateWords, learn_words

_TABLE_COMMANDS = ("cluster node", "cluster group", "cluster res")
UNKNOWN_WORD_SECONDS = 60.0
"""Seconds after which a state with an unknown word no longer counts as one that may pass by itself."""
_ATTEMPTS = 3


class InconsistentReading(Unreadable):
    """Two responses of one reading contradict each other, because something has changed in between."""


class _GroupIsMoving(InconsistentReading):
    """The tables show different owners of a group and its resources. The registry has no part in that."""


def read_cluster(
    session: Session,
    settle: float = 0,
    on_unsettled: Callable[[ClusterState], None] | None = None,
    *,
    restoring: bool = False,
) -> ClusterState:
    """Return the state of the cluster to which the host belongs. It is ``normalized``.

    ``settle``: seconds to wait until no state is transient and no node is joining; with 0 the current state is
    returned. ``on_unsettled`` receives each reading in which a state is transient or unknown. If the Cluster service is
    absent or stopped, only ``service`` is set in the result. Raises ``Unreadable`` if tables and registry still
    contradict each other after several readings, and ``WaitTimeout`` if the cluster does not settle.

    ``restoring``: a group has to come online. An unknown word may mean "offline", so it is not waited for long.
    """
    if settle <= 0:
        return _read_consistently(session)
    deadline = session.clock.now() + (min(settle, UNKNOWN_WORD_SECONDS) if restoring else settle)

    def read_settled() -> ClusterState | None:
        state = _read_consistently(session)
        if on_unsettled is not None and (state.transient_states or state.unknown):
            on_unsettled(state)
        if state.transient_states:
            return None
        # An unknown word may stand for a transient state. After the timeout it is returned as unknown.
        return state if not state.unknown or session.clock.now() >= deadline else None

    return session.wait(
        read_settled, what="the cluster to settle", timeout=settle, tolerate=(NotAnswering, InconsistentReading)
    )


def read_running_cluster(session: Session) -> ClusterState:
    """Return the current state of the cluster. Raises Refused if the Cluster service of the host does not run."""
    state = read_cluster(session)
    if state.service != "running":
        error = Refused(
            f"the Cluster service of this node is {state.service}",
            remedy="Start the Cluster service, or ask another node of the cluster.",
        )
        # Always ends the task. A user's task in check mode does not fail, but reports the expected state.
        session.caller.stop(error, expect_service_running(session, state))
    return state


def require_group(session: Session, state: ClusterState, group: str) -> str:
    """Return the name of a group in the cluster's spelling. Raises Refused if the cluster does not show it."""
    name = state.find_group(group)
    if name is None:
        error = Refused(f"the cluster has no group {group}, or the Cluster service is stopped on this node")
        session.caller.stop(error, expect_service_running(session, state))
    return name


def expect_service_running(session: Session, state: ClusterState) -> Expected | None:
    """Return what is expected of a Cluster service that is installed but does not run, or else None."""
    if state.service in ("running", "absent"):
        return None
    return Expected(f"the Cluster service of {session.host} runs", "cluster_service")


def refresh_states(session: Session, state: ClusterState) -> ClusterState:
    """Return the cluster with its current owners and states, but without reading the configuration again.

    The states are the cluster's own words, because an outdated persistent state would hide a failure.
    """
    if state.configuration is None:
        return _read_consistently(session).as_shown
    configuration = state.configuration
    return _retry_while_changing(
        session, lambda: _parse_tables(session, configuration, session.run_all(_TABLE_COMMANDS))
    )


def read_group_status(session: Session, name: str, words: StateWords | None = None) -> tuple[str, GroupState]:
    """Return owner and state of one group. The state is ``unknown`` if its word is.

    ``words``: the state words learnt by an earlier ``read_cluster`` (``ClusterState.words``).
    """
    output = session.run(command("cluster", "group", quote(name)), changes=False)
    if output.exit_code != 0:
        raise command_error(f"cluster group {name}", output)
    row = _parse_single_group(output.stdout, name)
    return row.owner, (words or StateWords()).group(row.word)


def _parse_single_group(text: str, name: str) -> GroupRow:
    # Names of nodes contain no blanks. With the name of the group known, all words of the text can serve as their
    # names.
    owners = {word for line in text.splitlines() for word in line.split()}
    rows = parse_groups(text, [name], owners)
    if len(rows) != 1:
        raise Unreadable(f"cluster.exe gave {len(rows)} rows for the group {name}", output=text[:2000])
    return rows[0]


def _read_consistently(session: Session) -> ClusterState:
    """Read the cluster until all responses of one reading agree."""
    return _retry_while_changing(session, lambda: _read_once(session))


def _retry_while_changing(session: Session, read: Callable[[], ClusterState]) -> ClusterState:
    """Repeat a reading a few times, with a pause in between, while the cluster is changing."""
    pauses = [min(session.poll_interval, 2.0)] * (_ATTEMPTS - 1)
    return retry(read, lambda error: isinstance(error, InconsistentReading), pauses, session.clock.sleep)


def _read_once(session: Session) -> ClusterState:
    if session.uses_console_programs:
        answers = session.ask(_TABLE_COMMANDS, trees=[CLUSTER_KEY], services=[CLUSTER_SERVICE])
        return _interpret(session, answers.outputs, answers.registry.tree(CLUSTER_KEY), answers.services)

    tables, printed_keys = run_and_print_keys(session, _TABLE_COMMANDS)
    if printed_keys is not None:
        try:
            return _interpret(session, tables, printed_keys, session.services([CLUSTER_SERVICE]))
        except _GroupIsMoving:
            raise
        except Unreadable as error:
            session.trace(f"reading the cluster's keys one by one, after: {error.message}")
    keys = read_keys(session)
    return _interpret(session, tables, keys, session.services([CLUSTER_SERVICE]))


def _interpret(
    session: Session, tables: Sequence[Output], keys: Mapping[str, Key] | None, services: Mapping[str, Service]
) -> ClusterState:
    """Return the state of the cluster from the answers of one reading."""
    service = services.get(CLUSTER_SERVICE)
    if service is None:
        return ClusterState(service="absent")
    if service.state != "running":
        return ClusterState(service=service.state)
    if keys is None:
        _checked_stdout("cluster node", tables[0])
        raise Unreadable(
            f"the cluster's configuration ({CLUSTER_KEY}) cannot be read",
            remedy="Use an account that is a local administrator of every node.",
        )
    state = _parse_tables(session, read_configuration(keys), tables)
    return state.normalized(taken_offline=state.with_persistent_state(0))


def _checked_stdout(command_line: str, output: Output) -> str:
    """Return the output of a command of cluster.exe. Raises an error if the command has failed."""
    if output.exit_code == 0:
        return output.stdout
    if explain_code(output).kind == "retry":
        raise NotAnswering(
            f"the Cluster service is running but not responding: {explain_code(output).meaning}",
            remedy="Wait until the node has joined its cluster.",
            exit_code=output.exit_code,
        )
    raise command_error(command_line, output)


def _parse_tables(session: Session, configuration: Configuration, tables: Sequence[Output]) -> ClusterState:
    node_text, group_text, resource_text = (
        _checked_stdout(command_line, output) for command_line, output in zip(_TABLE_COMMANDS, tables, strict=True)
    )
    node_rows = [replace(row, name=spelled_as_in(row.name, configuration.nodes)) for row in parse_nodes(node_text)]
    _check_same_names("nodes", configuration.nodes, [row.name for row in node_rows])
    for row in node_rows:
        if configuration.nodes[row.name] != row.id:
            raise Unreadable(f"node {row.name} has the number {row.id} in the table and another one in the registry")
    group_rows = _read_group_rows(session, configuration, group_text)
    _check_same_names("groups", configuration.groups, [row.name for row in group_rows])
    resource_rows = _read_resource_rows(session, configuration, resource_text)
    _check_same_names("resources", configuration.resources, [row.name for row in resource_rows])
    return _build_state(configuration, node_rows, group_rows, resource_rows)


def _check_same_names(table_name: str, in_registry: Iterable[str], in_table: list[str]) -> None:
    """Check that each known name occurs exactly once, and no other name. Raises InconsistentReading."""
    expected = set(in_registry)
    counts = Counter(in_table)
    if expected != set(counts) or any(count > 1 for count in counts.values()):
        different = sorted(expected ^ set(counts)) or [name for name, count in counts.items() if count > 1]
        raise InconsistentReading(
            f"the table of {table_name} and the cluster's registry list different names: {', '.join(different)}",
            remedy="Check whether somebody is changing the cluster's configuration now.",
        )


def _read_group_rows(session: Session, configuration: Configuration, text: str) -> list[GroupRow]:
    try:
        return parse_groups(text, configuration.groups, configuration.nodes)
    except Ambiguous:
        names = list(configuration.groups)
        outputs = session.run_all([command("cluster", "group", quote(name)) for name in names])
        return [
            _parse_single_group(_checked_stdout(f"cluster group {name}", output), name)
            for name, output in zip(names, outputs, strict=True)
        ]


def _read_resource_rows(session: Session, configuration: Configuration, text: str) -> list[ResourceRow]:
    try:
        return parse_resources(text, configuration.resources, configuration.groups, configuration.nodes)
    except Ambiguous:
        names = list(configuration.resources)
        outputs = session.run_all([command("cluster", "res", quote(name)) for name in names])
        rows = []
        for name, output in zip(names, outputs, strict=True):
            group = configuration.resources[name].group
            groups = [group] if group else list(configuration.groups)
            rows += parse_resources(_checked_stdout(f"cluster res {name}", output), [name], groups, configuration.nodes)
        return rows


def _build_state(
    configuration: Configuration, nodes: list[NodeRow], groups: list[GroupRow], resources: list[ResourceRow]
) -> ClusterState:
    owner_by_group = {row.name: row.owner for row in groups}
    for row in resources:
        configured = configuration.resources[row.name]
        if configured.group not in (None, row.group):
            raise InconsistentReading(
                f"resource {row.name} is in the group {row.group} in the table, but {configured.group} in the registry"
            )
        if owner_by_group[row.group].lower() != row.owner.lower():
            raise _GroupIsMoving(
                f"resource {row.name} is owned by {row.owner}, its group {row.group} by {owner_by_group[row.group]}",
                remedy="Check whether the group keeps moving between nodes.",
            )

    quorum = next((row for row in resources if row.name == configuration.quorum_resource), None)
    if quorum is None:
        raise Unreadable(f"the registry ({CLUSTER_KEY}\\Quorum) does not name the cluster's quorum resource")
    node_words = {row.name: row.word for row in nodes}
    words = learn_words(quorum.word, node_words[quorum.owner], {row.word for row in groups})

    node_numbers = {row.name: row.id for row in nodes}
    members: dict[str, dict[str, ResourceConfiguration]] = {row.name: {} for row in groups}
    for row in resources:
        members[row.group][row.name] = configuration.resources[row.name]
    return ClusterState(
        service="running",
        name=configuration.name,
        quorum_resource=quorum.name,
        nodes={row.name: Node(row.id, words.node(row.word)) for row in sorted(nodes, key=lambda row: row.id)},
        groups={
            row.name: Group(
                owner=row.owner,
                state=words.group(row.word),
                preferred_owners=configuration.groups[row.name],
                possible_owners=_possible_owners(members[row.name], node_numbers),
                virtual_server=is_virtual_server(members[row.name]),
                quorum=row.name == quorum.group,
                network_name=network_name_of(members[row.name]),
                hold=_owner_restriction(members[row.name]),
                failback=row.name in configuration.failback,
            )
            for row in groups
        },
        resources={
            row.name: Resource(
                group=row.group,
                owner=row.owner,
                state=words.resource(row.word),
                type=configuration.resources[row.name].type,
                possible_owners=configuration.resources[row.name].possible_owners,
                depends_on=configuration.resources[row.name].depends_on,
            )
            for row in resources
        },
        words=words,
        configuration=configuration,
    )


def _owner_restriction(members: dict[str, ResourceConfiguration]) -> Hold | None:
    """Return the resource that can hold a virtual server on some nodes, and the nodes that may own it now.

    A group can only move to nodes that are possible owners of all of its resources, so one resource is sufficient.
    """
    name = system_attendant_of(members)
    return None if name is None else {"resource": name, "possible_owners": members[name].possible_owners}


def _possible_owners(members: dict[str, ResourceConfiguration], node_numbers: dict[str, int]) -> list[str]:
    """Return the nodes that may own every resource of a group, ordered by their numbers."""
    possible = set(node_numbers)
    for resource in members.values():
        possible &= set(resource.possible_owners)
    return sorted(possible, key=lambda node: node_numbers[node])
