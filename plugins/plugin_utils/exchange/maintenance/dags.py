# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Database availability groups, as Exchange's cmdlets report them: members, active manager, databases and copies.

All groups take five cmdlets and one more for each member, however many databases there are. A single one is read member
by member, so that the size of the organisation does not matter.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from typing import Any, Literal

from ...cmdlets import values
from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer, NotKnown
from ...cmdlets.shell import ExchangeShell
from ...dag.activation import COPY_QUEUE, REPLAY_QUEUE
from ...dag.names import short
from ...dag.state import HEALTHY
from ...formats.dag import CopyFacts, DagFacts, MemberFacts
from ...hosts.errors import Refused, Unreadable

REQUESTER = "Maintenance"
_ACTIVE = "Active"
# States that only an active copy has [V]. In any other, it is changing its state, or its server does not respond.
_MOUNTED = {"Mounted": True, "Dismounted": False}
_SILENT = "ServiceDown"
# Values of WitnessShareInUse [V for Primary, Microsoft's page on a witness in Azure; for InvalidConfiguration, public
# scripts for maintenance; Alternate: R]. Any other value means that no witness has a vote.
_WITNESS = {"Primary": True, "Alternate": True, "InvalidConfiguration": False}
_QUEUES: dict[Literal["copy_queue", "replay_queue"], int] = {"copy_queue": COPY_QUEUE, "replay_queue": REPLAY_QUEUE}
_READINGS, _PAUSE = 9, 15.0
"""How often the queue of a copy has to be long in a row before it counts, and the seconds between two readings."""


def read_groups(shell: ExchangeShell, names: Sequence[str] = (), dead: Sequence[str] = ()) -> dict[str, DagFacts]:
    """Return the groups of the organisation by name, or only those in ``names``, if there are any.

    ``dead``: members that will not return, according to the operator. Raises Refused for an unknown name.
    """
    return read_until_caught_up(shell, lambda: _read_once(shell, names, dead))


def read_until_caught_up(
    shell: ExchangeShell, read: Callable[[], dict[str, DagFacts]], member: str = ""
) -> dict[str, DagFacts]:
    """Return what ``read`` returns. ``member``: only databases with a copy there are waited for.

    Queues change every second, and a mailbox move fills them for moments. So a healthy copy is reported as behind only
    if it is so in every reading for two minutes. Otherwise it is reported with its latest short queues.
    """
    caught_up: dict[tuple[str, str], CopyFacts] = {}
    for left in reversed(range(_READINGS)):
        dags, behind = read(), False
        for key, copy in _replicating_copies(dags, member):
            if all(copy[queue] < limit for queue, limit in _QUEUES.items()):
                caught_up[key] = {"copy_queue": copy["copy_queue"], "replay_queue": copy["replay_queue"]}
            copy.update(caught_up.get(key, {}))
            behind = behind or key not in caught_up
        if not (behind and left):
            break
        shell.clock.sleep(_PAUSE)
    return dags


def _replicating_copies(groups: Mapping[str, DagFacts], only: str) -> Iterator[tuple[tuple[str, str], CopyFacts]]:
    """Yield the copies that should be up to date, by database and member: healthy, not lagged, and in service."""
    for group in groups.values():
        for name, database in group["databases"].items():
            if only and only not in database["copies"]:
                continue
            for member, copy in database["copies"].items():
                if copy["status"] == HEALTHY and not copy["lag"] and not group["members"][member]["held"]:
                    yield (name, member), copy


def _read_once(shell: ExchangeShell, names: Sequence[str], dead: Sequence[str]) -> dict[str, DagFacts]:
    groups = named_groups(shell, names)
    if not groups:
        return {}
    members = sorted(short(name) for each in groups.values() for name in each["Servers"])
    single = len(names) == 1
    asked = [{"Identity": name} for name in members] if single else [{}]
    places = {short(each["Name"]): each for which in asked for each in shell.read("Get-ExchangeServer", **which)}
    servers = [each for which in asked for each in shell.read("Get-MailboxServer", **which)]
    # The members of several groups can have their turns at once, and together would need too many shells.
    held = shell.for_each(members, read_maintenance_components, side_by_side=not single)
    dags = {}
    for name, group in groups.items():
        own = map(short, group["Servers"])
        settings = {each: place_of(places.get(each)) | settings_of(group, each, servers) for each in own}
        dags[name] = group_facts(group, settings, held, dead)
    if single:
        add_databases(dags, *databases_on(shell, members, members))
    else:
        add_databases(dags, shell.read("Get-MailboxDatabase"), copies(shell))
    return dags


