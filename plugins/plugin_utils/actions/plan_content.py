# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hash what a run executes on each server, for the content of its plan (``rolling/content.py``)."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from functools import cache
from hashlib import pbkdf2_hmac
from pathlib import Path
from typing import Any, Final, NamedTuple

from ..exchange.installer.medium_hashes import digest_of_medium
from ..exchange.installer.package import source_path
from ..exchange.installer.package_sources import of_control_node
from ..files.paths import is_of_windows
from ..formats.host import HostFacts
from ..formats.update import Update
from ..record.scrub import HIDDEN, scrub
from ..rolling.content import content_rows, row_name
from ..rolling.data_format import ContentRow, Plan
from ..rolling.digest import COMMANDS, PACKAGES, TASKS, canonical, sha256
from ..rolling.places import Place
from ..settings.check import GivenVariable
from ..settings.scopes import value_of
from ..settings.spec import PREFIX
from ..updates.kinds import kind_of
from . import custom_tasks
from .custom_tasks import CustomTasks, Use, uses_of
from .folders import folders
from .task_files import Kind, Reading

_LINES: Final = ("extract", "command", "licence", "tenant_configuration")
"""Keys of an update from which its command lines are made."""
_COMMANDS = ("upgrade_command", "connector_command", "connector_source", "addon_commands", "addon_source")
"""Settings with a command line, or with the folder of a program."""
SETTINGS = frozenset({"catalogue", "verify_package", *_COMMANDS, *custom_tasks.SETTINGS})
_ROUNDS = 600_000
"""Rounds of PBKDF2 for a text with a password."""
Updates = list[Update]


class Covered(NamedTuple):
    """Something that a plan covers."""

    kind: str
    name: str
    sha256: str
    earlier: str
    """The hash that version 1.2.0 has made of it, which may cover less."""


class Content(NamedTuple):
    """The packages, command lines and custom tasks of a plan."""

    rows: list[ContentRow]
    earlier: list[ContentRow]
    """The same with the hashes of version 1.2.0."""
    uses: list[Use]
    sources: dict[str, dict[str, str]]
    """Key of an update -> path of its package on the control node -> the hash that a copy has to have."""


def read_content(
    servers: Mapping[str, Mapping[str, GivenVariable]],
    updates_of: Callable[[dict[str, Any]], Updates],
    tasks: CustomTasks,
) -> Content:
    """Return the content of a plan, and the task files in it.

    ``servers``: the ``SETTINGS`` of each, see ``scopes.by_setting``. ``updates_of``: returns the updates of the run,
    with the options in which a server differs.
    """
    known: dict[str, tuple[Updates, list[Covered]]] = {}
    items: dict[str, list[Covered]] = {}
    uses: list[Use] = []
    sources: dict[str, dict[str, str]] = {}
    catalogued = any("catalogue" in given for given in servers.values())
    for host, given in servers.items():
        options = {"verify": value_of("verify_package", given)}
        options |= {"catalogue": value_of("catalogue", given) or []} if catalogued else {}
        if repr(options) not in known:
            updates = updates_of(options)
            known[repr(options)] = updates, list(_of_updates(updates))
        updates, packaged = known[repr(options)]
        for key, path, digest in _sources(updates, packaged):
            sources.setdefault(key, {})[path] = digest
        own = list(uses_of(host, given, updates))
        items[host] = [*packaged, *_of_settings(given), *_of_tasks(own, tasks)]
        uses += own
    return Content(
        content_rows({host: [(each.kind, each.name, each.sha256) for each in own] for host, own in items.items()}),
        content_rows({host: [(each.kind, each.name, each.earlier) for each in own] for host, own in items.items()}),
        uses,
        sources,
    )


def _sources(updates: Iterable[Update], covered: Iterable[Covered]) -> Iterator[tuple[str, str, str]]:
    """Yield key, path and planned hash of each package on the control node."""
    hashes = {each.name: each.sha256 for each in covered}
    for update in updates:
        path = source_path(update, None) if _package_name(update) in hashes else None
        if path and path.startswith("/"):
            yield update["id"], path, hashes[_package_name(update)]


