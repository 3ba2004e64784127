# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ways in which the lab's installers end badly, and what each leaves on the server."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.exchange.exchange2000 import has_update
from ansible_collections.mailops.exchange.lab.exchange.installer import DIED

from .operator_site import CU15, OCTOBER, SERVERS, SP2, Site

UP_TO_2003 = [key for key in SERVERS if key not in (OCTOBER, CU15)]
#: The events with which an installer logs a success or a failure.
RESULTS = {("MsiInstaller", 1022), ("MsiInstaller", 1023), ("MSExchangeSetup", 1001), ("MSExchangeSetup", 1002)}


class Server(Site):
    """A server on which the operator has run an installer that a fault has struck."""

    def __init__(self, key: str, do: str, **settings: Any) -> None:
        super().__init__(key)
        self.exit_codes: list[int | None] = []
        self.world.observers.append(self._save_exit_code)
        self._old_build = self.host.exchange_build
        self.fail(do, **settings)
        self.call()

    def _save_exit_code(self, kind: str, facts: dict[str, Any]) -> None:
        if kind == "installer_ended":
            self.exit_codes.append(facts["exit_code"])

    def shows_new_version(self) -> bool:
        if self._old_build:
            return self.host.exchange_build != self._old_build
        return has_update(self.host, self.world.packages.package(self.key))

    def store_runs(self) -> bool:
        return self.host.service_running("MSExchangeIS")

    def has_logged_a_result(self) -> bool:
        return any((event.source, event.id) in RESULTS for event in self.host.events)


@pytest.mark.parametrize("key", UP_TO_2003)
def test_a_failed_setup_can_leave_its_services_stopped(key: str) -> None:
    server = Server(key, "services_stopped")
    assert server.exit_codes == [1603]
    assert not server.store_runs()
    assert not server.shows_new_version()


@pytest.mark.parametrize("key", SERVERS)
def test_an_installer_that_dies_logs_no_result_and_starts_no_service(key: str) -> None:
    server = Server(key, "die")
    assert server.exit_codes == [DIED]
    assert not server.has_logged_a_result()
    assert not server.store_runs()


def test_a_rollback_restores_the_services() -> None:
    server = Server(OCTOBER, "roll_back")
    assert server.exit_codes == [1603]
    assert server.has_logged_a_result()
    assert server.store_runs()
    assert not server.shows_new_version()


@pytest.mark.parametrize("key", SERVERS)
def test_an_installer_that_refuses_changes_nothing(key: str) -> None:
    server = Server(key, "exit", code=1603, at="prerequisites")
    assert server.events == ["ex1 bad"]
    assert server.store_runs()
    assert not server.shows_new_version()


@pytest.mark.parametrize("do", ["exit", "hang", "crash", "die"])
@pytest.mark.parametrize("key", [*UP_TO_2003, OCTOBER])
def test_a_late_fault_leaves_the_new_version_half_installed(key: str, do: str) -> None:
    server = Server(key, do, code=1603, at="files")
    assert server.shows_new_version()
    assert server.host.more.half_patched
    assert "ex1 good" not in server.events


def test_a_later_success_completes_a_half_installed_service_pack() -> None:
    server = Server(SP2, "die", at="files")
    server.host.files.remove_dir("C:\\mailops", tree=True)
    server.world.clock.sleep(600)
    server.call()
    assert server.exit_codes == [DIED, 0]
    assert not server.host.more.half_patched


@pytest.mark.parametrize("key", SERVERS)
def test_an_administrator_ends_an_installer_that_hangs(key: str) -> None:
    server = Server(key, "hang")
    assert server.host.installing
    server.world.mishaps.end_installer(server.host)
    server.world.clock.sleep(60)
    assert not server.host.installing
    assert not server.has_logged_a_result()
    assert key != OCTOBER or not server.host.service_running("msiserver")
