# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health record of a server: what was read before its update, and how it has fared since. Pure."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import UTC, datetime
from enum import StrEnum, auto

from ..formats.health import EDITION, EVENTS, SERVICES, WEB, Aspect, HealthReading
from ..formats.mail_tests import MailBaseline, join_baselines
from ..formats.state_files import CustomResult, DueCheck
from ..formats.states import StartType
from ..formats.stored import is_time
from ..updates.catalogue_age import is_same_patch_month


class Phase(StrEnum):
    """How far the update of a server has come."""

    BEFORE_UPDATE = auto()
    """The baseline is read, and no installer has started. Only ``HealthRecord.upcoming`` has this phase."""
    INSTALLING = auto()
    """An installer has started, and no run has checked the server since."""
    RESCUED = auto()
    """The same, but the update has failed, and a run has returned the server to service. A new attempt reads again."""
    CHECKED = auto()
    """The first check is made, and it has failed, or other checks are due."""
    PASSED = auto()
    """The server has passed them all. It gets later checks until the whole change is done."""
    PILOT = auto()
    """A run with a limit is done. The server gets later checks only beside one that the limit has left out."""
    DONE = auto()
    """The change is over, or there was none. Only what has failed is still checked."""


@dataclass(frozen=True)
class Baseline:
    """What was read before the update. Only the next update replaces it."""

    at: float | None = None
    """When, in epoch seconds by the server's clock."""
    found: HealthReading = field(default_factory=dict)
    booted: float | None = None
    """When Windows had been started."""
    ran: Mapping[str, StartType] = field(default_factory=dict)
    """The services that ran -> their start types."""
    to_start: Sequence[str] = ()
    """Those of them that Windows may not start by itself after a restart."""
    certificate: str | None = None
    """The thumbprint of the certificate that clients saw."""
    mail: MailBaseline = field(default_factory=dict)
    """How far test messages came."""
    closed: Sequence[str] | None = None
    """The servers that did not accept the test address, if no more is known of their mail."""
    not_at_startup: Sequence[str] = ()
    """The stores of Exchange 2000 or 2003 that were mounted, although they are set not to mount at start-up."""
    unlisted: Sequence[str] = ()
    """Those that were mounted, although the directory did not list them. The account may lack a right there."""
    keeps_stores: bool = False
    """True if the update leaves those stores mounted, unless it restarts Windows."""
    may_move_back: bool | None = None
    """Only on a node of these versions: whether a virtual server can still run on the node that it comes from."""
    left_offline: Sequence[str] = ()
    """The groups of the virtual servers that had no mail, and that the update leaves so."""


@dataclass(frozen=True)
class MailFailure:
    """A mail test that has failed after an update, and has stopped the run."""

    at: float
    """When it failed first, in epoch seconds."""
    servers: Sequence[str]
    """The host, or its virtual servers."""
    updates: Sequence[str] = ()
    """The keys of the updates that the server had got. Empty if they are unknown."""
    before: MailBaseline = field(default_factory=dict)
    """What the test has demanded."""
    own_delivery: bool = False
    """True if a message has not arrived in a database that was active on this server."""


@dataclass(frozen=True)
class Block:
    """A DAG member that a run keeps databases off, because it could not serve them after its update."""

    databases: Sequence[str] = ()
    """Those that it has lost. They stay saved while it is unblocked for its test."""
    move_now: bool = False
    """True if its DatabaseCopyActivationDisabledAndMoveNow is the run's. It is saved before it is set."""
    policy: str | None = None
    """Its own activation policy, if a run has set that to Blocked instead."""

    @property
    def is_in_force(self) -> bool:
        """True if a run has made a setting that it has to undo."""
        return bool(self.move_now or self.policy)


