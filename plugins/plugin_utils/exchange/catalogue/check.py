# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Fields of an entry in the catalogue of updates, and their validation. Pure."""

import re
import string
from collections.abc import Mapping
from typing import Any, Final, TypeGuard

from ...files.paths import is_windows_path
from ...formats.update import Update
from ...updates.cumulative import CHOICES, DIRECTORY_PARTS
from ...updates.kinds import KIND_NAMES, Kind, has_four_part_build, kind_of
from ...updates.levels import WINDOWS
from ...updates.procedures import PROCEDURES
from ...updates.security import is_release
from ...updates.versions import build_numbers
from ...wording.lists import join_with
from ...wording.repeated_parts import with_line

PLACEHOLDERS = frozenset({"package", "folder", "log"})
LOG_PLACEHOLDERS = frozenset({"folder", "exchange", "drive"})
"""Placeholders in the path of a log: the update's folder on the host, the folder of Exchange, and the drive of the
latter."""
RESTARTS = ("asked", "always", "never")
"""Restart after the installation: if the installer asks for it, always, or never."""
_SYSTEMS = (
    "nt4",
    "2000",
    "server2003",
    "server2012r2",
    "server2016",
    "server2019",
    "server2022",
    "server2025",
)

EDITIONS = (None, "small_business")
"""Editions to which an update can be limited, such as Small Business Server."""
_SUITE_PARTS = frozenset({"windows_service_pack", "suite_service_pack"})
"""Other service packs that the service pack of a suite contains."""

REQUIRED_KEYS = ("id", "title", "kind", "product", "from", "result", "package", "exit_codes", "log")
"""Keys of an entry without a default."""
KEYS_OF_NEW_ENTRY = {
    "title": "a text",
    "kind": join_with("or", KIND_NAMES),
    "product": join_with("or", [*reversed(PROCEDURES), WINDOWS]),
    "from": "such as [{service_pack: 2}]",
    "result": "such as {hotfix: KB123456}",
    "exit_codes": "such as {0: {meaning: success, success: true}}",
}
"""What a site has to write if nothing supplies it, and in which form."""
DEFAULTS: dict[str, Any] = {
    "kb": None,
    "release": None,
    "applies": None,
    "edition": None,
    "requires": [],
    "upgrades": {},
    "choices": {},
    "directory": None,
    "licence": None,
    "tenant_configuration": None,
    "upgrades_virtual_server": False,
    "extract": None,
    "command": None,
    "restart": "asked",
    "minutes": 30,
    "databases": False,
    "database_minutes": 0,
    "returns_early": False,
    "processes": ["update.exe", "setup.exe"],
    "afterwards": None,
    "notes": [],
}
TASK_FILES: Final = ("check", "prepare", "tasks", "client")
"""Keys of an update that is a task file. ``client``: the bare call of win_updates, which the lab plays."""
_KEYS_WITHOUT_PACKAGE = ("title", "kind", "product", "kb", "applies", "restart", "minutes", "afterwards", "notes")
"""The other keys that such an update may have."""
PACKAGE_DEFAULTS: dict[str, Any] = {
    "file": None,
    "path": None,
    "sha256": None,
    "size": None,
    "languages": ["en"],
    "verify": "sha256",
}
LOG_DEFAULTS: dict[str, Any] = {
    "path": None,
    "folder": None,
    "success": [],
    "failure": [],
    "final": [],
    "in_use": None,
    "ignore": None,
}
"""``folder``: where an installer writes a log whose name it chooses itself. Messages name it instead of ``path``."""
RESULT_KEYS = ("service_pack", "build", "hotfix", *sorted(_SUITE_PARTS))
WHOLE_FILE = "(file)"
"""Key of a mistake that concerns the whole file."""


class Mistake(Exception):
    """A mistake in an entry: at which key, and what is expected there."""

    def __init__(self, key: str, expected: str) -> None:
        super().__init__(f"{key}: {expected}")
        self.key = key
        self.expected = expected


class CatalogueError(Exception):
    """A mistake in a catalogue: in which file and line, at which key, and what is expected there."""

    remedy = "Correct the file."

    def __init__(self, file: str, key: str, expected: str, line: int | None = None) -> None:
        where = with_line(file, line)
        super().__init__(f"{where}: {expected}" if key == WHOLE_FILE else f"{where}: {key}: {expected}")
        self.file = file
        self.key = key
        self.expected = expected
        self.line = line


