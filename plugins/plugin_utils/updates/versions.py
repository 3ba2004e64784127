# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Versions and builds as numbers, and the generation of Exchange that a build shows."""

from functools import lru_cache

from ..formats.host import DirectoryServer, Exchange


def version_tuple(text: object) -> tuple[int, ...]:
    """Return a version as numbers: ``6.5.7638.1`` -> (6, 5, 7638, 1), or () for anything else."""
    return _parse_version(text) if isinstance(text, str) else ()


@lru_cache(maxsize=1024)
def _parse_version(text: str) -> tuple[int, ...]:
    """Return the cached numbers, because each task needs all builds of the catalogue several times."""
    pieces = text.split(".")
    return tuple(map(int, pieces)) if all(part.isdecimal() and part.isascii() for part in pieces) else ()


def build_numbers(build: object) -> tuple[int, ...]:
    """Return a build of four parts as numbers: ``15.2.1748.55`` -> (15, 2, 1748, 55), or () for anything else."""
    numbers = version_tuple(build)
    return numbers if len(numbers) == 4 else ()


def is_modern(exchange: Exchange) -> bool:
    """Return whether a server has Exchange 2013 or later. Only their builds have four numbers."""
    return bool(build_numbers(exchange["build"]))


def describe_version(server: Exchange | DirectoryServer) -> str:
    """Return the version of a server as text, such as Exchange 2019 CU15."""
    product = f"Exchange {str(server['product']).upper()}"
    if server["cumulative_update"]:
        return f"{product} {server['cumulative_update']}"
    if server["service_pack"]:
        return f"{product} SP{server['service_pack']}"
    return product
