# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time zones and the days on which their clocks change."""

import time
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest
from hypothesis import strategies as st


@pytest.fixture(autouse=True)
def in_rome(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    """Use the time zone of Rome. Clocks go forward on 29 March 2026 at 02:00, and back on 25 October at 03:00."""
    monkeypatch.setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3")
    time.tzset()
    yield
    monkeypatch.undo()
    time.tzset()


# Lord Howe changes by half an hour, Santiago at midnight, and Kolkata never.
ZONES = ["Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "America/Santiago", "Asia/Kolkata"]
CHANGES = [(3, 8), (3, 29), (4, 5), (9, 6), (10, 4), (10, 25), (11, 1)]
"""The days of 2026 on which one of them changes its clocks."""
NOW = st.builds(
    lambda day, minutes: datetime(2026, *day, tzinfo=UTC).timestamp() + minutes * 60,
    st.sampled_from(CHANGES),
    st.integers(-8 * 1440, 1440) | st.integers(-600, 600),
)
