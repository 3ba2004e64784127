# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restart of Windows, and a corrected clock that looks like one."""

from datetime import UTC, datetime
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.windows_start import WindowsStart
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.boot_times import (
    boot_stamp,
    boot_time_of,
    has_restarted_since,
    read_boot_stamp,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.unplanned_restarts import WindowsStarts

START = 1795340000
DAY = 86400
WRAP = 2**32 // 1000
READINGS = [
    pytest.param(DAY, 2, DAY + 60, False, id="two readings"),
    pytest.param(DAY, 45, DAY + 60, False, id="clock set ahead"),
    pytest.param(DAY, -360, DAY + 60, False, id="clock set back"),
    pytest.param(49 * DAY, 0, 50 * DAY, False, id="the counter of Windows 2000 wraps"),
    pytest.param(WRAP + DAY, WRAP, DAY + 60, False, id="1.10.0 has saved a wrap too many"),
    pytest.param(WRAP + DAY, WRAP + DAY + 300, 60, True, id="restart after such a stamp"),
    pytest.param(WRAP - 300, WRAP, 60, True, id="restart after 49.7 days"),
    pytest.param(DAY, DAY + 300, 60, True, id="restart"),
    pytest.param(3900, 400, 60, True, id="restart with the clock an hour back"),
    pytest.param(120, 400, 600, True, id="second restart that is seen late"),
    pytest.param(None, 45, DAY, True, id="no uptime was saved"),
    pytest.param(None, 2, DAY, False, id="two readings without an uptime"),
]


def boot_time(epoch: int) -> str:
    return datetime.fromtimestamp(epoch, UTC).strftime("%Y%m%d%H%M%S.%f+000")


def server(started: int, uptime: int) -> Any:
    return SimpleNamespace(boot_time=lambda: boot_time(started), local_time=lambda: started + uptime)


@pytest.mark.parametrize(("earlier_uptime", "shift", "uptime", "is_restart"), READINGS)
def test_a_corrected_clock_is_no_restart(earlier_uptime: Any, shift: int, uptime: int, is_restart: bool) -> None:
    stamp = boot_stamp(boot_time(START), earlier_uptime)
    assert has_restarted_since(server(START + shift, uptime), stamp) is is_restart


@pytest.mark.parametrize(("earlier_uptime", "shift", "uptime", "is_restart"), READINGS)
def test_the_record_agrees(earlier_uptime: Any, shift: int, uptime: int, is_restart: bool) -> None:
    starts = WindowsStarts()
    starts.add("ex1", WindowsStart(START, earlier_uptime))
    starts.add("ex1", WindowsStart(START + shift, uptime))
    assert bool(starts.find_unplanned({})) is is_restart


def test_a_stamp_gives_its_boot_time_back_in_the_form_of_the_results() -> None:
    stamp = read_boot_stamp(server(START, DAY))
    assert stamp == f"{boot_time(START)} uptime {DAY}"
    assert boot_time_of(stamp) == boot_time(START)
