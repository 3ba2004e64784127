# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hash what a run executes on each server, for the content of its plan (``rolling/content.py``)."""

import json
from collections.abc import Callable, Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Final, NamedTuple

from ...exchange.installer import answer_file
from ...exchange.installer.medium_hashes import digest_of_medium
from ...exchange.installer.package import source_path
from ...exchange.installer.package_sources import packages_on_control_node
from ...files.hashes import slow_hash
from ...files.paths import is_windows_path
from ...formats.host import HostFacts
from ...formats.update import Update
from ...hosts.errors import Refused
from ...reports.scrub import HIDDEN, scrub_strictly
from ...rolling.content import content_rows, row_name
from ...rolling.data_format import ContentRow, Plan
from ...rolling.digest import COMMANDS, PACKAGES, TASKS, canonical, sha256
from ...run.places import Place
from ...settings.check import GivenVariable
from ...settings.scopes import value_of
from ...settings.spec import PREFIX
from ...updates.hotfix_log import effective_log_path
from ...updates.kinds import kind_of
from ..custom_tasks import inspection as custom_tasks
from ..custom_tasks.inspection import CustomTasks, Use, uses_of
from ..custom_tasks.row_names import item_row_name, list_name
from ..custom_tasks.task_files import Kind, Reading
from ..folders import folders

_COMMAND_KEYS: Final = ("extract", "command", "licence", "tenant_configuration")
"""Keys of an update from which its command lines are made."""
_COMMANDS = ("upgrade_command", "connector_command", "connector_source", "addon_commands", "addon_source")
"""Settings with a command line, or with the folder of a program."""
SETTINGS = frozenset({"catalogue", "verify_package", *_COMMANDS, *custom_tasks.SETTINGS})
Updates = list[Update]


class Covered(NamedTuple):
    """Something that a plan covers."""

    kind: str
    name: str
    sha256: str


class Content(NamedTuple):
    """The packages, command lines and custom tasks of a plan."""

    rows: list[ContentRow]
    uses: list[Use]
    sources: dict[str, dict[str, str]]
    """Key of an update -> path of its package on the control node -> the hash that a copy has to have."""
    updates_by_host: dict[str, Updates]


def read_content(
    servers: Mapping[str, Mapping[str, GivenVariable]],
    updates_of: Callable[[dict[str, Any]], Updates],
    tasks: CustomTasks,
) -> Content:
    """Return the content of a plan, and the task files in it.

    ``servers``: the variables of each, by their ``SETTINGS``. ``updates_of``: returns the updates of the run,
    with the options in which a server differs.
    """
    cache_by_options: dict[str, tuple[Updates, list[Covered]]] = {}
    items: dict[str, list[Covered]] = {}
    uses: list[Use] = []
    updates_by_host: dict[str, Updates] = {}
    sources: dict[str, dict[str, str]] = {}
    has_catalogue = any("catalogue" in given for given in servers.values())

    for host, given in servers.items():
        options = {"verify": value_of("verify_package", given)}
        options |= {"catalogue": value_of("catalogue", given) or []} if has_catalogue else {}
        if repr(options) not in cache_by_options:
            updates = updates_of(options)
            cache_by_options[repr(options)] = updates, list(_cover_updates(updates))
        updates, packaged = cache_by_options[repr(options)]
        updates_by_host[host] = updates
        for key, path, digest in _package_sources(updates, packaged):
            sources.setdefault(key, {})[path] = digest

        host_uses = list(uses_of(host, given, updates))
        items[host] = [*packaged, *_cover_settings(given), *_cover_tasks(host_uses, tasks)]
        uses += host_uses

    return Content(content_rows(items), uses, sources, updates_by_host)


def _package_sources(updates: Iterable[Update], covered: Iterable[Covered]) -> Iterator[tuple[str, str, str]]:
    """Yield key, path and planned hash of each package and answer file on the control node."""
    hashes = {item.name: item.sha256 for item in covered}
    for update in updates:
        path = source_path(update, None) if _package_name(update) in hashes else None
        if path and path.startswith("/"):
            yield update["id"], path, hashes[_package_name(update)]
        if answers := update.get("answer_file"):
            yield update["id"], answers, hashes[_answer_file_name(update)]


