# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module exchange_addon: an add-on of a 5.5 server of the lab is upgraded once."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.plugins.action import (
    exchange_addon,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import (
    SP4,
    account,
    down,
    on_host,
    opened,
    staged,
    update_of,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import changes, site_catalogue
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    both_timeouts,
    ends_late,
    failing,
    starts_late,
    stops_late,
    take_short_steps,
)

pytestmark = pytest.mark.ci

ADDON = exchange_addon.ActionModule


def test_an_add_on_is_upgraded_once(lab55: Lab) -> None:
    package = staged(lab55)
    arguments = {"name": "interorg_replication", "updates": [SP4], "source": "C:\\sp4", **account(lab55)}
    check = run(ADDON, arguments, opened(lab55), check=True)
    assert check["changed"] is True
    assert check["before"] == {"due": True}
    assert check["after"] == {"due": False}
    assert changes(lab55.world) == []
    failed = run(ADDON, arguments, opened(lab55))
    assert failed["failed"]
    assert "there is no C:\\sp4" in failed["msg"]
    with opened(lab55) as session:
        session.run(f"{package} /x:C:\\sp4 /q", changes=True)
    result = run(ADDON, arguments, opened(lab55))
    assert result["changed"] is True
    assert result["after"] == {"due": False}
    assert result["addon"]["version"] == "5.5.2653.23"
    assert run(ADDON, arguments, opened(lab55))["changed"] is False
    assert (result["before"], down(lab55)) == ({"due": True}, [])


def test_the_setup_of_an_add_on_that_fails(lab55: Lab) -> None:
    with opened(lab55) as session:
        package = staged(lab55)
        session.run(f"{package} /x:C:\\sp4 /q", changes=True)
    arguments = {"name": "mailbox_manager", "updates": [SP4], "source": "C:\\sp4", **account(lab55)}
    result = run(ADDON, {**arguments, "command": "cmd /c exit 1603"}, opened(lab55))
    assert result["failed"]
    assert result["exit_code"] == 1603
    assert result["method"] == "command"
    assert result["problems"][0]["host"] == "n1"
    assert down(lab55) == []
    assert "1603" in result["msg"]
    assert result["after"] == {"due": True}


@pytest.mark.parametrize("check", [True, False])
def test_without_its_files_it_becomes_a_follow_up_task(lab55: Lab, check: bool) -> None:
    result = run(ADDON, {"name": "mailbox_manager", "updates": [SP4]}, opened(lab55), check=check)
    assert result["failed"] is False
    assert result["changed"] is False
    assert result["after"] == {"due": True}
    assert result["warnings"] == result["due"]
    assert "mailops_exchange_addon_source" in result["due"][0]


def upgrade(lab: Lab, name: str, **options: Any) -> dict[str, Any]:
    """Unpack the service pack, and run the module for an add-on."""
    on_host(lab, f"{staged(lab)} /x:C:\\sp4 /q")
    return run(ADDON, {"name": name, "updates": [SP4], "source": "C:\\sp4", **account(lab), **options}, opened(lab))


@both_timeouts
def test_the_setup_of_an_add_on_is_waited_for(lab55: Lab, timeout: int, in_time: bool) -> None:
    take_short_steps(lab55.world)

    result = upgrade(lab55, "mailbox_manager", command=r'"{folder}\setup.exe" /unattend', timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (result.get("after") == {"due": False}) is in_time


@pytest.mark.parametrize("delay", [stops_late, starts_late])
@both_timeouts
def test_the_service_of_an_add_on_is_waited_for(lab55: Lab, delay: Any, timeout: int, in_time: bool) -> None:
    delay(lab55.world.hosts["mbx1"], table("exchange55")["addons"]["interorg_replication"]["service"]["name"])

    result = upgrade(lab55, "interorg_replication", service_timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]


def test_after_a_failed_copy_the_service_runs_again(lab55: Lab) -> None:
    with failing("copy /b", 1):
        result = upgrade(lab55, "interorg_replication")

    assert result["failed"]
    assert down(lab55) == []
    assert result["exit_code"] == 1


@pytest.mark.parametrize("unpacks", [True, False])
def test_the_command_of_the_site_has_to_unpack_the_package(lab55: Lab, tmp_path: Path, unpacks: bool) -> None:
    extract = update_of()["extract"] if unpacks else "cmd /c exit 1"
    package = {"path": staged(lab55), "sha256": lab55.world.packages.package(SP4)["sha256"]}
    catalogue = site_catalogue(tmp_path, SP4, package=package, extract=extract)

    result = run(
        ADDON,
        {"name": "interorg_replication", "updates": [SP4], "catalogue": catalogue, **account(lab55)},
        opened(lab55),
    )

    assert result["failed"] is not unpacks, result["msg"]
    assert (result.get("after") == {"due": False}) is unpacks


@pytest.mark.release
@pytest.mark.parametrize(("timeout", "in_time"), [(3600, True), (30, False)])
def test_an_operator_is_waited_for(lab55: Lab, timeout: int, in_time: bool) -> None:
    take_short_steps(lab55.world)
    result = upgrade(lab55, "mailbox_manager", method="operator", command="cmd /c exit 1", timeout=timeout)
    assert result["failed"] is not in_time, result["msg"]


@pytest.mark.release
def test_a_setup_that_leaves_the_old_version_fails_and_is_repeated(lab55: Lab) -> None:
    result = upgrade(lab55, "mailbox_manager", command="cmd /c exit 0")
    assert result["failed"]
    assert "contains a later one" in result["msg"]
    assert not upgrade(lab55, "mailbox_manager", command=r'"{folder}\setup.exe" /unattend')["failed"]


def test_setup_needs_a_service_pack_and_no_other_installer(lab55: Lab) -> None:
    assert "no Exchange 5.5 service pack" in upgrade(lab55, "mailbox_manager", updates=["exchange55-kb894689"])["msg"]
    ends_late(lab55.world.hosts["mbx1"], "update.exe")
    assert "update.exe is running" in upgrade(lab55, "mailbox_manager")["msg"]


@pytest.mark.parametrize("source", [None, "C:\\sp4"])
def test_check_mode_predicts_a_step_only_with_its_files(source: str | None) -> None:
    step = {"step": "upgrade_addon", "before": {"due": True}, "after": {"due": False}}
    result = run(ADDON, {"name": "mailbox_manager", "updates": [SP4], "source": source, "step": step}, check=True)
    assert result["changed"] == bool(source)
    assert result["after"] == {"due": not source}
