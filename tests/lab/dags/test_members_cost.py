# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member's update overlaps its waits, and asks Exchange only about its own DAG, without losing a fact."""

from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import datetime
from itertools import groupby
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.powershell.cmdlets import CMDLETS
from ansible_collections.mailops.exchange.lab.powershell.error_records import Problem
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import dag_hold, dag_info, database_move, server_maintenance
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.run_folder import RunFacts
from ansible_collections.mailops.exchange.tests.benchmarks import sizes
from ansible_collections.mailops.exchange.tests.support.estates.three_members import estate, group, perform
from ansible_collections.mailops.exchange.tests.support.playbooks.real_actions import Actions, Killed
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import serving
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_messages import handed_over

STATUS = "Get-MailboxDatabaseCopyStatus"
LIFTS = "Set-DatabaseAvailabilityGroup -Identity DAG1 -PreferenceMoveFrequency 0."


def enter(lab: Lab) -> int:
    """Pause the DAG's failback, put EX1 into maintenance mode, and return the number of calls so far."""
    assert not perform(lab, dag_hold, dag="DAG1")["failed"]
    assert not perform(lab, server_maintenance, state="entered")["failed"]
    return len(lab.world.journal.entries)


def test_transport_stops_while_the_rebalancing_interval_is_replicated() -> None:
    with estate(every=60) as lab:
        before = enter(lab)
        assert not perform(lab, server_maintenance, state="left", databases=False)["failed"]
        calls = lab.world.journal.entries[before:]

    def at(text: str) -> float:
        (found,) = (call["time"] for call in calls if call["call"].startswith(text))
        return datetime.fromisoformat(found).timestamp()

    lifted = at(LIFTS)
    assert 0 < at('sc stop "MSExchangeTransport"') - lifted < 5
    assert 10 < at('sc stop "MSExchangeRepl"') - lifted < 20 <= at('sc start "MSExchangeRepl"') - lifted < 25
    assert at("Set-ServerComponentState -Identity EX1 -Component HubTransport") < at('sc start "MSExchangeTransport"')


@pytest.mark.explore(release=["4", "16", "28"])
@pytest.mark.parametrize("number", range(1, 33))
def test_a_rerun_ends_maintenance_mode_after_a_kill_at_any_call(number: int) -> None:
    with estate(every=60) as lab:
        last, run = enter(lab) + number, Actions(lab)
        lab.world.observers.append(lambda kind, facts: len(lab.world.journal.entries) >= last and run.kill())
        with pytest.raises(Killed), run.working():
            perform(lab, server_maintenance, state="left", databases=False)
        assert not perform(lab, server_maintenance, state="left", databases=False)["failed"]
        assert not perform(lab, dag_hold, dag="DAG1", state="released")["failed"]
        found = group(lab)
        here = found["members"]["EX1"]
        assert here["policy"] == "Unrestricted"
        assert here["node"] == "up"
        assert here["held"] == {}
        assert found["moves_home_every"] == 3600
        assert all(map(lab.world.hosts["ex1"].service_running, ("MSExchangeTransport", "MSExchangeRepl")))
        (organization,) = lab.organizations.values()
        assert organization.servers["ex1"].takes_mail


@pytest.mark.parametrize(("planned", "readings"), [(True, 1), (False, 3)])
def test_only_one_member_asks_exchange_for_a_step_that_all_have(readings: int, *, planned: bool) -> None:
    facts = RunFacts()
    saved = {"databases": {"DB01": "EX1"}, "moves_home_every": 3600.0}
    with estate(every=60) as lab:
        # A second playbook of the same command pauses the DAG again.
        for state, every in (("held", None), ("released", 3600)) * 2:
            before = len(lab.world.journal.entries)
            for host in ("ex1", "ex2", "ex3"):
                step = {"step": {"step": "note_databases", "host": host, "object": "DAG1"}} if planned else {}
                done = perform(lab, dag_hold, host=host, facts=facts, dag="DAG1", state=state, **saved, **step)
                assert done["after"].get("moves_home_every") == (None if every else 3600), done
            cmdlets = [call["call"][:3] for call in lab.world.journal.entries[before:] if call["channel"] == "shell"]
            assert sorted(cmdlets) == ["Get"] * readings + ["Set"]
            assert group(lab)["moves_home_every"] == every


