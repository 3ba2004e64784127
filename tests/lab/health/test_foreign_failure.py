# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A security update that somebody else has started, and whose failure only Windows Installer's events show."""

from contextlib import AbstractContextManager
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SINGLE, install_by_hand
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import last_lines

PATCHED = {**SINGLE, "hosts": {"ex2": {**SERVER, "build": "15.2.2562.56"}}}


def site(estate: dict[str, object], folder: Path) -> AbstractContextManager[Bench]:
    return bench(complete({"speed": 0, "weather": "calm", **estate}), folder, extra=QUICK)


def fail_next_installer(lab: Bench, do: str, **more: object) -> None:
    lab.world.faults.load([{"host": "ex2", "on": "install", "do": do, "code": 1603, **more}])


def install_and_start_services(lab: Bench) -> None:
    """Let an administrator run the package, and put the services back as they were."""
    host = lab.world.hosts["ex2"]
    before = {name: (service.start_type, service.state) for name, service in host.services.items()}
    lab.may_break(11, because="the administrator installs without maintenance mode")
    install_by_hand(lab)
    wait(lab, 3600)
    with lab.world.clock.lock:
        for name, (start_type, state) in before.items():
            host.services[name].start_type = start_type
            if state == "running":
                host.service_manager.set_at_once(name, "running", "boot")
    wait(lab, 600)


def test_it_fails_apply_and_verify_until_reinstall_has_succeeded(tmp_path: Path) -> None:
    with site(SINGLE, tmp_path) as lab:
        fail_next_installer(lab, "exit", at="files")
        install_and_start_services(lab)

        for playbook in ("verify", "apply"):
            run = lab.run(playbook)
            assert run.status == 2
            assert "playbook reinstall" in last_lines(run)

        assert lab.run("reinstall", limit=["ex2"]).outcome == "done"
        assert not lab.world.hosts["ex2"].more.half_patched
        assert lab.run("verify").status == 0


def test_a_false_alarm_keeps_no_server_out_of_service(tmp_path: Path) -> None:
    """The first success has dropped out of the log, and both repetitions are rolled back."""
    with site(PATCHED, tmp_path) as lab:
        fail_next_installer(lab, "roll_back", times=2)
        install_and_start_services(lab)

        assert lab.run("reinstall", limit=["ex2"]).outcome == "stopped"
        assert lab.world.referee.witness.state("ex2") == "in_service"
        assert lab.run("verify").status == 2


@pytest.mark.parametrize("log_wraps", [False, True])
def test_a_rollback_before_a_success_is_no_alarm(tmp_path: Path, log_wraps: bool) -> None:
    with site(SINGLE, tmp_path) as lab:
        host = lab.world.hosts["ex2"]
        fail_next_installer(lab, "roll_back")
        install_and_start_services(lab)
        install_and_start_services(lab)
        if log_wraps:
            host.events = [event for event in host.events if event.source != "MsiInstaller"]

        assert lab.run("verify").status == 0


def test_a_dead_installer_service_is_no_rollback(tmp_path: Path) -> None:
    with site(PATCHED, tmp_path) as lab:
        fail_next_installer(lab, "exit", at="files", code=1601)

        assert lab.run("reinstall", limit=["ex2"]).record["out_of_service"].keys() == {"ex2"}
        assert lab.run("verify").status == 2
