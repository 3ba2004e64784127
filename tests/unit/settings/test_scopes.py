# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every setting counts for each server, or one value counts for all servers of a run."""

import json
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import default_settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import scopes
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.check import GivenVariable, check
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX, Setting, settings
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.table import (
    ROWS,
    RUN_SETTINGS,
    Reader,
    read_by,
)

ROLES = Path(__file__).resolve().parents[3] / "roles"
SERVER_SETTINGS = frozenset(ROWS) - RUN_SETTINGS
#: Valid values of the settings whose type does not say enough.
FORMS = {
    **dict.fromkeys(("start_after", "stop_after"), "2026-11-22 04:00"),
    **dict.fromkeys(("sites_at_once", "members_at_once"), "most"),
    **{"approved_plan": "ab" * 32, "mail_test": "test@contoso.example", "language": "de", "metrics": "/srv/ex.prom"},
    **{"step_tasks": {"restart_host": "own.yml"}, "directory": {"uri": "ldap://dc1", "password": "hidden"}},
    **dict.fromkeys(("share", "addon_source", "connector_source"), "D:\\updates"),
    "ask": "always",
    "addon_commands": {"mailbox_manager": "setup.exe"},
}
HOOKS = settings()[f"{PREFIX}hooks"].options


def other_value(setting: Setting) -> Any:
    """Return a valid value that is not the default."""
    if (name := setting.name.removeprefix(PREFIX)) in FORMS:
        return FORMS[name]
    if setting.choices:
        return next(each for each in setting.choices if each != setting.default)
    keys = {key: other_value(each) for key, each in setting.options.items() if each.required}
    one = keys or {key: other_value(each) for key, each in list(setting.options.items())[-1:]} or "other"
    return {"bool": not setting.default, "int": 3, "float": 3, "list": [one]}.get(setting.type, one)


def refusals(**servers: GivenVariable | None) -> list[str]:
    """Return what is refused if the servers have these variables."""
    given = {host: [each] if each else [] for host, each in servers.items()}
    assert check(given) == []
    return [problem["what"] for problem in scopes.check(given)]


@pytest.mark.parametrize("name", sorted(set(settings()) - {f"{PREFIX}hooks"}))
def test_only_given_values_that_differ_are_refused(name: str) -> None:
    own = GivenVariable(name, other_value(settings()[name]), "host_vars/ex2.yml, line 1")
    assert refusals(ex1=own, ex2=own) == []
    assert refusals(ex1=None, ex2=own) == refusals(ex2=own, ex1=GivenVariable(name, "")) == []
    if name.removeprefix(PREFIX) in RUN_SETTINGS and settings()[name].default not in (None, []):
        (text,) = refusals(ex1=GivenVariable(name, settings()[name].default), ex2=own)
        assert text.startswith(f"{name} is ")
        assert f"for ex2 ({own.place})" in text
        assert "for ex1" in text


@pytest.mark.parametrize("name", sorted(set(settings()) - {f"{PREFIX}hooks"}))
def test_only_a_setting_of_the_run_is_given_to_the_servers_that_lack_it(name: str) -> None:
    own, short = GivenVariable(name, other_value(settings()[name])), name.removeprefix(PREFIX)
    gaps = [*scopes.find_gaps({"ex1": [], "ex2": [own], "ex3": [GivenVariable(name, "")], "ex4": [own]})]
    assert [gap.host for gap in gaps] == (["ex1", "ex3"] if short in RUN_SETTINGS else [])
    assert all(scopes.value_of(short, {short: gap.filled}) == scopes.value_of(short, {short: own}) for gap in gaps)


def test_different_secrets_are_refused_and_not_shown() -> None:
    one, other = (
        GivenVariable(f"{PREFIX}directory", {"uri": "ldap://dc1", "password": f"hidden{end}"}) for end in "12"
    )
    assert refusals(ex1=one, ex2=None, ex3=other) == [f"{PREFIX}directory is given for ex1 and given for ex3"]


@pytest.mark.parametrize("other", [GivenVariable(f"{PREFIX}lanes", 3), GivenVariable(f"{PREFIX}lanes", "many")])
def test_nothing_is_filled_in_from_different_or_invalid_values(other: GivenVariable) -> None:
    assert [*scopes.find_gaps({"ex1": [], "ex2": [GivenVariable(f"{PREFIX}lanes", 2)], "ex3": [other]})] == []


