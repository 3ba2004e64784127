# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The registry values in which Exchange 2013 and later save who has requested the state of a server component."""

import re
from typing import NamedTuple

from ...formats.components import ACTIVE, DRAINING, INACTIVE, SERVER_WIDE_OFFLINE
from ...hosts.errors import Unreadable

STATES_KEY = r"HKLM\SOFTWARE\Microsoft\ExchangeServer\v15\ServerComponentStates"
"""It has a key for each component, with a value for each requester [V, Microsoft's post "Server Component States in
Exchange 2013"]."""
OFFLINE_KEY = rf"{STATES_KEY}\{SERVER_WIDE_OFFLINE}"
_REQUEST_PATTERN = re.compile(r"\d+:(\d+):(\d{1,19})")
"""Version, state and time in .NET ticks [I]. The attribute msExchComponentStates has these, with 1 for active and 0 for
inactive [V], and public monitoring scripts read the time from the third part of the value."""
_STATE_BY_NUMBER = {"1": ACTIVE, "0": INACTIVE}
"""No source has the number of Draining, which is the only other state."""
_TICKS_PER_SECOND = 10_000_000
_SECONDS_FROM_YEAR_1_TO_1970 = 62_135_596_800


class Request(NamedTuple):
    """The state that one requester has set for a component."""

    state: str
    made_at: float
    """In epoch seconds."""


def parse_request(text: str) -> Request:
    """Return the request in a value of the registry. Raises Unreadable."""
    match = _REQUEST_PATTERN.fullmatch(text)
    if match is None:
        raise Unreadable(f"{text!r} is not a component state request")
    number, ticks = match.groups()
    made_at = int(ticks) / _TICKS_PER_SECOND - _SECONDS_FROM_YEAR_1_TO_1970
    return Request(_STATE_BY_NUMBER.get(number, DRAINING), made_at)
