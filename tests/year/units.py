# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The units of systemd that the playbook ``timer`` has written for a site."""

import re
import subprocess
from datetime import datetime
from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.units import UNITS_FOLDER
from ansible_collections.mailops.exchange.tests.support.playbooks.timer_service import PATH

_FOUR_WEEKS = 28 * 86400


class Units:
    """``name``: their part before the @. ``service``: the text of the templated service."""

    def __init__(self, folder: Path) -> None:
        self._folder = folder / UNITS_FOLDER
        (service,) = self._folder.glob("*@.service")
        self.name = service.name.partition("@")[0]
        self.service = service.read_text(encoding="utf-8")

    def elapses(self, after: datetime) -> list[tuple[float, str]]:
        """Return when systemd starts which playbook in the month after a moment, the earliest first."""
        starts = []
        for timer in self._folder.glob("*.timer"):
            playbook = timer.stem.partition("@")[2]
            starts += [(at, playbook) for at in self._next_elapses(playbook, after.timestamp())]
        # A timer has further values for the months in which its date is in the next one.
        return sorted((at, playbook) for at, playbook in starts if at < after.timestamp() + _FOUR_WEEKS)

    def next_update(self, after: float) -> float:
        """Return when systemd starts ``apply`` next."""
        return min(self._next_elapses("apply", after))

    def _next_elapses(self, playbook: str, after: float) -> list[float]:
        text = (self._folder / f"{self.name}@{playbook}.timer").read_text(encoding="utf-8")
        command = ["systemd-analyze", "calendar", f"--base-time=@{after:.0f}", *re.findall(r"OnCalendar=(.*)", text)]
        output = subprocess.check_output(command, text=True, env={"TZ": "UTC", "PATH": PATH})
        return [
            datetime.fromisoformat(f"{time}Z").timestamp() for time in re.findall(r"elapse: \w+ (\S+ \S+) UTC", output)
        ]
