# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight checks on security fixes that a run would miss, or take away."""

from __future__ import annotations

from collections.abc import Iterator

from ..updates.catalogue_age import REFRESH, describe_outdated
from ..updates.downloads import to_download
from ..updates.kinds import kind_of
from ..updates.levels import package_given
from ..updates.lost_fixes import find_loss
from ..updates.missing_releases import missing_updates
from ..updates.security import parts
from ..updates.unused_packages import describe_unused, unused_packages
from .model import FAILED, PASSED, WARNING, Finding, View


def newest_update(view: View) -> Iterator[Finding]:
    """Warn if a run that asks for the newest security update may not install it."""
    question = view.question
    if question is None or not question.newest:
        return
    products = map(view.product, view.readable_hosts)
    if outdated := describe_outdated(products, question.checked, question.today):
        yield Finding("", WARNING, outdated, REFRESH)
    servers = [facts["exchange"] for facts in view.readable_hosts.values()]
    if unused := [entry for entry in unused_packages(question, servers) if entry["id"] in question.keys]:
        remedy = "Check that you have downloaded the packages for your servers' versions."
        yield Finding("", WARNING, f"no server of this run can use {describe_unused(unused)}", remedy)
    for host in filter(view.is_modern, view.readable_hosts):
        for last in missing_updates(question.catalogue, _final_build(view, host))[-1:]:
            # The checks package and supported report the releases of the collection's own catalogue.
            if not last["release"] and not package_given(last):
                what = f"Microsoft has published {last['kb']}, which is not in the package folder"
                yield Finding(host, WARNING, what, to_download([last]))


def security_fixes(view: View) -> Iterator[Finding]:
    """Check that a cumulative update takes no security fixes away. A server whose update has begun is finished."""
    if view.question is None:
        return
    for host in view.open:
        if view.under_way(host) or not any(kind_of(update).whole for update in view.chain(host)):
            continue
        before = str(view.readable_hosts[host]["exchange"]["build"])
        loss = find_loss(before, _final_build(view, host), view.question)
        if loss is None:
            yield Finding(host, PASSED, "no security fix is known to be lost")
        elif loss.is_expected:
            override = "To go without these fixes, override this check with a reason (mailops_exchange_overrides)."
            yield Finding(host, FAILED, loss.what, f"{loss.remedy} {override}")
        else:
            yield Finding(host, WARNING, loss.what, loss.remedy)


def _final_build(view: View, host: str) -> str:
    builds = [update["result"]["build"] for update in view.chain(host) if kind_of(update).by_build]
    return str(max([view.readable_hosts[host]["exchange"]["build"], *builds], key=parts))
