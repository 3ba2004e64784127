# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With ``cluster_node``, a DAG member is restarted only if the other members are known to keep their quorum."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.protocols import wmi
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.wmi import CLUSTER
from ansible_collections.mailops.exchange.plugins.action import host_restart
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.lab.driven.winrm_messages import handed_over
from ansible_collections.mailops.exchange.tests.unit.action.runner import run

pytestmark = pytest.mark.ci

NO_WITNESS, LOST, OLD = "the witness is down", "another member is down", "before Windows Server 2012"
STOPPED, SILENT = "its Cluster service is stopped", "its cluster lists nothing"


@pytest.mark.parametrize(
    ("members", "circumstances", "restarts"),
    [
        (3, (), True),
        (3, (LOST,), True),
        (3, (LOST, NO_WITNESS), False),
        (3, (OLD,), True),
        (3, (OLD, LOST, NO_WITNESS), False),
        (3, (SILENT,), False),
        (3, (STOPPED, LOST), True),
        (1, (), True),
    ],
    ids=str,
)
def test_the_restart_never_costs_other_members_their_quorum(
    monkeypatch: pytest.MonkeyPatch, members: int, circumstances: tuple[str, ...], *, restarts: bool
) -> None:
    hosts = {f"ex{number + 1}": {"product": "2019"} for number in range(members)}
    dag = {"members": list(hosts), "databases": {"DB01": {"copies": list(hosts)}}}
    with Lab(complete({"speed": 0, "hosts": hosts, "dags": {"DAG1": dag}})) as lab, handed_over(lab):
        here, cluster = lab.world.hosts["ex1"], lab.world.failover["DAG1"]
        with lab.world.clock.lock:
            cluster.witness_fails = NO_WITNESS in circumstances
            if LOST in circumstances:
                lab.world.hosts["ex3"].crash(comes_back=False)
            if STOPPED in circumstances:
                here.stop_service("ClusSvc")
            lab.world.clock.sleep(60)
        if OLD in circumstances:
            monkeypatch.delitem(wmi.METHODS, (CLUSTER, "mscluster_node", "WillOfflineLoseQuorum"))
        if SILENT in circumstances:
            cluster.members["ex1"].joined = False
        started = here.boot_time
        way = Endpoint(here.address, here.port, user=rf"{lab.world.prefix}\exadmin", password=lab.password("exadmin"))
        session: Any = WindowsSession(way, host="ex1", clock=SteppedClock())
        result = run(host_restart.ActionModule, {"reason": "test", "cluster_node": "EX1", "web_port": 0}, session)
        assert (here.boot_time != started, result.get("rule")) == (restarts, None if restarts else "quorum"), result


def test_a_host_without_a_cluster_service_has_no_quorum_to_keep() -> None:
    with Lab(complete({"speed": 0, "hosts": {"ex1": {"product": "2019"}}})) as lab, handed_over(lab):
        here = lab.world.hosts["ex1"]
        started = here.boot_time
        way = Endpoint(here.address, here.port, user=rf"{lab.world.prefix}\exadmin", password=lab.password("exadmin"))
        session: Any = WindowsSession(way, host="ex1", clock=SteppedClock())
        result = run(host_restart.ActionModule, {"reason": "test", "cluster_node": "EX1", "web_port": 0}, session)
        assert (result["failed"], here.boot_time != started) == (False, True), result
