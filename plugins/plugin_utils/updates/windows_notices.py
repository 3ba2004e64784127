# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The notices on Windows updates that a server does not get, and on restarts that do not help."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from typing import Final

from ..formats.articles import Offer
from ..formats.host import HostFacts
from ..formats.results import FollowUp
from ..wording.follow_up_tasks import as_tasks, task_for
from .task_updates import KEY, WINDOWS_UPDATES, full_title, left_out_offers, task_update_facts
from .windows_offers import ACCEPT_SETTING, CATEGORIES_SETTING, DOUBTFUL_REASONS, REJECT_SETTING, why_left_out

SURVIVED_RESTART: Final = "survived_restart"
"""Key of the data of a server with the reasons for a pending restart that its last restart has not removed."""
Hosts = Mapping[str, HostFacts]


def describe_left_out(offer: Offer) -> str:
    """Return the sentence for an update that is offered and not installed."""
    return f"{full_title(offer)} is left out: {why_left_out(offer)}."


def doubtful_offers_problem(offers: Iterable[Offer]) -> tuple[str, str] | None:
    """Return the updates that may have been left out by mistake, and what to do, or None."""
    doubtful = [describe_left_out(offer) for offer in offers if offer["reason"] in DOUBTFUL_REASONS]
    remedy = (
        f"Write {CATEGORIES_SETTING} as the server names the categories, or add unwanted updates to {REJECT_SETTING}."
    )
    return (" ".join(doubtful), remedy) if doubtful else None


def still_pending_problem(reasons: Sequence[str]) -> tuple[str, str]:
    """Return that a restart has not removed these reasons for a pending one, and what to do."""
    return (
        f"a restart is still pending after the last one ({', '.join(reasons)})",
        "The run does not restart the server again for that. Find and repair the program that asks for it.",
    )


def declined_packages(facts: HostFacts) -> list[str]:
    """Return a sentence for each package that Windows has declined on a server."""
    return [
        f"Windows has declined {key} as not applicable (0x80240017). It is not installed: a later update replaces it, "
        "or a prerequisite is missing."
        for key, installation in sorted(facts["installations"].items())
        if installation.get("superseded")
    ]


def notices(hosts: Hosts, planned: Collection[tuple[str, str]] = ()) -> list[str]:
    """Return the notices of a plan on the updates that are left out on purpose.

    ``planned``: each host and KB article that the plan installs from a package.
    """
    hosts_by_text: dict[str, list[str]] = {}
    for name, facts in sorted(hosts.items()):
        for offer in left_out_offers(task_update_facts(facts, WINDOWS_UPDATES)):
            is_planned = any((name, kb) in planned for kb in offer["kbs"])
            if offer["reason"] not in DOUBTFUL_REASONS and not is_planned:
                hosts_by_text.setdefault(describe_left_out(offer), []).append(name)
    return [f"{', '.join(names)}: {text}" for text, names in hosts_by_text.items()]


def follow_up_tasks(hosts: Hosts) -> Iterator[FollowUp]:
    """Yield what an operator has to look into, whatever the run installs."""
    yield from as_tasks(_unmatched_entries(hosts))
    for name, facts in sorted(hosts.items()):
        texts = declined_packages(facts)
        if doubt := doubtful_offers_problem(left_out_offers(task_update_facts(facts, WINDOWS_UPDATES))):
            texts.append(" ".join(doubt))
        if facts.get(SURVIVED_RESTART):
            texts.append(". ".join(still_pending_problem(facts[SURVIVED_RESTART])))
        texts += [
            f"Run mailops.exchange.verify later. The check of {key} has failed, so an earlier run's result counts: "
            f"{row['not_checked']}"
            for key, row in (facts.get(KEY) or {}).items()
            if row.get("not_checked")
        ]
        yield from (task_for(name, text) for text in texts)


def _unmatched_entries(hosts: Hosts) -> Iterator[str]:
    """Yield the entries of the settings that match nothing on any server, if all were searched."""
    rows = [row for facts in hosts.values() if (row := task_update_facts(facts, WINDOWS_UPDATES))]
    if not rows:
        return
    unmatched_by_host = [set(map(tuple, (row.get("answer") or {}).get("unmatched") or ())) for row in rows]
    installed = {kb for facts in hosts.values() if "exchange" in facts for kb in facts["exchange"]["hotfixes"]}
    for setting, text in sorted(set.intersection(*unmatched_by_host)):
        if setting != ACCEPT_SETTING or text not in installed:
            yield f"Check {setting}: {text!r} matches no update that Windows Update offers."
