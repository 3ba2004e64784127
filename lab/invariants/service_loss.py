# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe what was in service before a run and is not after it, from the referee's final states of both moments."""

from collections.abc import Iterator
from typing import Any

lazy from .witness import Witness

State = dict[str, Any]
#: Maximum number of services named in a sentence.
_NAMED = 3


def lost_services(before: State, after: State) -> list[str]:
    """Return a sentence for each server, group and database that is no longer in service."""
    return [line for name, found in before.items() for line in _lines(name, found, after[name], after)]


def without_mail(before: State, witness: Witness) -> list[str]:
    """Return the servers, virtual servers and databases without mail, but no virtual server that was found offline."""
    found = []
    for each in witness.without_mail():
        group = _groups(before[each.owner]).get(each.name)
        if group is None or group["state"] == "online":
            found.append(each.host if each.owner == each.host else f"{each.owner}/{each.name}")
    return list(dict.fromkeys(found))


def _lines(name: str, found: State, now: State, after: State) -> Iterator[str]:
    if "up" in found:
        yield from _of_host(name, found, now)
    for group, row in _groups(found).items():
        if _lost(row, _groups(now)[group]):
            yield f"{group} of {name} is {_groups(now)[group]['state']}"
    for database in found.get("databases", {}):
        if _away(after, name, database):
            yield f"{database} of {name} is not mounted on any server"
    yield from (f"{member} is paused in {name}" for member in now.get("paused", []) if member not in found["paused"])


def _of_host(name: str, found: State, now: State) -> Iterator[str]:
    if not now["up"]:
        if found["up"]:
            yield f"{name} is down"
        return
    if services := [each for each in now["services_down"] if each not in found["services_down"]]:
        more = f" and {len(services) - _NAMED} more" if len(services) > _NAMED else ""
        yield f"{name}: {', '.join(services[:_NAMED])}{more} not running"
    if held := [each for each in now.get("components", {}) if each not in found.get("components", {})]:
        yield f"{name} is in maintenance mode ({', '.join(held)})"
    if lost := [each for each in now.get("databases_down", []) if each not in found.get("databases_down", [])]:
        yield f"{name}: {', '.join(lost)} not mounted"


def _groups(found: State) -> State:
    """Return the groups of a server cluster."""
    return {name: row for name, row in found.items() if isinstance(row, dict) and "owner" in row}


def _lost(before: State, after: State) -> bool:
    return bool(before["state"] == "online" != after["state"])


def _away(after: State, group: str, database: str) -> bool:
    """Return whether no running member of an availability group has the database mounted."""
    member = after[group]["databases"][database]
    return not member or not after[member]["up"] or database in after[member].get("databases_down", [])
