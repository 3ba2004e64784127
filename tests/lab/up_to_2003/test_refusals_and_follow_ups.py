# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a run on Exchange 2003 or earlier does not do, it says."""

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, NT4
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import calm_bench


def set_web_service(lab, state):
    with lab.world.clock.lock:
        lab.world.hosts["fe2"].service_manager.set_at_once("W3SVC", state, "boot")


def test_the_last_working_front_end_stays_until_its_partner_works(tmp_path):
    with calm_bench(tmp_path, ESTATES["2000 front ends"]) as lab:
        set_web_service(lab, "stopped")
        run = lab.run()
        assert [(problem["host"], problem.get("rule")) for problem in run.record["problems"]] == [("fe1", "one-away")]
        assert lab.world.balancing.member(lab.world.hosts["fe1"]).in_rotation
        assert not lab.world.referee.report()["installations"]
        set_web_service(lab, "running")
        assert lab.run().outcome == "done"


def test_a_restart_that_setup_of_5_5_asks_for_is_a_follow_up_task(tmp_path):
    hosts = {"asks": {**NT4, "setup": {"exit_code": 3010}}, "calm": NT4}
    with calm_bench(tmp_path, {"update": "exchange55-sp4", "hosts": hosts}) as lab:
        run = lab.run()
    assert run.outcome == "done"
    assert [task.partition(":")[0] for task in run.record["due"] if "asked for a restart" in task] == ["asks"]


def test_the_playbooks_for_later_versions_name_another_one(tmp_path):
    with calm_bench(tmp_path, ESTATES["2003 server"]) as lab:
        for playbook, extra in (("maintenance", {}), ("maintenance", {"maintenance": "left"}), ("reinstall", {})):
            run = lab.run(playbook, limit=["s1"], extra=extra)
            (problem,) = run.record["problems"]
            assert "only for Exchange 2013" in problem["what"]
            assert "apply" in str(problem)
            assert not run.record["changed"]
