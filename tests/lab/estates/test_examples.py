# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""For every example estate, check mode equals the run without changes, and plans predict final state and outages.

They are updated in this process (see test_properties.py), and by a rehearsal, which takes much longer.
"""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.tests.support.estates.example_estates import EXAMPLES, ONLY_REHEARSED
from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import UPGRADE, Case
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import try_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, rehearse

#: The virtual server is offline before the run. Plan and record count that outage, and the referee does not.
OFFLINE_AT_FIRST = ("nodes_updated",)


@pytest.mark.explore(release=["example"])
@pytest.mark.parametrize("name", EXAMPLES)
@pytest.mark.usefixtures("all_forks")
def test_rehearsed(tmp_path: Path, name: str) -> None:
    check, run = (rehearse(tmp_path, ESTATES / f"{name}.yml", check=each) for each in (True, False))
    assert check.status == 0, check.output[-3000:]
    assert check.record["outcome"] == "planned", check.output[-3000:]
    assert check.changing == [], check.output[-3000:]
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert check.steps == run.steps
    assert run.referee["violations"] == []
    for server, planned in run.record["plan"]["outages"].items():
        seen = run.times(server)[1] + (name in OFFLINE_AT_FIRST)
        assert seen == planned["times"] == len(run.record["virtual_servers"][server]["outages"]), server


@pytest.mark.explore(
    release=[
        "active_active",
        "connector_custom",
        "dag_to_se",
        "exchange2000_conferencing",
        "management_tools",
        "sp_and_hotfixes",
    ]
)
@pytest.mark.parametrize("name", [name for name in EXAMPLES if not name.startswith(ONLY_REHEARSED)])
def test_driven(tmp_path: Path, name: str) -> None:
    estate = load_estate(ESTATES / f"{name}.yml") | {"speed": 0}
    # A tool upgrades waiting virtual servers, because the lab's operator would do so between the two runs.
    estate["operator"] = {**(estate["operator"] or {}), "upgrades_virtual_servers": False}
    extra = {"mailops_exchange_upgrade_method": "command", "mailops_exchange_upgrade_command": UPGRADE}
    assert try_estate(Case(0, {}, extra), estate, tmp_path, imitated=True) == "done"
