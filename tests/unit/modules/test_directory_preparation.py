# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module directory_preparation, from its options to the numbers in the lab's directory."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import catalogue
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action.directory_preparation import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.directory_preparation import clear
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import (
    changes,
    directory_options,
    setup_account,
    site_catalogue,
)
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to, unchanged
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    both_timeouts,
    ends_late,
    failing,
    misreporting,
    take_short_steps,
)

pytestmark = pytest.mark.ci

UPDATE = "exchange2019-cu15"
BEFORE = {"schema": 17003, "organization": 16762, "domain": 13243}
AFTER = {**BEFORE, "organization": 16763}


@pytest.fixture
def lab() -> Iterator[Lab]:
    """Yield a forest with two domain controllers. It is prepared for CU14, which its server has."""
    with modern_lab(
        update=UPDATE,
        directory={"prepared_for": "exchange2019-cu14"},
        controllers={"dc1": {}, "dc2": {}},
        hosts={"ex1": {"product": "2019", "build": "15.2.1544.25"}},
    ) as running:
        yield running


def directory_preparation(lab: Lab, folder: Path, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    task = {
        "update": UPDATE,
        "catalogue": site_catalogue(folder, UPDATE, **catalogue(lab)[UPDATE]),
        "directory": directory_options(lab, folder),
        "addresses": {name: host.address for name, host in lab.world.controller_hosts.items()},
        "share_user": r"CONTOSO\updshare",
        "share_password": lab.password("updshare"),
        **setup_account(lab.world),
    }
    return on(session_to(lab), ActionModule, task | options, check=check_mode)


@pytest.mark.parametrize("method", ["run", "person"])
def test_it_is_prepared_once(lab: Lab, tmp_path: Path, method: str) -> None:
    result = directory_preparation(lab, tmp_path, method=method)
    second = directory_preparation(lab, tmp_path, method=method)

    assert result["changed"] is True
    assert result["before"] == BEFORE
    assert result["after"] == AFTER
    assert result["problems"] == []
    assert second["changed"] is False
    assert second["before"] == AFTER
    assert second["after"] == AFTER
    assert second["problems"] == []
    assert any("/PrepareAD" in call for call in changes(lab.world)), "in the job, or in the note for the operator"
    assert ("mailops-directory" in str(changes(lab.world))) is (method == "run")
    assert lab.world.hosts["ex1"].files.read(r"C:\ExchangeSetupLogs\ExchangeSetup.log").count(b"Name='preparead'") == 1
    with session_to(lab) as session:
        assert clear(session) is False, "nothing of the job is left"


def test_check_mode_predicts_the_numbers(lab: Lab, tmp_path: Path) -> None:
    result = directory_preparation(lab, tmp_path, check_mode=True)

    assert result["changed"] is True
    assert result["before"] == BEFORE
    assert result["after"] == AFTER
    assert changes(lab.world) == []


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"directory": {}}, "cannot be checked without a domain controller"),
        ({"update": "exchange2019-cu15-kb5128896"}, "needs no Active Directory preparation"),
    ],
)
def test_refused_before_any_change(lab: Lab, tmp_path: Path, options: dict[str, Any], message: str) -> None:
    result = directory_preparation(lab, tmp_path, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert changes(lab.world) == []


def test_hidden_numbers_do_not_count_as_prepared(lab: Lab, tmp_path: Path) -> None:
    lab.world.faults.load([{"host": "dc1", "on": "answer ldap rangeUpper", "do": "missing", "times": 99}])

    with unchanged(lab.world):
        result = directory_preparation(lab, tmp_path)

    assert result["failed"]
    assert "preparation cannot be checked: " in result["msg"]


@both_timeouts
def test_setup_is_waited_for(lab: Lab, tmp_path: Path, timeout: int, in_time: bool) -> None:
    result = directory_preparation(lab, tmp_path, method="run", timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (result.get("after") == AFTER) is in_time


@both_timeouts
def test_a_controller_that_replicates_late_is_waited_for(lab: Lab, tmp_path: Path, timeout: int, in_time: bool) -> None:
    lab.world.controllers["dc2"]["replicates_after"] = 14
    take_short_steps(lab.world)

    result = directory_preparation(lab, tmp_path, method="run", replication_timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert ("has not replicated" in result["msg"]) is not in_time


def test_a_failed_setup_fails_the_task(lab: Lab, tmp_path: Path) -> None:
    with failing("setup /PrepareAD", 1):
        result = directory_preparation(lab, tmp_path, method="run")

    assert result["failed"] is True
    assert result["after"] == BEFORE
    assert "exit code 1" in result["msg"]
    assert result["problems"][0]["host"] == "ex1"


@pytest.mark.release
def test_a_rerun_waits_for_the_same_setup(lab: Lab, tmp_path: Path) -> None:
    take_short_steps(lab.world)
    assert directory_preparation(lab, tmp_path, method="run", timeout=30)["failed"]
    result = directory_preparation(lab, tmp_path, method="run")
    assert result["failed"] is False
    assert result["changed"] is True
    assert result["after"] == AFTER
    assert lab.world.hosts["ex1"].files.read(r"C:\ExchangeSetupLogs\ExchangeSetup.log").count(b"Name='preparead'") == 1


@pytest.mark.release
@pytest.mark.parametrize(("timeout", "in_time"), [(7200, True), (30, False)])
def test_an_operator_is_waited_for(lab: Lab, tmp_path: Path, timeout: int, in_time: bool) -> None:
    take_short_steps(lab.world)
    result = directory_preparation(
        lab, tmp_path, method="person", timeout=timeout, controllers=["dc1"], replication_timeout=30
    )
    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.release
def test_only_the_named_controllers_are_waited_for(lab: Lab, tmp_path: Path) -> None:
    lab.world.controllers["dc2"]["replicates_after"] = 600
    assert not directory_preparation(lab, tmp_path, method="run", controllers=["dc1"], replication_timeout=30)["failed"]


@pytest.mark.release
def test_setup_needs_its_source_and_no_other_setup(lab: Lab, tmp_path: Path) -> None:
    result = directory_preparation(lab, tmp_path, method="run", source=r"C:\nowhere\Setup.exe")
    assert result["failed"]
    assert "nowhere" in result["msg"]
    ends_late(lab.world.hosts["ex1"], "ExSetup.exe")
    assert "ExSetup.exe is running" in directory_preparation(lab, tmp_path, method="run")["msg"]


@pytest.mark.release
@pytest.mark.parametrize(("exit_code", "works"), [(1, True), (0, False)])
def test_both_the_exit_code_and_the_log_count(lab: Lab, tmp_path: Path, exit_code: int, works: bool) -> None:
    with misreporting("setup", exit_code, works=works):
        result = directory_preparation(lab, tmp_path, method="run", replication_timeout=30)
    assert result["failed"]
    assert result["problems"]
