# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on servers that have not passed a health check since their update."""

from __future__ import annotations

from collections.abc import Iterator

from ..formats.checks import CheckResult
from ..formats.health import FailedHealth
from ..formats.update import Update
from ..updates import security
from ..updates.kinds import kind_of
from ..updates.missing_releases import release_name
from ..wording.lists import join_names
from .model import FAILED, PASSED, WARNING, Finding, View

EARLIER_HEALTH = "earlier_health"
_CHECK_MANUALLY = "Check that server before the others get the same update."
_MAIL_IS_TESTED = "Repair the mail flow. The playbook apply repeats the test before another server gets the update."


def earlier_health(view: View) -> Iterator[Finding]:
    """Check that no updated server still fails a health check that is set to stop."""
    for host, health in view.failed_health.items():
        if _has_new_package(view, health):
            continue
        if health["problem"]:
            waiting = _waiting_hosts(view, health)
            observed = f"since its update, {health['problem']}"
            if waiting:
                observed += f". The same update is not begun on {join_names(waiting)}"
            yield Finding(host, FAILED, observed, health["remedy"], tuple(waiting))
        elif "failed_mail" in health:
            observed = f"since its update, the mail test of {join_names(health['failed_mail'])} has not passed"
            yield Finding(host, FAILED, observed, _MAIL_IS_TESTED, tuple(_waiting_hosts(view, health)))
        elif health["unknown"]:
            observed = f"it has not passed its health checks yet, and cannot be checked now: {health['unknown']}"
            yield Finding(host, WARNING, observed, _CHECK_MANUALLY)
        else:
            yield Finding(host, PASSED, "no problem since its update holds other servers")


def changes_for_work_on_server(view: View, finding: Finding) -> CheckResult:
    """Return the changes to a failed row if the run starts, because it works on the server or on no other."""
    host = finding.host
    waiting = list(finding.members)
    if not view.failed_health[host]["problem"]:
        changes: CheckResult = {"result": WARNING, "holds_unless_healthy": waiting, "unproven": True}
        if waiting and host not in view.hosts:
            changes["tested_by"] = waiting[0]
        return changes
    if waiting and host in view.hosts_to_update and not view.only_connector_remains(host):
        return {"result": WARNING, "holds": waiting}
    if not waiting or (view.failed_health[host]["may_recover"] and host in view.hosts):
        return {"result": WARNING, "holds_unless_healthy": waiting}
    return {}


def _has_new_package(view: View, health: FailedHealth) -> bool:
    """Return whether the run has a package that the unhealthy server lacks. That is another change, and may cure it."""
    host = health["host"]
    if host in view.readable_hosts:
        build = view.readable_hosts[host]["exchange"]["build"]
        return any(_is_new_for(update, build) for update in view.chain(host) if kind_of(update).has_package)
    security_updates = [update for update in view.updates if kind_of(update).is_security_update]
    newest = security.newest_for_build(security_updates, health["build"])
    return newest is not None and _is_new_for(newest, health["build"])


def _is_new_for(update: Update, build: object) -> bool:
    return not (kind_of(update).is_security_update and security.has_update(update, build))


def _waiting_hosts(view: View, health: FailedHealth) -> list[str]:
    """Return the other servers that are to get an update of the unhealthy one, and have not begun it."""
    suspects = {release_name(update) for update in view.updates if _was_installed(update, health)}
    return [
        host
        for host in view.hosts_to_update
        if host != health["host"]
        and not _users_wait_for(view, host)
        and not _has_begun(view, host)
        and any(release_name(update) in suspects for update in view.chain(host))
    ]


def _users_wait_for(view: View, host: str) -> bool:
    """Return whether the host is in a cluster with an offline group, or in a pool without a member in service."""
    has_offline_group = any(cluster.offline and host in cluster.members for cluster in view.clusters)
    # Since Exchange 2013, a server returns to its pool without the update.
    return has_offline_group or (host in view.hosts_of_drained_pools and not view.is_modern(host))


def _has_begun(view: View, host: str) -> bool:
    """Return whether an installation has to be finished. A Setup that has broken off counts, also a reported one."""
    return view.progress(host).installer_started or bool(view.hosts[host]["exchange"].get("unfinished_setup"))


def _was_installed(update: Update, health: FailedHealth) -> bool:
    """Return whether the server has got an update in this change. Without saved keys, only its build tells."""
    if health["updates"]:
        return update["id"] in health["updates"] and not kind_of(update).only_restarts
    return kind_of(update).is_shown_by_build and security.is_for_same_cu(update, health["build"])