def _cover_updates(updates: Iterable[Update]) -> Iterator[Covered]:
    """Yield the packages and command lines of catalogue entries."""
    for update in updates:
        if not kind_of(update).has_package:
            continue
        if update.get("answer_file"):
            yield _cover_answer_file(update)
        if digest := _hash_package(update):
            yield Covered(PACKAGES, _package_name(update), _hash_media(update, digest) or digest)
        lines = [*(update[key] for key in _COMMAND_KEYS), effective_log_path(update)]
        yield _cover_command(row_name(COMMANDS, update["id"]), lines)


def _cover_answer_file(update: Update) -> Covered:
    try:
        digest = answer_file.fingerprint(update)
    except Refused:
        # The preflight checks report it. The plan is still made, because it may have to restore a server.
        digest = sha256("unreadable")
    return Covered(COMMANDS, _answer_file_name(update), digest)


def _answer_file_name(update: Update) -> str:
    return f"The answer file of {update['id']}"


def _cover_command(name: str, lines: Any) -> Covered:
    """Return command lines with a hash of all their characters."""
    public = scrub_strictly(lines)
    public_hash = sha256(public)
    if HIDDEN not in canonical(public):
        return Covered(COMMANDS, name, public_hash)
    return Covered(COMMANDS, name, slow_hash(json.dumps(lines, sort_keys=True, default=str), public_hash))


def _hash_media(update: Update, catalogue_hash: str) -> str:
    """Return the hash of all files of installation media on the control node, or "" for any other package.

    ``catalogue_hash``: the hash of what the catalogue says of them.
    """
    path = update["package"]["path"] or ""
    if not (kind_of(update).is_cumulative_update and path.startswith("/")):
        return ""
    try:
        return digest_of_medium(path, folders().cache_folder)
    except OSError, ValueError:
        # No copy has this hash. The plan is still made, because it may have to restore a server.
        return sha256([catalogue_hash, "unreadable"])


def without_outdated_copies(hosts: Mapping[str, HostFacts], updates: Iterable[Update]) -> dict[str, HostFacts]:
    """Return the data of the servers, in which a copy of other installation media than today's does not count.

    A server whose update has begun keeps its copy, because Setup has to resume from it.
    """
    result = dict(hosts)
    for update in updates:
        for host, facts in result.items():
            copy = facts["packages"].get(update["id"], {})
            if not copy.get("sha256") or facts.get("under_way") or _hash_media(update, "") in ("", copy["sha256"]):
                continue
            result[host] = {**facts, "packages": {**facts["packages"], update["id"]: {**copy, "staged": False}}}
    return result


def _hash_package(update: Update) -> str:
    """Return the hash that a package must have, or else a hash of what is known of it. Empty without a package."""
    package = update["package"]
    path = package["path"] or ""
    required_hash = package["sha256"] or ""
    if not kind_of(update).is_cumulative_update:
        if required_hash and package["verify"] == "sha256":
            return str(required_hash)
        if computed := next((file["sha256"] for file in packages_on_control_node([update]).values()), None):
            return str(computed)
    # Nothing proves what is on a share, so its path counts.
    known_facts = [path.casefold() if is_windows_path(path) else "", required_hash, package["size"]]
    return sha256(known_facts) if path or required_hash else ""


def _cover_settings(given: Mapping[str, GivenVariable]) -> Iterator[Covered]:
    """Yield the command lines in the settings of a server. ``given``: its variables by setting."""
    for name in filter(given.__contains__, _COMMANDS):
        yield _cover_command(PREFIX + name, value_of(name, given))


def _cover_tasks(uses: Iterable[Use], tasks: CustomTasks) -> Iterator[Covered]:
    """Yield the task files and roles of a server."""
    files: dict[Place, list[str]] = {}
    for use in uses:
        files.setdefault(use.place, []).append(Path(use.file).name)
        yield from of_task_file(tasks.read(use.file), use.place)
    for place, names in files.items():
        if len(names) > 1:
            yield Covered(TASKS, list_name(place), sha256(names))


def of_task_file(reading: Reading, place: Place) -> Iterator[Covered]:
    """Yield a task file, and the files and roles that it includes."""
    for name, digest in reading.hashes:
        yield Covered(TASKS, item_row_name(name, place), digest)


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
    unread = (
        (use, finding) for use in uses for finding in tasks.read(use.file).findings if finding.kind is Kind.UNREAD
    )
    sentences = (
        f"What {use.place} includes ({finding.where}) is neither checked nor covered by the digest, "
        f"because {finding.what}."
        for use, finding in unread
    )
    return list(dict.fromkeys(sentences))
