# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Services of a host and the service control manager.

Starting or stopping only begins the work; the service stays in its pending state for some time. Errors: 5 access
denied, 1051 dependent services are running, 1052/1061 it cannot accept that control now, 1053 no response, 1056 already
running, 1058 disabled, 1060 no such service, 1062 not started. A paused service keeps running, but accepts nothing new.

Some services refuse to be stopped, whichever program asks. If a service was launched protected, no administrator can
control, configure or delete it [V, SERVICE_LAUNCH_PROTECTED_INFO]; that the error is 5: [V, output of sc.exe in public
reports]. The registry shows that (LaunchProtected [V, exported keys]). An antivirus driver may have the same effect
without that value (denied) [R]. A service that refuses with 1052 still lets its start type be changed.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from ..errors import Win32Error
from .clock import Course, Flow
from .systems import TODAY
lazy from .host import Host, Process

DEPENDENT_RUNNING = 1051
CANNOT_CONTROL = 1061
ALREADY_RUNNING = 1056
DISABLED = 1058
INVALID_CONTROL = 1052
FILE_NOT_FOUND = 2
ACCESS_DENIED = 5
NO_SUCH_SERVICE = 1060
NOT_STARTED = 1062
TERMINATED = 1067
DEPENDENCY_FAILED = 1068
NO_REPORT = 1053
#: Seconds that the manager waits for a service to respond: ServicesPipeTimeout's default [V, event 7009].
PATIENCE = 30.0
#: Seconds between the automatic services and those that start "automatic (delayed)" [V, AutoStartDelay's default].
DELAY = 120.0

#: How a service refuses to stop -> the error. A `deaf` service accepts the control, but keeps running.
PROTECTED = "protected"
DENIED = "denied"
DEAF = "deaf"
REFUSALS = {
    **dict.fromkeys((PROTECTED, DENIED), ACCESS_DENIED),
    "dependents": DEPENDENT_RUNNING,
    "control": INVALID_CONTROL,
    DEAF: 0,
}

START_TYPES = ("boot", "system", "auto", "manual", "disabled")


@dataclass
class Service:
    """A service.

    `state`: stopped, start_pending, stop_pending, running or paused; `start_type`: auto, manual, disabled. `path`: the
    program's, if one was given. `refuses`: how it refuses to stop (REFUSALS). `cause`: the reason of its state: boot,
    command, cluster, installer, shutdown, crash (of the host), killed (its process was ended), itself. `late_until`:
    time before which it does not respond.
    """

    name: str
    display: str = ""
    state: str = "stopped"
    start_type: str = "manual"
    image: str = "svchost.exe"
    path: str = ""
    own_process: bool = False
    after: list[str] = field(default_factory=list)
    start_seconds: float = 2.0
    stop_seconds: float = 2.0
    account: str = "LocalSystem"
    exit_code: int = 0
    cluster_managed: bool = False
    pausable: bool = False
    refuses: str = ""
    #: Its start fails while the information store does not run, although Windows knows of no dependency.
    needs_store: bool = False
    #: Started soon after each start of Windows, although its start type is manual.
    wakes: bool = False
    #: Start type "automatic (delayed)".
    delayed: bool = False
    #: Seconds after which it ends by itself, or 0 for never.
    ends: float = 0.0
    begun: float = 0.0
    #: Belongs to a logged-on user, and disappears when the host goes down.
    per_user: bool = False
    #: Programs that it starts, and that end with it.
    workers: tuple[str, ...] = ()
    late_until: float = 0.0
    #: Its program has been removed.
    lost: bool = False
    cause: str = "boot"
    process: Process | None = None
    helpers: list[Process] = field(default_factory=list)
    flow: Flow | None = None
    #: Password of `account`, if one was given.
    password: str = ""
    #: Marked for deletion: removed when clients have closed all handles.
    deleted: bool = False
    handles: int = 0

    @property
    def pid(self) -> int:
        """The ID of its own process, or 0 if it has none."""
        return self.process.pid if self.process else 0

    @property
    def stoppable(self) -> bool:
        """True if the service reports that it can be stopped; a protected one does so, too [V, exported objects]."""
        return self.refuses != "control"

    @property
    def comes_up(self) -> bool:
        """True if the service runs soon after each start of Windows."""
        return self.start_type == "auto" or (self.wakes and self.start_type == "manual")

    def check_change(self) -> None:
        """Raise Win32Error 5 if the service may not be configured or deleted."""
        if self.refuses in (PROTECTED, DENIED):
            raise Win32Error(ACCESS_DENIED, self.name)


