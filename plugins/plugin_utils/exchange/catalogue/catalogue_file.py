# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parser for catalogue files as people write them. It produces the form that ``check`` expects.

Unambiguous variants are accepted: keys in other capitals, a number in quotes, KB 912442. Anything else stays as it is,
and ``check`` says what is expected.
"""

import difflib
import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import lru_cache
from pathlib import Path
from typing import Any, Literal

from ...files import limits
from ...files.hashes import read_hash
from ...files.paths import Folders, exists, find, is_windows_path, normalise_path
from ...files.text import decode, looks_like_ini
from ...files.yaml_text import Content, YamlMistake, parse, plain_name
from ...formats.update import Update
from ...hosts.errors import Refused
from .check import (
    DEFAULTS,
    LOG_DEFAULTS,
    PACKAGE_DEFAULTS,
    REQUIRED_KEYS,
    RESULT_KEYS,
    TASK_FILES,
    WHOLE_FILE,
    CatalogueError,
)
from .merging import mapping_in

GUIDE = "security_update_guide"
"""Key of Microsoft's published builds, which ``guide_file.py`` parses. It cannot be the id of an update."""
_EXIT_CODE_KEYS = ("meaning", "success", "restart", "again", "remedy")
_NUMBER_KEYS = ("minutes", "database_minutes")
# Accepts 113246208, 113.246.208, and the form of Windows: 108 MB (113,246,208 bytes).
_BYTES = re.compile(
    r"(?:^|[\s(])(\d{1,3}([.,'\u2019 \u00a0\u202f_])\d{3}(?:\2\d{3})*|\d+)\s*(?:bytes?)?\)?$", re.IGNORECASE
)
# Texts that can be the name of a file, but not a hash.
_FILE_NAME = re.compile(r"[^\n]*[./][^\n]*|SHA256SUMS?", re.IGNORECASE)


@dataclass(frozen=True)
class CatalogueFile:
    """A catalogue file that has been read."""

    path: str
    content: Content
    entries: Mapping[str, dict[str, Any]]
    harmful: Mapping[str, Any] = field(default_factory=dict)
    """Updates that harm Exchange, as written in the file. ``harmful.py`` parses them."""

    def text(self, key_path: str, value: Any) -> str:
        """Return a single value as it is written, or "" if there is none."""
        return "" if value is None else self.content.texts.get(plain_name(key_path), str(value)).strip("'\"")

    def has(self, key_path: str) -> bool:
        """Return whether the file contains a key."""
        return plain_name(key_path) in self.content.lines

    def is_empty(self, key_path: str) -> bool:
        """Return whether the file has a key with no single value behind it."""
        return self.has(key_path) and not self.content.texts.get(plain_name(key_path))

    def wrong_value(self, key_path: str, expected: str) -> CatalogueError:
        """Return the error for a value that is not as expected, with the text that is there instead."""
        text = self.content.texts.get(plain_name(key_path))
        # Somebody may write the key itself in place of the answer.
        is_shown = text and not key_path.endswith(".product_key")
        return self.mistake(key_path, f"{expected}, not '{text}'" if is_shown else expected)

    def mistake(self, key_path: str, expected: str) -> CatalogueError:
        """Return the error for a key, with the line that it is on."""
        return CatalogueError(
            self.path, key_path, expected, self.content.line("" if key_path == WHOLE_FILE else key_path)
        )


def read(path: str, known: Iterable[str] = ()) -> CatalogueFile:
    """Read a file. The result is cached until the file changes, so callers must copy entries before they change them.

    ``known``: ids of the updates that exist without the file. Raises CatalogueError.
    """
    try:
        state = Path(path).stat()
        return _read(path, tuple(known), state.st_mtime_ns, state.st_size)
    except OSError as error:
        raise CatalogueError(path, WHOLE_FILE, f"cannot be read: {error.strerror}") from error


