# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates on backups: every database, the servers' system state, the domain controllers (G1, G2)."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from datetime import datetime
from itertools import filterfalse

from ..dag.names import short
from ..formats.host import DatabaseBackup, EngineBackups, PreflightFacts
from ..formats.organization import MailboxDatabase
from ..updates.kinds import kind_of
from ..updates.problems import not_read
from .model import (
    FAILED,
    INFORMATION,
    NO_SYSTEM_STATE,
    PASSED,
    WARNING,
    Finding,
    View,
    hours,
    join_names,
    preflight_facts,
)

_STATE = (
    "Back up Windows including the system state (ntbackup backup systemstate ...) and check the report. If another "
    "program does that, confirm it: who, when, what (mailops_exchange_statements)."
)
_REGISTRY = (
    "Back up the Windows drive with the registry (ntbackup backup C: /b /t normal), update the emergency repair disk "
    "(rdisk /s), and confirm it: who, when, what (mailops_exchange_statements)."
)
"""The substitute for the system state on NT 4.0. ``/b`` saves the local registry [V, Q152313]. ``rdisk /s`` includes
the accounts and the security settings, ``rdisk`` alone does not [V, itprotoday].
"""
_STATE_MODERN = (
    "Back up Windows with its system state (Windows Server Backup: wbadmin start systemstatebackup -backupTarget:E:, "
    "or your backup software), check the report, and confirm it: who, when, what (mailops_exchange_statements)."
)
_STORE_MODERN = (
    "Make a full backup of the databases (Windows Server Backup with VSS full backup, or your backup software) and "
    "check the report. If Exchange does not record the backup, confirm it: who, when, what "
    "(mailops_exchange_statements)."
)
_STORE = (
    "Make a full backup of every database (not an incremental one) and check the report. If the event log cannot "
    "show the backup, confirm it: who, when, what (mailops_exchange_statements)."
)
_STORE_AND_DIRECTORY = (
    "Make a full backup of the directory and of the information store (ntbackup backup DS \\\\SERVER IS \\\\SERVER "
    "/t normal) and check the report. If the event log cannot show the backup, confirm it: who, when, what "
    "(mailops_exchange_statements)."
)
# An Exchange 5.5 server has a directory of its own and at least one of the two stores [R].
_OWN_FILES = (("dir.edb",), ("priv.edb", "pub.edb"))


def backup_databases(view: View) -> Iterator[Finding]:
    """Check that every database has a full backup, proved by events of the database engine. A cluster gets one finding.

    Exchange 2013 and later reports the last full backup of each database itself.
    """
    modern = [host for host in view.open if view.is_modern(host)]
    for host in modern:
        if not view.is_edge(host) and not view.has_only_tools(host) and not view.only_restarts(host):
            yield from _modern_databases(view, host)
    for cluster in view.open_clusters():
        servers = [
            str(row["network_name"] or "").upper()
            for row in cluster.state["groups"].values()
            if row.get("virtual_server")
        ]
        yield _databases(view, cluster.name, cluster.members, servers)
    for host in view.standalone_hosts():
        if host in modern:
            continue
        computer = str(view.readable_hosts[host]["exchange"]["computer_name"] or host).upper()
        yield _databases(view, host, (host,), [computer])
    for host in set(view.unread_cluster_nodes) - set(modern):
        yield Finding(host, WARNING, "not checked: its databases are unknown without the cluster state")


def backup_system_state(view: View) -> Iterator[Finding]:
    """Check that every server to be updated has a backup of its system state.

    A computer with only the management tools can be reinstalled in a few minutes, so there a missing backup closes no
    gate.
    """
    for host in filterfalse(view.only_restarts, view.open):
        yield _system_state(view, host, view.facts(host), begun=_is_late(view, host) or view.has_only_tools(host))


def backup_controllers(view: View) -> Iterator[Finding]:
    """Check that every domain controller has a backup of its system state, and that each domain has a known controller.

    An unreadable controller counts as not backed up. Security updates of Exchange 2013 and later and updates of Windows
    change nothing in the directory, and need no such backup.
    """
    begun = bool(view.open) and all(_is_late(view, host) for host in view.open)
    due = [(host, update) for host in view.open for update in view.chain(host)]
    harmless = all(view.is_modern(host) and not kind_of(update).changes_directory for host, update in due)
    if not view.open or (harmless and (due or all(map(view.is_modern, view.open)))):
        return
    if not view.controllers:
        yield Finding(
            "", _failure(begun), "no domain controller is known to the run (group exchange_controllers)", _STATE
        )
        return
    for name, controller in sorted(view.controllers.items()):
        facts = controller.get("facts")
        if controller.get("unreachable") or not facts:
            said, remedy = not_read(controller)
            text = f"the domain controller was not read: {said}"
            yield Finding(name, _failure(begun), text, f"{remedy} {_STATE}")
        else:
            yield _system_state(view, name, facts, begun=begun)
    yield from _domains_left_out(view, begun=begun)