@pytest.mark.parametrize("place", HOOKS)
def test_only_hooks_of_the_run_and_its_waves_count_for_all_servers(place: str) -> None:
    one, other = (GivenVariable(f"{PREFIX}hooks", {place: file}) for file in ("one.yml", "other.yml"))
    for_all = place == "always" or place.endswith(("_run", "_wave"))
    assert bool(refusals(ex1=one, ex2=other)) == bool([*scopes.find_gaps({"ex1": [], "ex2": [one]})]) == for_all


def test_values_are_compared_by_their_meaning_under_any_name() -> None:
    assert refusals(ex1=GivenVariable(f"{PREFIX}lanes", "2"), ex2=GivenVariable("exchange_roll_lanes", 2)) == []
    told = refusals(ex1=GivenVariable(f"{PREFIX}lanes", 0), ex2=GivenVariable("exchange_roll_lanes", 2))
    assert told == [f"{PREFIX}lanes is 0 for ex1 and 2 for ex2"]


#: Module -> settings of one server that it may read in a task for all servers.
READ_ONCE = {
    # It reads these of each server, or gets them in host_options.
    "preflight": [
        *read_by(Reader.CHECKS, Reader.ROLE_AND_WARNINGS),
        *re.findall(r"setting\('(\w+)'\)", (ROLES / "preflight/tasks/own_options.yml").read_text(encoding="utf-8")),
        *("verify_package", "setup_password", "connector_method", "connector_command"),
    ],
    # That of the server which is asked comes first.
    **dict.fromkeys(("layout_info", "database_info", "organization_info"), ("cmdlets",)),
    # It tries one account. The preflight checks use the result only for servers with that account.
    "directory_info": ("setup_user", "setup_password"),
    # It reads servers outside of the run.
    "exchange_info": ("verify_package", "database_timeout"),
    # The address is only shown, and it gets the custom tasks of all servers.
    "rolling_plan": ("mail_test", "step_tasks"),
    # It only sums up what it has found on each server.
    "connection_doctor": SERVER_SETTINGS,
}


def settings_in(text: str, variables: Mapping[str, Any], seen: set[str]) -> Iterator[str]:
    """Yield the settings of the current host that a text uses, also through variables of the roles."""
    for name in set(re.findall(r"(?<![.'\w])(?<!\(mailops_)\w+", text)) - seen:
        seen.add(name)
        if name in settings() and re.search(rf"{name} \|", text):
            yield name.removeprefix(PREFIX)
        elif name in variables:
            yield from settings_in(json.dumps(variables[name]), variables, seen)


def tasks_run_once(tasks: Sequence[Any], *, once: bool = False) -> Iterator[dict[str, Any]]:
    for task in tasks:
        if "block" in task:
            yield from tasks_run_once(task["block"], once=once or task.get("run_once") is True)
        elif once or task.get("run_once") is True:
            yield task


def test_a_task_for_all_servers_uses_no_setting_of_one_server() -> None:
    """Such a task sees the variables of the first server only."""
    variables: dict[str, Any] = {}
    for file in (*ROLES.glob("[!a]*/vars/main.yml"), *ROLES.glob("[!a]*/defaults/main.yml")):
        variables |= yaml.load(file.read_text(encoding="utf-8"), yaml.CSafeLoader) or {}
    used: dict[str, set[str]] = {}
    for file in ROLES.glob("[!a]*/tasks/**/*.yml"):
        for task in tasks_run_once(yaml.load(file.read_text(encoding="utf-8"), yaml.CSafeLoader)):
            module = next(key for key in task if "." in key)
            found = set(settings_in(json.dumps({**task, "name": ""}), variables, set()))
            if module.startswith("mailops.exchange."):
                defaults = default_settings(module.rpartition(".")[2])
                found |= {setting for option, setting in defaults.items() if option not in (task[module] or {})}
            # The catalogues of all servers are compared, and hooks of the whole run are among its settings.
            found &= SERVER_SETTINGS - {"catalogue", "hooks", *READ_ONCE.get(module.rpartition(".")[2], ())}
            if found:
                used[task["name"]] = found
    assert used == {}
