# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reasons why an inventory has no server for a group: Ansible skips unreadable files with only a warning."""

import os
import re
import stat
from collections.abc import Iterable, Sequence
from pathlib import Path

from ..files import limits
from ..files.text import SAVE_AS_UTF8, decode, line_of
from ..files.yaml_text import YamlMistake, parse
from ..wording.repeated_parts import with_line
from .suggestions import nearest

_DEFAULT_INVENTORY = "/etc/ansible/hosts"
_TAB_INDENT = re.compile(r"^ *\t\s*\S", re.MULTILINE)
# Web pages and word processors put these into the indentation, or after the colon of a key.
_NO_BREAK_SPACE = re.compile(r"^ *(?:[\w.-]+:)?\u00a0", re.MULTILINE)
_ANSIBLE_TAGS = re.compile(r"!(unsafe|vault)\b")


USE_HOME_FOLDER = "Work in a folder under your home directory: mkdir -p ~/exchange && cd ~/exchange"


def why_configuration_is_ignored(folder: Path) -> str:
    """Return why Ansible ignores the ``ansible.cfg`` of a folder, as a sentence without a full stop, or ""."""
    if os.environ.get("ANSIBLE_CONFIG") or not folder.stat().st_mode & stat.S_IWOTH:
        return ""
    return (
        f"every user can write to {folder}, so Ansible ignores the ansible.cfg in it (in WSL, this applies to every "
        "Windows drive, such as /mnt/c)"
    )


def explain_missing_inventory(sources: Sequence[str], folder: Path) -> str:
    """Return why a command without any host has no inventory, and what to do. Empty if it has an inventory.

    ``sources``: the values of -i, or else those of Ansible's configuration. ``folder``: the working folder.
    """
    # Some distributions install the default file, with nothing but comments.
    specified = [source for source in sources if source != _DEFAULT_INVENTORY]
    if not sources or any("," in source or Path(source).exists() for source in specified):
        return ""
    if (folder / "ansible.cfg").is_file() and why_configuration_is_ignored(folder):
        return ""
    if specified:
        what = f"The inventory {', '.join(specified)} does not exist."
    else:
        what = f"Ansible finds no inventory in this folder, {folder}."
    site = next((parent for parent in folder.parents if (parent / "ansible.cfg").is_file()), None)
    where = site or "the folder of your ansible.cfg"
    return f"{what} Change to {where}, or specify the inventory with -i. The playbook begin writes a first one."


def explain_empty_group(group: str, groups: Iterable[str], sources: Iterable[str], folder: Path) -> str:
    """Return why the inventory has no server in a group, and what to do. Empty if the reason is unknown.

    ``sources``: the values of -i. ``folder``: the working folder.
    """
    if (folder / "ansible.cfg").is_file() and (reason := why_configuration_is_ignored(folder)):
        return f"{reason[0].upper()}{reason[1:]}. {USE_HOME_FOLDER}"
    for source in map(Path, sources):
        is_yaml_file = source.is_file() and source.suffix.lower() in (".yml", ".yaml", ".json")
        if is_yaml_file and (problem := _why_unreadable(source)):
            return problem
    similar_group = nearest(group, sorted(set(groups) - {group, "all", "ungrouped"}))
    return (
        f"It has the group {similar_group}: rename it to {group} (names are case-sensitive)." if similar_group else ""
    )


def _why_unreadable(path: Path) -> str:
    """Return what prevents Ansible from reading a file that this collection can read."""
    try:
        data = limits.read(path)
    except OSError as error:
        return f"{path} cannot be read: {error.strerror}."

    text = decode(data)
    if b"\0" in data:
        return f"{path} is written in UTF-16, which Ansible does not read. {SAVE_AS_UTF8}"
    if tab := _TAB_INDENT.search(text):
        return f"{with_line(path, line_of(tab))}, is indented with a tab, which Ansible does not read: use spaces."
    if space := _NO_BREAK_SPACE.search(text):
        return f"{with_line(path, line_of(space))}, has a no-break space, which Ansible does not read: use spaces."
    if not text.strip():
        return f"{path} is empty."
    if not path.suffix.islower():
        return f"Ansible expects the extension of {path} in lower case: rename it to {path.stem}{path.suffix.lower()}."

    try:
        parse(without_ansible_tags(text))
    except YamlMistake as error:
        place = with_line(path, error.line)
        return f"{place}: {error.text}."
    return ""


def without_ansible_tags(text: str) -> str:
    """Return the text of an inventory without tags that only Ansible knows, such as ``!vault``."""
    return _ANSIBLE_TAGS.sub("", text)
