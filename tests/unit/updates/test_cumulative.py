# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cumulative updates that a server can install next, their security updates, and obstacles to them."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.chain import find_needs
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import Problems
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.updates import Updates, with_required

KNOWN = load()
OCTOBER = [key for key, entry in KNOWN.items() if entry["release"] == "exchange-2026-10-su"]
CHOSEN = {"diagnostic_data": False, "extended_protection": True, "product_key": "setting"}


def needs(product: str, build: str, *keys: str, chosen: bool = True, **more: Any) -> tuple[tuple[str, ...], list[str]]:
    """Return the updates that a server still needs, and the problems with them."""
    known = {
        key: {**entry, "choices": {name: CHOSEN[name] for name in entry["choices"]} if chosen else entry["choices"]}
        for key, entry in KNOWN.items()
    }
    exchange = {
        **{"installed": True, "product": product, "build": build, "service_pack": 0, "hotfixes": [], "edition": None},
        **{"os": {"name": "server2019", "service_pack": 0}, "clustered": False, "cumulative_update": None},
        **{"unfinished_setup": "", **more},
    }
    problems = Problems()
    updates = Updates(with_required(known, keys), problems)
    noted = {"maintenance": exchange.pop("maintenance")} if "maintenance" in exchange else {}
    found = find_needs("ex1", read_host_facts({"exchange": exchange, **noted}, "facts"), updates, problems)
    return found.chain if found else (), [f"{each['what']} {each['remedy']}" for each in problems.found]


@pytest.mark.parametrize(
    ("product", "build", "keys", "chain"),
    [
        ("2019", "15.2.1544.25", ["exchange2019-cu15"], ["exchange2019-cu15"]),
        (
            *("2019", "15.2.1544.25", ["exchange2019-cu15", *OCTOBER]),
            ["exchange2019-cu15", "exchange2019-cu15-kb5128896"],
        ),
        # The order of the names does not matter.
        ("2019", "15.2.1544.25", [*OCTOBER, "exchangese-rtm"], ["exchangese-rtm", "exchangese-rtm-kb5128895"]),
        # Each upgrade path is as short as possible.
        ("2019", "15.2.1748.24", ["exchange2019-cu15", "exchangese-rtm"], ["exchangese-rtm"]),
        ("2019", "15.2.1258.28", ["exchange2019-cu15", "exchangese-rtm"], ["exchange2019-cu15", "exchangese-rtm"]),
        # An installed update is done, also if it has a security update.
        ("2019", "15.2.1748.24", ["exchange2019-cu15"], []),
        ("se", "15.2.2562.56", ["exchangese-rtm", *OCTOBER], []),
        ("2016", "15.1.2375.37", ["exchange2016-cu23", *OCTOBER], ["exchange2016-cu23", "exchange2016-cu23-kb5128898"]),
    ],
)
def test_the_way_to_the_newest_one(product: str, build: str, keys: list[str], chain: list[str]) -> None:
    assert needs(product, build, *keys) == (tuple(chain), [])


@pytest.mark.parametrize(
    ("product", "build", "keys", "words"),
    [
        ("2019", "15.2.1258.28", ["exchangese-rtm"], "requires 15.2.1544.0 or later"),
        ("2019", "15.2.1258.28", ["exchangese-rtm", "exchangese-cu1"], "Also specify the newest cumulative update"),
    ],
)
def test_a_way_that_begins_with_another_update(product: str, build: str, keys: list[str], words: str) -> None:
    chain, problems = needs(product, build, *keys)
    assert chain == ()
    assert len(problems) == 1
    assert words in problems[0]


@pytest.mark.parametrize(
    ("product", "build", "key"),
    [
        ("2016", "15.1.2507.77", "exchangese-rtm"),
        ("2016", "15.1.2507.77", "exchangese-cu1"),
        ("2013", "15.0.1497.48", "exchange2019-cu15"),
        ("se", "15.2.2562.17", "exchange2016-cu23"),
    ],
)
def test_an_ineligible_server_does_not_block_the_others(product: str, build: str, key: str) -> None:
    """The plan has the remedy (test_not_upgraded.py). If Exchange is out of service there, the others wait."""
    assert needs(product, build, key) == ((), [])
    (said,) = needs(product, build, key, unfinished_setup="upgrade")[1]
    assert "was interrupted" in said


def test_management_tools_are_gone_on_with_whoever_has_begun() -> None:
    for role, chain in (("mailbox", 1), ("tools", 0)):
        broken = {"unfinished_setup": "upgrade", "maintenance": None, "role": role}
        assert len(needs("2019", "15.2.1544.25", "exchange2019-cu15", **broken)[1]) == chain


def test_a_missing_operator_decision_is_requested_once() -> None:
    (said,) = needs("2019", "15.2.1544.25", "exchange2019-cu15", chosen=False)[1]
    assert "diagnostic data" in said
    assert "Extended Protection" in said
    assert "choices of exchange2019-cu15" in said


def test_a_setup_that_has_broken_off_goes_on() -> None:
    """The server may already show the new build."""
    broken = {"unfinished_setup": "upgrade"}
    for build in ("15.2.1544.25", "15.2.1748.10"):
        assert needs("2019", build, "exchange2019-cu15", **broken) == (("exchange2019-cu15",), [])
    chain, problems = needs("2019", "15.2.1748.10", *OCTOBER, **broken)
    assert "Also specify that cumulative update" in problems[0]
    chain, problems = needs("2019", "15.2.1748.10", "exchange2019-cu15", unfinished_setup="install")
    assert "Setup wizard" in problems[0]
    assert chain


def test_a_windows_on_which_nobody_looks_is_named() -> None:
    """Exchange 2016 may still be installed there."""
    system = {"name": "unknown", "version": "6.2", "build": 9200, "service_pack": 0}
    chain, (problem,) = needs("", "", "exchange2016-cu23", installed=False, os=system)
    assert not chain
    assert problem.startswith(
        "Its Windows (version 6.2, build 9200) is not supported. This collection supports Exchange"
    )
