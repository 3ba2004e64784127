# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without a plan, the modules of KB 328839 guard themselves, and let the ordinary case beside each guard pass."""

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import UPGRADE
from ansible_collections.mailops.exchange.lab.windows import installer_service
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, site, task

SP2 = "exchange2003-sp2"
HOTFIXES = ["exchange2003-kb912442", "exchange2003-kb931832"]
THREE_NODES = {**CLUSTER, "hosts": {**CLUSTER["hosts"], "n3": {"cluster": "mail"}}}
N2_UPDATED = {**CLUSTER, "hosts": {**CLUSTER["hosts"], "n2": {"cluster": "mail", "service_pack": 2}}}
STOP = task("cluster_service", state="stopped")
START = task("cluster_service", state="started")
RESTART = task("host_restart", reason="Maintenance")


def test_only_one_node_of_a_batch_stops(tmp_path):
    """Check mode forces the race: each node sees the other one up."""
    with site(THREE_NODES, tmp_path) as here:
        here.bench.may_break(8, because="the playbook restarts the nodes without an update")
        together = here.run("n2,n3", [STOP], check=True)
        assert [result.get("rule") for _module, result in together.results] == [None, "one-away"]
        here.run("n2,n3", [{**STOP, "when": "inventory_hostname == 'n3'"}], check=True).succeeded()
        here.run("n2,n3", [STOP, RESTART], serial=1).succeeded()


def test_a_paused_node_starts_with_a_warning_and_stays_paused(tmp_path):
    with site(CLUSTER, tmp_path) as here:
        pause = {"ansible.builtin.raw": "cluster node N2 /pause"}
        played = here.run("n2", [pause, STOP, START, task("cluster_info")]).succeeded()
    assert "/resume" in str(played.results[-2][1]["warnings"])
    assert played.last["cluster"]["nodes"]["N2"]["state"] == "paused"


def test_an_upgrade_on_the_wrong_node_names_the_right_one(tmp_path):
    prepare = [task("cluster_resource", group="EVS1", state="offline"), task("cluster_group", name="EVS1", node="n2")]
    with site(N2_UPDATED, tmp_path) as here:
        remedy = here.run("n1", [*prepare, task("virtual_server", group="EVS1", update=SP2)]).last["remedy"]
    assert "N2" in remedy
    assert "N1" not in remedy


def test_a_command_runs_from_the_task_and_warns_from_the_inventory(tmp_path):
    prepare = [task("cluster_resource", group="EVS1", state="offline"), task("cluster_group", name="EVS1", node="n2")]
    upgrade = {"group": "EVS1", "update": SP2}
    with site({**N2_UPDATED, "operator": None}, tmp_path) as here:
        settings = {"mailops_exchange_upgrade_command": UPGRADE}
        checked = here.run("n2", [*prepare, task("virtual_server", **upgrade)], check=True, vars=settings).succeeded()
        warned = [module for module, result in checked.results if "upgrade_command" in str(result.get("warnings"))]
        assert warned == ["cluster_resource", "virtual_server"]
        played = here.run("n2", [*prepare, task("virtual_server", **upgrade, command=UPGRADE)]).succeeded()
    assert played.last["exit_code"] == 0
    assert played.last["after"]["version"]["service_pack"] == 2


def test_only_a_service_pack_that_awaits_its_restart_gets_a_warning(tmp_path):
    def install(update):
        return [task("update_package", update=update), task("update_install", update=update)]

    estate = {"update": [SP2, *HOTFIXES], "hosts": {"mbx": {"setup": {"exit_code": 3010}}}}
    with site(estate, tmp_path) as here:
        here.run("mbx", install(SP2)).succeeded()
        assert "host_restart" in str(here.run("mbx", install(HOTFIXES[0]), check=True).succeeded().last["warnings"])
        played = here.run("mbx", [RESTART, *install(HOTFIXES[0]), *install(HOTFIXES[1])]).succeeded()
    assert not any(result.get("warnings") for _module, result in played.results)


@pytest.mark.parametrize("server", [{}, {"os": "2000", "service_pack": 2}], ids=["2003", "2000"])
def test_a_restart_waits_for_an_installation_but_not_for_its_idle_service(tmp_path, server):
    with site({"update": "exchange2000-sp3" if server else SP2, "hosts": {"mbx": server}}, tmp_path) as here:
        here.bench.may_break(8, because="the playbook restarts the server without an update")
        clock = here.lab.world.clock
        host = here.lab.world.hosts["mbx"]
        with clock.lock:
            ends = clock.now() + 1800
            installer_service.begin_installation(host)
            clock.after(1800, lambda: installer_service.end_installation(host))
        here.run("mbx", [RESTART]).succeeded()
        assert ends < host.boot_time < ends + installer_service.LINGERS