def as_update(entry: Mapping[str, object]) -> Update:
    """Return an entry that has passed ``check`` as an update. Raises Mistake if it lacks a key."""
    if not _is_complete(entry):
        raise Mistake(str(entry.get("id")), "every field of an update is expected")
    return entry


def _is_complete(entry: Mapping[str, object]) -> TypeGuard[Update]:
    return entry.keys() >= {*REQUIRED_KEYS, *DEFAULTS}


def describe_missing_keys(entry: Mapping[str, Any]) -> str:
    """Return all required keys that an entry lacks, each with its form."""
    forms = _missing_keys(entry)
    text = join_with("and", [f"{name} ({form})" for name, form in forms.items()])
    if "exit_codes" in forms and entry.get("product") != WINDOWS:
        text += ". A hotfix of Exchange 5.5, 2000 or 2003 needs only package, if it is named like exchange2003-kb123456"
    return text


def _missing_keys(entry: Mapping[str, Any]) -> dict[str, str]:
    forms = dict(KEYS_OF_NEW_ENTRY)
    if entry.get("product") == WINDOWS and kind_of(entry).has_package:
        forms["applies"] = "such as {os: [server2003], os_service_pack: [2]}"
    return {name: form for name, form in forms.items() if entry.get(name) is None}


def check(key: str, update: dict[str, Any]) -> None:
    """Validate every field of an update. Raises Mistake for all missing ones, or for the first wrong one."""

    def require(is_valid: bool, name: str, expected: str) -> None:
        if not is_valid:
            raise Mistake(f"{key}.{name}", expected)

    if missing := list(_missing_keys(update)):
        raise Mistake(f"{key}.{missing[0]}", f"the entry needs {describe_missing_keys(update)}")
    require(isinstance(update.get("title"), str), "title", "a string is expected")
    require(update.get("kind") in KIND_NAMES, "kind", f"{join_with('or', KIND_NAMES)} is expected")
    kind = kind_of(update)
    require(
        update.get("product") in (*PROCEDURES, WINDOWS),
        "product",
        f"one of {', '.join(reversed(PROCEDURES))} and {WINDOWS} is expected",
    )
    require(
        update["kb"] is None or _is_hotfix(update["kb"]),
        "kb",
        "KB and the article number, or null, is expected",
    )
    require(
        update["release"] is None or (isinstance(update["release"], str) and is_release(update["release"])),
        "release",
        "a name such as exchange-2026-10-su is expected",
    )
    is_for_windows = not kind.is_for_exchange
    require(
        (update["product"] == "windows") == is_for_windows,
        "product",
        "windows is expected for a windows_hotfix, and only there",
    )
    editions = (None,) if is_for_windows else EDITIONS
    require(update["edition"] in editions, "edition", "small_business or null is expected")
    require(_is_text_or_null(update["afterwards"]), "afterwards", "a string is expected")
    require(update["restart"] in RESTARTS, "restart", "asked, always or never is expected")
    require(_is_whole_number(update["minutes"]) and update["minutes"] > 0, "minutes", "a number of minutes is expected")
    if kind.has_package or update["applies"] is not None:
        _check_applies(key, is_for_windows, update["applies"])
    for name in TASK_FILES:
        task_file = update.get(name)
        require(
            kind.installs_by_tasks or task_file is None,
            name,
            "it is only valid for an update with tasks and no package",
        )
        is_required = name == "tasks" and kind.installs_by_tasks
        require(_is_text_or_null(task_file) and (task_file or not is_required), name, "a task file is expected")
    if not kind.has_package:
        return
    _check_requires(key, update["requires"])
    _check_from(key, update.get("from"))
    require(isinstance(update["upgrades_virtual_server"], bool), "upgrades_virtual_server", "true or false is expected")
    require(not (is_for_windows and update["upgrades_virtual_server"]), "upgrades_virtual_server", "false is expected")
    _check_cumulative(key, update)
    if not has_four_part_build(update):
        _check_result(key, kind, update["upgrades_virtual_server"], update.get("result"))
    _check_package(key, update["package"])
    _check_log(key, update["log"])
    for name in ("extract", "command"):
        require(_is_text_or_null(update[name]), name, "a command line or null is expected")
        if update[name]:
            _check_placeholders(f"{key}.{name}", update[name], PLACEHOLDERS)
    if update.get("answer_file") is not None:
        _check_answer_file(key, update)
    codes: Any = update.get("exit_codes")
    require(isinstance(codes, dict) and bool(codes), "exit_codes", "a mapping of exit codes is expected")
    for code, meaning in codes.items():
        require(_is_whole_number(code), f"exit_codes.{code}", "a whole number is expected as the key")
        require(
            _is_exit_code_entry(meaning),
            f"exit_codes.{code}",
            "meaning (a string) and success are expected, and optionally restart and again (true or false) and "
            "remedy (a string)",
        )
    require(isinstance(update["databases"], bool), "databases", "true or false is expected")
    require(_is_whole_number(update["database_minutes"]), "database_minutes", "a number of minutes is expected")
    require(
        update["databases"] or not update["database_minutes"], "database_minutes", "0 is expected without databases"
    )
    require(isinstance(update["returns_early"], bool), "returns_early", "true or false is expected")
    require(_is_list_of_texts(update["processes"]), "processes", "a list of image names is expected")
    notes = update["notes"]
    is_valid = isinstance(notes, list) and all(
        isinstance(note, dict) and set(note) == {"about", "sureness", "source"} for note in notes
    )
    require(is_valid, "notes", "a list of about, sureness and source is expected")


