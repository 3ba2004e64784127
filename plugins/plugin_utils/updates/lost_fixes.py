# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Security fixes that a server loses with a cumulative update (CU).

A security update is for one CU, and a new CU needs its own [V, Microsoft's "Why Exchange Server updates matter"].
Builds of two CUs cannot be compared, so the months of their releases are.
"""

from __future__ import annotations

from typing import NamedTuple

from . import security
from .catalogue_age import REFRESH, last_patch_tuesday
from .downloads import to_download
from .levels import package_given
from .missing_releases import missing_updates, security_updates
from .question import Question
from .security import parts

_ADD_IT = f"Specify {security.NEWEST} after the cumulative update in mailops_exchange_update."
_GET_IT = f"Put the newest security update for the new cumulative update into the package folder. {_ADD_IT}"
_Months = dict[tuple[int, ...], str]


class Loss(NamedTuple):
    """The fixes that a server loses, and how to keep them."""

    what: str
    remedy: str
    is_expected: bool
    """False if the two builds just cannot be compared."""


def find_loss(before: str, after: str, question: Question) -> Loss | None:
    """Return what a server loses if a run takes it from one build to that of another CU, or None."""
    months = _months(question)
    has_unknown_fixes = _is_newer_than_known(before, months)
    fixed_until = max((month for build, month in months.items() if _contains(before, build)), default="")
    missing = missing_updates(question.catalogue, after)
    missing_months = [months.get(parts(entry["result"]["build"])) for entry in missing]
    if missing and (has_unknown_fixes or any(month and month <= fixed_until for month in missing_months)):
        what = f"build {before} has fixes of a security update that build {after}, with which this run ends, lacks"
        remedy = _ADD_IT if package_given(missing[-1]) else f"{to_download(missing[-1:])} {_ADD_IT}"
        return Loss(what, remedy, is_expected=True)
    if not has_unknown_fixes:
        return None
    what = f"build {before} has a hotfix or security update that is newer than the catalogue"
    if question.guide and question.guide.checked >= last_patch_tuesday(question.today):
        # Most hotfix updates are not in the Security Update Guide.
        return Loss(f"{what}, and build {after} may lack its fixes", _GET_IT, is_expected=False)
    remedy = f"{_GET_IT} {REFRESH}"
    if _is_newer_than_known(after, months):
        return Loss(f"{what}, and build {after} may lack its fixes", remedy, is_expected=False)
    return Loss(f"{what}, and this run ends with the older fixes of build {after}", remedy, is_expected=True)


def _months(question: Question) -> _Months:
    """Return build -> month for the updates whose release is known. It is empty for a hotfix update."""
    months = {parts(update.build): update.month for update in question.guide.exchange} if question.guide else {}
    for entry in security_updates(question.catalogue):
        if entry["release"]:
            months[parts(entry["result"]["build"])] = "" if security.is_hotfix_update(entry) else security.month(entry)
    return months


def _contains(build: str, other: tuple[int, ...]) -> bool:
    return parts(build)[:3] == other[:3] and parts(build) >= other


def _is_newer_than_known(build: str, months: _Months) -> bool:
    """Return whether a build follows all releases for its CU. If there are none, those for all CUs count."""
    of_its_cu = [known for known in months if known[:3] == parts(build)[:3]]
    return parts(build) > max(of_its_cu or months, default=())
