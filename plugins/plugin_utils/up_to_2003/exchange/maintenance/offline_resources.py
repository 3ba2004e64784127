# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Resources of a virtual server that were offline before a run, such as unused protocols. They stay offline."""

from __future__ import annotations

from contextlib import suppress

from ....hosts.errors import Unreadable
from ....hosts.session import Session
from ...cluster.model import ClusterState
from ..state_files.owners import read_state_file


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