def _check_answer_file(key: str, update: dict[str, Any]) -> None:
    """Validate the path of an answer file, and that the update has an update.exe to give it to."""
    path = update["answer_file"]
    if not _is_text_or_null(path) or is_windows_path(path):
        raise Mistake(f"{key}.answer_file", "the path of a file on the control node is expected")
    if not kind_of(update).is_service_pack or update["product"] not in ("2000", "2003") or update["edition"]:
        raise Mistake(f"{key}.answer_file", "only a service pack of Exchange 2000 or 2003 takes one: null is expected")

    package_path = update["package"]["path"]
    if update["command"] or not package_path:
        return

    if update["extract"]:
        # The trial of the unpacking would start Setup on a server that is in service.
        if "{package}" in update["extract"] and re.search(r"[\\/]i386[\\/]update\.exe$", package_path, re.IGNORECASE):
            raise Mistake(f"{key}.package.path", "this Setup is already unpacked, so extract: null is expected with it")
        return

    # From anywhere else, update.exe would be copied without the files that it installs.
    if not re.fullmatch(r"[a-z]:\\(.*\\)?update\.exe", package_path, re.IGNORECASE):
        expected = (
            "with answer_file and without extract, the unpacked update.exe on a drive of the server is expected, "
            r"such as D:\sp\setup\i386\update.exe"
        )
        raise Mistake(f"{key}.package.path", expected)


def _is_exit_code_entry(entry: Any) -> bool:
    return (
        isinstance(entry, dict)
        and {"meaning", "success"} <= set(entry) <= {"meaning", "success", "restart", "again", "remedy"}
        and isinstance(entry["meaning"], str)
        and isinstance(entry.get("remedy", ""), str)
        and all(isinstance(entry[name], bool) for name in ("success", "restart", "again") if name in entry)
    )


def without_package(key: str, entry: Mapping[str, Any]) -> dict[str, Any]:
    """Complete an update that is a task file or a restart, and return any other one as it is.

    Raises Mistake for a key that only an update with a package has.
    """
    completed = {"kind": "tasks", **entry} if "tasks" in entry and "result" not in entry else dict(entry)
    if kind_of(completed).has_package:
        return completed
    for name in entry:
        if name not in (*_KEYS_WITHOUT_PACKAGE, *TASK_FILES):
            raise Mistake(f"{key}.{name}", "it is only valid for an update with a package and no tasks")
    if isinstance(completed.get("applies"), dict):
        completed["applies"] = {"os_service_pack": [0], **completed["applies"]}
    empty_fields: dict[str, Any] = {"from": [], "result": {}, "exit_codes": {}, "processes": []}
    return {"product": WINDOWS, **empty_fields, **dict.fromkeys(TASK_FILES), **completed}