def named_groups(shell: ExchangeShell, names: Sequence[str]) -> dict[str, Answer]:
    """Return these groups with their status, or all. Raises Refused for an unknown name."""
    wanted = {name.casefold() for name in names}
    rows: list[Answer] = []
    if len(names) == 1:
        # If the name is wrong, the list of all groups shows that.
        with suppress(CmdletFailed):
            rows = shell.read("Get-DatabaseAvailabilityGroup", Identity=names[0], Status=True)
    groups = {str(each["Name"]): each for each in rows or shell.read("Get-DatabaseAvailabilityGroup", Status=True)}
    known = {name.casefold() for name in groups}
    if missing := [name for name in names if name.casefold() not in known]:
        raise Refused(
            f"the organization has no DAG {', '.join(missing)}",
            remedy=f"specify any of {', '.join(groups)}, or none for all" if groups else "omit it",
        )
    return {name: each for name, each in groups.items() if not wanted or name.casefold() in wanted}


def databases_on(
    shell: ExchangeShell, members: Sequence[str], listed_for: Collection[str]
) -> tuple[list[Answer], list[Answer]]:
    """Return the databases with a copy on the members in ``listed_for``, and the states of all members' copies.

    A database is asked for its copies itself if one of its servers has reported none, because it is unknown what a
    server that is down returns [U]. So is one whose copies disagree on the active one, as it has moved in between.
    """
    databases: dict[str, Answer] = {}
    rows: dict[str, list[Answer]] = {}
    unsure: set[str] = set()
    for member in members:
        own: list[Answer] = []
        with suppress(CmdletFailed):
            own = copies(shell, server=member)
        for row in own:
            rows.setdefault(str(row["DatabaseName"]), []).append(row)
        if not own or (member in listed_for and any(row["DatabaseName"] not in databases for row in own)):
            listed = {str(each["Name"]): each for each in shell.read("Get-MailboxDatabase", Server=member)}
            databases |= listed
            unsure |= set() if own else set(listed)
    active = {name: {short(row["ActiveDatabaseCopy"]) for row in each} - {""} for name, each in rows.items()}
    unsure |= {name for name, where in active.items() if len(where) > 1}
    rows |= {name: copies(shell, database=name) for name in sorted(unsure)}
    return list(databases.values()), [row for name in sorted(rows, key=str.casefold) for row in rows[name]]


def copies(shell: ExchangeShell, *, server: str = "", database: str = "") -> list[Answer]:
    """Return the state of database copies: all, those on a server, or those of a database."""
    chosen = {"Server": server} if server else {"Identity": database or "*"}
    return shell.read("Get-MailboxDatabaseCopyStatus", **chosen)


def active_replicated_databases(shell: ExchangeShell, member: str, rows: Sequence[Answer] | None = None) -> list[str]:
    """Return the databases that are active on a member and have copies on others, except for dismounted ones.

    ``rows``: the member's copies, read a moment ago.
    """
    rows = copies(shell, server=member) if rows is None else rows
    active = [str(each["DatabaseName"]) for each in rows if each["ActiveCopy"] and each["Status"] != "Dismounted"]
    if not active:
        return []
    databases = shell.read("Get-MailboxDatabase", Server=member)
    replicated = {str(each["Name"]) for each in databases if each["ReplicationType"] == "Remote"}
    return [name for name in active if name in replicated]


def active_copies(rows: Iterable[Answer]) -> dict[str, tuple[str, bool | None]]:
    """Return where each database is active, and whether it is mounted.

    None instead of the latter means that it is unknown, for example because the active copy is not among ``rows``.
    """
    places: dict[str, tuple[str, bool | None]] = {}
    for row in rows:
        name, here = str(row["DatabaseName"]), short(row["MailboxServer"])
        active = short(row["ActiveDatabaseCopy"]) or (here if row["ActiveCopy"] else "")
        mounted = _MOUNTED.get(row["Status"]) if active == here else places.get(name, ("", None))[1]
        places[name] = (active, mounted)
    return places


def rebalancing_interval(group: Answer) -> float | None:
    """Return the interval in seconds at which a group moves databases back, or None if it never does.

    Groups of Exchange 2013 never do.
    """
    every = values.seconds(group.get("PreferenceMoveFrequency"))
    # "Never" is a time span below zero [V].
    return every if every is not None and every > 0 else None


def maintenance_components(states: Iterable[Answer]) -> dict[str, str]:
    """Return the components of a server that are out of service for maintenance, with states. Raises Unreadable."""
    asked = {each["Component"]: requesters(each).get(REQUESTER) for each in states}
    return {name: state for name, state in asked.items() if state not in (None, _ACTIVE)}


