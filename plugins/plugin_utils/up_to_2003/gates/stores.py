# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the preflight check ``services_enabled`` on stores that do not mount when their service starts."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ...gates.model import WARNING, Finding, View
from ...updates.store_rules import CLEAR_THE_BOX, ListedStores, name_in_log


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
