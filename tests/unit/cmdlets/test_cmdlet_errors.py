# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refusals of Exchange's remote shell, in the form in which administrators have quoted them."""

from unittest.mock import Mock

import pytest
from pypsrp.exceptions import WinRMTransportError

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import (
    from_connection_error,
    is_shell_limit,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.remote_shell import RemoteShell
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import HostError, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.tests.support.faults.winrm_faults import PLUGIN, answered

NUMBER = "00000000-0000-0000-0000-000000000001"
BEFORE = (
    f"[ClientAccessServer=EX2,BackEndServer=ex1.contoso.example,RequestId={NUMBER},TimeStamp=3/12/2021 4:38:01 AM]"
    f" [AuthZRequestId={NUMBER}][FailureCategory=AuthZ-AuthorizationException] "
)


def told(error: Exception) -> HostError:
    return from_connection_error(error, Endpoint("192.0.2.1"), "ex2", may_have_run=False)


def test_too_many_shells_are_recognised_behind_what_is_for_a_log() -> None:
    said = (
        "Fail to create a runspace because you have exceeded the maximum number of connections allowed : 18 for the"
        " policy party : MaxConcurrency. "
    )
    error = told(answered(PLUGIN.replace("No such element.", BEFORE + said)))
    assert is_shell_limit(error)
    assert "15 minutes" in error.remedy
    assert NUMBER not in error.message
    assert "[FailureCategory=AuthZ-AuthorizationException] Fail to" in error.message


@pytest.mark.parametrize("status", [500, 503])
def test_a_front_end_that_reaches_nobody_is_no_stopped_pool(status: int) -> None:
    said = f"{BEFORE.partition(' [Auth')[0]} [FailureCategory=Cafe-SendFailure]"
    error = told(WinRMTransportError("http", status, said))
    assert "ex2 proxies remote PowerShell to ex1.contoso.example, which does not accept it" in error.message


def test_a_limit_that_others_have_reached_is_waited_for(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each of several servers behind one name may refuse, so that one attempt on another one is not enough."""
    refused = Unreachable("This user is allowed a maximum number of 15 concurrent operations", fault=2150859174)
    monkeypatch.setattr(RemoteShell, "_run", Mock(side_effect=[refused, refused, "done"]))
    assert RemoteShell([Endpoint("192.0.2.1")], clock=SteppedClock()).run("Get-Queue", {}) == "done"
