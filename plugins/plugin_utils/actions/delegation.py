# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings of a user's task with ``delegate_to``. Ansible takes only the connection from the other host."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from ..settings.spec import PREFIX
from .setting_defaults import read_setting

_COMPANIONS = {
    "setup_user": "setup_password",
    "setup_password": "setup_user",
    "share_user": "share_password",
    "share_password": "share_user",
    "directory": "directory_controllers",
}
"""Setting -> the one that has to come from the same host, so that no password goes where it was not meant to."""


class SettingSource(NamedTuple):
    """The variables from which a task reads settings, and the templar that evaluates them."""

    variables: Mapping[str, Any]
    templar: Any


def with_server_settings(play: SettingSource, server: str) -> SettingSource:
    """Return the variables of the server to which a task is delegated, completed with those of the play's host."""
    delegated = (play.variables.get("ansible_delegated_vars") or {}).get(server)
    if not delegated or server not in play.variables.get("hostvars", ()):
        return play
    # In the delegated variables, those of the task and the play have their usual precedence over the inventory.
    names = play.variables["hostvars"].raw_get(server)
    of_server = {name: delegated[name] for name in names if delegated.get(name) is not None}
    variables = {**play.variables, **of_server, "inventory_hostname": server}
    templar = play.templar.copy_with_new_env(available_variables=variables)
    foreign = {
        PREFIX + companion
        for setting, companion in _COMPANIONS.items()
        if PREFIX + setting in of_server
        and delegated.get(PREFIX + companion) is None
        and read_setting(setting, variables, templar)[0] != read_setting(setting, *play)[0]
    }
    variables = {name: value for name, value in variables.items() if name not in foreign}
    return SettingSource(variables, templar.copy_with_new_env(available_variables=variables))
