# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The code of the last release plans an update, begins it, and is killed. This checkout finishes it."""

from __future__ import annotations

import json
import os
from pathlib import Path
from threading import Timer
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import INVENTORY, write_files
from ansible_collections.mailops.exchange.lab.rehearsal.playbook import COLLECTION, Playbook
from ansible_collections.mailops.exchange.lab.rehearsal.run import write_judgement
from ansible_collections.mailops.exchange.lab.rehearsal.running_tasks import RunningTasks
from ansible_collections.mailops.exchange.lab.rehearsal.settle import settle
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.release.history import commit_of, export, last_version
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT

VERSION = last_version(ROOT)
COMMIT = commit_of(ROOT, VERSION)
THIS_TREE = ROOT / ".cache/tree"
#: Topologies, with the number of installers that each server needs.
INSTALLATIONS = {
    "availability group": {"ex1": 1, "ex2": 1, "ex3": 1},
    "cumulative update": {"s1": 2},
    "2003 cluster": {"n1": 1, "n2": 1},
    "2003 front ends": {"fe1": 1, "fe2": 1},
    "2000 front ends": {"fe1": 1, "fe2": 1},
    "5.5 server": {"s1": 1},
}
SCANNED = ("2003 cluster", "2003 front ends", "2000 front ends")
"""Topologies whose servers have a mail scanner. Releases start it at different steps."""


