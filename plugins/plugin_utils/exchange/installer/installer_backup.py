# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backup of what an update's installer replaces or stops, and its restore after a failure.

The kind of update determines what it needs (``updates/kinds.py``).
"""

from collections.abc import Mapping, Sequence
from contextlib import suppress

from ...formats.host import Exchange
from ...hosts.errors import CommandFailed, Refused, WaitTimeout
from ...hosts.models import Service
from ...hosts.session import Session
from ..catalogue.modern_exchange import TOOLS
from ..maintenance import configuration_backup, service_snapshot
from ..maintenance.incomplete_recovery import IncompleteRecovery
from ..state_files.server_record import SERVICES, UNRECOVERED, commands_to_prefetch, read_entry, write_entries
from . import directory_preparation
from .installer import Installer

_SERVICE_FOR_SETUP_TO_STOP = "MSExchangeDiagnostics"
"""A service that setup stops on servers of every role [V, diecknet.de, 2022-06-23], and that serves no users."""


def back_up_configuration(session: Session, installer: Installer, exchange: Exchange) -> None:
    """Copy the configuration files that a setup replaces. With only the management tools there are none.

    ``exchange``: as ``read_exchange``.
    """
    if installer.kind.replaces_configuration and exchange["role"] != TOOLS:
        configuration_backup.back_up_files(session, installer.key, str(exchange["build"]))


def save_services(session: Session, installer: Installer) -> None:
    """Save a snapshot of the services before a job, unless there is one, and prepare them for its installer."""
    if not installer.kind.stops_services:
        return
    snapshot = service_snapshot.ServiceSnapshot(session)
    if snapshot.has_only_retries:
        write_entries(session, {SERVICES: service_snapshot.take_snapshot(session)})
    prepare_services(session, installer, snapshot)


def prepare_services(
    session: Session, installer: Installer, snapshot: service_snapshot.ServiceSnapshot | None = None
) -> None:
    """Undo what a failed installer has done to the services, because the next one needs them."""
    if not installer.kind.stops_services:
        return
    snapshot = snapshot or service_snapshot.ServiceSnapshot(session)
    services = {} if snapshot.has_only_retries else snapshot.enable()
    if installer.kind.result_source == "setup":
        _start_one_service(session, services)
        service_snapshot.delete_setup_state_files(session)


def _start_one_service(session: Session, services: Mapping[str, Service]) -> None:
    """Start a service of Exchange, as setup fails if it has none to stop (``service_notes`` in setup_troubles.yml).

    That cannot succeed if the failed setup has removed its program, which is no reason not to run setup again.
    """
    if _SERVICE_FOR_SETUP_TO_STOP in services and services[_SERVICE_FOR_SETUP_TO_STOP].state == "stopped":
        with suppress(CommandFailed, Refused, WaitTimeout):
            session.start_service(_SERVICE_FOR_SETUP_TO_STOP, service_snapshot.TIMEOUT)


def prefetch(
    session: Session, installer: Installer, *, services: Sequence[str] = (), lines: Sequence[str] = ()
) -> None:
    """Prefetch the snapshot of the services together with what is read next, because users are waiting.

    ``services``: names of services; ``lines``: command lines.
    """
    if installer.kind.stops_services:
        session.ask_ahead(
            [*commands_to_prefetch(session, SERVICES), *lines], services=[service_snapshot.WMI, *services]
        )


def enable_services(session: Session, installer: Installer) -> None:
    """Enable services that a failed installer may have left disabled, even those by which all others are read."""
    if installer.kind.stops_services:
        service_snapshot.ServiceSnapshot(session).enable()


def start_services(session: Session, installer: Installer) -> None:
    """Start what the installer has stopped, if the update has failed and the server continues with the old version."""
    if installer.kind.stops_services:
        service_snapshot.ServiceSnapshot(session).start()


def forget(session: Session, installer: Installer) -> None:
    """Restore the services from their snapshot a last time, and delete the state files, after the server's update.

    The snapshot stays while a service has not recovered, because the next run starts it from there.
    """
    if installer.kind.prepares_directory:
        # Left by a run that was interrupted when its directory was already prepared.
        directory_preparation.clear(session)
    if installer.kind.stops_services:
        service_snapshot.ServiceSnapshot(session).start()
        if not IncompleteRecovery.read(read_entry(session, UNRECOVERED)).services:
            write_entries(session, {SERVICES: None})
