# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search the files in which a user would expect a setting to count, as text.

Others may write to some of these folders. A template could start a program, and Ansible's parser quotes lines in its
warnings. So nothing is loaded or templated here.
"""

import os
import re
from collections.abc import Callable, Collection, Iterator
from contextlib import suppress
from itertools import islice
from pathlib import Path
from typing import Any

from ansible.errors import AnsibleError
from ansible.parsing.vault import VaultLib, is_encrypted

from ...ansible_internals import vault_secrets
from ...files import limits
from ...files.text import decode
from ...settings.written_keys import WrittenKey, written_keys
from ...timer.answers import ANSWERS_FILE
from ..ansible_config import ansible_setting
from ..folders import DEFAULT_RECORD_FOLDER

_VARIABLE_FOLDERS = ("group_vars", "host_vars")
_LIKE_VARIABLE_FOLDER = re.compile(r"(group|host)s?[-_ ]?vars?\b", re.IGNORECASE)
_SWITCHED_OFF = re.compile(r"^[.#]|~$|\.(bak|old|orig|disabled|example|sample|dist|j2|md|rst)$|^readme", re.IGNORECASE)
_INVENTORY_SUFFIXES = ("", ".yml", ".yaml", ".json", ".ini")
_FIRST_WORD = re.compile(r"""(?:^|[{,])[ \t\["']*+([\w.-]++)""", re.MULTILINE)
_MAX_FILES = 100_000


class SiteFiles:
    """The files around the sources of an inventory. Each is known by its path without links."""

    def __init__(self, loader: Any, sources: Collection[str]) -> None:
        """Save the sources that are files or folders."""
        self._loader = loader
        self._sources = [Path(source).absolute() for source in sources if Path(source).exists()]
        self.inventory_folders = {(source if source.is_dir() else source.parent).resolve() for source in self._sources}
        self.unread: dict[str, str] = {}
        """Each file or folder that cannot be searched -> the reason."""
        self.locked: set[str] = set()
        """The vaults that this run cannot open."""

    def find(self, playbook_folders: Collection[Path], own_names: Collection[str]) -> Iterator[str]:
        """Yield the files to search. ``own_names``: the hosts and groups that the inventory has."""
        roots = list(self._sources)
        if configuration := ansible_setting("CONFIG_FILE"):
            roots.append(Path(configuration))
        # The collection's own files name settings, and the inventory may be the working folder itself.
        skipped = {os.path.realpath(DEFAULT_RECORD_FOLDER), os.path.realpath(ANSWERS_FILE)}
        for folder in sorted({*self.inventory_folders, *playbook_folders, *self._nearby_folders()}):
            with suppress(OSError):
                roots += sorted(entry for entry in folder.iterdir() if _LIKE_VARIABLE_FOLDER.match(entry.name))
                for name in self._names_in_other_inventories(folder).difference(own_names):
                    skipped.update(file for kind in _VARIABLE_FOLDERS for file in self.files_of(folder / kind, name))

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
        try:
            text = decode(limits.read(file))
            if opens_vault and is_encrypted(text):
                text = decode(VaultLib(vault_secrets(self._loader)).decrypt(text.encode()))
        except OSError as error:
            self.unread[file] = f"cannot be read ({error.strerror})"
            return []
        except AnsibleError, ValueError:
            self.locked.add(file)
            return []
        # The text of a program, such as the inventory of an AWX job, does not tell what it prints.
        return [] if text.startswith("#!") else list(written_keys(text, is_wanted))

    def _nearby_folders(self) -> Iterator[Path]:
        """Yield the working folder, and those above a source and of a link's target. None has an inventory itself."""
        above = [folder.parent for folder in self.inventory_folders]
        for folder in (Path(), *above, *(source.resolve().parent for source in self._sources)):
            with suppress(OSError):
                if not self._names_in_other_inventories(folder.resolve()):
                    yield folder.resolve()

    def _names_in_other_inventories(self, folder: Path) -> set[str]:
        """Return the groups and hosts of the inventories that share a folder's variables, and some other words."""
        sources = {source.resolve() for source in self._sources}
        if folder in sources or not any((folder / kind).exists() for kind in _VARIABLE_FOLDERS):
            return set()
        names: set[str] = set()
        for file in folder.iterdir():
            with suppress(OSError):
                if file.suffix in _INVENTORY_SUFFIXES and Path(os.path.realpath(file)) not in sources:
                    words = set(_FIRST_WORD.findall(decode(limits.read(file))))
                    if words & {"exchange_servers", "plugin"}:
                        names |= words
        return names - {"vars", "hosts", "children"}

    def _files_below(self, path: Path, skipped: set[str]) -> Iterator[str]:
        """Yield each file once, and add it to ``skipped``, because links can make a tree endless."""
        target = os.path.realpath(path)
        if target in skipped or (_SWITCHED_OFF.search(path.name) and path not in self._sources):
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
