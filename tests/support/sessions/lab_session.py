# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""A session to a host of the lab without a network, for tests of code that uses a session."""

from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.programs import install
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.shell.run import run_line
from ansible_collections.mailops.exchange.lab.windows.identities import ADMINISTRATORS, SYSTEM
from ansible_collections.mailops.exchange.lab.windows.rights import FULL, Ace, Rights
from ansible_collections.mailops.exchange.lab.world import Context, World, make_context
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.clock import Clock
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, Unreachable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output, Session

CLUSTER: dict[str, Any] = {
    "update": "exchange2003-sp2",
    "speed": 0,
    "hosts": {
        "mbx1": {"hotfixes": ["KB831464"]},
        "n1": {"cluster": "mail", "hotfixes": ["KB831464"]},
        "n2": {"cluster": "mail", "hotfixes": ["KB831464"]},
    },
    "clusters": {
        "mail": {
            "quorum": {"group": "Cluster Group", "owner": "n1"},
            "virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}},
            "other_groups": {"File Share": {"owner": "n2"}},
        }
    },
}


def world_of(estate: dict[str, Any], faults: list[dict[str, Any]] | None = None) -> World:
    """Return a simulated estate at speed 0, with its programs."""
    world = make_world(complete({"speed": 0, **estate}))
    install(world)
    world.faults.load([{"times": 1, **fault} for fault in faults or []])
    return world


class LabClock(Clock):
    """Clock with the simulated time."""

    def __init__(self, world: World) -> None:
        super().__init__()
        self.world = world

    def now(self) -> float:
        with self.world.clock.lock:
            return float(self.world.clock.now())

    def sleep(self, seconds: float) -> None:
        with self.world.clock.lock:
            self.world.clock.sleep(seconds)


class LabSession(Session):
    """Session that runs each line in the lab's own cmd.exe with its faults, as the WinRM server does."""

    def __init__(self, world: World, host: str, *, read_only: bool = False) -> None:
        self.said: list[str] = []
        self.lines: list[str] = []
        super().__init__(host, read_only=read_only, clock=LabClock(world), poll_interval=5.0, progress=self.said.append)
        self.world = world
        self.context: Context | None = None
        self.user = next(a.name for a in world.accounts.values() if a.local_admin and not a.exchange_admin)

    def _send(self, call: Any) -> Output:
        if call.changes:
            self._about_to_change(call)
        self.lines.append(call.line)
        host = self.world.hosts[self.host]

        with self.world.clock.lock:
            if not host.up or host.booting or self.world.mishaps.is_disconnected(self.host):
                self.world.clock.sleep(10)
                raise Unreachable(f"{self.host} does not answer")
            received = self.world.begin_call(self.host, "winrm", call.shown)
            if received.fault == "refuse":
                self.world.end_call(received, None, False)
                raise ConnectionLost("the connection broke")
            if self.context is None:
                self.context = make_context(host, self.user)
            result = run_line(self.context, call.line)
            lost = received.fault == "drop" or result.interrupted or not host.up
            lost |= self.world.mishaps.is_disconnected(self.host)
            self.world.end_call(received, None if lost else result.exit_code, result.changing)

        if lost:
            raise ConnectionLost("the connection broke")
        return Output(result.exit_code, result.stdout.replace("\r\n", "\n"), result.stderr.replace("\r\n", "\n"))

    def reconnect(self) -> None:
        """Log on again, without the old logon's connections to shares."""
        self.context = None

    def close(self) -> None:
        """Do nothing, because no connection is open."""

    def restrict_folder_prefix(self) -> str:
        """Close the folder of the runs at once. A real connection does that over SMB."""
        if self.open_smb_session is not None:
            return super().restrict_folder_prefix()
        files = self.world.hosts[self.host].files
        files.make_dirs(self.run_folder)
        everything = tuple(Ace(sid, FULL, 3) for sid in (SYSTEM, ADMINISTRATORS))
        files.entry(self.run_folder).rights = Rights(own=everything, protected=True)
        return ""

    @property
    def changes(self) -> list[str]:
        """Command lines that have changed something."""
        return [e["call"] for e in self.world.journal.entries if e["changes"] and e["host"] == self.host]
