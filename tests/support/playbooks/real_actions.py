# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Let the collection's real actions reach the hosts of a lab, without a network or over the wire.

For hosts with WinRM, the sessions pass each line to the lab's cmd.exe, as the lab's WinRM server does. The channel of
SMB hosts is more than command lines, so the real client's messages are passed to the lab's real server
(``rpc_sessions.py``). The same is true of WS-Management messages to hosts with a modern Windows, which are mostly read
by WMI, and to Exchange's remote shell (``winrm_messages.py``). With ``wire=True`` the real connection plugins run over
loopback instead.
"""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from tempfile import mkdtemp
from typing import Any
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import called
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.systems import TODAY
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import connection as connections
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.connection import HostConnection
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon import lockout_guard
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock, LabSession
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession, Killed, servers
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import WinrmMessages

#: Simulated seconds between two checks. A session uses the clock of the estate, which is independent of real time.
POLL = 15.0


class DirectSession(LabSession):
    """A session to any machine of the lab. After the run was killed, it sends nothing more."""

    def __init__(self, lab: Lab, host: str, *, read_only: bool, progress: Any, killed: Callable[[], bool]) -> None:
        super().__init__(_Machines(lab), host, read_only=read_only)
        self._tell = progress
        self.poll_interval = POLL
        self._killed = killed

    def _send(self, call: Any) -> Output:
        if self._killed():
            raise Killed
        try:
            return super()._send(call)
        finally:
            if self._killed():
                raise Killed


class _Machines:
    """The lab's world, with domain controllers among the hosts."""

    def __init__(self, lab: Lab) -> None:
        self._world = lab.world
        self.hosts = lab.world.machines

    def __getattr__(self, name: str) -> Any:
        return getattr(self._world, name)


class Actions:
    """The hosts of a lab, as the tasks of one run reach them. ``name``: name of the run's own folder."""

    def __init__(self, lab: Lab, *, wire: bool = False, name: str = "") -> None:
        self.lab = lab
        self.killed = False
        self._wire = wire
        #: Each run of Ansible saves this in its own folder. Here all runs share one process.
        self.run_facts = RunFacts()
        self.run_facts.run = Path(name)
        if wire:
            # The run saves there which accounts have logged on.
            self.run_facts.run = Path(mkdtemp(dir=lockout_guard.folder())) / name
            self.run_facts.run.mkdir(exist_ok=True)
        self._server = servers(lab)
        self._messages = WinrmMessages(lab, self.was_killed, wire=wire)
        lab.world.kill_controller = self.kill

    def kill(self, host: Any = None) -> None:
        """Kill the run. It sends nothing more."""
        self.killed = True

    def was_killed(self) -> bool:
        """Return whether a fault has killed the run."""
        return self.killed

    @contextmanager
    def working(self) -> Iterator[None]:
        """Let one task reach the hosts. Raises Killed if the run is killed before or during it."""
        if self.killed:
            raise Killed
        try:
            # An action opens a connection of its own beside winrm, psrp and ssh, which ``connect`` never sees.
            with self._messages.used(), patch.object(connections, "RunFacts", lambda folder: self.run_facts):
                yield
        finally:
            if self.killed:
                raise Killed

    def connect(self, connection: Any, host: str) -> None:
        """Let a connection of the collection reach a host without a network, and with the clock of the estate."""
        if not isinstance(connection, HostConnection):
            return
        connection.run_facts = self.run_facts
        host = next((name for name in self.lab.world.machines if called(self.lab, name) == host), host)
        machine = self.lab.world.machines.get(host)
        if self._wire or (machine is not None and machine.os in TODAY):
            return

        def by_smb(endpoint: Endpoint, **common: Any) -> Session:
            return DirectRpcSession(endpoint, self._server(host), self.was_killed, **common)

        def make_session(address: str, trace: Any, **common: Any) -> Session:
            common |= {"clock": LabClock(self.lab.world), "poll_interval": POLL}
            return by_smb(connection._endpoint(address), trace=trace, **common)

        def open_session(read_only: bool, progress: Any = None) -> Session:
            """Return a session for command lines, which can open another one by SMB, as for Server 2003."""
            session = DirectSession(self.lab, host, read_only=read_only, progress=progress, killed=self.was_killed)
            account = connection.get_option("remote_user"), connection.get_option("password")
            endpoint = Endpoint("", *account, signing=connection.get_option("signing"))
            common = {"host": host, "read_only": read_only, "clock": session.clock, "progress": progress}
            session.run_facts, session.open_smb_session = self.run_facts, partial(by_smb, endpoint, **common)
            return session

        if connection.transport == "mailops.exchange.winrm":
            connection.open_session, connection.make_clock = open_session, partial(LabClock, self.lab.world)
            connection.open_files = lambda session: session.open_smb_session()
        else:
            connection.make_session = make_session
