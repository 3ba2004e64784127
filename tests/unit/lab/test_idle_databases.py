# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Databases without users: recovery databases, and databases that an administrator has dismounted."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.powershell.copies import Database
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from .exchange_shell import Shell, estate

GROUP = {"members": ["ex1", "ex2"], "databases": {"DB01": {}, "OLD02": {"mounted": False}}}
ALONE = {"RDB": {"host": "ex1", "recovery": True}, "Old": {"host": "ex3", "mounted": False}, "Staff": {"host": "ex3"}}


@pytest.fixture
def shell() -> Shell:
    hosts = {name: {"product": "2019"} for name in ("ex1", "ex2", "ex3")}
    return Shell(make_world(estate(hosts=hosts, dags={"DAG1": GROUP}, databases=ALONE)))


def found(shell: Shell, name: str) -> Database:
    return next(each for each in shell.organization.databases if each.name == name)


def states(shell: Shell) -> dict[str, str]:
    rows = shell("Get-MailboxDatabaseCopyStatus", Identity="*")
    return {row["Name"]: row["Status"].text for row in rows}


def test_idle_databases_are_listed_like_other_databases(shell: Shell) -> None:
    rows = {row["Name"]: row for row in shell("Get-MailboxDatabase", Status=True)}
    assert {name: (row["Mounted"], row["Recovery"]) for name, row in rows.items()} == {
        "DB01": (True, False),
        "OLD02": (False, False),
        "RDB": (True, True),
        "Old": (False, False),
        "Staff": (True, False),
    }
    assert rows["RDB"]["LastFullBackup"] is None
    assert rows["RDB"]["ReplicationType"].text == "None"
    assert rows["Old"]["DatabaseSize"] is None

    assert states(shell) == {
        "DB01\\EX1": "Mounted",
        "DB01\\EX2": "Healthy",
        "OLD02\\EX1": "Dismounted",
        "OLD02\\EX2": "Healthy",
        "RDB\\EX1": "Mounted",
        "Old\\EX3": "Dismounted",
        "Staff\\EX3": "Mounted",
    }


@pytest.mark.parametrize("name", ["ex1", "ex3"])
def test_a_restart_mounts_none_that_was_dismounted(shell: Shell, name: str) -> None:
    before = states(shell)
    shell.world.hosts[name].shutdown()
    shell.passes(60)
    assert shell("Get-MailboxDatabaseCopyStatus", Identity="OLD02\\EX2")[0]["Status"].text != "Mounted"
    shell.passes(3 * 3600)
    assert states(shell) == before


def test_a_switchover_takes_it_along_as_it_is(shell: Shell) -> None:
    shell("Move-ActiveMailboxDatabase", Server="ex1", Confirm=False)
    assert found(shell, "OLD02").server == "EX2"
    assert found(shell, "OLD02").mounted is False
    # Unlike a database in use, a dismounted one need not be moved back by the run.
    shell.organization.dags["DAG1"].moves_home_every = None
    for host in ("ex1", "ex2"):
        shell.world.hosts[host].exchange_build = "15.2.1748.55"
    said = [each["what"] for each in shell.world.referee.report()["violations"]]
    assert "DB01 was moved to EX2 and left there" in said
    assert not [what for what in said if "OLD02" in what]


def test_idle_databases_cause_no_downtime(shell: Shell) -> None:
    shell.world.hosts["ex1"].shutdown()
    shell.passes(1800)
    report = shell.world.referee.report()
    assert list(report["availability"]) == ["DAG1/DB01"]
    assert not [each for each in report["violations"] if each["rule"] in (12, 14)]


def test_mounting_an_idle_database_is_a_violation(shell: Shell) -> None:
    def mount(database: Database) -> None:
        database.dismounted, database.mounted = False, True

    shell.change(lambda: mount(found(shell, "Old")))
    violations = shell.world.referee.report()["violations"]
    assert [(each["host"], each["rule"]) for each in violations] == [("ex3", 14)]
    assert "Old is dismounted" in violations[0]["what"]


@pytest.mark.parametrize(
    ("databases", "dag", "said"),
    [
        ({"R1": {"host": "ex1", "recovery": True}, "R2": {"host": "ex1", "recovery": True}}, {}, "2 mounted recovery"),
        ({}, {"R1": {"recovery": True, "copies": ["ex1", "ex2"]}}, "2 copies of a recovery database"),
    ],
)
def test_a_configuration_that_exchange_forbids_is_refused(
    databases: dict[str, Any], dag: dict[str, Any], said: str
) -> None:
    hosts = {name: {"product": "2019"} for name in ("ex1", "ex2")}
    group = {"members": ["ex1", "ex2"], "databases": dag}
    with pytest.raises(AssertionError, match=said):
        estate(hosts=hosts, dags={"DAG1": group}, databases=databases)


def test_neither_counts_against_the_standard_edition() -> None:
    databases: dict[str, Any] = {f"DB{number}": {"host": "ex1"} for number in range(5)}
    databases |= {"R1": {"host": "ex1", "recovery": True}, "Old": {"host": "ex1", "mounted": False}}
    estate(hosts={"ex1": {"product": "2019"}}, databases=databases)
    databases["Old"]["mounted"] = True
    with pytest.raises(AssertionError, match="has 6 databases"):
        estate(hosts={"ex1": {"product": "2019"}}, databases=databases)
