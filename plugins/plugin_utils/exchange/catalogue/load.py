# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Catalogue of updates: the built-in data file with custom files merged over it, validated as a whole."""

import copy
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cache, partial
from pathlib import Path
from typing import Any

from ...files.paths import Folders
from ...files.yaml_text import Content
from ...formats.update import Update
from ...hosts.errors import Refused
from ...updates.kinds import has_four_part_build
from ...updates.log_path_problems import find_log_path_problem
from ...wording.repeated_parts import with_line
from . import hotfixes
from .builds import DATA, load_data
from .catalogue_file import (
    CatalogueFile,
    listed_hash,
    locate_answer_file,
    normalise_content,
    read,
    suggest_key,
    with_files,
    with_task_file,
)
from .check import (
    DEFAULTS,
    LOG_DEFAULTS,
    PACKAGE_DEFAULTS,
    TASK_FILES,
    CatalogueError,
    Mistake,
    as_update,
    check,
    describe_missing_keys,
    without_package,
)
from .cumulative_updates import apply_site_choices, complete_new_entry, site_choices
from .cumulative_updates import builtin_entries as cumulative_updates
from .cumulative_updates import with_defaults as with_cumulative_defaults
from .merging import mapping_in, merge
from .package_folder import read_folder
from .security_updates import builtin_entries as security_updates
from .security_updates import with_defaults

EXCHANGE_ROOT = r"C:\EXCHSRVR"
"""Folder of Exchange 5.5, until it has been read from a host."""
_BUILTIN_TASKS = Path(__file__).parents[4] / "roles" / "update_tasks" / "tasks"


def load(
    paths: Sequence[str] = (),
    folders: Folders | None = None,
    needed: Collection[str] = (),
    unusable: list[CatalogueError] | None = None,
) -> dict[str, Update]:
    """Return all updates by id, with every field and their ``id``. Raises CatalogueError.

    ``paths``: YAML mappings of update ids, merged over the built-in file in their order: mappings key by key,
    everything else as a whole. A folder among them contains packages. ``folders``: base folders of relative paths.
    ``needed``: updates of the run, whose packages have to exist if they are given by a relative path.
    ``unusable``: collects the error of each package that cannot be used, instead of raising it.
    """
    folders = folders or Folders()
    sources = [_builtin_file()]
    custom_files = []
    for path in paths:
        if Path(path).is_dir():
            sources.append(_read_package_folder(path, sources, paths, folders, unusable))
        else:
            file = read(path, dict.fromkeys(key for source in sources for key in source.entries))
            sources.append(file)
            custom_files.append(file)

    known_keys = {key for source in sources for key in source.entries}
    choices = site_choices(source.entries for source in sources[1:])
    updates: dict[str, Update] = {key: _shallow_copy(update) for key, update in builtin_updates().items()}
    for key in dict.fromkeys(key for source in sources[1:] for key in source.entries):
        sources_of_key = [source for source in sources if key in source.entries]
        entry: Any = {}
        for source in sources_of_key:
            entry = merge(entry, _without_empty_log(source, key))

        # The hash in a file is a demand on the package, which the hash of a folder's package does not replace.
        files_with_hash = [file for file in custom_files if _hash_in(file.entries.get(key, {}))]
        if files_with_hash and isinstance(entry["package"], dict):
            entry["package"]["sha256"] = _hash_in(files_with_hash[-1].entries[key])

        if key not in _builtin_file().entries and not is_msu(entry):
            entry = merge(hotfixes.site_defaults(key, entry), entry)
        if any("command" in file.entries.get(key, {}) for file in custom_files):
            # These describe the default command.
            entry.pop("operator_fallback", None)
            entry.pop("ignores_log_path", None)

        try:
            update = _complete(key, apply_site_choices(complete_new_entry(key, entry), choices), known_keys)
        except Mistake as mistake:
            raise _locate_mistake(mistake, key, entry, sources_of_key) from None

        if not any("final" in mapping_in(file.entries.get(key, {}), "log") for file in custom_files):
            update["log"]["final"] = _inherited_final_phrases(update)
        if find_log_path_problem(update):
            update["log_path_source"] = _locate_key(f"{key}.log.path", sources_of_key)

        sources_of_path = [source for source in sources_of_key if source.has(f"{key}.package.path")]
        package_source = (sources_of_path or files_with_hash or sources_of_key)[-1]
        updates[key] = with_files(package_source, update, folders, needed=key in needed)
        if answer_file := update.get("answer_file"):
            named_in = next(source for source in reversed(sources_of_key) if "answer_file" in source.entries[key])
            updates[key]["answer_file"] = locate_answer_file(named_in, answer_file, folders)
        for task in TASK_FILES:
            if update.get(task):
                task_source = next(source for source in reversed(sources_of_key) if task in source.entries[key])
                updates[key] = with_task_file(task_source, updates[key], task, folders, needed=key in needed)

    return updates


