# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Times. Files have them as ISO 8601 in UTC, so that they sort as text. People see them on the clock of the run."""

from datetime import UTC, datetime
from typing import Any

from ..formats import run_clock


def timestamp_or_default(value: Any, default: str) -> str:
    """Return epoch seconds or an ISO 8601 time as ISO 8601 in UTC; ``default`` for anything else."""
    if isinstance(value, bool):
        return default
    try:
        if isinstance(value, int | float):
            return to_timestamp(datetime.fromtimestamp(value, UTC))
        if isinstance(value, str):
            return to_timestamp(parse_time(value))
    except ValueError, OverflowError, OSError:
        return default
    return default


def to_timestamp(value: datetime) -> str:
    """Return a time as the record writes it: 2026-11-22T16:30:00.000Z."""
    return value.astimezone(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def parse_time(text: str) -> datetime:
    """Return an ISO 8601 time; one without a zone is UTC. Raises ValueError for anything else."""
    parsed = datetime.fromisoformat(text)
    return parsed if parsed.tzinfo else parsed.replace(tzinfo=UTC)


def local_time(text: str) -> datetime:
    """Return an ISO 8601 time on the clock of the run."""
    return run_clock.at(parse_time(text).timestamp())


def format_zone(*texts: str) -> str:
    """Return the time zone in which these times are shown."""
    return run_clock.zone_name(*map(local_time, texts))


def format_date(text: str) -> str:
    """Return a time for people: 7 November 2026, 21:40 Europe/Berlin. Empty if there is none."""
    return f"{local_time(text):%d %B %Y}, {format_time_of_day(text)}".lstrip("0") if text else ""


def format_time_of_day(text: str) -> str:
    """Return a time of day for people: 21:40 Europe/Berlin."""
    return f"{local_time(text):%H:%M} {format_zone(text)}"


def seconds_between(begin: str, end: str) -> float:
    """Return the seconds from one ISO 8601 time to another, never less than 0."""
    return max(0.0, (parse_time(end) - parse_time(begin)).total_seconds())
