# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Differences between Windows versions: folders, variables, programs, services; and the command ``at``."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.programs import install
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.shell.run import Result, run_line
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World

NEW = ("reg", "sc", "schtasks", "tasklist", "taskkill", "wmic", "shutdown", "certutil")
ALL = ("cmd", "net", "at", "cluster", "find", "xcopy", "ping")
HOSTS: dict[str, Any] = {
    "old": {"os": "nt4", "product": "5.5"},
    "mid": {"os": "2000", "product": "2003"},
    "new": {"os": "server2003", "product": "2003"},
}


@pytest.fixture
def world() -> World:
    """Return a world with one host for each Windows version."""
    made = make_world(complete({"speed": 0, "update": "exchange2003-sp2", "hosts": HOSTS}))
    install(made)
    return made


def run(host: Host, line: str, user: str = "CONTOSO\\exadmin") -> Result:
    with host.world.clock.lock:
        return run_line(host.context(user), line)


@pytest.mark.parametrize(
    ("name", "root", "profile", "temp"),
    [
        ("old", "C:\\WINNT", "C:\\WINNT\\Profiles\\exadmin", "C:\\TEMP"),
        ("mid", "C:\\WINNT", "C:\\Documents and Settings\\exadmin", None),
        ("new", "C:\\WINDOWS", "C:\\Documents and Settings\\exadmin", None),
    ],
)
def test_folders_and_variables(world: World, name: str, root: str, profile: str, temp: str | None) -> None:
    """Windows and the profiles are in the right folders, and the folders that variables name exist."""
    host = world.hosts[name]
    said = run(host, "echo %SystemRoot%-%ComSpec%-%USERPROFILE%-%TEMP%").stdout.strip()
    temporary = temp or f"{profile}\\Local Settings\\Temp"
    assert said == f"{root}-{root}\\system32\\cmd.exe-{profile}-{temporary}"
    assert run(host, 'if exist "%TEMP%\\" (echo there)').stdout == "there\r\n"
    assert run(host, "echo %TEMP%", "NT AUTHORITY\\SYSTEM").stdout.strip() == (temp or f"{root}\\TEMP")
    key = "HKLM\\SOFTWARE\\Microsoft\\Windows NT\\CurrentVersion"
    assert host.registry.value(key, "SystemRoot") == ("REG_SZ", root)


def test_programs(world: World) -> None:
    """NT 4.0 and 2000 lack the programs that came with Server 2003, also as files."""
    for name, host in world.hosts.items():
        for program in NEW:
            missing = run(host, f"{program} /?").stderr.startswith(f"'{program}' is not recognized")
            assert missing is (name != "new"), (name, program)
            folder = f"{host.system_root}\\system32"
            here = any(host.files.exists(f"{folder}{below}\\{program}.exe") for below in ("", "\\Wbem"))
            assert here is (name == "new")
        for program in ALL:
            assert "not recognized" not in run(host, f"{program} /?").stderr, (name, program)


def test_services(world: World) -> None:
    """On NT 4.0 the scheduler has the start type manual; services of later versions are missing."""
    old, mid = world.hosts["old"], world.hosts["mid"]
    assert old.services["Schedule"].state == "stopped"
    assert old.services["Schedule"].start_type == "manual"
    assert mid.services["Schedule"].state == "running"
    assert mid.services["Schedule"].start_type == "auto"
    assert "winmgmt" not in old.services
    assert "W3SVC" in mid.services
    assert "WinRM" not in mid.services


def test_exchange_2003_on_windows_2000() -> None:
    """Exchange runs in a cluster of two nodes, and the virtual server is on its owner."""
    nodes = {name: {"os": "2000", "product": "2003", "cluster": "mail"} for name in ("n1", "n2")}
    servers = {"virtual_servers": {"EVS1": {"owner": "n1"}}}
    estate = complete({"speed": 0, "update": "exchange2003-sp2", "hosts": nodes, "clusters": {"mail": servers}})
    world = make_world(estate)
    install(world)
    host = world.hosts["n1"]
    assert host.channel == "rpc"
    assert host.os_service_pack == 4
    answer = run(host, "cluster group EVS1")
    assert answer.exit_code == 0
    assert "Online" in answer.stdout
    assert run(host, "cluster node n1 /stop").exit_code == 87  # came with Server 2003 [R]
    assert host.service_running("ClusSvc")
    assert world.clusters["mail"].groups["EVS1"].owner == "N1"
