# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The generated units as systemd reads them. ``test_timer_systemd.py`` runs them, and ``make year`` their commands."""

import re
import shutil
import subprocess
import sys
from datetime import UTC, datetime
from itertools import islice
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import window
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.mail_settings import parse_mail_settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.schedule import MonthlyTime, make_schedule
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.service import service_unit
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.units import timer_names, unit_files

pytestmark = pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="systemd-analyze reads the units")

NOW = datetime(2027, 1, 8, tzinfo=UTC)
MONTHS = 12 * 28
"""After so many months, the calendar repeats."""


def systemd_dates(monthly):
    """Return when systemd starts a run in the next months, in epoch seconds."""
    command = ["systemd-analyze", "calendar", f"--iterations={MONTHS}", f"--base-time=@{NOW.timestamp():.0f}"]
    output = subprocess.check_output([*command, *monthly.calendars()], text=True)
    times = re.findall(r"(?:elapse|#\d+): \w+ (\S+ \S+) UTC", output)
    return sorted(datetime.fromisoformat(f"{each}Z").timestamp() for each in times)[:MONTHS]


def test_systemd_accepts_the_units(tmp_path):
    folder = tmp_path / "100% $HOME's \\"
    python = Path(sys.executable)
    mail = parse_mail_settings("oncall@contoso.example")
    service = service_unit(account="ansible", folder=folder, python=python, ansible_playbook=python, mail=mail)
    schedule = make_schedule("Thursday 02:00 Europe/Berlin", "+96h", NOW, delay=True)
    for name, text in unit_files("mailops-a", folder, service, schedule, catalogue=True).items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text, encoding="utf-8")
    units = [str(tmp_path / name) for name in ("mailops-a@ready.service", *timer_names("mailops-a"))]
    done = subprocess.run(["systemd-analyze", "verify", *units], capture_output=True, text=True, check=False)
    # An unknown key is only a warning.
    assert done.returncode == 0
    assert done.stdout + done.stderr == ""


@pytest.mark.parametrize(
    ("start", "end"),
    [
        ("Saturday 22:00 Europe/Berlin", "+6h"),
        ("Saturday 24:00", "Sunday 06:00 W. Europe Standard Time"),
        ("Sunday 02:30 America/New_York", "+4h"),
        ("Monday 00:30 +05:30", "05:00"),
        ("Tuesday 23:00 UTC-8", "+90min"),
        ("Wednesday 22:00 Pacific/Auckland", "+6h"),
        ("Thursday 11:00", "+96h"),
        ("Thursday 11:00 UTC-12", "+96h"),
        ("Thursday 02:00 Europe/Berlin", "+6h"),
        ("Friday 22:00 UTC", "Monday 06:00"),
    ],
)
@pytest.mark.parametrize("delay", [False, True], ids=["usual", "delayed"])
def test_systemd_starts_each_months_runs_around_its_window(start, end, delay):
    schedule = make_schedule(start, end, NOW, delay=delay)
    dates = {playbook: [systemd_dates(monthly) for monthly in times] for playbook, times in schedule.items()}
    for playbook, times in schedule.items():
        assert dates[playbook] == [[at.timestamp() for at in islice(each.upcoming(NOW), MONTHS)] for each in times]
    installed = MonthlyTime.from_calendars(schedule["apply"][0].calendars())
    months = zip(dates["ready"][0], dates["ready"][-1], *dates["apply"], *dates["verify"], strict=True)
    for first_ready, last_ready, apply, verify in months:
        meant = window.resolve(start, end, apply)
        assert last_ready < apply <= meant.opens <= apply + 3600
        assert meant.closes < verify
        assert window.resolve(start, end, last_ready).opens == meant.opens
        assert installed.next_window(start, end, datetime.fromtimestamp(first_ready, UTC)).opens == meant.opens