class ServiceManager:
    """The service control manager of one host."""

    def __init__(self, host: Host) -> None:
        self._host = host
        self._clock = host.world.clock
        #: The services that the start of Windows leaves stopped until those run on which they depend.
        self._queued: dict[str, Service] = {}

    @property
    def has_queued_services(self) -> bool:
        """True while the start of Windows has services that await their turn."""
        return bool(self._queued)

    def find(self, name: str) -> Service:
        """Return a service by its name in any case; raises Win32Error 1060."""
        service = self._host.services.get(name)
        if service is None:
            raise Win32Error(NO_SUCH_SERVICE, name)
        return service

    def running_dependents(self, name: str) -> list[Service]:
        """Return the services that depend on this one and are not stopped, in the order in which they must stop."""
        found: list[Service] = []
        for service in self._host.services.values():
            if name in service.after and service.state != "stopped":
                for other in [*self.running_dependents(service.name), service]:
                    if other not in found:
                        found.append(other)
        return found

    def start(self, name: str, cause: str = "command") -> None:
        """Begin to start a service and its dependencies; raises Win32Error."""
        service = self.find(name)
        if service.state == "running":
            raise Win32Error(ALREADY_RUNNING, name)
        if service.state != "stopped":
            raise Win32Error(ALREADY_RUNNING if service.state == "start_pending" else CANNOT_CONTROL, name)
        if service.start_type == "disabled":
            raise Win32Error(DISABLED, name)
        if service.lost:
            raise Win32Error(FILE_NOT_FOUND, name)
        self._set(service, "start_pending", cause)
        service.flow = self._clock.flow(self._starting(service, cause))

    def stop(self, name: str, dependents: bool = False, cause: str = "command") -> None:
        """Begin to stop a service, if asked with its `dependents`; raises Win32Error."""
        service = self.find(name)
        if service.state == "stopped":
            raise Win32Error(NOT_STARTED, name)
        if service.state not in ("running", "paused"):
            raise Win32Error(CANNOT_CONTROL, name)
        if self._refused(service):
            return

        others = self.running_dependents(service.name)
        if others and not dependents:
            raise Win32Error(DEPENDENT_RUNNING, name)
        if any(self._refused(other) for other in others):
            return

        for other in others:
            if other.state == "start_pending" and other.flow:
                other.flow.cancel()
            self._set(other, "stop_pending", cause)

        self._set(service, "stop_pending", cause)
        flow = self._clock.flow(self._stopping([*others, service], cause))
        for stopped in [*others, service]:
            stopped.flow = flow

    def _refused(self, service: Service) -> bool:
        """Return whether the service accepts the control but keeps running; raises Win32Error if it refuses openly."""
        if code := REFUSALS.get(service.refuses, 0):
            raise Win32Error(code, service.name)
        return service.refuses == DEAF

    def pause(self, name: str) -> None:
        """Pause a service, so that it accepts nothing new; raises Win32Error, 1052 if it cannot be paused."""
        self._turn(name, "running", "paused")

    def resume(self, name: str) -> None:
        """Resume a paused service; raises Win32Error."""
        self._turn(name, "paused", "running")

    def _turn(self, name: str, before: str, after: str) -> None:
        service = self.find(name)
        if service.state == "stopped":
            raise Win32Error(NOT_STARTED, name)
        if not service.pausable:
            raise Win32Error(INVALID_CONTROL, name)
        if service.state not in (before, after):
            raise Win32Error(CANNOT_CONTROL, name)
        if service.state != after:
            self._set(service, after, "command")

    def configure(self, name: str, start_type: str, *, delayed: bool | None = None) -> None:
        """Change the start type; raises Win32Error 87 for an unknown one, 5 for a protected service.

        ``delayed``: as sc.exe sets it for a service with automatic start [R], or None to leave that unchanged.
        """
        service = self.find(name)
        service.check_change()
        if start_type not in START_TYPES:
            raise Win32Error(87, start_type)
        if service.start_type == "disabled" and start_type != "disabled":
            self._host.world.emit("service_enabled", host=self._host, service=service)
        service.start_type = start_type
        if start_type == "auto" and delayed is not None:
            service.delayed = delayed
        self._host.world.changed()

    def set_at_once(self, name: str, state: str, cause: str) -> None:
        """Set a service's state without a pending time: for the cluster, a crash, the initial state."""
        service = self._host.services.get(name)
        if service is not None and service.state != state:
            self._set(service, state, cause)

    def drop_all(self, cause: str) -> None:
        """Stop all services because the host is down, and remove those of logged-on users."""
        self._queued.clear()
        for service in list(self._host.services.values()):
            if service.flow:
                service.flow.cancel()
                service.flow = None
            if service.state != "stopped":
                self._set(service, "stopped", cause)
            if service.per_user:
                del self._host.services[service.name]

    def automatic(self) -> Course:
        """Start the host's automatic services, each after its dependencies [V, "Automatically Starting Services"].

        That a service is `stopped` until then is inferred [I].
        """
        today = self._host.os in TODAY
        for late in (False, True) if today else (False,):
            if late:
                yield DELAY
            for service in [each for each in self._host.services.values() if each.delayed == late]:
                if service.comes_up and service.state == "stopped":
                    self._queue(service)
                    self._start_queued()
                    if service.own_process or not today:
                        yield 0.2

    # -- inside

    def _dependencies(self, service: Service) -> list[Service]:
        return [self._host.services[name] for name in service.after if name in self._host.services]

    def _queue(self, service: Service) -> None:
        """Queue a service, and those that it needs."""
        if service.state == "stopped" and service.start_type != "disabled" and service.name not in self._queued:
            self._queued[service.name] = service
            for needed in self._dependencies(service):
                self._queue(needed)

    def _has_turn(self, service: Service) -> bool:
        dependencies = self._dependencies(service)
        return not any(needed.state == "start_pending" or needed.name in self._queued for needed in dependencies)

    def _start_queued(self) -> None:
        """Start the queued services that wait for no other."""
        while service := next(filter(self._has_turn, self._queued.values()), None):
            del self._queued[service.name]
            if service.start_type == "disabled":
                continue
            self._set(service, "start_pending", "boot")
            if all(needed.state == "running" for needed in self._dependencies(service)):
                service.flow = self._clock.flow(self._starting(service, "boot"))
            else:
                service.exit_code = DEPENDENCY_FAILED
                self._set(service, "stopped", "boot")

    def _starting(self, service: Service, cause: str) -> Course:
        for name in service.after:
            needed = self._host.services.get(name)
            if needed is None:
                continue
            if needed.state == "stopped" and needed.start_type != "disabled":
                self.start(needed.name, cause)
            while needed.state == "start_pending":
                yield 0.5
            if needed.state != "running":
                service.exit_code = DEPENDENCY_FAILED
                self._set(service, "stopped", cause)
                return

        own: Callable[[], Any] | None = self._host.service_starters.get(service.name)
        lacks_store = service.needs_store and not self._host.service_running("MSExchangeIS")
        if lacks_store or self._host.world.faults.take("start", host=self._host.name, target=service.name, do="fail"):
            yield service.start_seconds
            code = TERMINATED
        elif self._late(service, cause):
            yield PATIENCE
            log_timeout(self._host, service)
            code = NO_REPORT
        elif own is None:
            yield service.start_seconds
            code = 0
        else:
            code = yield from own()

        service.exit_code = code
        self._set(service, "stopped" if code else "running", cause)
        if service.ends and not code:
            self._rest(service)

    def _rest(self, service: Service) -> None:
        """Let a service end by itself after its time, unless another one depends on it."""
        begun = service.begun = self._clock.time

        def end() -> None:
            if service.state == "running" and service.begun == begun and not self.running_dependents(service.name):
                self._set(service, "stopped", "itself")

        self._clock.at(begun + service.ends, end, awaited=False)

    def _late(self, service: Service, cause: str) -> bool:
        """Return whether the service does not respond yet."""
        world = self._host.world
        host = self._host
        if cause in ("installer", "itself"):
            # After an installer this would have no effect, because the restart is still to come.
            return False
        if self._clock.time < service.late_until:
            return True
        fault = world.faults.take("start", host=host.name, target=service.name, do="late")
        if fault is None:
            return False
        seconds = 60.0 * float(fault.settings["minutes"])
        service.late_until = self._clock.time + seconds

        def come_up() -> None:
            if host.up and service.state == "stopped" and service.start_type != "disabled":
                self.start(service.name, "itself")

        # Not while the manager still waits for the service.
        self._clock.after(max(seconds, PATIENCE + 1), come_up)
        return True

    def _stopping(self, services: list[Service], cause: str) -> Course:
        for service in services:
            own: Callable[[str], Course] | None = self._host.service_stoppers.get(service.name)
            if own is None:
                yield service.stop_seconds
            else:
                yield from own(cause)
            service.exit_code = 0
            self._set(service, "stopped", cause)

    def _set(self, service: Service, state: str, cause: str) -> None:
        before = service.state
        service.state = state
        service.cause = cause
        self._queued.pop(service.name, None)
        host = self._host

        if state == "running" and service.own_process and service.process is None:
            process = host.spawn(service.image, service.account, "service")
            process.on_end = lambda code: self._process_ended(service, process)
            service.process = process
            service.helpers = [host.spawn(image, service.account, "service") for image in service.workers]
        elif state == "stopped" and service.process is not None:
            process = service.process
            service.process = None
            process.on_end = None
            for each in [process, *service.helpers]:
                host.end_process(each, 0)

        host.world.changed()
        host.world.emit("service", host=host, service=service, state=state, before=before, cause=cause)
        if state == "stopped" and cause in ("command", "killed", "installer") and host.cluster and host.node:
            host.cluster.members.service_gone(host.node, service, cause)

        if before == "start_pending":
            self._start_queued()

    def _process_ended(self, service: Service, process: Process) -> None:
        """Stop a running service whose process was ended from outside."""
        if service.process is process:
            service.process = None
            service.exit_code = TERMINATED
            if service.flow:
                service.flow.cancel()
            self._set(service, "stopped", "killed")


def log_timeout(host: Host, service: Service) -> None:
    """Log the event of the service control manager for a service that did not respond in time."""
    milliseconds = str(round(1000 * PATIENCE))
    text = f"Timeout ({milliseconds} milliseconds) waiting for the {service.display} service to connect."
    host.log_event("System", "Service Control Manager", 7009, "error", text, [milliseconds, service.display])
