# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site's own tasks for verify_host: what their saved result means to a rerun, to verify, and beside --limit."""

from collections.abc import Callable
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.reruns.lasting_faults import (
    Site,
    failing_step,
    injected,
    site_of,
    two_servers,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import kill

NOT_PASSED = "custom tasks for verify_host have not passed"
NO_RESULT = "custom tasks for verify_host have no result"
WITH_HOTFIX = two_servers("2003", server={"service_pack": 2}, update="exchange2003-kb912442")
TOPOLOGIES = [
    "5.5-single",
    "5.5-cluster",
    "2000-single",
    "2000-cluster",
    "2003-single",
    "2003-cluster",
    "SE-single",
    "SE-dag",
]


def replace_step(site: Site) -> None:
    """Replace the step by tasks that pass."""
    failing_step("verify_host")(site)
    site.cure()


def has_saved_result(site: Site) -> bool:
    folders = [host.files.find(rf"{host.system_root}\mailops\roll") for host in site.world.hosts.values()]
    files = [file for folder in folders if folder for file in folder.children.values() if not file.is_dir]
    return any(b"custom_result" in (file.content or b"") for file in files)


def kill_when(site: Site, condition: Callable[[], object]) -> None:
    """Run apply until the condition holds between two tasks."""
    assert site.lab.run(extra=site.settings, between=lambda kill_run: condition() and kill_run()).killed
    site.lab.settle()


def fail_on_first_server(site: Site) -> None:
    site.settings["fax_is_down"] = f"{{{{ inventory_hostname == '{site.installed[0]}' }}}}"


def last_lines(site: Site, command: str) -> str:
    return " ".join(site.type(command).last_lines.split())


@pytest.mark.explore(release=["5.5-cluster", "2000-single", "SE-dag"])
@pytest.mark.parametrize("topology", TOPOLOGIES)
def test_tasks_that_have_passed_are_not_repeated(tmp_path: Path, topology: str) -> None:
    with site_of(tmp_path, two_servers(*topology.split("-"))) as site:
        replace_step(site)
        kill_when(site, lambda: has_saved_result(site))
        fail_on_first_server(site)

        assert site.type("apply").run.outcome == "done"
        assert sorted(site.installed) == ["ex1", "ex2"]
        assert not has_saved_result(site)


def test_they_are_not_repeated_on_a_node_that_has_got_its_users(tmp_path: Path) -> None:
    with site_of(tmp_path, two_servers("2003", "cluster"), imitated=False) as site:
        replace_step(site)
        kill_when(site, lambda: site.world.clusters["mail"].groups["EVS1"].owner == "EX2")
        fail_on_first_server(site)

        assert site.type("apply").run.outcome == "done"
        assert site.installed == ["ex2", "ex1"]


def test_they_hold_nobody_after_they_have_passed(tmp_path: Path) -> None:
    with site_of(tmp_path, WITH_HOTFIX) as site:
        replace_step(site)
        kill_when(site, lambda: has_saved_result(site))

        assert site.type("verify --limit ex1").run.record["problems"] == []
        assert site.type("apply --limit ex2").run.outcome == "done"


@pytest.mark.explore(release=["5.5-single", "2003-cluster", "SE-dag"])
@pytest.mark.parametrize("topology", TOPOLOGIES)
def test_a_failure_on_the_pilot_holds_the_next_stage_until_they_pass(tmp_path: Path, topology: str) -> None:
    generation, shape = topology.split("-")
    estate = two_servers(generation, shape)
    estate["hosts"]["ex3"] = two_servers(generation)["hosts"]["ex1"]
    with site_of(tmp_path, estate) as site:
        failing_step("verify_host")(site)
        assert site.type("apply --limit ex1,ex2").run.outcome == "stopped"
        site.cure()

        next_stage = "ex3" if shape == "cluster" else ({"ex1", "ex2"} - {site.installed[0]}).pop()
        assert NOT_PASSED in last_lines(site, f"apply --limit {next_stage}")
        assert len(site.installed) == 1
        assert site.type("apply").run.outcome == "done"


def test_tasks_without_a_result_are_due_on_a_server_that_has_its_update(tmp_path: Path) -> None:
    with site_of(tmp_path, WITH_HOTFIX) as site:
        failing_step("verify_host")(site)
        site.at_first("installer_ended", lambda unused: kill(site.lab))
        assert site.lab.run(extra=site.settings).killed
        site.lab.settle()

        # No run has seen the installer's end, so the advice is to finish the installation.
        assert "ex1: earlier_health: its installation is unfinished" in last_lines(site, "apply --limit ex2")
        assert NOT_PASSED in last_lines(site, "verify --limit ex1 -e mailops_exchange_update=exchange2003-sp2")
        assert "The fax connector is down" in last_lines(site, "apply")
        assert site.installed == ["ex1"]


def test_they_only_warn_after_an_installer_that_has_rolled_back(tmp_path: Path) -> None:
    with site_of(tmp_path, WITH_HOTFIX, imitated=False) as site:
        replace_step(site)
        injected("install", "exit", code=1603)(site)
        assert site.type("apply").run.outcome == "stopped"

        record = site.type("verify -e mailops_exchange_update=exchange2003-sp2").run.record
        assert record["problems"] == []
        assert NO_RESULT in " ".join(record["due"])

        next_stage = site.type("apply --limit ex2").run
        assert next_stage.outcome == "done"
        assert NO_RESULT in str(next_stage.record)


def test_an_excluded_server_that_is_switched_off_holds_nobody(tmp_path: Path) -> None:
    with site_of(tmp_path, two_servers("5.5"), imitated=False) as site:
        with site.world.clock.lock:
            site.world.hosts["ex1"].shutdown(restart=False, cause="windows")
            site.world.clock.sleep(600)
        began = site.world.clock.time

        assert site.lab.run("plan", limit=["ex2"], extra=site.settings).record["problems"] == []
        assert site.world.clock.time - began < 300


@pytest.mark.parametrize(("fails", "expected"), [(False, ["done", "done"]), (True, ["refused", "stopped"])])
def test_a_server_that_another_run_is_updating_holds_nobody_until_it_fails(
    tmp_path: Path, *, fails: bool, expected: list[str]
) -> None:
    with site_of(tmp_path, two_servers("5.5")) as site:
        failing_step("verify_host")(site)
        site.settings["fax_is_down"] = fails
        outcomes: list[str] = []

        def start_second_run(unused: object) -> None:
            if site.installed and has_saved_result(site) == fails and not outcomes:
                outcomes.append(site.lab.run(extra=site.settings, limit=["ex2"]).outcome)

        outcomes.append(site.lab.run(extra=site.settings, limit=["ex1"], between=start_second_run).outcome)

        assert outcomes == expected
