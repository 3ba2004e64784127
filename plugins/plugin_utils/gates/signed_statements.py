# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Entries that the operator signs: statements, which replace a proof, and overrides of a gate, with a reason."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import UTC
from typing import Any

from ..formats.update import Update
from ..hosts.errors import Refused
from ..settings import dates
from ..settings.statement_text import DATED, WHAT, is_placeholder
from ..settings.suggestions import nearest
from ..settings.update_keys import is_name_of_update, is_newest
from ..updates.kinds import kind_of
from ..updates.security import FOLDER, NEWEST
from .model import Finding, Gate, gates, join_names

STATEMENTS, OVERRIDES = "mailops_exchange_statements", "mailops_exchange_overrides"
_ZONES = 14.0
"""Hours by which a time without a zone may be off."""
_CLOCKS = 3600.0
"""Seconds by which the clock of the person who signs may be ahead."""


@dataclass(frozen=True)
class Statement:
    """A signed statement."""

    gate: str
    who: str
    when: str
    what: str
    hosts: tuple[str, ...] = ()
    """Empty for all hosts."""
    updates: tuple[str, ...] = ()
    """Empty for all updates."""
    stored: str = ""
    """The place of a standing confirmation, such as "the inventory". Empty if it was given for this run."""
    open_ended: bool = False
    """True if it names no certain update, and so covers future ones."""

    @property
    def is_blanket(self) -> bool:
        """True if it is stored and covers future updates, whose release notes nobody can have read."""
        return self.gate == "release_notes" and bool(self.stored) and self.open_ended

    def covers(self, key: str, kb: str | None) -> bool:
        """Return whether it is for the update with this key and KB article."""
        return not self.updates or any(is_name_of_update(name, key, kb) for name in self.updates)

    def record_entry(self) -> dict[str, str]:
        """Return who, when and what, and where a standing one is stored, as the change record contains them."""
        if not self.stored:
            return {"who": self.who, "when": self.when, "what": self.what}
        # A stored ``stated`` has only the time of this run, at which nobody has confirmed anything.
        when, what = ("", "") if self.what == WHAT else (self.when, self.what)
        return {"who": self.who, "when": when, "what": what, "stored": self.stored}

    def describe(self) -> str:
        """Return who has confirmed it, and what is known of when and how."""
        entry = self.record_entry()
        said = f", {entry['when']}: {entry['what']}" if entry["when"] else ""
        return f"confirmed by {self.who}{said}" + (f" (standing confirmation in {self.stored})" if self.stored else "")


@dataclass(frozen=True)
class Override:
    """A gate that the operator ignores, and the reason."""

    gate: str
    reason: str
    hosts: tuple[str, ...] = ()
    """Empty for all hosts."""


def read_statements(given: Any) -> list[Statement]:
    """Return the statements. Raises Refused for the first incomplete one, with its position."""
    rows = _list(STATEMENTS, given, "gate, who, when and what")
    return [read_statement(entry, f"{STATEMENTS}[{index}]") for index, entry in enumerate(rows)]


def read_statement(entry: Any, place: str) -> Statement:
    """Return one statement. Raises Refused if it is incomplete; ``place`` names it in the message."""
    row = _entry(place, entry, {"gate", "who", "when", "what"}, {"hosts", "update"}, added={"stored"})
    who = _own_words(place, row["who"], "your own name")
    gate = _gate(place, row["gate"])
    if not gate.statement:
        able = ", ".join(name for name, each in gates().items() if each.statement)
        raise Refused(f"{place}: the check {gate.id} does not accept a confirmation", remedy=f"These do: {able}.")
    updates = _names(place, "update", row.get("update"))
    statement = Statement(
        gate=gate.id,
        who=who,
        when=_one_line(row["when"]),
        what=_own_words(place, row["what"], "what you have done"),
        hosts=_names(place, "hosts", row.get("hosts")),
        updates=updates,
        stored=_one_line(str(row.get("stored") or "")),
        open_ended=not updates or any(map(is_newest, updates)),
    )
    if gate.id in DATED:
        moment(statement.when, place)
    return statement


