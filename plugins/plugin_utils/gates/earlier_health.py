# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on servers that have not passed a health check since their update."""

from collections.abc import Iterator

from ..formats.checks import CheckResult
from ..formats.health import FailedHealth
from ..formats.host import HostFacts
from ..formats.states import STARTED_PHASES, PoolState
from ..formats.update import Update
from ..updates import levels, security
from ..updates.kinds import kind_of
from ..updates.missing_releases import release_name
from ..updates.saved_progress import is_drained_by_run
from ..updates.server_state import ServerState, server_state
from ..updates.service_rules import INSTALLERS
from ..wording.lists import join_names
from ..wording.names import is_among
from .model import FAILED, PASSED, WARNING, Finding, View

EARLIER_HEALTH = "earlier_health"
_CHECK_MANUALLY = "Check that server before the others get the same update."
_MAIL_IS_TESTED = "If it has failed, repair the mail flow. The playbook apply tests it before the next update."
_CHECKS_FOLLOW = "The playbook apply makes these checks before another server gets the update."


def earlier_health(view: View) -> Iterator[Finding]:
    """Check that no updated server still fails a health check that is set to stop."""
    for host, health in view.failed_health.items():
        if "warning" in health:
            yield Finding(host, WARNING, health["warning"], health["remedy"])
        if _has_new_package(view, health) or _lacks_its_update(view, health):
            continue
        if health["problem"]:
            waiting = _waiting_hosts(view, health)
            observed = health["problem"] if health.get("unfinished") else f"since its update, {health['problem']}"
            if waiting:
                observed += f". The same update is not begun on {join_names(waiting)}"
            yield Finding(host, FAILED, observed, health["remedy"], tuple(waiting))
        elif "failed_mail" in health:
            observed = f"since its update, the mail test of {join_names(health['failed_mail'])} has not passed"
            yield Finding(host, FAILED, observed, _MAIL_IS_TESTED, tuple(_waiting_hosts(view, health)))
        elif "unchecked" in health:
            observed = f"its update has stopped, so these checks are due: {', '.join(health['unchecked'])}"
            yield Finding(host, FAILED, observed, _CHECKS_FOLLOW, tuple(_waiting_hosts(view, health)))
        elif health["unknown"]:
            observed = f"it has not passed its health checks yet, and cannot be checked now: {health['unknown']}"
            yield Finding(host, WARNING, observed, _CHECK_MANUALLY)
        elif "warning" not in health:
            yield Finding(host, PASSED, "no problem since its update holds other servers")


def changes_for_work_on_server(view: View, finding: Finding) -> CheckResult:
    """Return the changes to a failed row: whether the run starts all the same, and who returns to service."""
    changes = _changes_if_run_starts(view, finding.host, list(finding.members))
    # Otherwise a pool with a drained member is finished as a whole.
    in_serving_pools = [host for host in finding.members if not view.is_modern(host) and _pool_serves(view, host)]
    if in_serving_pools and "holds_unless_healthy" not in changes:
        changes["holds_in_pool"] = in_serving_pools
    return {**changes, **_changes_for_return(view, finding)}


def _changes_if_run_starts(view: View, host: str, waiting: list[str]) -> CheckResult:
    """Return the changes if the run works on the unhealthy server, on no other, or on one that has to be finished."""
    if not view.failed_health[host]["problem"]:
        changes: CheckResult = {"result": WARNING, "holds_unless_healthy": waiting, "unproven": True}
        if waiting and host not in view.hosts:
            changes["tested_by"] = waiting[0]
        return changes
    if waiting and host in view.hosts_to_update and not view.only_connector_remains(host):
        return {"result": WARNING, "holds": waiting}
    if not waiting or (view.failed_health[host]["may_recover"] and host in view.hosts):
        return {"result": WARNING, "holds_unless_healthy": waiting}
    to_finish = [name for name in view.readable_hosts if name not in (host, *waiting) and _is_left_out(view, name)]
    if to_finish:
        return {"result": WARNING, "holds": waiting}
    return {}


def _changes_for_return(view: View, finding: Finding) -> CheckResult:
    """Return who returns without the update, up to Exchange 2003. Later versions do so whenever they are skipped."""
    returning = [host for host in finding.members if _has_to_return(view, host)]
    if not returning:
        return {}
    drained = [host for host in returning if is_drained_by_run(view.hosts[host])]
    joining = [host for host in drained if not _pool_has_other_level(view, host)]
    changes: CheckResult = {"returns": returning, "joins_pool": joining}
    if staying_out := [host for host in drained if host not in joining]:
        changes["observed"] = f"{finding.observed}. Kept out of a pool with another version: {join_names(staying_out)}"
    return changes