def _check_cumulative(key: str, update: dict[str, Any]) -> None:
    """Validate the fields that only cumulative updates have, and the path of the medium."""
    is_cumulative = kind_of(update).is_cumulative_update
    if is_cumulative and not has_four_part_build(update):
        raise Mistake(f"{key}.result", "build: its four numbers are expected, as in 15.2.1748.10")

    upgrades = update["upgrades"]
    is_valid = (
        isinstance(upgrades, dict) and bool(upgrades) == is_cumulative and all(map(build_numbers, upgrades.values()))
    )
    if not is_valid:
        raise Mistake(f"{key}.upgrades", "products with the lowest build are expected (cumulative updates only)")

    choices = update["choices"]
    for name, chosen in choices.items() if isinstance(choices, dict) else [("", None)]:
        if name not in CHOICES or not is_cumulative:
            raise Mistake(f"{key}.choices", f"{join_with('and', list(CHOICES))} are expected (cumulative updates only)")
        if chosen is not None and not _is_valid_choice(name, chosen):
            raise Mistake(f"{key}.choices.{name}", f"{_one_of(CHOICES[name])} is expected")

    if is_cumulative != isinstance(update["licence"], str):
        raise Mistake(f"{key}.licence", "the switch that accepts it is expected (cumulative updates only)")

    numbers = update["directory"]
    if numbers is not None:
        is_valid = (
            is_cumulative
            and isinstance(numbers, dict)
            and set(numbers) == set(DIRECTORY_PARTS)
            and all(map(_is_whole_number, numbers.values()))
        )
        if not is_valid:
            expected = f"the numbers of {', '.join(DIRECTORY_PARTS)} are expected (cumulative updates only)"
            raise Mistake(f"{key}.directory", expected)

    tenant = update["tenant_configuration"]
    if tenant is not None and not (is_cumulative and isinstance(tenant, str) and tenant):
        expected = "the path of a file with the Exchange Online settings is expected (cumulative updates only)"
        raise Mistake(f"{key}.tenant_configuration", expected)

    path = str(update["package"].get("path") or "")
    # An image is allowed on the control node, which can read it and copies its files in any case.
    allowed_ending = r"[\\/]setup\.exe$" if is_windows_path(path) else r"([\\/]setup\.exe|\.iso)$"
    if is_cumulative and path and not re.search(allowed_ending, path, re.IGNORECASE):
        expected = (
            "the full path of Setup.exe in the extracted installation media is expected. The Windows command line "
            "cannot mount an ISO file: extract it to a share and specify \\\\SERVER\\SHARE\\FOLDER\\Setup.exe, or "
            "specify its path on the control node"
        )
        raise Mistake(f"{key}.package.path", expected)


def _is_valid_choice(name: str, chosen: Any) -> bool:
    """Return whether a choice allows a value. 1 and 0 do not count as true and false, although Python equates them."""
    return any(chosen is option or (isinstance(option, str) and chosen == option) for option in CHOICES[name])


def _one_of(words: tuple[Any, ...]) -> str:
    names = [str(word).lower() for word in words]
    return join_with("or", names)


def _check_result(key: str, kind: Kind, upgrades: bool, result: Any) -> None:
    if kind.shown_by == "service_pack":
        needed = {"service_pack", "build"}
        is_valid = isinstance(result, dict) and needed <= set(result) <= needed | _SUITE_PARTS
        expected = (
            "service_pack and build, both whole numbers, are expected (and windows_service_pack, suite_service_pack "
            "if it installs these)"
        )
    else:
        is_valid = isinstance(result, dict) and {"hotfix"} <= set(result) <= {"hotfix", "build"}
        is_valid = is_valid and _is_hotfix(result["hotfix"]) and ("build" in result or not upgrades)
        expected = "hotfix: KB and its number is expected (and build if the hotfix upgrades virtual servers)"
    if not is_valid or not all(_is_whole_number(value) for name, value in result.items() if name != "hotfix"):
        raise Mistake(f"{key}.result", expected)


