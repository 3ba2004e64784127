# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Checks that front-ends are updated before back-ends, even outside of the run (invariant 1; KB 328839: A2, A3)."""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence

from ..formats.estate import AbsentHost, Estate
from ..formats.host import DirectoryServer, Exchange, HostFacts
from ..formats.states import OUT_OF_POOL, POOL_STATES, PoolState
from ..updates import levels
from ..updates.kinds import kind_of
from ..updates.problems import Problems
from ..updates.procedures import PROCEDURES
from ..updates.updates import Updates
from ..wording.commands import list_setting
from ..wording.servers import Server, short
from .data_format import Plan
from .model import Host, Model

_ORDER_RULE = "every front-end is updated before any back-end"
SHORT_DRAIN_SECONDS = 60
"""The default timeout that the role load_balancing has for a pool under NLB whose members leave together."""


def _excluded_server(name: str, host: AbsentHost) -> Server:
    return Server(name, host["exchange"]["computer_name"] if host["exchange"] else None)


def read_rotation(
    name: str, facts: HostFacts, front_end: bool, problems: Problems
) -> tuple[str | None, PoolState | None]:
    """Return the load-balanced pool of a host, and its state there: in, out, draining or unknown.

    Both are None without a pool. The state is also None if the run does not control the pool.
    """
    rotation = facts["rotation"] or {}
    if not rotation.get("set"):
        return None, None
    pool = str(rotation["set"])
    method = str(rotation.get("method") or "none")
    state = rotation.get("state") or "unknown"
    if not front_end:
        problems.add(
            name,
            f"The host belongs to the load-balanced pool {pool}, but is not a front-end server.",
            "Remove mailops_exchange_load_balanced from the host, or set mailops_exchange_front_end: true if it is "
            "one.",
        )
    if state not in POOL_STATES:
        problems.add(
            name, f"The host is in the unknown state {state!r} in the pool {pool}.", "Check the load balancer."
        )
    is_controlled_by_run = method != "none"
    return pool, state if is_controlled_by_run else None


def check_front_ends(
    model: Model,
    estate: Estate,
    updates: Updates,
    directory: Mapping[str, DirectoryServer],
    exempt: Iterable[str],
    problems: Problems,
) -> None:
    """Refuse to update a back-end while a front-end outside of the run may lack the update.

    If the directory shows the organisation of the back-ends, only its front-ends count. For a front-end that could not
    be read, the directory shows only the service pack, so the operator has to confirm a hotfix. ``exempt``: front-ends
    for which the operator has done so (option ``front_ends_done``), or that never come back (``dead_members``).
    """
    products_with_front_ends = {name for name, procedure in PROCEDURES.items() if procedure.front_end_role}
    back_ends = [
        host
        for host in model.hosts.values()
        if not host.front_end and _has_exchange_update(host.missing_updates, updates)
    ]
    back_ends = [host for host in back_ends if host.product in products_with_front_ends]
    updated_products = {host.product for host in back_ends}
    if not updated_products:
        return

    organizations = [_organization(model, host, directory) for host in back_ends]
    computers_in_run = {host.computer for host in model.hosts.values()} | {short(name) for name in estate["hosts"]}
    exempt_computers = {short(name) for name in exempt}
    inventory = estate["inventory"]
    for computer, name in sorted(_known_front_ends(inventory, directory, updated_products).items()):
        entry = directory.get(computer)
        in_other_organization = (
            None not in organizations and entry and entry["organization"] not in (None, *organizations)
        )
        if computer in computers_in_run or in_other_organization:
            continue

        exchange = inventory[name]["exchange"] if name in inventory else None
        if exchange:
            _check_read_front_end(name, exchange, updated_products, updates, problems)
        elif computer not in exempt_computers:
            # If the directory does not show its product, it may have any of them.
            possible_products = (
                updated_products & {entry["product"]} if entry and entry["product"] else updated_products
            )
            for product in sorted(possible_products):
                _check_unread_front_end(name, entry, product, updates, problems)

    if not all(_names_in_directory(model, host) & set(directory) for host in back_ends):
        # The directory was not read, belongs to another forest, or shows this account nothing. So it may not show
        # front-ends, either.
        unchecked_hosts = [name for name in sorted(inventory) if short(name) not in computers_in_run | exempt_computers]
        _check_possible_front_ends(unchecked_hosts, inventory, problems)