@lru_cache(maxsize=32)
def _read(path: str, known: tuple[str, ...], modified_at: int, size: int) -> CatalogueFile:
    try:
        content = parse(decode(limits.read(path)))
    except YamlMistake as error:
        raise CatalogueError(path, error.place or WHOLE_FILE, error.text, error.line) from error
    return normalise_content(path, content, known)


def normalise_content(path: str, content: Content, known: tuple[str, ...] = ()) -> CatalogueFile:
    """Convert the content of a file into the expected form. Raises CatalogueError."""
    file = CatalogueFile(path, content, {})
    if content.data is None:
        return file
    if not isinstance(content.data, dict):
        raise file.mistake(WHOLE_FILE, "a mapping of update ids is expected")
    entries: dict[str, dict[str, Any]] = {}
    harmful = content.data.get("harmful") or {}
    if not isinstance(harmful, dict):
        raise file.mistake("harmful", "a mapping of names is expected, each with harm and updates")
    for written, entry in content.data.items():
        if written in ("harmful", GUIDE):
            continue
        key = _read_id(file, str(written), known, new=isinstance(entry, dict) and "title" in entry)
        if key in entries:
            raise file.mistake(str(written), f"{key} appears twice, in different spellings")
        if not isinstance(entry, dict):
            raise file.mistake(str(written), "a mapping is expected")
        entries[key] = _read_entry(file, key, entry)
    return CatalogueFile(path, content, entries, harmful)


def _read_id(file: CatalogueFile, written: str, known: tuple[str, ...], *, new: bool) -> str:
    """Return the id of an update. It may be written in any letter case. ``new``: the entry has a title."""
    key = written.lower()
    is_well_formed = re.fullmatch(r"[a-z0-9][a-z0-9.-]*", key) is not None
    if is_well_formed and written == key and (new or written in known):
        return written
    same_spellings = [key for key in known if plain_name(key) == plain_name(written)]
    if same_spellings:
        return same_spellings[0]
    if not is_well_formed:
        raise file.mistake(
            written,
            f"an update id of letters, digits, dots and hyphens is expected{suggest_key(written, known)}",
        )
    return key


def _read_entry(file: CatalogueFile, key: str, written: Mapping[Any, Any]) -> dict[str, Any]:
    """Return an entry with its keys and values in their normal spelling."""
    known_keys = (*REQUIRED_KEYS, *DEFAULTS, *TASK_FILES, "answer_file")
    entry = _rename_keys(file, key, written, known_keys, package_keys=PACKAGE_DEFAULTS)
    for name, keys in (("package", PACKAGE_DEFAULTS), ("log", LOG_DEFAULTS), ("result", RESULT_KEYS)):
        if isinstance(entry.get(name), dict):
            entry[name] = _rename_keys(file, f"{key}.{name}", entry[name], tuple(keys))

    if isinstance(entry.get("exit_codes"), dict):
        entry["exit_codes"] = {
            _read_number(code): _rename_keys(file, f"{key}.exit_codes.{code}", meaning, _EXIT_CODE_KEYS)
            if isinstance(meaning, dict)
            else meaning
            for code, meaning in entry["exit_codes"].items()
        }

    for name in _NUMBER_KEYS:
        if name in entry:
            entry[name] = _read_number(entry[name])
    if entry.get("databases") is False:
        entry.setdefault("database_minutes", 0)

    if isinstance(entry.get("product"), int | float):
        entry["product"] = str(entry["product"])
    if "kb" in entry:
        entry["kb"] = _read_article(entry["kb"])
    if isinstance(entry.get("result"), dict):
        entry["result"] = {
            name: _read_article(value) if name == "hotfix" else _read_number(value)
            for name, value in entry["result"].items()
        }

    if entry.get("answer_file"):
        entry["answer_file"] = _convert(file, f"{key}.answer_file", _read_answer_path, entry["answer_file"])
    if isinstance(entry.get("requires"), list):
        entry["requires"] = [_read_requirement(requirement) for requirement in entry["requires"]]

    package = entry.get("package")
    if isinstance(package, dict):
        for name, read_value in (("size", _read_size), ("sha256", _read_hash), ("path", _read_path)):
            if package.get(name) is not None:
                package[name] = _convert(file, f"{key}.package.{name}", read_value, package[name])
    return entry


