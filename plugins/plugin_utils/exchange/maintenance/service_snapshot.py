# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Snapshot of the services of Exchange 2013 and later from before an update, and their restore.

The installer of an update stops and disables services, and leaves them so if it fails [V]. Then only a state file says
which ran, and what their start types were. The state file is on the server itself, so that a later run finds it.

All services are started together, and none keeps the server out of service by not starting: the caller reports
afterwards which do not run. Services that did not run before are not waited for.

Nothing is enabled or started under an installer that may be Exchange's: it may have disabled the services itself.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property, partial
from typing import Final, TypeGuard

from ...formats.host import CLUSTER_SERVICE
from ...formats.state_files import SavedService, ServiceEntry
from ...formats.states import ACTIVE_STATES, START_TYPES, STARTED_STATES
from ...hosts.console.commands import LINE_LIMIT, command, quote
from ...hosts.console.service_control import WORDS
from ...hosts.errors import WaitTimeout
from ...hosts.models import Service
from ...hosts.session import Session
from ...updates.service_table import MAIL_SERVICES
from ...wording.names import ByName, is_among
from ..catalogue.modern_exchange import NOT_WAITED_FOR, ON_DEMAND_SERVICES, stopped_by_installers
from ..state_files.json_files import has_legacy_file
from ..state_files.server_record import (
    FORMAT_1_FILES,
    OTHER_SERVICES,
    SERVICES,
    invalid_entry,
    read_record,
    write_entries,
)
from .deferred_errors import DeferredErrors, start_services_advice
from .installer_wait import is_left_by_installer, wait_before_return
from .start_types import delayed_services, entry_to_save, saved_start_type

_MAX_NAMED_SERVICES = 5
"""Up to so many services are named in the message on their start. Of more, only the number is shown."""
WMI = "Winmgmt"
"""WMI, which reports all other services. An installer may have stopped it, too."""
TIMEOUT = 600.0
_START_SECONDS = 180.0
"""Seconds for which a service may be starting before the server returns to service without it."""
_RESTART_SECONDS = 60.0
"""Seconds after which a service that has stopped again is started once more."""
SavedServices = dict[str, SavedService]
RETURNED_TO_SERVICE: Final = "given_back"
"""Mark on a service that did not start when its server returned to service, next to its original start type."""
_SETUP_STATE_FILES = (r"C:\ExchangeSetupLogs\ServiceState*.xml", r"C:\ExchangeSetupLogs\ServiceStartupMode*.xml")
"""Setup's own state files on the services [V, its published logs]."""


def take_snapshot(session: Session) -> SavedServices:
    """Return the state of the services, after those of an older state file have been started as far as possible.

    Services that did not start are returned as running, because they ran before.
    """
    older = ServiceSnapshot(session)
    older.start()
    services = stopped_by_installers(session.all_services())
    automatic = [name for name, service in services.items() if service.start_type == "auto"]
    delayed = delayed_services(session, automatic)
    failed_to_start = older.no_longer_running(services)
    snapshot: SavedServices = {}
    for name, service in services.items():
        state = "running" if is_among(name, failed_to_start) else service.state
        snapshot[name] = entry_to_save(service.start_type, state, delayed=name in delayed)
    return snapshot


def start_again(session: Session, names: Sequence[str]) -> list[str]:
    """Start and return those of these services that are stopped, as manual ones are after a restart."""
    services = ByName(session.all_services())
    stopped = [name for name in names if name in services and services[name].state == "stopped"]
    _start(session, stopped)
    return stopped


def delete_setup_state_files(session: Session) -> None:
    """Delete the state files of earlier setups on the services, before another setup starts.

    It would take those of a failed setup for its own, and fail to start services [V, Microsoft's article on failed
    updates, which has the whole folder moved away].
    """
    # By patterns, because any user may create files there, under names that cannot be passed to cmd.exe.
    delete_commands = [f"{command('del', '/f', '/q', quote(files))} >nul 2>nul" for files in _SETUP_STATE_FILES]
    list_commands = [f"{command('dir', '/b', '/a-d', quote(files))} 2>nul" for files in _SETUP_STATE_FILES]
    line = " & ".join([*delete_commands, *list_commands, "exit 0"])
    printed = session.retry_if_lost(lambda: session.run(line, changes=True)).stdout.split("\n")
    if undeleted := [name.strip() for name in printed if name.strip()]:
        session.progress(
            "continuing, although these state files from an earlier installation cannot be deleted: "
            f"{', '.join(undeleted)}"
        )


