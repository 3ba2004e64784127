# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Functions with which several actions read a host. Nothing is changed."""

from collections.abc import Iterable, Mapping, Sequence
from functools import partial
from typing import Any, TypedDict

from ..exchange.catalogue.modern_exchange import describe_version
from ..exchange.installer import install, package, unfinished_setups
from ..exchange.installer.outcome import shows_exchange_part
from ..exchange.maintenance import interfering_services
from ..exchange.servers.exchange_info import read_version_facts
from ..exchange.state_files import backups_due
from ..formats.host import BackupDue, Connector, Exchange, Installation, Interfering, StagedPackage
from ..formats.results import FollowUp
from ..formats.state_files import SavedOwners
from ..formats.update import Update
from ..gates.interfering import is_mail_scanner, is_never_stopped
from ..gates.interfering import services_to_stop as select_interfering
from ..hosts.models import Event, Service
from ..hosts.session import Session
from ..legacy_loader import legacy_for_host
from ..updates.kinds import kind_of
from ..updates.security import is_for_same_cu
from ..updates.versions import is_modern
from ..wording.follow_up_tasks import task_for
from . import backup_evidence

_EVENT_LIMIT = 3000
_EVENT_MARGIN_SECONDS = 600
"""Seconds by which events are requested earlier than needed. Their own times decide which of them count."""


class UpdateProgress(TypedDict):
    """The parts of ``HostFacts`` that show how far updates have come."""

    packages: dict[str, StagedPackage]
    installations: dict[str, Installation]
    note: SavedOwners | None
    """The state file of a cluster of Exchange 2003 or earlier, with the original owners."""


def describe_exchange(exchange: Exchange) -> str:
    """Return the version of Exchange as a sentence."""
    if not exchange["installed"]:
        return "Exchange is not installed."
    if is_modern(exchange):
        return f"{describe_version(exchange)}."
    service_pack = f"service pack {exchange['service_pack']}" if exchange["service_pack"] else "no service pack"
    return f"Exchange {exchange['product']} with {service_pack}, build {exchange['build']}."


def version_notices(session: Session, exchange: Exchange) -> list[str]:
    """Return a notice for the operator if the host does not report the version of its information store."""
    if not exchange["installed"] or exchange["store_version"] or is_modern(exchange):
        return []
    return [
        f"{session.host} does not report the file version of store.exe; only registry and directory show its level."
    ]


def read_updates(
    session: Session,
    exchange: Exchange,
    updates: Mapping[str, Update],
    source: str | None,
    *,
    installed: bool = False,
    catalogue: Mapping[str, Update] | None = None,
) -> UpdateProgress:
    """Return the progress of these updates on the host.

    ``installed``: the updates should be installed by now, so their packages are not read, which would take time for
    hashes.

    Adds to ``exchange`` what ``unfinished_setups`` finds among these updates and those of ``catalogue``.
    """
    updates = {key: update for key, update in updates.items() if may_concern(update, exchange, updates.values())}
    packages = {
        key: package.observe(session, update, source, session.run_path(key), for_facts=True)
        for key, update in updates.items()
        if not installed and kind_of(update).has_package
    }
    installations = {key: install.observe(session, update, exchange) for key, update in updates.items()}

    legacy = legacy_for_host(session)
    state_file = legacy.read_owners(session) if legacy else None

    unfinished_setups.add_to(session, exchange, {**(catalogue or {}), **updates}, installations)
    return {"packages": packages, "installations": installations, "note": state_file}


def may_concern(update: Update, exchange: Exchange, updates: Iterable[Update]) -> bool:
    """Return whether an update may be for a host, now or after one of the cumulative updates.

    Of the packages of one release, at most one is for it.
    """
    if not kind_of(update).has_package:
        return is_modern(exchange)
    builds_of_cumulative_updates = [
        other["result"]["build"] for other in updates if kind_of(other).is_cumulative_update
    ]
    builds = [exchange["build"], *builds_of_cumulative_updates]
    return not kind_of(update).is_security_update or any(is_for_same_cu(update, build) for build in builds)


def find_interfering(extra: Sequence[str], keep: Sequence[str]) -> interfering_services.Find:
    """Return the function that selects the interfering services from all services."""
    return partial(select_interfering, extra=extra, keep=keep)


def read_interfering(
    session: Session,
    extra: Sequence[str],
    keep: Sequence[str],
    services: Mapping[str, Service] | None = None,
    installations: Iterable[Installation] = (),
) -> Interfering:
    """Return the interfering services that run, and their state file. ``services``: all services, if just read.

    The scanners that the prompts of ``installations`` have stopped count as saved, which they are when the run starts.
    """
    interfering = interfering_services.observe(session, find_interfering(extra, keep), is_never_stopped, services)
    has_state_file = bool(interfering["note"])
    for installation in installations:
        if stopped := installation.get("scanners"):
            interfering["note"] = {**stopped, **(interfering["note"] or {})}
            if installation.get("attempt") == "waiting" and not has_state_file:
                interfering["is_of_unanswered_call"] = True
    if scanners := sorted(filter(is_mail_scanner, {*interfering["running"], *(interfering["note"] or ())})):
        interfering["mail_scanners"] = scanners
    return interfering


def describe_skipped_connector(host: str, connector: Connector, catalogue: Mapping[str, Update]) -> FollowUp:
    """Return what remains to be done if Active Directory Connector is not upgraded."""
    title = catalogue[connector["update"]]["title"] if connector["update"] else "the service pack"
    text = (
        f"Active Directory Connector {connector['version'] or '(unknown version)'} was left as it is; "
        f"{title} includes a newer one, with its own setup in its folder ADC\\I386."
    )
    return task_for(host, text, "connector")


def read_backup_due(
    session: Session, catalogue: Mapping[str, Update], elsewhere: Iterable[Mapping[str, float]] = ()
) -> BackupDue | None:
    """Return the state of the backup that is due since a service pack, or None if nothing is saved."""

    def is_installed(key: str) -> bool:
        # An update that is missing in the catalogue cannot be checked. An unnecessary backup does less harm.
        return key not in catalogue or shows_exchange_part(catalogue[key], read_version_facts(session))

    return backups_due.observe(session, is_installed, newest_backups, partial(engine_events, session), elsewhere)


def newest_backups(events: Sequence[Event], now: float) -> dict[str, dict[str, Any]]:
    """Return the newest valid full backup of each database: path in lower case -> ``file`` and ``time``."""
    backups = backup_evidence.database_backups(events, now)["databases"]
    return {
        key: {"file": backup["file"], "time": now - backup["age"] * 3600}
        for key, backup in backups.items()
        if not backup["spoiled"]
    }


def engine_events(session: Session, since: float) -> list[Event]:
    """Return the engine's events since a moment of the host's own clock, which also dates them."""
    return session.events(
        "Application",
        source=backup_evidence.ENGINE_SOURCES,
        ids=backup_evidence.ENGINE_IDS,
        since=since - _EVENT_MARGIN_SECONDS,
        limit=_EVENT_LIMIT,
    )
