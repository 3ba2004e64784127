# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rare problems of Exchange 2003 clusters, found by trying many estates and mishaps.

The real playbooks and roles run in this process (``bench``), without a network.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

UPGRADE = {
    "mailops_exchange_upgrade_method": "command",
    "mailops_exchange_upgrade_command": r'C:\Site\UpgradeVirtualServer.exe "{group}"',
    "mailops_exchange_failover_test": "none",
}


@contextmanager
def cluster(
    folder: Path,
    update: str | list[str],
    nodes: dict[str, dict[str, Any]],
    servers: dict[str, dict[str, Any]],
    *faults: dict[str, Any],
) -> Iterator[Bench]:
    """Yield a lab with one cluster."""
    written = {
        "update": update,
        "speed": 0,
        "hosts": {name: {"cluster": "mail", "hotfixes": ["KB831464"], **node} for name, node in nodes.items()},
        "clusters": {"mail": {"virtual_servers": servers}},
        "operator": {"upgrades_virtual_servers": False},
    }
    with bench(complete(written), folder, faults=[{"times": 1, **fault} for fault in faults], extra=UPGRADE) as lab:
        yield lab
        lab.settle()
        assert lab.world.referee.report()["violations"] == []
        assert lab.lab.trouble == []


def words(run: Ended) -> str:
    return " ".join(f"{problem['what']} {problem['remedy']}" for problem in run.record["problems"])


def test_a_protocol_that_was_offline_stays_so(tmp_path: Path) -> None:
    """It stays offline during the upgrade, after its failure, and in the next run."""
    fails = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44"}
    with cluster(tmp_path, "exchange2003-sp2", {"n1": {}, "n2": {}}, {"EVS1": {"owner": "n1"}}, fails) as lab:
        found = lab.world.clusters["mail"]
        off = next(name for name in found.resources if "HTTP" in name)
        found.offline_resource(off)
        for outcome in ("stopped", "done"):
            lab.settle()
            run = lab.run()
            assert run.outcome == outcome, words(run)
            assert [name for name, each in found.resources.items() if each.state != "online"] == [off]
        assert any(off in notice for notice in run.plan["notices"])


def test_a_hotfix_that_hangs_keeps_its_node_out_of_the_cluster(tmp_path: Path) -> None:
    """The package runs under its own name instead of update.exe. The Cluster service must not start meanwhile."""
    nodes: dict[str, dict[str, Any]] = {"n1": {"service_pack": 2}, "n2": {"service_pack": 2}}
    hangs = {"host": "n2", "on": "install", "do": "hang"}
    with cluster(tmp_path, "exchange2003-kb912442", nodes, {"EVS1": {"owner": "n1"}}, hangs) as lab:
        for unused in range(2):
            run = lab.run()
            # The second run waits for the installer without success, which does not count as a refusal.
            assert run.outcome == "stopped"
            assert "Exchange2003-KB912442-x86-ENU.exe is still running" in words(run)
            assert "the Cluster service is not started while an installer is running" in words(run)
        final = lab.world.referee.report()["final"]
        assert final["n2"]["services_down"] == ["ClusSvc"]
        assert final["mail"]["EVS1"] == {"owner": "n1", "state": "online"}


def test_no_restart_for_what_a_file_in_use_has_kept_out(tmp_path: Path) -> None:
    nodes: dict[str, dict[str, Any]] = {"n1": {}, "n2": {"setup": {"exit_code": 3010}}}
    in_use = {"host": "n2", "on": "install", "do": "file_in_use", "file": "store.exe"}
    with cluster(tmp_path, "exchange2003-sp2", nodes, {"EVS1": {"owner": "n1"}}, in_use) as lab:
        assert lab.run().outcome == "stopped"
        assert [step["step"] for step in lab.run(check=True).plan["turns"]["n2"]["steps"]].count("restart_host") == 1
        assert lab.run().outcome == "done"


def test_partly_updated_with_a_list_of_updates(tmp_path: Path) -> None:
    """n2 has the service pack, but not the hotfix. Its virtual server is held there before anything else is moved."""
    nodes: dict[str, dict[str, Any]] = {"n1": {}, "n2": {"service_pack": 2}, "n3": {}}
    updates = ["exchange2003-sp2", "exchange2003-kb912442"]
    with cluster(tmp_path, updates, nodes, {"EVS1": {"owner": "n2"}, "EVS2": {"owner": "n1"}}) as lab:
        check, run = lab.run(check=True), lab.run()
        assert run.outcome == "done", words(run)
        assert check.steps == run.steps
        holds = [step for step in run.steps if step[1] == "limit_owners"]
        assert holds[0][:3] == ("n3", "limit_owners", "EVS1")
        for resource in lab.world.clusters["mail"].resources.values():
            assert len(resource.possible_owners) == 3
        assert lab.run().steps == []