def _read_package_folder(
    path: str,
    earlier_sources: Sequence[CatalogueFile],
    all_paths: Sequence[str],
    folders: Folders,
    unusable: list[CatalogueError] | None,
) -> CatalogueFile:
    """Return the entries that a folder of packages adds to the sources before it."""
    earlier_entries: dict[str, dict[str, Any]] = {}
    for source in earlier_sources:
        earlier_entries |= {key: {**earlier_entries.get(key, {}), **entry} for key, entry in source.entries.items()}
    described_entries = {key: entry for key, entry in earlier_entries.items() if "result" in entry}
    find_hash = partial(_find_hash, all_paths, folders)
    folder = read_folder(path, described_entries, find_hash, folders.cache_folder, unusable)
    for key, entry in folder.entries.items():
        # These may come from the name of a file, so they only fill gaps.
        for name in {"title", "kb", "applies"} & entry.keys():
            if earlier_entries.get(key, {}).get(name):
                del entry[name]
    return folder


def _locate_mistake(
    mistake: Mistake, key: str, entry: Mapping[str, Any], sources: Sequence[CatalogueFile]
) -> CatalogueError:
    """Return the error for a mistake in a merged entry, with the file and the line that have caused it."""
    builtin = _builtin_file()
    # The built-in file is correct, so blame the custom file with that key, or the last one that changes the entry.
    source = next((file for file in reversed(sources) if file.has(mistake.key) and file is not builtin), sources[-1])
    if key not in builtin.entries and not {"title", "tasks"} & set(entry) and not has_four_part_build(entry):
        hint = f"a new one needs {describe_missing_keys(entry)}"
        return source.mistake(key, f"this update is unknown{suggest_key(key, builtin.entries)}; {hint}")
    return source.wrong_value(mistake.key, mistake.expected)


def _find_hash(paths: Sequence[str], folders: Folders, key: str, name: str) -> str:
    """Return the hash that the last catalogue file with one has for a package, also if it comes after the folder."""
    for path in reversed(paths):
        if Path(path).is_dir():
            continue
        # A mistake is reported when it is the file's turn, and all keys before it are known.
        with suppress(CatalogueError):
            if digest := listed_hash(read(path, [*_builtin_file().entries, key]), key, name, folders):
                return digest
    return ""


def _hash_in(entry: Mapping[str, Any]) -> Any:
    return mapping_in(entry, "package").get("sha256")


def _without_empty_log(source: CatalogueFile, key: str) -> Mapping[str, Any]:
    """Return an entry without an empty ``log``, and without empty keys below it. YAML reads them as null.

    A written ``null`` below ``log`` still removes the built-in value.
    """
    entry = dict(source.entries[key])
    log = entry.pop("log", None)
    if isinstance(log, Mapping):
        empty = [name for name, value in log.items() if value is None and source.is_empty(f"{key}.log.{name}")]
        log = {name: value for name, value in log.items() if name not in empty}
    return entry if log is None else {**entry, "log": log}


def _locate_key(key_path: str, sources: Sequence[CatalogueFile]) -> str:
    source = next((file for file in reversed(sources) if file.has(key_path)), sources[-1])
    return with_line(source.path, source.content.line(key_path))


def _inherited_final_phrases(update: Update) -> list[str]:
    """Return ``log.final`` without the phrases that the site has removed from the built-in ``log.failure``."""
    builtin_phrases = mapping_in(_builtin_file().entries.get(update["id"], {}), "log").get("failure", [])
    kept = {phrase.casefold() for phrase in update["log"]["failure"]}
    return [phrase for phrase in update["log"]["final"] if phrase not in builtin_phrases or phrase.casefold() in kept]


@cache
def _builtin_file() -> CatalogueFile:
    """Return the built-in entries: those of the file, and those of the tables of cumulative and security updates."""
    # Line numbers are not needed for this file, and finding them would take most of the time.
    file = normalise_content(str(DATA / "updates.yml"), Content(load_data("updates.yml")))
    for key, entry in file.entries.items():
        if defaults := hotfixes.builtin_defaults(key, entry):
            entry |= merge(defaults, entry)
        entry |= {name: str(_BUILTIN_TASKS / entry[name]) for name in TASK_FILES if name in entry}
    return replace(file, entries={**file.entries, **cumulative_updates(), **security_updates()})