def _domains_left_out(view: View, *, begun: bool) -> Iterator[Finding]:
    """Yield the servers' domains without a known domain controller.

    Edge Transport servers have no domain, and what NT 4.0 reports is only a DNS name.
    """
    known = {preflight_facts(controller).get("domain") for controller in view.controllers.values()}
    servers: dict[str, list[str]] = {}
    for host in view.open:
        exchange = view.readable_hosts[host]["exchange"]
        domain, system = exchange["domain"], exchange["os"].get("name")
        if domain and view.asked_for_cmdlets(host) and system not in NO_SYSTEM_STATE:
            servers.setdefault(domain, []).append(host)
    for domain, hosts in sorted(servers.items()):
        if None not in known and domain not in known:
            yield Finding(
                domain,
                _failure(begun),
                f"the run knows no domain controller in this domain, which contains {join_names(hosts)}",
                f"Add one to the group exchange_controllers. {_STATE_MODERN if view.is_modern(hosts[0]) else _STATE} "
                f"If {domain} is only a DNS suffix, confirm that.",
            )


def _databases(view: View, row: str, hosts: tuple[str, ...], servers: list[str]) -> Finding:
    members = hosts if hosts != (row,) else ()
    failure = _failure(any(view.under_way(host) for host in hosts))
    reached = [host for host in hosts if host in view.readable_hosts]
    own = any(not view.procedure(host).active_directory for host in reached)
    remedy = _STORE_AND_DIRECTORY if own else _STORE
    parts = [view.facts(host)["backup"] for host in reached]
    unread = [str(part["problem"]) for part in parts if part["problem"]]
    backups = together(part["engine"] for part in parts if part["engine"])
    known = _own_databases(view, reached) if own else _known_databases(view, servers)
    if known is not None and not known:
        # Events of databases that no longer exist prove nothing.
        return Finding(row, PASSED, "the server has no database", members=members)
    if not backups and not known:
        said = f" ({unread[0]})" if unread else ""
        return Finding(row, failure, f"the event log shows no full backup of any database{said}", remedy, members)
    lacking = []
    for file in known if known is not None else [entry["file"] for entry in backups.values()]:
        entry = backups.get(file.casefold())
        if entry is None:
            lacking.append(f"{file} (no full backup seen)")
        elif entry["age"] > view.limits.backup_age:
            lacking.append(f"{file} (newest full backup {hours(entry['age'])} old)")
        elif entry["spoiled"]:
            lacking.append(f"{file} (a backup failed after the full one)")
    if own and known is None:
        names = {file.rpartition("\\")[2] for file in backups}
        lacking += [f"{' or '.join(some)} (no full backup seen)" for some in _OWN_FILES if not names & set(some)]
    if lacking:
        return Finding(row, failure, "not backed up: " + join_names(lacking, 4), remedy, members)
    ages = (
        [backups[file.casefold()]["age"] for file in known] if known else [entry["age"] for entry in backups.values()]
    )
    count = len(known) if known is not None else len(backups)
    words = "the database" if count == 1 else f"all {count} databases"
    sure = "" if known is not None else ", as far as the events name them"
    return Finding(row, PASSED, f"{words} backed up, the oldest {hours(max(ages))} ago{sure}", members=members)


def together(parts: Iterable[EngineBackups]) -> dict[str, DatabaseBackup]:
    """Merge the databases from the evidence of several nodes.

    The result has the newest backup of each, and whether a later one failed. A virtual server is backed up on its
    current node, so its events may be on several nodes. Failures of two storage groups with the same name cannot be
    told apart. Then both count as spoiled.
    """
    parts = list(parts)
    newest: dict[str, DatabaseBackup] = {}
    for part in parts:
        for key, entry in part["databases"].items():
            if key not in newest or entry["age"] < newest[key]["age"]:
                newest[key] = entry.copy()
    for entry in newest.values():
        later = [part["failed"][entry["group"]] for part in parts if entry["group"] in part["failed"]]
        entry["spoiled"] = entry["spoiled"] or any(age <= entry["age"] for age in later)
    return newest


