# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Text from a directory or an estate is no template on the control node."""

import os
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import write_files
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS

TEMPLATE = "{{ 6 * 7000 }}"
RESULT = "42000"
SERVERS = ("ex1", "ex2", "ex3")
ESTATE: dict[str, Any] = {
    "speed": 0,
    "hosts": {
        name: {"product": "se", "site": f"Site {TEMPLATE}", "load_balanced": f"Set {TEMPLATE}", "balancer": "none"}
        for name in SERVERS
    },
    "organizations": {f"Org {TEMPLATE}": [*SERVERS]},
    "settings": {"mailops_exchange_statements": [{"gate": "release_notes", "who": TEMPLATE, "what": TEMPLATE}]},
}
SAID = (
    *("inventory_hostname", "inventory_hostname_short", "ansible_host", "group_names", "groups", "hostvars.keys()"),
    *("exchange_name", "exchange_fqdn", "exchange_site", "exchange_organization", "composed", "joined"),
    *("mailops_exchange_load_balanced", "mailops_exchange_statements"),
)
"""What a play may evaluate of a host; ``composed`` and ``joined`` are made by the inventory's options."""


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(complete(ESTATE)) as running:
        entries = {entry["attributes"]["name"][0]: entry["attributes"] for entry in running.world.directory}
        entries["EX1"]["networkAddress"] = [f"ncacn_ip_tcp:{TEMPLATE}"]
        entries["EX2"]["name"] = entries["EX2"]["cn"] = [TEMPLATE]
        entries["EX3"]["name"] = entries["EX3"]["cn"] = [f"x{TEMPLATE}"]
        entries["EX3"]["networkAddress"] = []
        yield running


class Tools:
    """Ansible's commands, in a folder of the test."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def run(self, *command: str) -> str:
        """Return the output of a command, which has to end well."""
        done = subprocess.run(
            [str(TOOLS / command[0]), *command[1:]],
            cwd=self.folder,
            env={**os.environ, "PATH": f"{TOOLS}:{os.environ['PATH']}", "PWD": str(self.folder), "no_proxy": "*"},
            capture_output=True,
            text=True,
            timeout=LIMIT,
            check=False,
        )
        said = " ".join((done.stdout + done.stderr).split())
        assert done.returncode == 0, said
        return said


@pytest.fixture
def tools(lab: Lab, tmp_path: Path) -> Tools:
    (tmp_path / "authority.pem").write_text(lab.authority.pem, encoding="ascii")
    (tmp_path / "typed").write_text(lab.password("exadmin"), encoding="utf-8")
    said = "; ".join(f"{each}={{{{ {each} | default('') }}}}" for each in SAID)
    tasks = [
        {"name": "Say it", "ansible.builtin.debug": {"msg": said}},
        {"name": "Keep it", "ansible.builtin.set_fact": {"kept": said}},
        {"name": "Say it again", "ansible.builtin.debug": {"msg": "{{ kept }}"}},
    ]
    play = {"name": "Say", "hosts": "exchange_servers", "gather_facts": False, "tasks": tasks}
    (tmp_path / "say.yml").write_text(yaml.safe_dump([play], width=10000), encoding="utf-8")
    return Tools(tmp_path)


def directory(lab: Lab) -> str:
    return f"ldaps://{lab.controller_address}:{lab.ldaps_port}"


def test_the_first_inventory(lab: Lab, tools: Tools) -> None:
    account = "-u", "exadmin@contoso.example", "--connection-password-file", "typed"
    said = tools.run("ansible-playbook", "mailops.exchange.begin", "-e", f"controller={directory(lab)}", *account)
    assert f"site Site {TEMPLATE}".translate(str.maketrans("{}", "()")) in said
    assert TEMPLATE not in said
    assert "Left out: a server is called" in said
    assert TEMPLATE not in (tools.folder / "inventory.yml").read_text(encoding="utf-8")
    said = tools.run("ansible-playbook", "-i", "inventory.yml", "say.yml")
    assert "inventory_hostname=ex1;" in said
    assert "inventory_hostname=ex2.contoso.example;" in said
    assert RESULT not in said


def test_the_inventory_plugin(lab: Lab, tools: Tools) -> None:
    settings = {
        "plugin": "mailops.exchange.exchange_directory",
        "uri": directory(lab),
        "user": "exadmin@contoso.example",
        "password": lab.password("exadmin"),
        "ca_file": "authority.pem",
        "vars": {"ansible_connection": "ansible.builtin.local"},
        "compose": {"composed": "exchange_site | lower", "joined": "[exchange_site, exchange_name] | join(' ')"},
        "keyed_groups": [{"key": "exchange_site", "prefix": "keyed", "parent_group": "{{ exchange_site }}"}],
        "strict": True,
    }
    (tools.folder / "exchange_directory.yml").write_text(yaml.safe_dump(settings), encoding="utf-8")
    said = tools.run("ansible-playbook", "-i", "exchange_directory.yml", "say.yml")
    assert f"exchange_site=Site {TEMPLATE}" in said
    assert f"composed=site {TEMPLATE}" in said
    assert "Left out: a server is called" in said
    assert RESULT not in said


def test_the_inventory_of_an_estate(lab: Lab, tools: Tools) -> None:
    """It may be the model of real servers, or somebody else's."""
    write_files(lab, tools.folder)
    said = tools.run("ansible-playbook", "-i", "inventory.yml", "say.yml")
    assert f"mailops_exchange_load_balanced=Set {TEMPLATE}" in said
    assert said.count(TEMPLATE) > 3 * len(SERVERS)
    assert RESULT not in said
