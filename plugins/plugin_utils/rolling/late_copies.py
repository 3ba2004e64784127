# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a rerun return its interrupted servers before it copies packages to others. No digest covers these steps."""

from collections.abc import Mapping

from ..formats.host import HostFacts
from ..updates.server_state import ServerState, server_state
from .data_format import Plan, Step
from .order import number_steps


def postpone_copies(plan: Plan, hosts: Mapping[str, HostFacts]) -> None:
    """Move the copies that an interrupted server would wait for from ``prepare`` to ``late_copies``."""
    turns = plan["turns"]
    returning = [name for name in turns if _waits_for_return(name, hosts[name])]
    if not returning:
        return
    last_return = max(turns[name]["wave"] for name in returning)
    # The front-ends of a wave take each step together, so nothing is gained within that wave.
    first_late_wave = last_return + 1 if last_return < plan["front_waves"] else last_return
    # A group of Exchange 5.5 stays offline between two turns, where no copy may come.
    unbroken = [turn for turn in turns.values() if turn.get("goes_on")]
    common_wave = max(last_return + 1, plan["front_waves"])
    while any(turn["wave"] == common_wave - 1 for turn in unbroken):
        common_wave += 1

    late: dict[str, list[Step]] = {}
    for name, turn in turns.items():
        follows_at_once = turn["wave"] < common_wave and any(turn["cluster"] == other["cluster"] for other in unbroken)
        copies = [step for step in plan["prepare"].get(name, ()) if step["step"] == "stage_package"]
        if copies and turn["wave"] >= first_late_wave and name not in returning and not follows_at_once:
            late[name] = copies
    if not late:
        return
    plan["late_copies"] = {"wave": common_wave, "steps": late}
    early = {
        name: [step for step in steps if step not in late.get(name, ())] for name, steps in plan["prepare"].items()
    }
    plan["prepare"] = {name: steps for name, steps in early.items() if steps}
    copies_by_wave = {wave: copies_at(plan, wave) for wave in range(len(plan["waves"]))}
    plan["steps"] = number_steps(plan["prepare"], list(turns.values()), plan["finish"], copies_by_wave)


def copies_at(plan: Plan, wave: int) -> list[Step]:
    """Return the postponed copies with which a wave begins."""
    late = plan.get("late_copies")
    if not late:
        return []
    due = (steps for name, steps in late["steps"].items() if min(plan["turns"][name]["wave"], late["wave"]) == wave)
    return [step for steps in due for step in steps]


def waits_for_copies(plan: Plan, wave: int) -> bool:
    """Return whether a whole wave waits for its copies. In an earlier wave, each server waits only for its own."""
    return "late_copies" in plan and plan["late_copies"]["wave"] == wave


def _waits_for_return(name: str, facts: HostFacts) -> bool:
    state = server_state(name, facts)
    return bool(facts.get("under_way")) or state.is_left_by_run or state is ServerState.OUT_OF_POOL
