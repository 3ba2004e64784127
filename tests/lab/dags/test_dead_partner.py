# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A member dies with the active databases while the installer on the other one has stopped replication."""

import re
import shlex
from pathlib import Path

from ansible_collections.mailops.exchange.lab.powershell.dag_cmdlets import DAG_CMDLETS
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, dag, estate
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, organization, server
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import type_command

COPIES = {"A": ["ex1", "ex2"], "B": ["ex1", "ex2"], "C": ["ex3", "ex1"]}
TRIO_THAT_LOSES_QUORUM = dag(3, **COPIES)
TRIO = dag(3, **COPIES)
# While the installer has stopped the Cluster service of ex2, only one of the others has a vote. In the lab that is the
# first member, so in this order the DAG keeps quorum when ex1 dies.
TRIO["dags"]["DAG1"] |= {"members": ["ex3", "ex2", "ex1"], "core": "ex1"}


def update_while_the_partner_dies(lab: Bench) -> str:
    """Return the last lines."""
    after(lab, "installer_started", 200, lambda: lab.world.hosts["ex1"].crash(comes_back=False))
    return type_command(lab, "apply --limit ex2").last_lines


def mounted_on(lab: Bench) -> list[str | None]:
    return [database.server if database.mounted else None for database in organization(lab).databases]


def run_cmdlet(lab: Bench, line: str) -> list[object]:
    name, database, *words = shlex.split(line)
    parameters: dict[str, object] = {"Identity": database}
    for word, following in zip(words, [*words[1:], "-"], strict=True):
        if word.startswith("-"):
            parameters[word[1:]] = following.startswith("-") or following
    assert set(parameters) <= set(DAG_CMDLETS[name].parameters)
    with lab.world.clock.lock:
        return list(DAG_CMDLETS[name].run(organization(lab), server(lab, "ex2"), parameters))


def test_the_run_loses_nothing_and_the_advised_commands_mount_the_databases(tmp_path: Path) -> None:
    with estate(TRIO, tmp_path) as here:
        lab = here.bench
        last_lines = update_while_the_partner_dies(lab)
        assert mounted_on(lab) == [None, None, "EX3"]
        assert "What to do: First bring EX1 back" in last_lines
        assert not [line for line in last_lines.splitlines() if "DAG1/A" in line and "no outage seen" in line]

        commands = re.findall(r"Move-ActiveMailboxDatabase [^;]+", last_lines)
        for weaker_command in (
            commands[0].replace("BestEffort", "BestAvailability"),
            commands[0].replace(" -SkipLagChecks", ""),
        ):
            run_cmdlet(lab, weaker_command)
        assert mounted_on(lab) == [None, None, "EX3"]
        lost_logs = [run_cmdlet(lab, command)[0].properties["NumberOfLogsLost"] for command in commands]
        assert mounted_on(lab) == ["EX2", "EX2", "EX3"]
        assert lost_logs == [int(amount) for amount in re.findall(r"at least (\d+) MB", last_lines)]


def test_without_quorum_the_partner_comes_first_and_then_microsofts_procedure(tmp_path: Path) -> None:
    with estate(PAIR, tmp_path) as here:
        last_lines = update_while_the_partner_dies(here.bench)
        assert re.search(r"bring .* back\. Only if .* \"Datacenter switchovers\"", last_lines)
        assert "Move-ActiveMailboxDatabase" not in last_lines


def test_a_database_without_a_copy_in_the_run_is_unknown_if_its_dag_has_lost_mail(tmp_path: Path) -> None:
    with estate(TRIO_THAT_LOSES_QUORUM, tmp_path) as here:
        last_lines = update_while_the_partner_dies(here.bench)
        assert mounted_on(here.bench) == [None, None, None]
        assert "NO MAIL: A, B. NOT MOUNTED: A, B. UNKNOWN: C." in last_lines
        assert "DAG1/C: downtime unknown" in last_lines


def test_if_only_the_partners_store_stops_the_advised_switchovers_bring_mail_back(tmp_path: Path) -> None:
    # No source says how soon Exchange repeats a failover that a block has prevented. Here it takes a day.
    slow_dag = {**PAIR["dags"]["DAG1"], "witness": "fs1", "failover_retry_seconds": 86400}
    stays_stopped = {"host": "ex1", "on": "start MSExchangeIS", "do": "fail", "times": 99}
    with estate({**PAIR, "dags": {"DAG1": slow_dag}}, tmp_path, stays_stopped) as here:
        lab = here.bench
        services = lab.world.hosts["ex1"].service_manager
        after(lab, "installer_started", 120, lambda: services.set_at_once("MSExchangeIS", "stopped", "killed"))
        first = type_command(lab, "apply")
        rerun = type_command(lab, "apply", saved=[first.run.record])
        assert "ex1: EXCHANGE IS STOPPED; still stopped: MSExchangeIS" in first.last_lines
        for screen in (first, rerun):
            assert "the database A is not mounted on EX1" in screen.last_lines
            assert "Move-ActiveMailboxDatabase A -ActivateOnServer EX2" in screen.last_lines
            assert "less healthy" not in screen.last_lines
            assert "Mount-Database" not in screen.last_lines
        assert mounted_on(lab) == [None, None]

        for command in re.findall(r"Move-ActiveMailboxDatabase [^;)]+", first.last_lines):
            run_cmdlet(lab, command)
        assert mounted_on(lab) == ["EX2", "EX2"]
