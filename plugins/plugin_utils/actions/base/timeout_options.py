# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The origin of a task's time limits: a setting, its default, or the user's own option."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...hosts.timeouts import Timeout
from ...settings.spec import PREFIX
from ...settings.values import is_blank
from ..delegation import SettingSource
from ..settings.setting_defaults import is_set, read_setting
from .specification import SiteDefault

_OF_GROUP = ("group_timeout", "database_timeout")
_PASSED_BY_ROLES: Mapping[str, Mapping[str, tuple[str, ...]]] = {
    "cluster_group": {"timeout": _OF_GROUP},
    "cluster_info": {"settle": ("group_timeout",)},
    "cluster_resource": {"timeout": _OF_GROUP},
    "exchange_info": {"reach_timeout": ("elsewhere_timeout",)},
    "host_info": {"settle": ("group_timeout",), "reach_timeout": ("reach_timeout",)},
    "preflight_facts": {"reach_timeout": ("controller_timeout",)},
    "run_lock": {"reach_timeout": ("elsewhere_timeout",)},
    "virtual_server": {"timeout": _OF_GROUP},
}
"""Module -> option -> the settings that a role passes there, where the module's documentation does not name them all.
The value shows which one it is."""


def named_timeouts(
    module: str,
    options: Mapping[str, Any],
    written: Mapping[str, Any],
    source: SettingSource,
    *,
    default_settings: Mapping[str, str],
    site_defaults: Sequence[SiteDefault],
    is_ours: bool,
) -> dict[str, Timeout]:
    """Return the options that are time limits which an operator can raise.

    ``written``: the task's own arguments. ``is_ours``: whether the task is one of the collection.
    """
    documented = _documented_settings(default_settings, site_defaults, options)
    candidates = {option: (setting,) for option, setting in documented.items()} | {**_PASSED_BY_ROLES.get(module, {})}
    timeouts = {}
    for option, settings in candidates.items():
        seconds = options.get(option)
        if not seconds:
            continue
        if is_blank(written.get(option)):
            # A setting that counts only "if that is set" does not reach the collection's own tasks.
            if setting := (default_settings if is_ours else documented).get(option):
                timeouts[option] = Timeout.of(seconds, PREFIX + setting, is_default=not is_set(setting, *source))
        elif not is_ours:
            timeouts[option] = Timeout.of(seconds, f"the task's option {option}")
        elif names := [PREFIX + name for name in settings if read_setting(name, *source)[0] == seconds]:
            timeouts[option] = Timeout.of(seconds, " and ".join(names))
    return timeouts


def _documented_settings(
    default_settings: Mapping[str, str], site_defaults: Sequence[SiteDefault], options: Mapping[str, Any]
) -> dict[str, str]:
    """Return option -> the timeout setting that is its default in a task with these options."""
    settings = dict(default_settings)
    for option, setting, if_option, has_value in site_defaults:
        if not if_option or options[if_option] == has_value:
            settings[option] = setting
    return {option: setting for option, setting in settings.items() if setting.endswith("_timeout")}
