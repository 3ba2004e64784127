# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages about wrong arguments: they name the expected value, and no secret of the task or its connection."""

import copy
import json
import os
from collections.abc import Iterator
from types import SimpleNamespace
from typing import Any, ClassVar

import pytest

from ansible.errors import AnsibleError
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.action import ControlAction
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.arguments import find_secrets
from ansible_collections.mailops.exchange.tests.unit.action.specifications import NAMES, specification

from ...support.sessions.action_runner import make, run

# The runner's connection has this password, too, because some actions have no secret of their own.
SECRET = "connection-secret"
SHELL = specification("mail_test")["shell"]["options"]
Place = tuple[str, ...]


class Asks(ControlAction):
    """Action with one argument of each kind."""

    spec: ClassVar[dict[str, Any]] = {
        **SHELL,
        "count": {"type": "int", "default": 1},
        "file": {"type": "path"},
        "shell": {"type": "dict", "options": SHELL},
        "shells": {"type": "list", "elements": "dict", "options": SHELL, "default": []},
        "either": {"type": "str"},
        "other": {"type": "str"},
    }
    rules: ClassVar[dict[str, Any]] = {"mutually_exclusive": [("either", "other")]}

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        return {"options": options}


def told(**arguments: Any) -> tuple[str, str]:
    """Return the message and the remedy for wrong arguments, next to a correct password."""
    result = run(Asks, {"servers": "ex1", "password": SECRET, **arguments})
    assert result["failed"]
    assert not result["changed"]
    assert SECRET not in json.dumps(result)
    begin = "mailops.exchange.tested (/site/night.yml:7) cannot run as written: "
    assert result["msg"].startswith(begin)
    return result["msg"].removeprefix(begin), result["remedy"]


@pytest.mark.parametrize(
    ("arguments", "what", "remedy"),
    [
        ({"transprt": "ntlm"}, "transprt is unknown.", "Did you mean transport?"),
        ({"transport": "ntlm"}, "transport is 'ntlm'.", "transport must be kerberos, negotiate, or basic."),
        ({"transport": False}, "transport is false.", "transport must be kerberos, negotiate, or basic."),
        ({"transport": SECRET}, "transport is '********'.", "transport must be kerberos, negotiate, or basic."),
        ({"count": "a few"}, "count is 'a few'.", "count must be a whole number, 0 or more."),
        ({"count": f"<{SECRET}>"}, "count is '<********>'.", "count must be a whole number, 0 or more."),
        ({"count": "1\n2" + 80 * "3"}, f"count is '1 2{77 * '3'} ...'.", "count must be a whole number, 0 or more."),
        ({"count": None}, "count is empty.", "count must be a whole number, 0 or more."),
        ({"validate_certs": SECRET}, "validate_certs is '********'.", "validate_certs must be true or false."),
        ({"user": {"name": "x", "password": "unknown"}}, "user is a mapping.", "user must be a text."),
        ({"user": {"password": "hunter2"}, "count": "hunter2"}, "user is a mapping; count is '********'.", None),
        ({"file": ["unknown"]}, "file is a list.", "file must be a path."),
        ({"password": {"a": SECRET}, "count": SECRET}, "password is a mapping; count is '********'.", None),
        ({"password": [SECRET], "count": SECRET}, "password is a list; count is '********'.", None),
        ({"password": 4711, "count": "x4711"}, "count is 'x********'.", None),
        ({"pasword": "hunter2", "count": "hunter2"}, "pasword is unknown; count is '********'.", None),
        ({"servers": [{"ex1": SECRET}]}, "servers[0] is a mapping.", "servers[0] must be a text."),
        ({"shell": SECRET}, "shell is of another type.", None),
        ({"shell": [SECRET]}, "shell is a list.", None),
        ({"shell": {"servers": "ex1", "pasword": SECRET}}, "shell.pasword is unknown.", "Did you mean password?"),
        ({"shell": {"password": SECRET}}, "shell.servers is missing.", "shell.servers must be a list."),
        ({"shell": "servers=ex1 password=hunter2 port=x"}, "shell.port is 'x'.", None),
        (
            {"shells": [{"servers": "ex1", "password": "hunter2", "port": "hunter2"}]},
            "shells[0].port is '********'.",
            None,
        ),
        ({"either": SECRET, "other": SECRET}, "parameters are mutually exclusive: either|other.", None),
    ],
)
def test_an_invalid_argument_is_reported_with_the_expected_value(
    arguments: dict[str, Any], what: str, remedy: str | None
) -> None:
    said = told(**arguments)
    assert said[0] == what
    assert said[1] == remedy if remedy else said[1]


