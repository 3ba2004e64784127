# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab whose server has the Active Directory Connector."""

import hashlib
from typing import Any

from ansible_collections.mailops.exchange.lab.exchange.connector import shipped_maps
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.connector_setup import (
    upgrade,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

KNOWN = catalogue.load()
SP1, SP2, FIX = (KNOWN[f"exchange2003-{key}"] for key in ("sp1", "sp2", "sp2-kb912442"))
SETUP = '"{folder}\\setup.exe" /unattend'
SOURCE = "C:\\WINDOWS\\mailops\\exchange2003-sp2\\files\\ADC\\I386"
HASHES = [
    hashlib.sha256(text.encode("ascii")).hexdigest()
    for pack in (0, 1, 2)
    for text in shipped_maps("2003", pack).values()
]
OWN = {"local": "C:\\maps\\local.map", "remote": "C:\\maps\\remote.map"}


def make(faults: list[dict[str, Any]] | None = None, **settings: Any) -> Any:
    """Return a lab whose server has the connector, the service pack, and the unpacked files of the service pack."""
    estate = {
        "update": "exchange2003-sp2",
        "hosts": {"mbx1": {"service_pack": 2}},
        "directory_connector": {"host": "mbx1", "service_pack": 1, **settings},
    }
    world = world_of(estate, faults)
    host = world.hosts["mbx1"]
    with world.clock.lock:
        package = world.packages.package("exchange2003-sp2")
        tag = {"package": package["key"], "part": "connector", "altered": False}
        host.files.write_virtual(f"{SOURCE}\\setup.exe", 262144, tag=tag)
        for name, text in shipped_maps("2003", 2).items():
            host.files.write(f"{SOURCE}\\{name}", text.encode("ascii"))
        host.files.make_dirs("C:\\maps")
        for path in OWN.values():
            host.files.write(path, b"Own-Rule#a#b#c#d###\r\n")
    return world


def session_to(world: Any) -> LabSession:
    return LabSession(world, "mbx1")


def account(world: Any) -> dict[str, str]:
    found = next(each for each in world.accounts.values() if each.exchange_admin)
    return {"account": found.name, "password": found.password}


def by_command(session: LabSession, **more: Any) -> dict[str, Any]:
    settings = {"method": "command", "line": SETUP, "shipped": HASHES, **account(session.world), **more}
    return upgrade(session, [SP2], **settings)


def setups(world: Any) -> int:
    """Return how often the connector's setup was run, according to its log."""
    found = world.hosts["mbx1"].files.find("C:\\ADC Setup.log")
    return found.content.count(b"was upgraded") if found is not None and found.content else 0
