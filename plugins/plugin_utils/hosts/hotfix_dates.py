# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The day on which a Windows update was installed, from the text ``InstalledOn`` of Win32_QuickFixEngineering.

* ``2/27/2020`` has the month first [V, a recorded answer]. Public inventory scripts read it that way whatever the
  server's language, to avoid the swapped days and months of ``Get-HotFix`` [V, their source].
* ``23-10-2013`` has the day first, and 16 hexadecimal digits are a FILETIME. The text is empty if the date is unknown
  [V, Microsoft's documentation of the class].
* ``20131023``, ``2013/10/23`` and ``10-23-2013`` were reported, too [V, a question on these forms].
"""

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import date, timedelta

_FILETIME = re.compile(r"[0-9a-fA-F]{16}")
_TICKS_PER_DAY = 86400 * 10_000_000
_YEAR_FIRST = re.compile(r"([0-9]{4})([-/.]?)([0-9]{1,2})\2([0-9]{1,2})")
_YEAR_LAST = re.compile(r"([0-9]{1,2})([-/.])([0-9]{1,2})\2([0-9]{4})")
_YEARS = range(2000, 2200)


def installed_on(text: str) -> date | None:
    """Return the day, or None for an empty text or an unknown form.

    If a form allows two readings, the earlier one counts, so that no server looks newer than it is.
    """
    text = text.strip()
    readings = []
    days = []
    if _FILETIME.fullmatch(text):
        with suppress(OverflowError):
            days.append(date(1601, 1, 1) + timedelta(days=int(text, 16) // _TICKS_PER_DAY))
    elif match := _YEAR_FIRST.fullmatch(text):
        readings = [(match[1], match[3], match[4])]
    elif match := _YEAR_LAST.fullmatch(text):
        month_first = (match[4], match[1], match[3])
        day_first = (match[4], match[3], match[1])
        readings = [month_first] if match[2] == "/" and int(match[1]) <= 12 else [month_first, day_first]
    for year, month, day in readings:
        with suppress(ValueError):
            days.append(date(int(year), int(month), int(day)))
    return min((candidate for candidate in days if candidate.year in _YEARS), default=None)


def newest_installation(texts: Iterable[str]) -> str | None:
    """Return the latest of these days in the form 2026-12-09, or None if none can be read."""
    return max((str(day) for day in map(installed_on, texts) if day), default=None)
