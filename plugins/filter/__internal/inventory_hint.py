# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filter: the reason why an inventory has no server for a group, if its files or other groups show one."""

from collections.abc import Callable, Iterable
from pathlib import Path

from ansible import context
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.unreadable_inventory import explain_empty_group


def inventory_hint(group: str, groups: Iterable[str]) -> str:
    """Return why the inventory has no server in a group, and what to do. Empty if the reason is unknown."""
    return explain_empty_group(group, groups, context.CLIARGS.get("inventory") or (), Path.cwd())


FILTERS: dict[str, Callable[..., object]] = {"inventory_hint": inventory_hint}