def read_overrides(given: Any) -> list[Override]:
    """Return the overrides. Raises Refused for the first one that names no gate or gives no reason."""
    rows = _list(OVERRIDES, given, "gate and reason")
    return [read_override(entry, f"{OVERRIDES}[{index}]") for index, entry in enumerate(rows)]


def read_override(entry: Any, place: str) -> Override:
    """Return one override. Raises Refused if it names no gate or gives no reason."""
    row = _entry(place, entry, {"gate", "reason"}, {"hosts"})
    reason = _own_words(place, row["reason"], "your reason")
    return Override(_gate(place, row["gate"]).id, reason, _names(place, "hosts", row.get("hosts")))


def concerns(hosts: Sequence[str], finding: Finding) -> bool:
    """Return whether a finding is covered: by its own name, or by the names of all nodes that it stands for."""
    named = {name.casefold() for name in hosts}
    if not named or finding.host.casefold() in named:
        return True
    return bool(finding.members) and {name.casefold() for name in finding.members} <= named


def for_others(kind: str, gate: Gate, entries: Sequence[Statement | Override]) -> str:
    """Return a text with the hosts for which a gate was signed, if no entry covers a finding, or "" if there are none.

    This is the only place that shows a misspelt name, or one that no server has.
    """
    named = dict.fromkeys(name for each in entries if each.gate == gate.id for name in each.hosts)
    return f"the {kind} names only {join_names(list(named))}" if named else ""


def statement_for(
    gate: Gate,
    finding: Finding,
    statements: Sequence[Statement],
    updates: Mapping[str, str | None],
    now: float,
    age: float,
) -> tuple[list[Statement], str]:
    """Return the statements that pass a finding, or none and the reason why the given ones do not.

    ``updates``: those of the run, each with its KB article. ``finding`` names those that have to be covered. ``age``:
    hours for which a statement on a backup is valid. ``now``: epoch seconds.
    """
    given = [each for each in statements if each.gate == gate.id and concerns(each.hosts, finding)]
    if not given:
        return [], for_others("statement", gate, statements)
    own = [each for each in given if not _to_come(each.when, now)]
    if given and not own:
        return [], f"the confirmation of {given[0].when} is dated in the future"
    if gate.id in DATED:
        young = [each for each in own if _age(each.when, now) <= age]
        if own and not young:
            return [], f"the confirmation of {own[0].when} is older than {age:g} hours"
        return young[:1], ""
    if not finding.updates or not own:
        return own[:1], ""
    due = {key: kb for key, kb in updates.items() if key in finding.updates}
    # An inventory collects confirmations of other months, which say nothing about this update.
    own = [each for each in own if any(each.covers(key, kb) for key, kb in due.items())] or own
    missing = [key for key, kb in due.items() if not any(each.covers(key, kb) for each in own)]
    return ([], f"no confirmation covers {', '.join(missing)}") if missing else (own, "")


def of_releases(statements: Sequence[Statement], updates: Sequence[Update]) -> list[Statement]:
    """Return the statements with each name of a release replaced by its packages, which share their notes."""
    packages: dict[str, list[str]] = {}
    for update in updates:
        several = (NEWEST, FOLDER) if kind_of(update).one_of_many else (FOLDER,)
        for name in filter(None, (update["release"], *several)):
            packages.setdefault(str(name), []).append(str(update["id"]))
    return [
        replace(each, updates=tuple(key for name in each.updates for key in packages.get(name.lower(), [name])))
        for each in statements
    ]


def moment(text: str, place: str = "") -> tuple[float, bool]:
    """Return a date as epoch seconds, and whether it has a zone. Without a time, its last second counts."""
    return _span(text, place)[1:]


