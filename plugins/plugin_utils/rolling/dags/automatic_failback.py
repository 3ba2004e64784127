# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a DAG's automatic failback can get in the way of the planned switchovers.

Usually it only makes a switchover earlier that the plan has anyway. But on a member with a limit of active databases,
a database that comes back early can take the room that another one needs.
"""

from collections.abc import Sequence

from .placement_rules import PlacementRules, Stage


def members_short_of_room(rules: PlacementRules, stages: Sequence[Stage]) -> list[str]:
    """Return the members that would refuse a planned switchover if all their own databases had failed back."""
    preferred = {name: rules.dag.databases[name].by_preference[0] for name in rules.start}
    active = dict(rules.start)
    members = set()
    for stage in stages:
        for database, target in stage.moves:
            active[database] = target
            if target not in rules.room:
                continue
            at_worst = sum(target in (active[name], preferred[name]) for name in active)
            if at_worst > rules.room[target]:
                members.add(target)
    return sorted(members)
