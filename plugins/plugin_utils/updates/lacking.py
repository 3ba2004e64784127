# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers that will lack what was specified although all steps of a plan succeed, and the ways past that.

``apply`` fails for them at its end, for the reasons for which ``verify`` would.
"""

from collections.abc import Iterable, Mapping

from ..formats.articles import Offer
from ..formats.host import HostFacts
from ..formats.results import FollowUp
from ..formats.update import FinalLevel, Update
from ..wording.follow_up_tasks import task_for
from . import security
from .catalogue_age import REFRESH_CATALOGUE
from .empty_offer import has_searched
from .missing_releases import missing_updates, security_updates
from .offered import download_of, exchange_offers
from .patch_baseline import PatchBaseline
from .task_updates import KEY, WINDOWS_UPDATES, full_title, task_update_facts
from .verdict import REASONS, beyond_plan_reasons
from .versions import build_numbers, is_modern

_SPECIFY_MONTH = "specify one month's release in mailops_exchange_update"
_KEEP_SERVER = (
    "To keep the server as it is, exclude it with --limit. For a timer or AWX, take it out of the inventory group in"
    " mailops_exchange_hosts, by default exchange_servers."
)
_WAYS_PAST = {
    "unavailable": _KEEP_SERVER,
    "newer": f"Supply its package or a later cumulative update, or {_SPECIFY_MONTH}. {_KEEP_SERVER}",
    "offered": "Put it into your package folder, or add its KB number to mailops_exchange_windows_reject.",
    "old_catalogue": f"{REFRESH_CATALOGUE} Or {_SPECIFY_MONTH}.",
    "unclear_row": f"Or {_SPECIFY_MONTH}.",
    "no_check": "Give the update a check file in its catalogue entry, or verify without that update.",
}
"""Code of a reason -> what ends it, beyond what its text says."""


def ways_past(codes: Iterable[str]) -> str:
    """Return how to end the failure for these reasons."""
    return " ".join(_WAYS_PAST[code] for code in dict.fromkeys(codes) if code in _WAYS_PAST)


def why_lacking(facts: HostFacts, final: FinalLevel, baseline: PatchBaseline) -> str:
    """Return why a server fails after a plan, and what to do, or an empty text. ``facts``: its data before the plan."""
    if "reinstall" in facts:
        # That playbook is asked only for the update that the server has.
        return ""
    reasons = beyond_plan_reasons(_facts_after(facts, final, baseline.catalogue), baseline)
    failing = [(code, text) for code, text in reasons if REASONS[code].fails]
    return " ".join([*(text for _code, text in failing), ways_past(code for code, _text in failing)]).strip()


def why_still_lacking(facts: HostFacts) -> str:
    """Return the same for a search that has followed the last step, or an empty text."""
    if not (task_update_facts(facts, WINDOWS_UPDATES).get("after_updates") and has_searched(facts)):
        return ""
    texts = [
        f"After the last step, Windows Update still offers {full_title(offer)}: {download_of(offer, facts)}"
        for offer in exchange_offers(facts)
    ]
    return " ".join([*texts, _WAYS_PAST["offered"]]) if texts else ""


def announce_lacking(lacking: Mapping[str, str]) -> list[FollowUp]:
    """Return what a plan and ``ready`` say beforehand. ``lacking``: host -> the result of ``why_lacking``."""
    lead = "As things stand, apply will install what it can on all servers, and then fail for this one."
    return [task_for(host, f"{lead} {why}") for host, why in lacking.items()]


def _facts_after(facts: HostFacts, final: FinalLevel, catalogue: Mapping[str, Update]) -> HostFacts:
    """Return the data of a server with its new build, and with as much of Windows Update's answer as still holds."""
    before = facts["exchange"]
    build = final["build"]
    if not is_modern(before) or build == before["build"]:
        return facts

    after = facts.copy()
    after["exchange"] = {**before, "product": final["product"], "build": build}
    offers = exchange_offers(facts)
    if build_numbers(build)[:3] == build_numbers(before["build"])[:3]:
        installed = [
            entry for entry in missing_updates(catalogue, before["build"]) if security.has_update(entry, build)
        ]
        articles = {entry["kb"] for entry in installed}
        remaining = [offer for offer in offers if articles.isdisjoint(offer["kbs"])]
        if remaining and all(entry["kb"] and entry["release"] for entry in installed):
            return _without_offers(after, [offer for offer in offers if offer not in remaining])
        # An offer has no build, so an update that is newer than the collection may contain it, or not.
        is_still_proof = not remaining
    else:
        after["exchange"]["cumulative_update"] = _name_of_cu(build, catalogue)
        is_still_proof = False
    after["microsoft_update"] = is_still_proof and facts.get("microsoft_update", False)
    return _without_offers(after, offers)


def _name_of_cu(build: object, catalogue: Mapping[str, Update]) -> str | None:
    of_its_cu = (entry for entry in security_updates(catalogue) if security.is_for_same_cu(entry, build))
    return next((entry.get("cumulative_update") for entry in of_its_cu), None)


def _without_offers(facts: HostFacts, offers: list[Offer]) -> HostFacts:
    if not offers:
        return facts
    row = task_update_facts(facts, WINDOWS_UPDATES).copy()
    row["answer"] = {**row["answer"], "left_out": [offer for offer in row["answer"]["left_out"] if offer not in offers]}
    return {**facts, KEY: {**facts[KEY], WINDOWS_UPDATES: row}}
