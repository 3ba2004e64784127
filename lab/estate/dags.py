# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Database availability groups and databases in an estate: their defaults, and what Exchange allows [V, its manual].

`complete_dags` gives each group members, witness, core, core_seconds, index_minutes, moves_home_every,
moves_home_read_at_start, failover_retry_seconds, loses_open_log and databases (copies, active, states,
activation_suspended, failed_indexes, burst_seconds, lag_hours, recovery, mounted), and each host its `dag`.
`databases`: host, recovery, mounted.
"""

import zlib
from typing import Any

from ..exchange.modern_exchange import products
from .limits import Estate
from .validation_errors import Rules
from .yaml_lines import Place, one_of

#: Number of databases that the standard edition mounts, including copies but not a recovery database.
_STANDARD = 5


def complete_dags(estate: Estate) -> None:
    """Record each host's availability group. Call this first, because some defaults of the hosts depend on it."""
    estate["dags"] = {name: dict(value) for name, value in (estate.get("dags") or {}).items()}
    for host in estate["hosts"].values():
        host["dag"] = None
    for name, dag in estate["dags"].items():
        for member in dag["members"]:
            if member in estate["hosts"] and estate["hosts"][member]["dag"] is None:
                estate["hosts"][member]["dag"] = name


def complete_databases(estate: Estate) -> None:
    """Fill in the defaults of availability groups and databases. The hosts must be complete."""
    usual: dict[str, Any] = {"recovery": False, "mounted": True}
    estate["databases"] = {name: usual | value for name, value in (estate.get("databases") or {}).items()}
    having = {each["host"] for each in estate["databases"].values() if not each["recovery"]}
    for name, host in estate["hosts"].items():
        if host["product"] in products() and host["role"] == "mailbox" and not host["dag"] and name not in having:
            estate["databases"][first_database(name)] = usual | {"host": name}

    for dag in estate["dags"].values():
        members = [estate["hosts"].get(name, {}) for name in dag["members"]]
        up = [name for name, host in zip(dag["members"], members, strict=True) if host.get("node_state") == "up"]
        dag.setdefault("witness", "fs1")
        dag.setdefault("core", (up or dag["members"])[0])
        dag.setdefault("core_seconds", 0)
        dag.setdefault("index_minutes", 0)
        dag.setdefault("failover_retry_seconds", 30)
        dag.setdefault("loses_open_log", False)
        dag.setdefault("moves_home_read_at_start", False)
        dag.setdefault("moves_home_every", None if any(host.get("product") == "2013" for host in members) else 60)
        databases: dict[str, dict[str, Any]] = {
            name: usual | (value or {}) for name, value in (dag.get("databases") or {}).items()
        }

        for database in databases.values():
            holders = [database.get("active", dag["members"][0])] if database["recovery"] else list(dag["members"])
            database.setdefault("copies", holders)
            database.setdefault("active", database["copies"][0])
            database.setdefault("activation_suspended", [])
            database.setdefault("failed_indexes", [])
            database.setdefault("burst_seconds", 0)
            for key in ("states", "lag_hours"):
                database[key] = database.get(key) or {}

        dag["databases"] = databases


def first_database(host: str) -> str:
    """Return the name that setup gives a server's first database. Its ten digits differ each time [R]."""
    return f"Mailbox Database {zlib.crc32(host.lower().encode()):010d}"


def name_first_database(fault: dict[str, Any]) -> None:
    """Replace ``mount Mailbox Database EX1`` in a fault by the real name of the first database on the host EX1."""
    host = str(fault.get("host"))
    if fault.get("on") == f"mount Mailbox Database {host.upper()}":
        fault["on"] = f"mount {first_database(host)}"


def databases_of(estate: Estate, host: str) -> list[str]:
    """Return the databases that are on a host, also as a copy."""
    found = [name for name, each in estate["databases"].items() if each["host"] == host]
    for dag in estate["dags"]:
        found += [name for name, each in _databases(estate, dag).items() if host in each["copies"]]
    return found


def copies_of(estate: Estate) -> dict[str, list[str]]:
    """Return the databases with more than one copy, each with the hosts that hold the copies."""
    every = {name: each["copies"] for dag in estate["dags"] for name, each in _databases(estate, dag).items()}
    return {name: holders for name, holders in every.items() if len(holders) > 1}


