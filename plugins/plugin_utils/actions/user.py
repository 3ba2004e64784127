# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""User or schedule that runs Ansible."""

import getpass
import os
from collections.abc import Mapping
from typing import Any

from .awx import schedule_of


def user() -> str:
    """Return the user's name, or an empty text if the system has none, as in some containers."""
    try:
        return getpass.getuser()
    except KeyError, OSError:
        return ""


def scheduler(extra: Mapping[str, Any]) -> str:
    """Return the schedule of AWX or the timer of systemd that has started this run, or an empty text.

    ``extra``: the extra variables. A service learns its timer from the environment [V, systemd.exec(5)].
    """
    unit = os.environ.get("TRIGGER_UNIT", "")
    return schedule_of(extra) or (unit if unit.endswith(".timer") else "")