def _span(text: str, place: str = "") -> tuple[float, float, bool]:
    """Return the first and the last second that a date can mean, taken as UTC, and whether it has a zone."""
    try:
        date = dates.read(text)
    except dates.InvalidDate as error:
        raise Refused(
            f"{place or STATEMENTS}: {text!r} is not a date" + (f", {error}" if str(error) else ""),
            remedy="Write when as 2026-11-22 or 2026-11-22 21:30.",
        ) from None
    first = (date.at if date.has_zone else date.at.replace(tzinfo=UTC)).timestamp()
    return first, first + (86399 if date.whole_day else 0), date.has_zone


def signed_since(
    statements: Sequence[Statement], gate: str, names: Sequence[str], since: float, now: float
) -> Statement | None:
    """Return a statement on a gate that covers one of these names, or all, and is certainly later than ``since``.

    Without a time or a zone, the earliest possible moment counts. Statements with a future date are ignored.
    """
    own = {name.casefold() for name in names}
    for each in statements:
        if each.gate != gate or (each.hosts and not own & {name.casefold() for name in each.hosts}):
            continue
        if since < _earliest(each.when) <= now + 86400:
            return each
    return None


def _earliest(text: str) -> float:
    """Return the earliest moment that a date can mean in any time zone."""
    span = _span(text)
    return span[0] - (0 if span[2] else _ZONES * 3600)


def _to_come(text: str, now: float) -> bool:
    """Return whether a date is in the future in every time zone. Texts that are not dates never are."""
    try:
        return _earliest(text) > now + _CLOCKS
    except Refused:
        return False


def _age(text: str, now: float) -> float:
    """Return the hours since that moment. If the zone is unknown, the smallest possible number counts."""
    seconds, zone = moment(text)
    return max((now - seconds) / 3600 - (0 if zone else _ZONES), 0.0)


def _list(name: str, given: Any, form: str) -> Sequence[Any]:
    if given is None:
        return ()
    if isinstance(given, str) or not isinstance(given, Sequence):
        raise Refused(f"{name} is not a list", remedy=f"Write a list, each entry a mapping with {form}.")
    return given


def _entry(
    place: str, entry: Any, needed: set[str], possible: set[str], added: Collection[str] = ()
) -> Mapping[str, Any]:
    """Return an entry with valid keys. Raises Refused. ``added``: keys that the collection sets, not the operator."""
    form = ", ".join(sorted(needed)) + (f" (and {', '.join(sorted(possible))})" if possible else "")
    if not isinstance(entry, Mapping):
        raise Refused(f"{place} is not a mapping", remedy=f"Write it with {form}.")
    unknown = sorted(str(key) for key in set(entry) - needed - possible - {*added})
    if unknown:
        raise Refused(f"{place}: {unknown[0]} is unknown", remedy=f"Write it with {form}.")
    for key in sorted(needed):
        value = entry.get(key)
        if not isinstance(value, str) or not value.strip():
            raise Refused(f"{place}: {key} is missing or empty", remedy=f"Write it with {form}.")
    return entry


def _one_line(text: str) -> str:
    """Return a text without line ends and control characters, which could forge lines for the approver."""
    return " ".join("".join(each if each.isprintable() else " " for each in text).split())


def _own_words(place: str, text: str, expected: str) -> str:
    """Return a text as one line. Raises Refused for a placeholder."""
    words = _one_line(text)
    if is_placeholder(words):
        raise Refused(
            f"{place}: {words!r} is a placeholder, and confirms nothing", remedy=f"Replace it with {expected}."
        )
    return words


def _gate(place: str, name: str) -> Gate:
    gate = gates().get(name)
    if gate is None:
        near = nearest(name, gates())
        remedy = f"Write {near}." if near else f"The checks are {', '.join(gates())}."
        raise Refused(f"{place}: there is no preflight check {name!r}", remedy=remedy)
    return gate


def _names(place: str, key: str, value: Any) -> tuple[str, ...]:
    if value is None:
        return ()
    values = [value] if isinstance(value, str) else value
    good = isinstance(values, Sequence) and bool(values) and all(isinstance(each, str) and each for each in values)
    if not good or any(set(each) <= set("*") for each in values):
        raise Refused(f"{place}: {key} must be a list of names", remedy=f"Omit {key} to cover all of them.")
    return tuple(values)
