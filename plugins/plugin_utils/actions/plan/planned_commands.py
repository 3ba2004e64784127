# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fill in the command lines that the steps of a plan run, so that a mistake shows before the first change."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import NamedTuple

from ...exchange.catalogue.load import fill_command_line, fill_folder
from ...formats.host import HostFacts, PreflightFacts
from ...formats.update import Update
from ...hosts.console.commands import check_single_line
from ...hosts.errors import Refused, sentence
from ...legacy_loader import legacy_for_setting
from ...rolling.data_format import Plan, Step
from ...settings.check import GivenVariable
from ...settings.scopes import value_of
from ...settings.spec import PREFIX
from ...updates.kinds import kind_of
from ...updates.saved_progress import saved_progress
from ...wording.lists import summarise_names

Settings = Mapping[str, GivenVariable]
SETTINGS = ("connector_method", "codepage")
"""Those that are read here, besides the ones that the content of a plan covers."""
_ANY = "X"
"""The value of a placeholder that only the server can fill in."""


@dataclass(frozen=True)
class CommandFaults:
    """The command lines that cannot run: each fault -> its remedy."""

    certain: dict[str, str]
    doubtful: dict[str, str]
    """Their step may do without them, for example because custom tasks replace it."""


class _Command(NamedTuple):
    """A command line of a step."""

    name: str
    """The setting, or the key in the catalogue."""
    fill: Callable[[], str]
    may_be_skipped: bool = False


def find_command_faults(
    plan: Plan,
    hosts: Mapping[str, HostFacts],
    settings_by_host: Mapping[str, Settings],
    updates_by_host: Mapping[str, Sequence[Update]],
) -> CommandFaults:
    """Return the faults of the command lines that the plan runs. No line is quoted, because it may have a password.

    ``hosts``: their facts, with those of the preflight checks.
    """
    hosts_by_fault: dict[tuple[str, str, str, bool], list[str]] = {}
    for step in plan["steps"]:
        host = step["host"]
        if host not in settings_by_host or not step["changed"]:
            continue
        given = settings_by_host[host]
        server = step.get("node_host") or host
        for command in _commands_of(step, plan, hosts[host], given, updates_by_host[host]):
            try:
                _check_server_can_run(command.fill(), hosts[server].get("gate_facts"), settings_by_host[server])
            except Refused as error:
                is_doubtful = command.may_be_skipped or step["step"] in value_of("step_tasks", given)
                hosts_by_fault.setdefault((command.name, error.message, error.remedy, is_doubtful), []).append(server)

    faults = CommandFaults(certain={}, doubtful={})
    for (name, why, remedy, is_doubtful), servers in hosts_by_fault.items():
        what = f"{name} cannot run on {summarise_names(sorted(set(servers)))}: {why}."
        (faults.doubtful if is_doubtful else faults.certain)[what] = sentence(remedy, capital=True)
    return faults


def _commands_of(
    step: Step, plan: Plan, facts: HostFacts, given: Settings, updates: Sequence[Update]
) -> Iterator[_Command]:
    """Yield the command lines that a step runs, each with the function that fills it in for that step."""
    if step["step"] == "install_update":
        # An installer that has been started is only waited for.
        if not (step.get("by_hand") or step.get("tasks") or saved_progress(facts).installing):
            yield from _of_catalogue([it for it in updates if it["id"] == step["object"]], "extract", "command")

    elif step["step"] == "upgrade_virtual_server":
        line = value_of("upgrade_command", given)
        if line and not plan["by_hand"]["upgrade"]:
            fill = legacy_for_setting().fill_upgrade_command
            yield _Command(f"{PREFIX}upgrade_command", partial(fill, line, step["object"], _ANY, step["node"]))

    elif step["step"] == "upgrade_connector":
        line = value_of("connector_command", given)
        if line and value_of("connector_method", given) != "operator":
            name = f"{PREFIX}connector_command"
            yield _Command(name, partial(fill_folder, line, _ANY, "Active Directory Connector", name))
            if not value_of("connector_source", given):
                product = facts["exchange"]["product"]
                service_packs = [it for it in updates if kind_of(it).is_service_pack and it["product"] == product]
                yield from _of_catalogue(service_packs[-1:], "extract")

    elif step["step"] == "update_addon":
        service_packs = [it for it in updates if it["id"] == step["update"]]
        has_source = bool(value_of("addon_source", given))
        unpacks = not has_source and any(map(legacy_for_setting().has_own_extract, service_packs))
        if line := value_of("addon_commands", given).get(step["object"]):
            name = f"{PREFIX}addon_commands.{step['object']}"
            fill_line = partial(fill_folder, line, _ANY, "the add-on", name)
            # Without its files, the add-on becomes a follow-up task.
            yield _Command(name, fill_line, may_be_skipped=not (has_source or unpacks))
        if unpacks:
            yield from _of_catalogue(service_packs, "extract")


def _of_catalogue(updates: Sequence[Update], *keys: str) -> Iterator[_Command]:
    for update in updates:
        for key in keys:
            if line := update.get(key):
                yield _Command(f"{update['id']}.{key}", partial(fill_command_line, str(line), update, _ANY, _ANY))


def _check_server_can_run(line: str, facts: PreflightFacts | None, given: Settings) -> None:
    """Raise Refused if a line cannot be written into a command file on a server. What is unread is no obstacle."""
    if not facts:
        return
    if facts.get("over_rpc") is False:
        check_single_line(line)

    code_page = value_of("codepage", given) or facts.get("code_page")
    try:
        with suppress(LookupError):
            line.encode(f"cp{code_page}")
    except UnicodeEncodeError as error:
        raise Refused(
            f"the code page {code_page} lacks the character {line[error.start]!r}",
            remedy="Replace it. A word processor turns straight quotes and hyphens into such characters.",
        ) from None
