# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of which one value counts for all servers of a run: finds the servers that lack it, or have another."""

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from .check import GivenVariable, setting_of
from .spec import PREFIX, Setting, settings
from .table import RUN_SETTINGS
from .values import is_blank, read

_USE_HOSTS_KEY = "Use the key hosts to limit an entry to certain servers."
_HINTS = {
    "update": "To give some servers another update, run them separately with --limit.",
    "statements": _USE_HOSTS_KEY,
    "overrides": _USE_HOSTS_KEY,
}
_MAX_SHOWN_LENGTH = 60
"""Most characters of a value in a message."""


class Gap(NamedTuple):
    """A setting of the whole run that one server lacks, and another one has."""

    host: str
    path: str
    """The setting without its prefix, or its key, as in ``RUN_SETTINGS``."""
    source: str
    """The server that has it."""
    filled: GivenVariable
    """The variable of ``host`` with that value. A mapping keeps its other keys."""


def check(servers: Mapping[str, Iterable[GivenVariable]]) -> Iterator[dict[str, str]]:
    """Yield ``host``, ``what`` and ``remedy`` of each setting of the whole run that is given with different values.

    servers: the valid variables of each server of the run.
    """
    settings_by_host = {host: by_setting(variables) for host, variables in servers.items()}
    for path in sorted(RUN_SETTINGS):
        name = path.partition(".")[0]
        values = _distinct_values(path, settings_by_host)
        if len(values) > 1:
            setting = settings()[PREFIX + name]
            descriptions = [
                _describe_value(setting, value, settings_by_host[host][name], host) for host, value in values.items()
            ]
            remedy = f"It applies to the whole run: give all servers the same value. {_HINTS.get(name, '')}"
            yield {"host": "", "what": f"{PREFIX}{path} is {' and '.join(descriptions)}", "remedy": remedy.strip()}


def find_gaps(servers: Mapping[str, Iterable[GivenVariable]]) -> Iterator[Gap]:
    """Yield what each server has to get, so that it does not matter which of them is the first of the run.

    Settings that are invalid, or whose values differ, are left to the checks.
    """
    variables_by_host = {host: list(variables) for host, variables in servers.items()}
    settings_by_host = {host: by_setting(variables) for host, variables in variables_by_host.items()}
    for path in sorted(RUN_SETTINGS):
        name, _dot, key = path.partition(".")
        setting = settings()[PREFIX + name]
        values = _distinct_values(path, settings_by_host)
        if len(values) != 1 or any(_has_mistake(setting, variables) for variables in variables_by_host.values()):
            continue
        source, value = values.popitem()
        for host, host_settings in settings_by_host.items():
            if _value_at(path, host_settings) != value:
                filled_value = {**value_of(name, host_settings), key: value} if key else value
                variable_name = host_settings[name].name if name in host_settings else setting.name
                host_settings[name] = GivenVariable(variable_name, filled_value, settings_by_host[source][name].place)
                yield Gap(host, path, source, host_settings[name])


def _has_mistake(setting: Setting, variables: Iterable[GivenVariable]) -> bool:
    """Return whether a server has an invalid value for a setting, under any of its names."""
    for variable in variables:
        if setting_of(variable.name) is not setting:
            continue
        if variable.unreadable:
            return True
        _value, mistakes = read(setting, variable.value)
        if mistakes:
            return True
    return False


def _distinct_values(path: str, settings_by_host: Mapping[str, Mapping[str, GivenVariable]]) -> dict[str, Any]:
    """Return each value that is given for a setting or its key, by the first server that has it."""
    distinct: dict[str, Any] = {}
    for host, host_settings in settings_by_host.items():
        value = _value_at(path, host_settings) if path.partition(".")[0] in host_settings else None
        if not is_blank(value) and value not in distinct.values():
            distinct[host] = value
    return distinct


def _value_at(path: str, variables: Mapping[str, GivenVariable]) -> Any:
    name, _dot, key = path.partition(".")
    value = value_of(name, variables)
    return value.get(key) if key else value


def by_setting(variables: Iterable[GivenVariable]) -> dict[str, GivenVariable]:
    """Return the variables that have a value, by their setting without its prefix. A role's own name counts first."""
    variable_of_setting = {}
    # Names without the collection's prefix come last, and so replace the others.
    for variable in sorted(variables, key=lambda variable: not variable.name.startswith(PREFIX)):
        setting = setting_of(variable.name)
        if setting and not is_blank(variable.value):
            variable_of_setting[setting.name.removeprefix(PREFIX)] = variable
    return variable_of_setting


def value_of(name: str, variables: Mapping[str, GivenVariable]) -> Any:
    """Return a server's value of a setting, or the default. ``variables``: by their setting without its prefix."""
    written_value = variables[name].value if name in variables else None
    value, _mistakes = read(settings()[PREFIX + name], written_value)
    return value


def _describe_value(setting: Setting, value: Any, variable: GivenVariable, host: str) -> str:
    """Return a server's value for a message, with its place. A secret or long value is not shown."""
    shown = "given" if setting.secret or len(repr(value)) > _MAX_SHOWN_LENGTH else repr(value)
    place = f" ({variable.place})" if variable.place else ""
    return f"{shown} for {host}{place}"
