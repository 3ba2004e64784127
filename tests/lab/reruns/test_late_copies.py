# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After an interrupted pilot, a run for all servers returns the pilot before it copies packages to the others."""

from contextlib import contextmanager

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.runbook import LATE_COPIES
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

HOSTS = ("ex1", "ex2", "ex3")
ONE_BY_ONE = {"update": "exchange-2026-10-su", "hosts": {name: {"product": "se"} for name in HOSTS}}
SIDE_BY_SIDE = {"hosts": {"ex1": {}, "ex2": {}}, "settings": {"mailops_exchange_canary": False}}


@contextmanager
def interrupted_pilot(estate, folder):
    with bench(complete({**estate, "speed": 0, "weather": "calm"}), folder) as lab:
        after(lab, "installer_started", 30)
        assert lab.run(limit=["ex1"]).killed
        wait(lab, 1800)
        yield lab


def test_all_copies_come_between_the_return_and_the_next_outage(tmp_path):
    with interrupted_pilot(ONE_BY_ONE, tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done"
        assert lab.world.referee.report()["violations"] == []
    steps = [(step["host"], step["step"]) for step in sorted(run.record["steps"], key=lambda step: step["started"])]
    for host in ("ex2", "ex3"):
        copied = steps.index((host, "stage_package"))
        assert steps.index(("ex1", "end_maintenance")) < copied < steps.index(("ex2", "begin_maintenance"))


def test_a_further_server_waits_for_the_checks_of_the_pilot(tmp_path):
    with interrupted_pilot(SIDE_BY_SIDE, tmp_path) as lab:
        run = lab.run()
    assert run.outcome == "done"
    assert run.record["plan"]["waves"] == [["ex1"], ["ex2"]]


def test_a_server_of_the_same_wave_gets_its_package_in_that_wave(tmp_path):
    with interrupted_pilot(SIDE_BY_SIDE, tmp_path) as lab:
        # Without the saved health, no checks are due.
        lab.world.hosts["ex1"].files.delete(r"C:\WINDOWS\mailops\roll\unwell.json")
        run = lab.run()
        assert run.outcome == "done"
        assert run.record["plan"]["waves"] == [["ex1", "ex2"]]
    assert LATE_COPIES in run.record["plan_text"]


def test_after_a_failed_copy_the_pilot_is_back_and_no_other_server_leaves(tmp_path):
    def switch_off_ex3(_kind, _facts):
        hosts = lab.world.hosts
        is_pilot_restarting = not hosts["ex1"].up
        if is_pilot_restarting and hosts["ex3"].up:
            hosts["ex3"].crash(comes_back=False)

    with interrupted_pilot(ONE_BY_ONE, tmp_path) as lab:
        lab.world.observers.append(switch_off_ex3)
        run = lab.run()
        assert run.outcome == "stopped", run.record["problems"]
        assert run.record["out_of_service"] == {}, run.record["problems"]
        assert {step["host"] for step in run.record["steps"] if step["phase"] != "prepare"} == {"ex1"}
        assert not [text for text in unavailable(lab) if text.startswith(("ex1", "ex2"))]
