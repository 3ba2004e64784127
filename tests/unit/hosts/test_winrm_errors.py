# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The effect of a request, by its response: it was carried out, not begun, or that is unknown."""

from typing import Any

import pytest
from pypsrp.exceptions import AuthenticationError, WinRMTransportError, WSManFaultError
from spnego.exceptions import SpnegoError

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import from_connection_error
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    WRONG_SETTINGS,
    ConnectionLost,
    HostError,
    Unreachable,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.logon import WinrmLogonRefused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.winrm_errors import (
    OPERATION_TIMEOUT,
    LogonForgotten,
    fault_code,
    translate,
)

NOT_FOUND = 2150858843
DENIED = 5


def fault(code: int) -> WSManFaultError:
    return WSManFaultError(code, "n1", "a sentence", None, None, None)


def ours(error: Exception, *, may_have_run: bool = True) -> HostError:
    return translate(error, Endpoint("127.0.0.1"), "n1", may_have_run=may_have_run)


@pytest.mark.parametrize(
    "error",
    [fault(OPERATION_TIMEOUT), *(WinRMTransportError("http", status, "") for status in (500, 502, 504))],
    ids=str,
)
def test_an_answer_that_leaves_open_whether_it_was_done(error: Exception) -> None:
    found = ours(error)
    assert type(found) is ConnectionLost
    assert found.remedy
    # A request that only reads cannot have changed anything.
    assert type(ours(error, may_have_run=False)) is Unreachable


@pytest.mark.parametrize(
    "error",
    [fault(NOT_FOUND), fault(DENIED), *(WinRMTransportError("http", status, "") for status in (400, 404, 405, 503))],
    ids=str,
)
def test_an_answer_that_says_it_was_not_begun(error: Exception) -> None:
    assert type(ours(error)) is Unreachable


@pytest.mark.parametrize("error", [KeyError("Name"), AttributeError("no text"), TypeError("None"), ValueError("x")])
def test_an_answer_that_lacks_what_the_library_reads(error: Exception) -> None:
    assert type(ours(error)) is ConnectionLost
    assert "is not a WS-Management" in ours(error, may_have_run=False).message


def test_an_answer_that_came_too_late_says_what_helps() -> None:
    found = ours(fault(OPERATION_TIMEOUT))
    assert "did not finish the operation in time" in found.message
    assert "mailops_exchange_operation_timeout" in found.remedy
    assert fault_code(found) == OPERATION_TIMEOUT


def test_a_logon_that_is_forgotten_again_and_again() -> None:
    """The server has refused the message without reading it."""
    found = ours(LogonForgotten())
    assert type(found) is Unreachable
    assert "shares connections" in found.remedy


@pytest.mark.parametrize("explain", [translate, from_connection_error], ids=["WinRM", "remote shell"])
@pytest.mark.parametrize("page", ["<h2>Bad Request - Request Too Long</h2>", "Bad Request (Request Header too long)"])
def test_a_ticket_that_is_too_large(explain: Any, page: str) -> None:
    found = explain(WinRMTransportError("http", 400, page), Endpoint("127.0.0.1"), "n1", may_have_run=True)
    assert "too many groups" in found.message
    assert "MaxFieldLength" in found.remedy
    assert found.why == WRONG_SETTINGS


@pytest.mark.parametrize("page", ["", "<h2>Bad Request - Invalid Hostname</h2>"])
def test_another_bad_request_may_pass(page: str) -> None:
    found = ours(WinRMTransportError("http", 400, page))
    assert "groups" not in found.remedy
    assert isinstance(found, Unreachable)
    assert found.why == ""


@pytest.mark.parametrize(
    ("auth", "error", "has_ticket"),
    [
        ("kerberos", AuthenticationError("Failed to authenticate"), True),
        ("kerberos", SpnegoError(error_code=1, context_msg="Major (851968), Minor (2529638953)"), True),
        ("negotiate", AuthenticationError("Failed to authenticate"), True),
        ("negotiate", WinrmLogonRefused("Failed to authenticate"), False),
        ("ntlm", WinrmLogonRefused("Failed to authenticate"), False),
    ],
)
def test_a_refused_ticket_is_no_wrong_password(auth: str, error: Exception, has_ticket: bool) -> None:
    remedy = translate(error, Endpoint("127.0.0.1", auth=auth), "n1", may_have_run=False).remedy
    assert ("mailops_exchange_kerberos_service: HOST" in remedy) is has_ticket
    assert ("ansible_password" in remedy) is not has_ticket
