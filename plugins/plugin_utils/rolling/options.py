# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Reads the fields of ``Options``, with messages for wrong values, and chooses those that a plan shows."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import Field, fields
from typing import Any, get_type_hints

from ..formats.update import Update
from ..updates.kinds import kind_of
from ..updates.problems import Problems
from ..updates.task_updates import WINDOWS_UPDATES
from .draft import Options

OPTION_NAMES = tuple(option.name for option in fields(Options))
WINDOWS_UPDATE_OPTIONS = ("windows_categories", "windows_accept", "windows_reject")
"""Options that choose among the updates of Windows Update. Only plans for these show them.

So a digest approves this choice, and not the KB articles that it leads to, which may change at any moment.
"""
MOST = "most"
_SHOWN_WITH_DEFAULT = frozenset(
    {
        "home",
        "failover_test",
        "upgrade_method",
        "setup_method",
        "connector",
        "set_failure",
        "addons",
        "addon_commands",
        "passive_cluster_service",
        "max_virtual_servers",
        "front_ends_done",
        "lanes",
        "canary",
        "databases_home",
        "copies_left",
        "directory_preparation",
        *WINDOWS_UPDATE_OPTIONS,
    }
)
"""Options that a plan also shows while they have their default. Adding one would change every digest."""


def shown_options(updates: Mapping[str, Update], dags: Collection[str], options: Options) -> dict[str, Any]:
    """Return the options that a plan for these updates and DAGs shows, and that its digests cover.

    An option is left out while it has its default, so a new one changes no digest. It is also left out if it cannot
    matter for this plan.
    """
    prepares_directory = any(kind_of(update).prepares_directory for update in updates.values())
    matters = {
        # It changes no step. A notice names these servers.
        "dead_members": False,
        "directory_preparation": prepares_directory,
        **dict.fromkeys(("databases_home", "copies_left", "standby_copies", "members_at_once"), bool(dags)),
        **dict.fromkeys(WINDOWS_UPDATE_OPTIONS, WINDOWS_UPDATES in updates),
    }
    defaults = vars(Options())
    shown = {}
    for name, value in vars(options).items():
        if matters.get(name, True) and (name in _SHOWN_WITH_DEFAULT or value != defaults[name]):
            shown[name] = list(value) if isinstance(value, tuple) else value
    return shown


def read_options(options: Mapping[str, Any], problems: Problems) -> Options:
    """Return the options with their defaults. Unknown names and values are reported as problems."""
    types = get_type_hints(Options)
    for name in sorted(set(options) - set(types)):
        problems.add("", f"The option {name!r} is not known.", f"The options are {', '.join(types)}.")
    values = {}
    for option in fields(Options):
        read = _READERS[types[option.name]]
        value = options.get(option.name)
        if value is None:
            continue
        try:
            values[option.name] = read(value, option)
        except _WrongValue as remedy:
            problems.add("", f"{option.name} cannot be {value!r}.", str(remedy))
    return Options(**values)


class _WrongValue(Exception):
    """An option cannot have this value. The text says what is expected."""


def _read_text(value: Any, option: Field[Any]) -> str:
    text = str(value or option.default)
    choices = option.metadata.get("choices")
    if choices and text not in choices:
        raise _WrongValue(f"Choose one of {', '.join(choices)}.")
    return text


def _read_texts(value: Any, option: Field[Any]) -> tuple[str, ...]:
    items = value or ()
    is_list = not isinstance(items, str) and all(isinstance(item, str) for item in items)
    choices = option.metadata.get("some_of")
    if choices and not (is_list and set(items) <= set(choices)):
        raise _WrongValue(f"Specify a list of {', '.join(choices)}.")
    if not is_list:
        raise _WrongValue(f"Specify a list of {option.metadata.get('list_of', 'texts')}.")
    return tuple(map(str, items))


def _read_flag(value: Any, _option: Field[Any]) -> bool:
    if value and value is not True:
        raise _WrongValue("Specify true or false.")
    return value is True


def _read_count_at_once(value: Any, option: Field[Any]) -> int | str:
    count = str(value or option.default)
    if count == MOST:
        return MOST
    if count.isdecimal() and int(count) > 0:
        return int(count)
    raise _WrongValue(f"Specify a whole number from 1, or {MOST}.")


def _read_whole_number(value: Any, _option: Field[Any]) -> int:
    number = value or 0
    if isinstance(number, int) and not isinstance(number, bool) and number >= 0:
        return number
    raise _WrongValue("Specify a whole number; 0 is no limit.")


_READERS: dict[object, Callable[[Any, Field[Any]], Any]] = {
    str: _read_text,
    tuple[str, ...]: _read_texts,
    bool: _read_flag,
    int: _read_whole_number,
    int | None: _read_whole_number,
    int | str: _read_count_at_once,
}
"""The type of a field of ``Options`` -> the function that returns its value, or raises ``_WrongValue``."""
