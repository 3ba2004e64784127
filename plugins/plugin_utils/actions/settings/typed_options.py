# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the options of the command line with the inventory: what they replace, and where they have no effect."""

import re
import time
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from ansible import context
from ansible.inventory.manager import split_host_pattern
from ansible.plugins.loader import connection_loader
from ansible.utils.vars import load_extra_vars
from ansible.vars.manager import VariableManager

from ...ansible_internals import drop_extra_vars, inventory_of, limit_patterns
from ...settings import scopes, slips, window
from ...settings.check import GivenVariable
from ...settings.run_checks import WINDOW_SETTINGS, Problem, VariablesByHost
from ...settings.spec import PREFIX, settings
from ...settings.values import is_blank, read
from ..ansible_config import ansible_setting
from .setting_variables import resolve_variable

_START = f"{PREFIX}start_after"
_END = f"{PREFIX}stop_after"


def connection_problems() -> list[Problem]:
    """Return a problem if ``-c`` names no connection plugin."""
    name = context.CLIARGS.get("connection")
    if not name or name == ansible_setting("DEFAULT_TRANSPORT"):
        return []
    return [] if connection_loader.has_plugin(name) else [slips.unknown_connection(name)]


class TypedOptions:
    """The limit and the extra variables of a command. ``servers``: those of the run, with their settings."""

    def __init__(
        self, task: Any, loader: Any, templar: Any, task_vars: Mapping[str, Any], servers: VariablesByHost
    ) -> None:
        """Save the arguments. The inventory is read again only if an extra variable concerns the window."""
        self._task = task
        self._loader = loader
        self._templar = templar
        self._task_vars = task_vars
        self._servers = servers
        self._extra = load_extra_vars(loader)

    def ignored_restrictions(self, host_pattern: str) -> list[Problem]:
        """Return the exclusions and times that have no effect. ``host_pattern``: the value of the setting hosts."""
        return [*self._missed_exclusions(host_pattern), *self._ignored_times()]

    def replaced_start(self) -> str:
        """Return the start of the maintenance window that a blank extra variable has removed, or an empty text."""
        if _START not in self._extra or not is_blank(self._extra[_START]):
            return ""
        return self._configured(_START)

    def overridden_window(self) -> dict[str, str]:
        """Return ``start`` and ``end`` of the inventory's maintenance window, if extra variables have replaced it."""
        if _START not in self._extra and _END not in self._extra:
            return {}
        start = self._configured(_START)
        end = self._configured(_END)
        variables = scopes.by_setting(next(iter(self._servers.values()), ()))
        given = (scopes.value_of("start_after", variables), scopes.value_of("stop_after", variables))
        return {"start": start, "end": end} if window.is_overridden((start, end), given, time.time()) else {}

    def _configured(self, name: str) -> str:
        """Return the value that a setting of the window would have without -e, or an empty text."""
        for variables in self._without_extra_vars:
            templar = self._templar.copy_with_new_env(available_variables={**variables, **self._extra})
            value, mistakes = read(settings()[name], resolve_variable(templar, name, variables.get(name)).value)
            if value and not mistakes:
                return str(value)
        return ""

    def _missed_exclusions(self, host_pattern: str) -> Iterator[Problem]:
        patterns = split_host_pattern(host_pattern)
        if context.CLIARGS.get("subset"):
            patterns += limit_patterns(self._task_vars["hostvars"])
        if any(pattern.startswith("!") for pattern in patterns):
            addresses = {host: self._address(host) for host in self._servers}
            yield from slips.missed_exclusions(patterns, self._task_vars["groups"], addresses)

    def _address(self, host: str) -> str:
        return str(self._task_vars["hostvars"].raw_get(host).get("ansible_host") or host)

    def _ignored_times(self) -> Iterator[Problem]:
        # The window is the same for all servers.
        variables: Sequence[GivenVariable] = next(iter(self._servers.values()), ())
        for name in WINDOW_SETTINGS:
            if name in self._extra and not self._is_forwarded(name):
                given = resolve_variable(self._templar, PREFIX + name, self._extra[name]).value
                yield from slips.ignored_time(name, given, scopes.value_of(name, scopes.by_setting(variables)))

    def _is_forwarded(self, name: str) -> bool:
        """Return whether the setting is a template with the variable of its short name. It may add a time zone."""
        written = [variables.get(PREFIX + name) for variables in (self._extra, *self._without_extra_vars)]
        return any(isinstance(value, str) and re.search(rf"\b{name}\b", value) for value in written)

    @cached_property
    def _without_extra_vars(self) -> list[Mapping[str, Any]]:
        """The variables that each server would have in this play without -e."""
        inventory = inventory_of(self._task_vars["hostvars"])
        manager = VariableManager(loader=self._loader, inventory=inventory)
        drop_extra_vars(manager)
        return [manager.get_vars(play=self._task.get_play(), host=inventory.get_host(host)) for host in self._servers]
