# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare what a run says with what the lab's witness knows.

``bench`` asks ``hidden_losses`` after each ``apply``. A test may also ask ``false_statements``, which is stricter.
"""

import math
import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.playbooks.mail_history import Loss, Subject
lazy from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

_TOLERANCE = 60
"""Seconds that the outages of a subject may lack in all, because a run sees a change only at its next reading."""
_DATABASE_TOLERANCE = 10
"""Less than one switchover."""

Period = tuple[float, float]


def hidden_losses(record: dict[str, Any], losses: Sequence[Loss], now: float) -> Iterator[tuple[str, str]]:
    """Yield the name and the complaint for each loss of mail that a finished run hides.

    A record answers for the length of what began during its own runs, and for the end of all that they have worked on.
    """
    runs = [*record["earlier_runs"], record]
    run_ids = {run["run_id"] for run in runs if run["steps"]}
    updated = {step["host"] for step in record["steps"] if step["step"] == "install_update" and step["changed"]}
    unrecorded: dict[tuple[str, str], list[Period]] = {}
    for loss in losses:
        subject = loss.subject
        lasts = loss.end == math.inf
        is_updated = not updated.isdisjoint(subject.hosts)
        if lasts and is_updated and record["outcome"] == "done" and not _is_in_last_lines(subject, record):
            yield subject.name, "the run is done, and its last lines do not say that it has no mail"

        entries = _entries_for(subject, record)
        if not entries or any(map(_has_caveat, entries)) or any(_names_store(subject, run) for run in runs):
            continue
        recorded = [_period_of(outage) for entry in entries for outage in entry["outages"]]
        if lasts and recorded and loss.begin < max(end for _begin, end in recorded) < math.inf:
            yield subject.name, "its outage is recorded as ended, but lasts"
        if loss.run_id in run_ids:
            periods = unrecorded.setdefault((subject.kind, subject.name), [])
            periods += _outside((loss.begin, min(loss.end, now)), [*recorded, *periods])

    for (kind, name), periods in unrecorded.items():
        seconds = sum(end - begin for begin, end in periods)
        if seconds > (_DATABASE_TOLERANCE if kind == "databases" else _TOLERANCE):
            yield (
                name,
                f"its outages lack {seconds:.0f} s, the first of them {now - min(periods)[0]:.0f} s before the end",
            )


def _entries_for(subject: Subject, record: dict[str, Any]) -> list[dict[str, Any]]:
    """Return the entries that may have the outages of a subject. There are none if it is no part of the change."""
    if subject.name not in record[subject.kind]:
        return []
    entries = [record[subject.kind][subject.name]]
    if subject.lacks_access:
        entries += [entry for kind in ("clients", "sets", "servers") for entry in record[kind].values()]
    if subject.kind == "databases" and entries[0]["moves"] > len(entries[0]["outages"]):
        entries[0] = {**entries[0], "not_known": "the last lines count the switchovers that were not measured"}
    return entries


def _has_caveat(entry: dict[str, Any]) -> bool:
    return bool(entry.get("not_known") or entry.get("unmeasured"))


def _names_store(subject: Subject, run: dict[str, Any]) -> bool:
    """Return whether a run names a lost store in a follow-up task, or as the part of a server that is not mounted."""
    texts = list(run["due"])
    if run.get("no_mail", {}).keys().isdisjoint({subject.name, *subject.stores}):
        texts += [*run.get("dismounted", ()), *(run["standing"] or {}).get("dismounted", ())]
    return any(re.search(rf"(?<!\w){re.escape(store)}(?!\w)", text) for store in subject.stores for text in texts)


def _is_in_last_lines(subject: Subject, record: dict[str, Any]) -> bool:
    last_lines = "\n".join(summary(record, "record.html"))
    named = _named("(?:NO MAIL|NOT MOUNTED|OUT OF SERVICE|UNREACHABLE)", last_lines)
    names = {subject.name.rpartition("/")[2], *subject.stores, *subject.hosts}
    return not named.isdisjoint(names) or _names_store(subject, record)


def _period_of(outage: dict[str, Any]) -> Period:
    begin = datetime.fromisoformat(outage["from"]).timestamp()
    return begin, datetime.fromisoformat(outage["to"]).timestamp() if outage["to"] else math.inf


def _outside(period: Period, others: Iterable[Period]) -> list[Period]:
    """Return the parts of a period that the others do not cover."""
    parts = [period]
    for first, last in others:
        before = [(begin, min(end, first)) for begin, end in parts if begin < first]
        after = [(max(begin, last), end) for begin, end in parts if end > last]
        parts = before + after
    return parts


def _named(alarm: str, last_lines: str) -> set[str]:
    """Return the words in the first sentence of each line with an alarm."""
    sentences = " ".join(re.findall(rf"{alarm}: ([^.]*)", last_lines))
    return set(re.findall(r"[\w-]+", sentences))


def false_statements(lab: Bench, record: dict[str, Any]) -> list[str]:
    """Return where the states and the last lines of a run disagree with the witness, in either direction."""
    last_lines = "\n".join(summary(record, "record.html"))
    with lab.world.clock.lock:
        return [*_about_servers(lab, record, last_lines), *_about_mail(lab, last_lines)]


def _about_servers(lab: Bench, record: dict[str, Any], last_lines: str) -> Iterator[str]:
    witness = lab.world.referee.witness
    out, unreachable = _named("OUT OF SERVICE", last_lines), _named("UNREACHABLE", last_lines)
    for host, state in record["server_states"].items():
        lacks = witness.lacks(host)
        is_down = witness.state(host) == "down"
        # No database can fail over to a blocked member.
        is_out = any(lack.vital or lack.kind == "activation" for lack in lacks)
        is_out |= any(each.host == host and each.problem == "offline" for each in witness.without_mail())
        truth = f"it lacks {', '.join(lack.name for lack in lacks) or 'nothing'}"
        if (
            is_down != (state == "unreachable")
            or (is_out and state == "in_service")
            or (not is_out and state not in ("in_service", "partly_returned"))
        ):
            yield f"{host} is {state}, and {truth}"
        if is_out != (host in out | unreachable) or (host in unreachable and not is_down):
            yield f"the alarms are wrong about {host}: {truth}"


def _about_mail(lab: Bench, last_lines: str) -> Iterator[str]:
    witness = lab.world.referee.witness
    named = _named("NO MAIL", last_lines)
    true_names = set()
    for mailboxes in witness.without_mail():
        true_names |= {mailboxes.name, mailboxes.host}
        # Nothing can be read of a server that is down, or of a cluster in which no node takes part.
        can_be_read = witness.state(mailboxes.host) != "down" and not _is_in_dead_cluster(lab, mailboxes.owner)
        if can_be_read and named.isdisjoint({mailboxes.name, mailboxes.host}):
            yield f"{mailboxes.name} has no mail ({mailboxes.problem}), and no line says so"
    with_mail = {name for each in witness.mailboxes() for name in (each.name, each.host)} - true_names
    serving = {host for host in lab.world.hosts if witness.state(host) == "in_service"} - true_names
    yield from (f"NO MAIL names {name}, which has mail" for name in sorted(named & (with_mail | serving)))


def _is_in_dead_cluster(lab: Bench, name: str) -> bool:
    cluster = lab.world.clusters.get(name)
    return bool(cluster) and not any(node.host.service_running("ClusSvc") for node in cluster.nodes.values())