def check_dags(rules: Rules) -> None:
    """Report the mistakes in availability groups and databases."""
    estate = rules.estate
    for name in estate["dags"]:
        if _check_members(rules, name):
            _check_databases(rules, name)

    for name, database in estate["databases"].items():
        place: Place = ("databases", name, "host")
        if rules.known(place, database["host"], estate["hosts"], "a host"):
            _check_mailbox(rules, place, database["host"])

    titles: list[tuple[Place, str]] = [(("databases", name), name) for name in estate["databases"]]
    titles += [(("dags", dag, "databases", name), name) for dag in estate["dags"] for name in _databases(estate, dag)]
    rules.distinct(titles, "the name of a database")
    for name, host in estate["hosts"].items():
        holds = [each for dag in estate["dags"] for each in _databases(estate, dag).values() if name in each["copies"]]
        holds += [each for each in estate["databases"].values() if each["host"] == name]
        mounted = [each for each in holds if each["mounted"]]
        recovery = sum(each["recovery"] for each in mounted)
        if recovery > 1:
            text = f"has {recovery} mounted recovery databases; expected one, and mounted: false for the others"
            rules.wrong(("hosts", name), text)
        number = len(mounted) - recovery
        if number > _STANDARD and host["edition"] == "standard":
            text = f"has {number} databases with the standard edition; expected at most {_STANDARD}, or enterprise"
            rules.wrong(("hosts", name), text)


def _databases(estate: Estate, dag: str) -> dict[str, Any]:
    found: dict[str, Any] = estate["dags"][dag]["databases"]
    return found


def _check_mailbox(rules: Rules, place: Place, name: str) -> bool:
    host = rules.estate["hosts"][name]
    if host["product"] in products() and host["role"] == "mailbox":
        return True
    what = f"{name} is a server of Exchange {host['product']} with the role {host['role']}"
    rules.wrong(place, f"{what}; expected a Mailbox server of Exchange 2013 or later")
    return False


def _check_members(rules: Rules, name: str) -> bool:
    estate = rules.estate
    dag = estate["dags"][name]
    here = ("dags", name)
    before = len(rules.problems)
    for index, member in enumerate(dag["members"]):
        place: Place = (*here, "members", index)
        if not rules.known(place, member, estate["hosts"], "a host") or not _check_mailbox(rules, place, member):
            continue
        if estate["hosts"][member]["dag"] != name:
            text = f"{member} is already a member of {estate['hosts'][member]['dag']}; expected each host in one DAG"
            rules.wrong(place, text)

    if len(rules.problems) > before:
        return False
    for key, what in (("product", "Exchange"), ("os", "Windows"), ("organization", "organisation")):
        found = sorted({str(estate["hosts"][member][key]) for member in dag["members"]})
        if len(found) > 1:
            rules.wrong((*here, "members"), f"found {one_of(found)} together; expected the same {what} on all members")

    rules.known((*here, "core"), dag["core"], dag["members"], "a member of the DAG")
    if dag["witness"] in dag["members"]:
        rules.wrong((*here, "witness"), f"{dag['witness']} is a member; expected a server outside the DAG")
    return len(rules.problems) == before


def _check_databases(rules: Rules, name: str) -> None:
    members = rules.estate["dags"][name]["members"]
    for title, database in _databases(rules.estate, name).items():
        here: Place = ("dags", name, "databases", title)
        for index, holder in enumerate(database["copies"]):
            rules.known((*here, "copies", index), holder, members, "a member of the DAG")
        if database["recovery"] and len(database["copies"]) > 1:
            text = f"found {len(database['copies'])} copies of a recovery database, which has none; expected one member"
            rules.wrong((*here, "copies"), text)
        rules.known((*here, "active"), database["active"], database["copies"], "a server with a copy")
        for key in ("states", "lag_hours", "activation_suspended", "failed_indexes"):
            for holder in database[key]:
                place = (*here, key, holder) if isinstance(database[key], dict) else (*here, key)
                rules.known(place, holder, database["copies"], "a server with a copy")
        if database["failed_indexes"] and rules.estate["hosts"][members[0]]["product"] not in ("2013", "2016"):
            rules.wrong((*here, "failed_indexes"), "only Exchange 2013 and 2016 have content indexes; expected nothing")
        state = database["states"].get(database["active"], "Healthy")
        if state != "Healthy":
            text = f"the active copy is {state}; expected this state on a passive copy, or nothing here"
            rules.wrong((*here, "states", database["active"]), text)
