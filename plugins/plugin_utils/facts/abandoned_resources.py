# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the failed resources that an administrator has taken offline, to update a cluster without them.

A killed run also leaves resources offline beside a running store. Only the System log tells the two apart.
"""

from collections.abc import Sequence

from ..exchange.installer.virtual_server_troubles import read_resource_failures
from ..formats.cluster import ClusterFacts
from ..formats.cluster_resources import Resources, dispensable_failures, providers_of, resources_of, stores_of
from ..formats.results import FollowUp
from ..gates.signed_statements import Override
from ..hosts.session import Session
from ..wording.commands import windows_name
from ..wording.follow_up_tasks import task_for

_CHECK = "cluster_groups"
_LOOKBACK_SECONDS = 14 * 86400
"""The rerun may have to wait for the next weekend. A resource with an older failure is tried again."""


def mark_abandoned(session: Session, host: str, cluster: ClusterFacts, overrides: Sequence[Override]) -> list[FollowUp]:
    """Add the key ``abandoned`` to the virtual servers, if their check is overridden. Return the follow-up tasks."""
    if not any(_covers(override, host, str(cluster["name"])) for override in overrides):
        return []
    tasks = []
    for name, group in cluster["groups"].items():
        if abandoned := _read_abandoned(session, resources_of(cluster, name)):
            group["abandoned"] = abandoned
            tasks += [_follow_up_task(f"{cluster['name']}/{name}", resource) for resource in abandoned]
    return tasks


def _covers(override: Override, host: str, cluster: str) -> bool:
    return override.gate == _CHECK and (not override.hosts or override.names(host) or override.names(cluster))


def _read_abandoned(session: Session, resources: Resources) -> list[str]:
    offline = {name for name, resource in resources.items() if resource["state"] == "offline"}
    candidates = dispensable_failures(resources, offline)
    if not candidates or stores_of(resources) & offline:
        return []
    failed = set(read_resource_failures(session, candidates, session.clock.now() - _LOOKBACK_SECONDS))
    # The start of a resource would also start what it depends on.
    return [name for name in candidates if name in failed or failed & providers_of([name], resources)]


def _follow_up_task(virtual_server: str, resource: str) -> FollowUp:
    return task_for(
        virtual_server,
        f"{resource} stays offline after a failure. Fix the cause, bring it online (cluster res"
        f" {windows_name(resource)} /on), and remove the override of {_CHECK}.",
    )
