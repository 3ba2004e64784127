# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mailbox servers, alone or in availability groups, get their cumulative and security updates in one maintenance.

The runs are in this process. test_setup_breaks_off.py tests how a run continues after setup has failed halfway.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.lab.windows import content
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import signatures
from ansible_collections.mailops.exchange.tests.support.data.signed_packages import medium
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

COPY = r"C:\Windows\mailops\exchange2019-cu15\medium"
BUILDS = {"exchange_cu": "15.2.1748.55", "dag_cu": "15.2.1748.55"}


def estate(name: str = "exchange_cu") -> dict[str, Any]:
    return {**load_estate(ESTATES / f"{name}.yml"), "speed": 0}


def judged(lab: Bench) -> list[str]:
    """Return the violations so far, including differences from the initial state."""
    return [each["what"] for each in lab.world.referee.report()["violations"]]


@pytest.mark.explore(release=["dag_cu"])
@pytest.mark.parametrize("name", BUILDS)
def test_a_cumulative_update_and_its_security_update_in_one_maintenance(tmp_path: Path, name: str) -> None:
    """test_examples.py checks that the run equals check mode, and the upgrade to Subscription Edition."""
    with bench(estate(name), tmp_path) as lab:
        check = lab.run(check=True)
        assert check.outcome == "planned", check.record["problems"]
        assert sorted(step[0] for step in check.steps if step[1] == "begin_maintenance") == sorted(lab.world.hosts)
        assert {host["build"] for host in check.plan["final"]["hosts"].values()} == {BUILDS[name]}


def test_a_server_that_no_setup_upgrades_is_left_as_it_is(tmp_path: Path) -> None:
    """The inventory of `begin` contains every server of the organisation."""
    found = {"update": "exchangese-rtm", "hosts": {"ex1": {"product": "2019"}, "old1": {"product": "2016"}}}
    with bench(complete({"speed": 0, **found}), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert {step[0] for step in run.steps if step[1] == "install_update"} == {"ex1"}
        assert [text for text in run.record["due"] if text.startswith("old1: stays on Exchange 2016.")]
        assert lab.run("verify").status == 0
        assert judged(lab) == []


@pytest.mark.parametrize("copied", [True, False])
def test_the_plan_says_whether_the_medium_is_copied(tmp_path: Path, copied: bool) -> None:
    """With a copy, setup does not depend on the share. The copy is removed afterwards.

    A user of the server calls a program like setup's own meanwhile. The run does not wait for it.
    """
    wanted = {**estate(), "update": "exchange2019-cu15", "updates": ["exchange2019-cu15"]}

    def start_namesake(kind: str, facts: dict[str, Any]) -> None:
        if kind == "exchange_setup" and facts["offline"]:
            facts["host"].spawn("ExSetup.exe", "CONTOSO\\user", "interactive")

    with bench(wanted, tmp_path, extra={"mailops_exchange_copy_medium": copied}) as lab:
        lab.world.observers.append(start_namesake)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        (step,) = [each for each in run.plan["steps"] if each["step"] == "stage_package" and each["host"] == "ex1"]
        assert step["words"].startswith("Copy" if copied else "Check that ex1 can read the installation media")
        commands = [call["call"] for call in run.calls if call["host"] == "ex1"]
        assert any("xcopy" in each and COPY in each for each in commands) is copied
        # The line is written twice if the first answer was lost.
        (job,) = {each for each in commands if "run.cmd.new" in each and "/Mode:Upgrade" in each}
        assert (rf"{COPY}\Setup.exe" in job) is copied
        assert not lab.world.hosts["ex1"].files.is_dir(COPY)


def test_an_image_on_the_control_node_is_all_that_is_given(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The content of the image is copied to the server, and setup runs from there."""
    monkeypatch.setattr(signatures, "signature_problem", lambda path: "")
    (tmp_path / "packages").mkdir()
    wanted = {**estate(), "update": "exchange2019-cu15", "updates": ["exchange2019-cu15"]}
    given = [str(tmp_path / "catalogue.yml"), str(tmp_path / "packages")]
    with bench(wanted, tmp_path, extra={"mailops_exchange_catalogue": given}) as lab:
        (share,) = lab.world.shares.values()
        setup = share.volume.root.children["exchange2019-cu15"].children["setup.exe"]
        program = content.part(setup, 0, setup.size)
        medium((15, 2, 1748, 10), tmp_path / "packages" / "download.iso", program)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        jobs = [call["call"] for call in run.calls if "run.cmd.new" in call["call"] and "/Mode:Upgrade" in call["call"]]
        assert jobs
        assert all(rf"{COPY}\Setup.exe" in job for job in jobs)
        assert not any("\\\\dc1\\updates" in call["call"] for call in run.calls)
        assert rf"smb write {COPY}\Setup.EXE" in [call["call"] for call in run.calls]
        assert not lab.world.hosts["ex1"].files.is_dir(COPY)


def test_another_medium_than_the_catalogue_says_is_refused_before_anything_stops(tmp_path: Path) -> None:
    wrong = {"update": "exchange2019-cu15", "updates": ["exchange2019-cu15"], "package": {"hash": "wrong"}}
    with bench({**estate(), **wrong}, tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert "SHA-256" in run.record["problems"][0]["what"]
        assert "begin_maintenance" not in [step[1] for step in run.steps]
        assert lab.world.hosts["ex1"].exchange_build == "15.2.1544.25"
        assert judged(lab) == []
