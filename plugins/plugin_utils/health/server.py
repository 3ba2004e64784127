# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the health of a server, in all aspects that an administrator checks before updating the next one."""

from collections import Counter
from collections.abc import Callable, Collection, Iterable
from dataclasses import dataclass, field, replace
from functools import partial

from ..cmdlets import values
from ..cmdlets.shell import ExchangeShell
from ..exchange.maintenance import dags, standalone_databases
from ..exchange.maintenance.components import Components
from ..exchange.maintenance.switchovers import copy_not_ready_reason, suspended_copy_message
from ..exchange.servers import certificates, event_errors, health_pages
from ..exchange.servers.organization import read_health_sets
from ..formats.components import ACTIVE, MAINTENANCE_REQUESTER
from ..formats.health import (
    COMPONENTS,
    COPIES,
    DATABASES,
    EDITION,
    EVENTS,
    HEALTH,
    SERVICES,
    WEB,
    Aspect,
    HealthReading,
)
from ..hosts.errors import LOGON_REFUSED, HostError, Unreachable, Unreadable
from ..hosts.session import Session
from ..updates.product_key import is_trial
from ..updates.service_rules import ServerServices
from ..updates.service_table import MAIL_SERVICES, Trait, services_with
from ..wording.names import is_among
from ..wording.servers import short
from . import services
from .comparison import Difference, compare
from .record import HealthRecord
from .stores import Stores

_READ_BY_CMDLETS = (DATABASES, COPIES, COMPONENTS, EDITION, HEALTH)
_OPTIONAL_COMPONENTS = {"ImapProxy": "MSExchangeImap4", "PopProxy": "MSExchangePop3"}
"""Components that count only if the site runs their service, which does not start by default [V]."""


