# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The only access to the legacy code: what only Exchange 5.5, 2000 and 2003 need, and Windows up to Server 2003.

The legacy code is in the folder ``up_to_2003``. Only the actions and the connection for these versions import from it
directly. Code for all versions gets it here, by what the operator has configured:

* ``legacy_for_updates``: the run has an update for one of these versions;
* ``legacy_for_host``: the host is such a server (``Session.is_legacy``). If the inventory says that it is a later one,
  no response makes it a legacy server. If the inventory does not say it, an encrypted response does;
* ``legacy_for_setting``: the setting is only for these versions.

``up_to_2003/exports.py`` lists what is available. Each part is loaded at its first use.
"""

from __future__ import annotations

from collections.abc import Iterable
from importlib import import_module
from typing import Any, Protocol

from .formats.update import Update
from .updates.procedures import procedure_for

_PACKAGE = f"{__package__}.up_to_2003"
_SYSTEMS = {"nt4", "2000", "server2003"}


class Host(Protocol):
    """A session to a host."""

    @property
    def is_legacy(self) -> bool:
        """True if the host runs Windows Server 2003 or earlier."""


class LegacyCode:
    """The legacy code, with the names in ``up_to_2003/exports.py`` as attributes."""

    def __getattr__(self, name: str) -> Any:
        """Load an export at its first use."""
        where, _colon, what = import_module(f"{_PACKAGE}.exports").EXPORTS[name].partition(":")
        module = import_module(f"{_PACKAGE}.{where}")
        found = getattr(module, what) if what else module
        setattr(self, name, found)
        return found


class LegacyNotExpected(LookupError):
    """The legacy code was requested in a run that has no update for it. This is an error in the collection."""


_LEGACY_CODE = LegacyCode()


def is_legacy_update(update: Update) -> bool:
    """Return whether an update is for one of these versions of Exchange, or only for their Windows."""
    if procedure_for(update).product:
        return procedure_for(update).legacy
    return not update["applies"] or not _SYSTEMS.isdisjoint(update["applies"]["os"])


def legacy_for_updates(updates: Iterable[Update]) -> LegacyCode | None:
    """Return the legacy code if one of the ``updates`` (entries of the catalogue) needs it, or else None."""
    return _LEGACY_CODE if any(is_legacy_update(update) for update in updates) else None


def legacy_for_host(session: Host) -> LegacyCode | None:
    """Return the legacy code if the host is a legacy server, or else None."""
    return _LEGACY_CODE if session.is_legacy else None


def legacy_for_setting() -> LegacyCode:
    """Return the legacy code for a setting that is only for these versions."""
    return _LEGACY_CODE


def require_legacy(updates: Iterable[Update]) -> LegacyCode:
    """Return the legacy code. Raises LegacyNotExpected if none of the updates needs it."""
    if found := legacy_for_updates(updates):
        return found
    raise LegacyNotExpected("no update of this run is for Exchange 5.5, 2000 or 2003")
