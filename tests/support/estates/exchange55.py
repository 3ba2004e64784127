# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab with Exchange 5.5 on NT 4.0, and sessions to it over SMB and RPC."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.shell.run import run_line
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import RehearsalClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.tests.support.estates.installing import place_of_runs
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession, servers
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon, running_lab

SPEED = 0
SP4 = "exchange55-sp4"
FIX = "exchange55-kb894689"
ANSWERS = {"users": 2, "server_type": ["public", "private"]}
CORE = ["MSExchangeSA", "MSExchangeDS", "MSExchangeIS", "MSExchangeMTA"]
FULL = """
    custom_tuning: true
    addons: [mailbox_manager, interorg_replication]
    services: {MSExchangeIMC: running, MSExchangeKMS: running, SNMP: running}
"""


@contextmanager
def exchange55_lab(
    folder: Path,
    more: str = "",
    *,
    update: str = SP4,
    service_pack: int = 3,
    language: str = "en",
    faults: list[dict[str, Any]] | None = None,
    speed: int = SPEED,
) -> Iterator[Lab]:
    """Run a lab with the server mbx1 and these settings, and check at its end that it had no errors of its own."""
    path = folder / "estate.yml"
    path.write_text(
        f"update: {update}\nspeed: {speed}\nlanguage: {language}\nhosts:\n  mbx1:\n    os: nt4\n"
        f"    service_pack: {service_pack}\n{more}"
    )
    with running_lab(load_estate(path), faults) as lab:
        yield lab


def opened(lab: Lab, name: str = "mbx1", **options: Any) -> RpcSession:
    """Open a session to a host of the lab. At speed 0 it passes messages directly, without a network."""
    host = lab.world.hosts[name]
    share = {"share_address": lab.share_address, "share_port": lab.smb_port}
    endpoint = Endpoint(host.address, **logon(lab, name), **share, signing="when_possible")
    if lab.world.clock.speed:
        return RpcSession(endpoint, host=name, clock=RehearsalClock(lab.world.clock.speed), **options)
    options = {"clock": LabClock(lab.world), "poll_interval": 15.0, **options}
    return DirectRpcSession(endpoint, servers(lab)(name), lambda: False, host=name, **options)


def account(lab: Lab) -> dict[str, str]:
    """Return the account for installers, as options."""
    return {"account": f"{lab.world.prefix}\\exsetup", "password": lab.password("exsetup")}


def update_of(key: str = SP4) -> dict[str, Any]:
    """Return a catalogue entry with the command lines of the lab's site."""
    update = load()[key]
    if update["kind"] != "service_pack":
        return update
    command = r'"{folder}\files\ENG\Server\Setup\I386\Update.exe" /unattend'
    return {**update, "extract": r'"{package}" /x:"{folder}\files" /q', "command": command}


def on_host(lab: Lab, line: str, name: str = "mbx1") -> str:
    """Run a line on the host as an administrator at its console. The line must succeed."""
    world = lab.world
    with world.clock.lock:
        context = world.hosts[name].context(f"{world.prefix}\\exsetup", "batch", cwd="C:\\")
        result = run_line(context, line)
    assert result.exit_code == 0, (line, result)
    return result.stdout


def staged(lab: Lab, key: str = SP4) -> str:
    """Copy the package of an update to the host, and return its path."""
    file, controller = lab.world.packages.package(key)["file"], next(iter(lab.world.controllers))
    host = lab.world.hosts["mbx1"]
    with lab.world.clock.lock:
        folder = rf"{place_of_runs(host)}\{key}"
        host.files.make_dirs(folder)
    on_host(lab, f"copy /y \\\\{controller}\\updates\\{file} {folder}\\")
    return f"{folder}\\{file}"


def end(lab: Lab, image: str, name: str = "mbx1") -> None:
    """End a program as an administrator with the Task Manager does."""
    host = lab.world.hosts[name]
    with lab.world.clock.lock:
        for process in [process for process in host.processes if process.image.lower() == image.lower()]:
            host.kill(process)


def down(lab: Lab, name: str = "mbx1") -> list[str]:
    """Return the services that ran when the lab was started and do not run now, as the referee sees it."""
    with lab.world.clock.lock:
        return list(lab.world.referee.report()["final"][name]["services_down"])
