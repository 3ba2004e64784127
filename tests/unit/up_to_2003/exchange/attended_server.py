# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A single server with Exchange 2003, on which a job or an operator runs Setup."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import update_install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.operator_call import (
    OperatorCalled,
    OperatorOptions,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import interfering_services
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.exchange_info import read_exchange
from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.shared_reads import (
    find_interfering,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.interfering import is_never_stopped
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import WaitTimeout
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession, world_of

SP2 = "exchange2003-sp2"
HOTFIX = "exchange2003-kb912442"
FOLDER = r"C:\WINDOWS\mailops"
LOG = r"C:\Exchange Server Setup Progress.log"
REPORT = rf"{FOLDER}\FAILED.txt"
CALL = rf"{FOLDER}\{SP2}\WAITING-FOR-OPERATOR.txt"
STATE_FILE = rf"{FOLDER}\{SP2}\by-hand.txt"
FAILED_STEP = b"  failed, returning error code 1603\r\n"
BOOT = "20261122101500.500000+060"


class Server:
    """A single server with Exchange 2003, and the tasks of a playbook on it."""

    def __init__(self, key: str = SP2, *, fails: bool = False, attended: bool = True, **host: Any) -> None:
        hosts = {"mbx1": {"hotfixes": ["KB831464"], "setup": {"minutes": 5}, **host}}
        estate = {"update": key, "hosts": hosts, **({} if attended else {"operator": None})}
        faults = [{"host": "mbx1", "on": "install", "do": "component_fails"}] if fails else []
        self.session = LabSession(world_of(estate, faults), "mbx1")
        self.host = self.session.world.hosts["mbx1"]
        self.update = load()[key]

    def call(self, then_minutes: float = 30) -> list[str]:
        """Call the operator without watching, and return the steps of the prompt."""
        with pytest.raises(OperatorCalled) as called:
            self.by_operator(wait=False)
        self.session.clock.sleep(then_minutes * 60)
        return called.value.call["steps"]

    def by_operator(self, timeout: float = 1800, **options: bool) -> Any:
        operator = OperatorOptions(**options)
        return install.install(self.session, self.update, method="operator", operator_options=operator, timeout=timeout)

    def by_command(self, timeout: float = 1800) -> Any:
        update = {**self.update, "command": r'"{folder}\files\setup\i386\update.exe" /unattend'}
        account = self.session.world.accounts[r"contoso\exsetup"]
        options = {"account": account.name, "password": account.password}
        entry = next(iter(self.session.world.shares.values())).volume.root.children["e3sp2eng.exe"]
        self.session.make_dir(rf"{FOLDER}\{SP2}")
        options["package"] = rf"{FOLDER}\{SP2}\E3SP2ENG.EXE"
        self.host.files.write_virtual(options["package"], entry.size, entry.sha256, dict(entry.tag))
        return install.install(self.session, update, timeout=timeout, **options)

    def leave_alone(self, method: str) -> None:
        """Let Setup start, and end unwatched."""
        if method == "operator":
            self.call()
            return
        with pytest.raises(WaitTimeout):
            self.by_command(timeout=60)
        self.session.clock.sleep(1800)

    def observe(self) -> Any:
        reader = LabSession(self.session.world, "mbx1", read_only=True)
        return install.observe(reader, self.update, read_exchange(reader))

    def evaluate(self, *, check: bool = False) -> dict[str, Any]:
        session = LabSession(self.session.world, "mbx1")
        return on(
            session, update_install.ActionModule, {"update": self.update["id"], "state": "evaluated"}, check=check
        )

    def stop_services(self, *until_setup: str) -> None:
        interfering_services.stop(self.session, find_interfering([], []), is_never_stopped, 600, until_setup)
