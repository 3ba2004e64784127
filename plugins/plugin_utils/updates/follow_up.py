# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The follow-up tasks of the updates in a plan, and newer updates. No digest covers them."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any

from ..formats.host import Exchange, HostFacts
from ..formats.update import FinalLevel, Update
from . import security
from .catalogue_age import age_warning, missed_patch_tuesday
from .harmful import describe_harm
from .kinds import kind_of
from .lost_fixes import find_loss
from .missing_releases import missing_updates, newer_updates
from .offered import unknown_updates
from .question import Question
from .serviced import describe_left_out_cu
from .task_updates import names
from .verdict import windows_doubts

Entries = Mapping[str, Update]
# V: each of Microsoft's posts on a security update advises it.
HEALTH_CHECKER = "Run Microsoft's HealthChecker.ps1 (https://aka.ms/ExchangeHealthChecker) to see what else is needed."


def follow_up_tasks(exchange: Exchange, keys: Sequence[str], catalogue: Entries) -> list[str]:
    """Return what an administrator has to do after these updates of a server. ``exchange``: its data before them."""
    entries = [catalogue[key] for key in keys]
    builds = [entry["result"]["build"] for entry in entries if kind_of(entry).by_build]
    # A security update contains the earlier ones that the server has left out.
    skipped = [entry for build in builds for entry in _between(catalogue, exchange["build"], build)]
    texts = dict.fromkeys(filter(None, (entry["afterwards"] for entry in (*skipped, *entries))))
    return [*texts, *([HEALTH_CHECKER] if builds and exchange["role"] != "tools" else [])]


def _between(catalogue: Entries, before: object, after: object) -> Iterator[Update]:
    """Yield the security updates that come with a new build. The server may have had a release for its former CU."""
    known = [entry for entry in catalogue.values() if kind_of(entry).one_of_many]
    had = {entry["release"] or entry["id"] for entry in known if security.has_update(entry, before)}
    for entry in known:
        if security.has_update(entry, after) and (entry["release"] or entry["id"]) not in had:
            yield entry


def still_lacking(
    final: Mapping[str, FinalLevel], catalogue: Entries, facts: Mapping[str, HostFacts] | None = None
) -> tuple[dict[str, list[str]], list[str]]:
    """Return host -> the security updates that it lacks after a plan, and notices about them.

    ``final``: ``product`` and ``build`` of each host after the plan. ``facts``: their data before it.
    """
    lacks: dict[str, list[str]] = {}
    hosts: dict[str, list[str]] = {}
    for name, level in sorted(final.items()):
        releases, how = newer_updates(catalogue, str(level["product"]), level["build"])
        if releases:
            lacks[name] = releases
            hosts.setdefault(f"there is a newer update: {releases[-1]}. {how}", []).append(name)
        data = (facts or {}).get(name)
        # After a cumulative update, the server needs other packages than those that it is offered now.
        if data and security.parts(build := data["exchange"]["build"])[:3] == security.parts(level["build"])[:3]:
            for each in unknown_updates(data, missing_updates(catalogue, build)):
                lacks.setdefault(name, []).append(each.name)
                hosts.setdefault(each.to_get, []).append(name)
    return lacks, [f"{', '.join(some)}: {text}" for text, some in hosts.items()]


def unproven_servers(
    hosts: Mapping[str, HostFacts], updated: Collection[str], question: Question
) -> dict[str, list[str]]:
    """Return host -> what a plan does not mend there: a Windows that may be outdated, and harmful updates.

    ``updated``: the hosts that the plan updates. They may get the repair, so only the preflight checks warn of these.
    """
    texts = {}
    for name, facts in sorted(hosts.items()):
        if "exchange" in facts:
            texts[name] = [text for _code, text in windows_doubts(facts, question)]
            texts[name] += [] if name in updated else describe_harm(question.harms, facts)
    return {name: some for name, some in texts.items() if some}


def exchange_doubts(exchange: Exchange, final: FinalLevel, question: Question) -> list[str]:
    """Return why a server may lack security fixes of Exchange after a plan. ``exchange``: its data before it."""
    after: Exchange = {**exchange, "product": final["product"], "build": final["build"]}
    doubts = _catalogue_doubts(after, question)
    changes_cu = security.parts(exchange["build"])[:3] != security.parts(after["build"])[:3]
    if changes_cu and (loss := find_loss(str(exchange["build"]), str(after["build"]), question)):
        doubts.insert(0, f"{loss.what}. {loss.remedy}")
    return doubts


def _catalogue_doubts(exchange: Exchange, question: Question) -> list[str]:
    """Return why the newest update in the catalogue may not be enough for a server, if a run asks for the newest."""
    if not question.newest:
        return []
    doubts = []
    product = str(exchange["product"])
    if tuesday := missed_patch_tuesday(product, question.checked, question.today):
        doubts.append(age_warning(product, question.checked, tuesday))
    if left_out := describe_left_out_cu(exchange, question):
        doubts.append(left_out)
    return doubts


def unapproved_articles(approved: Mapping[str, Any], plan: Mapping[str, Any]) -> list[str]:
    """Return, for each server, the KB articles of a plan that the approved one has not listed."""
    then, now = (
        {(step["host"], step["object"]): names(step["articles"]) for step in each["steps"] if "articles" in step}
        for each in (approved, plan)
    )
    new = {where: [name for name in articles if name not in then.get(where, ())] for where, articles in now.items()}
    return [
        f"{host}: {key} now includes {', '.join(articles)}, which the approved plan did not list."
        for (host, key), articles in new.items()
        if articles
    ]
