# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which extra variables an advised command repeats. A password may have any name, so only known ones are."""

import re

from ...settings.check import setting_of
from ...settings.spec import options_of
from ..scrub import names_secret, scrub
from .extra_vars import Variable, join_variables, split_variables

_OF_PLAYBOOKS = frozenset(
    {
        *("ansible_user", "stated", "only_statements", "fail_if_current", "mail_test", "package_sources"),
        *("controller", "server", "trust", "capture", "catalogue_file", "catalogue_source"),
        *("maintenance", "maintenance_server", "exchange_maintenance_state"),
        *("update", "check", "backup", "who", "what", "faults", "mishaps", "seed", "rehearsal"),
        *("timer_catalogue", "timer_delay", "timer_end", "timer_override_databases", "timer_override_reason"),
        *("timer_recipient", "timer_relay", "timer_require_tls", "timer_sender", "timer_start", "timer_state"),
        *("timer_updates", "start_after", "stop_after"),
        *("cluster_node_online_timeout", "load_balancing_drain_timeout", "load_balancing_pool"),
    }
)
_ROLES = ("awx_setup", "connection_doctor", "dress_rehearsal", "preflight")
_NESTED_PASSWORD = re.compile(r"""passw\w*["']?\s*:""", re.IGNORECASE)
_LOGON_IN_URL = re.compile(r"://[^/\s]*@")


def without_secrets(argument: str) -> tuple[str, list[str]]:
    """Return the argument of ``-e`` without the variables that may be secret, and the names of those."""
    shown: list[Variable] = []
    hidden: list[str] = []
    is_shown = False
    follows_setting = False
    for variable in split_variables(argument):
        # A word without a name continues the value before it. After a setting, it is a mistake that nothing quotes.
        if variable.name:
            is_shown = _is_own(variable.name) and not _has_secret(variable)
            follows_setting = setting_of(variable.name) is not None
        if is_shown and (variable.name or not follows_setting):
            shown.append(variable)
        else:
            hidden.append(variable.name if variable.name.isidentifier() else "")
    return (join_variables(argument, shown) if hidden else argument), hidden


def _is_own(name: str) -> bool:
    if name in _OF_PLAYBOOKS or setting_of(name):
        return True
    return any(name in options_of(role) for role in _ROLES if name.startswith(role))


def _has_secret(variable: Variable) -> bool:
    if names_secret(variable.name) or scrub(variable.text) != variable.text:
        return True
    return any(pattern.search(variable.text) for pattern in (_NESTED_PASSWORD, _LOGON_IN_URL))
