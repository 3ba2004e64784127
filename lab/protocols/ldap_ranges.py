# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Attributes with many values, which a domain controller returns in ranges: `member;range=0-1499`.

A client requests the rest by `member;range=1500-*`. A `*` in the response means that the last value is included [V,
MS-ADTS 3.1.1.3.1.3.3].
"""

import re
from collections.abc import Sequence

from ..directory import Sent

#: Default of MaxValRange [V, MS-ADTS 3.1.1.3.4.6, and KB 315071]; Windows 2000 has 1000.
MOST = 1500
_OPTION = re.compile(r"range=(\d+)-(\d+|\*)", re.IGNORECASE)


def in_ranges(attributes: Sent, wanted: Sequence[str], most: int) -> Sent:
    """Return the attributes with the ranges that a client has requested, and at most `most` values each."""
    asked: dict[str, tuple[int, str]] = {}
    for each in wanted:
        name, _semicolon, option = each.partition(";")
        if found := _OPTION.fullmatch(option):
            asked[name.casefold()] = (int(found[1]), found[2])
    told: dict[str, Sequence[str | bytes]] = {}
    for name, values in attributes.items():
        if name.casefold() not in asked and len(values) <= most:
            told[name] = values
            continue
        first, last = asked.get(name.casefold(), (0, "*"))
        end = min(first + most, len(values) if last == "*" else int(last) + 1, len(values))
        if first < end:
            told[f"{name};range={first}-{'*' if end == len(values) else end - 1}"] = values[first:end]
    return told
