# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook reinstall installs the same security update again, by the whole procedure."""

from functools import partial
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.damaged import (
    UPDATED,
    estate,
    in_pool,
    installations,
    problems,
    repair_web,
    updated,
)
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import PLACE, after, server, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import TOMORROW, cancel_the_wait
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import playbook

ROLLS_BACK = {"host": "ex1", "on": "install", "do": "services_disabled", "code": 1603}


def test_the_advised_command_cures_a_dag_member_and_the_update_continues(tmp_path: Path) -> None:
    with bench(estate("ex1", "ex2", dag=True, load_balanced="owa", balancer="hardware"), tmp_path, extra=QUICK) as lab:
        first = lab.run()
        (broken,) = updated(lab)
        assert first.record["next_step"].endswith(f"mailops.exchange.reinstall --limit {broken}.")
        assert "UpdateCas.ps1" in problems(first)
        assert broken not in in_pool(lab)

        def cure(_kill: Any) -> None:
            if installations(lab, broken) == 2:
                repair_web(lab)

        again = lab.run("reinstall", limit=[broken], between=cure, saved=[first.record])
        assert again.status == 0, problems(again)
        assert updated(lab) == [broken], problems(again)
        assert in_pool(lab) == ["ex1", "ex2"], problems(again)
        last = lab.run(saved=[again.record])
        assert last.outcome == "done", problems(last)
        assert updated(lab) == ["ex1", "ex2"], problems(last)
        assert lab.world.referee.report()["violations"] == []


def test_check_mode_shows_it_and_a_rollback_returns_the_server(tmp_path: Path) -> None:
    with bench(estate("ex1", build=UPDATED), tmp_path, faults=[dict(ROLLS_BACK)], extra=QUICK) as lab:
        before = installations(lab, "ex1")
        checked = lab.run("reinstall", limit=["ex1"], check=True)
        (install,) = [step for step in checked.plan["steps"] if step["step"] == "install_update"]
        assert checked.status == 0
        assert install["words"].endswith("on ex1 again")
        assert checked.changed == {"ex1"}
        assert not [call for call in checked.calls if call["changes"]]
        failed = lab.run("reinstall", limit=["ex1"])
        assert failed.outcome == "stopped"
        assert "Return value 3" in problems(failed)
        assert lab.world.referee.witness.state("ex1") == "in_service"
        done = lab.run("reinstall", limit=["ex1"])
        assert done.outcome == "done", problems(done)
        assert installations(lab, "ex1") == before + 1, problems(done)
        assert done.steps[-5:] == checked.steps[-5:]
        assert lab.world.referee.report()["violations"] == []


@pytest.mark.explore(release=["the installer has ended"])
@pytest.mark.parametrize("moment", ["maintenance mode has begun", "the installer has ended"])
def test_a_killed_run_is_finished_with_one_more_installation(tmp_path: Path, moment: str) -> None:
    with bench(estate("ex1"), tmp_path, extra=QUICK) as lab:
        lab.run()

        def kill_at_moment(kill: Any) -> None:
            is_out = lab.world.referee.witness.state("ex1") == "out_of_service"
            if is_out and installations(lab, "ex1") == (1 if moment == "maintenance mode has begun" else 2):
                kill()

        assert lab.run("reinstall", limit=["ex1"], between=kill_at_moment).killed
        rerun = lab.run("reinstall", limit=["ex1"])
        assert installations(lab, "ex1") == 2
        assert lab.world.referee.witness.state("ex1") == "in_service"
        # It has not cured the server, so nothing advises a third installation.
        assert "UpdateCas.ps1" in problems(rerun)
        assert "first cure" not in problems(rerun)
        assert rerun.record["next_step"] == "Fix the problems, then run mailops.exchange.verify."