@dataclass
class Server:
    """A server whose health is read. ``shell``: None if it has no cmdlets; ``name``: as Exchange knows it.

    ``address`` and ``port``: where clients reach it over the web, or port 0 for no check.
    """

    session: Session
    shell: ExchangeShell | None
    name: str
    address: str = ""
    port: int = 0
    front_end: bool = False
    """True for a front-end of Exchange 2000 or 2003."""
    has_licence_key: bool = False
    """True if the site has given a product key for the server. Only then its edition is read."""
    stores: Stores = field(default_factory=Stores)
    """Up to Exchange 2003."""
    started_updates: Collection[str] = ()
    """Those whose installer the run has found started. A run may have been killed before it could save that."""
    record: HealthRecord = field(default_factory=HealthRecord)
    """What its readings are compared with."""
    errors_since: float = 0
    booted: float | None = None
    """From when errors in the logs count, and the start of Windows, whose errors count as well."""

    unknown: dict[str, str] = field(default_factory=dict)
    """Aspect -> why its last reading has failed."""
    refused_logons: Counter[str] = field(default_factory=Counter)
    """Aspect -> how often its logon was refused."""
    certificate: certificates.Certificate | None = None
    """The one that clients got at the last reading."""
    services: ServerServices | None = None
    """Their last reading."""
    _refusal: Unreachable | None = None
    """The refused logon of the cmdlets. It stands for all of their aspects, so a reading tries the password once."""

    def read(self, aspects: Collection[str]) -> HealthReading:
        """Read these aspects. One that cannot be read is unknown, and no error."""
        readers: dict[str, Callable[[], Aspect]] = {
            EVENTS: partial(event_errors.read, self.session, self.errors_since, self.booted)
        }
        if self.record.before.found.get(SERVICES):
            readers[SERVICES] = lambda: services.find_problems(self.record, self.read_services())
        if (shell := self.shell) is not None:
            readers |= {
                DATABASES: partial(standalone_databases.mount_problems, shell, self.name),
                COPIES: partial(self._copies, shell),
                COMPONENTS: partial(self._components, shell),
                HEALTH: partial(read_health_sets, shell, self.name),
            }
            if self.has_licence_key:
                readers[EDITION] = partial(self._edition, shell)
        elif DATABASES in aspects and self.session.is_legacy:
            readers[DATABASES] = partial(self.stores.read, self.session, self.record, self.errors_since)
        if self.port:
            readers[WEB] = self._web
        self._refusal = None
        return {aspect: self._read_or_none(aspect, readers[aspect]) for aspect in aspects if aspect in readers}

    def compare(self, reading: HealthReading) -> Difference:
        """Compare a reading with the record, and with what the event log has added about the past of the stores."""
        found = dict(self.record.before.found)
        if self.stores.past:
            found[DATABASES] = (found.get(DATABASES) or {}) | self.stores.past
        # Up to Exchange 2003, a reading has only the services that mail needs.
        names = reading.get(SERVICES) or ()
        spare = [name for name in names if not (self.session.is_legacy or is_among(name, MAIL_SERVICES))]
        return compare(replace(self.record, before=replace(self.record.before, found=found)), reading, spare)

    def unread(self, aspects: Collection[str]) -> dict[str, str]:
        """Return aspect -> why, for those of these that could be read before the update, and cannot be read now."""
        before = self.record.before.found
        return {name: why for name, why in self.unknown.items() if name in aspects and before.get(name) is not None}

    def read_services(self, others: Iterable[str] = ()) -> ServerServices:
        """Return the services of Exchange, those that are due, and ``others``. Raises HostError."""
        self.services = services.read(self.session, [*self.record.services_due, *others], front_end=self.front_end)
        return self.services

    @property
    def optional_services(self) -> list[str]:
        """The services that the site may turn off."""
        if self.services is None or self.services.modern:
            return list(services_with(Trait.OPTIONAL))
        return self.services.optional()

    def _read_or_none(self, aspect: str, read: Callable[[], Aspect]) -> Aspect | None:
        self.unknown.pop(aspect, None)
        try:
            if self._refusal and aspect in _READ_BY_CMDLETS:
                raise self._refusal
            return read()
        except HostError as error:
            self.unknown[aspect] = error.message
            if isinstance(error, Unreachable) and error.why == LOGON_REFUSED:
                self.refused_logons[aspect] += 1
                if aspect in _READ_BY_CMDLETS:
                    self._refusal = error
            return None

    def _web(self) -> Aspect:
        """Return the pages. Silence is a problem where they have responded before, and else a closed port."""
        check = health_pages.check_web_access if self.front_end else health_pages.check_pages
        pages = check(self.address, self.port)
        if self.record.before.found.get(WEB) is None and health_pages.are_silent(pages):
            raise Unreadable(f"{self.address} does not respond on port {self.port}")
        if not self.front_end:
            self.certificate = certificates.decode(health_pages.certificate(self.address, self.port) or b"")
        return pages

    def _edition(self, shell: ExchangeShell) -> Aspect:
        edition = shell.one("Get-ExchangeServer", Identity=self.name).value("Edition")
        return {"Exchange": edition if is_trial(edition) else ""}

    def _copies(self, shell: ExchangeShell) -> Aspect:
        # For an active copy, the mount state of its database counts. Copies suspended on purpose wait for their
        # administrator.
        rows = {row["DatabaseName"]: row for row in dags.copies(shell, server=self.name) if not row["ActiveCopy"]}
        lagged = self._lagged_databases(shell) if any(map(copy_not_ready_reason, rows.values())) else set()
        # An incomplete content index from before does not excuse a copy that has failed since.
        problems = {}
        for name, row in rows.items():
            reason = copy_not_ready_reason(row, lagged=is_among(name, lagged), indexed=False)
            problems[name] = reason if reason and not suspended_copy_message(row) else ""
        return problems

    def _components(self, shell: ExchangeShell) -> Aspect:
        """Return the components that are offline -> their requesters. Maintenance mode is checked elsewhere."""
        components = {}
        for name, requests in Components(self.session, shell, self.name).read().items():
            requesters = {requester for requester, state in requests.items() if state != ACTIVE}
            components[name] = ", ".join(sorted(requesters - {MAINTENANCE_REQUESTER}))
        optional = {name: service for name, service in _OPTIONAL_COMPONENTS.items() if components.get(name)}
        services = self.session.services([*optional.values()]) if optional else {}
        used = {
            name for name, service in services.items() if service.state == "running" or service.start_type == "auto"
        }
        unused = {name for name, service in optional.items() if service not in used}
        return {name: requesters for name, requesters in components.items() if requesters and name not in unused}

    def _lagged_databases(self, shell: ExchangeShell) -> set[str]:
        """Return the databases whose copy on the server replays its logs later on purpose."""
        computer = short(self.name)
        return {
            database["Name"]
            for database in shell.read("Get-MailboxDatabase", Server=self.name)
            for member, lag in values.pairs(database.value("ReplayLagTimes")).items()
            if short(member) == computer and values.seconds(lag)
        }