@dataclass
class ServiceSnapshot:
    """Services as they were saved. Without a state file, nothing is done and nothing is missing."""

    session: Session

    @cached_property
    def state_file(self) -> SavedServices | None:
        """Service -> ``start_type`` and ``state``, or None without a state file. Raises Unreadable."""
        return _read_state_file(self.session)

    @property
    def has_only_retries(self) -> bool:
        """True if the state file contains only services that did not start when the server returned to service."""
        return all(RETURNED_TO_SERVICE in entry for entry in (self.state_file or {}).values())

    def entries_to_retry(self, names: Collection[str]) -> SavedServices | None:
        """Return the state file with these services alone. They did not start, and a later run retries them.

        The server is back in service, so a service that is disabled from now on is disabled on purpose.
        """
        saved = {name: entry for name, entry in (self.state_file or {}).items() if is_among(name, names)}
        if not saved:
            return None
        still_disabled = _disabled_since(self.session.services(list(saved)), saved)
        return {
            name: entry if name in still_disabled else {**entry, RETURNED_TO_SERVICE: True}
            for name, entry in saved.items()
        }

    def enable(self) -> dict[str, Service]:
        """Restore the start types of services that were disabled since. Return all services in their current state."""
        if self.state_file is None:
            return {}

        enable_wmi(self.session, self.state_file)
        services = self.session.all_services()
        if _disabled_since(services, self.state_file) and wait_before_return(self.session):
            enable_wmi(self.session, self.state_file)
            services = self.session.all_services()

        disabled = _disabled_since(services, self.state_file)
        disabled_after_return = [name for name in disabled if RETURNED_TO_SERVICE in self.state_file[name]]
        if disabled_after_return and not is_left_by_installer(services):
            self._forget_disabled(disabled_after_return)
            disabled = [name for name in disabled if name not in disabled_after_return]

        requests = [("config", quote(name), "start=", _sc_start_type(self.state_file[name])) for name in disabled]
        _run_sc(self.session, requests)
        if disabled:
            subject = "service was" if len(disabled) == 1 else "services were"
            start_types = "its start type" if len(disabled) == 1 else "their start types"
            self.session.progress(
                f"{len(disabled)} {subject} left disabled by an installer, and had {start_types} restored"
            )
        return services

    def _forget_disabled(self, names: Sequence[str]) -> None:
        """Forget services that an administrator has disabled since the server returned to service."""
        verb = "was" if len(names) == 1 else "were"
        self.session.progress(f"{', '.join(names)} {verb} disabled after the last update, and will not be started")
        self.state_file = {name: entry for name, entry in (self.state_file or {}).items() if name not in names}
        if not self.session.read_only:
            write_entries(self.session, {SERVICES: self.state_file})

    def start(self) -> bool:
        """Restore start types, and start the services that ran before. Return whether there was anything to start.

        It returns when each of them runs or has stopped again, and does not wait for those that take longer to start.
        """
        session = self.session
        names = self.no_longer_running(self.enable())
        # Windows starts the services in ``ON_DEMAND_SERVICES`` itself when they are needed.
        if all(is_among(name, ON_DEMAND_SERVICES) for name in names):
            return False
        label = ", ".join(names) if len(names) <= _MAX_NAMED_SERVICES else f"{len(names)} services"
        session.progress(f"starting {label}")
        _start(session, names)
        requested_at = session.clock.now()

        def have_settled() -> bool | None:
            services = ByName(session.all_services())
            states = {services[name].state for name in names if name in services}
            just_requested = session.clock.now() - requested_at <= session.poll_interval
            # A service that fails to start is "stopped" again, as is one that has not begun to start.
            may_not_have_begun = just_requested and "stopped" in states
            is_pending = "start_pending" in states or "stop_pending" in states
            return None if is_pending or may_not_have_begun else True

        try:
            session.wait(have_settled, what="the Exchange services to start", timeout=_START_SECONDS, expect_soon=True)
        except WaitTimeout:
            session.progress("continuing, although not all of them are running yet")
        return True

    def wait(self, timeout: float, only: Collection[str] | None = None) -> list[str]:
        """Wait until everything runs that ran before, and start again what has stopped. Return what does not run.

        ``only``: the services that count.
        """
        session = self.session
        stopped = self.stopped_services(only)
        requested_at = session.clock.now()
        all_running_since: float | None = None

        def all_keep_running() -> bool | None:
            nonlocal requested_at, all_running_since
            stopped[:] = self.stopped_services(only)
            now = session.clock.now()
            if stopped:
                all_running_since = None
                if now - requested_at >= _RESTART_SECONDS:
                    _start(session, stopped)
                    requested_at = session.clock.now()
                return None
            # A service that crashes again and again also runs for moments.
            if all_running_since is None:
                all_running_since = now
            return True if now - all_running_since >= session.poll_interval else None

        if stopped:
            with suppress(WaitTimeout):
                session.wait(all_keep_running, what=f"{', '.join(stopped)} to start", timeout=timeout, expect_soon=True)
        return stopped

    def stopped_services(self, only: Collection[str] | None = None) -> list[str]:
        """Return the services for which ``wait`` would wait now."""
        stopped = self.no_longer_running(self.session.all_services()) if self.state_file else []
        # These run beside Exchange, or start on demand.
        not_waited_for = NOT_WAITED_FOR | ON_DEMAND_SERVICES
        waited_for = [name for name in stopped if not is_among(name, not_waited_for)]
        return [name for name in waited_for if only is None or is_among(name, only)]

    def report_manual(self, server: str, stopped: Sequence[str], deferred: DeferredErrors) -> list[str]:
        """Add a warning for the manual ones of these services that mail does not need, and return the others."""
        manual = [name for name, saved in (self.state_file or {}).items() if saved["start_type"] == "manual"]
        optional = [
            name for name in stopped if name in manual and not is_among(name, [*MAIL_SERVICES, CLUSTER_SERVICE])
        ]
        deferred.warnings += [
            f"{server}: {name} ran before, but is not running now; {start_services_advice(server, [name])}"
            for name in optional
        ]
        return [name for name in stopped if name not in optional]

    def no_longer_running(self, services: Mapping[str, Service]) -> list[str]:
        """Return the services that ran when the state file was written, and do not run now."""
        services = ByName(services)
        ran_before = [name for name, saved in (self.state_file or {}).items() if saved["state"] in ACTIVE_STATES]
        return [name for name in ran_before if name in services and services[name].state not in STARTED_STATES]


