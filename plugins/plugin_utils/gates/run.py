# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks on the whole run: release notes, rollback, the directory.

Requirements: G3 and G4 in docs/development/kb328839.md.
"""

from collections.abc import Iterator

from ..formats.update import Update
from ..updates.downloads import release_notes_of
from ..updates.front_end_rules import MissingSetting, find_missing_setting
from ..updates.kinds import kind_of
from ..updates.rollback import rollback_plans
from ..updates.unreadable_directory import unknown_preparation_reason
from ..wording.lists import join_names
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, preflight_facts

RELEASE_NOTES = "release_notes"
SPECIFY_DIRECTORY = (
    "Specify a domain controller and an account that can read the Active Directory configuration "
    "(mailops_exchange_directory: uri, user, password, ca_file)."
)


def name_to_confirm(update: Update) -> str:
    """Return the name by which the operator confirms an update: its KB number, or else its key."""
    return str(update["kb"] or update["id"])


def updates_with_release_notes(view: View) -> list[Update]:
    """Return the updates whose release notes the operator has to read."""
    specified = [update for update in view.updates if not update.get("prerequisite")]
    keys_to_install = {str(update["id"]) for host in view.hosts_to_update for update in view.chain(host)}
    # The release notes of packages for other servers need not be read.
    products = {facts["exchange"]["product"] for facts in view.readable_hosts.values()}
    for_these_servers = [update for update in specified if update["product"] in products]
    relevant = [update for update in specified if update["id"] in keys_to_install] or for_these_servers
    return [update for update in relevant if kind_of(update).has_package]


def release_notes(view: View) -> Iterator[Finding]:
    """Ask the operator to confirm for each update that its release notes were read. Nothing else passes the check."""
    updates = updates_with_release_notes(view)
    if not updates:
        return

    releases = list(dict.fromkeys(str(update["release"] or update["id"]) for update in updates))
    articles = list(dict.fromkeys(filter(None, map(release_notes_of, updates))))
    links = f" ({join_names(articles)})" if articles else ""
    yield Finding(
        "",
        FAILED if view.hosts_to_update else INFORMATION,
        f"nobody has confirmed that the release notes of {join_names(releases)} were read",
        f"Read them{links}, do what applies to your environment, and confirm it.",
        updates=tuple(str(update["id"]) for update in updates),
    )


def rollback(view: View) -> Iterator[Finding]:
    """Describe what a rollback would take, for each update that a server gets."""
    tools_hosts = [host for host in view.hosts_to_update if view.has_only_tools(host)]
    plans = rollback_plans(view.updates, _hosts_by_update(view), tools_hosts)
    observed = " ".join(plan.summary for plan in plans) or "no server gets an update, so there is nothing to roll back"
    yield Finding("", INFORMATION, observed)


def _hosts_by_update(view: View) -> dict[str, set[str]]:
    """Return the key of each update with the hosts that get it, as ``reports/rollback.py`` does for a plan.

    An update that an earlier run has installed is included if it still needs something: an upgrade of virtual servers,
    or the state file that says that a backup is due.
    """
    hosts_by_update: dict[str, set[str]] = {}
    for host, facts in view.readable_hosts.items():
        keys = [update["id"] for update in view.chain(host)]
        backup_due = facts["backup_due"] or {}
        # Not "noted": the installation has begun, but its end is not saved yet.
        if backup_due and not backup_due.get("noted"):
            keys.append(backup_due["update"])
        for key in keys:
            hosts_by_update.setdefault(str(key), set()).add(host)
    for cluster in view.clusters:
        if target := view.pending_upgrade(cluster):
            hosts_by_update.setdefault(target.update, set()).update(cluster.members)
    return hosts_by_update


def directory(view: View) -> Iterator[Finding]:
    """Check that the directory could be read if the run needs it, and that the front-ends and their pools are known."""
    finding = _check_reading_of_directory(view)
    if missing := missing_front_end_setting(view):
        finding = Finding("", WARNING, missing.risk, missing.remedy)
    yield finding


def missing_front_end_setting(view: View) -> MissingSetting | None:
    """Return the warning of the check ``directory`` on front-ends. There is none while that check fails."""
    if _check_reading_of_directory(view).result == FAILED:
        return None
    to_update = list(filter(view.changes_exchange, view.hosts_to_update))
    servers = None if view.directory is None else view.directory_servers
    return find_missing_setting(view.readable_hosts, to_update, servers, _controller_to_suggest(view))


def _controller_to_suggest(view: View) -> str:
    """Return the address of a controller, if possible of one that was read, or "". NT 4.0 has no directory."""
    systems = {name: preflight_facts(facts)["system"] for name, facts in view.controllers.items()}
    candidates = [name for name, system in systems.items() if system != "nt4"]
    best = min(candidates, key=lambda name: systems[name] is None, default="")
    return view.controller_addresses.get(best, best)


def _check_reading_of_directory(view: View) -> Finding:
    """Return whether the directory could be read, if the run needs it. Exchange 5.5 has a directory of its own."""
    upgraded_clusters = [
        cluster.name
        for cluster in view.clusters_to_update()
        for host in cluster.members
        if host in view.hosts_to_update and any(update["upgrades_virtual_server"] for update in view.chain(host))
    ]
    clusters = list(dict.fromkeys(upgraded_clusters))

    # The requirements of cumulative updates have a check of their own, directory_prepared.
    domain_servers = [host for host in view.hosts_to_update if not view.is_edge(host) and not view.has_only_tools(host)]
    is_needed = any(view.procedure(host).uses_active_directory for host in domain_servers)
    products_with_own_directory = [] if is_needed else sorted({view.product(host) for host in domain_servers})

    remedy = view.directory_remedy or SPECIFY_DIRECTORY
    problem = view.directory_error or "no directory is specified (mailops_exchange_directory)"
    if view.directory is not None:
        server_count = len(view.directory["servers"])
        unknown_reason = unknown_preparation_reason(view.directory)
        if server_count or unknown_reason is None:
            return Finding("", PASSED, f"read; Exchange servers in it: {server_count}")
        problem, remedy = unknown_reason

    if clusters:
        observed = f"{problem}; the versions of the virtual servers of {join_names(clusters)} are unknown without it"
        return Finding("", FAILED, observed, remedy)
    if products_with_own_directory:
        reason = f"Exchange {join_names(products_with_own_directory)} has its own directory"
        return Finding("", PASSED, f"{problem}; this run does not need it: {reason}")
    if view.directory_given:
        return Finding("", FAILED if domain_servers else WARNING, problem, remedy)
    if any(view.procedure(host).front_end_role for host in view.standalone_hosts()):
        return Finding("", INFORMATION, f"{problem}; only the inventory says which servers are front-ends", remedy)
    return Finding("", INFORMATION, f"{problem}; this run does not need it", remedy)
