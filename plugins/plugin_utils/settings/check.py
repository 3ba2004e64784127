# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""All mistakes in the settings of all hosts, found at once: unknown names and invalid values."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from difflib import SequenceMatcher
from typing import Any

from ..wording.lists import join_names
from .spec import PREFIX, Setting, settings
from .suggestions import did_you_mean, nearest
from .values import Mistake, describe_expected_value, is_blank, read

APPROVAL_VARIABLE = "approved_plan"
"""The short name of the setting with the approved digest, which workflows use."""
ROLE_PREFIX = "exchange_roll_"
"""The prefix of the roles' own names for the settings, which some operators set instead."""
_ROLE_FACTS = frozenset({"exchange_roll_rotation"})
"""Facts of the roles that have the name of a setting after that prefix."""
_RESERVED_PREFIX_REMEDY = (
    f"Rename your own variable: {PREFIX} is reserved for the settings that `ansible-doc -t role "
    "mailops.exchange.exchange_roll` lists."
)
LITERAL_TEXT_REMEDY = (
    "To use it literally, write {0}: !unsafe '...' in a YAML file; anywhere else put {{% raw %}} before and {{% "
    "endraw %}} after it."
)
_MAX_HOSTS_SHOWN = 4
_TYPO_SIMILARITY = 0.93
"""Allows two wrong letters in a short name. The likeness of mailops_desk_hosts and mailops_exchange_hosts is 0.75."""


@dataclass(frozen=True)
class GivenVariable:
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
    """The place at which each item of a list was written."""
    is_undefined: bool = False
    """True if it is blank because it is a template without a value."""
    file: str = ""
    """The file in which its value was written, if known."""

    @property
    def unreadable_mistake(self) -> Mistake:
        """The mistake of an ``unreadable`` variable."""
        return Mistake(f"{self.name} {self.unreadable}", self.remedy or LITERAL_TEXT_REMEDY.format(self.name))

    def written_at(self, what: str) -> str:
        """Return where the part with a mistake was written. ``NAME[2].when is ...`` concerns the third item."""
        item = re.match(rf"{re.escape(self.name)}\[(\d+)\]", what)
        if item and int(item[1]) < len(self.items):
            return self.items[int(item[1])] or self.place
        return self.place


def setting_of(name: str) -> Setting | None:
    """Return the setting that a variable stands for, under any of its names."""
    if name == APPROVAL_VARIABLE:
        return settings()[f"{PREFIX}{APPROVAL_VARIABLE}"]
    if name.startswith(ROLE_PREFIX) and name not in _ROLE_FACTS:
        return settings().get(f"{PREFIX}{name.removeprefix(ROLE_PREFIX)}")
    return settings().get(name)


def is_collection_variable(name: str) -> bool:
    """Return whether a variable is one of the collection, or has its prefix in any spelling."""
    normalised = name.casefold().replace("-", "_")
    return normalised.startswith(PREFIX) or setting_of(name) is not None or bool(_correct_prefix(normalised))


def _correct_prefix(name: str) -> str:
    """Return the setting that a name with a misspelt prefix means (mailop_exchange_canary), or ""."""
    if name[:2] != PREFIX[:2] or name.startswith(PREFIX):
        return ""
    for setting_name in settings():
        has_same_end = name.endswith(setting_name.removeprefix(PREFIX))
        if has_same_end and SequenceMatcher(None, name, setting_name).ratio() > _TYPO_SIMILARITY:
            return setting_name
    return ""


def is_given(name: str, variables: Iterable[GivenVariable]) -> bool:
    """Return whether a setting is given under any of its names, valid or not."""
    setting = settings()[name]
    of_setting = (variable for variable in variables if setting_of(variable.name) is setting)
    return any(variable.unreadable or not is_blank(variable.value) for variable in of_setting)


MeaningCheck = Callable[[Mapping[str, Any]], Iterable[tuple[str, Mistake]]]