def _modern_databases(view: View, host: str) -> Iterator[Finding]:
    """Judge the last full backup that Exchange reports for each database, whichever program has made it through VSS."""
    failure, databases = _failure(_is_late(view, host)), view.organization["databases"] if view.organization else None
    if databases is None:
        if view.organization is None:
            # The cause has a gate of its own.
            what = "the last database backups are unknown, because Exchange's cmdlets do not respond"
            yield Finding(host, WARNING, what, "Fix the check remote_shell first.")
        else:
            yield Finding(host, failure, "the last backups of its databases could not be read", _STORE_MODERN)
        return
    here = {
        name: each for name, each in sorted(databases.items()) if short(each["server"]) == short(view.computer(host))
    }
    idle = {name: why for name, each in here.items() if (why := _idle(each))}
    if idle:
        words = f"no backup is required for {join_names([f'{name} ({why})' for name, why in idle.items()])}"
        yield Finding(host, INFORMATION, words, certain=True)
    ages = {
        name: (view.now - datetime.fromisoformat(each["last_full_backup"]).timestamp()) / 3600
        if each["last_full_backup"]
        else None
        for name, each in here.items()
        if name not in idle
    }
    lacking = [
        f"{name} ({'never' if age is None else f'last full backup {hours(age)} ago'})"
        for name, age in ages.items()
        if age is None or age > view.limits.backup_age
    ]
    oldest = max((age for age in ages.values() if age is not None), default=None)
    if lacking:
        yield Finding(host, failure, "not backed up: " + join_names(lacking, 4), _STORE_MODERN)
    elif oldest is None:
        yield Finding(host, PASSED, "the server has no active database")
    else:
        words = "the database" if len(ages) == 1 else f"all {len(ages)} databases"
        yield Finding(host, PASSED, f"{words} backed up, the oldest {hours(max(oldest, 0))} ago")


def _idle(database: MailboxDatabase) -> str:
    """Return why a database cannot have a backup, or "" if it can.

    Recovery databases have none [V], and backup programs skip dismounted databases [V, a vendor of one]. ``mounted``
    None does not count, because then the state is unknown.
    """
    if database.get("recovery"):
        return "a recovery database"
    return "dismounted" if database["mounted"] is False else ""


def _own_databases(view: View, hosts: list[str]) -> list[str] | None:
    """Return the database files from the registry of Exchange 5.5, or None if it does not name any.

    In a cluster all nodes name the same ones.
    """
    told = [file for host in hosts for file in view.facts(host).get("databases") or []]
    return list({file.casefold(): file for file in told}.values()) or None


def _known_databases(view: View, servers: list[str]) -> list[str] | None:
    """Return the database files of the servers as the directory lists them, or None if it does not."""
    entries = view.directory_servers
    files: list[str] = []
    for server in servers:
        listed_files = entries[server].get("databases") if server in entries else None
        if listed_files is None:
            return None
        files += [str(each["file"]) for each in listed_files if each.get("file")]
    return files


def _system_state(view: View, name: str, facts: PreflightFacts, *, begun: bool) -> Finding:
    if (facts["system"] or "") in NO_SYSTEM_STATE:
        text = "Windows NT 4.0 has no system state, and no event shows that the registry was backed up"
        return Finding(name, _failure(begun), text, _REGISTRY)
    if facts.get("server_backup"):
        return Finding(name, _failure(begun), "nobody has confirmed that its system state was backed up", _STATE_MODERN)
    backup = facts["backup"]
    age = backup["system_state"]
    if age is None:
        said = f" ({backup['problem']})" if backup["problem"] else ""
        return Finding(name, _failure(begun), f"the event log shows no backup of the system state{said}", _STATE)
    if age > view.limits.backup_age:
        text = (
            f"the newest backup of the system state is {hours(age)} old; the limit is {hours(view.limits.backup_age)}"
        )
        return Finding(name, _failure(begun), text, _STATE)
    return Finding(name, PASSED, f"system state backed up {hours(age)} ago")


def _is_late(view: View, host: str) -> bool:
    """Return whether it is too late for a backup of a server. Since Exchange 2013, only once its installer has started.

    Before that, a failed check returns the server to service without the update (``judge``).
    """
    return view.state(host).installer_started if view.is_modern(host) else view.under_way(host)


def _failure(begun: bool) -> str:
    """Return the result for a missing proof: failed, or only a warning if an earlier run has to be finished."""
    return WARNING if begun else FAILED
