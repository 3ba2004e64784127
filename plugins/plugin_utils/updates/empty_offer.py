# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server to which Windows Update offers nothing to install, which is no proof that it is up to date.

A client of Configuration Manager is offered nothing, and neither is one of a WSUS without the approval [V,
ansible.windows#194, ansible/ansible#61381]. So the published build decides. Without one, the date of the newest
installed update does, except behind a WSUS, which may have approved an old update yesterday.
"""

from typing import NamedTuple

from ..formats.host import HostFacts
from .catalogue_age import REFRESH_CATALOGUE, last_patch_tuesday
from .patch_baseline import PatchBaseline
from .task_updates import WINDOWS_UPDATES, articles_of, left_out_offers, task_update_facts
from .windows_builds import build_shows_patch_level


class EmptyOffer(NamedTuple):
    """The description of a server to which nothing is offered: the build and the age of its Windows."""

    text: str
    doubtful: bool
    """True if neither the build nor the date shows that Windows is up to date."""


def has_searched(facts: HostFacts) -> bool:
    """Return whether Windows Update has answered in this run."""
    answer = task_update_facts(facts, WINDOWS_UPDATES).get("answer")
    return bool(answer and not answer.get("problem"))


def empty_offer(facts: HostFacts, baseline: PatchBaseline) -> EmptyOffer | None:
    """Describe a server to which nothing is offered. Return None without a search, or if it has found updates."""
    row = task_update_facts(facts, WINDOWS_UPDATES)
    exchange = facts["exchange"]
    if not has_searched(facts) or articles_of(row):
        return None

    updated_on = exchange.get("windows_updated")
    tuesday = str(last_patch_tuesday(baseline.today))
    build = exchange.get("windows_build") or exchange["os"].get("build")
    nothing_offered = (
        "Windows Update offers nothing that is selected." if left_out_offers(row) else "Windows Update offers nothing."
    )
    if build_shows_patch_level(exchange, baseline):
        return EmptyOffer(f"{nothing_offered} Windows has build {build}.", doubtful=False)
    if updated_on and updated_on >= tuesday:
        text = f"{nothing_offered} Windows has build {build}, and was last updated on {updated_on}."
        if facts.get("wsus"):
            return EmptyOffer(f"{text} Its WSUS may lack the newest updates. {REFRESH_CATALOGUE}", doubtful=True)
        return EmptyOffer(text, doubtful=False)

    age = "shows no date of an installed update"
    if updated_on:
        age = f"was last updated on {updated_on}, before the Patch Tuesday of {tuesday}"
    advice = "Check the approvals in WSUS or Configuration Manager."
    return EmptyOffer(
        f"{nothing_offered} That is no proof: Windows has build {build}, and {age}. {advice}", doubtful=True
    )