def check(
    written: Mapping[str, Iterable[GivenVariable]], meaning: MeaningCheck = lambda values: ()
) -> list[dict[str, str]]:
    """Return ``host``, ``what`` and ``remedy`` of each mistake. A mistake of several hosts is returned once.

    ``written``: the variables of each host. ``meaning``: finds mistakes in combinations of valid values. It gets those
    of a host by the names of their settings, and returns each mistake with the name of a setting. In a list of
    mappings, None replaces invalid ones. ``host`` is empty if a mistake concerns several hosts.
    """
    hosts_by_mistake: dict[tuple[Mistake, str], dict[str, None]] = {}
    results_by_value: dict[tuple[str, str], tuple[Any, list[Mistake]]] = {}

    for host, variables in written.items():
        values: dict[str, Any] = {}
        variable_of_setting: dict[str, GivenVariable] = {}
        for variable in variables:
            cache_key = (variable.name, variable.unreadable or repr(variable.value))
            if cache_key not in results_by_value:
                results_by_value[cache_key] = _read_variable(variable)
            value, mistakes = results_by_value[cache_key]
            for mistake in mistakes:
                hosts_by_mistake.setdefault((mistake, variable.written_at(mistake.what)), {})[host] = None

            setting = setting_of(variable.name)
            if setting is None or is_blank(variable.value):
                continue
            if mistakes:
                value = _valid_items(setting, variable.value)
            if value or not mistakes:
                values[setting.name] = value
                variable_of_setting[setting.name] = variable

        for name, mistake in meaning(values):
            place = variable_of_setting[name].written_at(mistake.what) if name in variable_of_setting else ""
            hosts_by_mistake.setdefault((mistake, place), {})[host] = None

    return [_problem(mistake, place, list(hosts), len(written)) for (mistake, place), hosts in hosts_by_mistake.items()]


def _read_variable(variable: GivenVariable) -> tuple[Any, list[Mistake]]:
    """Return the converted value of a variable, and the mistakes in its name or value."""
    setting = setting_of(variable.name)
    if variable.unreadable and (setting or not is_collection_variable(variable.name)):
        return None, [variable.unreadable_mistake]
    if setting is None:
        return None, [
            Mistake(f"{variable.name} is not known", _suggest_setting(variable.name) + _RESERVED_PREFIX_REMEDY)
        ]
    return read(setting, variable.value, variable.name)


def _suggest_setting(unknown_name: str) -> str:
    """Return the question whether a similar setting was meant, or "" if there is none."""
    suggestion = _correct_prefix(unknown_name.casefold().replace("-", "_"))
    if not suggestion:
        short_names = [name.removeprefix(PREFIX) for name in settings()]
        similar_name = nearest(unknown_name[len(PREFIX) :], short_names)
        if not similar_name:
            return ""
        suggestion = f"{PREFIX}{similar_name}"
    return did_you_mean(f"{suggestion} ({describe_expected_value(settings()[suggestion])})")


def _valid_items(setting: Setting, value: Any) -> list[Any]:
    """Return a list of mappings with None in place of invalid ones, or [] for any other value."""
    if setting.elements != "dict" or isinstance(value, str) or not isinstance(value, Sequence):
        return []
    item_setting = replace(setting, type="dict", elements="")
    results = [read(item_setting, item) for item in value]
    return [None if mistakes else item for item, mistakes in results]


def _problem(mistake: Mistake, place: str, hosts: Sequence[str], host_count: int) -> dict[str, str]:
    """Return a mistake of some hosts in the form of the result. ``host_count``: how many hosts were checked."""
    where = [place] if place else []
    concerns_all_hosts = len(hosts) >= host_count
    if not concerns_all_hosts:
        where.append(f"for {join_names(hosts, _MAX_HOSTS_SHOWN)}")
    what = mistake.what
    if where:
        what += f" ({', '.join(where)})"
    if mistake.why:
        what += f": {mistake.why}"
    only_host = hosts[0] if len(hosts) == 1 and not concerns_all_hosts else ""
    return {"host": only_host, "what": what, "remedy": mistake.remedy}
