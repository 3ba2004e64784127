# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters for custom task files: the full path of a file, and whether one of its tasks was unreachable."""

from collections.abc import Callable

from ansible.errors import AnsibleFilterError
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import folders
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks.unreachable_tasks import (
    FILTER,
    WATCH,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused


def control_file(path: str, setting: str) -> str:
    """Return the full path of a file that a setting specifies: next to the inventory, or in the working folder."""
    try:
        return folders.control_file(path, setting)
    except Refused as error:
        raise AnsibleFilterError(f"{error.message}. {error.remedy}") from None


FILTERS: dict[str, Callable[..., object]] = {"control_file": control_file, FILTER: WATCH.reason}