def test_a_server_in_maintenance_mode_is_asked_last(monkeypatch: pytest.MonkeyPatch) -> None:
    facts = RunFacts()
    with estate() as lab:
        monkeypatch.setattr(server_maintenance.ActionModule, "_address", lab.world.hosts["ex1"].address)
        for state, asked in (("entered", "ex2"), ("left", "ex1")):
            assert not perform(lab, server_maintenance, facts=facts, state=state)["failed"]
            before = len(lab.world.journal.entries)
            assert not perform(lab, dag_hold, host="ex3", facts=facts, dag="DAG1")["failed"]
            assert {call["host"] for call in lab.world.journal.entries[before:] if call["channel"] == "shell"} == {
                asked
            }


def test_a_member_asks_the_same_in_a_larger_organization() -> None:
    found = []
    for size in (5, 15):
        with Lab(complete(sizes.organization(size))) as lab, handed_over(lab), sizes.counted() as asked:
            assert not perform(lab, database_move, moves=[{"database": "EX1-A", "to": "EX2"}])["failed"]
            for state in ("entered", "left"):
                assert not perform(lab, server_maintenance, state=state, name="EX1")["failed"]
        found.append(sizes.figures(asked))
    assert found[0] == found[1]


def test_preflight_reads_ten_servers_over_the_network(tmp_path: Path) -> None:
    """So many are read by threads, within a worker process of Ansible."""
    with serving(tmp_path, sizes.organization(10)) as lab:
        run = lab.play("preflight")
    assert run.status == 0, run.output
    assert "server 10 of 10" in run.output, run.output
    cmdlets = [call["call"] for call in run.journal if call["channel"] == "shell"]
    asked = [text.split()[-1] for text in cmdlets[cmdlets.index("Get-AuthConfig") + 1 :][:30]]
    assert sorted(asked) == sorted([f"EX{number}" for number in range(1, 11)] * 3)
    assert len(list(groupby(asked))) > 10, "one server was read after the other"


def answer_for_server(monkeypatch: pytest.MonkeyPatch, server: str, first: Callable[[Any], bool]) -> None:
    """Call ``first`` with the organization before a server reports its copies. If it returns False, it reports none."""
    cmdlet = CMDLETS[STATUS]

    def run(organization: Any, here: Any, parameters: Any) -> Iterator[Any]:
        if parameters.get("Server") != server or first(organization):
            yield from cmdlet.run(organization, here, parameters)

    monkeypatch.setitem(CMDLETS, STATUS, replace(cmdlet, run=run))


def refuse(organization: Any) -> bool:
    raise Problem("ReplayServiceDownException", "The Replication service may not be running.")


@pytest.mark.parametrize("first", [lambda organization: True, lambda organization: False, refuse])
def test_a_member_that_is_down_hides_no_copy(monkeypatch: pytest.MonkeyPatch, first: Callable[[Any], bool]) -> None:
    answer_for_server(monkeypatch, "EX3", first)
    with estate() as lab:
        lab.world.hosts["ex3"].crash(comes_back=False)
        lab.world.clock.sleep(600)
        alone = perform(lab, dag_info, only=["dag1"])["dags"]["DAG1"]
        among_all = group(lab)
    for database in (*alone["databases"].values(), *among_all["databases"].values()):
        # It grows with each second.
        del database["copies"]["EX3"]["copy_queue"]
    assert alone == among_all
    assert alone["databases"]["DB04"]["copies"]["EX3"]["status"] == "ServiceDown"


def test_a_database_that_moves_between_two_answers_is_read_again(monkeypatch: pytest.MonkeyPatch) -> None:
    def move(organization: Any) -> bool:
        next(each for each in organization.databases if each.name == "DB01").server = "ex2"
        return True

    answer_for_server(monkeypatch, "EX2", move)
    with estate() as lab:
        database = perform(lab, dag_info, only=["DAG1"])["dags"]["DAG1"]["databases"]["DB01"]
    assert database["active"] == "EX2"
    assert database["copies"]["EX1"]["status"] != "Mounted"


def test_an_unknown_dag_is_refused_with_the_names_of_the_others() -> None:
    with estate() as lab:
        done = perform(lab, dag_info, only=["DAG9"])
    assert done["failed"]
    assert "no DAG DAG9" in done["msg"]
    assert "DAG1" in done["remedy"]
