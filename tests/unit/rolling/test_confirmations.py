# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a run asks for the Setups that have left no proof."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange, no_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.confirmations import (
    add_to_turns,
    do_users_wait,
    keeps_mail_offline,
    list_returning_servers,
)

UNCONFIRMED = {"exchange": no_exchange() | {"unconfirmed_setups": [{"key": "sp", "title": "SP", "file": "x"}]}}
INTERRUPTED = {"under_way": True}
FIRST_NODE = {"goes_on": True, "beside": ["b"]}
LAST_NODE = {"goes_on": False, "beside": ["a"]}
BRINGS_ONLINE = {"virtual_servers": [{"group": "EVS1", "steps": [{"step": "bring_online"}]}]}
MODERN = {"shells": []}


def turn(host: str, **more: Any) -> Any:
    return {"host": host, "install": True, "role": "exchange2003_server", "set": None, "virtual_servers": [], **more}


#: The waves, what is special about turns and facts; for whom each turn asks, and whether the start of the run does.
PLANS = {
    "each asks for itself": ("a b", {}, {}, {"a": "a", "b": "b"}, True),
    "Exchange 2013 and later does not": ("a", {"a": MODERN}, {}, {}, True),
    "one outage for both nodes": ("a b", {"a": FIRST_NODE, "b": LAST_NODE}, {}, {"b": "ab"}, True),
    "an earlier run has left one": ("a", {}, {"x": UNCONFIRMED}, {"a": "a"}, True),
    "a server returns first": ("a b", {}, {"a": INTERRUPTED, "x": UNCONFIRMED}, {"a": "ax", "b": "b"}, False),
    "a virtual server is offline": ("a b", {"a": BRINGS_ONLINE}, {"x": UNCONFIRMED}, {"a": "ax", "b": "b"}, False),
    "two return": ("ab", {}, {"a": INTERRUPTED, "b": INTERRUPTED, "x": UNCONFIRMED}, {"a": "a", "b": "bx"}, False),
    "a DAG member returns": ("a", {"a": MODERN}, {"a": INTERRUPTED, "x": UNCONFIRMED}, {"a": "x"}, False),
    "a new update would come first": ("a b", {}, {"b": INTERRUPTED | UNCONFIRMED}, {"a": "a", "b": "b"}, True),
    "the group stays offline": (
        "a b",
        {"a": FIRST_NODE | {"down": True}, "b": LAST_NODE},
        {"x": UNCONFIRMED},
        {"b": "abx"},
        False,
    ),
}


@pytest.mark.parametrize(("waves", "turns", "facts", "confirms", "asks_at_start"), PLANS.values(), ids=PLANS)
def test_for_whom_a_turn_asks_at_its_end(waves, turns, facts, confirms, asks_at_start):
    plan = {
        "waves": [list(wave) for wave in waves.split()],
        "turns": {host: turn(host, **turns.get(host, {})) for host in waves.replace(" ", "")},
    }
    hosts = {host: no_facts() | facts.get(host, {}) for host in "abx"}
    add_to_turns(plan, hosts)

    assert {host: "".join(each["confirms"]) for host, each in plan["turns"].items() if "confirms" in each} == confirms
    assert (list_returning_servers(plan, hosts.__getitem__) == []) is asks_at_start


def moves(*names: str) -> dict[str, Any]:
    return {"virtual_servers": [{"group": "EVS1", "steps": [{"step": name} for name in names]}]}


@pytest.mark.parametrize(
    ("keys", "is_offline"),
    [
        ({}, False),
        ({"role": "exchange2003_frontend"}, False),
        ({"role": "exchange2003_frontend", "set": "web"}, True),
        ({"role": "exchange2000_frontend", "set": "web"}, False),
        (LAST_NODE, True),
        (moves("take_offline", "move_group", "bring_online"), False),
        (moves("move_group", "bring_online"), True),
    ],
)
def test_whether_users_wait_between_two_installers(keys, is_offline):
    assert keeps_mail_offline(turn("a", **keys)) is is_offline


@pytest.mark.parametrize(
    ("keys", "users_wait"),
    [
        (moves("take_offline", "move_group", "bring_online"), False),
        (BRINGS_ONLINE, True),
        (LAST_NODE | BRINGS_ONLINE, False),
        (LAST_NODE | BRINGS_ONLINE | {"down": True}, True),
    ],
)
def test_whether_users_wait_when_the_run_begins(keys, users_wait):
    assert do_users_wait(turn("a", **keys)) is users_wait
