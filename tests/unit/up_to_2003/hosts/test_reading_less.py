# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""RPC reads only a part of an old server's registry, and finds what WinRM finds in all of it."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import (
    read_exchange,
    read_version_facts,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.hotfix_keys import hotfixes_showing
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.logs import new_lines
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.tests.support.estates.aged import WINDOWS_2000, aged_cluster, aged_server
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import opened
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import round_trips

UPDATES = r"HKLM\SOFTWARE\Microsoft\Updates"
HOTFIX = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion\HotFix"
UNINSTALL = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Uninstall"
SETUP_LOG = r"C:\Exchange Server Setup Progress.log"
AWAITED = "KB926666"
AGE = 0.2
"""Enough for more keys than a hotfix has names."""

PLACES = [
    rf"{UPDATES}\Exchange Server 2003\SP2\KB926666",
    rf"{UPDATES}\Exchange Server 2003\SP2\926666",
    rf"{UPDATES}\Exchange Server 2003\SP2\KB926666-v2",
    rf"{UPDATES}\Exchange Server 2003\SP2\KB926666-v12",
    rf"{UPDATES}\Exchange Server 2003\SP2\Rollup\KB926666",
    rf"{UPDATES}\Windows Server 2003\SP3\KB926666",
    rf"{UPDATES}\Windows Server 2003\SP3\KB926666-v2",
    rf"{UPDATES}\WINDOWS NT\Q926666",
    rf"{HOTFIX}\Q926666",
    rf"{HOTFIX}\KB926666-v9",
    rf"{UNINSTALL}\kb926666-V2",
]


def name_of(key: str) -> str:
    return key.rpartition("Microsoft\\")[2].rpartition("CurrentVersion\\")[2]


@contextmanager
def reached(estate: dict[str, Any], *faults: dict[str, Any], **options: Any) -> Iterator[tuple[Lab, Session]]:
    with Lab(estate, list(faults)) as lab, opened(lab, "n1", **options) as session:
        yield lab, session


def cost(read: Callable[[], object]) -> int:
    """Return the round trips of a reading on a connection that is already open."""
    read()
    with round_trips() as trips:
        read()
    return trips.count


def keys_read(lab: Lab) -> list[str]:
    return [entry["call"] for entry in lab.world.journal.entries if entry["call"].startswith("winreg read")]


# ---- hotfixes -------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("key", PLACES, ids=name_of)
def test_a_hotfix_is_seen_as_soon_as_it_is_installed_or_removed(key: str) -> None:
    with reached(aged_server(AGE, service_pack=1)) as (lab, session):
        registry = lab.world.hosts["n1"].registry

        def is_seen() -> set[bool]:
            return {AWAITED in read_version_facts(session, needed)["hotfixes"] for needed in (None, [AWAITED])}

        assert is_seen() == {False}
        registry.create(key)
        assert is_seen() == {True}
        # The number of keys stays the same.
        registry.delete(key)
        registry.create(key.replace("926666", "926667"))
        assert is_seen() == {False}


def test_an_aged_server_has_the_same_hotfixes_over_both_channels() -> None:
    with reached(aged_server(AGE, service_pack=1, hotfixes=["KB831464", "KB912442"])) as (lab, session):
        registry = lab.world.hosts["n1"].registry
        for number, key in enumerate([*PLACES, rf"{UPDATES}\Office\SP1\KB926666"]):
            registry.create(key.replace("926666", str(800000 + number)) + r"\Filelist\0")
        registry.create(rf"{UPDATES}\Exchange Server 2003\SP1\KB885882")
        over_rpc = read_exchange(session)
        over_winrm = read_exchange(LabSession(lab.world, "n1"))
    assert over_rpc["hotfixes"] == over_winrm["hotfixes"]
    assert len(over_rpc["hotfixes"]) == 40 + 2 + len(PLACES)
    assert over_rpc["earlier_hotfixes"] == over_winrm["earlier_hotfixes"] == ["KB885882"]


@pytest.mark.parametrize("needed", [None, ["KB289258"]])
def test_an_early_hotfix_of_5_5_lies_one_level_higher(needed: list[str] | None) -> None:
    with reached(aged_server(AGE, "exchange55-sp4", os="nt4", service_pack=4)) as (lab, session):
        lab.world.hosts["n1"].registry.create(rf"{UPDATES}\Exchange Server 5.5\Q289258")
        assert "KB289258" in read_version_facts(session, needed)["hotfixes"]


def test_a_hotfix_of_an_earlier_service_pack_does_not_end_a_wait() -> None:
    with reached(aged_server(AGE, service_pack=2)) as (lab, session):
        for key in (rf"{UPDATES}\Exchange Server 2003\SP2\KB926666-v2", rf"{UNINSTALL}\KB926666"):
            lab.world.hosts["n1"].registry.create(key)
        assert read_version_facts(session, [AWAITED])["hotfixes"] == []


def test_no_list_of_files_is_read() -> None:
    with reached(aged_server(AGE)) as (lab, session):
        # Updates of Internet Explorer have such names, which are not those of a hotfix.
        lab.world.hosts["n1"].registry.create(rf"{UPDATES}\Windows Server 2003\SP3\KB923561-IE7\Filelist\0")
        read_exchange(session)
        keys = keys_read(lab)
    assert any(key.endswith("KB923561-IE7") for key in keys)
    assert not any("Filelist" in key for key in keys)


