# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Known problems of virtual servers, recognised by event log, exit codes and output of programs (KB 328839)."""

from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from typing import NotRequired, TypedDict

from ...hosts.clock import CLOCK_SKEW_SECONDS
from ...hosts.errors import CommandFailed, HostError, WaitTimeout
from ...hosts.session import Event, Session
from ...wording.servers import short
from ..catalogue.builds import load_data

_MAX_EVENTS = 20
_RESOURCE_FAILED = 1069
"""The event of ClusSvc that names a failed resource [V, KB 883732]. Without it, a run tries the resource again."""
_MAX_RESOURCE_FAILURES = 200
_ATTENDANT_SOURCE = "msexchangecluster"
"""Its known events all say why a System Attendant does not come online."""


@dataclass(frozen=True)
class Signs:
    """Signs of a failure: events, an exit code, output of programs, and an action that timed out."""

    events: Sequence[Event] = ()
    exit_code: int | None = None
    text: str = ""
    timeout: str = ""


class Trouble(TypedDict):
    """A known error that was recognised."""

    id: str
    explanation: str
    remedy: str
    source: str
    evidence: NotRequired[list[str]]
    """The matching signs in words."""


class _Sign(TypedDict, total=False):
    """A sign of a known error."""

    event: list[int]
    source: str
    text: str
    code: int
    file: str
    timeout: str


class _Entry(TypedDict):
    """A known error. The head of ``troubles.yml`` explains the keys."""

    products: NotRequired[list[str]]
    signs: list[_Sign]
    explanation: str
    remedy: str
    source: str


def _troubles() -> dict[str, _Entry]:
    table: dict[str, _Entry] = load_data("troubles.yml")
    return table


def recognise(signs: Signs, product: str | None = None) -> Trouble | None:
    """Return the known problem that matches the signs, or None.

    ``product``: that of the host, or None if unknown. Pure.
    """
    for key, entry in _troubles().items():
        if product is not None and product not in entry.get("products", [product]):
            continue
        for sign in entry["signs"]:
            evidence = _evidence(sign, signs)
            if evidence:
                return {**_trouble(key, entry), "evidence": evidence}
    return None


def recognise_file_in_use(name: str, product: str) -> Trouble | None:
    """Return the known problem of a file in use, by its name without a folder (``mdbperf.dll``), or None."""
    file_name = name.replace("/", "\\").rpartition("\\")[2].casefold()
    for key, entry in _troubles().items():
        is_for_product = product in entry.get("products", [product])
        if is_for_product and any(sign.get("file") == file_name for sign in entry["signs"]):
            return _trouble(key, entry)
    return None


def known_words() -> list[str]:
    """Return the phrases that are searched for in logs and output."""
    return sorted({sign["text"] for sign in _all_signs() if "text" in sign})


def recent_events(session: Session, since: float) -> list[Event]:
    """Return this node's events on virtual servers, or [] if they cannot be read, because they only explain a failure.

    The nodes of a cluster send their events to each other unless that is switched off ([V] Q283078, KB 224969), so the
    log of one node includes those of the others. ``since``: epoch seconds by the session's clock.
    """
    known_events = [(sign["source"], number) for sign in _all_signs() for number in sign.get("event", [])]
    try:
        return session.events(
            "Application",
            source=sorted({source for source, _number in known_events}),
            ids=sorted({number for _source, number in known_events}),
            since=since - CLOCK_SKEW_SECONDS,
            limit=_MAX_EVENTS,
        )
    except HostError as error:
        session.progress(f"the event log cannot be searched for the cause: {error.message}")
        return []


def read_resource_failures(
    session: Session, resources: Iterable[str], since: float, except_on: Iterable[str] = ()
) -> list[str]:
    """Return those of the resources whose failure the System log has, or none if it cannot be read.

    ``except_on``: nodes whose failures do not count. A cluster copies each node's events to the others.
    """
    try:
        events = session.events(
            "System",
            source="ClusSvc",
            ids=[_RESOURCE_FAILED],
            since=since - CLOCK_SKEW_SECONDS,
            limit=_MAX_RESOURCE_FAILURES,
        )
    except HostError as error:
        session.progress(f"the System log cannot be searched for failed resources: {error.message}")
        return []
    ignored_nodes = {short(node) for node in except_on}
    events = [event for event in events if short(event.computer) not in ignored_nodes]
    return [name for name in resources if any(_names_resource(event, name) for event in events)]


def _names_resource(event: Event, resource: str) -> bool:
    return resource in event.strings if event.strings else f"'{resource}'" in event.text


@contextmanager
def explain_failures(session: Session, product: str | None = None) -> Iterator[None]:
    """Add the known problem to an error that occurs during work on a virtual server.

    The error's details get ``trouble`` (see ``recognise``), and its remedy becomes that of the problem. This applies
    only to actions that were started and failed. Refusals and lost connections have their own messages.

    The detail ``other_resource_failed`` says that the System Attendant is not the cause. It may have failed afterwards,
    when the cluster returned the group to an older node.
    """
    started_at = session.clock.now()
    try:
        yield
    except (CommandFailed, WaitTimeout) as error:
        trouble = error.details.get("trouble")
        if not trouble:
            events = recent_events(session, started_at)
            if error.details.get("other_resource_failed"):
                events = [event for event in events if event.source.casefold() != _ATTENDANT_SOURCE]
            signs = Signs(
                events=events,
                exit_code=getattr(error, "exit_code", None),
                text=getattr(error, "output", ""),
            )
            trouble = recognise(signs, product)
        if trouble:
            attach(error, trouble)
        raise


def attach(error: HostError, trouble: Trouble) -> None:
    """Add a known problem to an error, with its remedy."""
    error.details["trouble"] = dict(trouble)
    error.remedy = f"{trouble['explanation']} {trouble['remedy']}"


def _trouble(key: str, entry: _Entry) -> Trouble:
    return {"id": key, "explanation": entry["explanation"], "remedy": entry["remedy"], "source": entry["source"]}


def _evidence(sign: _Sign, signs: Signs) -> list[str]:
    """Return in words what among the observed ``signs`` matches one ``sign`` of the table, or [] if nothing does."""
    phrase = str(sign.get("text", "")).casefold()
    if "file" in sign:
        # The installer's log shows this, see ``recognise_file_in_use``.
        return []

    if "event" in sign:
        events = [
            event
            for event in signs.events
            if event.id in sign["event"]
            and event.source.casefold() == sign["source"].casefold()
            and phrase in " ".join([event.text, *event.strings]).casefold()
        ]
        return [f"event {event.id} of {event.source}: {' '.join(event.text.split())[:300]}" for event in events]

    if "timeout" in sign:
        return [f"timed out: {signs.timeout}"] if signs.timeout == sign["timeout"] else []

    if "code" in sign:
        matches = signs.exit_code is not None and signs.exit_code & 0xFFFFFFFF == sign["code"]
        return [f"exit code 0x{sign['code']:08x}"] if matches else []

    line = next((line.strip() for line in signs.text.splitlines() if phrase in line.casefold()), "")
    return [f"output: {line[:300]}"] if line else []


def _all_signs() -> Iterator[_Sign]:
    for entry in _troubles().values():
        yield from entry["signs"]