@cache
def builtin_updates() -> Mapping[str, Update]:
    """Return the built-in entries, completed without any custom file. Callers must not change them."""
    builtin = _builtin_file()
    return {key: _complete(key, entry, set(builtin.entries)) for key, entry in builtin.entries.items()}


def _shallow_copy(update: Update) -> Update:
    """Return a copy whose parts a caller may change. A deep copy would cost each task some milliseconds."""
    fields = {name: value.copy() if isinstance(value, (dict, list)) else value for name, value in update.items()}
    return as_update(fields)


def log_path(update: Update, folder: str) -> str | None:
    """Return the path of the installer's log on a host. ``folder``: the update's own folder there."""
    path = update["log"]["path"]
    exchange = str(update.get("exchange") or EXCHANGE_ROOT)
    return path.format(folder=folder, exchange=exchange, drive=exchange[:2]) if path else None


def unfold(command: str) -> str:
    """Return a command without the line breaks that YAML's ``>`` leaves: the last one, and those before indented lines.

    That is not done while loading, because approved digests cover a command as it is written.
    """
    lines = command.strip().split("\n")
    if all(line.startswith(" ") for line in lines[1:]):
        return " ".join(line.strip() for line in lines)
    # These may be several commands.
    return command.strip()


def fill_command_line(template: str, update: Update, package: str, folder: str) -> str:
    """Return a command line of the catalogue with its placeholders filled in. ``folder``: the update's own."""
    try:
        return unfold(template).format(package=package, folder=folder, log=log_path(update, folder) or "")
    except (KeyError, IndexError, ValueError, AttributeError) as error:
        raise CatalogueError(
            "(command line)", template, "no placeholder but {folder}, {log}, {package} is expected"
        ) from error


def fill_folder(line: str | None, folder: str, title: str, variable: str) -> str:
    """Return the custom command line for the setup of ``title``, with {folder} filled in.

    Raises Refused if ``variable`` is not set, or for another placeholder.
    """
    if not line:
        raise Refused(
            f"no command line is known for an unattended upgrade of {title}",
            remedy=f"Use the method operator, or specify your own command line ({variable}).",
        )
    try:
        return unfold(line).format(folder=folder)
    except (KeyError, IndexError, ValueError, AttributeError) as error:
        raise Refused(
            f"the Setup command line for {title} contains an unknown placeholder: {error}",
            remedy="Use only {folder}, and double any literal brace.",
        ) from error


def is_msu(update: Mapping[str, Any]) -> bool:
    """Return whether the package is a .msu, as for modern Windows."""
    package = mapping_in(update, "package")
    return any(str(package.get(key) or "").lower().endswith(".msu") for key in ("file", "path"))


def _complete(key: str, entry: Mapping[str, Any], known: set[str]) -> Update:
    entry = without_package(key, entry)
    if is_msu(entry):
        result = {"result": {"hotfix": entry["kb"]}} if entry.get("kb") else {}
        entry = merge({**load_data("msu.yml"), **result}, entry)

    entry = with_cumulative_defaults(with_defaults(hotfixes.with_implied_databases(entry)))
    update = {**copy.deepcopy(DEFAULTS), **entry, "id": key}
    for name, defaults in (("package", PACKAGE_DEFAULTS), ("log", LOG_DEFAULTS)):
        given = update.get(name)
        if given is not None and not isinstance(given, dict):
            raise Mistake(f"{key}.{name}", "a mapping is expected")
        update[name] = {**copy.deepcopy(defaults), **(given or {})}

    if isinstance(update["requires"], list):
        # YAML 1.1 reads a bare "on" as true.
        update["requires"] = [
            {"on" if name is True else name: value for name, value in requirement.items()}
            if isinstance(requirement, dict)
            else requirement
            for requirement in update["requires"]
        ]

    check(key, update)
    for index, requirement in enumerate(update["requires"]):
        if requirement["update"] not in known or requirement["update"] == key:
            raise Mistake(f"{key}.requires[{index}].update", "the id of another update in the catalogue is expected")

    update["exit_codes"] = {code: {"restart": False, **meaning} for code, meaning in update["exit_codes"].items()}
    return as_update(update)
