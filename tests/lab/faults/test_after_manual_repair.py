# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Next month's run does not depend on where last month's was killed, once an administrator has put the servers back.

Each seed chooses an estate, a moment for the kill, and what the administrator changes on purpose. The same changes are
made to an estate that no run has touched. Both then have to pass the same preflight checks, take the same steps, and
end in the same state.
"""

import random
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.active_manager import carry_out
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.faults.administrator import MONTH, organization, server
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

OCTOBER = "exchangese-rtm-kb5128895"
NOVEMBER = "exchangese-rtm-kb5133453"
PACKAGES = {NOVEMBER: {"kind": "security_update", "product": "se", "build": "15.2.2562.57"}}
SERVER = {"product": "se", "services": {"SNMP": "running"}, "start_types": {"MSExchangeImap4": "automatic"}}
MEMBERS = ["m1", "m2", "m3"]
ESTATES: dict[str, dict[str, Any]] = {
    "single": {"hosts": {"post": SERVER}},
    "dag": {
        "hosts": dict.fromkeys(MEMBERS, SERVER),
        "dags": {"NORTH": {"members": MEMBERS, "databases": {"Staff": {"copies": MEMBERS}}}},
    },
    "edge": {"hosts": {"edge": {"product": "se", "role": "edge", "services": {"SNMP": "running"}}}},
}
CASES = [("single", seed) for seed in range(8)] + [(name, seed) for name in ("edge", "dag") for seed in range(4)]
OLD_BACKUPS = {"mailops_exchange_backup_age": 2000}


def change_on_purpose(lab: Bench, seed: int) -> None:
    """Make the same changes on each lab with this seed."""
    dice = random.Random(seed)
    for name, host in lab.world.hosts.items():
        for service in ("MSExchangeImap4", "SNMP"):
            if dice.random() < 0.7 and service in host.services:
                administrator.disable(lab, name, service)
            elif service == "SNMP":
                administrator.type_commands(lab, name, ["sc.exe config SNMP start= auto", "Start-Service SNMP"])
    for dag in organization(lab).dags.values() if "m1" in lab.world.hosts else ():
        active, blocked = dice.sample(MEMBERS, 2)
        with lab.world.clock.lock:
            # Long enough that the DAG does not fail the database back by itself.
            dag.moves_home_every = 48 * 86400.0
            carry_out(lab.world, dag.moving(dag.databases[0], active.upper()))
            # No run moves the primary active manager back, and it decides between equally good orders.
            lab.world.failover[dag.name].move_core(lab.world.hosts[active])
        administrator.wait(lab, 600)
        server(lab, blocked).activation_policy = dice.choice(["Blocked", "IntrasiteOnly"])


def summary(run: Ended) -> dict[str, Any]:
    checks = [row for row in run.record["gates"] if row["result"] in ("failed", "warning")]
    return {
        "outcome": run.outcome,
        "checks": sorted((row["id"], row["host"], row["result"]) for row in checks),
        "steps": run.steps,
        "out_of_service": run.record["out_of_service"],
    }


def next_month(lab: Bench, seed: int) -> tuple[dict[str, Any], int]:
    """Return what three runs do a month later, and the number of changing calls of the last one."""
    change_on_purpose(lab, seed)
    administrator.wait(lab, MONTH)
    settings = {"mailops_exchange_update": NOVEMBER}
    found = {"without backups": summary(lab.run(extra=settings))}
    late = {"mailops_exchange_stop_after": "2000-01-01 00:00"}
    found["after the window"] = summary(lab.run(extra=settings | OLD_BACKUPS | late))
    lab.may_break(6, because="the site accepts backups that are a month old")
    run = lab.run(extra=settings | OLD_BACKUPS)
    found["in the window"] = summary(run)

    # Some services of Windows run for a few seconds, minutes after a restart.
    administrator.wait(lab, 1800)
    found["services"] = {
        (name, service.name): (service.start_type, service.state)
        for name, host in lab.world.hosts.items()
        for service in host.services.values()
        # Windows creates the others for each logon.
        if "_" not in service.name
    }
    dags = organization(lab).dags.values() if "m1" in lab.world.hosts else ()
    found["dags"] = {dag.name: (dag.moves_home_every, dag.databases[0].server) for dag in dags}
    found["policies"] = {name: server(lab, name).activation_policy for name in MEMBERS if dags}
    return {**found, "left": administrator.left_behind(lab)}, sum(entry["changes"] for entry in run.calls)


@pytest.mark.explore(release=["dag-1"])
@pytest.mark.parametrize(("name", "seed"), CASES)
def test_a_killed_run_leaves_nothing_that_changes_the_next_month(tmp_path: Path, name: str, seed: int) -> None:
    estate = complete(
        {"speed": 0, "weather": "calm", "update": [OCTOBER, NOVEMBER], "packages": PACKAGES, **ESTATES[name]}
    )
    with bench(estate, tmp_path / "untouched") as lab:
        expected, changes = next_month(lab, seed)
    outcomes = [expected[run]["outcome"] for run in ("without backups", "in the window")]
    assert outcomes == ["refused", "done"]
    assert expected["after the window"]["steps"] == []
    assert expected["left"] == []

    # Each seed has a part of the run for itself, so that together they cover all of it.
    parts = sum(each == name for each, unused in CASES)
    left = [int((seed + random.Random(seed).random()) * changes / parts) + 1]
    with bench(estate, tmp_path / "killed") as lab:

        def count(kind: str, facts: dict[str, Any]) -> None:
            if kind == "call" and facts["changes"]:
                left[0] -= 1
                if left[0] == 0:
                    lab.world.clock.after(0, lambda: administrator.kill(lab))

        lab.world.observers.append(count)
        lab.run(extra={"mailops_exchange_update": OCTOBER})
        lab.world.observers.remove(count)
        for host in lab.world.hosts:
            administrator.put_back(lab, host)
        found = next_month(lab, seed)[0]
    for key, value in expected.items():
        assert found[key] == value, key
