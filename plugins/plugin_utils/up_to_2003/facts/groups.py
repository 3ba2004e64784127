# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""State of cluster groups in the format of a step."""

from ...hosts.session import Session
from ..cluster.model import ObservedState
from ..cluster.state_reader import read_cluster


def observed_group(session: Session, name: str, *, resources: bool = False) -> ObservedState:
    """Return owner and state of a cluster group, and the states of its resources, in the format of a step."""
    state = read_cluster(session)
    name = state.find_group(name) or name
    group = state.groups[name]
    observed: ObservedState = {"owner": group.owner, "state": group.state}
    if resources:
        observed["resources"] = {key: resource.state for key, resource in state.resources_of(name).items()}
    return observed