@dataclass(frozen=True)
class HealthRecord:
    """All that runs know of the health of one server. The default is that of a server of which nothing is saved."""

    phase: Phase = Phase.DONE
    before: Baseline = Baseline()
    updates: Sequence[str] = ()
    """The keys of the updates that the server gets in this change."""
    reinstallable: bool = False
    """True if the last package of Exchange is a security update, and has been installed only once."""
    is_reinstalled: bool = False
    """True if the update is a second installation."""

    failed: Mapping[str, Aspect] = field(default_factory=dict)
    """Aspect -> thing -> its problem, for what was worse than ``before`` at its last check."""
    accepted: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Aspect -> the things whose problems hold no other server: older ones, and those that a run has passed."""
    older: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Aspect -> the things whose problems are left of an update from before the last Patch Tuesday."""
    mail_failure: MailFailure | None = None
    block: Block | None = None
    """These two last until the server passes, even beyond the next installer."""
    kept_out: str | None = None
    """If the server is kept out of its load balancer's pool: its boot stamp when that was decided."""

    due: Sequence[DueCheck] = ()
    """The checks that the server has yet to pass, besides that of its health."""
    custom_result: CustomResult | None = None
    """It counts until the next installer starts."""
    services_due: Mapping[str, StartType] = field(default_factory=dict)
    """The services that a run starts if they are stopped."""
    has_restored_services: bool = False
    """True once a run has restored what Setup has changed, so that another start type is the site's choice."""
    setup_failed: bool = False
    """Up to Exchange 2003, outside a cluster: the last Setup has failed, and the services wait for the next."""

    checked_at: float | None = None
    """When the first check was made, in epoch seconds."""
    build: str | None = None
    """That of Exchange 2013 or later at the first check. With another one, the server gets no later checks."""
    boot_time: str | None = None
    """The boot stamp of Windows when the services of ``before.to_start`` were last seen to."""
    left_out: Sequence[str] = ()
    """Of a pilot: the hosts that the limit has excluded."""

    upcoming: HealthRecord | None = None
    """The record of the next update. It replaces this one when an installer starts."""
    called: str | None = None
    """In that record: the update for which an operator was called, whose Setup may start while no run is watching."""

    def __bool__(self) -> bool:
        """Return whether there is anything to keep."""
        return self.phase is not Phase.DONE or bool(
            self.is_unsettled or self.mail_failure or self.block or self.upcoming
        )

    @property
    def awaits_check(self) -> bool:
        """True between the start of an installer and the first check."""
        return self.phase in (Phase.INSTALLING, Phase.RESCUED)

    @property
    def is_untouched(self) -> bool:
        """True if it awaits its check, has failed nothing, and no run has restored its services."""
        return self.awaits_check and not (self.has_restored_services or self.failed)

    @property
    def is_compared(self) -> bool:
        """True from the first check until the change is over, while later checks compare all of ``before``."""
        return self.phase in (Phase.CHECKED, Phase.PASSED, Phase.PILOT)

    @property
    def has_passed(self) -> bool:
        """True if the server has passed the checks that end its update, so that any further one is a later check."""
        return not (self.awaits_check or self.phase is Phase.CHECKED or self.due)

    @property
    def is_unsettled(self) -> bool:
        """True if a check of its health has failed, or any check is due."""
        return bool(self.awaits_check or self.failed or self.due or self.services_due)

    @property
    def mail_before(self) -> MailBaseline:
        """What has worked before an update whose mail test has yet to pass, or whose change is not done."""
        counts = "mail" in self.due or self.phase in (Phase.CHECKED, Phase.PASSED)
        return join_baselines(self.before.mail if counts else {}, self.mail_failure.before if self.mail_failure else {})

    def has_failed(self, aspect: str, thing: str) -> bool:
        """Return whether the last check has found a thing worse than before."""
        return thing in self.failed.get(aspect, ())

    def started(self) -> HealthRecord:
        """Return the record that counts once an installer has started."""
        if self.upcoming is None:
            return self
        lasting = replace(self.upcoming, mail_failure=self.mail_failure, block=self.block)
        return replace(lasting, phase=Phase.INSTALLING, called=None)

    def with_failures(self, worse: Mapping[str, Aspect], stops: Collection[str]) -> HealthRecord:
        """Return the record with what a check has found worse. Errors are left out, because they stay in the log."""
        failed = {aspect: things for aspect, things in worse.items() if aspect != EVENTS}
        if self.has_passed:
            # A later check is made only if it is set to stop, so the operator has withdrawn the failure of any other.
            failed = {aspect: things for aspect, things in failed.items() if aspect in (*stops, *self.accepted)}
        accepted = {aspect: list(things) for aspect, things in failed.items() if aspect not in stops}
        record = replace(self, failed={**self.failed, **failed}, accepted={**self.accepted, **accepted})
        if SERVICES in failed and not self.awaits_check:
            return replace(record, services_due=self.automatic_services)
        return record

    def after_check(
        self, reading: HealthReading, worse: Mapping[str, Aspect], stops: Collection[str], stopped: Collection[str]
    ) -> HealthRecord:
        """Return the record after a check of all that was unsettled. What could not be read has not recovered.

        ``stopped``: services that mail does not need. A manual one is reported once, and then left to the site.
        """
        # Without a port for the pages, or without a product key, the site has turned these two checks off.
        known = {WEB: {}, EDITION: {}, **reading}
        unread = {aspect: things for aspect, things in self.failed.items() if known.get(aspect) is None}
        record = replace(self, failed=unread).with_failures(worse, stops)
        retries = SERVICES in record.failed or any(name in self.automatic_services for name in stopped)
        phase = Phase.CHECKED if self.awaits_check else self.phase
        record = replace(
            record,
            phase=phase if self.before.found else Phase.DONE,
            accepted={aspect: things for aspect, things in record.accepted.items() if aspect in record.failed},
            kept_out=self.kept_out if WEB in record.failed else None,
            services_due=self.automatic_services if retries else {},
            has_restored_services=True,
            setup_failed=False,
        )
        return record if self.due or not record.failed.keys().isdisjoint(stops) else record.passed()

    @property
    def automatic_services(self) -> dict[str, StartType]:
        """The automatic services that a rerun starts, as long as one of them has not come back."""
        return {name: start for name, start in (self.services_due or self.before.ran).items() if start == "auto"}

    def passed(self) -> HealthRecord:
        """Return the record of a server for which no check is due any more."""
        return replace(self, phase=Phase.PASSED if self.phase is Phase.CHECKED else self.phase, due=())

    def done(self, left_out: Sequence[str] = ()) -> HealthRecord:
        """Return the record at the end of the change. If a limit has ``left_out`` hosts, theirs is yet to come."""
        if not self.is_compared:
            return self
        return replace(self, phase=Phase.PILOT if left_out else Phase.DONE, left_out=left_out)

    def resumed(self) -> HealthRecord:
        """Return the record of a pilot when the rest of its change begins."""
        return replace(self, phase=Phase.PASSED, left_out=()) if self.phase is Phase.PILOT else self

    def without_update(self) -> HealthRecord:
        """Return the record without an update that no run is going to check."""
        return HealthRecord(mail_failure=self.mail_failure, block=self.block, upcoming=self.upcoming)


def is_of_this_month(saved_at: float | None, now: float) -> bool:
    """Return whether no Patch Tuesday has passed since something was saved."""
    if not saved_at or not is_time(saved_at):
        return False
    return is_same_patch_month(datetime.fromtimestamp(saved_at, UTC), datetime.fromtimestamp(now, UTC))
