# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Products, builds and service pack levels of Exchange."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any

from ...formats.tables import read_table
from ...hosts.errors import Refused
from ...updates.versions import version_tuple

# The pattern allows translated words: "Versione 6.5 (build 7638.2: Service Pack 2)" has been seen (KB 328839).
_SERIAL = re.compile(r"(?<!\d)(\d+\.\d+) \(\D*(\d+)\.(\d+)(?:\D+(\d+))?\D*\)")

_BUILD = re.compile(r"(?:(\d{1,2}\.\d{1,2})\.)?(\d{1,9})(?:\.(\d{1,9}))?")


@dataclass(frozen=True)
class Serial:
    """Contents of a server's ``serialNumber`` in the directory. ``product`` is None for an unknown version."""

    product: str | None
    version: str
    build: int
    revision: int
    service_pack: int


@dataclass(frozen=True)
class Build:
    """A build as somebody has written it. Only its number is always there."""

    version: str | None
    number: int
    revision: int | None

    def __str__(self) -> str:
        """Return the parts that were written, such as ``7226.6``."""
        return ".".join(str(part) for part in (self.version, self.number, self.revision) if part is not None)

    def is_of(self, product: str | None) -> bool:
        """Return whether it can be a build of this product, which is Exchange 2003 or earlier."""
        return self.version is None or product_of_version(self.version) == product

    def is_reached_by(self, product: str | None, number: int | None) -> bool:
        """Return whether a server with Exchange 2003 or earlier is of this version, and has this number at least."""
        return self.is_of(product) and (number or 0) >= self.number

    def is_later_than_store(self, product: str, store_version: str) -> bool:
        """Return whether the revision shows that ``store.exe`` lacks this build.

        The revision of a service pack says nothing about that file: build 7638.2 has store.exe 6.5.7638.1.
        """
        if self.revision is None:
            return False
        service_pack = service_pack_of(product, self.number)
        if service_pack is not None and first_build(product, service_pack) == self.number:
            serial = products()[product]["serial"].get(service_pack)
            if serial is None or (self.number, self.revision) <= version_tuple(serial):
                return False
        return version_tuple(store_version)[2:] < (self.number, self.revision)


DATA = Path(__file__).parents[1] / "data"


def load_data(name: str) -> Any:
    """Return a data file of this package. It is read only once, so callers must not change it."""
    return read_table(DATA / name)


@cache
def products() -> dict[str, dict[str, Any]]:
    """Return the table of products (data/builds.yml)."""
    table: dict[str, dict[str, Any]] = load_data("builds.yml")
    return table


def product_of_version(version: str) -> str | None:
    """Return the product of a version: ``6.5`` -> ``2003``."""
    return next((name for name, entry in products().items() if entry["version"] == version), None)


def product_of_services_version(number: int) -> str | None:
    """Return the product of the registry's ``Services Version``: 65 -> ``2003``."""
    return next((name for name, entry in products().items() if entry["services_version"] == number), None)


def version_of(product: str) -> str:
    """Return the version of a product: ``2003`` -> ``6.5``."""
    return str(products()[product]["version"])


def service_pack_of(product: str, build: int) -> int | None:
    """Return the service pack to which a build belongs, by range, or None below the first known build."""
    levels: dict[int, int] = products().get(product, {}).get("levels", {})
    reached = [level for level, lowest_build in levels.items() if build >= lowest_build]
    return max(reached) if reached else None


def first_build(product: str, service_pack: int) -> int | None:
    """Return the first build of a service pack, or None if it is unknown."""
    build = products().get(product, {}).get("levels", {}).get(service_pack)
    return int(build) if build is not None else None


def version_shown(product: str, service_pack: int, build: int | None) -> str:
    """Return a level as Exchange System Manager shows it: ``Version 6.5 (build 7638.2: Service Pack 2)`` (KB 328839).

    The number after the point is known only for the build that the service pack brings, and left out for later ones.
    """
    first_serial = products()[product].get("serial", {}).get(service_pack)
    full_build = first_serial if build == first_build(product, service_pack) else None
    parts = [f"build {full_build or build}"] if build else []
    parts += [f"Service Pack {service_pack}"] if service_pack else []
    return f"Version {version_of(product)}" + (f" ({': '.join(parts)})" if parts else "")


