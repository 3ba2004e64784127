# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timer's date in a run: the window of the service's ``ready``, and a sentence for all other runs."""

from datetime import UTC, datetime
from pathlib import Path

from ...settings import dates, window
from ...timer.run_folder import RunFolder
from ...timer.schedule import format_moment
from ...timer.units import UpdateTimer, read_update_timer
from ..folders import folders


def start_for_timer(start: str, stop: str) -> str:
    """Return the start of the window of the timer's next update if its service has started this run, else ``start``."""
    timer = _find_timer() if start and RunFolder.of_service() else None
    if timer is None:
        return start
    try:
        return str(timer.monthly.next_window(start, stop, datetime.now(UTC)).start)
    except dates.InvalidDate:
        # The filter window reports it.
        return start


def timer_date_notice(start: str, stop: str) -> str:
    """Return when the timer updates, or an empty text without a timer, or if it does so in this resolved window."""
    timer = _find_timer()
    if timer is None:
        return ""
    now = datetime.now(UTC)
    next_start = timer.monthly.next_after(now)
    run_window = window.resolve(start, stop, now.timestamp())
    # The timer is early if clocks skip its hour in some year.
    if start and run_window.opens - window.LATE_START_SECONDS <= next_start.timestamp() <= run_window.opens:
        return ""
    condition = "" if timer.is_installed else ", once root has installed its units"
    return f"Apart from this run, the timer starts its next update on {format_moment(next_start)}{condition}."


def _find_timer() -> UpdateTimer | None:
    return next(filter(None, (read_update_timer(Path(folder).resolve()) for folder in folders().working)), None)
