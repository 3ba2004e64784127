# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that change the groups and resources of a cluster."""

from contextlib import suppress
from functools import partial
from typing import Any

from ...actions.base.action import HostAction
from ...hosts.errors import Unreadable
from ...hosts.session import Session
from ..cluster.service import read_service_state


class ClusterAction(HostAction):
    """An action that waits for its cluster for ``timeout`` seconds, also while the node does not respond."""

    def resolve_options(self, session: Session, options: dict[str, Any]) -> None:
        """Raise Unreachable before that wait, unless the task belongs to a run, which has reached the node."""
        if self._caller.is_ours or self._is_part_of_run or options["step"]:
            return
        # Any response shows that the node is there.
        with suppress(Unreadable):
            self.read_with_retries(session, partial(read_service_state, session), options["timeout"])
