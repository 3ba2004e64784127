# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A way to run an action without Ansible's executor, on a session that the test makes."""

from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import Clock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session


class StandingClock(Clock):
    """Clock on which time passes only during a sleep."""

    def __init__(self) -> None:
        super().__init__()
        self.time = 1_795_381_462.25

    def now(self) -> float:
        return self.time

    def sleep(self, seconds: float) -> None:
        self.time += max(seconds, 0.001)


class FakeSession(Session):
    """Host that answers every command with exit code 0 and no output, unless ``answer`` returns something else."""

    def __init__(self, read_only: bool = False, answer: Callable[[str], Output] | None = None) -> None:
        super().__init__("192.0.2.7", read_only=read_only, clock=StandingClock())
        self.answer = answer or (lambda line: Output(0, ""))
        self.sent: list[str] = []
        self.closed = 0
        self.reconnects = 0

    def _send(self, call: Any) -> Output:
        self._about_to_change(call)
        self.sent.append(call.line)
        return self.answer(call.line)

    def reconnect(self) -> None:
        self.reconnects += 1

    def close(self) -> None:
        self.closed += 1


class FakeConnection:
    """Stand-in for a connection of the collection, with the parts that an action uses."""

    def __init__(self, session: FakeSession, transport: str = "mailops.exchange.winrm", become: Any = None) -> None:
        self.session = session
        self.transport = transport
        self.become = become
        self.opened: list[bool] = []
        self._shell = SimpleNamespace(tmpdir=None)

    def open_session(self, read_only: bool, progress: Callable[[str], None] | None = None) -> Session:
        self.opened.append(read_only)
        self.session.read_only = read_only
        self.session._tell = progress
        return self.session

    def close(self) -> None:
        self.session.close()

    def get_option(self, name: str) -> Any:
        if name == "password":
            return "connection-secret"
        if name == "remote_addr" and hasattr(self.session, "endpoint"):
            return self.session.endpoint.address
        raise KeyError(name)


def make(
    action: type[Any],
    arguments: dict[str, Any],
    session: FakeSession | None = None,
    *,
    check: bool = False,
    diff: bool = False,
    **connection: Any,
) -> Any:
    """Return the action as Ansible would make it for a task."""
    task = SimpleNamespace(
        args=arguments,
        async_val=0,
        check_mode=check,
        diff=diff,
        action="mailops.exchange.tested",
        delegate_to=None,
        module_defaults=[],
        when=[],
        get_path=lambda: "/site/night.yml:7",
    )
    link = FakeConnection(session or FakeSession(), **connection)
    return action(task, link, SimpleNamespace(), None, None, None)


def run(action: type[Any], arguments: dict[str, Any], session: FakeSession | None = None, **options: Any) -> Any:
    """Run the action for the host n1, and return its result."""
    return make(action, arguments, session, **options).run(task_vars={"inventory_hostname": "n1"})


def on(session: Any, action: type[Any], arguments: dict[str, Any], *, check: bool = False) -> dict[str, Any]:
    """Run the action for the host of a session to the lab, and return its result."""
    made = make(action, arguments, session, check=check, diff=True)
    result: dict[str, Any] = made.run(task_vars={"inventory_hostname": session.host})
    return result
