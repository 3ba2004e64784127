# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the answers to the playbook ``timer`` into settings as a run takes them. Each function raises Refused."""

import re
from datetime import datetime
from itertools import islice

from ..hosts.errors import Refused
from ..settings import values, window
from ..settings.spec import settings
from ..settings.update_keys import split_names
from ..updates.security import NEWEST_SECURITY_UPDATE
from ..updates.task_updates import WINDOWS_UPDATES
from .schedule import format_day, make_schedule, zone_of

USUAL_END = "+6h"
_ORDINAL = re.compile(r"(?i)(?:(?:every|the) )?(first|second|third|fourth|fifth|last|\d(?:st|nd|rd|th|\.)) (.+)")
_OF_THE_MONTH = re.compile(r"(?i) (?:of|in) (?:the|each|every) month\b")
_LENGTH = re.compile(
    r"(?i)(?P<plus>\+ ?)?(?:(?P<hours>\d{1,3}) ?(?P<unit>h|hrs?|hours?))?"
    r" ?(?:(?P<minutes>\d{1,4}) ?(?:m|mins?|minutes?)?)?"
)
_UPDATE_WORDS = {
    "both": [NEWEST_SECURITY_UPDATE, WINDOWS_UPDATES],
    "exchange": [NEWEST_SECURITY_UPDATE],
    "windows": [WINDOWS_UPDATES],
    "and": [],
}


def read_start(text: str, now: datetime) -> str:
    """Return the start of the window. ``Sat. 10pm`` is ``Sat 22:00``."""
    start = _plain_time(text)
    if ordinal := _ORDINAL.fullmatch(_OF_THE_MONTH.sub("", start)):
        weekly = ordinal[2]
        raise Refused(
            f"the {ordinal[1]} {weekly.split()[0]} is not the same week after Patch Tuesday in every month, and the"
            f" timer counts from that day. {describe_choices(weekly, USUAL_END, now)}",
            remedy=f"Write {weekly}, and then choose the delay (timer_delay).",
        )
    make_schedule(start, USUAL_END, now)
    return start


def read_end(text: str, start: str, now: datetime) -> str:
    """Return the end of the window. ``+6 hours`` is ``+6h``."""
    end = _plain_time(text)
    length = _LENGTH.fullmatch(end)
    if length and _is_length(length):
        end = str(window.Length(int(length["hours"] or 0) * 60 + int(length["minutes"] or 0), None))
    make_schedule(start, end, now)
    return end


def describe_choices(start: str, end: str, now: datetime) -> str:
    """Return the next three dates of the update, without and with the delay."""
    date_lists = []
    for delay in (False, True):
        (monthly,) = make_schedule(start, end, now, delay=delay)["apply"]
        windows = [window.resolve(start, end, moment.timestamp()) for moment in islice(monthly.upcoming(now), 3)]
        moments = [datetime.fromtimestamp(period.opens, period.zone) for period in windows]
        date_lists.append(", ".join(map(format_day, moments)))
    return f"It updates on {date_lists[0]}. With a delay of one week: {date_lists[1]} ({zone_of(*moments)})."


def read_updates(text: str) -> list[str]:
    """Return the names in a list of updates. The caller looks them up."""
    text = re.sub(r"(?i)\bwindows updates?\b", WINDOWS_UPDATES, text)
    text = re.sub(r"(?i)\bpending restart\b", "pending-restart", text)
    names = [name for word in split_names(text) for name in _UPDATE_WORDS.get(word.lower(), [word])]
    if not names:
        raise Refused("no update is specified", remedy=f"Write {NEWEST_SECURITY_UPDATE}, {WINDOWS_UPDATES}, or both.")
    return list(dict.fromkeys(names))


def read_yes_or_no(text: str) -> bool:
    """Return whether the answer is yes."""
    if not is_no(text) and text.lower().rstrip(".!") not in ("yes", "y", "true"):
        raise Refused(f'"{text}" is neither yes nor no')
    return not is_no(text)


def is_no(text: str) -> bool:
    """Return whether the answer is no."""
    return text.lower().rstrip(".!") in ("no", "n", "false")


def check_as_run(name: str, value: object) -> None:
    """Raise Refused if a run would refuse this value of a setting."""
    _converted, mistakes = values.read(settings()[name], value)
    for mistake in mistakes:
        raise Refused(": ".join(filter(None, (mistake.what, mistake.why))), remedy=mistake.remedy)


def _plain_time(text: str) -> str:
    """Return a time on the 24-hour clock, and without a dot after its day."""
    text = re.sub(r"(?i)\b(mon|tue|wed|thu|fri|sat|sun)\. ?", r"\1 ", " ".join(text.split()))
    return window.on_24_hour_clock(text)


def _is_length(match: re.Match[str]) -> bool:
    """Return whether a text cannot be a time of day. 6h may be one."""
    if match["plus"]:
        return bool(match["hours"]) or match[0][-1].isalpha()
    return (match["unit"] or "").lower() != "h" and match[0][-1:].isalpha()
