# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let a state of the lab come late, on the lab's clock, or let one of its programs fail."""

import re
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager
from dataclasses import replace
from pathlib import PureWindowsPath
from typing import Any
from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.shell import program_answer_faults
from ansible_collections.mailops.exchange.lab.shell.call import Call, Program
from ansible_collections.mailops.exchange.lab.shell.commands import BUILTINS
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.lab.windows.cluster import NOT_RUNNING
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting.reachability import remember_change
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock, LabSession

#: Seconds after which a late state comes.
LATE = 240
_STEP = 30
_EVERY_TIME = 9999

#: Runs a test with a timeout that outlasts a late state, and with one that does not. So the option itself is tested.
both_timeouts = pytest.mark.parametrize(("timeout", "in_time"), [(900, True), (30, False)], ids=["in time", "too late"])


def take_short_steps(world: World, seconds: float = _STEP) -> None:
    """Keep the clock from leaping to the awaited state, which a module would then find without waiting."""
    world.clock.after(seconds, lambda: take_short_steps(world, seconds))


def later(world: World, action: Callable[[], object], seconds: float = LATE) -> None:
    """Let something happen late."""
    take_short_steps(world)
    world.clock.after(seconds, action)


def starts_late(host: Host, service: str) -> None:
    """Let each start of a service take long."""
    take_short_steps(host.world)
    host.services[service].start_seconds = LATE


def stops_late(host: Host, service: str) -> None:
    """Let each stop of a service take long."""
    take_short_steps(host.world)
    host.services[service].stop_seconds = LATE


def store_is_late(world: World, monkeypatch: pytest.MonkeyPatch, state: str) -> None:
    """Let the store of a virtual server take long to be online or offline."""
    take_short_steps(world)
    monkeypatch.setitem(table("cluster")["types"]["Microsoft Exchange Information Store"], state, LATE)


def cluster_returns_early(monkeypatch: pytest.MonkeyPatch) -> None:
    """Let cluster.exe return before its work has ended, so that the module itself has to wait."""
    run = LabSession.run
    monkeypatch.setattr(
        LabSession, "run", lambda session, line, **more: run(session, re.sub(r"/wait:\d+", "/wait:1", line), **more)
    )


def after_installer(world: World, action: Callable[[], object]) -> None:
    """Let something happen at the end of each installer."""
    world.observers.append(lambda event, facts: action() if event == "installer_ended" else None)


def set_service(host: Host, service: str, state: str) -> None:
    """Set the state of a service at once, without a command that the journal would show."""
    with host.world.clock.lock:
        host.service_manager.set_at_once(service, state, "command")


def is_starting(host: Host, service: str) -> None:
    """Let a service be starting now, and run late."""
    set_service(host, service, "start_pending")
    later(host.world, lambda: set_service(host, service, "running"))


def ends_late(host: Host, program: str) -> Any:
    """Start somebody else's program, and return its process."""
    take_short_steps(host.world)
    with host.world.clock.lock:
        return host.spawn(program, "SYSTEM", duration=LATE)


def responds_late(host: Host) -> None:
    """Let a host that a run has just changed be still starting."""
    remember_change(host.name)
    host.booting = True
    later(host.world, lambda: setattr(host, "booting", False))


def add_fault(host: Host, on: str, do: str, **settings: Any) -> Any:
    """Add a fault of the lab that strikes every time, and return it."""
    host.world.faults.load([{"host": host.name, "on": on, "do": do, "times": _EVERY_TIME, **settings}])
    return host.world.faults.faults[-1]


def passing_fault(host: Host, on: str, do: str, seconds: float = LATE, **settings: Any) -> Any:
    """Add a fault of the lab that ends late, and return it."""
    fault = add_fault(host, on, do, **settings)
    later(host.world, lambda: setattr(fault, "times", 0), seconds)
    return fault


@contextmanager
def intercepted(command: str, before: Callable[[Call], int | None]) -> Iterator[None]:
    """Call ``before`` ahead of a command, and check that it was run. If that returns an exit code, the command fails.

    ``command``: the program's name, and any parts of its arguments, as in "sc stop".
    """
    name, *parts = command.lower().split()
    run = program_answer_faults.run
    calls = []

    def failure(call: Call) -> int | None:
        # The argument start= of "sc config" is not "sc start".
        if not all(part in call.raw.lower().replace("start=", "") for part in parts):
            return None
        calls.append(call)
        if exit_code := before(call):
            call.complain(call.win32(exit_code))
        return exit_code

    def run_program(program: Program, call: Call) -> int:
        is_meant = PureWindowsPath(call.name.strip('"')).stem.lower() == name
        return (is_meant and failure(call)) or run(program, call)

    if builtin := BUILTINS.get(name):
        patched = patch.dict(BUILTINS, {name: replace(builtin, run=lambda call: failure(call) or builtin.run(call))})
    else:
        patched = patch.object(program_answer_faults, "run", run_program)
    with patched:
        yield
    assert calls, f"{command} was not run"


