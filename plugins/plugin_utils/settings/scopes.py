# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The scope of each setting: it counts for each server, or one value counts for all servers of a run."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from .check import Given, setting_of
from .spec import PREFIX, Setting, settings
from .values import is_blank, read

RUN = frozenset(
    {
        *("update", "hosts", "controllers", "approved_plan", "start_after", "stop_after", "take_over"),
        *("directory", "directory_preparation", "directory_controllers", "replication_timeout", "controller_timeout"),
        *("lanes", "sites_at_once", "members_at_once", "canary", "copies_left", "databases_home", "dead_members"),
        "standby_copies",
        *("rehearsed", "rehearsal", "show_plan", "records", "metrics", "width"),
        *("windows_categories", "windows_accept", "windows_reject"),
        *("statements", "overrides", "backup_age", "backup_timeout", "setup_method"),
        *("home", "failover_test", "upgrade_method", "max_virtual_servers", "passive_cluster_service"),
        *("set_failure", "front_ends_done", "elsewhere_timeout", "connector", "addons", "addon_commands"),
        *(f"hooks.{place}" for place in ("before_run", "after_run", "before_wave", "after_wave", "always")),
    }
)
"""Settings, and keys of settings, that are read once for all servers: by the plan, or by a task with ``run_once``."""
SERVER = frozenset(
    {
        *("catalogue", "verify_package", "copy_medium", "share", "share_user", "share_password"),
        *("setup_user", "setup_password", "setup_trial", "shell", "cmdlets", "snap_in", "hooks", "step_tasks"),
        *(f"{check}_failure" for check in ("mail", "web", "databases", "copies", "components", "health", "events")),
        *("mail_test", "mail_port", "web_port", "interfering_services", "keep_services"),
        *("clock_tolerance", "disk_space", "language", "internet_facing", "front_end", "load_balanced"),
        *("rotation", "rotation_state", *(f"rotation_{moment}_tasks" for moment in ("state", "leave", "join"))),
        *(f"connector_{part}" for part in ("method", "command", "source", "maps", "shipped_maps")),
        *("upgrade_command", "addon_source", "optimizer"),
        *(f"{wait}_timeout" for wait in ("drain", "join", "reach", "group", "service", "queue", "copy", "install")),
        *(f"{wait}_timeout" for wait in ("restart", "optimizer", "upgrade", "database")),
    }
)
"""Settings that count for each server. So do all settings of the connections."""
_WITH_HOSTS = "Use the key hosts to limit an entry to certain servers."
_HINTS = {
    "update": "To give some servers another update, run them separately with --limit.",
    "statements": _WITH_HOSTS,
    "overrides": _WITH_HOSTS,
}
_SHOWN = 60
"""Most characters of a value in a message."""


class Gap(NamedTuple):
    """A setting of the whole run that one server lacks, and another one has."""

    host: str
    path: str
    """The setting without its prefix, or its key, as in ``RUN``."""
    source: str
    """The server that has it."""
    filled: Given
    """The variable of ``host`` with that value. A mapping keeps its other keys."""


def check(servers: Mapping[str, Iterable[Given]]) -> Iterator[dict[str, str]]:
    """Yield ``host``, ``what`` and ``remedy`` of each setting of the whole run that is given with different values.

    servers: the valid variables of each server of the run.
    """
    given = {host: by_setting(variables) for host, variables in servers.items()}
    for path in sorted(RUN):
        name = path.partition(".")[0]
        values = _distinct_values(path, given)
        if len(values) > 1:
            rules = settings()[PREFIX + name]
            told = [_describe(rules, value, given[host][name], host) for host, value in values.items()]
            remedy = f"It applies to the whole run: give all servers the same value. {_HINTS.get(name, '')}"
            yield {"host": "", "what": f"{PREFIX}{path} is {' and '.join(told)}", "remedy": remedy.strip()}


def find_gaps(servers: Mapping[str, Iterable[Given]]) -> Iterator[Gap]:
    """Yield what each server has to get, so that it does not matter which of them is the first of the run.

    Settings that are invalid, or whose values differ, are left to the checks.
    """
    variables = {host: [*own] for host, own in servers.items()}
    given = {host: by_setting(own) for host, own in variables.items()}
    for path in sorted(RUN):
        name, _dot, key = path.partition(".")
        rules = settings()[PREFIX + name]
        values = _distinct_values(path, given)
        written = (each for own in variables.values() for each in own if setting_of(each.name) is rules)
        if len(values) != 1 or any(each.unreadable or read(rules, each.value)[1] for each in written):
            continue
        source, value = values.popitem()
        for host, own in given.items():
            if _value_at(path, own) != value:
                whole = {**value_of(name, own), key: value} if key else value
                own[name] = Given(own[name].name if name in own else rules.name, whole, given[source][name].place)
                yield Gap(host, path, source, own[name])


def _distinct_values(path: str, given: Mapping[str, Mapping[str, Given]]) -> dict[str, Any]:
    """Return each value that is given for a setting or its key, by the first server that has it."""
    distinct: dict[str, Any] = {}
    for host, own in given.items():
        value = _value_at(path, own) if path.partition(".")[0] in own else None
        if not is_blank(value) and value not in distinct.values():
            distinct[host] = value
    return distinct


def _value_at(path: str, variables: Mapping[str, Given]) -> Any:
    name, _dot, key = path.partition(".")
    value = value_of(name, variables)
    return value.get(key) if key else value


def by_setting(variables: Iterable[Given]) -> dict[str, Given]:
    """Return the variables that have a value, by their setting without its prefix. A role's own name counts first."""
    ordered = sorted(variables, key=lambda each: not each.name.startswith(PREFIX))
    known = ((setting_of(each.name), each) for each in ordered if not is_blank(each.value))
    return {setting.name.removeprefix(PREFIX): each for setting, each in known if setting}


def value_of(name: str, variables: Mapping[str, Given]) -> Any:
    """Return a server's value of a setting, or the default. variables: see ``by_setting``."""
    return read(settings()[PREFIX + name], variables[name].value if name in variables else None)[0]


def _describe(rules: Setting, value: Any, given: Given, host: str) -> str:
    """Return a server's value for a message, with its place. A secret or long value is not shown."""
    shown = "given" if rules.secret or len(repr(value)) > _SHOWN else repr(value)
    place = f" ({given.place})" if given.place else ""
    return f"{shown} for {host}{place}"
