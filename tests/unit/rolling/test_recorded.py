# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Facts of hosts, read from where ansible-core stores them, without combining all variables."""

from typing import Any

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.plugins.filter.__internal.run import of_hosts
from ansible_collections.mailops.exchange.plugins.plugin_utils.ansible_internals import read_host_results


def hostvars() -> tuple[HostVars, VariableManager]:
    """Return two hosts with Ansible's variable manager."""
    loader = DataLoader()
    inventory = InventoryManager(loader=loader, sources=["mbx1,mbx2"])
    manager = VariableManager(loader=loader, inventory=inventory)
    return HostVars(inventory, manager, loader), manager


def test_facts_are_found_where_ansible_keeps_them() -> None:
    told, manager = hostvars()
    manager.set_nonpersistent_facts("mbx1", {"exchange_roll_facts": {"product": "2003"}})
    assert read_host_results(told)["mbx1"]["exchange_roll_facts"] == {"product": "2003"}
    assert read_host_results(told)["mbx2"] == {}


def test_what_no_host_has_recorded_is_a_variable_of_the_inventory() -> None:
    told, manager = hostvars()
    manager.set_nonpersistent_facts("mbx1", {"found": 1})
    manager.set_host_variable("mbx2", "found", 2)
    assert of_hosts(["mbx1", "mbx2"], told, "found") == {"mbx1": 1, "mbx2": 2}
    plain: dict[str, dict[str, Any]] = {"mbx1": {"found": 3}}
    assert read_host_results(plain) == {}
    assert of_hosts(["mbx1"], plain, "found") == {"mbx1": 3}
