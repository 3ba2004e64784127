# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""``host_restart`` leaves a node for the virtual servers of an Exchange 2003 cluster, and refuses nothing else."""

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, site, task

RESTART = task("host_restart", reason="Maintenance")
OFFLINE = {**task("cluster_group", name="EVS1", state="offline"), "run_once": True}
ON_N2 = "inventory_hostname == 'n2'"
THREE_NODES = {**CLUSTER, "hosts": {**CLUSTER["hosts"], "n3": {"cluster": "mail"}}}
CASES = {
    "both nodes": (CLUSTER, [RESTART], {}, [], True),
    "both need it": (CLUSTER, [task("host_restart", reason="Setup", required=True)], {}, ["n1"], True),
    "serial": (CLUSTER, [RESTART], {"serial": 1}, ["n1", "n2"], False),
    "throttle": (CLUSTER, [RESTART], {"throttle": 1}, ["n1", "n2"], False),
    "a condition": (CLUSTER, [{"block": [RESTART], "when": ON_N2}], {}, ["n2"], False),
    "an included file": (CLUSTER, [{"include_tasks": "restart.yml", "when": ON_N2}], {}, ["n2"], False),
    "one needs it": (CLUSTER, [task("host_restart", reason="Setup", required=f"{{{{ {ON_N2} }}}}")], {}, ["n2"], False),
    "offline": (CLUSTER, [OFFLINE, RESTART], {}, ["n1", "n2"], False),
    "a third node stays": (THREE_NODES, [RESTART], {}, ["n1", "n2"], False),
}
"""The estate, the tasks for n1 and n2, the play's keywords, the nodes that restart, and whether a task is refused."""


@pytest.mark.parametrize("case", CASES)
def test_a_node_stays_while_a_virtual_server_is_online(tmp_path, case) -> None:
    estate, tasks, keywords, restarted, is_refused = CASES[case]
    (tmp_path / "restart.yml").write_text(yaml.safe_dump([RESTART]), encoding="utf-8")
    with site(estate, tmp_path) as here:
        if restarted:
            here.bench.may_break(8, because="the playbook restarts nodes without an update")
        boot_times = {name: host.boot_time for name, host in here.lab.world.hosts.items()}
        played = here.run("n1,n2", tasks, **keywords)
        assert [name for name, host in here.lab.world.hosts.items() if host.boot_time != boot_times[name]] == restarted
    assert (played.status, played.last.get("rule")) == ((2, "all-nodes") if is_refused else (0, None))


def test_check_mode_assumes_that_an_earlier_task_has_taken_it_offline(tmp_path) -> None:
    with site(CLUSTER, tmp_path) as here:
        checked = here.run("n1,n2", [OFFLINE, RESTART], check=True).succeeded()
    assert checked.last["expects"] == ["EVS1 is offline (mailops.exchange.cluster_group)"]
