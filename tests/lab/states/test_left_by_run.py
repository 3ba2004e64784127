# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The next run names what a run has stopped, paused or blocked, and returns it before it waits for its window."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    EDGE,
    PAIR,
    SINGLE,
    broken_rules,
    estate,
    interrupt,
    watch_restarts,
)
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    MONTH,
    after,
    kill,
    server,
    type_commands,
    unavailable,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.faults.arrangements import server_in
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import (
    AFTER_WINDOW,
    BEFORE_WINDOW,
    type_command,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.truth import false_statements


def kill_when_stopped(lab: Bench, host: str, service: str) -> None:
    """Kill the run at its first call after a service has stopped."""
    machine = lab.world.hosts[host]

    def watch(kind: str, unused: object) -> None:
        if kind == "call" and machine.services[service].state == "stopped":
            lab.world.observers.remove(watch)
            kill(lab)

    lab.world.observers.append(watch)


@pytest.mark.explore(release=["5.5 server-s1-MSExchangeIS-before Setup", "2003 cluster-n2-ClusSvc-during Setup"])
@pytest.mark.parametrize("moment", ["before Setup", "during Setup"])
@pytest.mark.parametrize(
    ("topology", "host", "service"),
    [("5.5 server", "s1", "MSExchangeIS"), ("5.5 cluster", "n2", "ClusSvc"), ("2003 cluster", "n2", "ClusSvc")],
)
def test_a_late_rerun_fails_at_once_with_the_command_that_finishes_the_update(
    tmp_path: Path, topology: str, host: str, service: str, moment: str
) -> None:
    with bench(complete({"speed": 0, **ESTATES[topology]}), tmp_path, extra=extra(topology)) as lab:
        machine = lab.world.hosts[host]
        if moment == "before Setup":
            kill_when_stopped(lab, host, service)
        else:
            lab.world.observers.append(
                lambda kind, facts: kill(lab) if kind == "installer_started" and facts["host"] is machine else None
            )
        assert lab.run().killed
        wait(lab, 7200)
        assert not machine.service_running(service)
        before = unavailable(lab)

        screen = type_command(lab, f"apply {BEFORE_WINDOW}")
        assert (screen.waited, unavailable(lab), false_statements(lab, screen.run.record)) == (False, before, [])
        assert screen.heading == "To finish only the interrupted update now, run"

        screen = type_command(lab, screen.command)
        lab.settle()
        assert (unavailable(lab), false_statements(lab, screen.run.record), broken_rules(lab)) == ([], [], [])


def test_a_member_that_could_not_be_resumed_is_resumed_before_the_wait(tmp_path: Path) -> None:
    with estate(PAIR, tmp_path, {"host": "ex2", "on": "restart", "do": "quarantine", "minutes": 120}) as here:
        lab = here.bench
        screen = type_command(lab, "apply")
        assert screen.run.record["server_states"]["ex2"] == "interrupted"
        assert false_statements(lab, screen.run.record) == []
        wait(lab, 9 * 3600)
        assert type_command(lab, f"apply {BEFORE_WINDOW}").waited is True
        assert unavailable(lab) == []


@pytest.mark.parametrize("window", ["", AFTER_WINDOW], ids=["in the window", "after the window"])
def test_a_partner_that_crashes_during_the_installer(tmp_path: Path, window: str) -> None:
    with estate(PAIR, tmp_path) as here:
        lab = here.bench
        after(lab, "installer_started", 60, lambda: lab.world.hosts["ex1"].crash(comes_back=False))
        screen = type_command(lab, "apply")
        assert screen.run.record["server_states"] == {"ex1": "unreachable", "ex2": "interrupted"}
        assert list(screen.run.record["no_mail"]) == ["A", "B"]
        with lab.world.clock.lock:
            lab.world.hosts["ex1"].boot()
        lab.settle()
        wait(lab, 600)

        restarted = watch_restarts(lab)
        screen = type_command(lab, f"apply {window}")
        lab.settle()
        assert (unavailable(lab), false_statements(lab, screen.run.record), broken_rules(lab)) == ([], [], [])
        assert (restarted == []) if window else (screen.run.outcome == "done")


def test_transport_that_a_killed_return_has_left_stopped(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        lab = here.bench
        machine = lab.world.hosts["ex2"]

        def watch(kind: str, unused: object) -> None:
            is_back = machine.build != build and server(lab, "ex2").state("HubTransport") == "Active"
            if kind == "call" and is_back and machine.services["MSExchangeTransport"].state == "stopped":
                kill(lab)

        build = machine.build
        lab.world.observers.append(watch)
        assert lab.run().killed
        lab.world.observers.remove(watch)
        wait(lab, 9 * 3600)
        record = lab.run("verify").record
        assert record["server_states"] == {"ex2": "interrupted"}
        assert list(record["no_mail"]) == ["ex2"]
        assert type_command(lab, f"apply {BEFORE_WINDOW}").waited is True
        assert unavailable(lab) == []


def test_an_edge_server_that_takes_mail_again_is_not_out_of_service(tmp_path: Path) -> None:
    with estate(EDGE, tmp_path) as here:
        interrupt(here.bench)
        screen = type_command(here.bench, "verify")
        assert false_statements(here.bench, screen.run.record) == []
        assert screen.command == "apply --limit ex2"
        assert "UNFINISHED: ex2" in screen.last_lines


def test_a_member_that_a_run_has_blocked_is_still_returned_next_month(tmp_path: Path) -> None:
    with server_in("activation_blocked", "member", tmp_path) as lab:
        wait(lab, MONTH)
        assert "OUT OF SERVICE: ex2" in type_command(lab, "verify").last_lines
        assert type_command(lab, f"apply {BEFORE_WINDOW}").waited is True
        assert unavailable(lab) == []


def test_next_months_run_updates_a_member_that_was_left_blocked(tmp_path: Path) -> None:
    with server_in("activation_blocked", "member", tmp_path) as lab:
        lab.may_break(6, because="the checks of the backups are overridden")
        wait(lab, MONTH)
        overrides = [
            {"gate": gate, "reason": "A month has passed."} for gate in ("backup_system_state", "backup_databases")
        ]
        run = lab.run(extra={"mailops_exchange_overrides": overrides})
        assert run.outcome == "done", run.record["problems"]
        assert unavailable(lab) == [], run.record["problems"]
        assert set(run.record["server_states"].values()) == {"in_service"}


def test_a_member_that_a_person_has_unblocked_is_in_service(tmp_path: Path) -> None:
    with server_in("activation_blocked", "member", tmp_path) as lab:
        type_commands(lab, "ex2", ["Set-MailboxServer EX2 -DatabaseCopyAutoActivationPolicy Unrestricted"])
        assert false_statements(lab, lab.run("verify").record) == []