def failing(command: str, exit_code: int = program_answer_faults.ACCESS_DENIED) -> AbstractContextManager[None]:
    """Let a command, such as "sc stop", fail without any effect."""
    return intercepted(command, lambda call: exit_code)


def slow(command: str) -> AbstractContextManager[None]:
    """Let a command end late."""

    def dawdle(call: Call) -> None:
        take_short_steps(call.world)
        call.world.clock.sleep(LATE)

    return intercepted(command, dawdle)


def cluster_responds_late(world: World, switch: str = "") -> AbstractContextManager[None]:
    """Let cluster.exe, or one of its switches, fail for a while, as right after the start of the Cluster service."""
    take_short_steps(world)
    responds_at = world.clock.now() + LATE
    return intercepted(f"cluster {switch}", lambda call: NOT_RUNNING if world.clock.time < responds_at else None)


@contextmanager
def failing_cmdlet(world: World, cmdlet: str) -> Iterator[None]:
    """Let a cmdlet fail on all servers, and check that it was run."""
    faults = [add_fault(host, f"answer {cmdlet}", "refused") for host in world.hosts.values()]
    try:
        yield
    finally:
        for fault in faults:
            world.faults.faults.remove(fault)
    assert any(fault.struck for fault in faults), f"{cmdlet} was not run"


@contextmanager
def takes_effect_late(world: World, owner: object, name: str, seconds: float = LATE) -> Iterator[None]:
    """Let a function of the lab return at once and do its work late. Check that it was called only once."""
    work = getattr(owner, name)

    def postpone(*arguments: Any, **options: Any) -> None:
        take_short_steps(world, seconds / 8)
        world.clock.after(seconds, lambda: work(*arguments, **options))

    with patch.object(owner, name, side_effect=postpone) as request:
        yield
    request.assert_called_once()


@contextmanager
def denied(owner: object, name: str) -> Iterator[None]:
    """Let a function of the lab deny access, whichever program or protocol calls it. Check that it was called."""
    with patch.object(owner, name, side_effect=Win32Error(program_answer_faults.ACCESS_DENIED, name)) as request:
        yield
    request.assert_called()


@contextmanager
def misreporting(name: str, exit_code: int, *, works: bool) -> Iterator[None]:
    """Let a program end with an exit code, whether or not it has done its work. Check that it was run."""
    run = program_answer_faults.run
    calls = []

    def run_program(program: Program, call: Call) -> int:
        if PureWindowsPath(call.name.strip('"')).stem.lower() != name:
            return run(program, call)
        calls.append(call)
        if works:
            run(program, call)
        return exit_code

    with patch.object(program_answer_faults, "run", run_program):
        yield
    assert calls, f"{name} was not run"


@contextmanager
def pauses() -> Iterator[list[float]]:
    """Collect the seconds of each pause that a module makes on the lab's clock."""
    made: list[float] = []

    def watched(kind: type[Any]) -> AbstractContextManager[Any]:
        sleep = kind.sleep
        return patch.object(kind, "sleep", lambda clock, seconds: made.append(seconds) or sleep(clock, seconds))

    with watched(LabClock), watched(SteppedClock):
        yield made


@contextmanager
def losing(part: str, times: int, *, arrives: bool) -> Iterator[list[str]]:
    """Lose the connection during the first commands that contain a text. Collect all such commands."""
    send = LabSession._send
    sent: list[str] = []

    def lose(session: LabSession, call: Any) -> Any:
        if part not in call.line:
            return send(session, call)
        sent.append(call.line)
        if len(sent) > times:
            return send(session, call)
        if arrives:
            send(session, call)
        raise ConnectionLost("the connection broke")

    with patch.object(LabSession, "_send", lose):
        yield sent


#: Runs a test with the arguments of ``losing``, how often cluster.exe is then tried, and whether the task succeeds.
lost_connections = pytest.mark.parametrize(
    ("times", "arrives", "attempts", "works"),
    [(1, True, 1, True), (3, False, 4, True), (9, False, 4, False)],
    ids=["the response", "three commands", "every command"],
)


@contextmanager
def ignoring(part: str) -> Iterator[None]:
    """Let the commands that contain a text end with exit code 0, without any effect. Check that one was run."""
    send = LabSession._send
    ignored = []

    def ignore(session: LabSession, call: Any) -> Output:
        if part not in call.line:
            return send(session, call)
        ignored.append(call)
        return Output(0, "", "")

    with patch.object(LabSession, "_send", ignore):
        yield
    assert ignored, f"{part} was not run"
