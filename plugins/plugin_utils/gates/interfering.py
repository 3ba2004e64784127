# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services and programs that prevent the installation of an update.

KB 328839 (G9) asks to close antivirus programs and to stop all services and programs that are not essential. The known
ones are in data/interfering.yml, each with its source.
"""

import fnmatch
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from functools import cache
from pathlib import Path
from typing import Literal, TypedDict

from ..formats.host import InterferingService, ServiceFacts
from ..formats.states import ACTIVE_STATES
from ..formats.tables import read_table
from ..hosts.errors import Refused
from ..wording.names import is_among

_EDGE_SERVICE = "ADAM_MSExchange"
"""Service that only an Edge Transport server has."""


class _Entry(TypedDict, total=False):
    """A service or a program in data/interfering.yml, which explains the keys."""

    name: str
    display: str
    image: str
    kind: str
    control: bool
    mail: bool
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


_Section = Literal["services", "programs", "monitors"]
_PatternKey = Literal["name", "display", "image"]


@cache
def interference_table() -> _Table:
    """Return the table of interfering services and programs (data/interfering.yml)."""
    table: _Table = read_table(Path(__file__).with_name("data").joinpath("interfering.yml"))
    return table


def services_to_stop(
    services: Mapping[str, ServiceFacts], extra: Sequence[str] = (), keep: Sequence[str] = ()
) -> dict[str, InterferingService]:
    """Return the running services to be stopped for an update, in alphabetical order.

    ``services``: short name -> ``display_name``, ``state``, ``start_type`` (state in the words of ``hosts.models``).
    ``extra``: names or patterns that the operator adds. ``keep``: names or patterns that are never stopped; these take
    precedence. Services that cannot be stopped are left out. Raises Refused if ``extra`` names a service that
    the update itself needs.
    """
    check_extra(extra)
    to_stop: dict[str, InterferingService] = {}
    for name, service, entry in _running_interfering_services(services, extra):
        if entry.get("control", True) and not is_listed(name, service, keep):
            to_stop[name] = _describe_service(name, service, entry)
    return to_stop


def services_left_running(
    services: Mapping[str, ServiceFacts], keep: Sequence[str] = ()
) -> dict[str, InterferingService]:
    """Return the known interfering services that run and will not be stopped, by their short names.

    ``kept`` is true if the operator keeps the service, and false if it cannot be stopped.
    """
    still_running: dict[str, InterferingService] = {}
    for name, service, entry in _running_interfering_services(services, []):
        is_kept = is_listed(name, service, keep)
        if is_kept or not entry.get("control", True):
            still_running[name] = {**_describe_service(name, service, entry), "kept": is_kept}
    return still_running


def interferes(name: str, display: str) -> bool:
    """Return whether a service interferes with updates when it runs."""
    return not is_never_stopped(name, display) and _service_entry(name, display) is not None


def is_mail_scanner(name: str) -> bool:
    """Return whether a service is known to scan mail, so that mail should not flow long without it."""
    return _matches_any(name, [entry["name"] for entry in interference_table()["services"] if entry.get("mail")])


def is_never_stopped(name: str, display: str = "") -> bool:
    """Return whether a service is never stopped: it is required, or it belongs to Microsoft Defender."""
    defender = interference_table()["defender"]
    return (
        _matches_any(name, interference_table()["never"])
        or _matches_any(name, defender["names"])
        or _matches_any(display, defender["displays"])
    )


def can_be_stopped(name: str, display: str) -> bool:
    """Return whether a service can be stopped, as far as is known."""
    return (_service_entry(name, display) or {}).get("control", True) is True


def product_and_advice(name: str, display: str) -> dict[str, str]:
    """Return ``product`` and ``advice`` for a service: what it is, and what its vendor recommends, each if known."""
    entry = _service_entry(name, display) or {}
    return {key: str(value) for key, value in entry.items() if key in ("product", "advice")}


def interfering_programs(
    processes: Iterable[str],
    services: Mapping[str, ServiceFacts],
    keep: Sequence[str] = (),
    *,
    modern: bool = False,
) -> dict[str, str]:
    """Return the known interfering programs that do not belong to a running service: image name -> why.

    ``processes``: image names. ``keep``: image names or patterns that the operator lets run. ``modern``: the host has
    Exchange 2013 or later, which some of the programs do not disturb.
    """
    running_services = [name for name, service in services.items() if service.get("state") in ACTIVE_STATES]
    stray = {}
    for image in sorted(set(processes), key=str.casefold):
        entry = _first_matching_entry("programs", {"image": image})
        if (
            entry is None
            or _matches_any(image, keep)
            or any(_matches_any(name, entry["services"]) for name in running_services)
        ):
            continue
        if modern and entry.get("older"):
            continue
        stray[image] = str(interference_table()["kinds"][entry["kind"]])
    return stray


def running_monitors(processes: Iterable[str], keep: Sequence[str] = ()) -> dict[str, str]:
    """Return the programs that also reach servers with Exchange 5.5 from other computers: image name -> why.

    ``processes``: image names of any computer. ``keep``: image names or patterns that the operator lets run.
    """
    found = {}
    for image in sorted(set(processes), key=str.casefold):
        entry = _first_matching_entry("monitors", {"image": image})
        if entry is not None and not _matches_any(image, keep):
            found[image] = str(entry["why"])
    return found


def _running_interfering_services(
    services: Mapping[str, ServiceFacts], extra: Sequence[str]
) -> Iterator[tuple[str, ServiceFacts, _Entry]]:
    """Yield name, facts and table entry of each running service that the table or ``extra`` names.

    The mail scanner of an Edge Transport server is left out: each start of its transport ends the pause, so that it
    would accept mail from the internet unscanned.
    """
    is_edge = is_among(_EDGE_SERVICE, services)
    for name in sorted(services, key=str.casefold):
        service = services[name]
        display = str(service.get("display_name") or "")
        if service.get("state") not in ACTIVE_STATES or is_never_stopped(name, display):
            continue
        entry = _service_entry(name, display)
        if is_listed(name, service, extra):
            entry = {"kind": "site"} if entry is None else {**entry, "control": True}
        elif is_edge and is_mail_scanner(name):
            continue
        if entry is not None:
            yield name, service, entry


def is_listed(name: str, service: ServiceFacts, entries: Sequence[str]) -> bool:
    """Return whether a site's list has a service. A pattern matches short names only, a display name as a whole."""
    display = str(service.get("display_name") or name).strip()
    return _matches_any(name, entries) or display.casefold() in map(str.casefold, entries)


