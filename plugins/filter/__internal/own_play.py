# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters: what the playbook start_run needs to know of the user's play that follows it."""

from __future__ import annotations

from collections.abc import Callable

from ansible.parsing.dataloader import DataLoader
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.written_plays import tasks_precede_role
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.own_play import smallest_batches


def if_tasks_precede_role(hosts: str | list[str]) -> str | list[str]:
    """Return the hosts if a task of the user can end the playbook before the role runs, and otherwise none."""
    return hosts if tasks_precede_role(DataLoader()) else []


class FilterModule:
    """Filters of this file, for Ansible."""

    def filters(self) -> dict[str, Callable[..., object]]:
        """Return the filters by their names."""
        return {"if_tasks_precede_role": if_tasks_precede_role, "smallest_batches": smallest_batches}
