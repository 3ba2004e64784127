# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which variables the timer adds to the user's inventory, and whether Ansible would use them."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass
from typing import Any

from ..hosts.errors import Refused
from ..settings.first_inventory import inline_yaml
from ..settings.spec import PREFIX
from ..settings.update_keys import split_names
from .answers import Answers
from .generated_files import with_header
from .typed_answers import check_as_run

SETTINGS_FILE = "timer.yml"
VAULT_FILE = "timer_vault.yml"
"""Both are in the folder of the servers' group below ``group_vars``, so that no other host gets the password."""
BUILDS_FILE = "microsoft-builds.yml"
"""The file that the playbook ``catalogue`` writes."""

START = f"{PREFIX}start_after"
END = f"{PREFIX}stop_after"
UPDATE = f"{PREFIX}update"
OVERRIDES = f"{PREFIX}overrides"
CATALOGUE = f"{PREFIX}catalogue"
PASSWORD = "ansible_password"
SYSTEM_STATE = "backup_system_state"
DATABASES = "backup_databases"


@dataclass(frozen=True)
class Definition:
    """The user's own value of a variable for one server."""

    value: Any
    place: str
    has_priority: bool
    """True if Ansible prefers it to a value in the timer's file."""


@dataclass(frozen=True)
class OwnVariable:
    """A variable as the user's own files define it. ``of_servers``: None for a server that lacks it."""

    name: str
    of_servers: Mapping[str, Definition | None]

    @property
    def definitions(self) -> list[Definition]:
        """The definitions of all servers that have one."""
        return [definition for definition in self.of_servers.values() if definition]

    @property
    def items(self) -> list[Any]:
        """The first server's value as a list."""
        value = self.definitions[0].value if self.definitions else None
        if value in (None, ""):
            return []
        return value if isinstance(value, list) else [value]

    @property
    def text(self) -> str:
        """The first server's value as a user would type it."""
        return ", ".join(map(str, self.items))

    @property
    def is_uniform(self) -> bool:
        """True if all servers have the same value, or none has one."""
        values = [definition.value if definition else None for definition in self.of_servers.values()]
        return all(value == values[0] for value in values)


def is_overridden(check: str, overrides: OwnVariable) -> bool:
    """Return whether the user's own files already override a check for all servers."""
    entries = [item for item in overrides.items if isinstance(item, dict)]
    return any(entry.get("gate") == check and not entry.get("hosts") for entry in entries)


def timer_settings(answers: Answers, own: Mapping[str, OwnVariable]) -> dict[str, Any]:
    """Return the settings that the user's own files lack. Raises Refused if one of them would not count.

    Ansible does not merge lists, so a list repeats the user's own entries.
    """
    wanted: dict[str, Any] = {}
    if answers.start:
        wanted[START] = answers.start
    if answers.end:
        wanted[END] = answers.end
    if answers.updates:
        wanted[UPDATE] = split_names(answers.updates)
    if answers.override_reason:
        checks = [SYSTEM_STATE, DATABASES] if answers.override_databases else [SYSTEM_STATE]
        overrides = [{"gate": check, "reason": answers.override_reason} for check in checks]
        wanted[OVERRIDES] = [*own[OVERRIDES].items, *overrides]
    if answers.catalogue and not any(str(path).endswith(BUILDS_FILE) for path in own[CATALOGUE].items):
        wanted[CATALOGUE] = [*own[CATALOGUE].items, BUILDS_FILE]
    for name, value in wanted.items():
        _refuse_conflict(own[name], value)
        check_as_run(name, value)
    return wanted


def check_password(password: OwnVariable) -> None:
    """Raise Refused unless a password in the timer's vault would count, and would replace no other account's."""
    others = {
        server: definition
        for server, definition in password.of_servers.items()
        if not (definition and definition.has_priority)
    }
    places = sorted({definition.place for definition in password.definitions})
    if not others:
        raise Refused(
            f"the servers get their password from {'; '.join(places)}, which has priority over a new one",
            remedy="Change it there, and leave out -k.",
        )
    if not OwnVariable(password.name, others).is_uniform:
        raise Refused(
            f"only some servers share a password from {'; '.join(places)}, and the new one would replace it",
            remedy="Set the password of another account for each of its servers, in host_vars.",
        )


def variables_text(variables: Mapping[str, Any]) -> str:
    """Return the content of a file below ``group_vars``."""
    return with_header("".join(f"{name}: {inline_yaml(value)}\n" for name, value in variables.items()))


def hidden_definitions(names: Collection[str], own: Mapping[str, OwnVariable]) -> list[str]:
    """Return those of the user's own definitions that no longer count, because the timer's files set these names."""
    hidden = []
    for name in names:
        hidden += [
            f"{name} ({definition.place})" for definition in own[name].definitions if not definition.has_priority
        ]
    return list(dict.fromkeys(hidden))


def _refuse_conflict(variable: OwnVariable, value: Any) -> None:
    """Raise Refused if the timer's value would not count for every server, or would replace a difference."""
    with_priority = [definition for definition in variable.definitions if definition.has_priority]
    if not with_priority and variable.is_uniform:
        return
    places = "; ".join(sorted({definition.place for definition in with_priority or variable.definitions}))
    why = "has priority over the timer's settings" if with_priority else "differs between the servers"
    raise Refused(
        f"{variable.name} in {places} {why}",
        remedy=f"Delete it there. Or leave out that answer, and write there yourself: {inline_yaml(value)}",
    )
