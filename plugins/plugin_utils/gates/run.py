# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates on the whole run: release notes, rollback, the directory (G3, G4)."""

from __future__ import annotations

from collections.abc import Iterator

from ..formats.update import Update
from ..updates.downloads import release_notes_of
from ..updates.kinds import kind_of
from ..updates.rollback import rollback_plans
from ..updates.unreadable_directory import unknown_preparation_reason
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, join_names

RELEASE_NOTES = "release_notes"


def name_to_confirm(update: Update) -> str:
    """Return the name by which the operator confirms an update: its KB number, or else its key."""
    return str(update["kb"] or update["id"])


def updates_with_release_notes(view: View) -> list[Update]:
    """Return the updates whose release notes the operator has to read."""
    given = [update for update in view.updates if not update.get("prerequisite")]
    due = {str(update["id"]) for host in view.open for update in view.chain(host)}
    # The release notes of packages for other servers need not be read.
    products = {facts["exchange"]["product"] for facts in view.readable_hosts.values()}
    for_these_servers = [update for update in given if update["product"] in products]
    given = [update for update in given if update["id"] in due] or for_these_servers
    return [update for update in given if kind_of(update).has_package]


def release_notes(view: View) -> Iterator[Finding]:
    """Ask the operator to state for each update that its release notes were read. Nothing else opens the gate."""
    given = updates_with_release_notes(view)
    if not given:
        return
    keys = list(dict.fromkeys(str(update["release"] or update["id"]) for update in given))
    articles = list(dict.fromkeys(filter(None, map(release_notes_of, given))))
    where = f" ({join_names(articles)})" if articles else ""
    yield Finding(
        "",
        FAILED if view.open else INFORMATION,
        f"nobody has confirmed that the release notes of {join_names(keys)} were read",
        f"Read them{where}, do what applies to your environment, and confirm it. To store the confirmation, run "
        f"mailops.exchange.confirm -e update={','.join(dict.fromkeys(map(name_to_confirm, given)))}",
        updates=tuple(str(update["id"]) for update in given),
    )


def rollback(view: View) -> Iterator[Finding]:
    """Describe what a rollback would take, for each update that a server gets."""
    ways = rollback_plans(view.updates, _receivers(view), [host for host in view.open if view.has_only_tools(host)])
    said = " ".join(way.short for way in ways) or "no server gets an update, so there is nothing to roll back"
    yield Finding("", INFORMATION, said)


def _receivers(view: View) -> dict[str, set[str]]:
    """Return the key of each update with the hosts that get it, as ``record/rollback.py`` does for a plan.

    An update that an earlier run has installed is included if it still needs something: an upgrade of virtual servers,
    or the state file that says that a backup is due.
    """
    receivers: dict[str, set[str]] = {}
    for host, seen in view.readable_hosts.items():
        due = seen["backup_due"] or {}
        left = [due["update"]] if due and not due.get("noted") else []
        for key in [*(update["id"] for update in view.chain(host)), *left]:
            receivers.setdefault(str(key), set()).add(host)
    servers = view.directory_servers
    for cluster in view.clusters:
        target = view.target(cluster)
        names = (str(row["network_name"]).upper() for row in cluster.state["groups"].values())
        if target and not all(target.is_reached_by(servers[name]) for name in names if name in servers):
            receivers.setdefault(target.update, set()).update(cluster.members)
    return receivers


def directory(view: View) -> Iterator[Finding]:
    """Check that the directory could be read, if the run needs it. Exchange 5.5 has a directory of its own."""
    needing = [
        cluster.name
        for cluster in view.open_clusters()
        for host in cluster.members
        if host in view.open and any(update["upgrades_virtual_server"] for update in view.chain(host))
    ]
    clusters = list(dict.fromkeys(needing))
    # The requirements of cumulative updates have a gate of their own, directory_prepared.
    inside = [host for host in view.open if not view.is_edge(host) and not view.has_only_tools(host)]
    needed = any(view.procedure(host).active_directory for host in inside)
    own = [] if needed else sorted({view.product(host) for host in inside})
    remedy = view.directory_remedy or (
        "Specify a domain controller and an account that can read the Active Directory configuration "
        "(mailops_exchange_directory: uri, user, password, ca_file)."
    )
    said = view.directory_error or "no directory is specified (mailops_exchange_directory)"
    if view.directory is not None:
        count, open_question = len(view.directory["servers"]), unknown_preparation_reason(view.directory)
        if count or open_question is None:
            yield Finding("", PASSED, f"read; Exchange servers in it: {count}")
            return
        said, remedy = open_question
    if clusters:
        text = f"{said}; the versions of the virtual servers of {join_names(clusters)} are unknown without it"
        yield Finding("", FAILED, text, remedy)
    elif own:
        has = f"Exchange {join_names(own)} has its own directory"
        yield Finding("", PASSED, f"{said}; this run does not need it: {has}")
    elif view.directory_given:
        yield Finding("", FAILED if inside else WARNING, said, remedy)
    else:
        yield Finding("", INFORMATION, f"{said}; this run does not need it", remedy)
