# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Security fixes that a server loses with a cumulative update (CU).

A security update is for one CU, and a new CU needs its own [V, Microsoft's "Why Exchange Server updates matter"].
Builds of two CUs cannot be compared, so the months of their releases are.
"""

from collections.abc import Sequence
from typing import NamedTuple

from ..formats.update import Update
from . import security
from .catalogue_age import REFRESH_CATALOGUE, last_patch_tuesday
from .downloads import download_advice
from .levels import has_package_path
from .missing_releases import fixes_of_cu, missing_updates, security_updates
from .patch_baseline import PatchBaseline
from .versions import build_numbers

_SPECIFY_NEWEST = f"Specify {security.NEWEST_SECURITY_UPDATE} after the cumulative update in mailops_exchange_update."
_DOWNLOAD_NEWEST = (
    f"Put the newest security update for the new cumulative update into the package folder. {_SPECIFY_NEWEST}"
)
_MonthByBuild = dict[tuple[int, ...], str]


class LostFixes(NamedTuple):
    """The fixes that a server loses or may lose, and how to keep them."""

    what: str
    remedy: str


def find_lost_fixes(before: str, after: str, baseline: PatchBaseline) -> LostFixes | None:
    """Return what a server loses if a run takes it from one build to that of another CU, or None."""
    months = _release_months(baseline)
    has_unknown_fixes = _is_newer_than_known(before, months)
    fixed_until = _fixed_until(before, months, baseline)
    kept_until = _fixed_until(after, months, baseline)
    missing = missing_updates(baseline.catalogue, after)
    missing_months = [months.get(build_numbers(entry["result"]["build"])) for entry in missing]
    lacks_own_update = any(month and month <= fixed_until for month in missing_months)
    # A month may have no package for the new CU, or none with a known build.
    has_older_fixes = bool(kept_until) and kept_until < fixed_until and not _is_newer_than_known(after, months)
    if lacks_own_update or has_older_fixes or (missing and has_unknown_fixes):
        problem = f"build {before} has fixes of a security update that build {after}, with which this run ends, lacks"
        return LostFixes(problem, _how_to_keep(missing))

    if not has_unknown_fixes:
        return None
    problem = f"build {before} has a hotfix or security update that is newer than the catalogue"
    if baseline.guide and baseline.guide.checked >= last_patch_tuesday(baseline.today):
        # Most hotfix updates are not in the Security Update Guide.
        return LostFixes(f"{problem}, and build {after} may lack its fixes", _DOWNLOAD_NEWEST)

    remedy = f"{_DOWNLOAD_NEWEST} {REFRESH_CATALOGUE}"
    if _is_newer_than_known(after, months):
        return LostFixes(f"{problem}, and build {after} may lack its fixes", remedy)
    return LostFixes(f"{problem}, and this run ends with the older fixes of build {after}", remedy)


def _how_to_keep(missing: Sequence[Update]) -> str:
    """Return how to get the newest of the security updates that the new CU lacks."""
    if not missing:
        return _DOWNLOAD_NEWEST
    return _SPECIFY_NEWEST if has_package_path(missing[-1]) else f"{download_advice(missing[-1:])} {_SPECIFY_NEWEST}"


def _fixed_until(build: str, months: _MonthByBuild, baseline: PatchBaseline) -> str:
    """Return the month of the last security update whose fixes a build is known to have, or "" if there is none."""
    included = [month for other, month in months.items() if _build_includes(build, other)]
    return max([fixes_of_cu(baseline.catalogue, build), *included])


def _release_months(baseline: PatchBaseline) -> _MonthByBuild:
    """Return build -> month for the updates whose release is known. It is empty for a hotfix update."""
    months = {build_numbers(update.build): update.month for update in baseline.guide.exchange} if baseline.guide else {}
    for entry in security_updates(baseline.catalogue):
        if entry["release"]:
            months[build_numbers(entry["result"]["build"])] = (
                "" if security.is_hotfix_update(entry) else security.release_month(entry)
            )
    return months


def _build_includes(build: str, other: tuple[int, ...]) -> bool:
    return build_numbers(build)[:3] == other[:3] and build_numbers(build) >= other


def _is_newer_than_known(build: str, months: _MonthByBuild) -> bool:
    """Return whether a build follows all releases for its CU. If there are none, those for all CUs count."""
    of_its_cu = [known for known in months if known[:3] == build_numbers(build)[:3]]
    return build_numbers(build) > max(of_its_cu or months, default=())
