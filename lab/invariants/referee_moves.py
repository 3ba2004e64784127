# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rule 9 for moves: after a failed move, the run moves nothing else in that cluster or DAG, except to restore.

The same move may be repeated. A group that is not online may be moved to bring it back, and a database may return to
the server on which it was active at first, or to its preferred one.
"""

from collections.abc import Callable
from typing import Any

lazy from ..windows.host import Host


class MoveReferee:
    """Judges the moves of cluster groups and databases."""

    def __init__(self, judge: Callable[[Host, int, str], None], is_failback: Callable[[str, str], bool]) -> None:
        self._judge = judge
        self._is_failback = is_failback
        #: Cluster or DAG -> the group or database whose move has failed in this run.
        self._failed: dict[str, str] = {}

    def run_started(self) -> None:
        """Forget the failed moves of the previous run."""
        self._failed.clear()

    def observe(self, kind: str, facts: dict[str, Any]) -> None:
        """Judge an event."""
        if facts.get("cause") != "command":
            return
        if kind == "move_failed":
            self._failed.setdefault(facts["cluster"].name, facts["group"].name)
        elif kind == "switchover_failed":
            self._failed.setdefault(facts["dag"], facts["database"])
        elif kind == "move_requested":
            group = facts["group"]
            self._check(facts["cluster"].name, group.name, facts["node"].host, restores=group.state != "online")
        elif kind == "database_moved":
            restores = self._is_failback(facts["dag"], facts["database"])
            self._check(facts["dag"], facts["database"], facts["host"], restores=restores)

    def _check(self, cluster: str, moved: str, target: Host, *, restores: bool) -> None:
        failed = self._failed.get(cluster)
        if failed == moved:
            del self._failed[cluster]
        elif failed and not restores:
            self._judge(target, 9, f"{moved} is moved after the move of {failed} has failed")
