# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""State file of what did not recover when a server returned to service, kept until that is healthy.

The server already has its update, so the next run would find nothing to do if it only read the build.
"""

from __future__ import annotations

from collections.abc import Container, Sequence
from dataclasses import dataclass, replace
from typing import Final

from ...formats.host import Unrecovered
from ...formats.state_files import RecordChanges, SavedHealth, SavedMaintenance, SavedMember, SavedRecovery
from ...hosts.session import Session
from ..catalogue.modern_exchange import MAIL
from ..state_files.server_record import MAINTENANCE, MISSING, SERVICES, read_record, write_entries
from .deferred_errors import DeferredErrors
from .service_snapshot import ServiceSnapshot

IDLE: Final = "idle"


@dataclass(frozen=True)
class IncompleteRecovery:
    """Contents of the state file."""

    services: tuple[str, ...] = ()
    """Services that ran before and do not run now."""
    databases: tuple[str, ...] = ()
    """Databases that were mounted before and are not mounted now."""
    before: SavedHealth | None = None
    """Health before the update, of everything that is worse since, as ``server_check`` compares it.

    Until an installer starts, this contains ``idle``: the same from an earlier update, or nothing. It counts if no
    installer starts.
    """
    member: SavedMember | None = None
    """State file of a member of an availability group from before its maintenance, if its copies are still
    unhealthy."""

    def __bool__(self) -> bool:
        """Return whether anything is missing."""
        return bool(self.before) or self.lacks

    @property
    def lacks(self) -> bool:
        """True if something did not recover when the server returned to service."""
        return bool(self.services or self.databases or self.member)

    @property
    def stops_mail(self) -> bool:
        """True if users have no mail because of that, unless their databases are active on other members of a group."""
        return bool(self.databases or MAIL.intersection(self.services))

    @property
    def before_installer(self) -> SavedHealth | None:
        """Health before the last update whose installer has started."""
        return (self.before or {}).get(IDLE, self.before) or None

    @classmethod
    def read(cls, state_file: SavedRecovery | None) -> IncompleteRecovery:
        """Return the contents of a state file, which are empty if there is none."""
        saved = state_file or {}
        services, databases = tuple(saved.get("services") or ()), tuple(saved.get("databases") or ())
        return cls(services, databases, saved.get("before") or None, saved.get("member"))

    def plain(self) -> SavedRecovery | None:
        """Return the contents as plain data, or None if nothing is missing."""
        lists: SavedRecovery = {"services": list(self.services), "databases": list(self.databases)}
        return {**lists, "before": self.before, "member": self.member} if self else None

    def with_services(self, session: Session, names: Sequence[str]) -> IncompleteRecovery:
        """Add those of these services that do not run, as the state file with their states may be newer than their
        failure.

        Disabled services are left out: by now only an administrator can have disabled them.
        """
        others = [name for name in names if name not in self.services]
        services = session.services(others) if others else {}
        down = [name for name, each in services.items() if each.state != "running" and each.start_type != "disabled"]
        return replace(self, services=(*self.services, *down))

    def save(
        self,
        kept: ServiceSnapshot,
        wrong: DeferredErrors,
        retried: Container[str] | None,
        left: SavedMaintenance | None = None,
    ) -> None:
        """Write what is missing at the end of a maintenance, in place of how the server was before.

        ``retried``: services that a later run starts again, or None to keep the whole snapshot. ``left``: what remains
        of the state file of the maintenance.
        """
        changes: RecordChanges = {MISSING: self.plain(), MAINTENANCE: left}
        if retried is not None:
            wrong.attempt(lambda: changes.update({SERVICES: kept.only(retried)}))
        if not kept.session.read_only:
            wrong.attempt(lambda: write_entries(kept.session, changes))


def save_health_baseline(session: Session, before: SavedHealth | None) -> None:
    """Save the previous health of everything that is worse now, or None if nothing is worse any more."""
    if session.read_only:
        return
    now = IncompleteRecovery.read(read_record(session).get(MISSING))
    write_entries(session, {MISSING: replace(now, before=before).plain()})


def reset_health_baseline(session: Session) -> None:
    """Forget the health before earlier updates, because an installer starts."""
    now = IncompleteRecovery.read(read_record(session).get(MISSING))
    if now.before and IDLE in now.before:
        before = now.before.copy()
        del before[IDLE]
        if not session.read_only:
            write_entries(session, {MISSING: replace(now, before=before).plain()})


def read_current(session: Session) -> IncompleteRecovery:
    """Return the contents of a server's state file, with the health that counts now."""
    entries = read_record(session)
    missing = IncompleteRecovery.read(entries.get(MISSING))
    if missing.before and IDLE in missing.before and MAINTENANCE not in entries:
        # The turn has ended without starting an installer.
        return replace(missing, before=missing.before_installer)
    return missing


def observe(session: Session, *, member: bool = False) -> Unrecovered | None:
    """Return the contents of a server's state file as plain data, or None if everything has recovered.

    ``no_mail``: whether users have no mail because of that. The databases of a ``member`` of an availability group are
    active on other members.
    """
    missing = read_current(session)
    if not missing:
        return None
    return {
        "services": list(missing.services),
        "databases": list(missing.databases),
        "before": missing.before,
        "member": missing.member,
        "no_mail": missing.stops_mail and not member,
    }
