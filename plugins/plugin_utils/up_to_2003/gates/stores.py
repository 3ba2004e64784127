# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the preflight check ``services_enabled`` on stores: which do not mount again, or would fail unseen."""

from collections.abc import Iterator, Sequence

from ...formats.states import CheckVerdict
from ...gates.model import FAILED, WARNING, Finding, View
from ...updates.backup_exemptions import is_front_end_without_store
from ...updates.kinds import kind_of
from ...updates.store_rules import CLEAR_THE_BOX, ENLARGE_LOG, ListedStores, name_in_log


def warn_of_stores_not_at_startup(view: View) -> Iterator[Finding]:
    """Warn of such stores if a recent online backup shows them in use. The others may be dismounted on purpose."""
    for host in view.standalone_hosts():
        if not view.is_modern(host):
            yield from _warn(
                view, host, [host], ListedStores.of(view.computer_name(host), None, view.directory_servers)
            )
    for cluster in view.clusters_to_update():
        yield from _warn(
            view, cluster.name, cluster.members, ListedStores.of("", cluster.state, view.directory_servers)
        )


def _warn(view: View, subject: str, hosts: Sequence[str], listed: ListedStores) -> Iterator[Finding]:
    backed_up: set[str] = set()
    for host in hosts:
        backup = view.facts(host)["backup"]
        engine = backup["engine"] if backup else None
        if engine:
            backed_up |= {file for file, last in engine["databases"].items() if last["age"] <= view.limits.backup_age}
    names = [name_in_log(store) for store in listed.not_at_startup() if store["file"].casefold() in backed_up]
    if names:
        observed = f"in use, but set not to mount at start-up: {', '.join(names)}"
        yield Finding(subject, WARNING, observed, f"Unless it is to stay dismounted after the update, {CLEAR_THE_BOX}.")


def check_full_logs(view: View) -> Iterator[Finding]:
    """Check the Application log of each server with stores of Exchange 2000 or 2003. A passive node will get some.

    It only warns if the update may leave the stores mounted, or has begun and has to be finished.
    """
    for host in view.hosts_to_update:
        size = view.facts(host).get("full_log")
        if size and view.procedure(host).uses_active_directory and _has_stores(view, host):
            observed = (
                f"its Application log is full ({size // 1024} KB), and discards new entries. So the run cannot see"
                " whether the stores mount after the update"
            )
            chain = view.chain(host)
            stops_stores = any(kind_of(update).is_for_exchange or update["restart"] == "always" for update in chain)
            result: CheckVerdict = FAILED if stops_stores and not view.was_begun_earlier(host) else WARNING
            yield Finding(host, result, observed, f"{ENLARGE_LOG} Do not clear the log, because it proves the backups.")


def _has_stores(view: View, host: str) -> bool:
    listed = ListedStores.of(view.computer_name(host), None, view.directory_servers)
    return not (listed.are_none() or is_front_end_without_store(view.readable_hosts[host]))
