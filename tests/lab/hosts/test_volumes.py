# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Disk space is checked for volumes that are mounted in folders, and for those that are not mounted."""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import EstateError
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.drives import read_drives
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import PreflightFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import Endpoint
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.scenario_export import machines
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon, running_lab

pytestmark = pytest.mark.ci

MEGABYTE = 2**20
FIRST = r"C:\ExchangeVolumes\Volume1"
DATABASE = r"C:\ExchangeDatabases\DB01"


def estate(queue: str = "", **settings: Any) -> dict[str, Any]:
    """Return an estate with two members of an availability group. ``queue``: folder of ex1's mail queue."""
    if queue:
        settings["site_settings"] = {r"Bin\EdgeTransport.exe.config": {"appSettings": {"QueueDatabasePath": queue}}}
    return complete(
        {
            "speed": 0,
            "hosts": {"ex1": {"product": "se", **settings}, "ex2": {"product": "se"}},
            "dags": {"DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {}}}},
        }
    )


@contextmanager
def session_to(wanted: dict[str, Any], faults: list[dict[str, Any]] | None = None) -> Iterator[tuple[Lab, Any]]:
    with running_lab(wanted, faults) as lab:
        endpoint = Endpoint(lab.world.hosts["ex1"].address, **logon(lab, "ex1"))
        with WindowsSession(endpoint, host="ex1", clock=SteppedClock()) as session:
            yield lab, session


def test_a_queue_below_a_mount_point_counts_for_that_volume() -> None:
    with session_to(estate(rf"{DATABASE}\Queue", free_mb={"C": 30000, FIRST: 40})) as (lab, session):
        found = read_drives(session)
        asked = [entry["call"] for entry in lab.world.journal.entries if "WMI" in str(entry["call"])]
    assert {name: row["for"] for name, row in found.items()} == {
        "C:": ["system", "exchange", "packages"],
        DATABASE: ["queue"],
    }
    assert found[DATABASE]["free"] == 40 * MEGABYTE
    assert found["C:"]["free"] == pytest.approx(30000 * MEGABYTE, rel=0.01)
    assert len(asked) == 2


def test_a_small_partition_without_a_letter_is_nobodys_matter() -> None:
    with session_to(estate()) as (lab, session):
        small = [each for each in lab.world.hosts["ex1"].files.unlettered.values() if not each.folders]
        found = read_drives(session)
    assert [each.label for each in small if each.free_bytes < 100 * MEGABYTE] == ["Recovery", "System"]
    assert list(found) == ["C:"]
    assert found["C:"]["free"] > 2**30


def test_drives_are_known_where_the_volumes_are_not() -> None:
    refused = [{"host": "ex1", "on": "answer Win32_MountPoint", "do": "refused"}]
    with session_to(estate(exchange_drive="D", free_mb={"C": 3000, "D": 50}), refused) as (_lab, session):
        found = read_drives(session)
    assert found["D:"]["free"] == pytest.approx(50 * MEGABYTE, rel=0.01)
    assert set(found) == {"C:", "D:"}


def test_exchange_itself_can_be_on_a_mounted_volume() -> None:
    place = r"C:\Program Files\Microsoft\Exchange Server\V15"
    with session_to(estate(free_mb={place: 700})) as (_lab, session):
        found = read_drives(session)
        assert "Bin" in session.run(f'dir /b "{place}"', changes=False).stdout
    assert found[place].pop("size") > found[place]["free"]
    assert found[place] == {"free": pytest.approx(700 * MEGABYTE, rel=0.01), "for": ["exchange", "queue"]}
    assert "system" in found["C:"]["for"]


def test_unknown_free_space_is_not_taken_from_the_parent_drive() -> None:
    odd = [{"host": "ex1", "on": "answer Win32_Volume FreeSpace", "do": "other"}]
    with session_to(estate(rf"{FIRST}\Queue"), odd) as (_lab, session):
        assert read_drives(session)[FIRST] == {"free": None, "for": ["queue"], "size": 2**40}


def test_the_model_has_the_same_volumes() -> None:
    drives = {"C:": {"free": 3000 * MEGABYTE, "for": ["system", "exchange"]}, FIRST: {"free": 0, "for": ["queue"]}}
    facts = read_as(PreflightFacts, {"drives": drives}, "facts")
    assert machines.machine(facts)["free_mb"] == {"C": 3000, FIRST: 0}
    moved = machines.exchange_drives(facts)["site_settings"][r"Bin\EdgeTransport.exe.config"]["appSettings"]
    assert moved == {"QueueDatabasePath": rf"{FIRST}\Queue"}


def test_a_volume_is_mounted_in_a_folder_of_its_own() -> None:
    with pytest.raises(EstateError, match=r"ex1: free_mb: C:\\WINDOWS already exists; expected a folder that is a"):
        make_world(estate(free_mb={r"C:\WINDOWS": 5}))
