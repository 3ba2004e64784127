# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A maintenance window with an operator: what he types, the advice that he follows, and the lab's truth."""

import copy
import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange import operator_packages
from ansible_collections.mailops.exchange.lab.exchange.installations import run as run_installer
from ansible_collections.mailops.exchange.lab.exchange.operator_prompt import NOTE
from ansible_collections.mailops.exchange.lab.exchange.operator_setup import at_console
from ansible_collections.mailops.exchange.lab.windows.files import Entry
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.lab.operator.estates import Estate
from ansible_collections.mailops.exchange.tests.lab.operator.table import STEP_FAILS
from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import kill, wait
from ansible_collections.mailops.exchange.tests.support.faults.unwatched_setup import at_first_setup
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import (
    Screen,
    do_handwork,
    type_command,
)

TIMEOUT = 1800
_MOST_RUNS = 4
_DELETE = re.compile(r"delete (?:the folder )?(\w:\\\S*\w)")
_RESTART = re.compile(r"(\w+): pending_restart: .*\s+What to do: Restart the server")
_SPECIFY = re.compile(r"or specify (exchange[\w-]+)")
_RUN_THE_PACKAGE = re.compile(r"Run the update's package on (\w+)")


@dataclass
class History:
    """What has happened on one server."""

    setups: int = 0
    last_setup_failed: bool = False
    needs_restart: bool = False
    restarts_since_setup: int = 0
    interrupted_stores: int = 0
    """How often a run has restarted it while its store was starting, and perhaps upgrading the databases."""