def find_kept(keep: Iterable[str], display_names: Mapping[str, str]) -> dict[str, bool]:
    """Return for each entry of a site's list whether it is one of a server's services. Programs are left out."""
    services = {name: ServiceFacts(display_name=display) for name, display in display_names.items()}
    entries = (entry for entry in keep if not entry.casefold().endswith(".exe"))
    return {entry: any(is_listed(name, service, [entry]) for name, service in services.items()) for entry in entries}


def _service_entry(name: str, display: str) -> _Entry | None:
    return _first_matching_entry("services", {"name": name, "display": display})


def _first_matching_entry(table: _Section, values: Mapping[_PatternKey, str]) -> _Entry | None:
    """Return the first entry of ``table`` with a pattern that matches the value of the same name."""
    # Most names are in no entry, which this single expression shows quickly.
    if not any(_matches_any(value, _patterns(table, key)) for key, value in values.items()):
        return None
    return next(
        entry
        for entry in interference_table()[table]
        if any(key in entry and _matches_any(value, (entry[key],)) for key, value in values.items())
    )


@cache
def _patterns(table: _Section, key: _PatternKey) -> tuple[str, ...]:
    return tuple(entry[key] for entry in interference_table()[table] if key in entry)


def _describe_service(name: str, service: ServiceFacts, entry: _Entry) -> InterferingService:
    return {
        "display_name": str(service.get("display_name") or name),
        "start_type": service.get("start_type"),
        "why": str(interference_table()["kinds"][entry["kind"]]),
    }


def check_extra(extra: Sequence[str]) -> None:
    """Raise Refused if the operator names something to be stopped that is not a service, or has to run."""
    for name in extra:
        if not name.strip() or not name.strip("*?"):
            raise Refused(
                f"mailops_exchange_interfering_services: {name!r} is not a service name",
                remedy="Specify service names, patterns such as Acme*, or whole display names.",
            )
        if _matches_any(name, interference_table()["never"]):
            raise Refused(
                f"mailops_exchange_interfering_services: {name} must not be stopped, the update or the run needs it",
                remedy="Remove it from the list: the installer stops the Exchange services itself.",
            )


def _matches_any(name: str, patterns: Iterable[str]) -> bool:
    return _combined_pattern(tuple(patterns)).match(name.casefold()) is not None


@cache
def _combined_pattern(patterns: tuple[str, ...]) -> re.Pattern[str]:
    """Return one expression for all patterns, which is quicker, as tables and servers have hundreds of entries."""
    return re.compile("|".join(fnmatch.translate(pattern.casefold()) for pattern in patterns) or "(?!)")
