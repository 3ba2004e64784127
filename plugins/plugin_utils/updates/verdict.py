# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The one verdict on a server: patched, missing something, or not known.

The terminal, the pages, the metrics, the change record and the exit code of ``verify`` all come from ``judge``.
"""

from collections.abc import Iterator, Sequence
from typing import Final, NamedTuple

from ..formats.host import Exchange, HostFacts
from ..formats.update import Update
from ..formats.verdict import Reason, Verdict
from . import levels, security, windows_notices
from .broken_updates import (
    describe_broken_hotfix,
    describe_broken_update,
    describe_failed_setup,
    describe_unconfirmed_setup,
    describe_unseen_failures,
)
from .catalogue_age import missed_patch_tuesday
from .chain import find_needs
from .empty_offer import empty_offer, has_searched
from .harmful import describe_harm
from .kinds import kind_of
from .missing_releases import (
    describe_earlier_release,
    has_fixes_of,
    missing_releases,
    outdated_cumulative_update,
    release_name,
)
from .offered import download_of, exchange_offers
from .paid_updates import no_contract_reason
from .patch_baseline import PatchBaseline
from .problems import Problems, why_not_read
from .saved_progress import SETUP_AT_WORK, facts_with_stopped_services, saved_progress
from .server_state import describe_disabled
from .serviced import SERVICED_CUS, count_later_cus, describe_left_out_cu, is_surely_serviced
from .task_updates import WINDOWS_UPDATES, article_names, articles_of, full_title, left_out_offers, task_update_facts
from .unclear_rows import describe_unclear_exchange, describe_unclear_windows
from .windows_builds import describe_old_windows

PATCHED = "patched"
MISSING = "missing"
NOT_KNOWN = "not_known"
VERDICT_NAMES: Final = {MISSING: "missing something", NOT_KNOWN: "not known", PATCHED: "patched"}
"""Each verdict as people read it. The first one that a server's reasons have is its verdict."""


class Effect(NamedTuple):
    """The verdict to which a reason leads, and whether ``verify`` fails because of it."""

    verdict: str
    fails: bool


REASONS: Final = {
    "unfinished": Effect(MISSING, fails=True),
    "disabled": Effect(MISSING, fails=True),
    "specified": Effect(MISSING, fails=True),
    "restart": Effect(MISSING, fails=True),
    "offered": Effect(MISSING, fails=True),
    "newer": Effect(MISSING, fails=True),
    "category": Effect(MISSING, fails=True),
    "unavailable": Effect(MISSING, fails=True),
    "unread": Effect(NOT_KNOWN, fails=True),
    "unchecked": Effect(NOT_KNOWN, fails=True),
    "no_check": Effect(NOT_KNOWN, fails=True),
    "empty_offer": Effect(NOT_KNOWN, fails=False),
    "old_windows": Effect(NOT_KNOWN, fails=False),
    "harmful": Effect(NOT_KNOWN, fails=False),
    "old_catalogue": Effect(NOT_KNOWN, fails=True),
    "old_cu": Effect(NOT_KNOWN, fails=False),
    "unclear_row": Effect(NOT_KNOWN, fails=True),
}
"""Code of a reason -> its effect. docs/reference/verdicts.md explains each.

A reason fails if it concerns what was specified. ``windows-updates`` means what the site's update source offers, so a
doubt about that source only warns.
"""
_Reasons = Iterator[tuple[str, str]]


def judge(facts: HostFacts | None, baseline: PatchBaseline, failures: Sequence[Reason] = ()) -> Verdict:
    """Return the verdict on a server. ``facts``: its data. ``failures``: what other checks have against it."""
    if facts and is_read(facts):
        findings = [
            *_earlier_run_reasons(facts),
            *_disabled_reasons(facts),
            *_specified_update_reasons(facts, baseline),
            *beyond_plan_reasons(facts, baseline),
        ]
    else:
        findings = [("unread", _why_unread(facts))]
    reasons = [*(Reason(code=code, text=text) for code, text in findings), *failures]
    effects = [REASONS[reason["code"]] for reason in reasons]
    verdicts = {effect.verdict for effect in effects}
    worst_verdict = next((verdict for verdict in VERDICT_NAMES if verdict in verdicts), PATCHED)
    return {"verdict": worst_verdict, "fails": any(effect.fails for effect in effects), "reasons": reasons}


def beyond_plan_reasons(facts: HostFacts, baseline: PatchBaseline) -> list[tuple[str, str]]:
    """Return code and text of the reasons that no step of a plan would remove."""
    return [*_exchange_reasons(facts, baseline), *_windows_reasons(facts, baseline)]


