# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ordinary cases beside the guards of the modules of KB 328839, and of a pool with Exchange 2000."""

from collections.abc import Callable
from dataclasses import replace

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.release.rows.modules import SERVER, row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, task

STOP = task("cluster_service", state="stopped")
THREE_NODES = {**CLUSTER, "hosts": {**CLUSTER["hosts"], "n3": {"cluster": "mail"}}}
TWO_CLUSTERS = {
    **CLUSTER,
    "hosts": {**CLUSTER["hosts"], "m1": {"cluster": "more"}, "m2": {"cluster": "more"}},
    "clusters": {
        **CLUSTER["clusters"],
        "more": {"quorum": {"owner": "m1"}, "virtual_servers": {"EVS2": {"owner": "m1"}}},
    },
}
POOL = ESTATES["2000 front ends"]
UPDATE_FE1 = {"apply": Command("apply", ["fe1"])}


def stop_iis_of_fe2(start_type: str) -> Callable[[Bench], None]:
    def stop(lab: Bench) -> None:
        host = lab.world.hosts["fe2"]
        with lab.world.clock.lock:
            host.service_manager.set_at_once("W3SVC", "stopped", "boot")
            host.services["W3SVC"].start_type = start_type

    return stop


ROWS = {
    "a_node_of_each_cluster_stops": row(TWO_CLUSTERS, "n2,m2", [STOP]),
    "a_condition_selects_one_node": row(THREE_NODES, "n2,n3", [{**STOP, "when": "inventory_hostname == 'n3'"}]),
    "two_nodes_are_to_stop": replace(
        row(THREE_NODES, "n2,n3", [{**STOP, "check_mode": True}]),
    ),
    "windows_installer_is_idle": replace(
        row(
            {**SERVER, "hosts": {"mbx1": {"services": {"MSIServer": "running"}}}},
            "mbx1",
            [task("host_restart", reason="Maintenance")],
        ),
        may_break={8: "the playbook restarts the server without an update"},
    ),
    "an_operator_upgrades_beside_a_command": Row(
        CLUSTER, commands={"apply": Command("apply")}, settings={"mailops_exchange_upgrade_command": "untried.exe"}
    ),
    "a_2000_pool_of_one": Row({**POOL, "hosts": {"fe1": POOL["hosts"]["fe1"]}}, commands=UPDATE_FE1),
    "a_2000_partner_serves_only_smtp": Row(POOL, stop_iis_of_fe2("disabled"), UPDATE_FE1),
    "a_2000_partner_is_declared_dead": Row(
        POOL,
        stop_iis_of_fe2("auto"),
        UPDATE_FE1,
        {"mailops_exchange_dead_members": ["fe2"]},
        may_miss={"web": "the limit excludes fe2"},
    ),
}
