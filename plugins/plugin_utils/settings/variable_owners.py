# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell from the structure of a text which of its keys are variables, and whose. No value is constructed."""

import re
from collections import defaultdict
from enum import Enum, auto

import yaml

from ..files.yaml_text import LimitedLoader

Owners = dict[tuple[str, int], set[str]]
"""Name and line of each key that may be meant as a variable -> the groups and hosts for which it is written.

Outside an inventory, that is an empty name. A misplaced key has none.
"""
_SECTION_OF_VARIABLES = re.compile(r"\s*+\[([^:\]\s]++):vars\]")
_KEY_OUTSIDE_YAML = re.compile(r"""(?<![\w-])([\w-]++)["']?\s*+[:=\uff1a\uff1d]""")


class _Level(Enum):
    """What the keys of a mapping are."""

    GROUPS = auto()
    HOSTS = auto()
    VARIABLES = auto()
    VALUE = auto()
    """Parts of the value of a variable."""


def find_owners(text: str, *, is_inventory: bool) -> Owners:
    """Return the variables of a text. The keys within their values are none."""
    try:
        root = yaml.compose(text, LimitedLoader)
    except yaml.YAMLError:
        root = None
    if isinstance(root, yaml.CollectionNode):
        return _in_yaml(root, _Level.GROUPS if is_inventory else _Level.VARIABLES)
    return _in_ini(text)


def _in_yaml(root: yaml.Node, top: _Level) -> Owners:
    # By an alias, a key has several levels and owners.
    by_level: dict[_Level, Owners] = {level: defaultdict(set) for level in _Level}
    to_read = [(root, top, "")]
    seen = set(to_read)
    while to_read:
        node, level, owner = to_read.pop()
        below = set()
        if isinstance(node, yaml.SequenceNode):
            below = {(item, level, owner) for item in node.value}
        elif isinstance(node, yaml.MappingNode):
            for key, value in node.value:
                name = key.value.strip() if isinstance(key, yaml.ScalarNode) else ""
                by_level[level][name, key.start_mark.line + 1].add(owner)
                below.add((value, *_below(name, level, owner)))
        to_read += below - seen
        seen |= below

    misplaced = {*by_level[_Level.GROUPS], *by_level[_Level.HOSTS]}.difference(by_level[_Level.VALUE])
    return {key: set() for key in misplaced} | by_level[_Level.VARIABLES]


def _below(key: str, level: _Level, owner: str) -> tuple[_Level, str]:
    """Return the level and the owner of a key's value."""
    if key == "<<" or level is _Level.VALUE:
        return level, owner
    if key == "vars":
        return _Level.VARIABLES, owner
    if level is _Level.VARIABLES:
        return _Level.VALUE, owner
    if level is _Level.HOSTS:
        return _Level.VARIABLES, key
    return _Level.HOSTS if key == "hosts" else _Level.GROUPS, key


def _in_ini(text: str) -> Owners:
    """Also read YAML with a mistake. A brace begins a value with keys of its own."""
    owners: Owners = {}
    section = None
    for number, line in enumerate(text.splitlines(), start=1):
        if line.lstrip().startswith("["):
            section = _SECTION_OF_VARIABLES.match(line)
        owner = section[1] if section else next(iter(line.split()), "")
        for name in _KEY_OUTSIDE_YAML.findall(re.sub(r"\{[^}]*+", "", line)):
            owners[name, number] = {owner}
    return owners
