# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resources of a virtual server that are not started: unused ones, and in a rescue those that have just failed."""

from collections.abc import Sequence
from contextlib import suppress

from ....exchange.installer.virtual_server_troubles import read_resource_failures
from ....formats.cluster_resources import failed_resources, needed_for_mail, providers_of, resources_of
from ....hosts.errors import CommandFailed, Unreadable
from ....hosts.session import Session
from ....wording.failed_groups import advise_online
from ....wording.lists import join_names
from ....wording.names import is_among
from ...cluster import operations
from ...cluster.model import Change, ClusterState
from ...cluster.state_reader import read_running_cluster
from ..state_files.owners import read_state_file

_RECENT_SECONDS = 900.0
"""For so long, a user's task takes a failure for the one that it is rescuing from. An older one may be repaired."""


def left_offline(session: Session, group: str) -> list[str]:
    """Return the resources that were offline before the run, or none if the host's state file is unreadable."""
    state_file = None
    with suppress(Unreadable):
        state_file = read_state_file(session)
    offline_by_group = state_file.get("offline", {}) if state_file else {}
    # A task may write the group's name in another case than the cluster does.
    return next((list(names) for name, names in offline_by_group.items() if name.lower() == group.lower()), [])


def effective_group_state(session: Session, state: ClusterState, group: str) -> str:
    """Return the state of a group. It is ``online`` even if resources that were offline before the run still are."""
    group_state = state.groups[group].state
    if group_state != "partially_online":
        return group_state
    offline_before = left_offline(session, group)
    other_states = {
        resource.state for name, resource in state.resources_of(group).items() if name not in offline_before
    }
    return "online" if other_states == {"online"} else group_state


def bring_online_after_failure(
    session: Session, group: str, timeout: float, leave_offline: Sequence[str] = ()
) -> Change:
    """Bring a virtual server online, without a new attempt for what has just failed and mail does not need.

    That applies while the store runs, because another failure may take the whole group down [V, Q197047]. Raises
    CommandFailed for such resources, after it has started the others.
    """
    state = read_running_cluster(session)
    resources = resources_of(state.to_dict(), group)
    needed = needed_for_mail(resources)
    failed = [name for name in failed_resources(resources) if name not in needed and not is_among(name, leave_offline)]
    if failed and not session.caller.is_ours:
        failed = read_resource_failures(session, failed, session.clock.now() - _RECENT_SECONDS)
    if not failed or not state.is_in_service(group):
        return operations.bring_online(session, group, timeout, leave_offline)

    # The start of a resource would also start what it depends on.
    dependents = [name for name in resources if not providers_of([name], resources).isdisjoint(failed)]
    change = operations.bring_online(session, group, timeout, [*leave_offline, *failed, *dependents])
    raise CommandFailed(
        f"{group} runs on {change['after']['owner']} without {join_names(failed)}: what has just failed is not started"
        " again, because another failure could take the store offline",
        remedy=f"Check the Application and System logs of that node, and fix the cause. {advise_online(group)}",
        events=change["events"],
        other_resource_failed=True,
    )