class Window:
    """A lab, and what has happened in it."""

    def __init__(self, lab: Bench) -> None:
        self.lab = lab
        self.world = lab.world
        self.histories = {name: History() for name in lab.world.hosts}
        self.screens: list[Screen] = []
        #: The texts of all calls, in their order.
        self.prompts: list[str] = []
        self._notes: list[Entry] = []
        self._at_next_prompt: list[Callable[[Host], object]] = []
        self._builds = {name: (host.build, list(host.hotfixes)) for name, host in lab.world.hosts.items()}
        lab.world.observers.append(self._observe)

    def _observe(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_ended":
            history = self.histories[facts["host"].name]
            history.setups += 1
            history.last_setup_failed = not facts["success"]
            if facts["success"]:
                history.needs_restart = facts["exit_code"] == 3010 or facts["package"].get("restart") == "always"
                history.restarts_since_setup = 0
        elif kind == "down" and facts["host"].name in self.histories:
            history = self.histories[facts["host"].name]
            history.needs_restart = False
            history.restarts_since_setup += 1
        elif kind == "shutdown" and facts["cause"] == "command":
            store = facts["host"].services.get("MSExchangeIS")
            if store is not None and store.state == "start_pending":
                self.histories[facts["host"].name].interrupted_stores += 1
        elif kind == "call" and facts["changes"] and facts["host"] in self.world.hosts:
            self._look_for_prompt(self.world.hosts[facts["host"]])

    def _look_for_prompt(self, host: Host) -> None:
        top = host.files.find(f"{host.system_root}\\mailops")
        for folder in top.children.values() if top else ():
            note = folder.children.get(NOTE.lower())
            if note is None or not note.content or any(note is seen for seen in self._notes):
                continue
            self._notes.append(note)
            self.prompts.append(note.content.decode("latin-1"))
            while self._at_next_prompt:
                self._at_next_prompt.pop(0)(host)

    def at_the_prompt(self, action: Callable[[Host], object]) -> None:
        """Call ``action`` with the server to which the operator is called next."""
        self._at_next_prompt.append(action)

    def other_server(self, host: Host) -> Host:
        (other,) = (each for each in self.world.hosts.values() if each is not host)
        return other

    def strike(self, host: Host, fault: dict[str, Any]) -> None:
        self.world.faults.load([fault | {"host": host.name}])

    # -- what the operator does at the terminal

    def type(self, command: str, **settings: Any) -> Screen:
        """Run a command, with the records of the earlier ones."""
        records = [screen.run.record for screen in self.screens]
        screen = type_command(self.lab, command, settings, records)
        self.screens.append(screen)
        return screen

    def kill_at_the_prompt(self) -> None:
        """Run ``apply``, and kill it as soon as it has called the operator."""
        self.at_the_prompt(lambda _host: kill(self.lab))
        assert self.type("apply").run.killed

    def fail_a_step(self) -> None:
        """Run ``apply``, in whose first Setup a step fails. An administrator makes the restart that it asks for."""
        at_first_setup(self.lab, lambda host: self.strike(host, STEP_FAILS))
        assert self.type("apply").run.outcome == "stopped"
        for name, host in self.world.hosts.items():
            if host.pending_restart:
                self.restart(name)

    def pass_minutes(self, minutes: float) -> None:
        wait(self.lab, minutes * 60)
        self.lab.settle()

    def follow_the_advice(self) -> list[Screen]:
        """Run ``apply``, and do what the last lines say until it is done. Return the screens of all these runs."""
        first = len(self.screens)
        command = "apply"
        for _run in range(_MOST_RUNS):
            screen = self.type(command)
            if screen.run.outcome == "done" and command.startswith("apply"):
                return self.screens[first:]
            self.pass_minutes(30)
            self._do_handwork(screen)
            command = screen.command or "apply"
            if named := _SPECIFY.search(screen.last_lines):
                command += f" -e mailops_exchange_update={named[1]}"
        raise AssertionError(f"the advice leads to no end:\n{self.screens[-1].last_lines}")

    def _do_handwork(self, screen: Screen) -> None:
        # The advice to delete a mark is for a Setup that has succeeded.
        for name, history in self.histories.items():
            if history.setups and not history.last_setup_failed:
                self._delete_marks(self.world.hosts[name], _DELETE.findall(screen.last_lines))
        for name in _RESTART.findall(screen.last_lines):
            self.restart(name)
        if named := _RUN_THE_PACKAGE.search(screen.heading):
            if self.histories[named[1]].last_setup_failed:
                self.install_by_hand(named[1])
                self.pass_minutes(30)
        else:
            do_handwork(self.lab, screen)

    def _delete_marks(self, host: Host, paths: list[str]) -> None:
        with self.world.clock.lock:
            for path in paths:
                if host.files.is_dir(path):
                    host.files.remove_dir(path, tree=True)
                elif host.files.exists(path):
                    host.files.delete(path)

    def restart(self, name: str) -> None:
        """Let an administrator restart a server, and wait for it."""
        with self.world.clock.lock:
            self.world.hosts[name].shutdown(cause="operator")
        self.pass_minutes(30)

    def install_by_hand(self, name: str) -> None:
        """Let an administrator start the server's update from his CD, without a call."""
        host = self.world.hosts[name]
        context = host.context(f"{self.world.prefix}\\exsetup", "interactive")
        packages = map(self.world.packages.described, self.world.estate["updates"])
        key = next(package["key"] for package in packages if package["product"] == host.product)

        def install() -> None:
            file = operator_packages.from_cd(context, "C:\\Updates", key)
            program = operator_packages.unpacked(context, file, "C:\\Updates")
            run_installer(context, program, operator_packages.answers(context, program))

        with self.world.clock.lock:
            at_console(context, "cmd.exe", install)

    # -- the truth

    def unchanged_servers(self) -> list[str]:
        """Return the servers that have the build and the hotfixes with which they began."""
        return [name for name, host in self.world.hosts.items() if (host.build, host.hotfixes) == self._builds[name]]

    def failed_servers(self) -> list[str]:
        """Return the servers on which the last Setup has failed."""
        return [name for name, history in self.histories.items() if history.last_setup_failed]

    def missing_restarts(self) -> list[str]:
        """Return the servers that have not restarted since a Setup that needs it."""
        return [name for name, history in self.histories.items() if history.needs_restart]


@contextmanager
def window(
    folder: Path, estate: Estate, *, method: str = "operator", imitated: bool = True, **operator: Any
) -> Iterator[Window]:
    """Yield a window on an estate. ``operator``: further keys of the estate's operator."""
    whole = copy.deepcopy(estate) | {"speed": 0, "weather": "calm", "operator": estate.get("operator", {}) | operator}
    settings = QUICK | {"mailops_exchange_setup_method": method, "mailops_exchange_install_timeout": TIMEOUT}
    if whole["operator"].get("upgrades_virtual_servers") is False:
        settings |= BY_TOOL
    with bench(complete(whole), folder, extra=settings, imitated=imitated) as lab:
        yield Window(lab)
