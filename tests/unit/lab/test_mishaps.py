# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Mishaps while a server restarts: a service that starts late, an administrator who interferes."""

from typing import Any

from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from .exchange_shell import Shell, estate

REPLICATION = "MSExchangeRepl"


def group(*faults: dict[str, Any]) -> Shell:
    hosts = {name: {"product": "se"} for name in ("ex1", "ex2", "ex3")}
    databases = {"DB01": {"copies": ["ex1", "ex2"]}, "DB02": {"copies": ["ex3", "ex2"]}}
    dag = {"members": [*hosts], "databases": databases, "moves_home_every": None}
    return Shell(make_world(estate(hosts=hosts, dags={"DAG1": dag})), [*faults])


def copy(shell: Shell, name: str) -> tuple[str, str]:
    row = shell("Get-MailboxDatabaseCopyStatus", Identity=name)[0]
    return row["Status"].text, row["SuspendComment"]


def test_a_service_comes_up_by_itself_later() -> None:
    shell = group({"host": "ex1", "on": f"start {REPLICATION}", "do": "late", "minutes": 4})
    host = shell.world.hosts["ex1"]
    # The fault does not apply here, because the installer starts the service before the restart.
    for change in (host.stop_service, host.start_service):
        change(REPLICATION, cause="installer")
        shell.passes(60)
    assert host.service_running(REPLICATION)
    host.stop_service(REPLICATION)
    shell.passes(60)
    began = shell.world.clock.time
    for unused_try in range(2):
        host.start_service(REPLICATION)
        shell.passes(40)
        assert host.services[REPLICATION].state == "stopped"
        assert host.services[REPLICATION].exit_code == 1053
    assert [event.id for event in host.events][-2:] == [7009, 7009]
    assert shell.world.clock.wait_until(lambda: host.service_running(REPLICATION), 600)
    assert 240 <= shell.world.clock.time - began < 260
    assert not [each for each in shell.world.referee.report()["violations"] if REPLICATION in each["what"]]


def test_another_administrator_suspends_a_copy() -> None:
    shell = group({"host": "ex1", "on": "restart", "do": "suspend_copy", "copy": "DB02/ex2"})
    shell.world.hosts["ex1"].shutdown()
    assert copy(shell, r"DB02\EX2") == ("Healthy", "")
    shell.passes(1800)
    assert copy(shell, r"DB02\EX2") == ("Suspended", "Suspended by another administrator")
    # The run has not suspended the copy, so the run must not resume it.
    assert not [each for each in shell.world.referee.report()["violations"] if each["rule"] == 14]
    shell.change(lambda: shell("Resume-MailboxDatabaseCopy", Identity=r"DB02\EX2"))
    said = [each["what"] for each in shell.world.referee.report()["violations"] if each["rule"] == 14]
    assert said == ["a restriction that somebody else set was removed: its copy of DB02 is suspended"]


def test_an_active_copy_is_suspended_once_it_is_passive() -> None:
    shell = group({"host": "ex1", "on": "restart", "do": "suspend_copy", "copy": "DB01/ex2"})
    shell.world.hosts["ex1"].shutdown()
    shell.passes(1800)
    assert copy(shell, r"DB01\EX2") == ("Mounted", "")
    shell("Move-ActiveMailboxDatabase", Identity="DB01", ActivateOnServer="ex1", Confirm=False)
    assert copy(shell, r"DB01\EX2")[0] == "Suspended"
