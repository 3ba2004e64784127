# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases that cannot be mounted after the restart of their server, and ``Mount-Database``."""

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_faults
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from .exchange_shell import Shell, estate

DATABASES = {"Staff": {"host": "v1"}, "Archive": {"host": "v1"}}


def single(times: int = 1, **archive: Any) -> Shell:
    databases = {**DATABASES, "Archive": {"host": "v1", **archive}}
    world = make_world(estate(hosts={"v1": {"product": "se"}}, databases=databases))
    return Shell(world, [{"host": "v1", "on": "mount archive", "do": "fail", "times": times}])


def group(fault: str, **databases: Any) -> Shell:
    hosts = {name: {"product": "se"} for name in ("ex1", "ex2", "ex3")}
    world = make_world(estate(hosts=hosts, dags={"DAG1": {"members": [*hosts], "databases": databases}}))
    return Shell(world, [{"host": "ex1", "on": f"mount {fault}", "do": "fail"}])


def mounted(shell: Shell) -> dict[str, str]:
    """Return the server on which each database is mounted, or an empty text if it is dismounted."""
    return {
        row["Name"]: row["Server"].text if row["Mounted"] else "" for row in shell("Get-MailboxDatabase", Status=True)
    }


def restart(shell: Shell, host: str) -> None:
    shell.world.hosts[host].shutdown()
    shell.passes(1800)


def down(shell: Shell, host: str) -> Any:
    return shell.world.referee.report()["final"][host]["databases_down"]


def test_a_database_stays_dismounted_until_it_is_mounted() -> None:
    shell = single()
    # The fault does not apply here, because the installer starts the store before the restart.
    for change in (shell.world.hosts["v1"].stop_service, shell.world.hosts["v1"].start_service):
        change("MSExchangeIS")
        shell.passes(60)
    assert mounted(shell) == {"Staff": "V1", "Archive": "V1"}
    restart(shell, "v1")
    assert mounted(shell) == {"Staff": "V1", "Archive": ""}
    assert down(shell, "v1") == ["Archive"]
    shell("Mount-Database", Identity="Archive")
    assert mounted(shell)["Archive"] == "V1"
    assert down(shell, "v1") == []


def test_mounting_fails_as_long_as_the_fault_is_left() -> None:
    shell = single(times=3)
    restart(shell, "v1")
    for unused_try in range(2):
        with pytest.raises(Problem, match=r"Couldn't mount .* Archive; .*MapiExceptionCallFailed.*V1\.contoso"):
            shell("Mount-Database", Identity="Archive")
    assert mounted(shell)["Archive"] == ""
    shell("Mount-Database", Identity=r"V1\Archive")
    assert mounted(shell)["Archive"] == "V1"


def test_mounting_needs_both_services_and_a_database() -> None:
    shell = single(mounted=False)
    shell("Mount-Database", Identity="Archive", WhatIf=True)
    assert mounted(shell)["Archive"] == ""
    shell.world.hosts["v1"].stop_service("MSExchangeRepl")
    shell.passes(60)
    with pytest.raises(Problem, match="MapiExceptionNetworkError"):
        shell("Mount-Database", Identity="Archive")
    with pytest.raises(Problem, match="'Archiv' couldn't be found"):
        shell("Mount-Database", Identity="Archiv")
    shell.world.hosts["v1"].start_service("MSExchangeRepl")
    shell.passes(60)
    shell("Mount-Database", Identity="Archive")
    restart(shell, "v1")
    assert mounted(shell)["Archive"] == ""
    restart(shell, "v1")
    assert mounted(shell)["Archive"] == "V1"


def test_a_member_that_alone_has_the_database() -> None:
    shell = group("DB01", DB01={"copies": ["ex1"]})
    restart(shell, "ex1")
    assert mounted(shell) == {"DB01": ""}
    assert not [each for each in shell.world.referee.report()["violations"] if "still unavailable" in each["what"]]
    shell("Mount-Database", Identity="DB01")
    assert mounted(shell) == {"DB01": "EX1"}
    assert shell.world.referee.report()["availability"]["DAG1/DB01"]["times"] == 1


def test_a_database_with_copies_goes_back_to_where_it_came_from() -> None:
    shell = group("DB01", DB01={"copies": ["ex1", "ex2"]})
    restart(shell, "ex1")
    assert mounted(shell) == {"DB01": "EX2"}
    with pytest.raises(Problem, match="on server 'EX1' could not be mounted"):
        shell("Move-ActiveMailboxDatabase", Identity="DB01", ActivateOnServer="ex1", Confirm=False)
    assert mounted(shell) == {"DB01": "EX2"}
    shell("Move-ActiveMailboxDatabase", Identity="DB01", ActivateOnServer="ex1", Confirm=False)
    assert mounted(shell) == {"DB01": "EX1"}


def test_a_failover_takes_the_next_copy() -> None:
    shell = group("DB01", DB01={"copies": ["ex2", "ex1", "ex3"]})
    restart(shell, "ex1")
    shell.world.hosts["ex2"].crash(comes_back=False)
    shell.passes(60)
    assert mounted(shell) == {"DB01": "EX3"}


def test_a_database_of_setup_has_its_digits_and_answers_to_its_earlier_name(tmp_path: Path) -> None:
    wanted = estate(hosts={"v1": {"product": "se"}})
    (name,) = wanted["databases"]
    assert re.fullmatch(r"Mailbox Database \d{10}", name)
    file = tmp_path / "faults.yml"
    file.write_text("- {host: v1, on: mount Mailbox Database V1, do: fail}\n")
    shell = Shell(make_world(wanted), load_faults(file, wanted))
    restart(shell, "v1")
    assert mounted(shell) == {name: ""}
