# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Limits on processor time, for code that once grew quadratically or worse. `make long-tests` runs them.

Each limit is at least ten times what the code needs, and processor time does not grow when the machine is busy.
"""

import time
from collections.abc import Iterator
from contextlib import contextmanager
from itertools import product

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import values
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console import output as console
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.console.service_control import parse_dependents
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.scrub import scrub
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.setup_log import read_setup_log
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World

pytestmark = pytest.mark.ci


@contextmanager
def within(seconds: float) -> Iterator[None]:
    begun = time.thread_time()
    yield
    assert time.thread_time() - begun < seconds


def test_a_setup_log_with_many_different_warnings_is_parsed_quickly() -> None:
    lines = [f"[12/01/2026 10:00:00.0000] [1] [WARNING] Warning {number:06}" for number in range(30_000)]
    with within(2):
        run = read_setup_log([*lines, lines[0]])
    assert run is not None
    assert run.warnings == [line.partition("[WARNING] ")[2] for line in lines]


@pytest.mark.parametrize("long", [" ", "\t", "1", "a"])
def test_a_long_run_of_one_character_takes_no_time(long: str) -> None:
    """Any user of a server can write such a text, for example as a service's name. Each of these once took hours."""
    run = long * 50_000
    text = f"HKEY_X\n    a{run}b\nSERVICE_NAME: a{run}b\n   a{run}b\n        STATE : 4  RUNNING\n   1{run}b"
    with within(10):
        assert console.registry_sections(text) == {"HKEY_X": {}}
        assert console.services_pending(text) == parse_dependents(text) == []
        assert console.wmic_values(text) == {}
        assert console.count(text) is None
        assert values.size(f"(1{run}b") is None
        assert values.version(run) is None
        assert values.pairs([f"[a,{run}b"]) == {}


@pytest.mark.parametrize("begin", ['password: ^"', 'password: "', "password: '", "/rp ", r"net use \\a\b "])
def test_a_text_with_repeated_signs_takes_no_time(begin: str) -> None:
    pieces = ["".join(signs) for length in (1, 2, 3) for signs in product("^\\\"' a", repeat=length)]
    # If the time doubled with each repetition, 20 repetitions would show it and still end.
    for count in (20, 60, 600):
        with within(2):
            for piece in pieces:
                scrub(begin + piece * count)


def test_sixteen_virtual_servers_on_eight_nodes_are_quick() -> None:
    world = World()
    nodes = [f"n{number}" for number in range(1, 9)]
    world.cluster("mail", nodes, quorum="n8")
    for number in range(16):
        world.evs("mail", f"EVS{number}", nodes[number % 8])
    estate = world.estate()
    with within(1):
        make_plan(estate, [SP2], {})
