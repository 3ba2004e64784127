# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words for a failed cluster group. The run that leaves it so and the rerun that is refused use the same."""

from collections.abc import Sequence

from .commands import windows_name

NO_OUTDATED_OWNER = "Never make a node a possible owner if its Exchange is older than that of the virtual server."


def name_failures(resources: Sequence[str]) -> str:
    """Return the failed resources as an addition to the state of their group, or an empty text for none."""
    return f" (failed: {', '.join(resources)})" if resources else ""


def move_command(group: str, node: str) -> str:
    """Return the command that moves a group."""
    return f"cluster group {windows_name(group)} /moveto:{windows_name(node)}"


def describe_stranded(group: str, state: str, owner: str) -> str:
    """Return where a stranded group is, with the state that Cluster Administrator shows."""
    return f"{group} is {state.replace('_', ' ')} on {owner}, which is not one of its possible owners"


def advise_move_back(group: str, possible_owners: Sequence[str]) -> str:
    """Return how to end the stranding of a group."""
    command = move_command(group, possible_owners[0])
    return f"Move it to {' or '.join(possible_owners)} once that node is up ({command})."


def advise_online(group: str, *, may_await_upgrade: bool = False) -> str:
    """Return how to bring a failed group online."""
    advice = f"Bring the group online (cluster group {windows_name(group)} /on)"
    if may_await_upgrade:
        alternative = f"take the failed resources offline if {group} has not been upgraded yet"
        return f"{advice}, or {alternative} (error 5038 is expected)."
    return f"{advice}."


def advise_doing_without(resources: Sequence[str]) -> str:
    """Return how to update a cluster without failed resources that mail does not need, or an empty text for none."""
    if not resources:
        return ""
    commands = "; ".join(f"cluster res {windows_name(name)} /off" for name in resources)
    return (
        f"Or go on without what mail does not need: take it offline ({commands}), and override the check"
        " cluster_groups (mailops_exchange_overrides). For a failed resource, error 5038 is expected, and it may still"
        " show Failed."
    )
