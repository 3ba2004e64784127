# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Preparation of domains that updates since May 2022 require (CVE-2022-21978; data/hardening.yml). Pure.

An update alone does not fix this vulnerability. Setup must also prepare every domain with Exchange's objects once.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from uuid import UUID

from ...formats.update import Update
from ...updates.kinds import kind_of
from ...updates.security import build_numbers
from ..catalogue.builds import load_data

_DENIED_OBJECT, _WRITE_PROPERTY = 6, 0x20
"""Type of an entry that denies access to one attribute, and the right to write it [V, MS-DTYP, MS-ADTS]."""
_OBJECT, _INHERITED = 1, 2
"""Flags for the two identifiers of such an entry [V, MS-DTYP]."""


def requires_hardening(update: Update) -> bool:
    """Return whether an update is from May 2022 or later, and for Exchange 2013 or later."""
    if not kind_of(update).is_shown_by_build:
        return False
    build = build_numbers(update["result"]["build"])
    first = {build_numbers(each)[:3]: build_numbers(each) for each in load_data("hardening.yml")["first"]}
    if build[:3] in first:
        return build >= first[build[:3]]
    return build > max((each for each in first.values() if each[:2] == build[:2]), default=build)


def is_hardened(
    numbers: Mapping[str, int | None], number: int | None, *, home: bool, denied: bool | None
) -> bool | None:
    """Return whether a domain is prepared, or None if its numbers do not show it.

    ``numbers``: of schema and organisation; ``number``: of the domain. ``home``: true if setup prepares this domain
    together with the organisation. ``denied``: result of ``denies`` for the permissions of the domain.
    """
    data, schema, organization = load_data("hardening.yml"), numbers.get("schema"), numbers.get("organization")
    left = list(data["numbers"].values())
    if schema is not None:
        left = [each for since, each in data["numbers"].items() if since <= schema][-1:]
    if number is None:
        return None
    if number < min(left):
        return False
    if denied:
        return True
    if number < max(left) or organization is None or organization in data["same"]:
        return None
    # A later cumulative update has prepared its own domain together with the organisation. The numbers of other domains
    # may be older.
    return True if home or organization < max(data["same"]) else None


def denies(descriptor: bytes) -> bool:
    """Return whether a security descriptor (MS-DTYP 2.4.6) has the entries that this preparation adds to a domain."""
    data = load_data("hardening.yml")
    computer = UUID(data["computer"])
    denied = {attribute for attribute, kind in _denied_attributes(descriptor) if kind == computer}
    return {UUID(each) for each in data["denied"].values()} <= denied


def _denied_attributes(descriptor: bytes) -> Iterator[tuple[UUID, UUID]]:
    """Yield the attributes that entries deny to write, each with the class of the protected objects."""
    start = int.from_bytes(descriptor[16:20], "little")
    if not start:
        return
    count, at = int.from_bytes(descriptor[start + 4 : start + 6], "little"), start + 8
    for unused in range(count):
        size = int.from_bytes(descriptor[at + 2 : at + 4], "little")
        entry = descriptor[at : at + size]
        if size < 4:
            return
        at += size
        if entry[0] != _DENIED_OBJECT or len(entry) < 44:
            continue
        mask, flags = (int.from_bytes(entry[place : place + 4], "little") for place in (4, 8))
        if mask & _WRITE_PROPERTY and flags & (_OBJECT | _INHERITED) == _OBJECT | _INHERITED:
            yield UUID(bytes_le=entry[12:28]), UUID(bytes_le=entry[28:44])
