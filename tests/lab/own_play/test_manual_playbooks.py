# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's playbooks for a DAG and for an Exchange 2003 cluster work as they stand there."""

import json
import os
import re
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import (
    KB_328839,
    LONG_FORM,
    MODULES_ALONE,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    LIMIT,
    ROOT,
    TOOLS,
    Run,
    serving,
    write,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, Played, site, task
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import DAG as SCANNED_DAG

JSON_CALLBACK = """
import json
from ansible.plugins.callback import CallbackBase

class CallbackModule(CallbackBase):
    CALLBACK_VERSION, CALLBACK_TYPE, CALLBACK_NAME = 2.0, "stdout", "site_json"

    def v2_playbook_on_stats(self, stats):
        self._display.display(json.dumps({"failures": stats.failures}))
"""
FAILED_SETUP = {"on": "install", "do": "exit", "code": 1603, "times": 1}
DAG = yaml.safe_load((ROOT / "extensions/molecule/exchange_dag/estate.yml").read_text(encoding="utf-8"))


def run(folder: Path, playbook: str, *arguments: str) -> tuple[Run, dict[str, Any]]:
    """Return the run of a playbook, and the referee's report."""
    (folder / "own.yml").write_text(playbook, encoding="utf-8")
    with serving(folder, {**DAG, "weather": "calm"}) as lab:
        done = lab.play(str(folder / "own.yml"), *arguments)
    assert done.status == 0, done.output[-4000:]
    return done, json.loads((lab.out / "referee.json").read_text(encoding="utf-8"))


def test_the_plan_with_the_role_of_a_topology(tmp_path: Path) -> None:
    done, referee = run(tmp_path, LONG_FORM)
    assert done.record["outcome"] == "done"
    assert referee["violations"] == []
    assert referee["installations"] == {"ex1": 1, "ex2": 1}
    assert "ex1 is next." in done.output


@pytest.mark.explore(release=["cluster"])
@pytest.mark.parametrize("topology", ["dag", "cluster"])
def test_modules_without_a_plan_by_ansible_playbook(tmp_path: Path, topology: str) -> None:
    playbook, estate = {"dag": (MODULES_ALONE, DAG), "cluster": (KB_328839, {**CLUSTER, "speed": 0})}[topology]
    (tmp_path / "own.yml").write_text(playbook, encoding="utf-8")
    lab_shell = write(tmp_path, "shell.yml", {"exchange_shell": "{{ lab_exchange_shell }}"})
    command = str(tmp_path / "own.yml"), "-e", f"@{lab_shell}"
    with serving(tmp_path, {**estate, "weather": "calm"}) as lab:
        checked = lab.play(*command, "--check", "--diff")
        assert checked.status == 0, checked.output[-4000:]
        assert "earlier tasks must see to it that the package" in " ".join(checked.output.split())
        assert "it should finish at" not in checked.output
        assert not [call for call in checked.journal if call["changes"]]
        done = lab.play(*command)
        assert done.status == 0, done.output[-4000:]
    referee = json.loads((lab.out / "referee.json").read_text(encoding="utf-8"))
    assert referee["installations"] == dict.fromkeys(estate["hosts"], 1)
    assert referee["violations"] == []


def changed(played: Played) -> list[str]:
    return [module for module, result in played.results if result["changed"]]


def test_the_cluster_playbook_in_check_mode_for_real_and_a_second_time(tmp_path: Path) -> None:
    with site(CLUSTER, tmp_path) as here:
        checked = here.play(KB_328839, check=True).succeeded()
        assert checked.changes == []
        real = here.play(KB_328839).succeeded()
        for played in (checked, real):
            assert changed(played).count("update_package") == 2
            assert changed(played).count("virtual_server") == 1
        foreseen, offline = (
            next(result["after"] for module, result in played.results if module == "cluster_resource")
            for played in (checked, real)
        )
        assert foreseen == offline
        for check in (True, False):
            again = here.play(KB_328839, check=check).succeeded()
            assert changed(again) == []
            assert again.changes == []
        assert here.lab.world.referee.report()["installations"] == {"n1": 1, "n2": 1}
        assert here.violations() == []


@pytest.mark.explore(release=["n2"])
@pytest.mark.parametrize("host", ["n2", "n1"])
def test_the_cluster_playbook_continues_after_a_failed_setup(tmp_path: Path, host: str) -> None:
    with site(CLUSTER, tmp_path, [{**FAILED_SETUP, "host": host}]) as here:
        failed = here.play(KB_328839)
        assert failed.status
        assert failed.results[-1][0] == "update_install"
        assert here.play(KB_328839, check=True).succeeded().changes == []
        here.play(KB_328839).succeeded()
        assert here.violations() == []


def test_the_cluster_playbook_takes_one_node_at_a_time_by_limit(tmp_path: Path) -> None:
    with site(CLUSTER, tmp_path) as here:
        for node in ("n2", "n1"):
            here.play(KB_328839, limit=[node]).succeeded()
        assert (here.lab.world.referee.report()["installations"], here.violations()) == ({"n1": 1, "n2": 1}, [])


@pytest.mark.explore(release=["5.5 cluster"])
@pytest.mark.parametrize("topology", ["5.5 cluster", "5.5 server"])
def test_verify_asks_for_what_is_due_after_a_service_pack_by_modules(tmp_path: Path, topology: str) -> None:
    update = "exchange55-sp4"
    host, *others = topologies.ESTATES[topology]["hosts"]
    tasks: list[dict[str, Any]] = [task("update_package", update=update)]
    with site(topologies.ESTATES[topology], tmp_path) as here:
        if others:
            refused = here.run(host, [*tasks, task("update_install", update=update)])
            assert "list its result node in peers" in refused.last["remedy"]
            read = {**task("update_install", update=update, state="observed"), "delegate_to": others[0]}
            tasks += [{**read, "register": "other"}, task("update_install", update=update, peers=["{{ other.node }}"])]
        else:
            tasks += [task("exchange_services", state="stopped"), task("update_install", update=update)]
            tasks += [task("exchange_services", state="restored")]

        here.run(host, tasks).succeeded()
        verified = here.bench.run("verify")
        said = json.dumps([verified.record, verified.said])
        assert "Performance Optimizer" in said
        assert "left services stopped" not in said

        if not others:
            # The update is not finished without the optimizer, and the backup follows it.
            assert verified.status != 0
            here.run(host, [task("performance_optimizer", state="run")]).succeeded()
            verified = here.bench.run("verify")
            said = json.dumps([verified.record, verified.said])
        assert f"{host}: full backup due" in said


def test_the_dag_playbook_continues_after_a_failed_installer(tmp_path: Path) -> None:
    with site(SCANNED_DAG, tmp_path, [{**FAILED_SETUP, "host": "ex2"}]) as here:
        extra = {"exchange_shell": here.shell}
        failed = here.play(MODULES_ALONE, extra=extra)
        assert failed.status
        assert failed.results[-1][0] == "update_install"
        checked = here.play(MODULES_ALONE, check=True, extra=extra).succeeded()
        assert checked.changes == []
        # The job of ex1 is still there, but its update is installed.
        assert [result["changed"] for module, result in checked.results if module == "update_install"] == [False, True]
        here.play(MODULES_ALONE, extra=extra, limit=["ex2"]).succeeded()
        assert here.violations() == []


def test_a_role_without_a_plan_says_what_to_do(tmp_path: Path) -> None:
    play = {"hosts": "exchange_servers", "gather_facts": False, "roles": ["mailops.exchange.exchange_dag"]}
    with serving(tmp_path, DAG) as lab:
        done = lab.play(str(write(tmp_path, "own.yml", [play])))
    assert done.status != 0
    assert "This role needs a plan" in " ".join(done.output.split())
    assert done.journal == []


def test_the_playbook_that_a_lone_role_advises_works_when_it_is_pasted(tmp_path, monkeypatch):
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    play = {"hosts": "exchange_servers", "gather_facts": False, "roles": ["mailops.exchange.exchange2003_server"]}
    with serving(tmp_path, {"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": {}}}) as lab:
        playbook = write(tmp_path, "own.yml", [play])
        (advice,) = re.findall(r"(?ms)^ *- name: Check, plan.*?finish_run$", lab.play(str(playbook)).output)
        assert f"roles: [{play['roles'][0]}]" in advice
        playbook.write_text(advice, encoding="utf-8")
        done = lab.play(str(playbook))
    assert done.status == 0, done.output[-3000:]
    assert done.record["outcome"] == "done", done.output[-3000:]


def test_the_output_of_a_json_callback_is_json(tmp_path: Path) -> None:
    """The callback stands in for ansible.posix.json, which also prints one document at the end."""
    (tmp_path / "site_json.py").write_text(JSON_CALLBACK, encoding="utf-8")
    environment = os.environ | {
        "ANSIBLE_CALLBACK_PLUGINS": str(tmp_path),
        "ANSIBLE_STDOUT_CALLBACK": "site_json",
        "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record",
        "MAILOPS_EXCHANGE_RECORD_DIR": str(tmp_path / "record"),
    }
    with serving(tmp_path, {"update": "exchange2003-sp2", "speed": 0, "hosts": {"s1": {}}}) as lab:
        command = [str(TOOLS / "ansible-playbook"), "-i", str(lab.inventory), "mailops.exchange.apply", "--check"]
        done = subprocess.run(command, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False)
    assert done.returncode == 0
    assert json.loads(done.stdout) == {"failures": {}}
    assert "The preflight checks passed" in done.stderr
    assert "CHANGE RECORD" in done.stderr