def _convert(file: CatalogueFile, key_path: str, read_value: Callable[[Any], Any], value: Any) -> Any:
    try:
        return read_value(value)
    except Refused as error:
        raise file.mistake(key_path, f"{error.message}. {error.remedy}".rstrip(" .")) from None
    except OSError as error:
        raise file.mistake(key_path, f"{error.filename} cannot be read: {error.strerror}") from None
    except ValueError as error:
        raise file.mistake(key_path, str(error)) from None


def _rename_keys(
    file: CatalogueFile,
    key_path: str,
    written: Mapping[Any, Any],
    known: tuple[str, ...],
    package_keys: Iterable[str] = (),
) -> dict[Any, Any]:
    """Return a mapping with its keys in their normal spelling. Raises CatalogueError for unknown keys.

    ``package_keys``: keys that belong below ``package``.
    """
    names = {plain_name(name): name for name in known}
    renamed: dict[Any, Any] = {}
    for key, value in written.items():
        name = names.get(plain_name(str(key)))
        if name is None:
            package_key = next((name for name in package_keys if plain_name(name) == plain_name(str(key))), None)
            hint = (
                f"; it belongs below package: {{{package_key}: ...}}" if package_key else suggest_key(str(key), known)
            )
            hint = hint or f"; {', '.join(sorted(known))} are known"
            raise file.mistake(f"{key_path}.{key}", f"this key is unknown{hint}")
        if name in renamed:
            raise file.mistake(f"{key_path}.{key}", f"{name} appears twice, in different spellings")
        renamed[name] = value
    return renamed


def suggest_key(written: str, known: Iterable[str]) -> str:
    """Return a question that suggests a similar key, or "" if there is none."""
    similar = difflib.get_close_matches(written.casefold(), list(known), n=1)
    return f" (did you mean {similar[0]}?)" if similar else ""


def _read_number(value: Any) -> Any:
    """Return a whole number as int, even if it is in quotes."""
    return int(value) if isinstance(value, str) and re.fullmatch(r"\s*\d{1,18}\s*", value) else value


def _read_article(value: Any) -> Any:
    """Return an article's number as ``KB912442``. People also write 912442, KB 912442, Q912442, KB912442-v2."""
    match = re.fullmatch(r"(?:KB|Q)?[\s-]*(\d{6,7}[a-z]?)(?:-v\d+)?", str(value).strip(), re.IGNORECASE)
    return f"KB{match[1].lower()}" if match and not isinstance(value, bool) else value


def _read_size(value: Any) -> Any:
    """Return a size in bytes, also from the text that Windows shows."""
    match = _BYTES.search(value.strip()) if isinstance(value, str) else None
    return int(re.sub(r"\D", "", match[1])) if match else value


def _read_hash(value: Any) -> str:
    """Return a SHA-256 in lower case. The name of a file that contains it is kept, and read by ``with_files``."""
    text = str(value).strip()
    try:
        return read_hash(text)
    except ValueError:
        if _FILE_NAME.fullmatch(text):
            return text
        raise


def _read_path(value: Any) -> Any:
    if isinstance(value, str) and "{{" in value:
        raise ValueError("variables are not expanded here: a literal path is expected")
    return normalise_path(value, "it") if isinstance(value, str) else value


def _read_answer_path(value: Any) -> Any:
    """Return the path of an answer file. Its pasted text is refused without a quotation: it may have a password."""
    if not isinstance(value, str) or "\n" in value.strip() or looks_like_ini(value):
        raise ValueError("the path of a file on the control node is expected, on one line, and not the file's text")
    return _read_path(value)


def _read_requirement(written: Any) -> Any:
    """Return an item of ``requires`` with the id of its update in lower case."""
    if isinstance(written, dict) and isinstance(written.get("update"), str):
        return {**written, "update": written["update"].lower()}
    return written


