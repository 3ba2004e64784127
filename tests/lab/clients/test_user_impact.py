# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On random estates with inactive components, the plan's user impact is what the witness sees during the run."""

import random
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

COMPONENTS = ("MapiProxy", "OwaProxy", "ActiveSyncProxy", "ImapProxy", "FrontendTransport")
LAB_NAMES = {"Microsoft-Server-ActiveSync": "activesync"}
OVERRIDE = {"mailops_exchange_overrides": [{"gate": "client_cover", "reason": "The users know of it"}]}


def random_estate(number: int) -> dict[str, Any]:
    """Return two or three servers in one or two sites: standalone, in a DAG, or in a DAG and a pool."""
    chance = random.Random(number)
    names = [f"ex{each}" for each in range(1, chance.choice((2, 2, 3)) + 1)]
    members = names[: chance.choice((0, 2, len(names)))]
    has_pool = chance.random() < 0.25
    affected = chance.sample(COMPONENTS, 3)
    hosts: dict[str, Any] = {}

    for name in names:
        inactive = [component for component in affected if chance.random() < 0.5]
        hosts[name] = {
            "product": "se",
            "site": "Rome" if chance.random() < 0.8 else "Milan",
            "components": {each: {chance.choice(("HealthAPI", "Sidelined")): "Inactive"} for each in inactive},
            "start_types": {"MSExchangeImap4": "automatic"} if chance.random() < 0.4 else {},
        }
        if has_pool and name in members:
            hosts[name] |= {"load_balanced": "mail", "balancer": "hardware"}

    if chance.random() < 0.5:
        hosts[chance.choice(names)]["build"] = "15.2.2562.56"
    dags = {"DAG1": {"members": members, "databases": {"DB01": {"copies": members}}}} if members else {}
    estate = {"update": "exchange-2026-10-su", "speed": 0, "weather": "calm", "hosts": hosts, "dags": dags}
    return complete({**estate, "settings": OVERRIDE})


@pytest.mark.explore(release=["0"])
@pytest.mark.parametrize("number", range(30))
def test_the_plan_and_the_record_name_what_users_miss(tmp_path: Path, number: int) -> None:
    estate = random_estate(number)
    # Only Ansible itself runs the load balancer's task files.
    has_pool = any(host.get("load_balanced") for host in estate["hosts"].values())
    with bench(estate, tmp_path, imitated=not has_pool) as lab:
        witness = lab.world.referee.witness
        served = {name: witness.serves(name) for name in lab.world.hosts if witness.partners(name)}
        missed: set[tuple[str, str]] = set()

        def look(_kill: object) -> None:
            missed.update((name, service) for name in served for service in served[name] & witness.unserved(name))

        run = lab.run(between=look)
        assert run.outcome == "done", run.record["problems"]
        assert lab.world.referee.report()["violations"] == [], run.record["problems"]
    outages = run.plan["clients"]["outages"] if "clients" in run.plan else []
    planned = {
        (host, LAB_NAMES.get(service, service))
        for outage in outages
        for host in outage["hosts"]
        for service in outage["services"]
    }
    assert planned == missed
    assert sorted(entry["hosts"] for entry in run.record["clients"].values()) == sorted(
        each["hosts"] for each in outages
    )
    assert all(name in " ".join(run.record["plan_text"].split()) for name in run.record["clients"])
