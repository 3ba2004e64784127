# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check mode shows the steps of the run and changes nothing, and a second run has nothing to do."""

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, QUICK
from ansible_collections.mailops.exchange.tests.support.faults.closing_window import CLOSED, END
from ansible_collections.mailops.exchange.tests.support.playbooks import quick_rehearsal as driven
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, serving, two_nodes
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import estate as example_estate

SERVER = ESTATES["today's server"]
SITUATIONS: dict[str, tuple[dict[str, Any], dict[str, Any]]] = {
    "Windows updates": ({**SERVER, "update": "windows-updates"}, {}),
    "an .msu": (example_estate("exchange_se_windows"), {}),
    "a mail test": ({**SERVER, "mail_test": "mailtest@contoso.example"}, {}),
    "a closed window": (SERVER, {END: CLOSED}),
    "a load balancer with hooks": (example_estate("front_ends_hardware"), {}),
    "management tools": (example_estate("management_tools"), {}),
}
"""Situation -> its estate, and its settings. ``test_topologies.py`` has the connector and an operator."""


def test_check_mode_equals_the_run_and_reaches_no_host_with_a_change(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """This holds for Ansible's own check mode, and for the playbook ``rehearse``."""
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    estate = two_nodes(hosts={"mbx1": None, "n2": {"setup": {"exit_code": 3010}}})
    done = driven.rehearse(tmp_path, estate)
    with serving(tmp_path, estate) as lab:
        for arguments in (["apply", "--check"], ["rehearse", "--diff"]):
            planned = lab.play(*arguments)
            assert planned.status == 0, planned.output[-3000:]
            assert planned.record["outcome"] == "planned", planned.output[-3000:]
            assert planned.steps == done.steps
            assert "Install Exchange Server 2003 Service Pack 2 on n2" in planned.output
            has_diff = bool(re.search(r"n2 +\d+/\d+ Stop the Cluster service on N2\n--- before", planned.output))
            assert has_diff == ("--diff" in arguments)
        assert "Unchanged since you saw it" in planned.output
        assert re.search(r"\d:\d\d n2 +\d+/\d+ Restart n2, if needed", planned.output)
        assert [entry for entry in lab.calls if entry["changes"]] == []


@pytest.mark.parametrize("situation", SITUATIONS)
def test_each_server_counts_as_changed_and_none_is_changed(tmp_path: Path, situation: str) -> None:
    estate, settings = SITUATIONS[situation]
    with bench(complete({**estate, "speed": 0}), tmp_path, extra={**QUICK, **settings}) as lab:
        checked = lab.run(check=True)
    assert checked.status == 0, checked.record["problems"]
    assert checked.outcome == "planned", checked.record["problems"]
    assert checked.changed == set(estate["hosts"])
    assert [call for call in checked.calls if call["changes"]] == []


@pytest.mark.parametrize("playbook", ["ready", "plan", "verify", "doctor"])
def test_a_playbook_that_only_reads_counts_no_change(tmp_path: Path, playbook: str) -> None:
    with bench(complete({**SERVER, "speed": 0}), tmp_path, extra=QUICK) as lab:
        run = lab.run(playbook)
    assert run.calls
    assert run.changed == set()


def test_check_mode_costs_less_than_the_update_of_a_dag_of_eight(tmp_path: Path) -> None:
    tasks_in_check_mode: list[object] = []
    tasks_of_update: list[object] = []
    with bench(load_estate(ROOT / "tests/benchmarks/dag_of_eight.yml"), tmp_path, extra=QUICK) as lab:
        checked = lab.run(check=True, between=tasks_in_check_mode.append)
        run = lab.run(between=tasks_of_update.append)
    assert checked.outcome == "planned"
    assert run.outcome == "done"
    assert checked.changed == run.changed
    assert len(checked.calls) < len(run.calls) / 4
    assert len(tasks_in_check_mode) < len(tasks_of_update)


def test_plan_apply_again_and_verify(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    said: dict[str, Any] = {"mailops_exchange_width": 110}
    with bench(complete(two_nodes(hosts={"mbx1": None})), tmp_path, extra=said) as lab:
        unfinished = lab.run("verify")
        assert "is missing something. It needs exchange2003-sp2" in str(unfinished.record["problems"])
        assert "0 of 3 servers patched, 3 missing something" in capsys.readouterr().out
        plan = lab.run("plan", check=True)
        assert plan.outcome == "planned", plan.record["problems"]
        assert "Wave 2 of 2: mbx1, n1" in capsys.readouterr().out

        said["approved_plan"] = "0000"
        assert lab.run().outcome == "refused"
        assert not [entry for entry in lab.world.journal.entries if entry["changes"]]

        said["approved_plan"] = plan.record["digest"]
        first = lab.run()
        assert first.outcome == "done", first.record["problems"]

        del said["approved_plan"]
        capsys.readouterr()
        second = lab.run()
        assert second.outcome == "done"
        assert [entry for entry in second.calls if entry["changes"]] == []
        assert "Nothing to do" in capsys.readouterr().out
        checked = lab.run(check=True)
        assert checked.outcome == "planned"
        assert checked.changed == set()
        assert lab.run("verify").record["problems"] == []


def test_a_limit_that_leaves_a_node_out_is_refused(tmp_path: Path) -> None:
    with bench(complete(two_nodes()), tmp_path) as lab:
        run = lab.run(limit=["n1"])
    assert run.outcome == "refused"
    assert [entry for entry in run.calls if entry["changes"]] == []
    assert any("N2" in problem["what"] or "n2" in problem["what"] for problem in run.record["problems"])
