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


def left(build: str, overrides: list[dict[str, Any]], *updates: str) -> list[str]:
    known = load()
    organization = {"servers": {"EX1": {"mitigations": ["M1", "M2.1.0"]}}, "overrides": overrides}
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
