# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A plan that version 1.7.0 has approved stays approved, by its digest alone."""

from __future__ import annotations

import copy
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, NT4
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

pytestmark = pytest.mark.ci

ROLLUP = "exchange2000-kb870540"
OWN = "exchange2000-kb899999"
SP3 = {"os": "2000", "service_pack": 3}
WITH_ROLLUP = {"update": "exchange2000-kb931832", "prerequisites": [ROLLUP], "hosts": {"s1": SP3}}
WITH_OWN = {
    **ESTATES["2000 cluster"],
    "update": OWN,
    "hosts": {name: {**SP3, "cluster": "mail"} for name in ("n1", "n2")},
    "packages": {
        OWN: {"file": "Exchange2000-KB899999-x86-ENU.exe", "product": "2000", "hotfix": "KB899999", "from": [3]}
    },
}
WITH_ADDONS = {
    "update": "exchange55-sp4",
    "hosts": {"s1": {**NT4, "addons": ["mailbox_manager", "interorg_replication"]}},
}
LONG_ENTRY = {
    "title": "Hotfix from Microsoft support",
    "kind": "hotfix",
    "product": "2000",
    "from": [{"service_pack": 3}],
    "result": {"hotfix": "KB899999"},
    "exit_codes": {0: {"meaning": "success", "success": True}},
}
COMMAND = {"command": '"{package}" /q /z'}
#: The estate, and what the site's catalogue file has besides the packages.
SITES: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
    "2003 cluster": (ESTATES["2003 cluster"], {}),
    "2003 pool": (ESTATES["2003 front ends"], {}),
    "5.5 with add-ons": (WITH_ADDONS, {}),
    "5.5 hotfix": ({"update": "exchange55-kb894689", "hosts": {"s1": {**NT4, "service_pack": 4}}}, {}),
    "2000 with the rollup": (WITH_ROLLUP, {}),
    "own command for the rollup": (WITH_ROLLUP, {ROLLUP: COMMAND}),
    "long entry": (WITH_OWN, {OWN: LONG_ENTRY}),
    "long entry with a command": (WITH_OWN, {OWN: LONG_ENTRY | COMMAND}),
    "DAG": (ESTATES["availability group"], {}),
}
#: Made by ``plan`` below, with version 1.7.0. Never make them anew.
DIGESTS = {
    "2003 cluster": "69fb4d763561e4a8d64ce471c9ec82d298432f0974f0aa62e7adae8e6994754f",
    "2003 pool": "1875f7936de2f66f388f9a28fc9d0ad7201f35fa5d8c7533abd6a1b7e44a4d4f",
    "5.5 with add-ons": "b9691e25b53d6e2b34ed351a3cff90d21ad1d8d5ef22f26409d1cacfdeefd84f",
    "5.5 hotfix": "f4f85e130aba7865e65766683ea90771f3b007e3a8072cdaceebcbf21474b24f",
    "2000 with the rollup": "d29aa69ea07594df0248fb1d16ebf7bd01ac2ba36b6742b925b4249c61994f4f",
    "own command for the rollup": "d29aa69ea07594df0248fb1d16ebf7bd483a9968593e992f6bd429edff99eb4f",
    "long entry": "a0212acbc1f98cb7c2e7b878bc06ce21462e0c0dd1de16071986d08c97464c4f",
    "long entry with a command": "a0212acbc1f98cb7c2e7b878bc06ce219e48d74a8ee76a37297c80c04646204f",
    "DAG": "a9bf52ab0c6ee4af07f5e9fc6d170a731b65469dde3b7c3da58c1d91bdae124f",
}


def plan(folder: Path, estate: dict[str, Any], entries: dict[str, Any], digest: str) -> Ended:
    """Make the plan with an approved digest, and with a catalogue file that has none of the lab's command lines."""
    estate = complete({"speed": 0, "weather": "calm", **copy.deepcopy(estate)})
    with bench(estate, folder, imitated=True) as lab:
        catalogue = {}
        for key in [*estate.get("prerequisites", []), *estate["updates"]]:
            package = lab.world.packages.package(key)
            path = rf"\\{lab.lab.controller}\updates\{package['file']}"
            catalogue[key] = {"package": {"path": path, "sha256": package["sha256"]}, **entries.get(key, {})}
        file = folder / "site-updates.yml"
        file.write_text(yaml.safe_dump(catalogue))
        return lab.run(
            "plan", extra={"mailops_exchange_catalogue": [str(file)], "mailops_exchange_approved_plan": digest}
        )


@pytest.mark.parametrize("site", SITES)
def test_a_digest_of_1_7_0_still_approves_its_plan(tmp_path: Path, site: str) -> None:
    run = plan(tmp_path, *SITES[site], DIGESTS[site])
    assert run.outcome == "planned", run.record["problems"]
    assert run.plan["digest"] == DIGESTS[site], run.record["problems"]


def test_it_does_not_approve_a_command_that_the_site_has_changed(tmp_path: Path) -> None:
    changed = {ROLLUP: {"command": '"{package}" /q'}}
    run = plan(tmp_path, WITH_ROLLUP, changed, DIGESTS["2000 with the rollup"])
    assert run.outcome == "refused"
    assert "command lines" in str(run.record["problems"])
