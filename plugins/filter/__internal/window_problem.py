# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters: why an update could not start or end in its maintenance window, and which window is the timer's."""

import time
from collections.abc import Callable
from datetime import UTC, datetime

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon import ticket_end
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.timer import timer_dates
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import dates, statement_text, window


def window_problem(
    stated: str, start: str | None, stop: str | None, backup_age: float, stated_at: float | str = 0.0
) -> str:
    """Return the problem and its remedy, or an empty text. The settings must have been checked.

    ``stated``: the confirmations of the command line. ``stated_at``: when they were given, in epoch seconds.
    """
    now = time.time()
    resolved = window.resolve(start, stop, now)
    if resolved.closes <= now:
        return f"The maintenance window ended at {dates.format_with_zone(resolved.end)}. Specify a later end."
    confirmed = statement_text.read(str(stated), datetime.now(UTC))
    backups = [
        confirmation["gate"] for confirmation in confirmed if confirmation["gate"] in statement_text.EXPIRING_CHECKS
    ]
    expires = float(stated_at or now) + float(backup_age) * 3600
    if not (backups and resolved.opens > max(now, expires)):
        return ""
    return (
        f"The confirmation of {', '.join(backups)} is valid for {float(backup_age):g} hours"
        f" (mailops_exchange_backup_age), and expires before the maintenance window starts at"
        f" {dates.format_with_zone(resolved.start)}. Launch the update closer to the window, or omit the"
        " confirmation if the servers record their backups."
    )


FILTERS: dict[str, Callable[..., object]] = {
    "start_for_timer": timer_dates.start_for_timer,
    "ticket_warning": ticket_end.ticket_warning_before_wait,
    "timer_date_notice": timer_dates.timer_date_notice,
    "window_problem": window_problem,
}
