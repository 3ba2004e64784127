# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of a user's task with ``delegate_to``. Ansible takes only the connection from the other host."""

from collections.abc import Callable, Mapping
from typing import Any, NamedTuple

from ansible.vars.plugins import get_vars_from_inventory_sources

from ..ansible_internals import inventory_of, inventory_sources, names_set_by_tasks
from ..settings.spec import PREFIX, settings
from .settings.setting_defaults import read_setting

_COMPANIONS = {
    "setup_user": "setup_password",
    "setup_password": "setup_user",
    "share_user": "share_password",
    "share_password": "share_user",
    "directory": "directory_controllers",
}
"""Setting -> the one that has to come from the same host, so that no password goes where it was not meant to."""
_FORCED_CHECK_MODE = f"{PREFIX}rehearsal"
"""It counts from either host, so the play never replaces the value of the server."""


class SettingSource(NamedTuple):
    """The variables from which a task reads settings, and the templar that evaluates them."""

    variables: Mapping[str, Any]
    templar: Any


def with_server_settings(play: SettingSource, server: str, loader: Any, warn: Callable[[str], None]) -> SettingSource:
    """Return the variables of the server to which a task is delegated, completed with those of the play's host.

    What the play has set by set_fact or include_vars wins over what the server has only from the group ``all``.
    """
    delegated = (play.variables.get("ansible_delegated_vars") or {}).get(server)
    if not delegated or server not in play.variables.get("hostvars", ()):
        return play

    hostvars = play.variables["hostvars"]
    # In the delegated variables, those of the task and the play have their usual precedence over the inventory.
    of_server = {name: delegated[name] for name in hostvars.raw_get(server) if delegated.get(name) is not None}
    set_by_play = names_set_by_tasks(hostvars, play.variables["inventory_hostname"])
    if set_by_play is None:
        _warn_of_unknown_origin(play, server, of_server, warn)
    elif replaced := (set_by_play & of_server.keys()) - {_FORCED_CHECK_MODE}:
        replaced -= _own_names(hostvars, server, loader)
        replaced -= _halves(play, _combine(play, server, _without(of_server, replaced)))
        of_server = _without(of_server, replaced)

    combined = _combine(play, server, of_server)
    foreign = {
        PREFIX + companion
        for setting, companion in _COMPANIONS.items()
        if PREFIX + setting in of_server
        and delegated.get(PREFIX + companion) is None
        and _differs(setting, play, combined)
    }
    return _combine(SettingSource(_without(play.variables, foreign), play.templar), server, of_server)


def _combine(play: SettingSource, server: str, of_server: Mapping[str, Any]) -> SettingSource:
    variables = {**play.variables, **of_server, "inventory_hostname": server}
    return SettingSource(variables, play.templar.copy_with_new_env(available_variables=variables))


def _without(variables: Mapping[str, Any], names: set[str]) -> dict[str, Any]:
    return {name: value for name, value in variables.items() if name not in names}


def _differs(setting: str, play: SettingSource, combined: SettingSource) -> bool:
    return bool(read_setting(setting, *play)[0] != read_setting(setting, *combined)[0])


def _halves(play: SettingSource, combined: SettingSource) -> set[str]:
    """Return the variables of each account or directory that would not come whole from the play's host."""
    pairs = [pair for pair in _COMPANIONS.items() if any(_differs(setting, play, combined) for setting in pair)]
    return {PREFIX + setting for pair in pairs for setting in pair}


def _own_names(hostvars: Any, server: str, loader: Any) -> set[str]:
    """Return the variables that a server has from tasks, as a host, or from a group other than ``all``."""
    host = inventory_of(hostvars).get_host(server)
    owners = [host, *(group for group in host.get_groups() if group.name != "all")]
    folders = [*inventory_sources(hostvars), loader.get_basedir()]
    return {
        *(name for owner in owners for name in owner.vars),
        *get_vars_from_inventory_sources(loader, folders, owners, "task"),
        *(names_set_by_tasks(hostvars, server) or ()),
    }


def _warn_of_unknown_origin(
    play: SettingSource, server: str, of_server: Mapping[str, Any], warn: Callable[[str], None]
) -> None:
    combined = _combine(play, server, of_server)
    shared = (settings().keys() & of_server.keys() & play.variables.keys()) - {_FORCED_CHECK_MODE}
    if names := sorted(name for name in shared if _differs(name.removeprefix(PREFIX), play, combined)):
        warn(
            f"This task takes {', '.join(names)} from {server}, because Ansible does not tell whether the play's value "
            "comes from set_fact or include_vars. To use the play's value, specify the option in the task."
        )
