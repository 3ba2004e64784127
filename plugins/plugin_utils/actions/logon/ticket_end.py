# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn of a ticket of kinit that ends before the run does. That is no refusal, because a service may renew it."""

import time
from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from ...formats import run_clock
from ...reports.data_format import Schedule
from ...settings import window
from .kerberos import ticket_seconds
from .password_prompt import uses_ticket

_Hostvars = Mapping[str, Mapping[str, Any]]


def _warning(hosts: Iterable[str], hostvars: _Hostvars, until: float, what_ends: str) -> str:
    """Return a warning if a server is logged on to with a ticket that ends before ``until``, in epoch seconds."""
    if not any(uses_ticket(hostvars[host]) for host in hosts if host in hostvars):
        return ""
    seconds_left = ticket_seconds()
    if seconds_left is None or time.time() + seconds_left >= until:
        return ""
    return (
        f"The Kerberos ticket ends on {run_clock.at(time.time() + seconds_left):%a %H:%M}, before {what_ends}. A server"
        " could then stay out of service. Unless a service renews the ticket, get a new one with kinit shortly before"
        " the update, or give a password (-k)."
    )


def ticket_warning_for_plan(hosts: Iterable[str], hostvars: _Hostvars, schedule: Schedule) -> str:
    """Return that warning for a plan that begins now, or with its maintenance window."""
    fit = schedule.get("window")
    begins = datetime.fromisoformat(fit["begins"]).timestamp() if fit else time.time()
    return _warning(hosts, hostvars, begins + schedule["seconds"], "the plan does")


def ticket_warning_before_wait(hosts: Iterable[str], hostvars: _Hostvars, start: str, stop: str) -> str:
    """Return that warning for a run that waits for its window. Nobody may be watching when it makes its plan."""
    period = window.resolve(start, stop, time.time())
    if period.end:
        return _warning(hosts, hostvars, period.closes, "the maintenance window does")
    return _warning(hosts, hostvars, period.opens, "the maintenance window begins")
