# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rollback of updates, in the same words for gate, plan and record.

The texts for each kind of update are in ``kinds.py``, and additions for its product in ``procedures.py``.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ..formats.update import PlannedUpdate, Update
from .kinds import KINDS, Kind, kind_of
from .procedures import procedure_for

_MANY = 6
"""More hosts than this are counted instead of named."""
_DIRECTORY = (
    "The service pack's changes to Active Directory can only be undone by restoring the system state of the domain "
    "controllers."
)


@dataclass(frozen=True)
class RollbackPlan:
    """The rollback of updates of one kind."""

    removal: str
    """A sentence on whether the updates can be removed."""
    restoring: str = ""
    """The rollback if they cannot be removed, or ""."""
    lost: str = ""
    """Data that is lost or changes that remain then."""
    backups: str = ""
    """The backups that can be used."""

    @property
    def short(self) -> str:
        """The text without the losses."""
        return _sentences(self.removal, self.restoring)

    @property
    def lines(self) -> list[str]:
        """The complete text as lines of a list."""
        return list(filter(None, (self.removal, _sentences(self.restoring, self.lost), self.backups)))


def rollback_plans(
    updates: Sequence[Update | PlannedUpdate],
    hosts: Mapping[str, Collection[str]] | None,
    tools: Collection[str] = (),
) -> list[RollbackPlan]:
    """Return the rollback of each kind of update that servers get, the heaviest kind first.

    ``updates``: entries of the catalogue or of a plan. ``hosts``: key of an update -> hosts that get it, or None if
    unknown. Updates that no host gets are left out. ``tools``: the hosts with only the management tools.
    """
    known = hosts or {}
    servers = {str(each["id"]): sorted(set(known.get(str(each["id"]), ())) - set(tools)) for each in updates}
    kinds: dict[Kind, list[Update | PlannedUpdate]] = {}
    for update in updates:
        if (hosts is None or servers[str(update["id"])]) and not kind_of(update).only_restarts:
            kinds.setdefault(kind_of(update), []).append(update)
    ways = [_way(kind, kinds[kind], servers) for kind in KINDS if kind in kinds]
    alone = sorted({host for names in known.values() for host in names} & set(tools))
    return [*ways, *([_of_tools(alone)] if alone else [])]


def _way(kind: Kind, updates: Sequence[Update | PlannedUpdate], servers: Mapping[str, Sequence[str]]) -> RollbackPlan:
    said: dict[str, list[str]] = {}
    for update in updates:
        names = servers[str(update["id"])]
        there = f" from {join_names(names, 'servers')}" if names else ""
        words = kind.each.replace("{there}", there).replace("{how}", procedure_for(update).removal)
        said.setdefault(words, []).append(str(update["title"] or update["id"]))
    each = "; ".join(words.replace("{them}", _and(titles)) for words, titles in said.items())
    removal, procedures = kind.removal.replace("{each}", each), [procedure_for(update) for update in updates]
    if not kind.backup_due:
        return RollbackPlan(removal, kind.restoring, kind.lost)
    directory = _DIRECTORY if any(each.active_directory for each in procedures) else ""
    useless = "cannot be restored to" if any(each.backups_lost for each in procedures) else "may be unusable on"
    return RollbackPlan(
        removal,
        kind.restoring,
        _sentences(kind.lost, directory),
        f"Backups from before the service pack {useless} a server that has it, and new ones cannot be restored to a"
        " server without it.",
    )


def _of_tools(hosts: Sequence[str]) -> RollbackPlan:
    return RollbackPlan(
        f"On {join_names(hosts, 'computers')} only the management tools are updated: to roll back, uninstall them"
        " and reinstall the previous version."
    )


def join_names(names: Sequence[str], what: str) -> str:
    """Return the names separated by commas, or their number with ``what`` if there are too many."""
    return ", ".join(names) if len(names) <= _MANY else f"{len(names)} {what}"


def _sentences(*sentences: str) -> str:
    return " ".join(filter(None, sentences))


def _and(names: Sequence[str]) -> str:
    return names[0] if len(names) == 1 else f"{', '.join(names[:-1])} and {names[-1]}"
