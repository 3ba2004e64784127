# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read database availability groups (DAGs) with Exchange's cmdlets: members, active manager, databases and copies.

All DAGs take five cmdlets and one more for each member, however many databases there are. A single one is read member
by member, so that the size of the organisation does not matter.

In the facts, ``held`` are the components of a member that are in maintenance mode, and ``moves_home_every`` is the
interval of the automatic failback.
"""

import textwrap
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any

from ...cmdlets import values
from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer, NotKnown
from ...cmdlets.shell import ExchangeShell
from ...dag.activation import COPY_QUEUE_LIMIT, REPLAY_QUEUE_LIMIT
from ...dag.remedies import FAILED, FAILED_AND_SUSPENDED
from ...dag.state import HEALTHY
from ...formats.components import (
    ACTIVE,
    HIGH_AVAILABILITY,
    MAINTENANCE_COMPONENTS,
    SERVER_WIDE_OFFLINE,
    UM_CALL_ROUTER,
    maintenance_components,
    restrictions,
)
from ...formats.dag import CopyFacts, DagFacts, MemberFacts
from ...hosts.errors import Refused
from ...wording.names import is_among
from ...wording.servers import short
from .component_requests import hides_requesters, known_requesters

# States that only an active copy has [V]. In any other, it is changing its state, or its server does not respond.
_IS_MOUNTED_BY_STATUS = {"Mounted": True, "Dismounted": False}
_SERVICE_DOWN = "ServiceDown"
_MAX_ERROR_LENGTH = 400
# Values of WitnessShareInUse [V for Primary, Microsoft's page on a witness in Azure; for InvalidConfiguration, public
# scripts for maintenance; Alternate: R]. Any other value means that no witness has a vote.
_WITNESS_HAS_VOTE = {"Primary": True, "Alternate": True, "InvalidConfiguration": False}
_MAX_READINGS = 9
"""How often the queue of a copy has to be long in a row before it counts."""
_SECONDS_BETWEEN_READINGS = 15.0


def read_dags(
    shell: ExchangeShell,
    names: Sequence[str] = (),
    dead: Sequence[str] = (),
    component_rows: dict[str, list[Answer]] | None = None,
) -> dict[str, DagFacts]:
    """Return the DAGs of the organisation by name, or only those in ``names``, if there are any.

    ``dead``: members that will not return, according to the operator. ``component_rows``: receives each member's
    component states, so that the caller need not read them again. Raises Refused for an unknown name.
    """
    rows = {} if component_rows is None else component_rows
    return read_until_caught_up(shell, lambda: _read_once(shell, names, dead, rows))


def read_until_caught_up(
    shell: ExchangeShell, read: Callable[[], dict[str, DagFacts]], member: str = ""
) -> dict[str, DagFacts]:
    """Return what ``read`` returns. ``member``: only databases with a copy there are waited for.

    Queues change every second, and a mailbox move fills them for moments. So a healthy copy is reported as behind only
    if it is so in every reading for two minutes. Otherwise it is reported with its latest short queues.
    """
    short_queues: dict[tuple[str, str], CopyFacts] = {}
    for readings_left in reversed(range(_MAX_READINGS)):
        dags = read()
        any_is_behind = False
        for key, copy in _replicating_copies(dags, member):
            if copy["copy_queue"] < COPY_QUEUE_LIMIT and copy["replay_queue"] < REPLAY_QUEUE_LIMIT:
                short_queues[key] = {"copy_queue": copy["copy_queue"], "replay_queue": copy["replay_queue"]}
            if key in short_queues:
                copy.update(short_queues[key])
            else:
                any_is_behind = True
        if not any_is_behind or readings_left == 0:
            break
        shell.clock.sleep(_SECONDS_BETWEEN_READINGS)
    return dags


def _replicating_copies(
    groups: Mapping[str, DagFacts], only_member: str
) -> Iterator[tuple[tuple[str, str], CopyFacts]]:
    """Yield the copies that should be up to date, by database and member: healthy, not lagged, and in service."""
    for group in groups.values():
        for name, database in group["databases"].items():
            if only_member and only_member not in database["copies"]:
                continue
            for member, copy in database["copies"].items():
                if copy["status"] == HEALTHY and not copy["lag"] and not group["members"][member]["held"]:
                    yield (name, member), copy


def _read_once(
    shell: ExchangeShell, names: Sequence[str], dead: Sequence[str], component_rows: dict[str, list[Answer]]
) -> dict[str, DagFacts]:
    groups = read_dag_rows(shell, names)
    if not groups:
        return {}

    members = sorted(short(name) for group in groups.values() for name in group["Servers"])
    is_single_dag = len(names) == 1

    # Without an identity, a cmdlet returns all servers of the organisation.
    queries = [{"Identity": name} for name in members] if is_single_dag else [{}]
    exchange_servers = {
        short(server["Name"]): server for query in queries for server in shell.read("Get-ExchangeServer", **query)
    }
    mailbox_servers = [server for query in queries for server in shell.read("Get-MailboxServer", **query)]

    # The members of several DAGs can be updated at once, and together would need too many shells.
    component_rows |= shell.for_each(members, read_component_rows, side_by_side=not is_single_dag)
    components = {member: component_facts(component_rows[member]) for member in members}

    dags = {}
    for name, group in groups.items():
        settings = {
            member: site_and_fqdn(exchange_servers.get(member)) | settings_of(group, member, mailbox_servers)
            for member in map(short, group["Servers"])
        }
        dags[name] = dag_without_databases(group, settings, components, dead)

    if is_single_dag:
        add_databases(dags, *databases_on(shell, members, members))
    else:
        add_databases(dags, shell.read("Get-MailboxDatabase"), copies(shell))
    return dags


def read_dag_rows(shell: ExchangeShell, names: Sequence[str]) -> dict[str, Answer]:
    """Return these DAGs with their status, or all. Raises Refused for an unknown name."""
    wanted = {name.casefold() for name in names}
    rows: list[Answer] = []
    if len(names) == 1:
        # If the name is wrong, the list of all groups shows that.
        with suppress(CmdletFailed):
            rows = shell.read("Get-DatabaseAvailabilityGroup", Identity=names[0], Status=True)
    if not rows:
        rows = shell.read("Get-DatabaseAvailabilityGroup", Status=True)
    groups = {str(group["Name"]): group for group in rows}
    existing = {name.casefold() for name in groups}
    if missing := [name for name in names if name.casefold() not in existing]:
        raise Refused(
            f"the organization has no DAG {', '.join(missing)}",
            remedy=f"specify any of {', '.join(groups)}, or none for all" if groups else "omit it",
        )
    return {name: group for name, group in groups.items() if not wanted or name.casefold() in wanted}


def databases_on(
    shell: ExchangeShell, members: Sequence[str], listed_for: Collection[str]
) -> tuple[list[Answer], list[Answer]]:
    """Return the databases with a copy on the members in ``listed_for``, and the states of all members' copies.

    A database is asked for its copies itself if one of its servers has reported none, because it is unknown what a
    server that is down returns [U]. So is one whose copies disagree on the active one, as it has moved in between.
    """
    databases: dict[str, Answer] = {}
    rows_by_database: dict[str, list[Answer]] = {}
    to_read_again: set[str] = set()
    for member in members:
        member_rows: list[Answer] = []
        with suppress(CmdletFailed):
            member_rows = copies(shell, server=member)
        for row in member_rows:
            rows_by_database.setdefault(str(row["DatabaseName"]).casefold(), []).append(row)
        has_unlisted_database = any(not is_among(row["DatabaseName"], databases) for row in member_rows)
        if not member_rows or (member in listed_for and has_unlisted_database):
            listed = {str(database["Name"]): database for database in shell.read("Get-MailboxDatabase", Server=member)}
            databases |= listed
            if not member_rows:
                to_read_again.update(listed)

    for rows in rows_by_database.values():
        active_on = {short(row["ActiveDatabaseCopy"]) for row in rows} - {""}
        if len(active_on) > 1:
            to_read_again.add(rows[0]["DatabaseName"])
    for name in sorted(to_read_again):
        rows_by_database[name.casefold()] = copies(shell, database=name)
    all_rows = [row for name in sorted(rows_by_database) for row in rows_by_database[name]]
    return list(databases.values()), all_rows


def copies(shell: ExchangeShell, *, server: str = "", database: str = "") -> list[Answer]:
    """Return the state of database copies: all, those on a server, or those of a database."""
    parameters = {"Server": server} if server else {"Identity": database or "*"}
    return shell.read("Get-MailboxDatabaseCopyStatus", **parameters)


def active_replicated_databases(shell: ExchangeShell, member: str, rows: Sequence[Answer] | None = None) -> list[str]:
    """Return the databases that are active on a member and have copies on others, except for dismounted ones.

    ``rows``: the member's copies, read a moment ago.
    """
    rows = copies(shell, server=member) if rows is None else rows
    active = [str(row["DatabaseName"]) for row in rows if row["ActiveCopy"] and row["Status"] != "Dismounted"]
    if not active:
        return []
    databases = shell.read("Get-MailboxDatabase", Server=member)
    replicated = {str(row["Name"]) for row in databases if row["ReplicationType"] == "Remote"}
    return [name for name in active if is_among(name, replicated)]


def active_copies(rows: Iterable[Answer]) -> dict[str, tuple[str, bool | None]]:
    """Return where each database is active, and whether it is mounted.

    None instead of the latter means that it is unknown, for example because the active copy is not among ``rows``.
    """
    active_by_database: dict[str, tuple[str, bool | None]] = {}
    for row in rows:
        name = str(row["DatabaseName"])
        server = short(row["MailboxServer"])
        active_server = short(row["ActiveDatabaseCopy"])
        if not active_server and row["ActiveCopy"]:
            active_server = server
        if active_server == server:
            mounted = _IS_MOUNTED_BY_STATUS.get(row["Status"])
        else:
            # Only the active copy shows it, and its row may have come before this one.
            _server, mounted = active_by_database.get(name, ("", None))
        active_by_database[name] = (active_server, mounted)
    return active_by_database


def rebalancing_interval(group: Answer) -> float | None:
    """Return the interval in seconds of a DAG's automatic failback, or None if it has none.

    DAGs of Exchange 2013 have none.
    """
    interval = values.seconds(group.get("PreferenceMoveFrequency"))
    # "Never" is a time span below zero [V].
    return interval if interval is not None and interval > 0 else None


def component_facts(rows: Sequence[Answer]) -> MemberFacts:
    """Return what Get-ServerComponentState says about the service of a member. Raises NotKnown."""
    by_component = {row["Component"]: row for row in rows if row["Component"] in MAINTENANCE_COMPONENTS}
    if not by_component:
        return {"held": {}, "components_unread": True}
    states = {component: known_requesters(row) for component, row in by_component.items()}
    # A request that the shell does not name may be a maintenance. The call router is left out, because Managed
    # Availability alone takes it offline [V, exported from Exchange 2013].
    unnamed = {
        component: row["State"]
        for component, row in by_component.items()
        if hides_requesters(row) and component != UM_CALL_ROUTER
    }
    if unnamed:
        return {"held": maintenance_components(states) | unnamed, "inactive": {component: [] for component in unnamed}}
    if held := maintenance_components(states):
        return {"held": held}
    for component in (SERVER_WIDE_OFFLINE, HIGH_AVAILABILITY):
        if component in by_component and by_component[component].value("State", ACTIVE) != ACTIVE:
            return {"held": {}, "inactive": {component: sorted(restrictions(states[component]))}}
    return {"held": {}}


def dag_without_databases(
    group: Answer,
    settings: Mapping[str, MemberFacts],
    components: Mapping[str, MemberFacts],
    dead: Sequence[str],
) -> DagFacts:
    """Return a DAG without its databases. ``settings``, ``components``: what other cmdlets say about the members."""
    running = {short(name) for name in group["OperationalServers"]}
    listed = {short(name) for name in group["ServersInMaintenance"] or []}
    dead_members = {short(name) for name in dead}

    members: dict[str, MemberFacts] = {}
    for name in sorted(short(server) for server in group["Servers"]):
        of_components = components[name]
        if name not in running:
            node = "down"
        elif name in listed and not (of_components["held"] or of_components.get("inactive")):
            # The list may mean paused nodes, or members in maintenance [U]. The latter show by their components.
            node = "paused"
        else:
            node = "up"

        member_settings = settings.get(name, MemberFacts())
        members[name] = {
            "up": node != "down",
            "node": node,
            **member_settings,
            **of_components,
            "dead": name in dead_members,
        }
        if name not in listed and not of_components["held"] and HIGH_AVAILABILITY in of_components.get("inactive", {}):
            # It serves clients, and Exchange counts it as in service.
            del members[name]["inactive"]

    witness_works = _WITNESS_HAS_VOTE.get(str(group.value("WitnessShareInUse")))
    return {
        "members": members,
        "manager": short(group["PrimaryActiveManager"]) or None,
        "witness": short(group["WitnessServer"]) or None,
        "witness_works": witness_works,
        "moves_home_every": rebalancing_interval(group),
        "databases": {},
    }


def site_and_fqdn(server: Answer | None) -> MemberFacts:
    """Return site and full name of a server from an object of Get-ExchangeServer."""
    if server is None:
        return {"site": None, "fqdn": None}
    # "contoso.example/Configuration/Sites/Rome"
    site_path = str(server["Site"] or "")
    return {"site": site_path.rpartition("/")[2] or None, "fqdn": server["Fqdn"].lower()}


def settings_of(group: Answer, name: str, servers: Iterable[Answer]) -> MemberFacts:
    """Return the activation settings of a member from the output of Get-MailboxServer. Raises NotKnown."""
    server = next((row for row in servers if short(row["Name"]) == name), None)
    if server is None:
        raise NotKnown(f"{name} is a member of {group['Name']}, but Get-MailboxServer does not list it")
    return {
        "policy": server["DatabaseCopyAutoActivationPolicy"],
        "move_now": server["DatabaseCopyActivationDisabledAndMoveNow"],
        "max_active": server["MaximumActiveDatabases"],
        "max_preferred": server["MaximumPreferredActiveDatabases"],
    }


def read_maintenance_components(shell: ExchangeShell, name: str) -> Mapping[str, str] | None:
    """Return the ``held`` components of another server, or None if it does not report them."""
    facts = component_facts(read_component_rows(shell, name))
    return None if facts.get("components_unread") else facts["held"]


def read_component_rows(shell: ExchangeShell, name: str) -> list[Answer]:
    """Return the component states of another server, or none if it does not report them."""
    try:
        return shell.read("Get-ServerComponentState", Identity=name)
    except CmdletFailed:
        # The states are in the server's registry. Whether the server is up is read elsewhere.
        return []


def add_databases(groups: Mapping[str, DagFacts], databases: Iterable[Answer], rows: Sequence[Answer]) -> None:
    """Add each database with its copies to the DAG of its servers. ``rows``: the state of all copies."""
    dag_of = {member: group for group in groups.values() for member in group["members"]}
    settings_by_name = {str(database["Name"]).casefold(): database for database in databases}
    active_by_database = active_copies(rows)
    for row in rows:
        name = str(row["DatabaseName"])
        server = short(row["MailboxServer"])
        if server not in dag_of:
            continue
        active_server, mounted = active_by_database[name]
        database_settings = settings_by_name.get(name.casefold())
        is_recovery = bool(database_settings and database_settings.get("Recovery"))
        database = dag_of[server]["databases"].setdefault(
            name, {"active": active_server or None, "mounted": mounted, "recovery": is_recovery, "copies": {}}
        )
        database["copies"][server] = _copy_facts(row, database_settings)
        if row["Status"] == _SERVICE_DOWN:
            dag_of[server]["members"][server]["up"] = False


def _copy_facts(row: Answer, database: Answer | None) -> CopyFacts:
    """Return a copy with its state, and with the settings that its database has for it."""
    # Exchange 2013 and 2016 report the same preference in the state of all copies [V].
    preference = _setting_of_copy(database, "ActivationPreference", row) or row["ActivationPreference"]
    facts: CopyFacts = {
        "preference": int(preference or 1),
        "status": row["Status"],
        "copy_queue": row["CopyQueueLength"],
        "replay_queue": row["ReplayQueueLength"],
        "activation_suspended": row["ActivationSuspended"],
        "lag": values.seconds(_setting_of_copy(database, "ReplayLagTimes", row)) or 0.0,
        # A shell of Exchange 2013 shows a number for 2019 [V, Test-ExchangeServerHealth.ps1, pull request 36].
        "index": row.value("ContentIndexState", "NotApplicable"),
    }
    return {**facts, "error": error} if (error := copy_error(row)) else facts


def copy_error(row: Answer) -> str:
    """Return the beginning of Exchange's error for a failed copy, in one line, or "" for any other copy."""
    if row["Status"] not in (FAILED, FAILED_AND_SUSPENDED):
        return ""
    return textwrap.shorten(row.get("ErrorMessage") or "", _MAX_ERROR_LENGTH)


def _setting_of_copy(database: Answer | None, setting: str, row: Answer) -> Any:
    """Return what a database has set for the copy in ``row``, or None. The setting is a list of server and value."""
    pairs = database.get(setting) if database else None
    server = short(row["MailboxServer"])
    return next((value for name, value in values.pairs(pairs).items() if short(name) == server), None)
