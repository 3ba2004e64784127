# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run waits for a backup only if nothing else stops it and every server is in service, and not beyond its window."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.backup_wait import backups_to_wait_for, deadline
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import dates, window
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate, view_of

RUNNING = {"id": "backup_running", "result": "failed", "overridden": None}
CLOCK = {**RUNNING, "id": "clock"}
#: Case -> the facts of a server, the results of the preflight checks, and whether the run waits.
CASES: dict[str, tuple[Any, Any, bool]] = {
    "a backup is running": ({}, [RUNNING], True),
    "the last one is too old": ({}, [RUNNING, {**RUNNING, "id": "backup_databases"}], True),
    "none is running": ({}, [{**RUNNING, "id": "backup_databases"}], False),
    "the check is overridden": ({}, [{**RUNNING, "overridden": "It is a copy."}], False),
    "another check has failed": ({}, [RUNNING, CLOCK], False),
    "that one is overridden": ({}, [RUNNING, {**CLOCK, "overridden": "It is known."}], True),
    "that one only warns": ({}, [RUNNING, {**CLOCK, "result": "warning"}], True),
    "an installation is begun": ({"installations": {"su": {"phase": "running"}}}, [RUNNING], False),
    "a server is out of its pool": ({"rotation": {"held": True, "state": "out"}}, [RUNNING], False),
    "users have no mail": (
        {"unwell": {"no_mail": True, "services": [], "databases": ["DB1"]}},
        [RUNNING],
        False,
    ),
}


@pytest.mark.parametrize("case", CASES)
def test_whether_a_run_waits(case: str) -> None:
    facts, rows, waits = CASES[case]
    given = estate()
    given["hosts"]["mbx1"] |= facts
    assert backups_to_wait_for(view_of(**given), rows) == [RUNNING] * waits


def at(clock: str) -> str:
    return clock and f"2026-11-14 {clock} UTC"


@pytest.mark.parametrize(
    ("start", "stop", "timeout", "until"),
    [
        ("", "", 3600, ""),
        ("09:00", "18:00", 0, ""),
        ("09:00", "18:00", 3600, "11:00"),
        ("12:00", "", 3600, "13:00"),
        ("", "10:30", 3600, "10:30"),
    ],
)
def test_until_when_a_run_waits_that_began_at_ten(start: str, stop: str, timeout: int, until: str) -> None:
    began = dates.read_window_time(at("10:00"))
    expected = dates.read_window_time(at(until)) if until else None
    assert deadline(window.resolve(at(start), at(stop), began), began, timeout) == expected
