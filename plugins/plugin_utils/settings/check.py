# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All mistakes in the settings of all hosts, found at once: unknown names and invalid values."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from typing import Any

from .spec import PREFIX, Setting, settings
from .suggestions import did_you_mean, nearest
from .values import Mistake, describe_expected_value, is_blank, read

# The name of the approval in workflows.
APPROVED = "approved_plan"
# Prefix of the roles' own names for the settings, which some operators set instead. One fact has such a name, too.
OWN = "exchange_roll_"
_FOUND = frozenset({"exchange_roll_rotation"})
_RESERVED = (
    f"Rename your own variable: {PREFIX} is reserved for the settings that `ansible-doc -t role "
    "mailops.exchange.exchange_roll` lists."
)
AS_IT_STANDS = (
    "To use it literally, write {0}: !unsafe '...' in a YAML file; anywhere else put {{% raw %}} before and {{% "
    "endraw %}} after it."
)
_NAMED = 4
_A_SLIP = 0.93
"""Allows two wrong letters in a short name. The likeness of mailops_desk_hosts and mailops_exchange_hosts is 0.75."""


@dataclass(frozen=True)
class Given:
    """A variable as a host has it."""

    name: str
    value: Any = None
    place: str = ""
    """Where it was written, if known."""
    unreadable: str = ""
    """Why its template has no value, or "" if it has one."""
    remedy: str = ""
    """What to do in that case. By default, how to write a text that is not a template."""
    items: tuple[str, ...] = ()
    """Where each item of a list was written."""

    @property
    def no_value(self) -> Mistake:
        """The mistake of an ``unreadable`` variable."""
        return Mistake(f"{self.name} {self.unreadable}", self.remedy or AS_IT_STANDS.format(self.name))

    def written_at(self, what: str) -> str:
        """Return where the part with a mistake was written. ``NAME[2].when is ...`` concerns the third item."""
        found = re.match(rf"{re.escape(self.name)}\[(\d+)\]", what)
        index = int(found[1]) if found else len(self.items)
        return (self.items[index] if index < len(self.items) else "") or self.place


def setting_of(name: str) -> Setting | None:
    """Return the setting that a variable stands for, under any of its names."""
    if name == APPROVED:
        return settings()[f"{PREFIX}{APPROVED}"]
    if name.startswith(OWN) and name not in _FOUND:
        return settings().get(f"{PREFIX}{name.removeprefix(OWN)}")
    return settings().get(name)


def is_collection_variable(name: str) -> bool:
    """Return whether a variable is one of the collection, or has its prefix in any spelling."""
    plain = name.casefold().replace("-", "_")
    return plain.startswith(PREFIX) or setting_of(name) is not None or bool(_with_prefix(plain))


def _with_prefix(name: str) -> str:
    """Return the setting that a name with a misspelt prefix means (mailop_exchange_canary), or ""."""
    if name[:2] != PREFIX[:2] or name.startswith(PREFIX):
        return ""
    known = (each for each in settings() if name.endswith(each.removeprefix(PREFIX)))
    return next((each for each in known if SequenceMatcher(None, name, each).ratio() > _A_SLIP), "")


def is_given(name: str, variables: Iterable[Given]) -> bool:
    """Return whether a setting is given under any of its names, valid or not."""
    setting = settings()[name]
    return any(setting_of(each.name) is setting and (each.unreadable or not is_blank(each.value)) for each in variables)


Meaning = Callable[[Mapping[str, Any]], Iterable[tuple[str, Mistake]]]


def check(written: Mapping[str, Iterable[Given]], meaning: Meaning = lambda values: ()) -> list[dict[str, str]]:
    """Return ``host``, ``what`` and ``remedy`` of each mistake. A mistake of several hosts is returned once.

    ``written``: the variables of each host. ``meaning``: finds mistakes in combinations of valid values. It gets those
    of a host by the names of their settings, and returns each mistake with the name of a setting. In a list of
    mappings, None replaces invalid ones. ``host`` is empty if a mistake concerns several hosts.
    """
    having: dict[tuple[Mistake, str], dict[str, None]] = {}
    read_before: dict[tuple[str, str], tuple[Any, list[Mistake]]] = {}
    for host, variables in written.items():
        values: dict[str, Any] = {}
        places: dict[str, Given] = {}
        for given in variables:
            key = (given.name, given.unreadable or repr(given.value))
            if key not in read_before:
                read_before[key] = _read(given)
            value, mistakes = read_before[key]
            for mistake in mistakes:
                having.setdefault((mistake, given.written_at(mistake.what)), {})[host] = None
            setting = setting_of(given.name)
            if setting is None or is_blank(given.value):
                continue
            if mistakes:
                value = _right_items(setting, given.value)
            if value or not mistakes:
                values[setting.name], places[setting.name] = value, given
        for name, mistake in meaning(values):
            place = places[name].written_at(mistake.what) if name in places else ""
            having.setdefault((mistake, place), {})[host] = None
    return [_problem(mistake, place, list(hosts), len(written)) for (mistake, place), hosts in having.items()]


def _read(given: Given) -> tuple[Any, list[Mistake]]:
    if given.unreadable and (setting_of(given.name) or not is_collection_variable(given.name)):
        return None, [given.no_value]
    setting = setting_of(given.name)
    if setting is None:
        like = _with_prefix(given.name.casefold().replace("-", "_"))
        if not like:
            near = nearest(given.name[len(PREFIX) :], [name.removeprefix(PREFIX) for name in settings()])
            like = f"{PREFIX}{near}" if near else ""
        question = did_you_mean(f"{like} ({describe_expected_value(settings()[like])})") if like else ""
        return None, [Mistake(f"{given.name} is not known", question + _RESERVED)]
    return read(setting, given.value, given.name)


def _right_items(setting: Setting, value: Any) -> list[Any]:
    """Return a list of mappings with None in place of invalid ones, or [] for any other value."""
    if setting.elements != "dict" or isinstance(value, str) or not isinstance(value, Sequence):
        return []
    each = replace(setting, type="dict", elements="")
    return [None if wrong else item for item, wrong in (read(each, item) for item in value)]


def _problem(mistake: Mistake, place: str, hosts: Sequence[str], all_of_them: int) -> dict[str, str]:
    where = [place] if place else []
    if len(hosts) < all_of_them:
        more = len(hosts) - _NAMED
        where.append(f"for {', '.join(hosts[:_NAMED])}" + (f" and {more} more" if more > 0 else ""))
    return {
        "host": hosts[0] if len(hosts) == 1 < all_of_them else "",
        "what": mistake.what
        + (f" ({', '.join(where)})" if where else "")
        + (f": {mistake.why}" if mistake.why else ""),
        "remedy": mistake.remedy,
    }
