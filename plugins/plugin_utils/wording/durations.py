# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Durations and ages for people."""


def format_duration(seconds: float) -> str:
    """Return a duration for a report: ``45 s``, ``4 min 30 s``, ``2 h 05 min``."""
    minutes = round(seconds) // 60
    if minutes < 60:
        return _format_minutes_and_seconds(round(seconds))
    return f"{minutes // 60} h {minutes % 60:02d} min"


def format_wait(seconds: float) -> str:
    """Return a timeout or the time waited: ``45 s``, ``90 min``, ``3 h 5 min``. Hours are used only from two on."""
    whole_seconds = max(0, round(seconds))
    hours, minutes = divmod(whole_seconds // 60, 60)
    if hours < 2:
        return _format_minutes_and_seconds(whole_seconds)
    return f"{hours} h {minutes} min" if minutes else f"{hours} h"


def format_limit(seconds: float) -> str:
    """Return a time limit. A long one is rounded to minutes, because a step has used some seconds before it waits."""
    return format_wait(round(seconds / 60) * 60 if seconds > 240 else seconds)


def _format_minutes_and_seconds(seconds: int) -> str:
    if seconds < 60:
        return f"{seconds} s"
    minutes, remaining_seconds = divmod(seconds, 60)
    return f"{minutes} min {remaining_seconds} s" if remaining_seconds else f"{minutes} min"


def format_estimate(seconds: float) -> str:
    """Return an expected duration in whole minutes."""
    return format_duration(max(60, round(seconds / 60) * 60))


def format_expected_outage(seconds: float) -> str:
    """Return an estimate. Seconds are not rounded up to a minute, so that short outages add up to their total."""
    return format_duration(seconds) if seconds < 60 else format_estimate(seconds)


def format_offset(seconds: float) -> str:
    """Return a time since the beginning in hours and minutes: 0:05, 1:20."""
    minutes = round(seconds / 60)
    return f"{minutes // 60}:{minutes % 60:02d}"


def describe_hours(age: float) -> str:
    """Return an age in hours as text with a suitable unit."""
    if age < 1:
        return f"{max(round(age * 60), 0)} minutes"
    days = age / 24
    if days >= 2 * 365:
        return f"{round(days / 365)} years"
    if days >= 30:
        return f"{round(days)} days"
    if days >= 2:
        return f"{days:.1f} days"
    return f"{age:.1f} hours"
