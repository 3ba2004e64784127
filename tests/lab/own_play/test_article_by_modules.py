# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules of KB 328839 take a cluster to SP2, by ansible-playbook and with an inventory as a site writes it.

There is no role, plan, callback or operator. Only addresses, passwords and the hash come from the lab.
"""

import json
import re
import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, serving, two_nodes

INVENTORY = r"""
mail:
  hosts:
    n1.contoso.example: {ansible_host: %(n1)s, other: n2.contoso.example}
    n2.contoso.example: {ansible_host: %(n2)s, other: n1.contoso.example}
  vars:
    ansible_connection: mailops.exchange.winrm
    ansible_port: %(port)s
    mailops_exchange_smb_port: %(smb_port)s
    ansible_user: CONTOSO\exsetup
    ansible_password: '%(password)s'
    mailops_exchange_catalogue: site-updates.yml
    mailops_exchange_directory: {uri: '%(directory)s'}
    mailops_exchange_upgrade_method: command
    mailops_exchange_upgrade_command: C:\Site\UpgradeVirtualServer.exe "{group}"
    mailops_exchange_time_scale: 0
"""
CATALOGUE = r"""
exchange2003-sp2:
  package: {path: '\\dc1\updates\E3SP2ENG.EXE', sha256: '%(sha256)s', size: %(size)s}
  extract: '"{package}" /x:"{folder}\files" /q'
  command: '%(command)s'
"""
PLAYBOOK = """
- hosts: n2.contoso.example,n1.contoso.example
  serial: 1
  gather_facts: false
  tasks:
    - mailops.exchange.exchange_info: {expect: {build: 7226.6, hotfixes: [kb831464]}}
      register: node
    - when: node.exchange.service_pack < 2
      block:
        - mailops.exchange.update_package: {update: exchange2003-sp2}
        - mailops.exchange.cluster_group: {name: "{{ item }}", node: "{{ other }}"}
          loop: [Cluster Group, EVS1]
        - mailops.exchange.cluster_service: {state: stopped}
    - mailops.exchange.update_install: {update: exchange2003-sp2}
    - mailops.exchange.update_install: {update: exchange2003-sp2, state: cleared}
    - mailops.exchange.cluster_service: {state: started}
    - when: inventory_hostname == ansible_play_hosts_all[0]
      block:
        - mailops.exchange.cluster_resource: {group: EVS1, state: offline}
          when: node.exchange.service_pack < 2
        - mailops.exchange.cluster_group: {name: EVS1, node: "{{ inventory_hostname }}"}
        - mailops.exchange.virtual_server: {group: EVS1, update: exchange2003-sp2}
        - mailops.exchange.cluster_group: {name: EVS1, state: online}
    - mailops.exchange.exchange_info: {expect: {service_pack: 2, build: 6.5.7638.2}}
    - mailops.exchange.virtual_server: {group: EVS1, update: exchange2003-sp2, state: verified}
"""
DELEGATING_PLAYBOOK = """
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.include_tasks: node.yml
      loop: [n2.contoso.example, n1.contoso.example]
      loop_control: {loop_var: server}
"""
DELEGATED_TASKS = """
- delegate_to: "{{ server }}"
  block:
    - mailops.exchange.exchange_info:
      register: node
    - when: node.exchange.service_pack < 2
      block:
        - mailops.exchange.update_package: {update: exchange2003-sp2}
        - mailops.exchange.cluster_group: {name: "{{ item }}", node: "{{ hostvars[server].other }}"}
          loop: [Cluster Group, EVS1]
        - mailops.exchange.cluster_service: {state: stopped}
    - mailops.exchange.update_install: {update: exchange2003-sp2}
    - mailops.exchange.update_install: {update: exchange2003-sp2, state: cleared}
    - mailops.exchange.cluster_service: {state: started}
    - when: server == 'n2.contoso.example'
      block:
        - mailops.exchange.cluster_resource: {group: EVS1, state: offline}
          when: node.exchange.service_pack < 2
        - mailops.exchange.cluster_group: {name: EVS1, node: "{{ server }}"}
        - mailops.exchange.virtual_server: {group: EVS1, update: exchange2003-sp2}
        - mailops.exchange.cluster_group: {name: EVS1, state: online}
    - mailops.exchange.directory_info: {expect: {EVS1: 2}, timeout: 120}
"""


def write_site(folder: Path, lab_folder: Path, playbook: str) -> None:
    servers = yaml.safe_load((lab_folder / "inventory.yml").read_text())["all"]["children"]["exchange_servers"]
    update = yaml.safe_load((lab_folder / "catalogue.yml").read_text())["exchange2003-sp2"]
    values = {name: host["ansible_host"] for name, host in servers["hosts"].items()} | {
        "port": servers["hosts"]["n1"]["ansible_port"],
        "smb_port": servers["hosts"]["n1"]["mailops_exchange_smb_port"],
        "password": servers["vars"]["mailops_exchange_setup_password"],
        "directory": servers["vars"]["mailops_exchange_directory"]["uri"],
    }
    (folder / "hosts.yml").write_text(INVENTORY % values)
    (folder / "site-updates.yml").write_text(CATALOGUE % (update | update["package"]))
    (folder / "sp2.yml").write_text(playbook)
    (folder / "node.yml").write_text(DELEGATED_TASKS)


def changed_tasks(folder: Path, *arguments: str) -> int:
    command = [TOOLS / "ansible-playbook", "-i", "hosts.yml", "sp2.yml", "--diff", *arguments]
    done = subprocess.run(command, cwd=folder, capture_output=True, text=True, timeout=LIMIT, check=False)
    counts = re.findall(r" changed=(\d+) ", done.stdout)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-1000:]
    assert counts, done.stdout[-3000:] + done.stderr[-1000:]
    return sum(map(int, counts))


@pytest.mark.parametrize("playbook", [PLAYBOOK, DELEGATING_PLAYBOOK], ids=["serial", "delegated"])
def test_in_check_mode_for_real_and_again_without_a_change(tmp_path: Path, playbook: str) -> None:
    estate = two_nodes(operator=None, hosts={name: {"hotfixes": ["KB831464"]} for name in ("n1", "n2")})
    with serving(tmp_path, estate) as lab:
        write_site(tmp_path, lab.out, playbook)
        assert changed_tasks(tmp_path, "--check") > 0
        assert [call for call in lab.calls if call["changes"]] == []
        assert changed_tasks(tmp_path) > 0
        earlier_calls = len(lab.calls)
        assert changed_tasks(tmp_path) == 0
        assert [call for call in lab.calls[earlier_calls:] if call["changes"]] == []
    referee = json.loads((lab.out / "referee.json").read_text())
    assert referee["violations"] == []
    assert referee["installations"] == {"n1": 1, "n2": 1}
    final = referee["final"]
    assert [final["n1"]["service_pack"], final["n2"]["service_pack"], final["mail"]["EVS1"]["state"]] == [
        2,
        2,
        "online",
    ]
