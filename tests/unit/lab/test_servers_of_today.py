# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows services and programs on every server with Exchange 2013 or later, and the referee's checks of them."""

import re
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.tests.support.estates.world_builder import make, wait

USER = re.compile(r"WpnUserService_([0-9a-f]+)")


def world(**changes: Any) -> World:
    hosts = {"ex1": {"product": "2019", "os": "server2019"}}
    return make(complete({"update": "exchange-2026-10-su", "speed": 0, "operator": None, "hosts": hosts, **changes}))


def restarted(host: Host, seconds: float = 0) -> None:
    booted = host.boot_time
    host.shutdown(restart=True, cause="installer")
    wait(host.world, lambda: host.boot_time > booted and host.settled)
    host.world.clock.sleep(seconds)


def told(found: World) -> list[str]:
    return [each["what"] for each in found.referee.report()["violations"]]


def test_a_restart_leaves_all_services_as_they_were_but_for_those_of_a_user() -> None:
    estate = world()
    host = estate.hosts["ex1"]
    before = {each.name: each.state for each in host.services.values()}
    assert len(before) > 240
    assert {before["sppsvc"], before["RemoteRegistry"]} == {"stopped"}
    first = next(filter(None, map(USER.fullmatch, before)))[1]
    restarted(host)
    assert not [name for name in host.services if USER.fullmatch(name)]
    wait(host.world, lambda: host.service_running("SPPSVC"), 10)  # the service ends by itself later
    host.world.clock.sleep(1200)
    now = {each.name: each.state for each in host.services.values()}
    second = next(filter(None, map(USER.fullmatch, now)))[1]
    assert first != second
    renamed = {name.replace(first, second): state for name, state in before.items()}
    assert (now, told(estate)) == (renamed, [])


def test_delayed_services_start_after_the_others() -> None:
    host = world().hosts["ex1"]
    host.crash()
    wait(host.world, lambda: host.service_running("MSExchangeTransport"))
    assert host.service_running("pla")
    assert not host.service_running("MSDTC")
    wait(host.world, lambda: host.service_running("MSDTC"), 300)


def test_the_referee_names_what_an_installer_has_left_and_what_is_gone() -> None:
    estate = world()
    host = estate.hosts["ex1"]
    host.stop_service("Winmgmt", dependents=True, cause="installer")
    host.service_manager.configure("pla", "disabled")
    del host.services["Spooler"]
    host.stop_service("VaultSvc", cause="installer")  # Windows starts the service again when it is needed
    wait(host.world, lambda: host.services["Winmgmt"].state == "stopped")
    stopped = ("MSExchangeHM", "MSExchangeHMRecovery", "UALSVC", "Winmgmt", "iphlpsvc")
    assert sorted(told(estate)) == sorted(
        [
            "the service Spooler is gone",
            "the start type of pla is disabled, but was manual",
            *(f"the service {name} was stopped and not restarted" for name in stopped),
        ]
    )


def test_the_referee_names_whatever_is_set_otherwise() -> None:
    estate = world()
    services = estate.hosts["ex1"].services
    assert services["MSDTC"].delayed
    assert services["W32Time"].state == services["MSExchangeTransport"].state == "running"
    services["MSDTC"].delayed = False
    services["pla"].wakes = False
    services["Spooler"].account = "CONTOSO\\print"
    services["W32Time"].after = ["RpcSs"]
    estate.hosts["ex1"].service_manager.pause("MSExchangeTransport")
    assert sorted(told(estate)) == [
        "the account of Spooler is CONTOSO\\print, but was LocalSystem",
        "the list of needed services of W32Time is RpcSs, but was empty",
        "the service MSExchangeTransport is paused",
        "the start type of MSDTC is auto, but was auto (delayed)",
        "the trigger of pla is gone, but was there",
    ]


def test_a_service_that_cannot_be_stopped_returns_error_1052() -> None:
    host = world().hosts["ex1"]
    with pytest.raises(Win32Error) as caught:
        host.stop_service("rpcss", dependents=True)
    assert caught.value.code == 1052


@pytest.mark.parametrize(
    ("hosts", "controller", "system"),
    [
        ({"ex1": {"product": "se"}, "ex2": {"product": "2019", "os": "server2019"}}, {}, "server2019"),
        ({"ex1": {"product": "se"}, "old": {"product": "2003"}}, {}, "server2003"),
        ({"ex1": {"product": "se"}}, {"os": "server2022"}, "server2022"),
        ({"ex1": {"product": "se"}}, {"os_service_pack": 1}, "server2003"),
    ],
)
def test_domain_controllers_are_as_old_as_the_servers(
    hosts: dict[str, Any], controller: dict[str, Any], system: str
) -> None:
    found = world(hosts=hosts, controllers={"dc1": controller}).controller_hosts["dc1"]
    today = system != "server2003"
    assert (found.os, found.service_running("ADWS"), "W3SVC" in found.services) == (system, today, not today)