def test_it_needs_a_limit_and_the_update_that_the_server_has(tmp_path: Path) -> None:
    with bench(estate("ex1"), tmp_path, extra=QUICK) as lab:
        assert "has no --limit" in problems(lab.run("reinstall"))
        assert "is no setting" in problems(lab.run(limit=["ex1"], extra={"exchange_roll_reinstall": True}))
        lacking = lab.run("reinstall", limit=["ex1"])
        assert lacking.outcome == "refused"
        assert updated(lab) == []
        assert "nothing to install again" in problems(lacking)


def interrupt_reinstall(lab):
    after(lab, "installer_started", 30)
    assert lab.run("reinstall", limit=["ex1"]).killed


COLLECTORS = {
    "apply": ("apply", {}),
    "before the window": ("apply", {"mailops_exchange_start_after": TOMORROW}),
    "reinstall": ("reinstall", {}),
    "maintenance": ("maintenance", {"maintenance": "left"}),
    "own playbook": (None, {}),
}


@pytest.mark.explore(release=["apply-ended", "maintenance-ended"])
@pytest.mark.parametrize("installer", ["ended", "running"])
@pytest.mark.parametrize("collector", COLLECTORS)
def test_whoever_collects_a_failed_installer_returns_the_server_and_fails(tmp_path, collector, installer):
    name, extra = COLLECTORS[collector]
    servers = estate("ex1", build=UPDATED, protocols={}, setup={"minutes": 5})
    with bench(servers, tmp_path, faults=[dict(ROLLS_BACK)], extra=QUICK) as lab:
        interrupt_reinstall(lab)
        if installer == "ended":
            lab.settle()
        name = name or playbook(tmp_path, "exchange_mailbox_server")
        run = lab.run(name, limit=["ex1"], extra=extra, between=partial(cancel_the_wait, lab))
        assert run.status, problems(run)
        assert "1603" in problems(run), problems(run)
        assert lab.world.referee.witness.state("ex1") == run.record["server_states"]["ex1"] == "in_service"
        if collector == "apply":
            lab.may_break(8, because="the administrator asks for a restart without an update")
            assert lab.run("maintenance", limit=["ex1"]).status == 0, "a later maintenance does not fail for it"


@pytest.mark.parametrize("release", ["this", "1.5.0"])
def test_the_first_installation_does_not_prove_the_second(tmp_path, release):
    crash = {"host": "ex1", "on": "install", "do": "crash", "at": "files"}
    with bench(estate("ex1", build=UPDATED, protocols={}), tmp_path, faults=[crash], extra=QUICK) as lab:
        host = lab.world.hosts["ex1"]
        update = f"Security Update for Exchange Server (KB5128895) {UPDATED}"
        host.log_event("Application", "MsiInstaller", 1022, "information", f"Update '{update}' installed.", [update])
        wait(lab, 1800)
        if release == "1.5.0":
            lab.may_break(20, because="the file of that release cannot tell the two installations apart")
            path = rf"{PLACE}\exchangese-rtm-kb5128895\about.txt"
            after(lab, "installer_started", 1, lambda: host.files.write(path, b"15.2.2562.56 KB5128895 again\r\n"))
        run = lab.run("reinstall", limit=["ex1"])
        expected = ("done", "in_service") if release == "1.5.0" else ("stopped", "half_installed")
        assert (run.outcome, run.record["server_states"]["ex1"]) == expected


@pytest.mark.explore(release=["reinstall"])
@pytest.mark.parametrize("finished_by", ["reinstall", "apply"])
def test_a_page_that_still_fails_is_a_follow_up_task(tmp_path, finished_by):
    with bench(estate("ex1", build=UPDATED), tmp_path, extra=QUICK) as lab:
        # The pages fail as after a manual update from this build.
        server(lab, "ex1").web._found = "15.2.2562.17"
        if finished_by == "apply":
            interrupt_reinstall(lab)
            lab.settle()
        run = lab.run(finished_by, limit=["ex1"])
        (task,) = [task for task in run.record["due"] if "Outlook on the web" in task]
        assert run.status == 0
        assert "UpdateCas.ps1" in task
        assert "first cure" not in task