def is_read(facts: HostFacts) -> bool:
    """Return whether a server was read, and has Exchange."""
    return not facts.get("unreachable") and "exchange" in facts and bool(facts["exchange"].get("installed"))


def needed_updates(facts: HostFacts, baseline: PatchBaseline, problems: Problems | None = None) -> list[Update]:
    """Return the specified updates that the planner would install on a server. Add its obstacles to ``problems``."""
    needs = find_needs("", facts, baseline.updates, problems or Problems()) if baseline.specified_keys else None
    return [baseline.updates.by_id[key] for key in needs.chain] if needs else []


def asked_microsoft(facts: HostFacts) -> bool:
    """Return whether a source has answered that has Exchange's updates for sure. A WSUS may lack the approval."""
    return has_searched(facts) and bool(facts.get("microsoft_update"))


def silence_is_proof(facts: HostFacts, baseline: PatchBaseline) -> bool:
    """Return whether a server would have been offered a security update that the catalogue lacks."""
    return asked_microsoft(facts) and is_surely_serviced(facts["exchange"], baseline)


def windows_doubts(facts: HostFacts, baseline: PatchBaseline) -> _Reasons:
    """Yield why Windows may be outdated, although nothing is left to install, and no restart is pending for it."""
    if facts.get("windows_restart"):
        return
    offer = empty_offer(facts, baseline)
    if offer and offer.doubtful and _asks_windows_update(baseline):
        yield "empty_offer", offer.text
    old_windows = describe_old_windows(facts["exchange"], baseline)
    unclear = describe_unclear_windows(facts["exchange"], baseline)
    # A site's own patch tool stands for its Windows updates.
    asks_for_windows = not baseline.specified_keys or any(
        kind_of(entry).installs_by_tasks for entry in baseline.updates.specified
    )
    if (
        (old_windows or unclear)
        and asks_for_windows
        and not any(kind_of(entry).installs_by_tasks for entry in needed_updates(facts, baseline))
    ):
        yield "old_windows", old_windows or str(unclear)


def _asks_windows_update(baseline: PatchBaseline) -> bool:
    return not baseline.specified_keys or WINDOWS_UPDATES in baseline.specified_keys


def _why_unread(facts: HostFacts | None) -> str:
    if facts and (running_setup := facts.get(SETUP_AT_WORK)):
        return f"{running_setup['words'][:1].upper()}{running_setup['words'][1:]}"
    if facts and facts.get("exchange") and not facts.get("unreachable"):
        return "Exchange is not installed."
    return f"It could not be read: {why_not_read(facts)[0].rstrip('.')}."


def _earlier_run_reasons(facts: HostFacts) -> _Reasons:
    """Yield what an interrupted run has left."""
    progress = saved_progress(facts)
    if facts["exchange"].get("unfinished_setup"):
        yield "unfinished", "Exchange Setup has broken off on it."
    if facts["exchange"].get("failed_setup"):
        yield "unfinished", " ".join(describe_failed_setup(facts["exchange"]))
    for key, file in facts["exchange"].get("broken_hotfixes", {}).items():
        # One that is specified counts as missing.
        if key not in facts["installations"]:
            yield "unfinished", " ".join(describe_broken_hotfix(key, file))
    for setup in facts["exchange"].get("unconfirmed_setups", ()):
        yield "unfinished", " ".join(describe_unconfirmed_setup(setup))
    for text in describe_unseen_failures(facts):
        yield "unfinished", text
    for broken in facts.get("broken_updates", ()):
        yield "unfinished", " ".join(describe_broken_update(broken))
    if progress.in_maintenance:
        yield "unfinished", "Its maintenance mode has not ended."
    if any(part.get("optimizer") for part in facts_with_stopped_services(facts)):
        yield "unfinished", "The Performance Optimizer has not finished since its service pack."
    for part in facts_with_stopped_services(facts):
        if saved := part.get("note"):
            all_run = set(saved) <= set(part.get("running") or ())
            yield "unfinished", "A run has not finished on it." if all_run else "A run has left services stopped."


def _disabled_reasons(facts: HostFacts) -> _Reasons:
    """Yield that Exchange is switched off, whatever its build is."""
    if text := describe_disabled(facts):
        yield "disabled", text


