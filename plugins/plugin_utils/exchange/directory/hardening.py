# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Preparation of domains that updates since May 2022 require (CVE-2022-21978; data/hardening.yml). Pure.

An update alone does not fix this vulnerability. Setup must also prepare every domain with Exchange's objects once.
"""

from collections.abc import Iterator, Mapping
from uuid import UUID

from ...formats.update import Update
from ...updates.kinds import kind_of
from ...updates.versions import build_numbers
from ..catalogue.builds import load_data

_DENIED_OBJECT = 6
_WRITE_PROPERTY = 0x20
"""Type of an entry that denies access to one attribute, and the right to write it [V, MS-DTYP, MS-ADTS]."""
_HAS_OBJECT_TYPE = 1
_HAS_INHERITED_TYPE = 2
"""Flags for the two identifiers of such an entry [V, MS-DTYP]."""


def requires_hardening(update: Update) -> bool:
    """Return whether an update is from May 2022 or later, and for Exchange 2013 or later."""
    if not kind_of(update).is_shown_by_build:
        return False
    build = build_numbers(update["result"]["build"])
    first_builds = [build_numbers(text) for text in load_data("hardening.yml")["first"]]
    first_by_cumulative_update = {first[:3]: first for first in first_builds}
    if build[:3] in first_by_cumulative_update:
        return build >= first_by_cumulative_update[build[:3]]
    same_product = [first for first in first_by_cumulative_update.values() if first[:2] == build[:2]]
    return build > max(same_product, default=build)


def is_hardened(
    numbers: Mapping[str, int | None], number: int | None, *, is_root: bool, has_entries: bool | None
) -> bool | None:
    """Return whether a domain is prepared, or None if its numbers do not show it.

    ``numbers``: the versions of schema and organisation; ``number``: the version of the domain.
    ``is_root``: it is the forest's first domain, which Setup prepares together with the organisation.
    ``has_entries``: the domain's permissions have the entries that the preparation adds; None if they were not read.
    """
    data = load_data("hardening.yml")
    schema = numbers.get("schema")
    organization = numbers.get("organization")
    hardened_numbers = list(data["numbers"].values())
    if schema is not None:
        hardened_numbers = [domain_number for since, domain_number in data["numbers"].items() if since <= schema][-1:]
    if number is None:
        return None
    if number < min(hardened_numbers):
        return False
    if has_entries:
        return True
    if number < max(hardened_numbers) or organization is None or organization in data["same"]:
        return None
    # A later cumulative update has prepared its own domain together with the organisation. The numbers of other domains
    # may be older.
    return True if is_root or organization < max(data["same"]) else None


def has_hardening_entries(descriptor: bytes) -> bool:
    """Return whether a security descriptor (MS-DTYP 2.4.6) has the entries that this preparation adds to a domain."""
    data = load_data("hardening.yml")
    computer = UUID(data["computer"])
    denied = {attribute for attribute, object_class in _denied_attributes(descriptor) if object_class == computer}
    return {UUID(guid) for guid in data["denied"].values()} <= denied


def _denied_attributes(descriptor: bytes) -> Iterator[tuple[UUID, UUID]]:
    """Yield the attributes that entries deny to write, each with the class of the protected objects."""
    dacl_offset = int.from_bytes(descriptor[16:20], "little")
    if not dacl_offset:
        return

    count = int.from_bytes(descriptor[dacl_offset + 4 : dacl_offset + 6], "little")
    offset = dacl_offset + 8
    for unused in range(count):
        size = int.from_bytes(descriptor[offset + 2 : offset + 4], "little")
        entry = descriptor[offset : offset + size]
        if size < 4:
            return
        offset += size

        if entry[0] != _DENIED_OBJECT or len(entry) < 44:
            continue
        mask = int.from_bytes(entry[4:8], "little")
        flags = int.from_bytes(entry[8:12], "little")
        if (
            mask & _WRITE_PROPERTY
            and flags & (_HAS_OBJECT_TYPE | _HAS_INHERITED_TYPE) == _HAS_OBJECT_TYPE | _HAS_INHERITED_TYPE
        ):
            yield UUID(bytes_le=entry[12:28]), UUID(bytes_le=entry[28:44])
