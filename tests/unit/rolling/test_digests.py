# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An approved digest stays approved: in later releases, and after an option was added."""

from collections.abc import Callable
from dataclasses import make_dataclass
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import specification
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling import options
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.digest import verified_digests
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.draft import Options
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.problems import Problems
from ansible_collections.mailops.exchange.tests.support.data import single_servers
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.unit.rolling import unprepared_forest

from ...support.data.planner_dags import KNOWN, two_groups
from ...support.data.planner_world import SP2, two_nodes

WINDOWS = [{**KNOWN["windows-updates"], "id": "windows-updates"}]
SINGLE = {"ex1": single_servers.server("ex1", "mailbox")}
SCANNER = {"running": {"ScanMail_Master": {"state": "running", "start_type": "auto", "display_name": "ScanMail"}}}
UNUSED = {"members_at_once": 2, "copies_left": 1, "windows_accept": ["KB1"], "dead_members": ["ex9"]}
TOGETHER = {"canary": False}
"""The default up to release 2.0.0. With it, the approvals of that release still count."""
PLANS: dict[str, Callable[[], dict[str, Any]]] = {
    "cluster": lambda: make_plan(two_nodes().estate(), [SP2], TOGETHER),
    "single": lambda: single_servers.plan(SINGLE, **TOGETHER),
    "single, with options that do not matter": lambda: single_servers.plan(SINGLE, **UNUSED, **TOGETHER),
    "single, with a mail scanner": lambda: single_servers.plan(
        {"ex1": {**SINGLE["ex1"], "interfering": SCANNER}}, **TOGETHER
    ),
    "dag": lambda: two_groups().plan(**TOGETHER),
    "dag, several at once": lambda: two_groups().plan(members_at_once="most", sites_at_once=2, **TOGETHER),
    "cumulative update": lambda: unprepared_forest.plan(unprepared_forest.OLD, unprepared_forest.OLD, **TOGETHER),
    "windows": lambda: make_plan({"hosts": SINGLE}, WINDOWS, {"windows_reject": ["KB1"], **TOGETHER}),
}
RELEASED = {
    "cluster": "073dca582bed66c1",
    "single": "8e99d631dc7489d3",
    "single, with options that do not matter": "8e99d631dc7489d3",
    "single, with a mail scanner": "d35c3a41c0cabed7",
    "dag": "f7fbb4da526688b8",
    "dag, several at once": "710534c9923df8a6",
    "cumulative update": "329ba7e43fc9a41f",
    "windows": "c057c2bc01edbe57",
}
"""Beginnings of the digests of these plans. After a release, another one voids the approvals of sites."""


def digests() -> dict[str, str]:
    return {name: make()["digest"][:16] for name, make in PLANS.items()}


def test_the_digests_stay() -> None:
    assert digests() == RELEASED


def test_a_digest_covers_the_order_in_which_the_steps_run() -> None:
    plan = PLANS["single, with a mail scanner"]()
    *before, scanner, end = plan["steps"]
    assert scanner["step"] == "start_services"
    assert plan["digest"] in verified_digests(plan)
    assert not verified_digests({**plan, "steps": [*before, end, scanner]})


def test_a_new_option_changes_a_digest_only_if_it_is_used(monkeypatch: pytest.MonkeyPatch) -> None:
    more = make_dataclass("More", [("greeting", str, "none")], bases=(Options,), frozen=True)
    monkeypatch.setattr(options, "Options", more)
    assert digests() == RELEASED
    usual, loud = (two_groups().plan(greeting=word, canary=False) for word in ("none", "loud"))
    assert loud["options"] == {**usual["options"], "greeting": "loud"}
    assert usual["digest"] != loud["digest"]
    assert usual["scope_digest"] != loud["scope_digest"]


@pytest.mark.parametrize(
    ("kind", "default", "given"),
    [(bool, False, True), (bool, True, False), (int, 5, 0), (str, "", "loud"), (tuple[str, ...], (), ("EX1",))],
)
def test_a_new_field_is_all_that_an_option_needs(monkeypatch, kind, default, given):
    more = make_dataclass("More", [("new", kind, default)], bases=(Options,), frozen=True)
    monkeypatch.setattr(options, "Options", more)
    assert options.read_options({"new": given}, Problems()) == more(new=given)
    assert options.read_options({"new": None}, Problems()) == more(new=default)


def test_the_module_has_the_defaults_of_the_planner() -> None:
    """Otherwise a new option would count as used in every run. The categories of Windows are in digests anyway."""
    known = specification("rolling_plan")
    given = {name: known[name].get("default") for name in options.OPTION_NAMES}
    assert options.read_options(given | {"windows_categories": []}, Problems()) == Options()
