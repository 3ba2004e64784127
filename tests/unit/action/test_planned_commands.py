# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan refuses a command line that one of its steps cannot run, and no other."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.data.planner_exchange55 import World55
from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.unit.action.site import UPDATE, Site

WINRM = {"over_rpc": False, "code_page": "437"}
RPC = {"over_rpc": True, "code_page": "437"}
TOOL = 'C:\\Site\\upgrade.exe "{group}" {network_name} {node}'
TWO_LINES = "first.exe /password:s3cret\nsecond.exe\n"
GUID = "msiexec /x {% raw %}{{90110409-6000-11D3-8CFE-0150048383C9}}{% endraw %}"
CONNECTOR = {"installed": True, "version": "6.5.6944.0", "custom_maps": False, "due": True, "maps_given": False}


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Site:
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    return Site(tmp_path)


def refusal(site: Site, facts: dict[str, Any] = WINRM, **options: Any) -> str:
    for host in site.world.hosts:
        site.own.setdefault(host, {})["exchange_roll_host_info"] = {"gate_facts": facts}
    result = site.plan(**options)
    return f"{result['msg']} {result['remedy']}" if result["failed"] else ""


def cluster_refusal(site: Site, command: str, facts: dict[str, Any] = WINRM, method: str = "command") -> str:
    site.world = two_nodes()
    site.settings["upgrade_command"] = command
    return refusal(site, facts, upgrade_method=method)


@pytest.mark.parametrize(
    ("command", "reason"),
    [
        ('upgrade.exe "{Group}"', "unknown placeholders: {Group}"),
        ("upgrade.exe {group:d}", "more than a name"),
        ("upgrade.exe {", "Double any literal brace"),
        (TWO_LINES, "several lines"),
        ("upgrade.exe\t{group}", "a tab"),
        ("upgrade.exe \u201c{group}\u201d", "the code page 437 lacks the character '\u201c'"),
    ],
)
def test_an_upgrade_command_that_cannot_run_is_refused(site: Site, command: str, reason: str) -> None:
    message = cluster_refusal(site, command)
    assert message.startswith("mailops_exchange_upgrade_command cannot run on n2: ")
    assert reason in message
    assert "s3cret" not in message


@pytest.mark.parametrize(
    ("command", "facts"),
    [
        (TOOL, WINRM),
        ("{{ inventory_hostname }}.exe {group}", WINRM),
        (GUID, WINRM),
        (f"{TOOL}\n", WINRM),
        ("upgrade.exe\n  {group}\n  /quiet\n", WINRM),
        ("C:\\K\u00f6ln\\upgrade.exe 100%", WINRM),
        (TWO_LINES, RPC),
        ("\u0416.exe", {**WINRM, "code_page": "866"}),
        ("\u0416.exe\nsecond.exe", {}),
    ],
    ids=["plain", "template", "GUID", "final line break", "folded", "umlaut", "rpc", "Cyrillic", "unread"],
)
def test_an_upgrade_command_that_can_run_is_accepted(site: Site, command: str, facts: dict[str, Any]) -> None:
    assert cluster_refusal(site, command, facts) == ""


def test_the_setting_codepage_counts_more_than_the_registry(site: Site) -> None:
    site.settings["codepage"] = 866
    assert cluster_refusal(site, "\u0416.exe") == ""


def test_an_upgrade_command_that_no_step_runs_is_accepted(site: Site) -> None:
    site.settings["upgrade_command"] = "{Group}"
    assert refusal(site, upgrade_method="command") == ""
    assert cluster_refusal(site, "{Group}", method="operator") == ""

    site.own["n1"] = {"mailops_exchange_upgrade_command": "{Group}"}
    assert cluster_refusal(site, TOOL) == ""


def test_a_plan_that_a_later_job_needs_for_an_interrupted_server_only_warns(site: Site) -> None:
    site.world = two_nodes()
    site.world.hosts["n2"]["installations"][UPDATE]["phase"] = "running"
    site.world.hosts["n2"]["under_way"] = True
    site.world.clusters["mail"]["nodes"]["N2"] = "down"
    site.settings["upgrade_command"] = "{Group}"
    assert "cannot run on n2" in site.plan(upgrade_method="command")["plan"]["refusal"]["msg"]

    site.playbook = "plan"
    result = site.plan(upgrade_method="command")
    assert not result["failed"]
    assert "refusal" not in result["plan"]
    assert "cannot run on n2" in " ".join(result["plan"]["notices"])