@pytest.fixture(scope="module", params=[COMMIT], ids=[f"{VERSION} at {COMMIT[:8]}"])
def released_tree(request: pytest.FixtureRequest, tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a path for collections that has the last release."""
    tree = tmp_path_factory.mktemp("released")
    export(ROOT, request.param, tree / COLLECTION)
    return tree


class ControlNode:
    """One account with one folder for its records, which runs either release against a lab."""

    def __init__(self, lab: Lab, folder: Path) -> None:
        self.lab = lab
        self.folder = folder
        self.output = ""
        write_files(lab, folder)
        lab.world.clock.step()
        self.tasks = RunningTasks(folder)
        self.tasks.watch(lab.world)

    def apply(self, tree: Path, *arguments: str) -> bool:
        """Run the playbook of the collection in this tree. Return whether the lab has killed it."""
        log = self.folder / "output.log"
        log.unlink(missing_ok=True)
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv("ANSIBLE_COLLECTIONS_PATH", str(tree), prepend=os.pathsep)
            playbook = Playbook(self.folder, self.lab.controller_address.rpartition(".")[0], log)
        playbook.on_end = self.tasks.clear
        self.lab.world.kill_controller = lambda unused_host: playbook.kill()
        self.lab.world.referee.run_started()
        deadline = Timer(LIMIT, playbook.kill)
        deadline.start()
        try:
            # With -vv, Ansible names the file of each task.
            killed = playbook.run(self.folder / INVENTORY, ["-vv", *arguments])
            assert deadline.is_alive(), f"The playbook hangs: {log}"
        finally:
            deadline.cancel()
        self.output = log.read_text(encoding="utf-8")
        assert f"task path: {tree / COLLECTION}/roles/" in self.output
        return killed

    def read(self, name: str) -> dict[str, Any]:
        """Return a JSON file of the record."""
        return json.loads((self.folder / name).read_text(encoding="utf-8"))


def kill_during_first_installer(lab: Lab) -> None:
    """Let the lab kill the run at its next call after the first installer has started."""
    world = lab.world
    faults = []

    def on_event(kind: str, unused_facts: Any) -> None:
        if kind == "installer_started" and not faults:
            faults.append({"controller": "run", "on": f"call {len(world.journal.entries) + 1}", "do": "kill"})
            world.faults.load(faults)

    world.observers.append(on_event)


@pytest.mark.parametrize("topology", INSTALLATIONS)
def test_the_update_is_finished_under_its_old_approval(tmp_path: Path, released_tree: Path, topology: str) -> None:
    scanner = {"services": {"SMSMSE": "running"}} if topology in SCANNED else {}
    hosts = {name: host | scanner for name, host in ESTATES[topology]["hosts"].items()}
    with Lab(complete({"speed": 0, **ESTATES[topology], "hosts": hosts})) as lab:
        node = ControlNode(lab, tmp_path)
        found = lab.world.referee.report()["final"]
        settings = ["-e", json.dumps(extra(topology))]
        node.apply(released_tree, "--check", *settings)
        digest = node.read("plan.json")["digest"]
        settings += ["-e", json.dumps({"approved_plan": digest})]

        kill_during_first_installer(lab)
        assert node.apply(released_tree, *settings), node.output[-4000:]
        largest_wave = max(map(len, node.read("plan.json")["waves"]))
        assert 1 <= sum(lab.world.referee.report()["installations"].values()) <= largest_wave

        # 1.3.0 has paused the failback without -SkipDagValidation. Only the calls of this commit count.
        for organization in lab.organizations.values():
            for dag in organization.dags.values():
                dag.validations = 0
        assert not node.apply(THIS_TREE, *settings)
        record = node.read("record.json")
        assert record["outcome"] == "done", record["problems"]
        assert record["out_of_service"] == {}, record["problems"]
        settle(lab.world)
        judgement = write_judgement(lab, tmp_path, found)
        assert judgement["violations"] == judgement["not_back"] == lab.trouble == []
        assert judgement["installations"] == INSTALLATIONS[topology]
        if scanner:
            assert {step["host"] for step in record["steps"] if step["step"] == "start_services"} == set(hosts)


def test_a_repeated_service_pack_on_a_cluster_is_finished(tmp_path: Path, released_tree: Path) -> None:
    """A step of the operator's first Setup fails, and the last release is killed during his second one."""
    estate = {"speed": 0, **ESTATES["2003 cluster"], "packages": {"exchange2003-sp2": {"by_hand": True}}}
    with Lab(complete(estate), [{"host": "n2", "on": "install", "do": "component_fails", "times": 1}]) as lab:
        node = ControlNode(lab, tmp_path)
        settings = ["-e", json.dumps(extra("2003 cluster"))]
        assert not node.apply(released_tree, *settings)
        assert node.read("record.json")["outcome"] == "stopped"
        settings += ["-e", json.dumps({"approved_plan": node.read("plan.json")["digest"]})]

        kill_during_first_installer(lab)
        assert node.apply(released_tree, *settings), node.output[-4000:]
        assert not node.apply(THIS_TREE, *settings)
        record = node.read("record.json")
        assert record["outcome"] == "done", record["problems"]
        assert record["out_of_service"] == {}, record["problems"]
        assert lab.world.referee.report()["installations"] == {"n1": 1, "n2": 2}
        assert lab.trouble == []


def test_exchange_55_is_finished_after_a_kill_while_its_operator_is_awaited(
    tmp_path: Path, released_tree: Path
) -> None:
    """The catalogue file has only the package, and the Optimizer has no answers."""
    update = "exchange55-sp4"
    hosts = {"s1": {"os": "nt4", "service_pack": 3, "addons": ["mailbox_manager"]}}
    estate = {"speed": 0, "update": update, "packages": {update: {"by_hand": True}}, "hosts": hosts}
    with Lab(complete({**estate, "operator": {"reacts_after": 3600}})) as lab:
        node = ControlNode(lab, tmp_path)
        found = lab.world.referee.report()["final"]
        kill = {"controller": "run", "do": "kill"}
        faults = []

        def on_event(kind: str, unused_facts: Any) -> None:
            note = rf"C:\WINNT\mailops\{update}\WAITING-FOR-OPERATOR.txt"
            if kind == "call" and not faults and lab.world.hosts["s1"].files.exists(note):
                faults.append({**kill, "on": f"call {len(lab.world.journal.entries) + 2}"})
                lab.world.faults.load(faults)

        lab.world.observers.append(on_event)
        assert node.apply(released_tree), node.output[-4000:]
        assert not node.apply(THIS_TREE, "-e", json.dumps({"approved_plan": node.read("plan.json")["digest"]}))
        record = node.read("record.json")
        assert record["outcome"] == "done", record["problems"]
        assert record["out_of_service"] == {}, record["problems"]
        assert "perfwiz.exe" in str(record["due"])
        assert "Mailbox Manager" in str(record["due"])
        settle(lab.world)
        judgement = write_judgement(lab, tmp_path, found)
        assert judgement["violations"] == judgement["not_back"] == lab.trouble == []
