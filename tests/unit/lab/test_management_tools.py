# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A computer that has only the management tools of Exchange."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.exchange.installations import run
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World

from ...support.estates.world_builder import install, put_setup, setup_context
from .exchange_shell import Shell, estate

V15 = r"HKLM\SOFTWARE\Microsoft\ExchangeServer\v15"
UPGRADE = ["/mode:upgrade", "/iacceptexchangeserverlicenseterms_diagnosticdataoff"]


def site(update: str = "exchange-2026-10-su", **settings: Any) -> World:
    hosts = {"ex1": {"product": "2019"}, "adm1": {"product": "2019", "role": "tools", **settings}}
    return make_world(estate(update=update, hosts=hosts))


def version(host: Host) -> Any:
    path = r"C:\Program Files\Microsoft\Exchange Server\V15\Bin\ExSetup.exe"
    return host.files.entry(path).tag["version"]


def roles(host: Host) -> set[str]:
    return {name for name in host.registry.keys(V15) if name != "Setup"}


def test_a_management_tools_computer_has_no_exchange_services() -> None:
    world = site()
    computer, server = world.hosts["adm1"], world.hosts["ex1"]
    assert roles(computer) == {"AdminTools"}
    assert "Services" in server.registry.values(rf"{V15}\Setup")
    assert "Services" not in computer.registry.values(rf"{V15}\Setup")
    assert not [name for name in computer.services if name.startswith("MSExchange") or name == "W3SVC"]
    assert [row["Name"] for row in Shell(world)("Get-ExchangeServer")] == ["EX1"]
    assert not [entry for entry in world.directory if "ADM1" in entry["dn"]]


def test_a_security_update_raises_its_build() -> None:
    world = site()
    assert install(world, "adm1", "exchange2019-cu15-kb5128896") == [0]
    assert version(world.hosts["adm1"]) == "15.02.1748.055"


def test_a_cumulative_update_upgrades_it() -> None:
    world = site("exchange2019-cu15", build="15.2.1544.4")
    computer = world.hosts["adm1"]
    path = put_setup(world, "adm1", "exchange2019-cu15")
    assert run(setup_context(computer), path, UPGRADE) == 0
    assert version(computer) == "15.02.1748.010"
    log = computer.files.read(r"C:\ExchangeSetupLogs\ExchangeSetup.log").decode()
    assert "AdminTools Component" in log
    assert "Role Setter" not in log


def test_a_fault_breaks_its_setup_off() -> None:
    world = site("exchange2019-cu15", build="15.2.1544.4")
    world.faults.load([{"host": "adm1", "on": "install", "do": "services_disabled"}])
    path = put_setup(world, "adm1", "exchange2019-cu15")
    assert run(setup_context(world.hosts["adm1"]), path, UPGRADE) == 1


@pytest.mark.parametrize("key", ["internet_facing", "move_now"])
def test_management_tools_are_not_accepted_as_a_server_role(key: str) -> None:
    with pytest.raises(AssertionError, match="which is not a server role"):
        site(**{key: True})


def test_a_management_tools_computer_needs_no_backup() -> None:
    """A missing backup is reported for a server, but not for a computer with the management tools."""
    hosts = {"ex1": {"product": "2019"}, "adm1": {"product": "2019", "role": "tools"}}
    world = make_world(estate(hosts=hosts, backups={"system_state": None}))
    assert [kind for kind, unused in world.backups.missing(world.hosts["ex1"], 24)] == ["system_state"]
    assert world.backups.missing(world.hosts["adm1"], 24) == []
