# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that front-ends are updated before back-ends, even outside of the run (invariant 1; KB 328839: A2, A3)."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence

from ..formats.estate import AbsentHost, Estate
from ..formats.host import DirectoryServer, Exchange, HostFacts
from ..updates import levels
from ..updates.kinds import kind_of
from ..updates.problems import Problems
from ..updates.procedures import PROCEDURES
from ..updates.updates import Updates
from .model import Host, Model

RULE = "every front-end is updated before any back-end"
ROTATIONS = frozenset({"in", "out", "draining", "unknown"})


def short_name(name: str) -> str:
    """Return the computer name from a name of the inventory or the directory."""
    return name.split(".")[0].upper()


def is_front_end(facts: HostFacts, entry: DirectoryServer | None, *, clustered: bool) -> bool:
    """Return whether a server is a front-end: by the operator's setting, else by the directory, else by its set."""
    if clustered:
        return False
    told = facts.get("front_end")
    if told is None:
        told = entry["front_end"] if entry else bool(facts["rotation"])
    return bool(told)


def read_rotation(name: str, facts: HostFacts, front_end: bool, problems: Problems) -> tuple[str | None, str | None]:
    """Return the load-balanced set of a host, and its state there. Both may be None; see ``Host.rotation``."""
    seen = facts["rotation"] or {}
    if not seen.get("set"):
        return None, None
    group, method, state = str(seen["set"]), str(seen.get("method") or "none"), str(seen.get("state") or "unknown")
    if not front_end:
        problems.add(
            name,
            f"The host belongs to the load-balanced pool {group}, but is not a front-end server.",
            "Remove mailops_exchange_load_balanced from the host, or set mailops_exchange_front_end: true if it is "
            "one.",
        )
    if state not in ROTATIONS:
        problems.add(
            name, f"The host is in the unknown state {state!r} in the pool {group}.", "Check the load balancer."
        )
    return group, None if method == "none" else state


def check_front_ends(
    model: Model,
    estate: Estate,
    updates: Updates,
    directory: Mapping[str, DirectoryServer],
    done: Iterable[str],
    problems: Problems,
) -> None:
    """Refuse to update a back-end while a front-end outside of the run may lack the update.

    If the directory shows the organisation of the back-ends, only its front-ends count. For a front-end that could not
    be read, the directory shows only the service pack, so the operator has to confirm a hotfix. done: front-ends for
    which the operator has done so (option ``front_ends_done``), or that never come back (``dead_members``).
    """
    products = {name for name, procedure in PROCEDURES.items() if procedure.front_end}
    back = [host for host in model.hosts.values() if not host.front_end and _exchange(host.chain, updates)]
    back = [host for host in back if host.product in products]
    wanting = {host.product for host in back}
    if not wanting:
        return
    places = [_organization(model, host, directory) for host in back]
    here = {host.computer for host in model.hosts.values()} | {short_name(name) for name in estate["hosts"]}
    told = {short_name(name) for name in done}
    inventory = estate["inventory"]
    absent = {short_name(name): name for name, row in sorted(inventory.items()) if row["front_end"]}
    called = {short_name(name): name for name in sorted(inventory)}
    for name, listed in sorted(directory.items()):
        if listed["front_end"] and listed["product"] in wanting:
            absent.setdefault(short_name(name), called.get(short_name(name), name))
    for computer, name in sorted(absent.items()):
        entry = directory.get(computer)
        elsewhere = None not in places and entry and entry["organization"] not in (None, *places)
        if computer in here or elsewhere:
            continue
        read = inventory[name]["exchange"] if name in inventory else None
        if read:
            _check_read(name, read, wanting, updates, problems)
        if read or computer in told:
            continue
        for product in sorted(wanting & {(entry and entry["product"]) or product for product in wanting}):
            _check_absent(name, entry, product, updates, problems)
    if not all(_names(model, host) & set(directory) for host in back):
        # The directory was not read, belongs to another forest, or shows this account nothing. So it may not show
        # front-ends, either.
        _check_unknown([name for name in sorted(inventory) if short_name(name) not in here | told], inventory, problems)


