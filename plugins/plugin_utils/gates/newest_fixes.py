# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks on security fixes that a run would miss, or take away."""

from collections.abc import Iterator
from typing import NamedTuple

from ..updates.catalogue_age import REFRESH_CATALOGUE, describe_outdated
from ..updates.downloads import download_advice
from ..updates.kinds import kind_of
from ..updates.levels import has_package_path
from ..updates.lost_fixes import find_lost_fixes
from ..updates.missing_releases import missing_updates
from ..updates.offered import unknown_updates
from ..updates.unused_packages import describe_unused, unused_packages
from ..updates.versions import build_numbers
from .model import FAILED, PASSED, WARNING, Finding, View


class MissingPackage(NamedTuple):
    """An update that a server needs, and that is not in the package folder."""

    host: str
    name: str
    """Its KB number, or else its title."""
    observed: str
    download_advice: str


def newest_update(view: View) -> Iterator[Finding]:
    """Warn if a run that asks for the newest security update may not install it."""
    baseline = view.patch_baseline
    if baseline is None or not baseline.asks_for_newest:
        return
    products = map(view.product, view.readable_hosts)
    if outdated := describe_outdated(products, baseline.catalogue_date, baseline.today):
        yield Finding("", WARNING, outdated, REFRESH_CATALOGUE)
    servers = [facts["exchange"] for facts in view.readable_hosts.values()]
    if unused := [entry for entry in unused_packages(baseline, servers) if entry["id"] in baseline.specified_keys]:
        remedy = "Check that you have downloaded the packages for your servers' versions."
        yield Finding("", WARNING, f"no server of this run can use {describe_unused(unused)}", remedy)
    for missing in missing_newest_packages(view):
        yield Finding(missing.host, WARNING, missing.observed, missing.download_advice)


def missing_newest_packages(view: View) -> Iterator[MissingPackage]:
    """Yield the security updates that a run for the newest one would leave out, because nobody has downloaded them."""
    if view.patch_baseline is None or not view.patch_baseline.asks_for_newest:
        return
    catalogue = view.patch_baseline.catalogue
    for host in filter(view.is_modern, view.readable_hosts):
        facts = view.readable_hosts[host]
        build = facts["exchange"]["build"]
        final_build = _final_build(view, host)
        missing = missing_updates(catalogue, final_build)
        newest = missing[-1] if missing else None
        # The checks package and supported report the releases of the collection's own catalogue.
        if newest and not newest["release"] and not has_package_path(newest):
            observed = f"Microsoft has published {newest['kb']}, which is not in the package folder"
            yield MissingPackage(host, str(newest["kb"]), observed, download_advice([newest]))
        # After a cumulative update, the server needs other packages than those that it is offered now.
        if build_numbers(build)[:3] == build_numbers(final_build)[:3]:
            for offer in unknown_updates(facts, missing_updates(catalogue, build)):
                yield MissingPackage(
                    host, offer.name, f"{offer.name} is not in the package folder", offer.download_advice
                )


def security_fixes(view: View) -> Iterator[Finding]:
    """Check that a cumulative update is known to keep all security fixes. One that has begun is finished."""
    if view.patch_baseline is None:
        return
    for host in view.hosts_to_update:
        if view.was_begun_earlier(host) or not any(kind_of(update).is_cumulative_update for update in view.chain(host)):
            continue
        installed_build = str(view.readable_hosts[host]["exchange"]["build"])
        loss = find_lost_fixes(installed_build, _final_build(view, host), view.patch_baseline)
        if loss is None:
            yield Finding(host, PASSED, "no security fix is known to be lost")
        else:
            override = "To go without these fixes, override this check with a reason (mailops_exchange_overrides)."
            yield Finding(host, FAILED, loss.what, f"{loss.remedy} {override}")


def _final_build(view: View, host: str) -> str:
    builds = [update["result"]["build"] for update in view.chain(host) if kind_of(update).is_shown_by_build]
    return str(max([view.readable_hosts[host]["exchange"]["build"], *builds], key=build_numbers))