def _check_applies(key: str, is_for_windows: bool, value: Any) -> None:
    if not is_for_windows:
        if value is not None:
            raise Mistake(f"{key}.applies", "null is expected for an Exchange update")
        return
    is_valid = isinstance(value, dict) and set(value) == {"os", "os_service_pack"}
    is_valid = is_valid and all(isinstance(value[name], list) and value[name] for name in value)
    if (
        not is_valid
        or not set(value["os"]) <= set(_SYSTEMS)
        or not all(map(_is_whole_number, value["os_service_pack"]))
    ):
        expected = "{os: [...], os_service_pack: [...]} with " + ", ".join(_SYSTEMS) + " and whole numbers is expected"
        raise Mistake(f"{key}.applies", expected)


def _check_requires(key: str, requirements: Any) -> None:
    if not isinstance(requirements, list) or not all(map(_is_requirement, requirements)):
        expected = "a list of {update: KEY, on: cluster} is expected; on is cluster or any"
        raise Mistake(f"{key}.requires", expected)


def _is_requirement(value: Any) -> bool:
    if not isinstance(value, dict) or set(value) != {"update", "on"}:
        return False
    return isinstance(value["update"], str) and value["on"] in ("cluster", "any")


def _check_from(key: str, levels: Any) -> None:
    if not isinstance(levels, list) or not all(map(_is_level, levels)):
        raise Mistake(f"{key}.from", "a list of levels such as {service_pack: 1} is expected (also build, hotfix)")


def _is_level(level: Any) -> bool:
    if not isinstance(level, dict) or not level or not set(level) <= {"service_pack", "build", "hotfix"}:
        return False
    if "hotfix" in level and not _is_hotfix(level["hotfix"]):
        return False
    return all(_is_whole_number(level[name]) for name in ("service_pack", "build") if name in level)


def _check_package(key: str, package: dict[str, Any]) -> None:
    for name in ("file", "path"):
        value = package[name]
        is_valid = value is None or (isinstance(value, str) and bool(value) and not set(value) & set('"%!\r\n'))
        if not is_valid:
            raise Mistake(f"{key}.package.{name}", 'a path without the characters " % ! is expected')
    if package["file"] and set(package["file"]) & set("\\/:"):
        raise Mistake(f"{key}.package.file", "a file name without a folder is expected")
    if package["size"] is not None and not _is_whole_number(package["size"]):
        raise Mistake(f"{key}.package.size", "a number of bytes is expected")
    if package["verify"] not in ("sha256", "size"):
        raise Mistake(f"{key}.package.verify", "sha256 or size is expected")
    if not isinstance(package["languages"], list):
        raise Mistake(f"{key}.package.languages", "a list is expected")


def _check_log(key: str, log: dict[str, Any]) -> None:
    for name in ("path", "folder", "in_use", "ignore"):
        if not _is_text_or_null(log[name]):
            raise Mistake(f"{key}.log.{name}", "a string or null is expected")
    for name in ("success", "failure", "final"):
        if not _is_list_of_texts(log[name]):
            raise Mistake(f"{key}.log.{name}", "a list of phrases is expected")
    if log["path"]:
        _check_placeholders(f"{key}.log.path", log["path"], LOG_PLACEHOLDERS)


def _check_placeholders(key: str, template: str, known: frozenset[str]) -> None:
    expected = "no placeholder but " + ", ".join("{" + name + "}" for name in sorted(known)) + " is expected"
    try:
        fields = [(name, spec, conversion) for unused, name, spec, conversion in string.Formatter().parse(template)]
    except ValueError as error:
        raise Mistake(key, f"{expected} (double any literal brace)") from error
    for name, spec, conversion in fields:
        if name is not None and (name not in known or spec or conversion):
            raise Mistake(key, expected)


def _is_list_of_texts(value: Any) -> bool:
    return isinstance(value, list) and all(isinstance(item, str) and item for item in value)


def _is_text_or_null(value: Any) -> bool:
    return value is None or (isinstance(value, str) and bool(value))


def _is_whole_number(value: Any) -> bool:
    return isinstance(value, int) and not isinstance(value, bool) and value >= 0


def _is_hotfix(value: Any) -> bool:
    return isinstance(value, str) and bool(re.fullmatch(r"KB\d{6,7}[a-z]?", value))