def _has_to_return(view: View, host: str) -> bool:
    """Return whether a run has stopped anything on a server up to Exchange 2003, and no operator's Setup is running."""
    processes = view.facts(host)["processes"] or ()
    if view.is_modern(host) or any(is_among(name, INSTALLERS) for name in processes):
        return False
    progress = view.progress(host)
    return progress.stopped_services or progress.installing or _is_left_out(view, host)


def _is_left_out(view: View, host: str) -> bool:
    """Return whether a run has left a server up to Exchange 2003 out of service."""
    if view.is_modern(host):
        return False
    facts = view.hosts[host]
    state = server_state(host, facts)
    if state.is_left_by_run or is_drained_by_run(view.hosts[host]):
        return True
    # Outside a cluster, no state file has the services that a failed Setup has stopped.
    is_down = state in (ServerState.STOPPED, ServerState.DISABLED) and not facts["exchange"]["clustered"]
    return is_down and _has_run_installer(facts)


def _has_run_installer(facts: HostFacts) -> bool:
    has_job = any(job.get("phase") in STARTED_PHASES for job in facts["installations"].values())
    return has_job or bool(facts["exchange"].get("failed_setup"))


def _pool_of(view: View, host: str) -> dict[str, PoolState | None]:
    """Return the members of a server's pool, with their states there."""
    pool = (view.hosts[host]["rotation"] or {}).get("set")
    rotations = {name: facts["rotation"] for name, facts in view.readable_hosts.items()}
    return {name: rotation["state"] for name, rotation in rotations.items() if rotation and rotation["set"] == pool}


def _pool_serves(view: View, host: str) -> bool:
    return "in" in _pool_of(view, host).values()


def _pool_has_other_level(view: View, host: str) -> bool:
    """Return whether a pool of Exchange 2003 would serve two versions with this member (KB 328839: A3)."""
    if not view.procedure(host).updates_pool_at_once:
        return False
    serving = [
        name for name, state in _pool_of(view, host).items() if state == "in" or is_drained_by_run(view.hosts[name])
    ]
    return any(_level(view, name) != _level(view, host) or _has_begun(view, name) for name in serving)


def _level(view: View, host: str) -> tuple[int | None, list[str]]:
    """Return the service pack of a server, and the updates of Exchange that it lacks."""
    missing = [update["id"] for update in view.chain(host) if update["product"] == view.product(host)]
    return view.hosts[host]["exchange"]["service_pack"], missing


def _has_new_package(view: View, health: FailedHealth) -> bool:
    """Return whether the run has a package that the unhealthy server lacks. That is another change, and may cure it."""
    host = health["host"]
    if host in view.readable_hosts:
        build = view.readable_hosts[host]["exchange"]["build"]
        return any(_is_new_for(update, build) for update in view.chain(host) if kind_of(update).has_package)
    security_updates = [update for update in view.updates if kind_of(update).is_security_update]
    newest = security.newest_for_build(security_updates, health["build"])
    return newest is not None and _is_new_for(newest, health["build"])


def _lacks_its_update(view: View, health: FailedHealth) -> bool:
    """Return whether an excluded server still needs its update. Then its last checks follow the next attempt."""
    if "unverified" not in health:
        return False
    level = levels.Level.of(health["unverified"])
    tried = [update for update in view.updates if update["id"] in health["updates"]]
    if for_exchange := [update for update in tried if kind_of(update).is_for_exchange]:
        return any(not levels.has_update(update, level) for update in for_exchange)
    return bool(tried) and all(_lacks_windows_update(update, level) for update in tried)


def _lacks_windows_update(update: Update, level: levels.Level) -> bool:
    """Return whether the hotfixes prove that an update is missing. Windows may decline one if it has a later one."""
    if kind_of(update).shown_by != "hotfix" or levels.has_update(update, level):
        return False
    return not levels.later_hotfixes(update, level.hotfixes)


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
    facts = view.hosts[host]
    if view.progress(host).installer_started or facts["exchange"].get("unfinished_setup"):
        return True
    return _has_run_installer(facts) and _is_left_out(view, host)


def _was_installed(update: Update, health: FailedHealth) -> bool:
    """Return whether the server has got an update in this change. Without saved keys, only its build tells."""
    if health.get("is_from_earlier_month") and not kind_of(update).has_package:
        return False
    if health["updates"]:
        return update["id"] in health["updates"] and not kind_of(update).only_restarts
    if "failed_mail" in health:
        # Releases up to 1.10.0 have saved no keys for the updates of Windows.
        return True
    return kind_of(update).is_shown_by_build and security.is_for_same_cu(update, health["build"])