def check_sets(
    model: Model,
    estate: Estate,
    updates: Updates,
    directory: Mapping[str, DirectoryServer],
    done: Iterable[str],
    problems: Problems,
) -> None:
    """Refuse to update only a part of a load-balanced set whose members are updated together (KB 328839: A3).

    Otherwise its users would meet two versions. Sets of different products are refused, too. If the run does not
    control the set, they do so anyway, as its operator has chosen. ``check_front_ends`` explains what is known of
    members outside of the run.
    """
    going: dict[str, list[Host]] = {}
    for name, names in set_members(model.hosts.values()).items():
        products = sorted({model.hosts[member].product for member in names})
        if len(products) > 1 and not all(PROCEDURES[product].balanced for product in products):
            problems.add(
                "",
                f"The load-balanced pool {name} has members with Exchange {' and '.join(products)}: "
                f"{', '.join(names)}. They are updated in different ways.",
                "Give the front-ends of each version their own pool (mailops_exchange_load_balanced).",
            )
    for host in sorted(model.hosts.values(), key=lambda host: host.name):
        begins = _exchange(host.chain, updates) or host.rotation in ("out", "draining")
        if host.balanced and host.rotation and begins and PROCEDURES[host.product].sets_together:
            going.setdefault(host.balanced, []).append(host)
    told = {short_name(name) for name in done}
    for name, row in sorted(estate["inventory"].items()):
        members = going.get(row["set"] or "", [])
        read, entry = row["exchange"], directory.get(short_name(name))
        for product in sorted({host.product for host in members}):
            shown = read or entry
            other = shown is not None and (shown["product"] or product) != product
            there = short_name(name) in told or _has_all(entry, product, updates)
            if other or (not _needs(read, updates) if read else there):
                continue
            here = ", ".join(host.name for host in members)
            into = f"Add {name} to the run (--limit may be excluding it), or exclude the whole pool"
            problems.add(
                name,
                f"{name} is in the load-balanced pool {row['set']} with {here}, but is not part of this run: "
                "the members of a pool are updated together, so that no user sees two versions.",
                # A server that was read shows its version itself, and is not dead. So these settings would not help.
                f"{into}." if read else f"{into}{_unless_told(name)}",
                "whole-set",
            )


def _unless_told(name: str) -> str:
    """Return the end of a remedy: the settings for a front-end outside of the run that does not respond."""
    return (
        f"; if it has the update, set mailops_exchange_front_ends_done: [{name}], and if it is permanently down, "
        f"mailops_exchange_dead_members: [{name}]."
    )


def _needs(exchange: Exchange, updates: Updates) -> list[str]:
    """Return the updates of Exchange that a server lacks, by what was read from it."""
    level = updates.level_of(exchange)
    return [
        str(entry["id"])
        for entry in updates.of(str(exchange["product"]))
        if kind_of(entry).of_exchange and levels.for_edition(entry, exchange) and not levels.has(entry, level)
    ]


def _has_all(entry: DirectoryServer | None, product: str, updates: Updates) -> bool:
    """Return whether the directory shows that a server has every update of this run for its product."""
    pack = updates.service_pack(product)
    has = (
        pack is not None
        and entry is not None
        and int(entry["service_pack"] or 0) >= int(pack["result"]["service_pack"])
    )
    return has and not updates.hotfixes(product)


def _names(model: Model, host: Host) -> set[str]:
    """Return the names of a server in the directory. For a node these are the virtual servers of its cluster."""
    if host.cluster is None:
        return {host.computer}
    servers = model.clusters[host.cluster].virtual_servers
    return {group.network_name.upper() for group in servers if group.network_name}


def _organization(model: Model, host: Host, directory: Mapping[str, DirectoryServer]) -> str | None:
    """Return the organisation of a server, or None if the directory does not show it."""
    organizations = {directory[name]["organization"] if name in directory else None for name in _names(model, host)}
    return organizations.pop() if len(organizations) == 1 else None