def test_custom_tasks_may_do_without_the_command_of_their_step(site: Site) -> None:
    site.world = two_nodes()
    tasks = site.write("upgrade.yml", [{"ansible.builtin.debug": {"msg": "a"}}])
    site.settings |= {"upgrade_command": "{Group}", "step_tasks": {"upgrade_virtual_server": tasks}}
    result = site.plan(upgrade_method="command")
    assert not result["failed"]
    assert "mailops_exchange_upgrade_command cannot run on n2" in " ".join(result["plan"]["notices"])


@pytest.mark.parametrize(
    ("settings", "is_refused"),
    [
        ({"connector_command": "{folder}\\setup.exe"}, False),
        ({"connector_command": "{Folder}\\setup.exe"}, True),
        ({"connector_command": TWO_LINES, "connector_method": "command"}, True),
        ({"connector_command": "{Folder}\\setup.exe", "connector_method": "operator"}, False),
    ],
)
def test_the_command_of_the_connector(site: Site, settings: dict[str, str], is_refused: bool) -> None:
    site.settings |= settings
    assert refusal(site) == ""
    site.world.hosts["mbx1"]["connector"] = dict(CONNECTOR)
    assert ("mailops_exchange_connector_command cannot run on mbx1" in refusal(site)) is is_refused


@pytest.mark.parametrize(
    ("command", "has_addons", "is_refused"),
    [("{folder}\\setup.exe", True, False), ("{drive}", True, True), (TWO_LINES, True, True), ("{drive}", False, False)],
)
def test_the_command_of_an_addon(site: Site, command: str, has_addons: bool, is_refused: bool) -> None:
    site.world = World55()
    site.world.server55("old", addons=has_addons)
    site.settings = {
        "update": "exchange55-sp4",
        "addon_source": "D:\\SP4",
        "addon_commands": {"mailbox_manager": command},
    }
    message = refusal(site, addon_commands=["mailbox_manager"])
    assert message.startswith("mailops_exchange_addon_commands.mailbox_manager cannot run on old") is is_refused
    assert bool(message) is is_refused


def test_the_command_of_an_addon_without_files_only_warns(site: Site) -> None:
    site.world = World55()
    site.world.server55("old", addons=True)
    site.settings = {"update": "exchange55-sp4", "addon_commands": {"mailbox_manager": "{drive}"}}
    result = site.plan(addon_commands=["mailbox_manager"])
    assert not result["failed"]
    assert "mailbox_manager cannot run on old" in " ".join(result["plan"]["notices"])


@pytest.mark.parametrize("key", ["command", "extract"])
def test_the_lines_of_a_catalogue_count_only_for_an_unattended_setup(site: Site, key: str) -> None:
    site.world.server("mbx2")
    catalogue = [site.write("catalogue.yml", {UPDATE: {"command": "{package}", key: TWO_LINES}})]
    assert refusal(site, catalogue=catalogue).startswith(f"{UPDATE}.{key} cannot run on mbx1, mbx2: ")
    assert refusal(site, RPC, catalogue=catalogue) == ""
    assert refusal(site, catalogue=catalogue, setup_method="operator") == ""


def test_the_line_that_unpacks_counts_for_the_connector_unless_its_folder_is_set(site: Site) -> None:
    site.world.hosts["mbx1"]["connector"] = dict(CONNECTOR)
    site.settings["connector_command"] = "setup.exe"
    catalogue = [site.write("catalogue.yml", {UPDATE: {"extract": TWO_LINES}})]
    assert refusal(site, catalogue=catalogue).startswith(f"{UPDATE}.extract cannot run")
    site.settings["connector_source"] = "D:\\ADC"
    assert refusal(site, catalogue=catalogue) == ""


def test_the_line_that_unpacks_counts_for_addons_unless_their_folder_is_set(site: Site) -> None:
    site.world = World55()
    site.world.server55("old", addons=True)
    site.settings = {"update": "exchange55-sp4"}
    catalogue = [site.write("catalogue.yml", {"exchange55-sp4": {"extract": TWO_LINES}})]
    assert refusal(site, catalogue=catalogue).startswith("exchange55-sp4.extract cannot run")
    site.settings["addon_source"] = "D:\\SP4"
    assert refusal(site, catalogue=catalogue) == ""
