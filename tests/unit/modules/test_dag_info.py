# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module dag_info: the members, databases and copies that it reads from the lab."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import (
    dag_info,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.shell import ExchangeShell
from ansible_collections.mailops.exchange.tests.support.estates.modern import dag, modern_lab, shell_options, unchanged
from ansible_collections.mailops.exchange.tests.support.estates.three_members import estate, group, perform
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabClock
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import failing_cmdlet, passing_fault

pytestmark = pytest.mark.ci


COPY = {"copy_queue": 0, "replay_queue": 0, "activation_suspended": False, "lag": 0.0, "index": "NotApplicable"}


def test_a_group_is_read_by_a_handful_of_cmdlets() -> None:
    with estate(every=60) as lab:
        found = group(lab)
        calls = [entry["call"] for entry in lab.world.journal.entries if entry["channel"] == "shell"]
    assert len(calls) == 5 + 3, calls
    assert found["manager"] == "EX1"
    assert found["moves_home_every"] == 3600

    assert found["members"]["EX2"] == {
        "up": True,
        "node": "up",
        "site": "Default-First-Site-Name",
        "fqdn": "ex2.contoso.example",
        "policy": "Unrestricted",
        "move_now": False,
        "max_active": None,
        "max_preferred": None,
        "held": {},
        "dead": False,
    }

    assert found["databases"]["DB04"] == {
        "active": "EX3",
        "mounted": True,
        "recovery": False,
        "copies": {
            "EX3": {**COPY, "preference": 1, "status": "Mounted"},
            "EX1": {**COPY, "preference": 2, "status": "Healthy"},
        },
    }


def test_each_copy_has_its_own_preference_on_exchange_2016() -> None:
    with estate(product="2016") as lab:
        copies = group(lab)["databases"]["DB03"]["copies"]
    assert {member: copy["preference"] for member, copy in copies.items()} == {"EX2": 1, "EX3": 2, "EX1": 3}


def test_a_named_dag_is_read_in_check_mode() -> None:
    with estate() as lab, unchanged(lab.world):
        result = perform(lab, dag_info, only=["DAG1"], check=True)
    assert result["changed"] is False
    assert list(result["dags"]["DAG1"]["members"]) == ["EX1", "EX2", "EX3"]


def test_an_unknown_dag_is_refused() -> None:
    with estate() as lab:
        result = perform(lab, dag_info, only=["DAG9"])
    assert result["failed"]
    assert "DAG9" in result["msg"]


@pytest.mark.parametrize(
    "cmdlet", ["Get-DatabaseAvailabilityGroup", "Get-MailboxServer", "Get-MailboxDatabaseCopyStatus"]
)
def test_a_failed_cmdlet_is_no_empty_dag(cmdlet: str) -> None:
    with estate() as lab, failing_cmdlet(lab.world, cmdlet):
        result = perform(lab, dag_info)

    assert result["failed"]
    assert cmdlet in result["msg"]


@pytest.mark.release
@pytest.mark.parametrize(("seconds", "queue"), [(60, 0), (900, 500)])
def test_a_copy_is_behind_only_if_it_does_not_catch_up(seconds: int, queue: int) -> None:
    with modern_lab(**dag()) as lab:
        passing_fault(
            lab.world.hosts["ex2"], "answer Get-MailboxDatabaseCopyStatus CopyQueueLength", "other", seconds, value=500
        )
        action = make(dag_info.ActionModule, shell_options(lab))
        action._connection.make_clock = lambda: LabClock(lab.world)

        result = action.run(task_vars={"inventory_hostname": "ex1"})

    assert result["dags"]["DAG1"]["databases"]["DB01"]["copies"]["EX2"]["copy_queue"] == queue


@pytest.mark.release
@pytest.mark.parametrize("only", [[], ["DAG1"]], ids=str)
def test_a_member_can_be_declared_dead(only: list[str]) -> None:
    with estate() as lab:
        with lab.world.clock.lock:
            lab.world.hosts["ex3"].crash(comes_back=False)
            lab.world.clock.sleep(60)
        members = perform(lab, dag_info, only=only, dead_members=["EX3"])["dags"]["DAG1"]["members"]
    assert [(each["up"], each["dead"]) for each in members.values()] == [(True, False), (True, False), (False, True)]


@pytest.mark.release
def test_an_unreadable_dag_fails_the_task_and_the_other_is_returned(monkeypatch: pytest.MonkeyPatch) -> None:
    hosts = {name: {"product": "2019"} for name in ("ex1", "ex2", "ex3", "ex4")}
    dags = {
        "DAG1": {"members": ["ex1", "ex2"], "databases": {"DB01": {"copies": ["ex1", "ex2"]}}},
        "DAG2": {"members": ["ex3", "ex4"], "databases": {"DB02": {"copies": ["ex3", "ex4"]}}},
    }
    ask = ExchangeShell.ask

    def fail_for_dag2(shell: ExchangeShell, cmdlet: str, /, **parameters: Any) -> Any:
        if cmdlet == "Get-DatabaseAvailabilityGroup" and parameters.get("Identity") != "DAG1":
            with failing_cmdlet(lab.world, cmdlet):
                return ask(shell, cmdlet, **parameters)
        return ask(shell, cmdlet, **parameters)

    monkeypatch.setattr(ExchangeShell, "ask", fail_for_dag2)
    with modern_lab(hosts=hosts, dags=dags) as lab:
        result = perform(lab, dag_info)

    assert list(result["dags"]) == ["DAG1"]
    assert result["failed"]
    assert "DAG2 could not be read" in result["msg"]
