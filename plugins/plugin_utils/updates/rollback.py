# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rollback of updates, in the same words for preflight check, plan and record.

The texts for each kind of update are in ``kinds.py``, and additions for its product in ``procedures.py``.
"""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass

from ..formats.update import PlannedUpdate, Update
from ..wording.lists import join_with, list_or_count
from .kinds import KINDS, Kind, kind_of
from .procedures import procedure_for

_DIRECTORY_CHANGES_REMAIN = (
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
    losses: str = ""
    """Data that is lost or changes that remain then."""
    backups: str = ""
    """The backups that can be used."""

    @property
    def summary(self) -> str:
        """The text without the losses."""
        return _join_sentences(self.removal, self.restoring)

    @property
    def lines(self) -> list[str]:
        """The complete text as lines of a list."""
        return list(filter(None, (self.removal, _join_sentences(self.restoring, self.losses), self.backups)))


def rollback_plans(
    updates: Sequence[Update | PlannedUpdate],
    hosts: Mapping[str, Collection[str]] | None,
    tools: Collection[str] = (),
) -> list[RollbackPlan]:
    """Return the rollback of each kind of update that servers get, the heaviest kind first.

    ``updates``: entries of the catalogue or of a plan. ``hosts``: key of an update -> hosts that get it, or None if
    unknown. Updates that no host gets are left out. ``tools``: the hosts with only the management tools.
    """
    hosts_by_update = hosts or {}
    servers_by_update = {}
    updates_by_kind: dict[Kind, list[Update | PlannedUpdate]] = {}
    for update in updates:
        key = str(update["id"])
        servers_by_update[key] = sorted(set(hosts_by_update.get(key, ())) - set(tools))
        may_be_installed = hosts is None or bool(servers_by_update[key])
        if may_be_installed and not kind_of(update).only_restarts:
            updates_by_kind.setdefault(kind_of(update), []).append(update)
    plans = [
        _rollback_of_kind(kind, updates_by_kind[kind], servers_by_update) for kind in KINDS if kind in updates_by_kind
    ]
    updated_hosts = {host for names in hosts_by_update.values() for host in names}
    if updated_tools := sorted(updated_hosts & set(tools)):
        plans.append(_rollback_of_tools(updated_tools))
    return plans


def _rollback_of_kind(
    kind: Kind, updates: Sequence[Update | PlannedUpdate], servers: Mapping[str, Sequence[str]]
) -> RollbackPlan:
    titles_by_template: dict[str, list[str]] = {}
    for update in updates:
        names = servers[str(update["id"])]
        from_servers = f" from {list_or_count(names, 'servers')}" if names else ""
        template = kind.removal_clause.replace("{from_servers}", from_servers).replace(
            "{method}", procedure_for(update).removal
        )
        titles_by_template.setdefault(template, []).append(str(update["title"] or update["id"]))

    clauses = [
        template.replace("{titles}", join_with("and", titles)) for template, titles in titles_by_template.items()
    ]
    removal = kind.removal.replace("{clauses}", "; ".join(clauses))
    if not kind.needs_new_backup:
        return RollbackPlan(removal, kind.restoring, kind.rollback_losses)

    procedures = [procedure_for(update) for update in updates]
    directory = _DIRECTORY_CHANGES_REMAIN if any(procedure.uses_active_directory for procedure in procedures) else ""
    are_backups_lost = any(procedure.invalidates_backups for procedure in procedures)
    useless = "cannot be restored to" if are_backups_lost else "may be unusable on"
    return RollbackPlan(
        removal,
        kind.restoring,
        _join_sentences(kind.rollback_losses, directory),
        f"Backups from before the service pack {useless} a server that has it, and new ones cannot be restored to a"
        " server without it.",
    )


def _rollback_of_tools(hosts: Sequence[str]) -> RollbackPlan:
    return RollbackPlan(
        f"On {list_or_count(hosts, 'computers')} only the management tools are updated: to roll back, uninstall them"
        " and reinstall the previous version."
    )


def _join_sentences(*sentences: str) -> str:
    return " ".join(filter(None, sentences))
