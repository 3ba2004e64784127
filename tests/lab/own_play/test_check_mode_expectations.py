# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's task assumes in check mode what an earlier task can establish, and names that task's module for real."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, DAG, estate, site, task

SP2 = "exchange2003-sp2"
SU = "exchange-2026-10-su"
SP4 = "exchange55-sp4"
ATTENDANT = "Exchange System Attendant (EVS1)"
STOP = task("cluster_service", state="stopped")
COPY = task("update_package", update=SP2)
ENTER = task("server_maintenance", state="entered")
CU14 = {**estate("exchange_cu"), "update": ["exchange2019-cu15", "exchangese-rtm", SU]}
Task = dict[str, Any]


def on(host: str, written: Task) -> Task:
    return {**written, "delegate_to": host}


#: Estate, host, the tasks that lead to the state, the task that lacks another state, and the module for that one.
MENDABLE: dict[str, tuple[dict[str, Any], str, list[Task], Task, str]] = {
    "no package": (CLUSTER, "n2", [STOP], task("update_install", update=SP2), "update_package"),
    "service runs": (CLUSTER, "n2", [COPY], task("update_install", update=SP2), "cluster_service"),
    "node owns groups": (CLUSTER, "n1", [], STOP, "cluster_group"),
    "target is down": (
        CLUSTER,
        "n1",
        [on("n2", STOP)],
        task("cluster_group", name="EVS1", node="n2"),
        "cluster_service",
    ),
    "no possible owner": (
        CLUSTER,
        "n1",
        [task("cluster_owners", resource=ATTENDANT, nodes=["n1"])],
        task("cluster_group", name="EVS1", node="n2"),
        "cluster_owners",
    ),
    "owner left out": (CLUSTER, "n1", [], task("cluster_owners", resource=ATTENDANT, nodes=["n2"]), "cluster_group"),
    "group, service stopped": (CLUSTER, "n2", [STOP], task("cluster_group", name="EVS1", node="n2"), "cluster_service"),
    "resources, service stopped": (
        CLUSTER,
        "n2",
        [STOP],
        task("cluster_resource", group="EVS1", state="offline"),
        "cluster_service",
    ),
    "owners, service stopped": (
        CLUSTER,
        "n2",
        [STOP],
        task("cluster_owners", resource=ATTENDANT, nodes=["n1"]),
        "cluster_service",
    ),
    "upgrade, service stopped": (
        CLUSTER,
        "n2",
        [STOP],
        task("virtual_server", group="EVS1", update=SP2),
        "cluster_service",
    ),
    "serving, service stopped": (
        CLUSTER,
        "n2",
        [STOP],
        task("virtual_server", group="EVS1", update=SP2, state="serving"),
        "cluster_service",
    ),
    "virtual server online": (CLUSTER, "n2", [], task("virtual_server", group="EVS1", update=SP2), "cluster_resource"),
    "other member away": (DAG, "ex1", [on("ex2", ENTER)], ENTER, "server_maintenance"),
    "older cumulative update": (
        CU14,
        "ex1",
        [],
        task("update_install", update="exchange2019-cu15-kb5128896"),
        "update_install",
    ),
}
UNMENDABLE: dict[str, tuple[dict[str, Any], str, Task, str]] = {
    "group": (CLUSTER, "n1", task("cluster_group", name="EVS9", node="n2"), "no group EVS9"),
    "node": (CLUSTER, "n1", task("cluster_group", name="EVS1", node="n9"), "no node n9"),
    "resource": (CLUSTER, "n1", task("cluster_owners", resource="Fax", nodes=["n2"]), "no resource Fax"),
    "virtual server": (CLUSTER, "n2", task("virtual_server", group="EVS9", update=SP2), "no group EVS9"),
    "expected node": (CLUSTER, "n1", task("cluster_info", expect={"group": "EVS1", "owner": "n9"}), "not n9"),
    "verified node": (
        CLUSTER,
        "n1",
        task("virtual_server", group="EVS1", update=SP2, state="verified", owner="n9"),
        "on n9",
    ),
    "older level": (CLUSTER, "n1", task("exchange_info", expect={"service_pack": 0}), "not as expected"),
    "level of another product": (DAG, "ex1", task("exchange_info", expect={"service_pack": 2}), "not as expected"),
    "server": (CLUSTER, "n1", task("directory_info", expect={"n9": 2}, expect_timeout=0), "does not show"),
    "old product": (CLUSTER, "n1", task("update_install", update="exchange2000-sp3"), "is not for n1"),
    "new product": (CU14, "ex1", task("update_install", update="exchangese-rtm-kb5128895"), "is not for ex1"),
    "file to copy": (CLUSTER, "n1", task("update_package", update=SP2, source=r"C:\none.exe"), "none.exe"),
    "file of the control node": (DAG, "ex1", task("update_package", update=SU, source="/none/su.exe"), "su.exe"),
    "file to install": (CLUSTER, "n1", task("update_install", update=SP2, source=r"C:\none.exe"), "not on the host"),
    "file on a share": (
        estate("exchange55_single"),
        "mbx1",
        task("update_package", update=SP4, source=r"\\dc1\updates\none.exe"),
        "none.exe",
    ),
    "database": (DAG, "ex1", task("database_move", moves=[{"database": "DB9", "to": "ex2"}]), "no database DB9"),
}


