# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An update that would be refused in its maintenance window is refused at its launch."""

import time
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.plugins.filter.__internal.window_problem import window_problem

BACKUP = "A. Rossi: release_notes backup_system_state"


def in_hours(hours: float) -> str:
    return (datetime.now(UTC) + timedelta(hours=hours)).isoformat(" ", "minutes")


def test_a_confirmed_backup_that_expires_before_the_window_is_refused() -> None:
    assert "confirmation of backup_system_state is valid for 24 hours" in window_problem(BACKUP, in_hours(25), "", 24)


def test_the_age_counts_from_the_launch_of_the_workflow() -> None:
    assert window_problem(BACKUP, in_hours(5), None, 24, str(time.time() - 20 * 3600))


def test_a_window_that_has_ended_is_refused() -> None:
    assert "window ended at 2026-01-11 04:00+01:00" in window_problem("", None, "2026-01-11 04:00+01:00", 24)


@pytest.mark.parametrize(
    ("stated", "start", "age"), [(BACKUP, 23, 24), (BACKUP, 70, 72), (BACKUP, -1, 24), ("A. R.: release_notes", 70, 24)]
)
def test_a_confirmation_that_is_still_valid_passes(stated: str, start: float, age: float) -> None:
    assert window_problem(stated, in_hours(start), in_hours(start + 6), age, "") == ""