def test_a_password_that_is_a_common_word_leaves_the_names_readable() -> None:
    said, remedy = told(password="port", transport="port", sort="x")
    assert said == "sort is unknown; transport is '********'."
    assert remedy.partition(".")[0] == "Did you mean port? transport must be kerberos, negotiate, or basic"


def test_the_password_of_the_connection_is_no_more_shown() -> None:
    result = run(Asks, {"servers": "ex1", "transport": SECRET})
    assert "transport is '********'" in result["msg"]


def test_with_nothing_like_it_all_options_are_named() -> None:
    assert told(zzz=1)[1].startswith("Known options: ca_file, count, either, file, ")


def test_valid_arguments_reach_the_action_and_leave_its_specification_unchanged() -> None:
    before = copy.deepcopy(Asks.spec)
    options = run(Asks, {"servers": "ex1,ex2", "count": "3", "shell": {"servers": ["ex3"]}})["options"]
    assert options["servers"] == ["ex1", "ex2"]
    assert options["count"] == 3
    assert options["shell"]["timeout"] == 600
    assert Asks.spec == before


def test_ansible_has_nothing_to_show_beside_a_failure() -> None:
    """Ansible shows the source of a task below every failure."""
    action = make(Asks, {})
    action._task._ds = {"args": {"password": SECRET}}
    action._connection._shell = SimpleNamespace(tmpdir=None)
    action.cleanup()
    assert action._task._ds is None


@pytest.mark.parametrize("variable", ["ansible_password", "mailops_exchange_transport"])
def test_nor_is_it_with_a_variable_of_the_connection_that_cannot_be_taken(variable: str) -> None:
    connection = connection_loader.get("mailops.exchange.winrm", PlayContext(), os.devnull)
    variables = {"ansible_password": SECRET, variable: {"is": SECRET}, "inventory_hostname": "n1"}
    with pytest.raises(AnsibleError, match=r"\*{8}") as caught:
        connection.set_options(var_options=variables)
    assert SECRET not in f"{caught.value} {caught.value.__cause__}"


# ---- every action of the collection --------------------------------------------------------------


def secrets(spec: dict[str, Any]) -> dict[str, Any]:
    """Return arguments with every secret that a specification allows."""
    found: dict[str, Any] = {}
    for name, rules in spec.items():
        if rules.get("no_log"):
            found[name] = SECRET
        elif inner := secrets(rules.get("options", {})):
            found[name] = inner if rules["type"] == "dict" else [inner]
    return found


def slips(spec: dict[str, Any], above: Place = ()) -> Iterator[tuple[Place, Any]]:
    """Yield each option with invalid values, and a misspelt one."""
    for name, rules in spec.items():
        place = (*above, name)
        if rules["type"] in ("str", "path"):
            yield place, {"a": SECRET}
        if rules["type"] in ("int", "float", "bool") or rules.get("choices"):
            yield place, SECRET
        if rules["type"] == "dict":
            yield place, SECRET
            yield place, [SECRET]
            yield from slips(rules.get("options", {}), place)
        if rules.get("elements") == "str":
            yield place, [{"a": SECRET}]
    if spec:
        yield (*above, "pasword"), SECRET


@pytest.mark.ci
@pytest.mark.parametrize("name", NAMES)
def test_no_action_shows_a_secret_with_a_slip(name: str) -> None:
    spec = specification(name)
    action = type("Idle", (ControlAction,), {"spec": spec})
    for place, value in slips(spec):
        arguments = inner = secrets(spec)
        for each in place[:-1]:
            inner = inner.setdefault(each, {})
        inner[place[-1]] = value
        result = run(action, arguments)
        assert SECRET not in json.dumps(result)
        assert ".".join(place) in result["msg"], (place, result)


@pytest.mark.parametrize("name", ["setup_pasword", "password_for_setup"])
def test_a_secret_under_a_wrong_name_is_found(name: str) -> None:
    spec = {"setup_password": {"type": "str", "no_log": True}, "update": {"type": "str"}}
    assert list(find_secrets(spec, {name: SECRET, "update": "sp2"})) == [SECRET]
