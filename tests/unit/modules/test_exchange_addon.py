# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module exchange_addon: an add-on of a 5.5 server of the lab is upgraded once."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import (
    exchange_addon,
)
from ansible_collections.mailops.exchange.tests.unit.action.runner import run
from ansible_collections.mailops.exchange.tests.unit.modules.servers import changes
from ansible_collections.mailops.exchange.tests.unit.up_to_2003.exchange.support55 import (
    FULL,
    SP4,
    account,
    down,
    lab_of,
    opened,
    staged,
)

pytestmark = pytest.mark.ci

ADDON = exchange_addon.ActionModule


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with lab_of(tmp_path, FULL) as running:
        yield running


def test_an_add_on_is_upgraded_once(lab: Lab) -> None:
    package = staged(lab)
    arguments = {"name": "interorg_replication", "updates": [SP4], "source": "C:\\sp4", **account(lab)}
    check = run(ADDON, arguments, opened(lab), check=True)
    assert (check["changed"], check["before"], check["after"]) == (True, {"due": True}, {"due": False})
    assert changes(lab.world) == []
    failed = run(ADDON, arguments, opened(lab))
    assert failed["failed"] and "there is no C:\\sp4" in failed["msg"]
    with opened(lab) as session:
        session.run(f"{package} /x:C:\\sp4 /q", changes=True)
    result = run(ADDON, arguments, opened(lab))
    assert (result["changed"], result["after"], result["addon"]["version"]) == (True, {"due": False}, "5.5.2653.23")
    assert run(ADDON, arguments, opened(lab))["changed"] is False


def test_the_setup_of_an_add_on_that_fails(lab: Lab) -> None:
    with opened(lab) as session:
        package = staged(lab)
        session.run(f"{package} /x:C:\\sp4 /q", changes=True)
    arguments = {"name": "mailbox_manager", "updates": [SP4], "source": "C:\\sp4", **account(lab)}
    result = run(ADDON, {**arguments, "command": "cmd /c exit 1603"}, opened(lab))
    assert result["failed"] and result["exit_code"] == 1603 and result["method"] == "command"
    assert result["problems"][0]["host"] == "n1" and down(lab) == []


@pytest.mark.parametrize("check", [True, False])
def test_without_its_files_it_becomes_a_follow_up_task(lab: Lab, check: bool) -> None:
    result = run(ADDON, {"name": "mailbox_manager", "updates": [SP4]}, opened(lab), check=check)
    assert (result["failed"], result["changed"], result["after"]) == (False, False, {"due": True})
    assert result["warnings"] == result["due"] and "mailops_exchange_addon_source" in result["due"][0]