@pytest.mark.parametrize(("key", "most"), [("exchange2003-sp2", 15), ("exchange2003-kb912442", 130)])
def test_looking_for_an_update_costs_the_same_at_any_age(key: str, most: int) -> None:
    needed = hotfixes_showing(load()[key])
    costs = set()
    for times in (AGE, 1):
        with reached(aged_server(times)) as (_lab, session):
            costs.add(cost(lambda session=session: read_version_facts(session, needed)))
    assert len(costs) == 1
    assert costs.pop() <= most


# ---- Setup's log ----------------------------------------------------------------------------------------------------


@pytest.mark.parametrize("channel", ["rpc", "winrm"])
@pytest.mark.parametrize(
    ("before", "after"),
    [
        (b"Error 1\r\nfine\r\n", b"Error 1\r\nfine\r\nError 2\r\n"),
        ("Error 1\r\n".encode("utf-16"), "Error 1\r\nError 2\r\n".encode("utf-16")),
        (None, b"Error 2\r\n"),
        (b"Error 1\r\nfine\r\n", b"Error 2\r\n"),
    ],
    ids=["appended", "UTF-16", "created", "started over"],
)
def test_lines_that_are_counted_later_are_those_from_before(channel: str, before: bytes | None, after: bytes) -> None:
    with reached(aged_server(0)) as (lab, over_rpc):
        session = over_rpc if channel == "rpc" else LabSession(lab.world, "n1")
        files = lab.world.hosts["n1"].files
        if before is not None:
            files.write(SETUP_LOG, before)
        count = session.count_lines_later(SETUP_LOG)
        files.write(SETUP_LOG, after)
        assert new_lines(session, SETUP_LOG, count(), ["Error"]) == ["Error 2"]


def test_a_long_log_is_not_fetched_before_its_lines_are_needed() -> None:
    with reached(aged_server(AGE)) as (_lab, session):
        assert cost(lambda: session.count_lines_later(SETUP_LOG)) <= 2


# ---- clusters -------------------------------------------------------------------------------------------------------


def test_a_cluster_of_server_2003_costs_the_same_at_any_age() -> None:
    costs = []
    for times in (0, 1):
        with reached(aged_cluster(times)) as (_lab, session):
            costs.append(cost(lambda session=session: read_cluster(session)))
    # Only the longer output takes a few more.
    assert costs[1] - costs[0] < 10


@pytest.mark.parametrize(
    "fault",
    [None, {"do": "refused"}, {"do": "missing"}, {"do": "exit", "code": 1}, {"do": "other"}],
    ids=["printed", "forbidden", "no output", "access denied", "other output"],
)
def test_a_cluster_is_the_same_with_and_without_reg_exe(fault: dict[str, Any] | None) -> None:
    faults = [{"host": "n1", "on": "answer reg.exe", "times": 99, **fault}] if fault else []
    with reached(aged_cluster(0.4), *faults) as (lab, session):
        over_rpc = read_cluster(session)
        has_read_keys = any("Resources" in key for key in keys_read(lab))
        lab.world.faults.faults.clear()
        over_winrm = read_cluster(LabSession(lab.world, "n1"))
    assert over_rpc.to_dict() == over_winrm.to_dict()
    assert over_rpc.groups["EVS1"].network_name == "EVS1"
    assert has_read_keys is bool(fault)


def test_a_node_on_windows_2000_reads_only_the_keys_that_are_used() -> None:
    with reached(aged_cluster(0.4, **WINDOWS_2000)) as (lab, session):
        state = read_cluster(session)
        keys = keys_read(lab)
    parameters = [key for key in keys if key.endswith("Parameters")]
    has_used_ones = [
        name for name, found in state.resources.items() if found.type not in ("File Share", "Physical Disk")
    ]
    assert len(state.resources) == 24
    assert len(parameters) == len(has_used_ones)
    assert not any("Network" in key or "ResourceTypes" in key for key in keys)


@pytest.mark.parametrize("read_only", [False, True])
def test_a_change_of_the_cluster_is_seen_by_the_next_reading(read_only: bool) -> None:
    with reached(aged_cluster(0), read_only=read_only) as (lab, session):
        assert read_cluster(session).groups["EVS1"].possible_owners == ["N1", "N2"]
        lab.world.clusters["mail"].groups["EVS1"].resources[0].possible_owners = ["N1"]
        assert read_cluster(session).groups["EVS1"].possible_owners == ["N1"]


@pytest.mark.parametrize("read_only", [False, True])
def test_a_name_outside_the_code_page_is_not_taken_for_what_the_console_prints(read_only: bool) -> None:
    with reached(aged_cluster(0), read_only=read_only) as (lab, session):
        cluster = lab.world.clusters["mail"]
        group = cluster.groups["Почта"] = cluster.groups.pop("EVS1")
        for resource in group.resources:
            resource.group = "Почта"
        group.name = "Почта"
        with pytest.raises(Unreadable, match="matches no known name"):
            read_cluster(session)