def requesters(state: Answer) -> dict[str, str]:
    """Return requester -> requested state of a component, from the server's own registry. Raises Unreadable."""
    asked = values.requesters(state["LocalStates"])
    if asked is None:
        raise Unreadable(
            f"the requesters of the state of {state['Component']} cannot be read",
            remedy="run Get-ServerComponentState in the Exchange Management Shell",
        )
    return asked


def group_facts(
    group: Answer, settings: Mapping[str, MemberFacts], held: Mapping[str, Mapping[str, str]], dead: Sequence[str]
) -> DagFacts:
    """Return a group without its databases. ``settings``: what is known of the members from other cmdlets."""
    running = {short(name) for name in group["OperationalServers"]}
    paused = {short(name) for name in group["ServersInMaintenance"] or []}
    lost = {short(name) for name in dead}
    members: dict[str, MemberFacts] = {}
    for name in sorted(short(each) for each in group["Servers"]):
        # The list may mean paused nodes, or members in maintenance [U]. The latter show by their components.
        node = "down" if name not in running else "paused" if name in paused and not held[name] else "up"
        known = settings.get(name, MemberFacts())
        members[name] = {"up": node != "down", "node": node, **known, "held": held[name], "dead": name in lost}
    witness = _WITNESS.get(str(group.value("WitnessShareInUse")))
    return {
        "members": members,
        "manager": short(group["PrimaryActiveManager"]) or None,
        "witness": short(group["WitnessServer"]) or None,
        "witness_works": witness,
        "moves_home_every": rebalancing_interval(group),
        "databases": {},
    }


def place_of(server: Answer | None) -> MemberFacts:
    """Return site and full name of a server from an object of Get-ExchangeServer."""
    if server is None:
        return {"site": None, "fqdn": None}
    # "contoso.example/Configuration/Sites/Rome"
    return {"site": str(server["Site"] or "").rpartition("/")[2] or None, "fqdn": server["Fqdn"].lower()}


def settings_of(group: Answer, name: str, servers: Iterable[Answer]) -> MemberFacts:
    """Return the activation settings of a member from the output of Get-MailboxServer. Raises NotKnown."""
    server = next((each for each in servers if short(each["Name"]) == name), None)
    if server is None:
        raise NotKnown(f"{name} is a member of {group['Name']}, but Get-MailboxServer does not list it")
    return {
        "policy": server["DatabaseCopyAutoActivationPolicy"],
        "move_now": server["DatabaseCopyActivationDisabledAndMoveNow"],
        "max_active": server["MaximumActiveDatabases"],
        "max_preferred": server["MaximumPreferredActiveDatabases"],
    }


def read_maintenance_components(shell: ExchangeShell, name: str) -> dict[str, str]:
    """Return ``maintenance_components`` of another server, as it reports them itself."""
    try:
        return maintenance_components(shell.read("Get-ServerComponentState", Identity=name))
    except CmdletFailed:
        # The states are in the server's registry. Whether the server is up is read elsewhere.
        return {}


def add_databases(groups: Mapping[str, DagFacts], databases: Iterable[Answer], rows: Sequence[Answer]) -> None:
    """Add each database with its copies to the group of its servers. ``rows``: the state of all copies."""
    home = {member: group for group in groups.values() for member in group["members"]}
    settings = {str(each["Name"]).casefold(): each for each in databases}
    active = active_copies(rows)
    for row in rows:
        name, server = str(row["DatabaseName"]), short(row["MailboxServer"])
        if server not in home:
            continue
        where, mounted = active[name]
        own = settings.get(name.casefold())
        database = home[server]["databases"].setdefault(
            name,
            {"active": where or None, "mounted": mounted, "recovery": bool(own and own.get("Recovery")), "copies": {}},
        )
        database["copies"][server] = _copy(row, own)
        if row["Status"] == _SILENT:
            home[server]["members"][server]["up"] = False


def _copy(row: Answer, database: Answer | None) -> CopyFacts:
    """Return a copy with its state, and with the settings that its database has for it."""
    # Exchange 2013 and 2016 report the same preference in the state of all copies [V].
    preference = _of_server(database and database.get("ActivationPreference"), row) or row["ActivationPreference"]
    return {
        "preference": int(preference or 1),
        "status": row["Status"],
        "copy_queue": row["CopyQueueLength"],
        "replay_queue": row["ReplayQueueLength"],
        "activation_suspended": row["ActivationSuspended"],
        "lag": values.seconds(_of_server(database and database.get("ReplayLagTimes"), row)) or 0.0,
        "index": row["ContentIndexState"] or "NotApplicable",
    }


def _of_server(pairs: Any, row: Answer) -> Any:
    """Return the value for the server of a copy from a list of pairs, or None if there is none."""
    server = short(row["MailboxServer"])
    return next((each for name, each in values.pairs(pairs).items() if short(name) == server), None)
