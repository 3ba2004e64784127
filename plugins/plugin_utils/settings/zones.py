# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time zones as people write them: Europe/Berlin, Windows' W. Europe Standard Time, and abbreviations."""

import re
from collections.abc import Mapping
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError, available_timezones

from .suggestions import nearest

_IANA_NAME = re.compile(r"[A-Za-z]{1,20}(?:/[A-Za-z0-9_+-]{1,30}){1,2}")
_MAX_WORDS_IN_WINDOWS_NAME = 5
"""The most words in one of Windows' names."""
UNAMBIGUOUS_ABBREVIATIONS = {
    **dict.fromkeys(("CET", "CEST"), "Europe/Berlin"),
    **dict.fromkeys(("EET", "EEST"), "Europe/Athens"),
    **dict.fromkeys(("WET", "WEST"), "Europe/Lisbon"),
}
"""Abbreviations with only one meaning, each with a time zone that uses it."""
_ABBREVIATIONS = {
    **UNAMBIGUOUS_ABBREVIATIONS,
    **dict.fromkeys(("MEZ", "MESZ"), "Europe/Berlin"),
    **dict.fromkeys(("ET", "EST", "EDT"), "America/New_York"),
    **dict.fromkeys(("CT", "CST", "CDT"), "America/Chicago"),
    **dict.fromkeys(("MT", "MST", "MDT"), "America/Denver"),
    **dict.fromkeys(("PT", "PST", "PDT"), "America/Los_Angeles"),
    **dict.fromkeys(("AEST", "AEDT"), "Australia/Sydney"),
    "BST": "Europe/London",
    "IST": "Asia/Kolkata",
    "JST": "Asia/Tokyo",
}
"""Only for suggestions. CST and IST stand for several zones, and people write CET in summer, too."""


class UnknownZone(ValueError):
    """The name of a time zone that the control node does not know. The message says so."""


def split_name(written: str) -> tuple[str, ZoneInfo | None]:
    """Return a text in capitals without the name of a time zone at its end, and that zone. Raises UnknownZone."""
    words = written.split()
    if len(words) > 1 and _IANA_NAME.fullmatch(words[-1]):
        return " ".join(words[:-1]).upper(), load(words[-1])
    # Windows' shorter names, such as UTC-02, are offsets.
    for word_count in range(min(_MAX_WORDS_IN_WINDOWS_NAME, len(words) - 1), 2, -1):
        last_words = _normalise(" ".join(words[-word_count:]))
        for windows_name, name in _windows_zone_names().items():
            if _normalise(windows_name) == last_words:
                return " ".join(words[:-word_count]).upper(), load(name)
    return " ".join(words).upper(), None


def load(name: str) -> ZoneInfo:
    """Return the time zone of a name such as ``Europe/Berlin``, in any case. Raises UnknownZone."""
    try:
        return ZoneInfo(name)
    except ZoneInfoNotFoundError, ValueError, OSError:
        available = {zone_name.casefold(): zone_name for zone_name in sorted(available_timezones())}
    if name.casefold() in available:
        return ZoneInfo(available[name.casefold()])
    # Some distributions leave out older names, which Windows' table has: Asia/Calcutta.
    if not available or name in _windows_zone_names().values():
        raise UnknownZone(f"the control node has no data on the time zone {name} (pip install tzdata)")
    raise UnknownZone(_no_such_zone(name, nearest(name, available.values())))


def explain_unknown_zone(text: str) -> str:
    """Return why a text is not accepted as a time zone, with the nearest one that is."""
    if suggestion := _ABBREVIATIONS.get(text.upper()):
        return (
            f"{text} is an abbreviation, which leaves open whether daylight saving time applies. Write the name of"
            f" the time zone, such as {suggestion}"
        )
    if re.search(r"(?i)\b(standard|daylight) time\b", text) and not _windows_zone_names():
        return f"the control node needs a library to read Windows' names such as {text} (pip install tzlocal)"
    zone_of_city = {
        _normalise(name.rpartition("/")[2]): name for name in sorted(available_timezones()) if _is_city(name)
    }
    # Windows' settings show "(UTC+01:00) Amsterdam, Berlin, Bern".
    city = next(
        (zone_of_city[part] for part in map(_normalise, re.split(r"[,()]", text)) if part in zone_of_city), None
    )
    similar_name = city or nearest(text, _windows_zone_names()) or nearest(text, zone_of_city.values())
    return _no_such_zone(text, similar_name)


def _no_such_zone(name: str, similar_name: str | None) -> str:
    message = f"there is no time zone {name}"
    return f"{message}, but {similar_name}" if similar_name else message


def _is_city(name: str) -> bool:
    return "/" in name and not name.startswith("Etc/")


def _normalise(name: str) -> str:
    """Return a name without what people leave out or add: capitals, full stops and brackets."""
    return " ".join(re.findall(r"[^\W_]+", name.casefold()))


def _windows_zone_names() -> Mapping[str, str]:
    """Return Windows' names, as Get-TimeZone shows them -> the usual ones. Empty without the library."""
    try:
        from tzlocal.windows_tz import win_tz
    except ImportError:
        return {}
    return win_tz
