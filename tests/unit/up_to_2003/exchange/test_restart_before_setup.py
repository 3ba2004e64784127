# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restart that is made, or becomes pending, between the call for an operator and Setup."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.operator_call import (
    OperatorCalled,
    OperatorOptions,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import WaitTimeout
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

pytestmark = pytest.mark.ci

HOTFIX = "exchange2003-kb912442"


def server(exit_code: int = 0, *, pending_restart: bool = False) -> LabSession:
    host = {"service_pack": 2, "pending_restart": pending_restart, "setup": {"minutes": 5, "exit_code": exit_code}}
    return LabSession(world_of({"update": HOTFIX, "hosts": {"mbx1": host}, "operator": {"reacts_after": 1200}}), "mbx1")


def call_operator(session: LabSession, update: Any) -> None:
    with pytest.raises(OperatorCalled):
        install(session, update, method="operator", operator_options=OperatorOptions(wait=False))


def test_a_restart_between_the_call_and_its_task_does_not_replace_the_one_after_setup() -> None:
    session = server()
    update = {**load()[HOTFIX], "restart": "always"}
    call_operator(session, update)
    session.world.hosts["mbx1"].shutdown()
    session.clock.sleep(900)
    assert install(session, update, method="operator", operator_options=OperatorOptions(call=False))["restart_required"]


@pytest.mark.parametrize(("exit_code", "is_due"), [(3010, True), (0, False)])
def test_the_files_that_an_operators_restart_has_replaced_hide_no_new_ones(exit_code: int, is_due: bool) -> None:
    session = server(exit_code, pending_restart=True)
    session.world.clock.after(300, session.world.hosts["mbx1"].shutdown)
    result = install(session, load()[HOTFIX], method="operator")
    assert result["after"]["boot_time"] != result["before"]["boot_time"]
    assert result["success"] is True
    assert result["restart_required"] == is_due


def test_a_pending_restart_does_not_prove_a_windows_update_whose_operator_never_came() -> None:
    session = server()
    hotfix = load()[HOTFIX]
    update = {**hotfix, "package": {**hotfix["package"], "file": "windows-kb912442.msu"}}
    call_operator(session, update)
    session.world.hosts["mbx1"].pending_restart = True
    with pytest.raises(WaitTimeout):
        install(session, update, method="operator", timeout=60)
