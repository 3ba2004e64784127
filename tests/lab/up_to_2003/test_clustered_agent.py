# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A virus scanner that is a cluster resource keeps running, because the cluster would take its stop for a failure."""

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import site, task

AGENT = "McShield"


def with_services(topology: str) -> dict[str, Any]:
    """Return an estate whose nodes have the scanner, and run an interfering service that is no resource."""
    estate = ESTATES[topology]
    return {
        **estate,
        "hosts": {
            name: {**host, "services": {"SNMP": "running", AGENT: "stopped"}} for name, host in estate["hosts"].items()
        },
    }


def add_agent(lab: Bench) -> None:
    """Make the scanner a Generic Service of the virtual server, which runs on n1."""
    cluster = lab.world.clusters["mail"]
    store = next(resource for resource in cluster.groups["EVS1"].resources if resource.service == "MSExchangeIS")
    cluster.resources[AGENT] = replace(
        store,
        guid="0" * 8 + store.guid[8:],
        name=AGENT,
        type="Generic Service",
        depends_on=[store.name],
        possible_owners=list(store.possible_owners),
        private={"ServiceName": AGENT},
    )
    with lab.world.clock.lock:
        for name, state in (("n1", "running"), ("n2", "stopped")):
            host = lab.world.hosts[name]
            host.service_manager.set_at_once(AGENT, state, "boot")
            host.services[AGENT].start_type = "manual"
            host.services[AGENT].cluster_managed = True


def test_the_group_of_exchange_55_does_not_fail_over(tmp_path: Path) -> None:
    moves = []
    with calm_bench(tmp_path, with_services("5.5 cluster"), imitated=True, extra=extra("5.5 cluster")) as lab:
        lab.may_break(6, because="the scanner is a resource of the group, which must not move during Setup")
        add_agent(lab)
        lab.world.observers.append(lambda kind, facts: kind == "owner" and moves.append(facts["group"].name))
        run = lab.run()
        assert run.outcome == "done"
        assert "it is a cluster resource" in str(run.record["gates"])
        assert "EVS1" not in moves
        assert not any(AGENT in call["call"] for call in run.calls if call["changes"])
        assert lab.world.clusters["mail"].resources[AGENT].state == "online"


@pytest.mark.parametrize("topology", ["2000 cluster", "2003 cluster"])
@pytest.mark.parametrize("check", [True, False])
def test_the_module_stops_only_the_other_service(tmp_path: Path, topology: str, check: bool) -> None:
    with site(with_services(topology), tmp_path) as here:
        add_agent(here.bench)
        result = here.run("n1", [task("interfering_services", state="stopped")], check=check).succeeded().last
        assert [name for name, state in result["after"]["services"].items() if state == "stopped"] == ["SNMP"]
        assert here.bench.world.hosts["n1"].service_running(AGENT)