def _known_front_ends(
    inventory: Mapping[str, AbsentHost], directory: Mapping[str, DirectoryServer], products: Collection[str]
) -> dict[str, str]:
    """Return computer name -> name for messages, of the inventory's front-ends and the directory's with a product."""
    computer_of = {name: _excluded_server(name, host).computer for name, host in sorted(inventory.items())}
    front_ends = {computer: name for name, computer in computer_of.items() if inventory[name]["front_end"]}
    inventory_names = {computer: name for name, computer in computer_of.items()}
    for name, entry in sorted(directory.items()):
        if entry["front_end"] and entry["product"] in products:
            computer = short(name)
            front_ends.setdefault(computer, inventory_names.get(computer, name))
    return front_ends


def check_pools(
    model: Model,
    estate: Estate,
    updates: Updates,
    directory: Mapping[str, DirectoryServer],
    exempt: Iterable[str],
    problems: Problems,
) -> None:
    """Refuse to update only a part of a load-balanced pool whose members are updated together (KB 328839: A3).

    Otherwise its users would meet two versions. Pools of different products are refused, too. If the run does not
    control the pool, they do so anyway, as its operator has chosen. ``exempt``: members outside of the run that have
    the update or never come back, as the operator has confirmed.
    """
    members_to_update: dict[str, list[Host]] = {}
    for name, names in pool_members_in_run(model.hosts.values()).items():
        products = sorted({model.hosts[member].product for member in names})
        if len(products) > 1 and not all(PROCEDURES[product].is_load_balanced for product in products):
            problems.add(
                "",
                f"The load-balanced pool {name} has members with Exchange {' and '.join(products)}: "
                f"{', '.join(names)}. They are updated in different ways.",
                "Give the front-ends of each version their own pool (mailops_exchange_load_balanced).",
            )

    for host in sorted(model.hosts.values(), key=lambda host: host.name):
        has_work = _has_exchange_update(host.missing_updates, updates) or host.rotation in OUT_OF_POOL
        if host.pool and host.rotation and has_work and PROCEDURES[host.product].updates_pool_at_once:
            members_to_update.setdefault(host.pool, []).append(host)

    exempt_computers = {short(name) for name in exempt}
    for name, excluded_host in sorted(estate["inventory"].items()):
        members = members_to_update.get(excluded_host["set"] or "", [])
        exchange = excluded_host["exchange"]
        entry = directory.get(_excluded_server(name, excluded_host).computer)
        for product in sorted({host.product for host in members}):
            known_data = exchange or entry
            if known_data and known_data["product"] and known_data["product"] != product:
                continue

            if exchange:
                is_updated = not _missing_exchange_updates(exchange, updates)
            else:
                is_updated = short(name) in exempt_computers or _directory_shows_all_updates(entry, product, updates)
            if is_updated:
                continue

            member_names = ", ".join(host.name for host in members)
            remedy = f"Add {name} to the run (--limit may be excluding it), or exclude the whole pool"
            problems.add(
                name,
                f"{name} is in the load-balanced pool {excluded_host['set']} with {member_names}, but is not part "
                "of this run: the members of a pool are updated together, so that no user sees two versions.",
                # A server that was read shows its version itself, and is not dead. So these settings would not help.
                f"{remedy}." if exchange else f"{remedy}{_exemption_remedy(name)}",
                "whole-set",
            )


def _exemption_remedy(name: str) -> str:
    """Return the end of a remedy: the settings for a front-end outside of the run that does not respond."""
    done = list_setting("mailops_exchange_front_ends_done", name)
    return f"; if it has the update, set {done}, and if it is permanently down, {_declared_dead(name)}."


def _declared_dead(name: str) -> str:
    return list_setting("mailops_exchange_dead_members", name)


