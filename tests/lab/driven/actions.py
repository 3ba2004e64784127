# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the collection's real actions for the hosts of a lab, without a network or over the wire.

For hosts with WinRM, the sessions pass each line to the lab's cmd.exe, as the lab's WinRM server does. The channel of
SMB hosts is more than command lines, so the real client's messages are passed to the lab's real server
(``rpc_sessions.py``). The same is true of WS-Management messages to hosts with a modern Windows, which are mostly read
by WMI, and to Exchange's remote shell (``winrm_messages.py``). With ``wire=True`` the real connection plugins run over
loopback instead.
"""

from __future__ import annotations

import importlib
from collections.abc import Callable, Mapping
from contextlib import closing
from functools import cache
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import yaml

from ansible.parsing.dataloader import DataLoader
from ansible.playbook.play_context import PlayContext
from ansible.plugins.loader import connection_loader
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.systems import TODAY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import Endpoint
from ansible_collections.mailops.exchange.tests.lab.driven.roles import ROOT
from ansible_collections.mailops.exchange.tests.lab.driven.rpc_sessions import DirectRpcSession, Killed, servers
from ansible_collections.mailops.exchange.tests.lab.driven.winrm_messages import WinrmMessages
from ansible_collections.mailops.exchange.tests.unit.cluster.lab_session import LabClock, LabSession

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


class Link:
    """The part of a connection that actions use."""

    transport = "mailops.exchange.winrm"
    become = None

    def __init__(self, actions: Actions, host: str, variables: dict[str, Any]) -> None:
        self._actions, self._host, self._variables = actions, host, variables
        self._shell = SimpleNamespace(tmpdir=None)

    def close(self) -> None:
        """Do nothing, because the sessions end with their tasks."""

    def open_session(self, read_only: bool, progress: Any = None) -> Session:
        """Return a session without a network, which can open another one by SMB, as for Server 2003."""
        actions, host = self._actions, self._host
        session = DirectSession(actions.lab, host, read_only=read_only, progress=progress, killed=actions.was_killed)
        session.run_facts = actions.run_facts

        def beside() -> Session:
            endpoint = Endpoint("", self.get_option("remote_user"), self.get_option("password"))
            common = {"host": host, "read_only": read_only, "clock": session.clock, "progress": progress}
            return DirectRpcSession(endpoint, actions._server(host), actions.was_killed, **common)

        session.beside = beside
        return session

    def make_clock(self) -> LabClock:
        """Return the clock of the estate."""
        return LabClock(self._actions.lab.world)

    def get_option(self, name: str) -> Any:
        """Return the address of the host, or the connection's account or password."""
        variables = {"password": "ansible_password", "remote_addr": "ansible_host", "remote_user": "ansible_user"}
        return self._variables[variables[name]]


@cache
def _action(name: str) -> type[Any]:
    routing = yaml.safe_load((ROOT / "meta/runtime.yml").read_text(encoding="utf-8"))["plugin_routing"]["action"]
    module = routing.get(name.rpartition(".")[2], {}).get("redirect", name).removeprefix("mailops.exchange.")
    found = importlib.import_module(f"ansible_collections.mailops.exchange.plugins.action.{module}")
    return found.ActionModule


_LOADER = DataLoader()


class _Templated:
    """A templar for variables that are already evaluated."""

    def copy_with_new_env(self, **unused: Any) -> _Templated:
        """Return the same templar for other variables."""
        return self

    def template(self, value: Any) -> Any:
        """Return the value unchanged."""
        return value


class Actions:
    """Runs actions for the hosts of a lab. ``inventory``: host -> variables. ``name``: name of the run's own folder."""

    def __init__(self, lab: Lab, inventory: dict[str, dict[str, Any]], *, wire: bool = False, name: str = "") -> None:
        self.lab = lab
        self.killed = False
        self._inventory, self._wire = inventory, wire
        self._links: dict[str, Any] = {}
        #: Each run of Ansible saves this in its own folder. Here all runs share one process.
        self.run_facts = RunFacts()
        self.run_facts.run = Path(name)
        self._server = servers(lab)
        self._messages = WinrmMessages(lab, self.was_killed, wire=wire)
        lab.world.kill_controller = self._kill

    def _kill(self, host: Any) -> None:
        self.killed = True

    def was_killed(self) -> bool:
        """Return whether a fault has killed the run."""
        return self.killed

    def do(
        self, action: str, seen: Mapping[str, Any], delegated: str | None, arguments: dict[str, Any], check: bool
    ) -> dict[str, Any]:
        """See ``conductor.Doer``."""
        if action == "raw":
            return {"changed": False, "skipped": True} if check else self._raw(seen, arguments["line"])
        task = SimpleNamespace(
            args=arguments,
            async_val=0,
            check_mode=check,
            diff=False,
            action=action,
            delegate_to=delegated,
            module_defaults=[],
            get_search_path=lambda: [],
            get_path=lambda: "",
        )
        link = self._link(delegated or seen["inventory_hostname"])
        made = _action(action)(task, link, SimpleNamespace(), _LOADER, _Templated(), None)
        try:
            with self._messages.used():
                return dict(made.run(task_vars=seen))
        finally:
            if self.killed:
                raise Killed

    def _raw(self, seen: Mapping[str, Any], line: str) -> dict[str, Any]:
        """Run a command line as ansible.builtin.raw does, with the task's own timeout."""
        host = seen["inventory_hostname"]
        timeout = {"mailops_exchange_command_timeout": seen.get("mailops_exchange_command_timeout", 7200)}
        link = _plugin({**self._inventory[host], **timeout, "inventory_hostname": host}, self.run_facts)
        with self._messages.used(), closing(link):
            code, output, _errors = link.exec_command(line)
        failure = {"failed": True, "msg": "non-zero return code"} if code else {}
        return {"changed": True, "rc": code, "stdout": output.decode(), **failure}

    def _link(self, host: str) -> Any:
        if host not in self._links:
            variables, machine = self._inventory[host], self.lab.world.machines.get(host)
            wire = self._wire or (machine is not None and machine.os in TODAY)
            if variables.get("ansible_connection") == "mailops.exchange.winrm" and not wire:
                self._links[host] = Link(self, host, variables)
            elif "ansible_connection" in variables:
                self._links[host] = _plugin(variables | {"inventory_hostname": host}, self.run_facts)
                if not wire:
                    self._without_network(self._links[host], host)
            else:
                self._links[host] = SimpleNamespace(transport="local", become=None, _shell=SimpleNamespace(tmpdir=None))
        return self._links[host]

    def _without_network(self, link: Any, host: str) -> None:
        """Let the connection plugin for rpc create sessions without a network, and with the clock of the estate."""

        def make_session(address: str, trace: Any, **common: Any) -> Session:
            common |= {"clock": LabClock(self.lab.world), "poll_interval": POLL}
            endpoint, server = link._endpoint(address), self._server(host)
            return DirectRpcSession(endpoint, server, self.was_killed, trace=trace, **common)

        link.make_session = make_session


def _plugin(variables: dict[str, Any], facts: RunFacts) -> Any:
    """Return the real connection plugin, with the options that Ansible would set."""
    found = connection_loader.get(variables["ansible_connection"], PlayContext())
    found.set_options(var_options=variables)
    found.run_facts = facts
    return found