def with_files(file: CatalogueFile, update: Update, folders: Folders, *, needed: bool) -> Update:
    """Return an update with the full path of a package on the control node, and with its hash if that is in a file.

    ``needed``: the update belongs to the run, so its files have to exist. Other updates in a catalogue may refer to
    files that do not exist yet; their paths stay as they are written.
    """
    package = update["package"]
    key_path = f"{update['id']}.package"
    search_folders = _with_folder_of(file, folders)

    def find_package(value: str) -> str:
        located = find(value, "it", search_folders)
        return f"{located}/" if Path(located).is_dir() else located

    def read_file(value: str) -> str:
        # A list may have the original name of a file that was renamed since.
        names = [re.split(r"[\\/]", package["path"] or "")[-1], package["file"]]
        return _hash_in_file(value, list(dict.fromkeys(filter(None, names))), search_folders)

    located = package.copy()
    for name in ("path", "sha256"):
        is_local_file, resolve = (_is_on_control_node, find_package) if name == "path" else (_is_hash_file, read_file)
        value = package[name]
        if value and is_local_file(value) and (exists(value, search_folders) or (needed and not value.startswith("/"))):
            located[name] = _convert(file, f"{key_path}.{name}", resolve, value)
    return {**update, "package": located}


def listed_hash(file: CatalogueFile, key: str, name: str, folders: Folders) -> str:
    """Return the hash that a file has for the package ``name`` of an update, or "". Raises CatalogueError."""
    search_folders = _with_folder_of(file, folders)
    value = str(mapping_in(file.entries.get(key, {}), "package").get("sha256") or "")
    if not (_is_hash_file(value) and exists(value, search_folders)):
        return value
    return str(_convert(file, f"{key}.package.sha256", lambda path: _hash_in_file(path, [name], search_folders), value))


def _hash_in_file(path: str, names: Sequence[str], folders: Folders) -> str:
    # certutil writes in the console's code page, which does not matter for digits.
    return read_hash(decode(limits.read(find(path, "it", folders))), names=names)


def _with_folder_of(file: CatalogueFile, folders: Folders) -> Folders:
    return replace(folders, named_in=str(Path(file.path).absolute().parent))


def with_task_file(
    file: CatalogueFile,
    update: Update,
    name: Literal["check", "prepare", "tasks", "client"],
    folders: Folders,
    *,
    needed: bool,
) -> Update:
    """Return an update with the full path of one of its task files. ``needed``: the file has to exist."""
    search_folders = _with_folder_of(file, folders)
    written_path = str(update[name])
    if not (needed or exists(written_path, search_folders)):
        return update
    complete = update.copy()
    complete[name] = _convert(
        file, f"{update['id']}.{name}", lambda path: find(path, "it", search_folders), written_path
    )
    return complete


def locate_answer_file(file: CatalogueFile, path: str, folders: Folders) -> str:
    """Return the full path of an answer file. A missing one is expected next to the catalogue file.

    Only the preflight check ``package`` refuses that, because it knows whether a server still needs the file.
    """
    try:
        return find(path, "it", _with_folder_of(file, folders))
    except Refused:
        return str(Path(file.path).absolute().parent / path)


def refers_to_missing_file(update: Update) -> bool:
    """Return whether a package, the file with its hash or a task file is given by a path that does not exist."""
    files = [Path(str(file)) for file in map(update.get, TASK_FILES) if file]
    if any(not (file.is_absolute() and file.exists()) for file in files):
        return True
    path = update["package"]["path"] or ""
    digest = update["package"]["sha256"] or ""
    return (bool(path) and _is_on_control_node(path) and not path.startswith("/")) or _is_hash_file(digest)


def _is_on_control_node(path: str) -> bool:
    return not is_windows_path(path)


def _is_hash_file(digest: str) -> bool:
    return _FILE_NAME.fullmatch(digest) is not None
