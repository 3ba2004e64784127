# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows services by sc.exe. Its exit code is the Win32 error, and it prints states as numbers [V]."""

from collections.abc import Callable, Sequence

from ...formats.states import ServiceState
from ..errors import CommandFailed, Unreadable
from ..models import Output, Service
from . import output as console
from .commands import quote
lazy from ..session import Session

NO_SUCH_SERVICE = 1060
ALREADY_RUNNING = 1056
NOT_ACTIVE = 1062
DEPENDENTS_RUNNING = 1051
_BUFFER_TOO_SMALL = 122
_PERMANENT_ERRORS = frozenset({5, 1058, NO_SUCH_SERVICE, 1072})
"""Access denied, disabled, no such service, marked for deletion [V]: another attempt to start it is useless."""
_RETRY_SECONDS = 30.0
"""Seconds until the second attempt to start a service."""


def read(session: Session, names: Sequence[str]) -> dict[str, Service]:
    """Return state and start type of each service that exists, in one round trip."""
    return parse_services(session, names, session.run_all(lines_for(names)))


def lines_for(names: Sequence[str]) -> list[str]:
    """Return the command lines that query services; ``parse_services`` reads their outputs."""
    return [f"sc {verb} {quote(name)}" for name in names for verb in ("query", "qc")]


def parse_services(session: Session, names: Sequence[str], outputs: Sequence[Output]) -> dict[str, Service]:
    """Return the services that exist, from the outputs of the lines of ``lines_for``."""
    existing: dict[str, Service] = {}
    for index, name in enumerate(names):
        state = outputs[2 * index]
        config = outputs[2 * index + 1]
        if state.exit_code == NO_SUCH_SERVICE:
            continue
        if state.exit_code != 0:
            raise Unreadable(_unreadable_message(session, name, state))
        if config.exit_code == _BUFFER_TOO_SMALL:
            # sc.exe's default buffer has 1 KB. A long path or many dependencies need more [R].
            config = session.run(f"sc qc {quote(name)} 8192", changes=False)
        start_type = console.service_start_type(config.stdout) if config.exit_code == 0 else None
        existing[name] = Service(name, console.service_state(state.stdout), start_type)
    return existing


def start(session: Session, name: str, timeout: float) -> bool:
    """Start a service, and wait until it runs. False: it did already. One that fails is started once more."""
    try:
        return _start(session, name, timeout)
    except CommandFailed as error:
        if error.exit_code in _PERMANENT_ERRORS:
            raise
        session.progress(f"{error.message}; starting it again")
    session.clock.sleep(_RETRY_SECONDS)
    _start(session, name, timeout)
    return True


def _start(session: Session, name: str, timeout: float) -> bool:
    before = _read_service(session, name)
    if before.state == "running":
        return False
    requested_at = session.clock.now()
    if before.state != "start_pending":
        if before.state == "stop_pending":
            session.wait(
                lambda: _read_if_in_state(session, name, "stopped"),
                what=f"service {name} to stop",
                timeout=timeout,
                expect_soon=True,
            )
        output = session.control_service(name, "start")
        if output.exit_code not in (0, ALREADY_RUNNING):
            raise _service_error(session, name, "start", output)

    read_status = _service_reader(session, name, before if before.state == "start_pending" else None)

    def read_if_running() -> Service | None:
        service = read_status()
        # A service that fails returns to "stopped". The old state may also last for a moment after the request.
        if service.state == "stopped" and session.clock.now() - requested_at > session.poll_interval:
            raise CommandFailed(
                f"service {name} on {session.host} stopped again after it had been started",
                remedy="check the host's System and Application logs for the cause",
                service=name,
            )
        return service if service.state == "running" else None

    session.wait(read_if_running, what=f"service {name} to start", timeout=timeout, expect_soon=True)
    return True


def stop(session: Session, name: str, timeout: float) -> bool:
    """Stop a service, and wait until it is stopped. Return False if it already was.

    Dependent services are not stopped with it: the caller saves and stops them first.
    """
    before = _read_service(session, name)
    if before.state == "stopped":
        return False

    if before.state == "start_pending":
        # A service that is still starting refuses to stop (error 1061).
        session.wait(
            lambda: _read_if_in_state(session, name, "running", "stopped"),
            what=f"service {name} to start",
            timeout=timeout,
            expect_soon=True,
        )

    if before.state != "stop_pending":
        output = session.control_service(name, "stop")
        if output.exit_code not in (0, NOT_ACTIVE):
            raise _service_error(session, name, "stop", output)

    read_status = _service_reader(session, name, before if before.state == "stop_pending" else None)
    session.wait(
        lambda: True if read_status().state == "stopped" else None,
        what=f"service {name} to stop",
        timeout=timeout,
        expect_soon=True,
    )
    return True


def pause(session: Session, name: str, timeout: float) -> bool:
    """Pause a running service, and wait until it is paused. Return False if it already was."""
    return _control_and_wait(session, name, "pause", "paused", timeout)


def resume(session: Session, name: str, timeout: float) -> bool:
    """Resume a paused service or start a stopped one, and wait until it runs. Return False if it already did."""
    if _read_service(session, name).state in ("stopped", "stop_pending", "start_pending"):
        return start(session, name, timeout)
    return _control_and_wait(session, name, "continue", "running", timeout)


def _control_and_wait(session: Session, name: str, verb: str, target_state: ServiceState, timeout: float) -> bool:
    if _read_service(session, name).state == target_state:
        return False
    output = session.control_service(name, verb)
    if output.exit_code != 0:
        raise _service_error(session, name, verb, output)
    session.wait(
        lambda: _read_if_in_state(session, name, target_state),
        what=f"service {name} to {verb}",
        timeout=timeout,
        expect_soon=True,
    )
    return True


def _service_reader(session: Session, name: str, known: Service | None) -> Callable[[], Service]:
    """Return a function that reads a service. Its first result is ``known``, if that was just read."""
    unused_readings = [known] if known else []
    return lambda: unused_readings.pop() if unused_readings else _read_service(session, name)


def _read_if_in_state(session: Session, name: str, *states: ServiceState) -> Service | None:
    service = _read_service(session, name)
    return service if service.state in states else None


def _read_service(session: Session, name: str) -> Service:
    service = session.one_service(name)
    if isinstance(service, Service):
        return service
    if service.exit_code == NO_SUCH_SERVICE:
        raise CommandFailed(
            f"there is no service {name} on {session.host}",
            exit_code=NO_SUCH_SERVICE,
            output=service.text,
            service=name,
        )
    raise Unreadable(_unreadable_message(session, name, service))


def _service_error(session: Session, name: str, verb: str, output: Output) -> CommandFailed:
    remedy = "check the host's System log for the cause"
    if output.exit_code == DEPENDENTS_RUNNING:
        remedy = "stop the services that depend on it first"
    return CommandFailed(
        f"service {name} on {session.host} did not {verb}: error {output.exit_code}, "
        f"{' '.join(output.text.split())[:300]}",
        exit_code=output.exit_code,
        output=output.text,
        remedy=remedy,
        service=name,
    )


def _unreadable_message(session: Session, name: str, output: Output) -> str:
    return (
        f"the state of service {name} on {session.host} cannot be read: error {output.exit_code}, "
        f"{console.first_line(output.text)}"
    )