def _specified_update_reasons(facts: HostFacts, baseline: PatchBaseline) -> _Reasons:
    """Yield the specified updates that a server needs, and those for which that is unknown."""
    problems = Problems()
    needed = needed_updates(facts, baseline, problems)
    if facts.get("windows_restart"):
        yield "restart", "A restart is pending, without which its Windows updates are not in effect."
        needed = [entry for entry in needed if not kind_of(entry).only_restarts]

    for entry in needed:
        articles = article_names(articles_of(task_update_facts(facts, entry["id"]))) or list(
            filter(None, [entry["kb"]])
        )
        article_list = f": {', '.join(articles)}" if articles else ""
        yield "specified", f"It needs {release_name(entry)}{article_list}."

    already_reported = [describe_broken_update(broken)[0] for broken in facts.get("broken_updates", ())]
    if facts["exchange"].get("failed_setup"):
        already_reported.append(describe_failed_setup(facts["exchange"])[0])
    yield from (("unchecked", problem["what"]) for problem in problems.found if problem["what"] not in already_reported)

    level = baseline.updates.level_of(facts["exchange"])
    for entry in baseline.updates.for_product(str(facts["exchange"]["product"])):
        row = task_update_facts(facts, entry["id"])
        has_no_answer = kind_of(entry).installs_by_tasks and entry not in needed and not row.get("answer")
        if has_no_answer and levels.applies(entry, facts["exchange"]) and not levels.has_update(entry, level):
            why = "its check has not answered in this run" if entry["check"] else "it has no check"
            yield "no_check", f"It is unknown whether the server needs {entry['id']}: {why}."


def _exchange_reasons(facts: HostFacts, baseline: PatchBaseline) -> _Reasons:
    """Yield the updates of Exchange that were asked for, but that no run would install."""
    exchange = facts["exchange"]
    product = str(exchange["product"])
    for entry in baseline.updates.for_product(product):
        if text := describe_earlier_release(entry, exchange):
            yield "unavailable", text
    if not baseline.asks_for_newest:
        if text := _why_unavailable(exchange, baseline):
            yield "unavailable", text
        return

    needed = needed_updates(facts, baseline)
    articles_with_package = {entry["kb"] for entry in needed if levels.has_package_path(entry)}
    for offer in exchange_offers(facts):
        if articles_with_package.isdisjoint(offer["kbs"]):
            yield "offered", f"Windows Update offers {full_title(offer)}: {download_of(offer, facts)}"

    missing = missing_releases(baseline.catalogue, exchange)
    outdated_cu = outdated_cumulative_update(baseline.catalogue, exchange)
    if outdated_cu:
        yield "newer", outdated_cu
    elif missing and missing[-1]["id"] not in [entry["id"] for entry in needed]:
        article = f": {missing[-1]['kb']}" if missing[-1]["kb"] else ""
        yield "newer", f"It lacks {release_name(missing[-1])}{article}."

    if not outdated_cu and (left_out := describe_left_out_cu(exchange, baseline)):
        # One month's fixes may not concern a cumulative update that is still serviced.
        is_retired = count_later_cus(exchange, baseline) >= SERVICED_CUS
        yield "newer" if is_retired else "old_cu", left_out

    if (unclear := describe_unclear_exchange(exchange, baseline)) and not silence_is_proof(facts, baseline):
        yield "unclear_row", unclear
    tuesday = missed_patch_tuesday(product, baseline.catalogue_date, baseline.today)
    if tuesday and not silence_is_proof(facts, baseline):
        why = "Microsoft Update was not asked for updates of this build of Exchange"
        if asked_microsoft(facts):
            why = "Microsoft Update is no proof: the server's cumulative update may no longer get security updates"
        yield "old_catalogue", f"The catalogue does not know the Patch Tuesday of {tuesday}, and {why}."


def _why_unavailable(exchange: Exchange, baseline: PatchBaseline) -> str | None:
    """Return why a server cannot get the specified security update of its product, which it lacks."""
    product = str(exchange["product"])
    build = exchange["build"]
    specified = [entry for entry in baseline.updates.for_product(product) if kind_of(entry).is_security_update]
    if no_contract_reason(specified, product, build):
        return "The specified update needs a paid contract, and its package is missing."
    if security.newest_for_build(specified, build):
        return None
    lacking = [entry for entry in specified if not has_fixes_of(entry, build, baseline.catalogue)]
    if not lacking:
        return None
    outdated_cu = outdated_cumulative_update(baseline.catalogue, exchange)
    return (
        outdated_cu or f"It lacks {release_name(lacking[-1])}, and no package for its cumulative update is specified."
    )


def _windows_reasons(facts: HostFacts, baseline: PatchBaseline) -> _Reasons:
    """Yield why a server may lack Windows updates, although there are none to install."""
    is_asked = _asks_windows_update(baseline)
    if is_asked and (
        doubt := windows_notices.doubtful_offers_problem(left_out_offers(task_update_facts(facts, WINDOWS_UPDATES)))
    ):
        yield "category", " ".join(doubt)
    yield from windows_doubts(facts, baseline)
    if is_asked and empty_offer(facts, baseline):
        # The source does not offer the repair, so it is not up to date itself.
        yield from (("harmful", text) for text in describe_harm(baseline.harms, facts, only_windows=True))