def _missing_exchange_updates(exchange: Exchange, updates: Updates) -> list[str]:
    """Return the updates of Exchange that a server lacks, by what was read from it."""
    level = updates.level_of(exchange)
    return [
        str(entry["id"])
        for entry in updates.for_product(str(exchange["product"]))
        if kind_of(entry).is_for_exchange
        and levels.is_for_edition(entry, exchange)
        and not levels.has_update(entry, level)
    ]


def _directory_shows_all_updates(entry: DirectoryServer | None, product: str, updates: Updates) -> bool:
    """Return whether the directory shows that a server has every update of this run for its product."""
    service_pack = updates.service_pack(product)
    if service_pack is None or entry is None:
        return False
    has_service_pack = int(entry["service_pack"] or 0) >= int(service_pack["result"]["service_pack"])
    # The directory does not show hotfixes.
    return has_service_pack and not updates.hotfixes(product)


def _names_in_directory(model: Model, host: Host) -> set[str]:
    """Return the names of a server in the directory. For a node these are the virtual servers of its cluster."""
    if host.cluster is None:
        return {host.computer}
    servers = model.clusters[host.cluster].virtual_servers
    return {group.network_name.upper() for group in servers if group.network_name}


def _organization(model: Model, host: Host, directory: Mapping[str, DirectoryServer]) -> str | None:
    """Return the organisation of a server, or None if the directory does not show it."""
    organizations = {
        directory[name]["organization"] if name in directory else None for name in _names_in_directory(model, host)
    }
    return organizations.pop() if len(organizations) == 1 else None


def _has_exchange_update(keys: Sequence[str], updates: Updates) -> bool:
    return any(kind_of(updates.by_id[key]).is_for_exchange for key in keys)


def _check_read_front_end(
    name: str, exchange: Exchange, updated_products: Collection[str], updates: Updates, problems: Problems
) -> None:
    """Refuse a front-end outside of the run that lacks updates or their proof, by what was read from it."""
    if exchange["product"] not in updated_products:
        return
    for setup in exchange.get("unconfirmed_setups", ()):
        if setup["key"] in updates.by_id:
            problems.add(
                name,
                f"Nothing proves that Setup for {setup['title']} has succeeded on the front-end server {name}, which "
                f"is not part of this run; {_ORDER_RULE}.",
                f"If it has ended without an error, delete {setup['file']} on {name}. Otherwise add {name} to the run "
                "(--limit may be excluding it), and report the failure at the prompt.",
                "front-ends",
            )
    missing_updates = _missing_exchange_updates(exchange, updates)
    if missing_updates:
        problems.add(
            name,
            f"The front-end server {name} does not have {', '.join(missing_updates)} and is not part of this run; "
            f"{_ORDER_RULE}.",
            f"Update {name} first, or add it to the run (--limit may be excluding it).",
            "front-ends",
        )


def _check_unread_front_end(
    name: str, entry: DirectoryServer | None, product: str, updates: Updates, problems: Problems
) -> None:
    """Refuse a front-end outside of the run that is not known to have the updates of a product."""
    service_pack = updates.service_pack(product)
    hotfixes = updates.hotfixes(product)
    remedy = f"Update {name} first, or add it to the run (--limit may be excluding it)"

    if service_pack and not entry:
        problems.add(
            name,
            f"The front-end server {name} is not part of this run and was not found in the directory: it is unknown "
            f"whether it has {service_pack['id']}, and {_ORDER_RULE}.",
            f"{remedy}{_exemption_remedy(name)}",
            "front-ends",
        )
    elif service_pack and entry and int(entry["service_pack"] or 0) < int(service_pack["result"]["service_pack"]):
        problems.add(
            name,
            f"The front-end server {name} has {levels.describe_service_pack(entry['service_pack'])} and is not part of "
            f"this run; {_ORDER_RULE}.",
            f"{remedy}; if it is permanently down, set {_declared_dead(name)}.",
            "front-ends",
        )
    elif hotfixes:
        problems.add(
            name,
            f"The front-end server {name} is not part of this run, and the directory does not show whether it has "
            f"{', '.join(hotfixes)}; {_ORDER_RULE}.",
            f"{remedy}{_exemption_remedy(name)}",
            "front-ends",
        )


