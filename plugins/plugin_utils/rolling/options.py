# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The options of a plan, their values and defaults, and the messages for wrong ones."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from typing import Any

from ..formats.update import Update
from ..updates.directory_requirements import PREPARATION_METHODS
from ..updates.kinds import kind_of
from ..updates.problems import Problems
from ..updates.procedures import ADDONS
from ..updates.task_updates import WINDOWS_UPDATES
from .draft import Options

CHOICE_OPTIONS: dict[str, tuple[str, ...]] = {
    "home": ("preferred", "as_found", "stay"),
    "failover_test": ("all", "one", "none"),
    "upgrade_method": ("operator", "command"),
    "setup_method": ("auto", "operator", "command"),
    "connector": ("upgrade", "leave"),
    "set_failure": ("hold", "serve_with_updated"),
    "addons": ("upgrade", "leave"),
    "passive_cluster_service": ("stopped", "running"),
    "databases_home": ("preference", "found"),
    "directory_preparation": PREPARATION_METHODS,
}
"""Options with a closed list of values. The first value is the default."""
WINDOWS_UPDATE_OPTIONS = ("windows_categories", "windows_accept", "windows_reject")
"""Options that choose among the updates of Windows Update. Only plans for these show them.

So a digest approves this choice, and not the KB articles that it leads to, which may change at any moment.
"""
OTHER_OPTIONS = (
    *WINDOWS_UPDATE_OPTIONS,
    "max_virtual_servers",
    "front_ends_done",
    "dead_members",
    "addon_commands",
    "lanes",
    "canary",
    "copies_left",
    "standby_copies",
    "members_at_once",
    "sites_at_once",
)
"""Options with other values:

* ``max_virtual_servers``: how many virtual servers a node may have at a time; 0 (default) for no limit of the run.
* ``front_ends_done``: front-ends outside of the run that have the update.
* ``dead_members``: servers outside of the run that never come back.
* ``addon_commands``: add-ons of Exchange 5.5 with a custom command line for their setup, which need no operator.
* ``lanes``: how many clusters and single servers are updated in parallel; 0 for all.
* ``canary``: whether the first turn of each kind has a wave of its own.
* ``copies_left``: how many copies that can serve each database of a DAG keeps during a turn; None for
  the default of ``dag/maintenance_checks.py``.
* ``standby_copies``: whether a database with no other target may use a standby copy; see ``dag/standby.py``.
* ``members_at_once``: how many members of a DAG may be out of service at once; ``most`` for as many as
  the group can spare.
* ``sites_at_once``: in how many sites a single Mailbox server may be out of service at once; ``most`` for all."""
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
"""Options whose default is part of digests that operators have approved. This list never changes."""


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
    names = (*CHOICE_OPTIONS, *OTHER_OPTIONS)
    for name in sorted(set(options) - set(names)):
        problems.add("", f"The option {name!r} is not known.", f"The options are {', '.join(names)}.")
    chosen = {}
    for name, choices in CHOICE_OPTIONS.items():
        chosen[name] = str(options.get(name) or choices[0])
        if chosen[name] not in choices:
            problems.add("", f"{name} cannot be {chosen[name]!r}.", f"Choose one of {', '.join(choices)}.")
    max_virtual_servers = _read_whole_number(options, "max_virtual_servers", problems)
    lanes = _read_whole_number(options, "lanes", problems)
    copies_left = None if options.get("copies_left") is None else _read_whole_number(options, "copies_left", problems)
    members_at_once = _read_count_at_once(options, "members_at_once", problems)
    sites_at_once = _read_count_at_once(options, "sites_at_once", problems)
    canary = _read_flag(options, "canary", problems)
    front_ends_done = _read_server_names(options, "front_ends_done", problems)
    dead_members = _read_server_names(options, "dead_members", problems)
    addon_commands = options.get("addon_commands") or []
    if isinstance(addon_commands, str) or not set(addon_commands) <= set(ADDONS):
        problems.add("", f"addon_commands cannot be {addon_commands!r}.", f"Specify a list of {', '.join(ADDONS)}.")
        addon_commands = []
    return Options(
        **chosen,
        max_virtual_servers=max_virtual_servers,
        front_ends_done=front_ends_done,
        dead_members=dead_members,
        addon_commands=tuple(addon_commands),
        lanes=lanes,
        canary=canary,
        standby_copies=_read_flag(options, "standby_copies", problems),
        copies_left=copies_left,
        members_at_once=members_at_once,
        sites_at_once=sites_at_once,
        windows_categories=_read_texts(options, "windows_categories"),
        windows_accept=_read_texts(options, "windows_accept"),
        windows_reject=_read_texts(options, "windows_reject"),
    )


def _read_texts(options: Mapping[str, Any], name: str) -> tuple[str, ...]:
    return tuple(str(item) for item in options.get(name) or ())


def _read_flag(options: Mapping[str, Any], name: str, problems: Problems) -> bool:
    """Return an option that is true or false, and report any other value as a problem."""
    value = options.get(name) or False
    if not isinstance(value, bool):
        problems.add("", f"{name} cannot be {value!r}.", "Specify true or false.")
    return value is True


def _read_count_at_once(options: Mapping[str, Any], name: str, problems: Problems) -> int | str:
    """Return an option that is a number from 1 or ``most``, and report any other value as a problem."""
    value = options.get(name) or 1
    if value == MOST:
        return MOST
    if str(value).isdecimal() and int(value) > 0:
        return int(value)
    problems.add("", f"{name} cannot be {value!r}.", f"Specify a whole number from 1, or {MOST}.")
    return 1


def _read_server_names(options: Mapping[str, Any], name: str, problems: Problems) -> tuple[str, ...]:
    """Return an option that is a list of servers, and report any other value as a problem."""
    value = options.get(name) or []
    if not isinstance(value, str) and all(isinstance(item, str) for item in value):
        return tuple(value)
    problems.add("", f"{name} cannot be {value!r}.", "Specify a list of server names.")
    return ()


def _read_whole_number(options: Mapping[str, Any], name: str, problems: Problems) -> int:
    """Return an option that is a whole number, and report any other value as a problem."""
    value = options.get(name) or 0
    if isinstance(value, int) and not isinstance(value, bool) and value >= 0:
        return value
    problems.add("", f"{name} cannot be {value!r}.", "Specify a whole number; 0 is no limit.")
    return 0