@pytest.mark.parametrize("case", MENDABLE)
def test_check_mode_expects_what_a_real_run_refuses_without(tmp_path: Path, case: str) -> None:
    written, host, earlier, lacking, module = MENDABLE[case]
    with site(written, tmp_path) as here:
        here.run(host, earlier).succeeded()
        checked, real = here.run(host, [lacking], check=True).succeeded(), here.run(host, [lacking])
    assert checked.last["changed"]
    assert f"(mailops.exchange.{module})" in " ".join(checked.last["expects"])
    assert real.last["failed"]
    assert f"mailops.exchange.{module}" in real.last["remedy"]
    assert checked.changes == real.changes == []


@pytest.mark.parametrize("case", UNMENDABLE)
def test_what_no_task_can_mend_fails_in_check_mode(tmp_path: Path, case: str) -> None:
    written, host, wrong, message = UNMENDABLE[case]
    with site(written, tmp_path) as here:
        checked = here.run(host, [wrong], check=True)
    assert checked.last["failed"], checked.last
    assert message in checked.last["msg"], checked.last
    assert "expects" not in checked.last
    assert not checked.last["changed"]


def test_a_security_update_may_follow_the_upgrade_to_its_product(tmp_path: Path) -> None:
    tasks = [task("update_install", update=key) for key in ("exchangese-rtm", "exchangese-rtm-kb5128895")]
    with site(CU14, tmp_path) as here:
        assert "ex1 has Exchange SE RTM" in here.run("ex1", tasks, check=True).succeeded().last["msg"]


def test_a_release_may_follow_a_cumulative_update_that_it_serves(tmp_path: Path) -> None:
    old = {**CU14, "hosts": {"ex1": {"product": "2019", "build": "15.2.1258.12"}}}
    tasks = [task(module, update=SU) for module in ("update_package", "update_install")]
    with site(old, tmp_path) as here:
        checked = here.run("ex1", tasks, check=True).succeeded()
        assert all("ex1 has Exchange 2019 CU15" in result["msg"] for _module, result in checked.results)
        assert "the server has CU13" in here.run("ex1", tasks).last["msg"]


def test_health_checks_expect_the_end_of_maintenance_mode(tmp_path: Path) -> None:
    with site(DAG, tmp_path) as here:
        before = here.run("ex1", [task("web_test"), task("server_check")]).succeeded()
        here.run("ex1", [ENTER]).succeeded()
        here.lab.world.hosts["ex1"].service_manager.set_at_once("MSExchangeIS", "stopped", "test")
        tasks = [
            task("server_maintenance", state="left"),
            task("web_test", before=before.results[0][1]["pages"]),
            task("server_check", before=before.last["look"]),
            task("exchange_info", expect={"build": "15.2.2562.17"}),
            task("database_move", moves=[{"database": "DB01", "to": "ex1"}]),
        ]
        checked = here.run("ex1", tasks, check=True).succeeded()
        assert checked.changes == []
        assert [module for module, result in checked.results if "expects" not in result] == ["server_maintenance"]
        here.run("ex1", tasks).succeeded()


def test_the_second_node_of_an_exchange_55_cluster_expects_the_first(tmp_path: Path) -> None:
    tasks = [
        {**on("n1", task("update_install", update=SP4, state="observed")), "register": "active"},
        task("update_install", update=SP4, peers=["{{ active.node }}"]),
    ]
    with site(estate("exchange55_cluster"), tmp_path) as here:
        assert "N1 has the update" in here.run("n2", tasks, check=True).succeeded().last["msg"]


def test_a_hotfix_of_an_exchange_55_cluster_expects_the_group_offline(tmp_path: Path) -> None:
    written = estate("exchange55_cluster_hotfix")
    tasks = [
        {**on("n2", task("update_install", update=written["update"], state="observed")), "register": "passive"},
        task("update_install", update=written["update"], peers=["{{ passive.node }}"]),
    ]
    with site(written, tmp_path) as here:
        assert "mailops.exchange.cluster_resource" in here.run("n1", tasks, check=True).succeeded().last["msg"]
        # No task tells what the other node is doing.
        assert here.run("n1", [task("update_install", update=written["update"])], check=True).last["failed"]


def test_an_addon_names_the_module_that_copies_its_package(tmp_path: Path) -> None:
    tasks = [task("exchange_addon", name="interorg_replication", updates=[SP4])]
    with site(estate("exchange55_single"), tmp_path) as here:
        assert here.run("mbx1", tasks, check=True).succeeded().last["changed"]
        assert "mailops.exchange.update_package" in here.run("mbx1", tasks).last["remedy"]


def test_the_collections_own_playbooks_assume_nothing(tmp_path: Path) -> None:
    with site(estate("dag"), tmp_path) as here:
        here.run("ex2", [ENTER]).succeeded()
        refused = here.bench.run("maintenance", check=True, limit=["ex1"], extra={"maintenance": "entered"})
        assert refused.status
        assert "EX2 is out of service" in str(refused.record["problems"])


def test_an_operator_is_promised_no_rescue(tmp_path: Path) -> None:
    updated = {**CLUSTER, "hosts": {**CLUSTER["hosts"], "n2": {"cluster": "mail", "service_pack": 2}}}
    tasks = [
        task("cluster_resource", group="EVS1", state="offline"),
        task("cluster_group", name="EVS1", node="n2"),
        task("virtual_server", group="EVS1", update=SP2, call="only"),
    ]
    with site(updated, tmp_path) as here:
        text = " ".join(here.run("n2", tasks).succeeded().last["call"]["text"])
    assert "fails at this task, which undoes nothing" in text
    assert "back online" not in text
    assert "the run does" not in text
