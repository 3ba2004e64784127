# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Random inventories with groups, overrides and anchors, and Ansible's own word on which lines a server gets."""

import re
from pathlib import Path
from random import Random
from textwrap import indent
from typing import Any

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.manager import VariableManager

SERVERS = ["ex1", "ex2", "ex3"]
VALUES = {
    "mailops_exchange_reach_timeout": ["900", "1800", "'900'"],
    # Ansible notes no place for these values.
    "mailops_exchange_snap_in": ["True", "False"],
    "mailops_exchange_keep_services": ["['A']", "['A','B']", "A"],
}


def random_inventory(random: Random) -> dict[str, str]:
    """Return the files of an inventory in the folder prod."""
    files = {}
    for number in range(random.randint(1, 2)):
        groups = {name: random.sample(SERVERS, random.randint(1, 3)) for name in ("rome", "oslo")}
        groups["exchange_servers"] = random.sample(SERVERS, 3)
        if random.random() < 0.6:
            files[f"prod/{number}.yml"] = _yaml(random, groups)
        else:
            files[f"prod/{number}"] = _ini(random, groups)
    for name in ("group_vars/all", "group_vars/rome", "host_vars/ex1", "host_vars/ex3"):
        if random.random() < 0.3:
            files[f"prod/{name}.yml"] = "\n".join(_settings(random, ": "))
    return files


def _settings(random: Random, sign: str) -> list[str]:
    names = random.sample(list(VALUES), random.choice([0, 0, 1, 1, 2]))
    return [f"{name}{sign}{random.choice(VALUES[name])}" for name in names]


def _shuffled(random: Random, items: list[str]) -> str:
    return "\n".join(random.sample(items, len(items)))


def _yaml(random: Random, groups: dict[str, list[str]]) -> str:
    def mapping(key: str) -> str:
        if random.random() < 0.1:
            return f"{key}: *shared"
        lines = _settings(random, ": ") + (["<<: *shared"] if random.random() < 0.2 else [])
        return f"{key}:\n{indent(_shuffled(random, lines), '  ')}"

    def group(name: str) -> str:
        hosts = indent("\n".join(map(mapping, groups[name])), "  ")
        return f"{name}:\n" + indent(_shuffled(random, [mapping("vars"), f"hosts:\n{hosts}"]), "  ")

    shared = indent("\n".join(["ntp: dc1", *_settings(random, ": ")]), "    ")
    return f"all:\n  vars: &shared\n{shared}\n{_shuffled(random, list(map(group, groups)))}\n"


def _ini(random: Random, groups: dict[str, list[str]]) -> str:
    sections = []
    for name, hosts in groups.items():
        lines = [" ".join([host, *_settings(random, "=")]) for host in hosts]
        sections.append("\n".join([f"[{name}]", *lines]))
        sections += ["\n".join([f"[{name}:vars]", *_settings(random, "=")]) for _ in range(random.randint(0, 2))]
    return _shuffled(random, sections)


def reaches_a_server(name: str, file: str, line: int) -> bool:
    """Return whether another value in a line changes what Ansible gives to a server."""
    path = Path(file)
    lines = path.read_text().splitlines()
    as_written = _variables_of_servers()
    changed = re.sub(rf"({name}(?:: |=))\S+", r"\1changed", lines[line - 1])
    assert changed != lines[line - 1]

    path.write_text("\n".join([*lines[: line - 1], changed, *lines[line:]]))
    with_change = _variables_of_servers()
    path.write_text("\n".join(lines))
    return with_change != as_written


def _variables_of_servers() -> list[Any]:
    loader = DataLoader()
    inventory = InventoryManager(loader, [str(Path("prod").absolute())])
    manager = VariableManager(loader, inventory)
    of_servers = [manager.get_vars(host=inventory.get_host(server)) for server in SERVERS]
    return [variables.get(name) for variables in of_servers for name in VALUES]
