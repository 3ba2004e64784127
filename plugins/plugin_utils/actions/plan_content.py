# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hash what a run executes on each server, for the content of its plan (``rolling/content.py``)."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Final

from ..exchange.installer.package_sources import of_control_node
from ..files.paths import is_of_windows
from ..formats.update import Update
from ..record.scrub import scrub
from ..rolling.content import Item, rows
from ..rolling.data_format import ContentRow, Plan
from ..rolling.digest import COMMANDS, PACKAGES, TASKS, sha256
from ..rolling.places import Place
from ..settings.check import Given
from ..settings.scopes import value_of
from ..settings.spec import PREFIX
from ..updates.kinds import kind_of
from . import custom_tasks
from .custom_tasks import CustomTasks, Use, uses_of
from .task_files import Kind

_LINES: Final = ("extract", "command", "licence", "tenant_configuration")
"""Keys of an update from which its command lines are made."""
_COMMANDS = ("upgrade_command", "connector_command", "connector_source", "addon_commands", "addon_source")
"""Settings with a command line, or with the folder of a program."""
SETTINGS = frozenset({"catalogue", "verify_package", *_COMMANDS, *custom_tasks.SETTINGS})
Updates = list[Update]


def read_content(
    servers: Mapping[str, Mapping[str, Given]], updates_of: Callable[[dict[str, Any]], Updates], tasks: CustomTasks
) -> tuple[list[ContentRow], list[Use]]:
    """Return the content of a plan, and the task files in it.

    ``servers``: the ``SETTINGS`` of each, see ``scopes.by_setting``. ``updates_of``: returns the updates of the run,
    with the options in which a server differs.
    """
    known: dict[str, tuple[Updates, list[Item]]] = {}
    items: dict[str, list[Item]] = {}
    uses: list[Use] = []
    catalogued = any("catalogue" in given for given in servers.values())
    for host, given in servers.items():
        options = {"verify": value_of("verify_package", given)}
        options |= {"catalogue": value_of("catalogue", given) or []} if catalogued else {}
        if repr(options) not in known:
            updates = updates_of(options)
            known[repr(options)] = updates, list(_of_updates(updates))
        updates, packaged = known[repr(options)]
        own = list(uses_of(host, given, updates))
        items[host] = [*packaged, *_of_settings(given), *_of_tasks(own, tasks)]
        uses += own
    return rows(items), uses


def _of_updates(updates: Iterable[Update]) -> Iterator[Item]:
    """Yield the packages and command lines of catalogue entries."""
    for update in updates:
        if not kind_of(update).has_package:
            continue
        if digest := _package(update):
            yield PACKAGES, _package_name(update), digest
        lines = [*(update[key] for key in _LINES), update["log"]["path"]]
        yield COMMANDS, f"The command line of {update['id']}", sha256(scrub(lines))


def _package(update: Update) -> str:
    """Return the hash that a package must have, or else a hash of what is known of it. Empty without a package."""
    package = update["package"]
    path, demanded = package["path"] or "", package["sha256"] or ""
    if not kind_of(update).whole:
        if demanded and package["verify"] == "sha256":
            return str(demanded)
        if computed := next((each["sha256"] for each in of_control_node([update]).values()), None):
            return str(computed)
    # Nothing proves what is on a share, so its path counts.
    known = [path.casefold() if is_of_windows(path) else "", demanded, package["size"]]
    return sha256(known) if path or demanded else ""


def _of_settings(given: Mapping[str, Given]) -> Iterator[Item]:
    """Yield the command lines in the settings of a server. ``given``: see ``scopes.by_setting``."""
    for name in filter(given.__contains__, _COMMANDS):
        yield COMMANDS, PREFIX + name, sha256(scrub(value_of(name, given)))


def _of_tasks(uses: Iterable[Use], tasks: CustomTasks) -> Iterator[Item]:
    """Yield the task files and roles of a server."""
    files: dict[Place, list[str]] = {}
    for use in uses:
        files.setdefault(use.place, []).append(Path(use.file).name)
        yield from ((TASKS, f"The {name} in {use.place}", digest) for name, digest in tasks.read(use.file).hashes)
    for place, names in files.items():
        if len(names) > 1:
            yield TASKS, f"The list of the files in {place}", sha256(names)


def missing_packages(plan: Plan, updates: Updates) -> list[str]:
    """Return a sentence for each package that a plan installs, and that its content lacks."""
    installed = {step["object"] for step in plan["steps"] if step["step"] == "install_update"}
    names = {row["name"] for row in plan["content"]}
    return [
        f"{name} is not supplied yet. Supplying it changes the digest, so do that before an approval."
        for update in updates
        if update["id"] in installed and kind_of(update).has_package and (name := _package_name(update)) not in names
    ]


def _package_name(update: Update) -> str:
    return f"The package of {update['id']}"


def not_covered(uses: Iterable[Use], tasks: CustomTasks) -> list[str]:
    """Return a sentence for each include that was not read."""
    unread = ((use, each) for use in uses for each in tasks.read(use.file).findings if each.kind is Kind.UNREAD)
    sentences = (
        f"What {use.place} includes ({each.where}) is neither checked nor covered by the digest, because {each.what}."
        for use, each in unread
    )
    return list(dict.fromkeys(sentences))
