# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The version and state of Exchange on a host."""

import copy
from collections.abc import Sequence
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import (
    read_exchange,
    read_version_facts,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.hotfix_keys import (
    find_hotfixes,
    find_later_releases,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import (
    Answers,
    RegistryReading,
    RegistryValues,
    Service,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi import machine
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

SETUP = "HKLM\\SOFTWARE\\Microsoft\\Exchange\\Setup"


def session_of(host: dict[str, Any], **estate: Any) -> LabSession:
    return LabSession(world_of({"hosts": {"mbx1": host}, **estate}), "mbx1")


def test_a_single_server_in_two_round_trips() -> None:
    session = session_of({"service_pack": 1, "hotfixes": ["KB831464", "KB912442"]})
    found = read_exchange(session)
    # One for the registry with services and boot time, one for the file version.
    assert len(session.lines) == 2
    assert found["store_version"] == "6.5.7233.69"
    assert found["product"] == "2003"
    assert found["version"] == "6.5"
    assert found["service_pack"] == 1
    assert found["build"] == 7226
    assert found["hotfixes"] == ["KB831464", "KB912442"]
    assert found["installed"] is True
    assert found["computer_name"] == "MBX1"
    assert found["os"] == {"name": "server2003", "version": "5.2", "build": 3790, "service_pack": 2}
    assert found["clustered"] is False
    assert found["edition"] is None
    assert found["pending_restart"] is False
    assert found["services"]["MSExchangeIS"] == {"state": "running", "start_type": "auto"}
    assert "MSExchangeDS" not in found["services"]


def test_a_browsers_old_file_is_no_pending_restart() -> None:
    session = session_of({})
    host = session.world.hosts["mbx1"]
    host.more.left_over = True
    assert read_exchange(session)["pending_restart"] is False
    host.pending_restart = True
    assert read_exchange(session)["pending_restart"] is True


@pytest.mark.parametrize("service_pack", [0, 1, 2])
def test_levels(service_pack: int) -> None:
    session = session_of({"service_pack": service_pack})
    marks = read_version_facts(session)
    assert marks["service_pack"] == service_pack
    full = read_exchange(session)
    assert full["store_version"].split(".")[2] == str(full["build"])
    keys = ("product", "service_pack", "build", "hotfixes", "earlier_hotfixes")
    assert [full[key] for key in keys] == [marks[key] for key in keys]


def test_a_node_and_a_small_business_server() -> None:
    assert read_exchange(LabSession(world_of(CLUSTER), "n1"))["clustered"] is True
    assert read_exchange(session_of({"edition": "small_business"}))["edition"] == "small_business"


def test_a_setup_key_that_survived_a_removal_is_no_exchange() -> None:
    session = session_of({"service_pack": 1})
    for name in ("MSExchangeIS", "MSExchangeSA"):
        del session.world.hosts["mbx1"].services[name]
    found = read_exchange(session)
    assert found["installed"] is False
    assert found["product"] is None
    assert found["service_pack"] is None
    assert found["build"] is None
    assert found["store_version"] is None


def test_a_host_that_does_not_tell_the_file_version() -> None:
    session = session_of({"service_pack": 1})
    session.world.hosts["mbx1"].files.delete("C:\\Program Files\\Exchsrvr\\bin\\store.exe")
    found = read_exchange(session)
    assert found["installed"] is True
    assert found["build"] == 7226
    assert found["store_version"] is None


class WithoutPrograms(LabSession):
    """Host without reg.exe, sc.exe and wmic, such as NT 4.0 and 2000. Only the channel itself is left."""

    def ask_ahead(self, *unused: Any, **asked: Any) -> None:
        """Do nothing, because queries are interface calls here and not command lines."""

    def ask(
        self,
        lines: Sequence[str] = (),
        *,
        values: Sequence[str] = (),
        trees: Sequence[str] = (),
        subkeys: Sequence[str] = (),
        services: Sequence[str] = (),
    ) -> Answers:
        host = self.world.hosts[self.host]

        def read(key: str) -> RegistryValues | None:
            return dict(host.registry.values(key)) if host.registry.exists(key) else None

        def tree(key: str, below: str = "") -> dict[str, RegistryValues] | None:
            found = read(key)
            if found is None:
                return None
            whole = {below: found}
            for name in host.registry.keys(key):
                whole |= tree(f"{key}\\{name}", f"{below}\\{name}".lstrip("\\")) or {}
            return whole

        there = {name: host.services[name] for name in services if name in host.services}
        return Answers(
            outputs=self.run_all(lines) if lines else [],
            registry=RegistryReading(
                values={key: read(key) for key in values},
                trees={key: tree(key) for key in trees},
                subkeys={key: host.registry.keys(key) if host.registry.exists(key) else None for key in subkeys},
            ),
            services={name: Service(name, service.state, service.start_type) for name, service in there.items()},
        )

    def boot_time(self) -> str:
        return "20261122101500.500000+000"

    def file_version(self, path: str) -> str | None:
        entry = self.world.hosts[self.host].files.find(path)
        return entry.tag.get("version") if entry else None


def test_a_node_on_windows_2000_is_read_without_its_programs() -> None:
    estate = copy.deepcopy(CLUSTER)
    for name in ("n1", "n2"):
        estate["hosts"][name] |= {
            "os": "2000",
            "os_service_pack": 4,
            "channel": "rpc",
            "product": "2003",
            "edition": "enterprise",
            "service_pack": 1,
            "hotfixes": ["KB912442"],
        }

    session = WithoutPrograms(world_of(estate), "n1")
    found = read_exchange(session)
    assert session.lines == []
    assert found["os"] == {"name": "2000", "version": "5.0", "build": 2195, "service_pack": 4}
    assert found["product"] == "2003"
    assert found["service_pack"] == 1
    assert found["clustered"] is True
    assert found["hotfixes"] == ["KB912442"]
    assert found["store_version"] == "6.5.7233.69"
    assert read_version_facts(session)["hotfixes"] == ["KB912442"]


def test_both_ways_read_the_same() -> None:
    host = {"service_pack": 2, "hotfixes": ["KB831464", "KB912442"]}
    estate = {"hosts": {"mbx1": host}}
    first = read_exchange(LabSession(world_of(estate), "mbx1"))
    second = read_exchange(WithoutPrograms(world_of(estate), "mbx1"))
    assert {**first, "boot_time": ""} == {**second, "boot_time": ""}


def test_the_cluster_is_read_the_same_by_both_ways() -> None:
    world = world_of(CLUSTER)
    other = WithoutPrograms(world, "n1")
    assert read_cluster(other).to_dict() == read_cluster(LabSession(world, "n1")).to_dict()
    assert not any("reg " in line or "sc " in line for line in other.lines)


UPDATES = {
    "Exchange Server 2003\\SP2\\KB912442": {},
    "Exchange Server 2003\\SP3\\KB931832\\Filelist\\0": {},
    "Exchange Server 2003\\SP1\\885882": {},
    "Exchange Server 2003\\SP3": {},
    "Exchange Server 2000\\SP4\\KB870540": {},
    "Windows Server 2003\\SP1\\KB831464": {},
    "Office\\SP1\\KB999999": {},
}


def test_a_hotfix_of_an_earlier_service_pack_says_nothing_about_this_one() -> None:
    flat = ["KB912442", "KB824146", "Q278518", "Microsoft Exchange"]
    found, earlier = find_hotfixes(UPDATES, flat, "2003", 2)
    assert found == ["KB278518", "KB824146", "KB831464", "KB931832"]
    assert earlier == ["KB885882", "KB912442"]
    assert find_hotfixes(UPDATES, flat, "2003", 1)[0] == ["KB278518", "KB824146", "KB831464", "KB912442", "KB931832"]


def test_without_exchange_windows_hotfixes_are_found() -> None:
    assert find_hotfixes(UPDATES, [], None, None) == (["KB831464"], [])


def test_the_highest_release_of_a_hotfix_counts() -> None:
    updates = ["Windows Server 2003\\SP3\\KB925902-v2\\Filelist\\0", "Windows Server 2003\\SP3\\KB924667-v2"]
    flat = ["KB924667", "KB915800-V9", "KB915800-v3", "KB831464"]
    assert find_later_releases(updates, flat, "2003", 2) == {"KB915800": 9, "KB924667": 2, "KB925902": 2}


def test_wmi_lists_a_later_release_under_its_number() -> None:
    wmi = SimpleNamespace(read=lambda query: [{"HotFixID": "KB925902-v2", "InstalledOn": "3/14/2008"}])
    assert machine.updates(wmi) == {"KB925902": "3/14/2008"}
