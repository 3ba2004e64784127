# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Security updates of Exchange 2013 and later. They are cumulative, with a package for each cumulative update.

An update is identified by its build of four parts. The first three parts are those of the cumulative update, and the
fourth grows with each security update (15.2.1748.55).
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from functools import lru_cache
from typing import Final

from ..formats.update import Update

MODERN = ("2013", "2016", "2019", "se")
"""The products since Exchange 2013."""
NEWEST = "exchange-newest-su"
"""The name for the newest security update of each cumulative update."""
LOOKED_AT: Final = "looked_at"
"""Key of an entry for which a run only checks whether servers have it."""
OR_NEWER: Final = "or_newer"
"""Key of an entry that was chosen as the newest known one. A server may have a newer one."""
SERVED: Final = "served"
"""Key of an entry: the last security update in the catalogue for each cumulative update (15.2.1258 -> its key)."""
FOLDER = "newest"
"""The name for all updates with a package in the catalogue's folder."""
_RELEASE = re.compile(r"exchange-(20\d\d)-(0[1-9]|1[0-2])-(su|hu)(?:-v(\d))?")
_MONTHS = (
    *("January", "February", "March", "April", "May", "June", "July"),
    *("August", "September", "October", "November", "December"),
)


def version_tuple(text: object) -> tuple[int, ...]:
    """Return a version as numbers: ``6.5.7638.1`` -> (6, 5, 7638, 1), or () for anything else."""
    return _numbers(text) if isinstance(text, str) else ()


@lru_cache(maxsize=1024)
def _numbers(text: str) -> tuple[int, ...]:
    """Return the cached numbers, because each task needs all builds of the catalogue several times."""
    pieces = text.split(".")
    return tuple(map(int, pieces)) if all(part.isdecimal() and part.isascii() for part in pieces) else ()


def parts(build: object) -> tuple[int, ...]:
    """Return a build of four parts as numbers: ``15.2.1748.55`` -> (15, 2, 1748, 55), or () for anything else."""
    numbers = version_tuple(build)
    return numbers if len(numbers) == 4 else ()


def is_release(name: str) -> bool:
    """Return whether a name stands for the packages of several cumulative updates: ``exchange-2026-10-su``."""
    return name == NEWEST or _RELEASE.fullmatch(name) is not None


def is_hotfix_update(entry: Update) -> bool:
    """Return whether an entry's release is a hotfix update, and not a security update."""
    match = _RELEASE.fullmatch(entry["release"] or "")
    return match is not None and match[3] == "hu"


def asks_for_newest(entries: Iterable[Update]) -> bool:
    """Return whether one of the specified updates stands for ``exchange-newest-su`` or ``newest``."""
    return any(entry.get(OR_NEWER) for entry in entries)


def words_of_release(name: str) -> str:
    """Return a release as text: ``exchange-2026-09-su-v2`` -> security update of September 2026, version 2."""
    match = _RELEASE.fullmatch(name)
    if match is None:
        return name
    kind = "security" if match[3] == "su" else "hotfix"
    version = f", version {match[4]}" if match[4] else ""
    return f"{kind} update of {_MONTHS[int(match[2]) - 1]} {match[1]}{version}"


def for_cumulative(update: Update, build: object) -> bool:
    """Return whether the package is for the cumulative update of a server with that build."""
    return parts(update["result"]["build"])[:3] == parts(build)[:3]


def has_update(update: Update, build: object) -> bool:
    """Return whether a server with that build has the update, or a later one for the same cumulative update."""
    return for_cumulative(update, build) and parts(build) >= parts(update["result"]["build"])


def newest(entries: Sequence[Update]) -> list[str]:
    """Return the keys of the newest package for each cumulative update that still gets some.

    An older cumulative update without a package in its product's latest release gets no more, and is left out. Entries
    without a release are newer than the catalogue, or custom ones.
    """
    last: dict[tuple[int, ...], Update] = {}
    reached: dict[str, str] = {}
    latest: dict[str, tuple[int, ...]] = {}
    for entry in entries:
        build, product = parts(entry["result"]["build"]), str(entry["product"])
        if build[:3] not in last or build > parts(last[build[:3]]["result"]["build"]):
            last[build[:3]] = entry
        reached[product] = max(reached.get(product, ""), _release_date(entry))
        latest[product] = max(latest.get(product, ()), build[:3] if _release_date(entry) else ())
    return [
        str(entry["id"])
        for build, entry in last.items()
        if _release_date(entry) in ("", reached[str(entry["product"])]) or build == latest[str(entry["product"])]
    ]


def month(entry: Update) -> str:
    """Return the month of an entry's release as 2026-10, or "" if it has none."""
    return _release_date(entry)[:7]


def _release_date(entry: Update) -> str:
    """Return an entry's release without its kind, so that later ones are greater."""
    match = _RELEASE.fullmatch(str(entry["release"] or ""))
    return f"{match[1]}-{match[2]}-{match[4] or 1}" if match else ""


def choose(entries: Sequence[Update], build: object) -> Update | None:
    """Return the newest of several security updates that is for a server with that build, or None.

    Each contains its predecessors, so the newest one is enough.
    """
    own = [entry for entry in entries if for_cumulative(entry, build)]
    return max(own, key=lambda entry: parts(entry["result"]["build"]), default=None)


def unfit(entries: Sequence[Update], build: object, cumulative: str | None) -> tuple[str, str]:
    """Return why none of the updates is for a server, and what to do. ``cumulative``: name of its cumulative update."""
    made_for = sorted({str(entry["cumulative_update"]) for entry in entries})
    alone = len(entries) == 1
    names = " and ".join(dict.fromkeys(str((not alone and entry["release"]) or entry["id"]) for entry in entries))
    own = (entries[0].get(SERVED) or {}).get(_cumulative_part(build))
    return (
        f"{names} is for {' and '.join(made_for)}; the server has {cumulative or 'another one'} (build {build}).",
        "Install a newer cumulative update on the server first"
        + (f", or also specify the last security update for its current one: {own}." if own else "."),
    )


def last_packages(entries: Sequence[Update]) -> dict[str, str]:
    """Return the last of these security updates for each cumulative update, in the form of ``SERVED``."""
    by_build = sorted(entries, key=lambda entry: parts(entry["result"]["build"]))
    return {_cumulative_part(entry["result"]["build"]): str(entry["id"]) for entry in by_build}


def _cumulative_part(build: object) -> str:
    """Return the part of a build that identifies the cumulative update: ``15.2.1748.55`` -> ``15.2.1748``."""
    return str(build).rpartition(".")[0]


def is_newer_than_updates(entries: Sequence[Update], build: object) -> bool:
    """Return whether a server's cumulative update is newer than all that these updates are for, and has none yet.

    If it has some (``SERVED``), the operator has chosen the wrong updates, and the server lacks its own.
    """
    newer = all(parts(build)[:3] > parts(entry["result"]["build"])[:3] for entry in entries)
    return newer and not any(_cumulative_part(build) in (entry.get(SERVED) or ()) for entry in entries)


def newer_update_installed(update: Update, build: object) -> tuple[str, str] | None:
    """Return a problem if the server already has a newer security update, or None.

    A newer one is accepted if the run only checks for updates (``LOOKED_AT``) or has chosen the newest (``OR_NEWER``).
    """
    if parts(build) <= parts(update["result"]["build"]) or update.get(LOOKED_AT) or update.get(OR_NEWER):
        return None
    return (
        f"The server already has build {build}, which is newer than {update['id']} ({update['result']['build']}).",
        f"Remove the server from this run, or specify {NEWEST}.",
    )