def parse_serial(text: str) -> Serial | None:
    """Parse ``Version 6.5 (Build 7638.2: Service Pack 2)``. Return None if the text has another form.

    A string without a service pack means RTM (documented), so its level is 0.
    """
    match = _SERIAL.search(text)
    if not match:
        return None
    return Serial(
        product=product_of_version(match[1]),
        version=match[1],
        build=int(match[2]),
        revision=int(match[3]),
        service_pack=int(match[4] or 0),
    )


def parse_build(written: object) -> Build | None:
    """Parse ``7226``, ``7226.6`` or ``6.5.7226.6``, as a number or a text, or a serial number; else None."""
    text = str(written).strip()
    if serial := parse_serial(text):
        return Build(serial.version, serial.build, serial.revision)
    match = _BUILD.fullmatch(text)
    return Build(match[1], int(match[2]), int(match[3]) if match[3] else None) if match else None


def read_build(written: object, option: str) -> Build | None:
    """Return the build in an option, or None without one. Raises Refused for anything else."""
    build = parse_build(written)
    if build is None and written is not None:
        raise Refused(
            f"{option} is '{written}', which is no build",
            remedy="Write it as 7226, 7226.6 or 6.5.7226.6, and for Exchange 2013 and later as 15.2.1748.55",
        )
    return build


def store_version_mismatch(
    product: str, service_pack: int, hotfixes: Iterable[str], version: str, build: int | None = None
) -> str | None:
    """Return why the version of ``store.exe`` contradicts a level, or None if it fits.

    ``version``: for example ``6.5.7638.1``. It must be at least the version that the level and each of ``hotfixes``
    bring, and lower than that of the next service pack. If the level's file version is unknown, the build has to be in
    the range of the level. ``build``: a build that is expected in addition. A text that is no version never fits.
    """
    numbers = version_tuple(version)
    entry = products().get(product)
    if entry is None or len(numbers) != 4:
        return f"store.exe has version {version}, which is not an Exchange {product} version"
    if ".".join(map(str, numbers[:2])) != entry["version"]:
        return f"store.exe has version {version}, which is not an Exchange {product} version ({entry['version']})"

    minimum_versions = [
        (entry["store"].get(service_pack), f"service pack {service_pack}" if service_pack else "no service pack")
    ]
    hotfix_versions = entry["store_hotfixes"].get(service_pack, {})
    minimum_versions += [(hotfix_versions.get(hotfix), hotfix) for hotfix in hotfixes]
    for minimum, name in minimum_versions:
        if minimum and numbers < version_tuple(str(minimum)):
            return f"store.exe has version {version}, but {minimum} is expected with {name}"

    lowest_build = max(first_build(product, service_pack) or 0, build or 0)
    if numbers[2] < lowest_build:
        return f"store.exe has version {version}, but build {lowest_build} or later is expected"

    last_fix = entry.get("last_store_fix", {}).get(service_pack)
    if last_fix and numbers <= version_tuple(last_fix):
        return None
    next_service_pack_build = first_build(product, service_pack + 1)
    if next_service_pack_build is not None and numbers[2] >= next_service_pack_build:
        return f"store.exe has version {version}, which belongs to a later service pack than {service_pack}"
    return None


def normal_hotfix(name: str) -> str | None:
    """Return the normal form of a hotfix number: ``885882``, ``Q278518``, ``kb912442`` -> ``KB885882`` ...; else None.

    A letter at the end (842436a, one of three packages of one bulletin) is part of the name. The ending of a later
    release is not: a published systeminfo of Server 2003 lists KB925902-v2 and others like it [V].
    """
    match = re.fullmatch(r"(?:KB|Q)?(\d{6,7})([a-z]?)(?:-v\d+)?", name.strip(), re.IGNORECASE)
    return f"KB{match[1]}{match[2].lower()}" if match else None
