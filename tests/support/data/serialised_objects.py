# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's objects, serialised as a server sends them."""

from typing import Any

from hypothesis import strategies as st
from psrpcore.types import PSCryptoProvider, deserialize, serialize

from ansible_collections.mailops.exchange.lab.powershell import objects
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import values

NAMES = st.text("ABCDEFGabcdefg_", min_size=1, max_size=8)
TEXTS = st.text(max_size=12)
SIMPLE = st.one_of(st.none(), st.booleans(), st.integers(-(2**31), 2**62), TEXTS)
THINGS = st.one_of(
    SIMPLE,
    st.builds(objects.Word, st.just("Some.Enumeration"), NAMES, st.integers(0, 99)),
    st.builds(objects.Thing, st.just(("Some.Class",)), st.text(min_size=1, max_size=9), st.dictionaries(NAMES, SIMPLE)),
)
PROPERTIES = st.dictionaries(NAMES, st.one_of(THINGS, st.builds(objects.Many, st.just("Some.List"), st.tuples(THINGS))))


def sent(thing: objects.Thing, *, full: bool) -> dict[str, Any]:
    """Serialise an object, and return its properties as they are received."""
    cipher = PSCryptoProvider()
    return values.properties(deserialize(serialize(objects.write(thing, full=full), cipher), cipher))


def fragment(message: int, part: int, flags: int, data: bytes, length: int | None = None) -> bytes:
    size = len(data) if length is None else length
    return message.to_bytes(8, "big") + part.to_bytes(8, "big") + bytes([flags]) + size.to_bytes(4, "big") + data