def _exchange(chain: Sequence[str], updates: Updates) -> bool:
    return any(kind_of(updates.by_id[key]).of_exchange for key in chain)


def _check_read(name: str, exchange: Exchange, wanting: Collection[str], updates: Updates, problems: Problems) -> None:
    """Refuse a front-end outside of the run that lacks updates, by what was read from it."""
    if exchange["product"] not in wanting:
        return
    needs = _needs(exchange, updates)
    if needs:
        problems.add(
            name,
            f"The front-end server {name} does not have {', '.join(needs)} and is not part of this run; {RULE}.",
            f"Update {name} first, or add it to the run (--limit may be excluding it).",
            "front-ends",
        )


def _check_absent(name: str, entry: DirectoryServer | None, product: str, updates: Updates, problems: Problems) -> None:
    """Refuse a front-end outside of the run that is not known to have the updates of a product."""
    pack, hotfixes = updates.service_pack(product), updates.hotfixes(product)
    into = f"Update {name} first, or add it to the run (--limit may be excluding it)"
    if pack and not entry:
        problems.add(
            name,
            f"The front-end server {name} is not part of this run and was not found in the directory: it is unknown "
            f"whether it has {pack['id']}, and {RULE}.",
            f"{into}{_unless_told(name)}",
            "front-ends",
        )
    elif pack and entry and int(entry["service_pack"] or 0) < int(pack["result"]["service_pack"]):
        problems.add(
            name,
            f"The front-end server {name} has {levels.words_of(entry['service_pack'])} and is not part of this "
            f"run; {RULE}.",
            f"{into}; if it is permanently down, set mailops_exchange_dead_members: [{name}].",
            "front-ends",
        )
    elif hotfixes:
        problems.add(
            name,
            f"The front-end server {name} is not part of this run, and the directory does not show whether it has "
            f"{', '.join(hotfixes)}; {RULE}.",
            f"{into}{_unless_told(name)}",
            "front-ends",
        )


def _check_unknown(names: Sequence[str], inventory: Mapping[str, AbsentHost], problems: Problems) -> None:
    """Refuse hosts that --limit leaves out if they may be front-ends."""
    unknown = [name for name in names if inventory[name].get("limited_out") and inventory[name]["front_end"] is None]
    if unknown:
        problems.add(
            "",
            "It is unknown which of the servers excluded by --limit "
            f"({', '.join(unknown[:5])}{' and others' if len(unknown) > 5 else ''}) are front-ends, because the "
            f"directory was not read, or does not list the servers of this run; {RULE}.",
            "Specify a domain controller (mailops_exchange_directory), or set mailops_exchange_front_end on these "
            "hosts.",
            "front-ends",
        )


def without_dead(inventory: Mapping[str, AbsentHost], dead: Iterable[str]) -> dict[str, AbsentHost]:
    """Return the hosts outside of the run, without those that never come back.

    dead: servers that the operator calls dead. One that responds all the same counts like the others.
    """
    gone = {short_name(name) for name in dead}
    return {name: row for name, row in inventory.items() if short_name(name) not in gone or row["exchange"]}


def sets_apart(hosts: Iterable[Host]) -> set[str]:
    """Return the load-balanced sets whose members are updated one after the other."""
    return {host.balanced for host in hosts if host.balanced and not PROCEDURES[host.product].sets_together}


def set_members(hosts: Iterable[Host]) -> dict[str, list[str]]:
    """Return load-balanced set -> its members in the run, sorted."""
    members: dict[str, list[str]] = {}
    for host in sorted(hosts, key=lambda host: host.name):
        if host.balanced:
            members.setdefault(host.balanced, []).append(host.name)
    return members


def members_anywhere(model: Model, estate: Estate) -> dict[str, list[str]]:
    """Return load-balanced set -> its members in the run and in the rest of the inventory, sorted."""
    members = set_members(model.hosts.values())
    for name, row in sorted(estate["inventory"].items()):
        group = row["set"]
        if group and group in members and name not in members[group]:
            members[group].append(name)
    return {group: sorted(names) for group, names in members.items()}
