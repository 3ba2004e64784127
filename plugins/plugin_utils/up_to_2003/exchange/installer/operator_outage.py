# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The beginning of the outage of a server outside a cluster, where Exchange runs until an operator starts Setup."""

from collections.abc import Sequence
from typing import Any

from ....exchange.installer.install import InstallOutcome, install
from ....formats.action_results import StopTime
from ....formats.host import CLUSTER_SERVICE
from ....formats.update import Update
from ....hosts.errors import HostError
from ....hosts.session import Session
from ....updates.procedures import procedure_for
from ....updates.service_table import MAIL_SERVICES_IN_5_5, MAIL_SERVICES_IN_2000_AND_2003, WEB_SERVICE


class ServiceWatch:
    """Reads the services that users need, until one of them has stopped. After a restart, it reads them again."""

    def __init__(self, session: Session, update: Update) -> None:
        self._session = session
        self._names: Sequence[str] = MAIL_SERVICES_IN_5_5
        if procedure_for(update).uses_active_directory:
            self._names = (*MAIL_SERVICES_IN_2000_AND_2003, WEB_SERVICE)
        self.is_before_outage = False
        self._needed: set[str] = set()
        self._last_seen_running: float | None = None
        self._has_ended = False
        self._is_restarting = False
        self._restart_outages: list[dict[str, float]] = []

    def poll(self) -> None:
        """Read the services once."""
        self.is_before_outage = self._are_running()

    def follow_restart(self) -> None:
        """Read the services again, to find the end of the restart's outage."""
        if self._last_seen_running is not None:
            self._has_ended = False
            self._is_restarting = True

    def stop_time(self, *, is_installed: bool) -> StopTime:
        """Return when the outage began, which may be a reading too early. It is empty if that is unknown."""
        if self._last_seen_running is None:
            return {}
        still_runs = not is_installed and self._are_running()
        stop_time = StopTime(stopped_at=None if still_runs else self._last_seen_running)
        if self._restart_outages:
            stop_time["restart_outages"] = self._restart_outages
        return stop_time

    def _are_running(self) -> bool:
        if self._has_ended:
            return False
        try:
            services = dict(self._session.services([*self._names, CLUSTER_SERVICE]))
        except HostError:
            # A figure of the record is no reason to fail.
            return False
        cluster_service = services.pop(CLUSTER_SERVICE, None)
        is_node = cluster_service is not None and cluster_service.start_type != "disabled"
        running = {name for name, service in services.items() if service.state == "running"}
        self._needed |= running | {name for name, service in services.items() if service.start_type == "auto"}
        if is_node or not running or running != self._needed:
            self._has_ended = not self._is_restarting
            return False

        now = self._session.clock.now()
        if self._is_restarting and self._last_seen_running is not None:
            self._restart_outages.append({"from": self._last_seen_running, "to": now})
            self._is_restarting = False
        self._last_seen_running = now
        return True


def install_by_operator(session: Session, update: Update, **options: Any) -> InstallOutcome:
    """Run ``install.install``. The result, and the details of an error, also say when Exchange stopped."""
    watch = ServiceWatch(session, update)
    try:
        result = install(session, update, watch=watch, **options)
    except HostError as error:
        error.details.update(watch.stop_time(is_installed=False))
        raise
    return {**result, "stop_time": watch.stop_time(is_installed=result["success"])}