def _of_updates(updates: Iterable[Update]) -> Iterator[Covered]:
    """Yield the packages and command lines of catalogue entries."""
    for update in updates:
        if not kind_of(update).has_package:
            continue
        if digest := _package(update):
            yield Covered(PACKAGES, _package_name(update), _medium(update, digest) or digest, digest)
        lines = [*(update[key] for key in _LINES), update["log"]["path"]]
        yield _command(row_name(COMMANDS, update["id"]), lines)


def _command(name: str, lines: Any) -> Covered:
    """Return command lines with a hash of all their characters."""
    public = scrub(lines)
    earlier = sha256(public)
    if HIDDEN not in canonical(public):
        return Covered(COMMANDS, name, earlier, earlier)
    return Covered(COMMANDS, name, _slow_hash(json.dumps(lines, sort_keys=True, default=str), earlier), earlier)


@cache
def _slow_hash(text: str, salt: str) -> str:
    """Return a hash against which a reader of the plan can try only few passwords."""
    return pbkdf2_hmac("sha256", text.encode(), salt.encode(), _ROUNDS).hex()


def _medium(update: Update, known: str) -> str:
    """Return the hash of all files of installation media on the control node, or "" for any other package.

    ``known``: the hash of what the catalogue says of them.
    """
    path = update["package"]["path"] or ""
    if not (kind_of(update).is_cumulative_update and path.startswith("/")):
        return ""
    try:
        return digest_of_medium(path, folders().memory)
    except (OSError, ValueError):
        # No copy has this hash. The plan is still made, because it may have to restore a server.
        return sha256([known, "unreadable"])


def without_outdated_copies(hosts: Mapping[str, HostFacts], updates: Iterable[Update]) -> dict[str, HostFacts]:
    """Return the data of the servers, in which a copy of other installation media than today's does not count.

    A server whose update has begun keeps its copy, because Setup has to resume from it.
    """
    result = dict(hosts)
    for update in updates:
        for host, facts in result.items():
            copy = facts["packages"].get(update["id"], {})
            if not copy.get("sha256") or facts.get("under_way") or _medium(update, "") in ("", copy["sha256"]):
                continue
            result[host] = {**facts, "packages": {**facts["packages"], update["id"]: {**copy, "staged": False}}}
    return result


def _package(update: Update) -> str:
    """Return the hash that a package must have, or else a hash of what is known of it. Empty without a package."""
    package = update["package"]
    path, demanded = package["path"] or "", package["sha256"] or ""
    if not kind_of(update).is_cumulative_update:
        if demanded and package["verify"] == "sha256":
            return str(demanded)
        if computed := next((each["sha256"] for each in of_control_node([update]).values()), None):
            return str(computed)
    # Nothing proves what is on a share, so its path counts.
    known = [path.casefold() if is_of_windows(path) else "", demanded, package["size"]]
    return sha256(known) if path or demanded else ""


def _of_settings(given: Mapping[str, GivenVariable]) -> Iterator[Covered]:
    """Yield the command lines in the settings of a server. ``given``: see ``scopes.by_setting``."""
    for name in filter(given.__contains__, _COMMANDS):
        yield _command(PREFIX + name, value_of(name, given))


def _of_tasks(uses: Iterable[Use], tasks: CustomTasks) -> Iterator[Covered]:
    """Yield the task files and roles of a server."""
    files: dict[Place, list[str]] = {}
    for use in uses:
        files.setdefault(use.place, []).append(Path(use.file).name)
        yield from of_task_file(tasks.read(use.file), use.place)
    for place, names in files.items():
        if len(names) > 1:
            yield Covered(TASKS, list_name(place), sha256(names), sha256(names))


def of_task_file(reading: Reading, place: Place) -> Iterator[Covered]:
    """Yield a task file, and the files and roles that it includes."""
    for name, digest in reading.hashes:
        yield Covered(TASKS, f"The {name} in {place}", digest, reading.earlier.get(digest, digest))


def list_name(place: Place) -> str:
    """Return the name of the row with the order of the files in a place."""
    return f"The list of the files in {place}"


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
    return row_name(PACKAGES, update["id"])


def not_covered(uses: Iterable[Use], tasks: CustomTasks) -> list[str]:
    """Return a sentence for each include that was not read."""
    unread = ((use, each) for use in uses for each in tasks.read(use.file).findings if each.kind is Kind.UNREAD)
    sentences = (
        f"What {use.place} includes ({each.where}) is neither checked nor covered by the digest, because {each.what}."
        for use, each in unread
    )
    return list(dict.fromkeys(sentences))
