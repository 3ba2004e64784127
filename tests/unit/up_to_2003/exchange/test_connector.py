# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Active Directory Connector: its detection, the check of its map files, and exactly one upgrade."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, HostError, Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.servers.connector import (
    has_version,
    matching_service_pack,
    program_of,
)
from ansible_collections.mailops.exchange.tests.support.estates.connector import (
    KNOWN,
    OWN,
    SP1,
    SP2,
    by_command,
    make,
    session_to,
    setups,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

# ---- reading ------------------------------------------------------------------------------------


def test_the_last_service_pack_of_its_kind_is_meant() -> None:
    both = [SP1, SP2, KNOWN["exchange2000-sp3"]]
    assert (matching_service_pack(both, "6.5.7226.0") or {})["id"] == "exchange2003-sp2"
    assert (matching_service_pack(both, "6.0.6249.0") or {})["id"] == "exchange2000-sp3"
    assert (matching_service_pack(both[:2], None) or {})["id"] == "exchange2003-sp2"
    assert matching_service_pack(both[:2], "6.0.6249.0") is None


@pytest.mark.parametrize(
    ("version", "good"),
    [("6.5.7249.9", False), ("6.5.7250.0", True), ("6.5.7638.2", True), (None, False), ("x", False)],
)
def test_levels(version: str | None, good: bool) -> None:
    assert has_version(version, SP2) is good


@pytest.mark.parametrize(
    ("image", "program"),
    [
        ('"C:\\Program Files\\MSADC\\adc.exe"', "C:\\Program Files\\MSADC\\adc.exe"),
        ("C:\\MSADC\\adc.exe -service", "C:\\MSADC\\adc.exe"),
        ("C:\\Program Files\\MSADC\\ADC.EXE", "C:\\Program Files\\MSADC\\ADC.EXE"),
        ("%SystemRoot%\\adc.exe", None),
        ("", None),
    ],
)
def test_program(image: str, program: str | None) -> None:
    assert (
        program_of(Key(r"HKLM\SYSTEM\CurrentControlSet\Services\MSADC", "dc1", {"ImagePath": ("REG_EXPAND_SZ", image)}))
        == program
    )


# ---- upgrading ----------------------------------------------------------------------------------


def test_a_customised_map_comes_from_the_control_node(tmp_path: Path) -> None:
    world = make(custom_maps=True)
    (tmp_path / "local.map").write_bytes(b"Own-Rule#from#here###\r\n")

    class Files(LabSession):
        """Session that copies files for a connection that cannot."""

        def put_file(self, local: str, remote: str) -> None:
            world.hosts["mbx1"].files.write(remote, Path(local).read_bytes())

    maps = {"local": str(tmp_path / "local.map"), "remote": OWN["remote"]}
    session = session_to(world)
    assert by_command(session, maps=maps, files=Files(world, "mbx1"))["success"] is True
    assert "from#here" in (session.read_text("C:\\Program Files\\MSADC\\local.map") or "")


def test_a_service_pack_that_is_not_unpacked_is_refused() -> None:
    world = world_of(
        {
            "update": "exchange2003-sp2",
            "hosts": {"mbx1": {"service_pack": 2}},
            "directory_connector": {"host": "mbx1", "service_pack": 1},
        }
    )
    with pytest.raises(Refused, match="cannot be unpacked"):
        by_command(session_to(world))
    assert setups(world) == 0


@pytest.mark.ci
@pytest.mark.parametrize("do", ["drop", "refuse"])
def test_a_connection_that_breaks_never_runs_the_setup_twice(do: str) -> None:
    number = 0
    while True:
        number += 1
        world = make([{"host": "mbx1", "on": f"call {number}", "do": do}])
        session = session_to(world)
        for attempt in (1, 2, 3):
            try:
                result = by_command(session)
                break
            except ConnectionLost, HostError:
                assert attempt < 3, f"call {number}"
                session.reconnect()
        assert result["success"] is True, f"call {number}"
        assert setups(world) == 1, f"call {number}"
        if len(session.lines) < number:
            return
