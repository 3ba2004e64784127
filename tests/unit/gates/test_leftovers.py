# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Workarounds for known problems: their removal is due once the update with the repair is installed, not before."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.manual_cleanup import manual_cleanup
from ansible_collections.mailops.exchange.tests.support.data.installed_builds import server
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import view_of

WRAPPERS = {"name": "DisableBlockSharedAndUserMailboxHeaders", "parameters": []}
GRAPH = {"name": "EnableRouteThroughMSGraphFeature", "parameters": ["Enabled=False"]}


def left(build: str, overrides: list[dict[str, Any]], *updates: str, **shown: object) -> list[Any]:
    """Return the tasks for a server. ``shown``: what the cmdlets show of it."""
    known = load()
    organization = {"servers": {"EX1": {"version": build, **shown}}, "overrides": overrides}
    hosts = {"ex1": server("se", build)}
    return list(
        manual_cleanup(view_of(hosts, {}, None, [known[key] for key in updates], 0.0, organization=organization))
    )


@pytest.mark.parametrize(
    ("build", "updates", "words"),
    [
        ("15.2.2562.43", [], ["Set-SettingOverride"]),
        ("15.2.2562.45", [], ["Set-SettingOverride"]),
        # The run installs the repair.
        (
            "15.2.2562.43",
            ["exchangese-rtm-kb5128895"],
            ["Remove-SettingOverride", "Set-Setting"],
        ),
        ("15.2.2956.6", [], ["Remove-SettingOverride", "Set-Setting"]),
    ],
)
def test_it_is_due_with_the_update(build: str, updates: list[str], words: list[str]) -> None:
    found = left(build, [WRAPPERS, GRAPH, {"name": "Ours", "parameters": []}], *updates)
    assert len(found) == len(words)
    assert all(word in text for word, text in zip(words, found, strict=True)), found


def test_an_override_that_is_as_it_should_be_stays() -> None:
    assert left("15.2.2562.43", [{**GRAPH, "parameters": ["Enabled=true"]}]) == []


def test_an_applied_mitigation_is_left_alone() -> None:
    assert left("15.2.2562.57", [], "exchangese-rtm-2026-12-su", mitigations=["M2.1.0"]) == []


def test_blocked_mitigations_are_named() -> None:
    (task,) = left("15.2.2562.58", [], blocked_mitigations=["M1", "M2.1.0"])
    assert task["servers"] == ["ex1"]
    assert "blocked mitigations: M1, M2.1.0. Compare them with Microsoft's current list" in task["text"]


def test_a_cumulative_update_may_erase_the_mitigations_that_protect() -> None:
    applied = ["PING1", "M1.1", "M2.1.0"]
    _blocked, task = left("15.2.2562.58", [], "exchangese-cu1", mitigations=applied, blocked_mitigations=["M1.1"])
    assert "check that these are back: M2.1.0 (" in task["text"]


@pytest.mark.parametrize(
    ("build", "edition", "is_named"),
    [
        ("15.2.2956.4", "StandardEvaluation", True),
        ("15.2.2956.4", "Enterprise", False),
        ("15.2.2562.17", "StandardEvaluation", False),
    ],
)
def test_a_trial_edition_is_named_since_cu1(build: str, edition: str, is_named: bool) -> None:
    assert ["TRIAL EDITION" in task["text"] for task in left(build, [], edition=edition)] == [True] * is_named
