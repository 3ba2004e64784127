# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server whose installation has broken off is not returned to service in silence, and is never patched."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    EDGE,
    ENTER,
    INSTALL,
    LEAVE,
    NOT_APPROVED,
    PACKAGE,
    PAIR,
    SERVER,
    SINGLE,
    SU,
    broken_rules,
    estate,
    install_by_hand,
    interrupt,
    is_out,
    report,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    PLACE,
    left_behind,
    type_commands,
    unavailable,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task

CU = "exchange2019-cu15"
CRASH = {"host": "ex2", "on": "install", "do": "crash"}
HALF_INSTALLED = {**CRASH, "at": "files"}
SETUP_FAILS = {**CRASH, "do": "exit", "at": "mailbox"}
BEFORE_CU = {
    "update": CU,
    "directory": {"prepared_for": CU},
    "hosts": {
        "ex1": {"product": "2019", "build": "15.2.1748.10"},
        "ex2": {**SERVER, "product": "2019", "build": "15.2.1544.25"},
    },
}
CMDLET = "Set-ServerComponentState EX2 -Component ServerWideOffline -Requester Maintenance -State Active"
OTHER_UPDATE = {"mailops_exchange_update": "pending-restart"}


def return_by_hand(here: Any, forgotten: str = "") -> None:
    """Type the commands of the refusal."""
    refusal = here.run("ex2", [LEAVE]).last
    with here.lab.world.clock.lock:
        here.lab.world.hosts["ex2"].shutdown(cause="boot")
    here.bench.settle()
    commands = refusal["remedy"].partition("run there: ")[2].rstrip(".").split("; ")
    type_commands(here.bench, "ex2", [line for line in commands if forgotten not in line.split()])
    here.bench.settle()
    assert not is_out(here.bench)


@pytest.mark.parametrize("state", ["left", "restarted"])
def test_maintenance_does_not_return_half_a_cumulative_update(tmp_path: Path, state: str) -> None:
    with estate(BEFORE_CU, tmp_path, SETUP_FAILS) as here:
        lab = here.bench
        assert lab.run().status == 2
        if state == "restarted":
            lab.may_break(8, because="the administrator asks for a restart that no installer has required")
        run = lab.run("maintenance", limit=["ex2"], extra={"maintenance": state})
        assert [rule for rule in broken_rules(lab) if not rule.startswith("8:")] == []
        assert is_out(lab) is True
        assert run.status == 2
        assert "mailops.exchange.apply" in run.record["next_step"]
        assert CMDLET in report(run)
        run = lab.run()
        assert run.status == 0, report(run)
        assert is_out(lab) is False, report(run)


@pytest.mark.explore(release=["member", "failed rollback"])
@pytest.mark.parametrize(
    ("written", "fault", "killed"),
    [
        pytest.param(PAIR, HALF_INSTALLED, True, id="member"),
        pytest.param(SINGLE, HALF_INSTALLED, False, id="single"),
        pytest.param(SINGLE, {**HALF_INSTALLED, "do": "exit", "code": 1603}, False, id="failed rollback"),
        pytest.param(EDGE, HALF_INSTALLED, False, id="edge"),
    ],
)
def test_half_a_security_update_stays_out_until_it_is_repaired(
    tmp_path: Path, written: dict[str, Any], fault: dict[str, Any], killed: bool
) -> None:
    with estate(written, tmp_path, fault) as here:
        lab = here.bench
        if killed:
            interrupt(lab)
        for playbook, extra in (
            ("apply", {}),
            ("apply", NOT_APPROVED),
            ("apply", OTHER_UPDATE),
            ("maintenance", {"maintenance": "left"}),
        ):
            run = lab.run(playbook, limit=["ex2"], extra=extra)
            assert (broken_rules(lab), is_out(lab), run.status) == ([], True, 2), extra
            assert "has broken off" in report(run), extra
        install_by_hand(lab)
        lab.settle()
        run = lab.run()
        lab.settle()
        assert run.status == 0, report(run)
        assert unavailable(lab) == [], report(run)
        assert left_behind(lab) == [], report(run)


def test_setup_is_not_resumed_on_a_server_that_somebody_has_returned(tmp_path: Path) -> None:
    with estate(BEFORE_CU, tmp_path, SETUP_FAILS) as here:
        lab = here.bench
        lab.run()
        return_by_hand(here, forgotten="HubTransport")
        lab.run(extra=NOT_APPROVED)
        assert broken_rules(lab) == []
        assert lab.world.referee.report()["installations"] == {"ex2": 1}
        run = lab.run()
        assert run.status == 0, report(run)
        assert broken_rules(lab) == [], report(run)


def test_the_evidence_outlasts_a_manual_return_and_every_module(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path, HALF_INSTALLED) as here:
        here.bench.may_break(6, 11, 20, because="a person returns the server, and updates it two days later")
        lab = here.bench
        lab.run()
        return_by_hand(here)
        assert unavailable(lab) == []

        for each in (INSTALL, task("update_install", update=SU, state="cleared")):
            assert "has broken off" in here.run("ex2", [each]).last["msg"]
        here.run("ex2", [task("stale_state", jobs=[PACKAGE])]).succeeded()
        wait(lab, 2 * 86400)
        lab.run(extra=OTHER_UPDATE)
        for extra in ({}, OTHER_UPDATE):
            run = lab.run("verify", extra=extra)
            assert run.status == 2
            assert run.record["verdicts"]["ex2"]["verdict"] == "missing"

        # Somebody has decided that it serves like this, so a maintenance does not keep it out.
        back = here.run("ex2", [ENTER, LEAVE]).succeeded().last
        assert is_out(lab) is False
        assert "has broken off" in back["due"][0]

        install_by_hand(lab)
        lab.settle()
        assert lab.run("verify", extra=OTHER_UPDATE).record["verdicts"]["ex2"]["verdict"] == "patched"


def test_the_job_of_an_earlier_release_is_evidence_too(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path, HALF_INSTALLED) as here:
        interrupt(here.bench)
        here.lab.world.hosts["ex2"].files.delete(rf"{PLACE}\{PACKAGE}\about.txt")
        assert CMDLET in here.run("ex2", [LEAVE]).last["remedy"]


def test_a_later_update_replaces_it(tmp_path: Path) -> None:
    hosts = {"ex2": {**SERVER, "product": "2019", "build": "15.2.1544.25"}}
    written = {"update": [CU, SU], "hosts": hosts, "directory": {"prepared_for": CU}}
    with estate(written, tmp_path, HALF_INSTALLED) as here:
        run = here.bench.run(extra={"mailops_exchange_update": SU})
        assert is_out(here.bench), report(run)
        run = here.bench.run()
        assert run.status == 0, report(run)
        assert here.violations() == [], report(run)


def test_a_server_with_its_old_build_returns_with_a_follow_up_task(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path, CRASH) as here:
        lab = here.bench
        interrupt(lab)
        run = lab.run(extra=OTHER_UPDATE)
        assert here.violations() == []
        assert unavailable(lab) == []
        assert "has broken off" in report(run)
        assert lab.run("verify", extra=OTHER_UPDATE).record["verdicts"]["ex2"]["verdict"] == "missing"
        assert lab.run().status == 0
        assert lab.run("verify").status == 0
