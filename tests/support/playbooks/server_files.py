# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Watch the working folders of the lab's servers, and compare their files with the developers' table."""

import re
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.windows.files import Files

_PAGE = Path(__file__).resolve().parents[3] / "docs/development/server-files.md"
_IN_WORKING_FOLDER = re.compile(r"[A-Z]:\\(?:Windows|WINNT)\\mailops\\(.+)", re.IGNORECASE)
_PLACEHOLDERS = {
    "<update>": r"(?!roll\\)[^\\]+",
    "<job>": r"(?!roll\\|run\\|cmdlets\\)[^\\]+(\\[^\\]+)?",
    "<name>": r"[^\\]+",
    r"\.\.\.": ".+",
}


@contextmanager
def written_files() -> Iterator[set[str]]:
    """Yield the paths that are written below any working folder. A renamed file counts under its last name."""
    written: set[str] = set()
    real_put = Files._put
    real_rename = Files.rename

    def put(files, path, entry, context):
        real_put(files, path, entry, context)
        if not entry.is_dir:
            written.update(_IN_WORKING_FOLDER.findall(files.absolute(path, context)))

    def rename(files, path, target, context=None):
        real_rename(files, path, target, context)
        source = files.absolute(path, context)
        if "\\" not in target:
            target = source.rpartition("\\")[0] + "\\" + target
        written.difference_update(_IN_WORKING_FOLDER.findall(source))
        written.update(_IN_WORKING_FOLDER.findall(target))

    with patch.multiple(Files, _put=put, rename=rename):
        yield written


def listed_files() -> list[str]:
    """Return the paths in the table's first column."""
    cells = re.findall(r"(?m)^\| (`.*?) \|", _PAGE.read_text(encoding="utf-8"))
    return re.findall("`(.*?)`", " ".join(cells))


def matching(listed: str, paths: Iterable[str]) -> set[str]:
    """Return the paths that an entry of the table stands for."""
    pattern = re.escape(listed)
    for placeholder, meaning in _PLACEHOLDERS.items():
        pattern = pattern.replace(placeholder, meaning)
    return {path for path in paths if re.fullmatch(pattern, path, re.IGNORECASE)}


def unlisted(paths: set[str]) -> set[str]:
    """Return the paths that the table lacks."""
    return paths.difference(*(matching(listed, paths) for listed in listed_files()))
