# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find, read and write the file with the stored confirmations. Every run with the same inventory uses the same one."""

import os
from collections.abc import Sequence
from pathlib import Path

from ansible import context

from ..files import atomic_files, limits
from ..files.paths import exists
from ..files.text import SAVE_AS_UTF8, code_page_problem, decode
from ..gates.signed_statements import Statement
from ..hosts import rehearsal
from ..hosts.errors import Refused
from ..readiness.stored_confirmations import FILE, as_text, describe, is_among, parse, with_new
from ..reports.folder import lock_folder
from .folders import control_file, folders


def find_file() -> Path:
    """Return the site's file, or the copy to which this rehearsal has added confirmations."""
    site_file = _find_site_file()
    copy = rehearsal.divert(site_file)
    return copy if os.path.lexists(copy) else site_file


def _find_site_file() -> Path:
    """Return the existing file, or else its place next to the inventory."""
    search_folders = folders()
    if exists(FILE, search_folders):
        return Path(control_file(FILE, FILE))
    # Ansible would read a file in a folder of inventories as one of them.
    sources = {Path(source).absolute() for source in context.CLIARGS.get("inventory") or ()}
    places = [Path(folder) for folder in (*search_folders.inventory, *search_folders.working)]
    return next((place for place in places if place not in sources), Path()) / FILE


def read_confirmations(path: Path, warnings: list[str]) -> list[Statement]:
    """Return the stored confirmations. Raises Refused if the file is damaged, or may be another user's.

    A legacy code page only adds to ``warnings``, because a letter in a name must not stop an update.
    """
    try:
        content, is_ours = atomic_files.read(path, limits.TEXT)
    except FileNotFoundError:
        return []
    except OSError as error:
        raise Refused(
            f"{path} cannot be read: {error.strerror or error}", remedy="Give it to the account that runs the updates."
        ) from None

    if not is_ours:
        raise Refused(
            f"{path} belongs to another user, or others can change it",
            remedy="Use the account that runs the updates. Only that account may own the file, and write to it.",
        )

    text = decode(content)
    if problem := code_page_problem(path, text):
        warnings.append(f"{problem}. Check the names in it. {SAVE_AS_UTF8}")
    try:
        return parse(text)
    except ValueError as error:
        raise Refused(f"{path} is damaged: {error}", remedy="Repair it, or delete it and confirm again.") from None


def usable_confirmations(warnings: list[str]) -> list[Statement]:
    """Return the stored confirmations, or none after adding the reason to ``warnings``.

    It raises no error, because a server's return to service must not depend on this file.
    """
    try:
        return read_confirmations(find_file(), warnings)
    except Refused as error:
        warnings.append(f"No stored confirmation counts, because {error.message}. {error.remedy}")
        return []


def store_confirmations(confirmations: Sequence[Statement], *, check_mode: bool) -> tuple[bool, list[str]]:
    """Add one person's confirmations. Return whether any is new, and the lines that say so. Raises Refused."""
    source = find_file()
    path = rehearsal.divert(source)
    lines: list[str] = []
    try:
        with lock_folder(path.parent):
            stored = read_confirmations(source, lines)
            new = [confirmation for confirmation in confirmations if not is_among(confirmation, stored)]
            if new and not check_mode:
                write_confirmations(path, with_new(stored, new))
    except OSError as error:
        raise Refused(
            f"{path} cannot be written: {error.strerror or error}", remedy="Use the account that runs the updates."
        ) from None

    lines.append(f"{confirmations[0].who}, you have confirmed that:")
    lines += [f"  - {describe(confirmation)}" for confirmation in confirmations]
    if not new:
        return False, [*lines, f"This was already stored in {path}."]
    return True, [*lines, f"This {'would be' if check_mode else 'is now'} stored in {path}."]


def write_confirmations(path: Path, confirmations: Sequence[Statement]) -> None:
    """Replace the file. Raises OSError."""
    atomic_files.write(path, as_text(confirmations), private=True)
    # Whatever the umask is: the timer's account can read what root has confirmed, and nobody else can change it.
    path.chmod(0o644)
