# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the settings that Ansible drops from a YAML inventory, because they are outside ``vars``.

Ansible's own parser reads the file, so that tags, anchors and JSON mean the same as in the run. Nothing is templated.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import date
from itertools import dropwhile
from pathlib import Path
from typing import Any

import yaml

from ansible.errors import AnsibleError

from ..ansible_internals import ciphertext_of
from ..files import limits
from ..settings.spec import PREFIX
from ..settings.written_keys import UNKNOWN

_GROUP_KEYS = {"hosts", "children", "vars"}


def dropped_settings(loader: Any, source: str) -> Iterator[tuple[str, Any]]:
    """Yield the name and value of each setting at the top of an inventory file, or directly below a group."""
    text, inventory = _read_yaml_inventory(loader, source)
    for mapping in (inventory, *_groups(inventory)):
        for key, value in mapping.items():
            # With a mapping or without a value, such a key may be the name of a group.
            is_setting = str(key).startswith(PREFIX) and not isinstance(value, Mapping) and as_text(value)
            if is_setting and not _is_used_anchor(text, inventory, mapping, key):
                yield str(key), value


def as_text(value: Any) -> str:
    """Return the text of a value, which is empty if the value is. A list or an encrypted value is ``UNKNOWN``."""
    if ciphertext_of(value):
        return UNKNOWN
    if isinstance(value, str | int | float | date):
        return str(value).strip()
    return UNKNOWN if value else ""


def _read_yaml_inventory(loader: Any, source: str) -> tuple[str, Mapping[Any, Any]]:
    """Return a source's text and content, or nothing unless it is a plain YAML inventory that mentions a setting."""
    text, content = "", None
    with suppress(AnsibleError, OSError, ValueError, RecursionError):
        # Ansible leaves a path with a comma relative, but its parser needs an absolute one.
        path = Path(source).absolute()
        text = limits.read(path).decode(errors="replace") if path.is_file() else ""
        if PREFIX in text:
            content = loader.load(text, file_name=str(path))
    if not isinstance(content, Mapping) or content.get("plugin"):
        return "", {}
    return text, content


def _groups(inventory: Mapping[Any, Any]) -> Iterator[Mapping[Any, Any]]:
    """Yield each group and all of its children, and only once if an anchor repeats it."""
    seen_ids = set()
    to_read = list(inventory.values())
    while to_read:
        group = to_read.pop()
        if not isinstance(group, Mapping) or id(group) in seen_ids:
            continue
        seen_ids.add(id(group))
        yield group
        if isinstance(children := group.get("children"), Mapping):
            to_read += children.values()


def _is_used_anchor(text: str, inventory: Mapping[Any, Any], block: Mapping[Any, Any], key: str) -> bool:
    """Return whether a block is no group, and a later group or host has its value through an alias."""
    if _GROUP_KEYS & block.keys():
        return False
    for group in _groups(dict(dropwhile(lambda entry: entry[1] is not block, inventory.items()))):
        hosts = group.get("hosts")
        of_hosts = hosts.values() if isinstance(hosts, Mapping) else ()
        for variables in (group.get("vars"), *of_hosts):
            if isinstance(variables, Mapping) and variables.get(key) is block[key]:
                # Every "true" is the same object, also without an alias.
                return any(inventory.get(name) is block for name in _blocks_with_used_anchor(text))
    return False


def _blocks_with_used_anchor(text: str) -> list[str]:
    """Return the keys at the top of a YAML mapping below which there is an anchor that an alias uses."""
    # Ansible prefers libyaml, too, which accepts tabs in more places.
    loader = getattr(yaml, "CBaseLoader", yaml.BaseLoader)
    try:
        tokens = list(yaml.scan(text, loader))
        top: Any = yaml.compose(text, loader)
    except (yaml.YAMLError, RecursionError):
        # Not all JSON is YAML, and none has anchors.
        return []
    aliases = {token.value for token in tokens if isinstance(token, yaml.AliasToken)}
    anchors: list[Any] = [token for token in tokens if isinstance(token, yaml.AnchorToken) and token.value in aliases]
    return [
        name.value
        for name, block in top.value
        if any(block.start_mark.index <= anchor.start_mark.index < block.end_mark.index for anchor in anchors)
    ]
