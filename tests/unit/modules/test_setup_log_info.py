# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module setup_log_info: the log of Exchange's Setup, read from a server of the lab."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action.setup_log_info import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.setup_log import LOG_PATH
from ansible_collections.mailops.exchange.tests.support.data.setup_logs import DISABLED, HEAD, INSTALLING, log
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeConnection, make
from ansible_collections.mailops.exchange.tests.support.sessions.preflight_on_lab import session_to
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import failing

ESTATE = "hosts: {ex1: {product: se}, ex2: {product: se}}"


def ask(lab: Lab, name: str, **options: Any) -> dict[str, Any]:
    with session_to(lab, name) as session:
        action = make(ActionModule, options, check=True)
        action._connection = FakeConnection(session)
        found = action.run(task_vars={"inventory_hostname": name})
    assert found["failed"] is False, found["msg"]
    assert found["changed"] is False, found["msg"]
    return dict(found)


@pytest.mark.parametrize("encoding", ["ascii", "utf-16"])
def test_the_cause_of_a_failed_setup_is_reported(lab: Lab, encoding: str) -> None:
    """If an administrator has saved the log with Notepad, it may be in UTF-16."""
    with lab.world.clock.lock:
        lab.world.hosts["ex1"].files.make_dirs(LOG_PATH.rpartition("\\")[0])
        lab.world.hosts["ex1"].files.write(LOG_PATH, "".join(log(HEAD, INSTALLING, DISABLED)).encode(encoding))
    earlier_calls = len(lab.world.journal.entries)
    found = ask(lab, "ex1")
    calls = lab.world.journal.entries[earlier_calls:]
    assert any(LOG_PATH in entry["call"] for entry in calls)
    assert not any(entry["changes"] for entry in calls)
    assert found["setup"]["result"] == "broken_off"
    assert found["setup"]["version"] == "15.2.1748.10"
    assert [each["id"] for each in found["troubles"]] == ["services_disabled"]
    assert found["msg"].startswith("Setup for Exchange Server 2019 15.2.1748.10 (upgrade, started 12/13/2026 22:00:0")
    assert "resumes where it failed" in found["msg"]
    assert "resumes where it failed" in found["way_on"]


def test_a_setup_that_has_warned_and_not_ended(lab: Lab) -> None:
    path = r"C:\copies\ExchangeSetup.log"
    with lab.world.clock.lock:
        lab.world.hosts["ex2"].files.make_dirs(path.rpartition("\\")[0])
        lab.world.hosts["ex2"].files.write(path, "".join(log(HEAD, INSTALLING, "[WARNING] It drips.")).encode())
    found = ask(lab, "ex2", path=path)
    assert found["troubles"] == []
    assert "Its last warning: It drips. If ExSetup.exe" in found["msg"]
    assert "Current step: " in found["msg"]


def test_a_server_without_such_a_log(lab: Lab) -> None:
    found = ask(lab, "ex2")
    assert found["setup"] is None
    assert found["troubles"] == []
    assert found["msg"] == f"{LOG_PATH} does not exist."


def test_a_failed_search_is_no_log_without_a_setup(lab: Lab) -> None:
    path = r"C:\ExchangeSetup.log"
    with lab.world.clock.lock:
        lab.world.hosts["ex2"].files.write(path, "".join(log(HEAD, INSTALLING, DISABLED)).encode())

    with failing("findstr", 1):
        found = ask(lab, "ex2", path=path)

    assert found["setup"]["result"] == "broken_off"


@pytest.mark.release
def test_a_file_without_a_setup_is_not_called_missing(lab: Lab) -> None:
    with lab.world.clock.lock:
        lab.world.hosts["ex2"].files.write(r"C:\other.log", b"Something else\r\n")
    assert "mentions no Exchange Setup run" in ask(lab, "ex2", path=r"C:\other.log")["msg"]