def _start(session: Session, names: Sequence[str]) -> None:
    """Start all services at once. Windows starts each as soon as those on which it depends run."""
    if names:
        wait_before_return(session)
    _run_sc(session, (("start", quote(name)) for name in names))


def _run_sc(session: Session, requests: Iterable[Sequence[str]]) -> None:
    """Send several requests to sc.exe in few lines. Only the services show their result."""
    commands = [command("sc", *request) for request in requests]
    batches: list[list[str]] = []
    for sc_command in commands:
        if batches and len(" & ".join([*batches[-1], sc_command])) <= LINE_LIMIT:
            batches[-1].append(sc_command)
        else:
            batches.append([sc_command])
    for batch in batches:
        session.retry_if_lost(partial(session.run, " & ".join(batch), changes=True))


def _sc_start_type(entry: SavedService) -> str:
    """Return a start type as sc.exe calls it [V]."""
    return WORDS[saved_start_type(entry)]


def _read_state_file(session: Session) -> SavedServices | None:
    if has_legacy_file(session, FORMAT_1_FILES[SERVICES]) and not session.read_only:
        # Only WMI reports who wrote the state file, and WMI may be among the services to restore.
        enable_wmi(session, {})
    entries = read_record(session)
    state_file = entries.get(SERVICES)
    if state_file is None:
        return None
    if not _is_complete(state_file):
        raise invalid_entry(session, SERVICES, "restore the services manually")
    stopped_by_run = entries.get(OTHER_SERVICES, {})
    # Services that the run itself has stopped for the installer stay stopped until that state file is processed.
    return {name: entry for name, entry in state_file.items() if not is_among(name, stopped_by_run)}


def _is_complete(entries: Mapping[str, ServiceEntry | None]) -> TypeGuard[SavedServices]:
    return all(entry and entry.get("start_type") in START_TYPES and "state" in entry for entry in entries.values())


def _disabled_since(services: Mapping[str, Service], saved: SavedServices) -> list[str]:
    """Return the services that are disabled now, and were not when they were saved."""
    services = ByName(services)
    enabled_before = [name for name, entry in saved.items() if name in services and entry["start_type"] != "disabled"]
    return [name for name in enabled_before if services[name].start_type == "disabled"]


def enable_wmi(session: Session, state_file: Mapping[str, SavedService]) -> None:
    """Start WMI, which reports the services, as an installer may have disabled it. ``state_file``: previous states."""
    service = session.services([WMI]).get(WMI)
    if service is None or service.state in ACTIVE_STATES:
        return
    wait_before_return(session)
    if service.start_type == "disabled":
        saved = ByName(state_file).get(WMI)
        session.set_start_type(WMI, saved_start_type(saved) if saved else "auto")
    session.start_service(WMI, TIMEOUT)
