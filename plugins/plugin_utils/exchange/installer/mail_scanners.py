# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mail scanners that run until Setup begins, because mail flows while an operator is awaited. Up to Exchange 2003."""

from functools import partial

from ...formats.states import ACTIVE_STATES, StartType
from ...hosts.errors import Refused
from ...hosts.session import Session
from ...updates.service_table import STORE
from ..maintenance import interfering_services
from ..state_files.attempts import Attempt
from . import installer_processes
from .installer import Installer
from .preparations import Preparation, has_started

_STOP_SECONDS = 600.0


class MailScanners:
    """The services that ``interfering_services`` has only saved, and that nobody has disabled since."""

    def __init__(self, session: Session, installer: Installer) -> None:
        """Read the state file, and these services."""
        self._session = session
        self._installer = installer
        saved = (interfering_services.read_state_file(session) if session.is_legacy else None) or {}
        names = sorted((name for name in saved if saved[name].get("until_setup")), key=lambda key: saved[key]["order"])
        services = session.services(names) if names else {}
        self._to_stop = {
            name: service
            for name, service in services.items()
            if service.start_type != "disabled" or service.state in ACTIVE_STATES
        }
        self._at_prompt = self._to_stop
        self._store_has_run = False
        self._has_restarted = False

    @property
    def start_types(self) -> dict[str, StartType]:
        """The scanners for the prompt, with their start types."""
        return {name: service.start_type or "auto" for name, service in self._to_stop.items()}

    def stop(self) -> None:
        """Disable and stop the scanners."""
        interfering_services.stop_saved(self._session, self._to_stop, _STOP_SECONDS)
        self._to_stop = {}

    def poll(self, *, setup_may_run: bool) -> None:
        """Stop the scanners if the operator has begun."""
        if not self._to_stop:
            return
        setup_runs = setup_may_run and installer_processes.running_programs(self._session, self._installer)
        if setup_runs or self._has_store_stopped():
            self.stop()

    def follow_restart(self) -> None:
        """Take note of a restart, after which the store is stopped until its turn to start has come."""
        self._has_restarted = True
        self._store_has_run = False

    def preparations(self) -> list[Preparation]:
        """Return the running scanners. A shutdown stops the store, too, so ``poll`` may disable them at a restart."""
        if not self._at_prompt:
            return []
        has_store_started = partial(has_started, self._session, STORE)
        return [Preparation("keep the mail scanner running", has_store_started, self._start_again)]

    def _start_again(self) -> None:
        session = self._session
        store = session.services([STORE]).get(STORE)
        if store is not None and store.state == "stopped" and store.start_type == "auto":
            # A scanner that depends on the store would start it, although the operator may have stopped it for Setup.
            raise Refused("the store is stopped")

        # One that has refused to stop is no longer in the state file, so nothing would enable it after Setup.
        saved = interfering_services.read_state_file(session) or {}
        self._to_stop = {name: service for name, service in self._at_prompt.items() if name in saved}
        interfering_services.start_saved(session, {name: saved[name] for name in self._to_stop}, _STOP_SECONDS)

    def _has_store_stopped(self) -> bool:
        store = self._session.services([STORE]).get(STORE)
        if store is None:
            return False
        if store.state != "stopped":
            self._store_has_run = True
            return False
        # A front-end may pass mail without a store.
        return self._store_has_run or (store.start_type == "auto" and not self._has_restarted)


def stopped_by_prompt(session: Session, attempt: Attempt, *, setup_runs: bool) -> interfering_services.SavedServices:
    """Return the scanners to start after an open attempt. Its operator may have come after the rescue."""
    services = session.services(list(attempt.scanners)) if attempt.scanners else {}
    return {
        name: {"start_type": service.start_type, "state": "running", "order": order, "until_setup": True}
        for order, (name, service) in enumerate(services.items())
        # Another start type is the site's choice.
        if service.start_type == attempt.scanners.get(name) and (setup_runs or service.state not in ACTIVE_STATES)
    }
