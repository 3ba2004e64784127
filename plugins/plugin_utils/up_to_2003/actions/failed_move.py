# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names the resource for which a move has failed. The cluster may have returned the group, so only its log shows it."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress

from ...exchange.installer.virtual_server_troubles import read_resource_failures
from ...formats.cluster_resources import dispensable_failures, resources_of
from ...hosts.errors import CommandFailed, HostError
from ...hosts.session import Session
from ...wording.failed_groups import advise_doing_without
from ..cluster.configuration import SYSTEM_ATTENDANT
from ..cluster.state_reader import read_cluster


@contextmanager
def naming_failed_resources(session: Session, group: str) -> Iterator[None]:
    """Add the resources that fail meanwhile to the error of a move."""
    started = session.clock.now()
    try:
        yield
    except CommandFailed as error:
        # The error of the move says more than that of this reading.
        with suppress(HostError):
            _add_failures(error, session, group, started)
        raise


def _add_failures(error: CommandFailed, session: Session, group: str, started: float) -> None:
    state = read_cluster(session)
    name = state.find_group(group)
    if name is None:
        return
    resources = resources_of(state.to_dict(), name)
    failed = read_resource_failures(session, resources, started)
    if not failed:
        return

    # An upgraded System Attendant fails as a consequence, on the node to which the group returns.
    others = [resource for resource in failed if resources[resource]["type"] != SYSTEM_ATTENDANT]
    error.message += f". Failed: {', '.join(others or failed)}"
    error.details["other_resource_failed"] = bool(others)
    # For a group that stays failed, the next step has this advice.
    if session.caller.is_ours and state.groups[name].state != "failed":
        error.remedy = f"{error.remedy} {advise_doing_without(dispensable_failures(resources, failed))}".strip()
