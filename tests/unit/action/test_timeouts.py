# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a task waits, and which setting its timeout names."""

from importlib import import_module
from typing import Any
from unittest.mock import Mock

import pytest
import requests

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar
from ansible_collections.mailops.exchange.plugins.action import cluster_group, windows_update_calls
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.playbook_starts import PLAYBOOKS
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.cmdlet_errors import (
    CmdletFailed,
    NoAnswer,
    from_connection_error,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.install_timeouts import setup_timeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.cmdlet_wait import CmdletWait
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files import lock_file
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    LOGON_REFUSED,
    NO_DNS,
    NO_KDC,
    NO_SUCH_NAME,
    WRONG_SETTINGS,
    HostError,
    Refused,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.timeouts import (
    Timeout,
    at_least,
    how_to_raise,
    remainder,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.transport import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.winrm_errors import translate
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.spec import PREFIX
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc import library, smb
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import node_session, run_task
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession, make, run
from ansible_collections.mailops.exchange.tests.unit.action.specifications import PLUGINS

MOVE = {"name": "EVS1", "node": "N2"}
COMMAND = "Restart-Service MSExchangeTransport"


def timeout_of(module: str, arguments: dict[str, Any], *, is_ours: bool = True, **settings: Any) -> float:
    """Return the option ``timeout`` with which a task begins its work."""
    variables = {PREFIX + name: value for name, value in settings.items()}
    action = make(import_module(f"{PLUGINS}.action.{module}").ActionModule, arguments)
    action._templar = Templar(loader=DataLoader(), variables=variables)
    if is_ours:
        action._task.get_path = lambda: f"{PLAYBOOKS}/apply.yml:7"
    action._attempt = Mock(return_value={})
    action.run(task_vars={"inventory_hostname": "n1", **variables})
    return action._attempt.call_args.args[0]["timeout"]


@pytest.mark.parametrize(
    ("module", "arguments", "is_ours", "named"),
    [
        ("host_restart", {"reason": "SU"}, True, f"{PREFIX}restart_timeout"),
        ("host_restart", {"reason": "SU"}, False, f"{PREFIX}restart_timeout"),
        ("host_restart", {"reason": "SU", "timeout": 7200}, False, "the task's option timeout"),
        ("host_restart", {"reason": "SU", "timeout": 60}, True, None),
        ("cluster_group", {**MOVE, "timeout": 900}, True, f"{PREFIX}group_timeout"),
        ("cluster_group", {**MOVE, "timeout": 14400}, True, f"{PREFIX}database_timeout"),
        ("nlb_node", {"state": "in", "timeout": 300}, True, f"{PREFIX}join_timeout"),
        ("nlb_node", {"state": "out"}, False, f"{PREFIX}drain_timeout"),
        ("exchange_info", {}, True, None),
    ],
)
def test_a_limit_names_what_raises_it(module: str, arguments: dict[str, Any], is_ours: bool, named: str | None) -> None:
    timeout = timeout_of(module, arguments, is_ours=is_ours)
    assert how_to_raise(timeout) == (f" (to wait longer, raise {named})" if named else "")


def test_a_part_of_a_limit_keeps_its_name() -> None:
    timeout = at_least(remainder(Timeout.of(600, "the setting"), 590), 60)
    with pytest.raises(WaitTimeout, match="raise the setting") as caught:
        FakeSession().wait(lambda: None, what="nothing", timeout=timeout)
    assert caught.value.details == {"waited": 60, "timed_out": True}


def test_a_move_that_takes_too_long_names_its_limit() -> None:
    result = run_task(node_session("n1"), cluster_group.ActionModule, {**MOVE, "timeout": 5})
    assert "raise the task's option timeout" in result["msg"]


def test_a_limit_that_is_used_up_is_reported_as_it_was_set() -> None:
    timeout = remainder(remainder(Timeout.of(5, "the setting"), 3), 3)
    with pytest.raises(WaitTimeout, match="timed out after 5 s"):
        FakeSession().wait(lambda: None, what="nothing", timeout=timeout)


@pytest.mark.parametrize(
    ("error", "setting"), [(requests.ConnectTimeout(), "connection_timeout"), (requests.ReadTimeout(), "read_timeout")]
)
def test_winrm_names_its_limits_but_not_for_cmdlets_whose_limits_are_fixed(error: Exception, setting: str) -> None:
    endpoint = Endpoint("ex1.invalid")
    assert PREFIX + setting in translate(error, endpoint, "ex1", may_have_run=True).remedy
    assert setting not in from_connection_error(error, endpoint, "ex1", may_have_run=True).remedy


def test_smb_names_its_limits(monkeypatch: pytest.MonkeyPatch) -> None:
    library.require()
    silent = Mock(recv_packet=Mock(side_effect=library.nmb.NetBIOSTimeout()))
    monkeypatch.setattr(smb.Wire, "_connect", Mock(side_effect=[TimeoutError(), silent]))
    for setting in ("connection_timeout", "read_timeout"):
        with pytest.raises(HostError) as caught:
            smb.Wire(smb.Endpoint(address="mbx1.invalid", user="admin", password="", port=445), "mbx1")
        assert PREFIX + setting in caught.value.message + caught.value.remedy


@pytest.mark.parametrize(
    ("kind", "method", "option", "setting", "hours"),
    [
        ("cumulative_update", "command", None, None, 4),
        ("cumulative_update", "command", None, "", 4),
        ("cumulative_update", "command", None, 7200, 2),
        ("cumulative_update", "command", 7200, None, 2),
        ("cumulative_update", "command", None, 21600, 6),
        ("cumulative_update", "operator", None, None, 2),
        ("security_update", "command", None, None, 2),
        ("service_pack", "command", None, None, 2),
    ],
)
def test_only_a_cumulative_update_gets_longer(kind: str, method: str, option: Any, setting: Any, hours: int) -> None:
    usual = timeout_of("update_install", {"update": "u", "timeout": option}, is_ours=False, install_timeout=setting)
    with setup_timeout(FakeSession(), {"id": "u", "kind": kind}, method, usual) as timeout:
        assert timeout == hours * 3600


def test_a_hung_cumulative_update_gets_four_hours_once() -> None:
    session = FakeSession()
    usual = timeout_of("update_install", {"update": "u"})
    for hours in (4, 2):
        with (
            pytest.raises(WaitTimeout, match=f"{hours} h .*{PREFIX}install_timeout"),
            setup_timeout(session, {"id": "u", "kind": "cumulative_update"}, "command", usual) as timeout,
        ):
            session.wait(lambda: None, what="Setup", timeout=timeout)


@pytest.mark.parametrize(
    ("goal", "state", "option", "hours"),
    [
        ("searched", "searched", None, 2),
        ("downloaded", "downloaded", None, 2),
        ("installed", "searched", None, 2),
        ("installed", "installed", None, 4),
        ("installed", "installed", 7200, 2),
    ],
)
def test_windows_update_gets_longer_only_to_install(goal: str, state: str, option: int | None, hours: int) -> None:
    arguments = {"goal": goal, "calls": {"goal": goal, "state": state}, "timeout": option}
    assert run(windows_update_calls.ActionModule, arguments)["next"]["timeout"] == hours * 3600


@pytest.mark.parametrize(("timeout_hours", "lock_minutes"), [(0, 240), (2, 240), (4, 260), (6, 380)])
def test_the_lock_outlasts_a_timeout_and_otherwise_four_hours(timeout_hours: int, lock_minutes: int) -> None:
    session = node_session("n1")
    lock_file.acquire(session, lock_file.Run("run-1"), lambda seen: False)
    lock_file.Heartbeat(session, "run-1")(lasts=True, seconds=timeout_hours * 3600)
    assert lock_file.read(session).lock.silent == lock_minutes * 60


def minutes_until_failure(wait: CmdletWait, error: HostError) -> int:
    began = wait.session.clock.now()
    with pytest.raises(type(error)):
        wait.run(Mock(side_effect=error))
    return round((wait.session.clock.now() - began) / 60)


@pytest.mark.parametrize(
    ("error", "minutes"),
    [
        (NoAnswer("503"), 30),
        (NoAnswer("no KDC responds", why=NO_KDC), 30),
        (NoAnswer("no DNS server answers", why=NO_DNS), 30),
        (CmdletFailed("0x51", reason="SuitabilityDirectoryException"), 30),
        (WaitTimeout("the cmdlet did not finish"), 30),
        *((NoAnswer("refused", why=why), 0) for why in (LOGON_REFUSED, WRONG_SETTINGS, NO_SUCH_NAME)),
        (NoAnswer("the shell does not open: [FailureCategory=AuthZ-CmdletAccessDenied]"), 0),
        (CmdletFailed("hidden", reason="ParameterBindingException"), 0),
        (CmdletFailed("problem 4003 (INSUFF_ACCESS_RIGHTS)", reason="ADOperationException"), 0),
        (Refused("no server is specified"), 0),
    ],
)
def test_cmdlets_are_retried_once_per_run_unless_their_error_lasts(error: HostError, minutes: int) -> None:
    session = FakeSession()
    assert [minutes_until_failure(CmdletWait(session, [COMMAND]), error) for _task in range(2)] == [minutes, 0]


def test_no_shell_is_waited_for_without_a_state_file_or_with_the_snap_in() -> None:
    for wait in (CmdletWait(FakeSession()), CmdletWait(FakeSession(), [COMMAND], has_snap_in=True)):
        assert minutes_until_failure(wait, NoAnswer("503")) == 0


def test_the_wait_for_cmdlets_begins_with_the_manual_commands() -> None:
    session = FakeSession()
    lines: list[str] = []
    session._tell = lines.append
    assert CmdletWait(session, [COMMAND]).run(Mock(side_effect=[NoAnswer("503"), NoAnswer("503"), None])) is None
    assert "Retrying for up to 30 min" in lines[0]
    assert lines[0].endswith(f"\n    {COMMAND}")
