# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services and programs that prevent the installation of an update.

KB 328839 (G9) asks to close antivirus programs and to stop all services and programs that are not essential. The known
ones are in data/interfering.yml, each with its source.
"""

from __future__ import annotations

import fnmatch
import re
from collections.abc import Iterable, Iterator, Mapping
from functools import cache
from pathlib import Path
from typing import Literal, TypedDict

import yaml

from ..formats.host import InterferingService, ServiceFacts
from ..hosts.errors import Refused

ACTIVE = frozenset({"running", "start_pending", "continue_pending", "pause_pending", "paused"})
"""States of a service whose program is loaded."""


class _Entry(TypedDict, total=False):
    """A service or a program in data/interfering.yml, which explains the keys."""

    name: str
    display: str
    image: str
    kind: str
    control: bool
    product: str
    advice: str
    services: list[str]
    older: bool
    why: str


class _Table(TypedDict):
    """The content of data/interfering.yml."""

    kinds: dict[str, str]
    never: list[str]
    defender: dict[str, list[str]]
    services: list[_Entry]
    programs: list[_Entry]
    monitors: list[_Entry]


_Part = Literal["services", "programs", "monitors"]
_Pattern = Literal["name", "display", "image"]


@cache
def interference_table() -> _Table:
    """Return the table of interfering services and programs (data/interfering.yml)."""
    with Path(__file__).with_name("data").joinpath("interfering.yml").open(encoding="utf-8") as file:
        table: _Table = yaml.load(file, Loader=getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return table


def interfering(
    services: Mapping[str, ServiceFacts], extra: Iterable[str] = (), keep: Iterable[str] = ()
) -> dict[str, InterferingService]:
    """Return the running services to be stopped for an update, in alphabetical order.

    ``services``: short name -> ``display_name``, ``state``, ``start_type`` (state in the words of ``hosts.models``).
    ``extra``: names or patterns that the operator adds. ``keep``: names or patterns that are never stopped; these take
    precedence. Services that cannot be stopped are in ``unstoppable``. Raises Refused if ``extra`` names a service that
    the update itself needs.
    """
    named, kept = list(extra), list(keep)
    check_extra(named)
    to_stop: dict[str, InterferingService] = {}
    for name, service, entry in _active(services, named):
        if entry.get("control", True) and not _one_of(name, kept):
            to_stop[name] = _describe_service(name, service, entry)
    return to_stop


def unstoppable(services: Mapping[str, ServiceFacts], keep: Iterable[str] = ()) -> dict[str, InterferingService]:
    """Return the known interfering services that run and will not be stopped, in the form of ``interfering``.

    ``kept`` is true if the operator keeps the service, and false if it cannot be stopped.
    """
    kept = list(keep)
    staying: dict[str, InterferingService] = {}
    for name, service, entry in _active(services, []):
        held = _one_of(name, kept)
        if held or not entry.get("control", True):
            staying[name] = {**_describe_service(name, service, entry), "kept": held}
    return staying


def interferes(name: str, display: str) -> bool:
    """Return whether a service interferes with updates when it runs."""
    return not runs_on(name, display) and _entry(name, display) is not None


def runs_on(name: str, display: str = "") -> bool:
    """Return whether a service is never stopped: it is required, or it belongs to Microsoft Defender."""
    defender = interference_table()["defender"]
    return (
        _one_of(name, interference_table()["never"])
        or _one_of(name, defender["names"])
        or _one_of(display, defender["displays"])
    )


def obeys(name: str, display: str) -> bool:
    """Return whether a service can be stopped, as far as is known."""
    return (_entry(name, display) or {}).get("control", True) is True


def about(name: str, display: str) -> dict[str, str]:
    """Return ``product`` and ``advice`` for a service: what it is, and what its vendor recommends, each if known."""
    entry = _entry(name, display) or {}
    return {key: str(value) for key, value in entry.items() if key in ("product", "advice")}


def programs(
    processes: Iterable[str],
    services: Mapping[str, ServiceFacts],
    keep: Iterable[str] = (),
    *,
    modern: bool = False,
) -> dict[str, str]:
    """Return the known interfering programs that do not belong to a running service: image name -> why.

    ``processes``: image names. ``keep``: image names or patterns that the operator lets run. ``modern``: the host has
    Exchange 2013 or later, which some of the programs do not disturb.
    """
    kept = list(keep)
    running = [name for name, service in services.items() if service.get("state") in ACTIVE]
    stray = {}
    for image in sorted(set(processes), key=str.casefold):
        entry = _first("programs", {"image": image})
        if entry is None or _one_of(image, kept) or any(_one_of(name, entry["services"]) for name in running):
            continue
        if modern and entry.get("older"):
            continue
        stray[image] = str(interference_table()["kinds"][entry["kind"]])
    return stray


def monitors(processes: Iterable[str], keep: Iterable[str] = ()) -> dict[str, str]:
    """Return the programs that also reach servers with Exchange 5.5 from other computers: image name -> why.

    ``processes``: image names of any computer. ``keep``: as for ``programs``.
    """
    kept = list(keep)
    watching = {}
    for image in sorted(set(processes), key=str.casefold):
        entry = _first("monitors", {"image": image})
        if entry is not None and not _one_of(image, kept):
            watching[image] = str(entry["why"])
    return watching


def _active(services: Mapping[str, ServiceFacts], extra: list[str]) -> Iterator[tuple[str, ServiceFacts, _Entry]]:
    for name in sorted(services, key=str.casefold):
        service = services[name]
        display = str(service.get("display_name") or "")
        if service.get("state") not in ACTIVE or runs_on(name, display):
            continue
        entry = _entry(name, display)
        if _one_of(name, extra):
            entry = {"kind": "site"} if entry is None else {**entry, "control": True}
        if entry is not None:
            yield name, service, entry


def _entry(name: str, display: str) -> _Entry | None:
    return _first("services", {"name": name, "display": display})


def _first(table: _Part, values: Mapping[_Pattern, str]) -> _Entry | None:
    """Return the first entry of ``table`` with a pattern that matches the value of the same name."""
    # Most names are in no entry, which this single expression shows quickly.
    if not any(_one_of(value, _patterns(table, key)) for key, value in values.items()):
        return None
    return next(
        entry
        for entry in interference_table()[table]
        if any(key in entry and _one_of(value, (entry[key],)) for key, value in values.items())
    )


@cache
def _patterns(table: _Part, key: _Pattern) -> tuple[str, ...]:
    return tuple(entry[key] for entry in interference_table()[table] if key in entry)


def _describe_service(name: str, service: ServiceFacts, entry: _Entry) -> InterferingService:
    return {
        "display_name": str(service.get("display_name") or name),
        "start_type": service.get("start_type"),
        "why": str(interference_table()["kinds"][entry["kind"]]),
    }


def check_extra(extra: list[str]) -> None:
    """Raise Refused if the operator names something to be stopped that is not a service, or has to run."""
    for name in extra:
        if not name.strip() or not name.strip("*?"):
            raise Refused(
                f"mailops_exchange_interfering_services: {name!r} is not a service name",
                remedy="Specify short service names, or patterns such as Acme*.",
            )
        protected = next((each for each in interference_table()["never"] if _one_of(name, [each])), None)
        if protected is not None:
            raise Refused(
                f"mailops_exchange_interfering_services: {name} must not be stopped, the update or the run needs it",
                remedy="Remove it from the list: the installer stops the Exchange services itself.",
            )


def _one_of(name: str, patterns: Iterable[str]) -> bool:
    return _together(tuple(patterns)).match(name.casefold()) is not None


@cache
def _together(patterns: tuple[str, ...]) -> re.Pattern[str]:
    """Return one expression for all patterns, which is quicker, as tables and servers have hundreds of entries."""
    return re.compile("|".join(fnmatch.translate(each.casefold()) for each in patterns) or "(?!)")
