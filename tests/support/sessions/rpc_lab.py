# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab whose host is reached over SMB and RPC, sessions to it, and connections that break at a chosen call."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.protocols.smb_server import can_sign
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import RehearsalClock, SteppedClock
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.commands import FOLDER, PREFIX
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint, RpcSession
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.smb import Broken, Wire
from ansible_collections.mailops.exchange.tests.support.sessions.running_lab import logon, running_lab

SPEED = 600
ESTATE = """
update: exchange2003-sp2
speed: {speed}
language: {language}
neighbour: none
hosts:
  n1: {{os: {os}, product: "{product}", service_pack: {service_pack}, channel: rpc, services: {{TrendServer: running}}}}
"""
KINDS = {"nt4": ("5.5", 4), "2000": ("2000", 3), "server2003": ("2003", 1)}


@contextmanager
def lab_with_one_host(folder: Path, os: str = "server2003", language: str = "en", speed: int = SPEED) -> Iterator[Lab]:
    """Run a lab with one host, and check at its end that it had no errors of its own."""
    product, service_pack = KINDS[os]
    path = folder / "estate.yml"
    path.write_text(ESTATE.format(os=os, product=product, service_pack=service_pack, language=language, speed=speed))
    with running_lab(load_estate(path)) as lab:
        yield lab


def opened(lab: Lab, **options: Any) -> RpcSession:
    """Open a session to the lab's host."""
    host = lab.world.hosts["n1"]
    settings = {**logon(lab, "n1"), "signing": "required" if can_sign(host) else "when_possible"}
    own = {name: options.pop(name) for name in list(options) if name in Endpoint.__dataclass_fields__}
    endpoint = Endpoint(host.address, **{**settings, **own})
    clock = RehearsalClock(SPEED) if lab.world.clock.speed else SteppedClock()
    return RpcSession(endpoint, host="n1", clock=clock, **options)


def leftovers(session: RpcSession) -> list[str]:
    """Return the services and folders that runs have left on the host."""
    services = [name for name in session.all_services() if name.startswith(PREFIX)]
    return services + [entry.name for entry in session.list_dir(session.run_path(FOLDER)) or []]


class Cut(BaseException):
    """Raised where the process of the playbook is killed."""


class Breaks:
    """Counter for the messages of all connections, which breaks the connection at one of them.

    With ``lost`` "question" the message does not arrive, with "answer" it does and has its effect. With ``kill``
    nothing is sent afterwards, as if the process had been killed. Otherwise the next connection works.
    """

    def __init__(self, at: int = 0, lost: str = "answer", kill: bool = False) -> None:
        self.at, self.lost, self.kill = at, lost, kill
        self.count = 0
        self._dead = False

    def install(self, patch: pytest.MonkeyPatch) -> None:
        """Apply this to every connection from now on."""
        send, receive = Wire.send, Wire.receive

        def sending(wire: Wire, *arguments: Any, **options: Any) -> int:
            if self._dead:
                raise Cut
            self.count += 1
            if self.count == self.at and self.lost == "question":
                self._break(wire)
            return send(wire, *arguments, **options)

        def receiving(wire: Wire, command: int, message: int) -> Any:
            reply = receive(wire, command, message)
            if self.count == self.at and self.lost == "answer":
                self.at = -1
                self._break(wire)
            return reply

        patch.setattr(Wire, "send", sending)
        patch.setattr(Wire, "receive", receiving)

    def _break(self, wire: Wire) -> None:
        wire.hang_up()
        if self.kill:
            self._dead = True
            raise Cut
        raise Broken("cut off by the test")
