# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings as the defaults of options that a task omits.

The action reads them from the variables of the task's host. So they are not in the task, which Ansible would show.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import Any

from ...settings.check import ROLE_PREFIX, GivenVariable
from ...settings.spec import PREFIX, Setting, settings
from ...settings.values import Mistake, is_blank, read
from ..base.specification import OptionSpec, SiteDefault
from .setting_variables import resolve_variable

_GROUP_SUFFIX = re.compile(r"\..*|_(user|password)$")
"""Part of a name to remove, so that settings that belong together get the same name: those of one account, or of the
domain controller."""


def apply_setting_defaults(
    default_settings: Mapping[str, str], arguments: Mapping[str, Any], variables: Mapping[str, Any], templar: Any
) -> tuple[dict[str, Any], list[dict[str, str]]]:
    """Return the options that come from settings because the task omits them, and the mistakes in these settings.

    default_settings: option -> its setting. The options of an account, or of a domain controller, all come either
    from the task or from the settings, so that a password is never sent to a host that it was not meant for. A
    timeout changes nothing about that, so the task may have its own.
    """
    groups_in_task = {
        _GROUP_SUFFIX.sub("", setting)
        for option, setting in default_settings.items()
        if arguments.get(option) is not None and not _is_only_timeout(setting, arguments[option])
    }
    defaults: dict[str, Any] = {}
    mistakes: dict[Mistake, None] = {}
    for option, setting in default_settings.items():
        if _GROUP_SUFFIX.sub("", setting) not in groups_in_task:
            value, setting_mistakes = _read_setting_or_key(setting, variables, templar)
            mistakes |= dict.fromkeys(setting_mistakes)
            if value in (None, [], {}):
                continue
            if arguments.get(option) is None:
                defaults[option] = value
            elif setting == "directory":
                defaults[option] = {**value, **arguments[option]}
    return defaults, _as_problems(mistakes)


def _is_only_timeout(setting: str, given: object) -> bool:
    """Return whether a task's option says nothing about the domain controller but how long to wait for it."""
    if setting == "directory":
        return isinstance(given, Mapping) and given.keys() == {"timeout"}
    return setting == "directory.timeout"


def apply_site_defaults(
    site_defaults: Iterable[SiteDefault],
    spec: Mapping[str, OptionSpec],
    arguments: Mapping[str, Any],
    variables: Mapping[str, Any],
    templar: Any,
) -> tuple[dict[str, Any], list[dict[str, str]]]:
    """Return the omitted options for which the site has a setting, and the mistakes in these settings."""
    defaults = {}
    problems = []
    for option, setting, if_option, has_value in site_defaults:
        if arguments.get(option) is not None:
            continue
        if if_option and arguments.get(if_option, spec[if_option].get("default")) != has_value:
            continue
        value, setting_problems = read_site_setting(setting, variables, templar)
        problems += setting_problems
        required_keys = [key for key, rules in spec[option].get("options", {}).items() if rules.get("required")]
        if not is_blank(value) and all(key in value for key in required_keys):
            defaults[option] = value
    return defaults, problems


def read_site_setting(setting: str, variables: Mapping[str, Any], templar: Any) -> tuple[Any, list[dict[str, str]]]:
    """Return what the site has written for a setting or one of its keys, and the mistakes in it.

    A role's name for the setting does not count: it has the setting's default, and outlasts the role in a user's play.
    """
    name, _dot, key = setting.partition(".")
    rules = replace(settings()[PREFIX + name], default=None)
    value, mistakes = _read_variable(rules, rules.name, variables, templar)
    return (value or {}).get(key) if key else value, _as_problems(mistakes)


def is_set(setting: str, variables: Mapping[str, Any], templar: Any) -> bool:
    """Return whether a setting has a value under one of its names, even one that equals its default."""
    rules = replace(settings()[PREFIX + setting], default=None)
    names = [name for name in _variable_names(setting, variables) if name in variables]
    return bool(names) and not is_blank(_read_variable(rules, names[0], variables, templar)[0])


def _as_problems(mistakes: Iterable[Mistake]) -> list[dict[str, str]]:
    return [
        {"what": ": ".join(filter(None, (mistake.what, mistake.why))), "remedy": mistake.remedy} for mistake in mistakes
    ]


def _read_setting_or_key(setting: str, variables: Mapping[str, Any], templar: Any) -> tuple[Any, list[Mistake]]:
    """Return the value of a setting, or of one of its keys, for a host, and the mistakes in it."""
    setting_name, _dot, key = setting.partition(".")
    name = next((name for name in _variable_names(setting_name, variables) if name in variables), "")
    value, mistakes = read_setting(setting_name, variables, templar, name)
    return (value or {}).get(key) if key else value, mistakes


def read_setting(setting: str, variables: Mapping[str, Any], templar: Any, name: str = "") -> tuple[Any, list[Mistake]]:
    """Return the value of a setting and the mistakes in it. ``name``: its variable, if that is not the usual one."""
    return _read_variable(settings()[PREFIX + setting], name or PREFIX + setting, variables, templar)


def _read_variable(rules: Setting, name: str, variables: Mapping[str, Any], templar: Any) -> tuple[Any, list[Mistake]]:
    written = (
        resolve_variable(templar, name, variables[name], rules) if name in variables else GivenVariable(rules.name)
    )
    if written.unreadable:
        # Code that needs the password reports that it is missing. Without it, a server can still be returned to
        # service.
        return None, [] if rules.secret else [written.unreadable_mistake]
    return read(rules, written.value, written.name)


def _variable_names(setting: str, variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield the names that a setting can have, beginning with that of the current role."""
    if variables.get("role_name") and variables.get("ansible_collection_name") == "mailops.exchange":
        yield f"{variables['role_name']}_{setting}"
    yield from (ROLE_PREFIX + setting, PREFIX + setting)
