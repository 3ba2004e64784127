# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Security updates of Exchange 2013 and later. They are cumulative, with a package for each cumulative update.

An update is identified by its build of four parts. The first three parts are those of the cumulative update, and the
fourth grows with each security update (15.2.1748.55).
"""

import re
from calendar import Month
from collections.abc import Iterable, Sequence
from typing import Final

from ..formats.update import Update
from .versions import build_numbers

MODERN_PRODUCTS = ("2013", "2016", "2019", "se")
"""The products since Exchange 2013."""
NEWEST_SECURITY_UPDATE = "exchange-newest-su"
"""The name for the newest security update of each cumulative update."""
CHECK_ONLY: Final = "looked_at"
"""Key of an entry for which a run only checks whether servers have it."""
OR_NEWER: Final = "or_newer"
"""Key of an entry that was chosen as the newest known one. A server may have a newer one."""
LAST_UPDATE_BY_CU: Final = "served"
"""Key of an entry: the last security update in the catalogue for each cumulative update (15.2.1258 -> its key)."""
ALL_IN_FOLDER = "newest"
"""The name for all updates with a package in the catalogue's folder."""
_RELEASE = re.compile(r"exchange-(?P<year>20\d\d)-(?P<month>0[1-9]|1[0-2])-(?P<type>su|hu)(?:-v(?P<version>\d))?")


def is_release(name: str) -> bool:
    """Return whether a name stands for the packages of several cumulative updates: ``exchange-2026-10-su``."""
    return name == NEWEST_SECURITY_UPDATE or _RELEASE.fullmatch(name) is not None


def is_hotfix_update(entry: Update) -> bool:
    """Return whether an entry's release is a hotfix update, and not a security update."""
    match = _RELEASE.fullmatch(entry["release"] or "")
    return match is not None and match["type"] == "hu"


def asks_for_newest(entries: Iterable[Update]) -> bool:
    """Return whether one of the specified updates stands for ``exchange-newest-su`` or ``newest``."""
    return any(entry.get(OR_NEWER) for entry in entries)


def describe_release(name: str) -> str:
    """Return a release as text: ``exchange-2026-09-su-v2`` -> security update of September 2026, version 2."""
    match = _RELEASE.fullmatch(name)
    if match is None:
        return name
    kind = "security" if match["type"] == "su" else "hotfix"
    version = f", version {match['version']}" if match["version"] else ""
    return f"{kind} update of {Month(int(match['month'])).name.capitalize()} {match['year']}{version}"


def is_for_same_cu(update: Update, build: object) -> bool:
    """Return whether the package is for the cumulative update of a server with that build."""
    return build_numbers(update["result"]["build"])[:3] == build_numbers(build)[:3]


def has_update(update: Update, build: object) -> bool:
    """Return whether a server with that build has the update, or a later one for the same cumulative update."""
    return is_for_same_cu(update, build) and build_numbers(build) >= build_numbers(update["result"]["build"])


def newest_keys(entries: Sequence[Update]) -> list[str]:
    """Return the keys of the newest package for each cumulative update that still gets some.

    An older cumulative update without a package in its product's latest release gets no more, and is left out. Entries
    without a release are newer than the catalogue, or custom ones.
    """
    newest_by_cu: dict[tuple[int, ...], Update] = {}
    last_release_by_product: dict[str, str] = {}
    last_cu_by_product: dict[str, tuple[int, ...]] = {}
    for entry in entries:
        build = build_numbers(entry["result"]["build"])
        cu = build[:3]
        if cu not in newest_by_cu or build > build_numbers(newest_by_cu[cu]["result"]["build"]):
            newest_by_cu[cu] = entry
        if release := _release_date(entry):
            product = str(entry["product"])
            last_release_by_product[product] = max(last_release_by_product.get(product, ""), release)
            last_cu_by_product[product] = max(last_cu_by_product.get(product, ()), cu)
    keys = []
    for cu, entry in newest_by_cu.items():
        release = _release_date(entry)
        product = str(entry["product"])
        if not release or release == last_release_by_product[product] or cu == last_cu_by_product[product]:
            keys.append(str(entry["id"]))
    return keys


def release_month(entry: Update) -> str:
    """Return the month of an entry's release as 2026-10, or "" if it has none."""
    return _release_date(entry)[:7]


def _release_date(entry: Update) -> str:
    """Return an entry's release without its kind, so that later ones are greater."""
    match = _RELEASE.fullmatch(str(entry["release"] or ""))
    return f"{match['year']}-{match['month']}-{match['version'] or 1}" if match else ""


def newest_for_build(entries: Sequence[Update], build: object) -> Update | None:
    """Return the newest of several security updates that is for a server with that build, or None.

    Each contains its predecessors, so the newest one is enough.
    """
    for_its_cu = [entry for entry in entries if is_for_same_cu(entry, build)]
    return max(for_its_cu, key=lambda entry: build_numbers(entry["result"]["build"]), default=None)


def wrong_cu_problem(entries: Sequence[Update], build: object, cumulative: str | None) -> tuple[str, str]:
    """Return why none of the updates is for a server, and what to do. ``cumulative``: name of its cumulative update."""
    made_for = sorted({str(entry["cumulative_update"]) for entry in entries})
    if len(entries) == 1:
        names = str(entries[0]["id"])
    else:
        names = " and ".join(dict.fromkeys(str(entry["release"] or entry["id"]) for entry in entries))
    problem = f"{names} is for {' and '.join(made_for)}; the server has {cumulative or 'another one'} (build {build})."
    remedy = "Install a newer cumulative update on the server first"
    if last_for_its_cu := (entries[0].get(LAST_UPDATE_BY_CU) or {}).get(_cu_of_build(build)):
        remedy += f", or also specify the last security update for its current one: {last_for_its_cu}"
    return problem, f"{remedy}."


def last_update_by_cu(entries: Sequence[Update]) -> dict[str, str]:
    """Return the last of these security updates for each cumulative update, as in ``LAST_UPDATE_BY_CU``."""
    by_build = sorted(entries, key=lambda entry: build_numbers(entry["result"]["build"]))
    return {_cu_of_build(entry["result"]["build"]): str(entry["id"]) for entry in by_build}


def _cu_of_build(build: object) -> str:
    """Return the part of a build that identifies the cumulative update: ``15.2.1748.55`` -> ``15.2.1748``."""
    return str(build).rpartition(".")[0]


def is_newer_than_updates(entries: Sequence[Update], build: object) -> bool:
    """Return whether a server's cumulative update is newer than all that these updates are for, and has none yet.

    If the catalogue has some for it, the operator has chosen the wrong updates, and the server lacks its own.
    """
    is_newer = all(build_numbers(build)[:3] > build_numbers(entry["result"]["build"])[:3] for entry in entries)
    return is_newer and not any(_cu_of_build(build) in (entry.get(LAST_UPDATE_BY_CU) or ()) for entry in entries)


def newer_update_installed(update: Update, build: object) -> tuple[str, str] | None:
    """Return a problem if the server already has a newer security update, or None.

    A newer one is accepted if the run only checks for updates (``CHECK_ONLY``) or has chosen the newest (``OR_NEWER``).
    """
    if (
        build_numbers(build) <= build_numbers(update["result"]["build"])
        or update.get(CHECK_ONLY)
        or update.get(OR_NEWER)
    ):
        return None
    return (
        f"The server already has build {build}, which is newer than {update['id']} ({update['result']['build']}).",
        f"Remove the server from this run, or specify {NEWEST_SECURITY_UPDATE}.",
    )