def _check_possible_front_ends(names: Sequence[str], inventory: Mapping[str, AbsentHost], problems: Problems) -> None:
    """Refuse hosts that --limit leaves out if they may be front-ends."""
    unknown = [name for name in names if inventory[name].get("limited_out") and inventory[name]["front_end"] is None]
    if unknown:
        shown_names = ", ".join(unknown[:5])
        if len(unknown) > 5:
            shown_names += " and others"
        problems.add(
            "",
            "It is unknown which of the servers excluded by --limit "
            f"({shown_names}) are front-ends, because the "
            f"directory was not read, or does not list the servers of this run; {_ORDER_RULE}.",
            "Specify a domain controller (mailops_exchange_directory), or set mailops_exchange_front_end on these "
            "hosts.",
            "front-ends",
        )


def without_dead(inventory: Mapping[str, AbsentHost], dead: Iterable[str]) -> dict[str, AbsentHost]:
    """Return the hosts outside of the run, without those that never come back.

    dead: servers that the operator calls dead. One that responds all the same counts like the others.
    """
    dead_computers = {short(name) for name in dead}
    return {name: host for name, host in inventory.items() if short(name) not in dead_computers or host["exchange"]}


def pools_updated_one_by_one(hosts: Iterable[Host]) -> set[str]:
    """Return the load-balanced pools whose members are updated one after the other."""
    return {host.pool for host in hosts if host.pool and not PROCEDURES[host.product].updates_pool_at_once}


def pool_members_to_read(plan: Plan, dead: Iterable[str]) -> dict[str, list[str]]:
    """Return front-end -> it and the partners that are to serve its clients, for ``guards.pool_cover``.

    The members of a pool with Exchange 2003 have no such partners: they leave together (KB 328839: A3).
    """
    roles = {procedure.front_end_role for procedure in PROCEDURES.values() if not procedure.updates_pool_at_once}
    dead_computers = {short(name) for name in dead}
    to_read = {}
    for host, turn in plan["turns"].items():
        if turn["role"] not in roles or not turn["set"] or not turn["install"]:
            continue
        steps = {step["step"] for step in plan["steps"] if step["host"] == host}
        is_out_already = "join_rotation" in steps and "leave_rotation" not in steps
        members = plan["load_balanced"][turn["set"]]
        partners = [name for name in members if name != host and short(name) not in dead_computers]
        if partners and not is_out_already:
            to_read[host] = [host, *partners]
    return to_read


def estimate_short_drains(plan: Plan, hosts: Mapping[str, HostFacts], has_own_timeout: Callable[[str], bool]) -> None:
    """Give the steps that drain for ``SHORT_DRAIN_SECONDS`` that duration. No digest covers it."""
    for step in plan["steps"]:
        if step["step"] != "leave_rotation":
            continue
        facts = hosts[step["host"]]
        leaves_together = PROCEDURES[str(facts["exchange"]["product"])].updates_pool_at_once
        if leaves_together and (facts["rotation"] or {}).get("method") == "nlb" and not has_own_timeout(step["host"]):
            step["seconds"] = SHORT_DRAIN_SECONDS


def pool_members_in_run(hosts: Iterable[Host]) -> dict[str, list[str]]:
    """Return load-balanced pool -> its members in the run, sorted."""
    members: dict[str, list[str]] = {}
    for host in sorted(hosts, key=lambda host: host.name):
        if host.pool:
            members.setdefault(host.pool, []).append(host.name)
    return members


def pool_members_in_inventory(model: Model, estate: Estate) -> dict[str, list[str]]:
    """Return load-balanced pool -> its members in the run and in the rest of the inventory, sorted."""
    members = pool_members_in_run(model.hosts.values())
    for name, host in sorted(estate["inventory"].items()):
        pool = host["set"]
        if pool and pool in members and name not in members[pool]:
            members[pool].append(name)
    return {pool: sorted(names) for pool, names in members.items()}
