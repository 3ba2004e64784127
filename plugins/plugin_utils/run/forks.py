# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that Ansible works on enough hosts at a time for a plan."""

from ..rolling.data_format import Plan


def too_few_forks(plan: Plan, forks: int) -> str:
    """Return the problem if some servers would wait for others while they are out of service, or an empty text."""
    for name, pool in plan["sets"].items():
        size = len(pool["hosts"])
        if pool["wave"] is not None and size > forks:
            return (
                f"The {size} members of the pool {name} are updated at the same time, but Ansible works on {forks}"
                f" hosts at a time. Add --forks {size} or more."
            )
    several_sites_at_once = plan["options"].get("sites_at_once", 1) != 1
    several_members_at_once = any("at_once" in turn for turn in plan["turns"].values())
    size = max(map(len, plan["waves"]), default=0)
    if (several_sites_at_once or several_members_at_once) and size > forks:
        return (
            f"{size} servers are updated at the same time, but Ansible works on {forks} hosts at a time, so some would"
            f" wait in maintenance mode. Add --forks {size} or more, or update fewer at once"
            " (mailops_exchange_members_at_once, mailops_exchange_sites_at_once)."
        )
    return ""