def test_a_virtual_server_awaiting_its_upgrade_stays_offline_when_an_update_fails(tmp_path: Path) -> None:
    """The virtual server was offline at the start. It lacks the service pack of its node, so it would fail to start."""
    nodes: dict[str, dict[str, Any]] = {"n1": {"service_pack": 2}, "n2": {"service_pack": 2}}
    servers = {"EVS1": {"owner": "n1", "service_pack": 1}}
    in_use = {"host": "n2", "on": "install", "do": "file_in_use", "file": "store.exe"}
    updates = ["exchange2003-sp2", "exchange2003-kb912442"]
    with cluster(tmp_path, updates, nodes, servers, in_use) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "no suitable node was found" in words(run)
        assert lab.run().outcome == "done"
        assert lab.world.referee.report()["final"]["mail"]["EVS1"]["state"] == "online"


def test_a_backup_is_due_when_the_databases_are_upgraded_and_not_before(tmp_path: Path) -> None:
    """G5: n2 has the service pack. While EVS1 stays on n1, its earlier backups can still be restored."""
    fails = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44"}
    with cluster(tmp_path, "exchange2003-sp2", {"n1": {}, "n2": {}}, {"EVS1": {"owner": "n1"}}, fails) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert run.record["due"] == []
        assert "unchanged databases: mail/EVS1" in run.record["rollback"][0]
        assert lab.world.referee.report()["final"]["mail"]["EVS1"] == {"owner": "n1", "state": "online"}
        check, again = lab.run(check=True), lab.run()
        assert again.outcome == "done"
        assert check.steps == again.steps
        assert ("n2", "note_backup_due", "n2", True) in again.steps, "only now"
        assert [text.partition(" ")[0] for text in again.record["due"] if "backup" in text] == ["mail/EVS1"]
        assert any("full backup due" in text for text in lab.run("verify").record["due"])


EVICTED: dict[str, dict[str, Any]] = {"n1": {}, "n2": {"reinstall_needed": True}}


def test_a_node_that_was_evicted_and_added_again_is_recognised_by_its_event(tmp_path: Path) -> None:
    """A15: a hotfix upgrades no virtual server, and this one does not come online on the node because of event 1025."""
    nodes = {name: {"service_pack": 2, **node} for name, node in EVICTED.items()}
    with cluster(tmp_path, "exchange2003-kb912442", nodes, {"EVS1": {"owner": "n1"}}) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "Event 1025 of MSExchangeCluster" in words(run)
        assert "Run Exchange setup with Reinstall on this node" in words(run)
        assert lab.world.referee.report()["final"]["mail"]["EVS1"] == {"owner": "n1", "state": "online"}


def test_the_upgrade_that_a_node_does_not_know(tmp_path: Path) -> None:
    """A15: the menu entry for the upgrade is missing, and the custom tool fails for the same reason."""
    with cluster(tmp_path, "exchange2003-sp2", EVICTED, {"EVS1": {"owner": "n1"}}) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "Reinstall" in words(run)
        assert lab.world.referee.report()["final"]["mail"]["EVS1"] == {"owner": "n1", "state": "online"}


def test_the_upgrade_from_a_node_of_another_version_is_explained(tmp_path: Path) -> None:
    """A16: the error is c1037b44."""
    fails = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44"}
    with cluster(tmp_path, "exchange2003-sp2", {"n1": {}, "n2": {}}, {"EVS1": {"owner": "n1"}}, fails) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "Error c1037b44: the version on this computer does not match" in words(run)
        assert lab.world.referee.report()["final"]["mail"]["EVS1"] == {"owner": "n1", "state": "online"}
        assert lab.run().outcome == "done"


@pytest.mark.parametrize("update", ["exchange2003-sp2", "exchange2003-sp1-kb912442"])
def test_a_virtual_server_of_exchange_2000_is_upgraded_before_anything_else(tmp_path: Path, update: str) -> None:
    """A14: the nodes were reinstalled with Exchange 2003, but the virtual server was not upgraded."""
    with cluster(tmp_path, update, {"n1": {}, "n2": {}}, {"EVS1": {"owner": "n1", "product": "2000"}}) as lab:
        run = lab.run()
        assert run.outcome == "refused"
        assert [call for call in run.calls if call["changes"]] == []
        assert "still an Exchange 2000 virtual server" in words(run)
        assert "KB 842427" in words(run)


def test_a_run_that_goes_on_while_a_node_is_out_of_the_cluster_leaves_no_record_there(tmp_path: Path) -> None:
    """While its Cluster service is stopped, a node does not report its cluster."""
    nodes: dict[str, dict[str, Any]] = {"n1": {"service_pack": 2}, "n2": {"service_pack": 2}}
    with cluster(tmp_path, "exchange2003-kb912442", nodes, {"EVS1": {"owner": "n1"}}) as lab:

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started" and lab.world.kill_controller:
                lab.world.observers.remove(watch)
                lab.world.kill_controller(facts["host"])

        lab.world.observers.append(watch)
        assert lab.run().killed
        (out,) = (host for host in lab.world.hosts.values() if not host.service_running("ClusSvc"))
        again = lab.run()
        assert again.outcome == "done", words(again)
        assert not out.files.exists(r"C:\WINDOWS\mailops\roll\owners.json")
