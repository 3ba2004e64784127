# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of systemd that the playbook ``timer`` has written for a site."""

from __future__ import annotations

import re
import subprocess
from datetime import datetime
from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.root_script import UNITS_FOLDER
from ansible_collections.mailops.exchange.tests.unit.timer.service_runner import PATH


class Units:
    """``name``: their part before the @. ``service``: the text of the templated service."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder / UNITS_FOLDER
        (service,) = self._folder.glob("*@.service")
        self.name = service.name.partition("@")[0]
        self.service = service.read_text(encoding="utf-8")

    def elapses(self, after: datetime) -> list[tuple[float, str]]:
        """Return when systemd starts which playbook in the month after a moment, the earliest first."""
        command = ["systemd-analyze", "calendar", f"--base-time=@{after.timestamp():.0f}"]
        starts = []
        for timer in self._folder.glob("*.timer"):
            calendars = re.findall(r"OnCalendar=(.*)", timer.read_text(encoding="utf-8"))
            output = subprocess.check_output([*command, *calendars], text=True, env={"TZ": "UTC", "PATH": PATH})
            for time in re.findall(r"elapse: \w+ (\S+ \S+) UTC", output):
                starts.append((datetime.fromisoformat(f"{time}Z").timestamp(), timer.stem.partition("@")[2]))
        return sorted(starts)
