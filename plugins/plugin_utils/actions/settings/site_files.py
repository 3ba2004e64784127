# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search the files in which a user would expect a setting to count, as text.

Others may write to some of these folders. A template could start a program, and Ansible's parser quotes lines in its
warnings. So nothing is loaded or templated here.
"""

import os
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import suppress
from itertools import islice, product
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, is_encrypted

from ...ansible_internals import vault_secrets
from ...files import limits
from ...files.text import decode
from ...settings.stray_files import Neighbours, OwnNames, Stray, name_of_owner, original_names
from ...settings.variable_owners import Owners, find_owners
from ...settings.written_keys import WrittenKey, written_keys
from ...timer.answers import ANSWERS_FILE
from ..ansible_config import ansible_setting
from ..folders import DEFAULT_RECORD_FOLDER

_VARIABLE_FOLDERS = ("group_vars", "host_vars")
_LIKE_VARIABLE_FOLDER = re.compile(r"(group|host)s?[-_ ]?vars?\b", re.IGNORECASE)
_SWITCHED_OFF = re.compile(r"^[.#]|~$|\.(bak|old|orig|disabled|example|sample|dist|j2|md|rst)$|^readme", re.IGNORECASE)
_INVENTORY_SUFFIXES = ("", ".yml", ".yaml", ".json", ".ini")
_MAX_FILES = 100_000


class SiteFiles:
    """The files around the sources of an inventory. Each is known by its path without links."""

    def __init__(self, loader: Any, sources: Collection[str]) -> None:
        """Save the sources that are files or folders."""
        self._loader = loader
        self._sources = [Path(source).absolute() for source in sources if Path(source).exists()]
        self._resolved_sources = {source.resolve() for source in self._sources}
        self.inventory_folders = {(source if source.is_dir() else source.parent).resolve() for source in self._sources}
        self.unread: dict[str, str] = {}
        """Each file or folder that cannot be searched -> the reason."""
        self.locked: set[str] = set()
        """The vaults that this run cannot open."""
        self.strays: dict[str, Stray] = {}
        """The files beside the inventory for hosts and groups that it lacks."""

    def find(
        self, playbook_folders: Collection[Path], own: Collection[tuple[str, str]], addresses: Collection[str] = ()
    ) -> Iterator[str]:
        """Yield the files to search. ``own``: each host and group of the inventory, after the folder of its files."""
        roots = list(self._sources)
        if configuration := ansible_setting("CONFIG_FILE"):
            roots.append(Path(configuration))
        # The collection's own files name settings, and the inventory may be the working folder itself.
        skipped = {os.path.realpath(DEFAULT_RECORD_FOLDER), os.path.realpath(ANSWERS_FILE)}
        own_names = {name for _kind, name in own}
        for folder in sorted({*self.inventory_folders, *playbook_folders, *self._nearby_folders()}):
            with suppress(OSError):
                roots += sorted(entry for entry in folder.iterdir() if _LIKE_VARIABLE_FOLDER.match(entry.name))
                for name in self._names_in_other_inventories(folder) - own_names:
                    skipped.update(file for kind in _VARIABLE_FOLDERS for file in self.files_of(folder / kind, name))

        for folder, kind in product(self.inventory_folders, _VARIABLE_FOLDERS):
            of_kind = [name for its_kind, name in own if its_kind == kind]
            names = OwnNames(of_kind, addresses if kind == "host_vars" else ())
            with suppress(OSError):
                self._classify_strays(folder / kind, own_names, names)
        skipped.update(file for file, stray in self.strays.items() if stray is Stray.LISTED)

        for root in roots:
            files = self._files_below(root, skipped)
            yield from islice(files, _MAX_FILES)
            if next(files, None):
                self.unread[str(root)] = f"has more than {_MAX_FILES:,} files"

    def files_of(self, folder: Path, name: str) -> list[str]:
        """Return the files that Ansible would load for a group or host from a folder such as group_vars."""
        with suppress(OSError):
            return [os.path.realpath(file) for file in self._loader.find_vars_files(str(folder), name)]
        return []

    def search(self, file: str, is_wanted: Callable[[str], object], *, opens_vault: bool = True) -> list[WrittenKey]:
        """Return the wanted keys of a file."""
        text = self._read(file, opens_vault=opens_vault)
        return list(written_keys(text, is_wanted, is_inventory=self._is_inventory(Path(file))))

    def owners(self, file: str) -> Owners:
        """Return whose variables the keys of a file are."""
        return find_owners(self._read(file, opens_vault=True), is_inventory=self._is_inventory(Path(file)))

    def _read(self, file: str, *, opens_vault: bool) -> str:
        try:
            text = decode(limits.read(file))
            if opens_vault and is_encrypted(text):
                text = decode(VaultLib(vault_secrets(self._loader)).decrypt(text.encode()))
        except OSError as error:
            self.unread[file] = f"cannot be read ({error.strerror})"
            return ""
        except AnsibleError, ValueError:
            self.locked.add(file)
            return ""
        # The text of a program, such as the inventory of an AWX job, does not tell what it prints.
        return "" if text.startswith("#!") else text

    def _is_inventory(self, file: Path) -> bool:
        is_in_source = any(map(file.is_relative_to, self._resolved_sources))
        return is_in_source and not any(map(_LIKE_VARIABLE_FOLDER.match, file.parts))

    def _classify_strays(self, folder: Path, own_names: Collection[str], names_of_kind: OwnNames) -> None:
        """Add those of a folder such as host_vars to ``strays``."""
        entries = [entry for entry in islice(folder.iterdir(), _MAX_FILES) if not _is_switched_off(entry)]
        strays = [entry for entry in entries if name_of_owner(entry.name) not in own_names]
        if not strays:
            return
        neighbours = Neighbours(self._texts(file for shared in _sharing_folders(folder) for file in shared.iterdir()))

        # Links give a file several names. One of this inventory counts most, and then the one that explains it best.
        of_inventory = set(entries).difference(strays)
        seen = {file for entry in of_inventory for file in islice(self._files_below(entry, set()), _MAX_FILES)}
        verdicts = {entry: names_of_kind.classify(name_of_owner(entry.name), neighbours) for entry in strays}
        for entry in sorted(strays, key=lambda entry: -verdicts[entry].value):
            self.strays |= dict.fromkeys(islice(self._files_below(entry, seen), _MAX_FILES), verdicts[entry])

    def _texts(self, files: Iterable[Path]) -> Iterator[str]:
        """Yield those of the files that can be read, and may be about the hosts of another inventory."""
        for file in islice(files, _MAX_FILES):
            is_ours = file.name == "ansible.cfg" or self._is_inventory(Path(os.path.realpath(file)))
            with suppress(OSError):
                if not is_ours and not _SWITCHED_OFF.search(file.name):
                    yield decode(limits.read(file))

    def _nearby_folders(self) -> Iterator[Path]:
        """Yield the working folder, and those above a source and of a link's target. None has an inventory itself."""
        above = [folder.parent for folder in self.inventory_folders]
        for folder in (Path(), *above, *(source.parent for source in self._resolved_sources)):
            with suppress(OSError):
                if not self._names_in_other_inventories(folder.resolve()):
                    yield folder.resolve()

    def _names_in_other_inventories(self, folder: Path) -> set[str]:
        """Return the groups and hosts of the inventories in a folder without ours, and some other words."""
        if folder in self.inventory_folders or not any((folder / kind).exists() for kind in _VARIABLE_FOLDERS):
            return set()
        texts = self._texts(file for file in folder.iterdir() if file.suffix in _INVENTORY_SUFFIXES)
        words_of_files = (Neighbours([text]).listed.plain for text in texts)
        return set().union(*(words for words in words_of_files if words & {"exchange_servers", "plugin"}))

    def _files_below(self, path: Path, skipped: set[str]) -> Iterator[str]:
        """Yield each file once, and add it to ``skipped``, because links can make a tree endless."""
        target = os.path.realpath(path)
        if target in skipped or (_is_switched_off(path) and path not in self._sources):
            return
        skipped.add(target)
        try:
            if path.is_dir() and len(path.parts) < limits.DEPTH:
                for entry in sorted(path.iterdir()):
                    yield from self._files_below(entry, skipped)
            else:
                yield target
        except OSError as error:
            self.unread[target] = f"cannot be read ({error.strerror})"


def _is_switched_off(path: Path) -> bool:
    """Return whether a file is a backup, an example or a note."""
    originals = (name for name in original_names(path.name) if name != path.name)
    return bool(_SWITCHED_OFF.search(path.name)) or any((path.parent / name).is_file() for name in originals)


def _sharing_folders(variables: Path) -> set[Path]:
    """Return the folder of group_vars or host_vars, and the nearby ones that have the same by a link."""
    folder = variables.parent
    target = variables.resolve()
    nearby = [*folder.parent.glob("*/"), *folder.glob("*/"), target.parent]
    return {folder, *(other for other in nearby if (other / variables.name).resolve() == target)}
