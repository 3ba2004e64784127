# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every state against every command, on the pure functions. tests/lab/states plays the same table with Ansible.

A few lines stand in for the playbooks here: they hand the facts to the record, and change them as the way back decides.
"""

import shlex
from dataclasses import dataclass
from itertools import product
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import HostFacts, read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.command_line import command_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import (
    BY_CAUSE,
    BY_STATE,
    Cause,
    Situation,
    next_step,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step_text import describe_for_awx
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.server_summary import summarise
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.way_back import Attempt, Occasion, way_back
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import ServerState, server_state

pytestmark = pytest.mark.ci

AT = "2026-10-14T22:54:00.000Z"
IDLE = {"installing": "", "restart_pending": True}
OUT = {"maintenance": {"offline": True}, "unfinished_work": IDLE}
LOCK = {"run": "run-1", "over": False, "out": "", "words": "rossi is at work"}
FACTS: dict[str, dict[str, Any]] = {
    "in_service": {},
    "being_updated": {**OUT, "at_work": LOCK},
    "interrupted": {**OUT, "at_work": {**LOCK, "over": True}},
    "partly_returned": {**OUT, "maintenance": {"leaving": True, "partly_returned": True}},
    "installer_running": {**OUT, "unfinished_work": {**IDLE, "other_installers": ["wusa.exe"]}},
    "setup_broken_off": {**OUT, "unfinished_work": {**IDLE, "broken_off": "Setup"}},
    "half_installed": {**OUT, "unfinished_work": {**IDLE, "broken_off": "SU", "half_installed": True}},
    "not_recovered": {"unwell": {"no_mail": True, "services": ["MSExchangeIS"], "databases": []}},
    "disabled": {},
    "retired": {"retired": True},
    "stopped": {},
    "out_of_pool": {"rotation": {"set": "web", "method": "hook", "state": "out"}},
    "activation_blocked": {"dag_note": {"dag": "DAG1", "policy": "Unrestricted"}},
    "held": {**OUT, "at_work": {**LOCK, "out": "EX2"}},
    "manual_maintenance": {"manual_maintenance": True},
    "offline_by_setup": {
        "offline_by_setup": {"name": "EX2", "is_edge": False, "setup": "ended"},
        "component_requests": {"ServerWideOffline": {"Functional": "Inactive"}},
    },
    "unreachable": {"unreachable": "ex2 does not respond"},
}
STOPPED_STORE = {"not_recovered": "auto", "stopped": "auto", "disabled": "disabled", "retired": "disabled"}
"""The states in which the Information Store does not run, with its start type."""
PARTNERS = {"standalone": None, "member": "up", "partner down": "down"}
COMMANDS = (
    *("preflight", "plan", "verify", "apply", "apply --check", "apply --limit ex1"),
    *(f"apply -e {why}" for why in ("what=early", "what=late", "what=refused")),
    *(f"maintenance --limit ex2 -e maintenance={form}" for form in ("restarted", "entered", "left")),
)
#: The beginning of a heading -> the state that this work of a person ends, and the next state
HANDWORK = {
    "Run the update's package on ex2": ("half_installed", "interrupted"),
    "Wait until the other run": ("being_updated", "interrupted"),
    "Ask who is working on ex2": ("manual_maintenance", "in_service"),
    "Unless Setup is running on ex2, or it is stopped on purpose, type on ex2: net start MSExchangeIS.": (
        "stopped",
        "in_service",
    ),
    "Bring ex2 up": ("unreachable", "interrupted"),
    "Bring ex1, ex2 up": ("unreachable", "interrupted"),
}


@dataclass
class Server:
    state: str
    partner: str | None = None

    @property
    def facts(self) -> HostFacts:
        exchange = {"computer_name": "EX2", "build": "15.2.2562.17", "role": "mailbox", "member": bool(self.partner)}
        if self.state in STOPPED_STORE:
            exchange["services"] = {"MSExchangeIS": {"state": "stopped", "start_type": STOPPED_STORE[self.state]}}
        readable = {"exchange": exchange, "nodes": {"EX1": self.partner, "EX2": "up"} if self.partner else None}
        return read_host_facts(FACTS[self.state] | ({} if self.state == "unreachable" else readable), "facts")

    def play(self, typed: str) -> Record:
        playbook = typed.split()[0]
        record = Record(AT, check_mode=playbook not in ("apply", "maintenance") or "--check" in typed)
        record.invocation.playbook = playbook
        record.invocation.hosts = {"ex1"} if "--limit ex1" in typed else {"ex1", "ex2"}
        record.invocation.window_has_ended = "what=late" in typed
        if self.partner == "down":
            record.servers.not_reached("ex1")
        record.server_state_seen("ex2", self.facts)
        if not record.check_mode and "ex2" in record.invocation.hosts:
            self._change(record, typed)
        has_entered = self.state == "held" and "entered" in typed
        if (self.state != "in_service" and not has_entered) or "refused" in typed or self.partner == "down":
            record.task_failed("", "This is the cause.", refusal=True)
        record.run_finished(AT)
        return record

    def _change(self, record: Record, typed: str) -> None:
        is_free = self.state == "in_service" or summarise(self.facts, host="ex2")["must_return"]
        is_free |= self.state in ("disabled", "offline_by_setup") and typed.endswith("maintenance=left")
        is_free |= self.state == "out_of_pool" and typed.startswith("apply")
        if "entered" in typed and is_free:
            self.state = "held"
            self._switch(record, serving=False)
        elif is_free or (self.state == "held" and "left" in typed):
            if self.state == "setup_broken_off" and typed.startswith("apply"):
                self.state = "interrupted"
            record.servers.work_read("ex2", self.facts.get("unfinished_work", IDLE))
            if not way_back(Occasion.INTERRUPTION, self.facts, self.facts, Attempt())["stays"]:
                self.state = "in_service"
                self._switch(record, serving=True)
                record.servers.server_read_at_end(
                    "ex2", read_host_facts({**self.facts, "rotation": {"state": "in"}}, "")
                )

    def _switch(self, record: Record, *, serving: bool) -> None:
        result = {"changed": True, "after": {"serving": serving}}
        record.maintenance_switched("ex2", result, AT)
        record.step_done("ex2", result, AT)


def test_the_tables_are_complete() -> None:
    assert set(FACTS) == set(ServerState) == {ServerState.IN_SERVICE, ServerState.RETIRED, *BY_STATE}
    assert set(Cause) == {Cause.SUCCESS, *BY_CAUSE}


@pytest.mark.parametrize("state", FACTS)
def test_a_run_waits_for_its_window_unless_it_may_have_to_return_the_server(state: str) -> None:
    answers = summarise(Server(state).facts, host="ex2")
    is_left_alone = state in ("held", "manual_maintenance", "offline_by_setup", "disabled", "stopped", "out_of_pool")
    waits = is_left_alone or state in ("in_service", "retired")
    assert answers["state"] == state
    assert (not answers["cannot_wait"]) == waits
    assert bool(answers["left_alone"]) == is_left_alone


def test_the_maintenance_of_another_server_does_not_hold_an_interrupted_one() -> None:
    facts = read_host_facts({**OUT, "at_work": {**LOCK, "out": "ex1"}}, "facts")
    assert server_state("ex2", facts) is ServerState.INTERRUPTED


@pytest.mark.parametrize("typed", COMMANDS)
@pytest.mark.parametrize("place", PARTNERS)
@pytest.mark.parametrize("state", [state for state in FACTS if state != "retired"])
def test_the_advice_brings_the_server_back(state: str, place: str, typed: str) -> None:
    server = Server(state, PARTNERS[place])
    for _step in range(4):
        run = server.play(typed)
        record = run.to_dict()
        last_lines = "\n".join(summary(record, "record.html"))
        assert record["server_states"]["ex2"] == server.state
        assert ("ex2" in last_lines) == (server.state != "in_service")

        may_have_mail = ("in_service", "partly_returned", "activation_blocked", "out_of_pool", "unreachable")
        assert ("NO MAIL: ex2" in last_lines) == (server.state not in may_have_mail and place != "member")
        assert ("This is the cause." in last_lines) == bool(record["problems"])
        assert "mailops.exchange." not in last_lines

        if server.state == "in_service":
            return
        step = next_step(run.situation(record))
        if step.heading.startswith("Bring ex1 up"):
            # The partner comes before what no run has stopped.
            server.partner, place = "up", "member"

        for words, (ended, following) in HANDWORK.items():
            if step.heading.startswith(words):
                assert server.state == ended
                server.state = following

        advised = command_for(step, shlex.split(f"ansible-playbook mailops.exchange.{typed}")).partition(".exchange.")[
            2
        ]
        assert advised == typed or not step.heading.endswith("rerun")
        typed = advised

    pytest.fail(f"ex2 is still {server.state}")


@pytest.mark.parametrize(
    ("playbook", "cause", "state", "has_begun", "words"),
    [
        ("apply", Cause.CUT_OFF, "interrupted", True, "relaunch this job"),
        ("apply", Cause.PROBLEM, "in_service", False, "launch this template, or its workflow"),
        ("apply", Cause.WINDOW_ENDED, "in_service", True, "with that window"),
        ("apply", Cause.MUST_FINISH, "not_recovered", False, "a window that has already ended"),
        (
            "apply",
            Cause.LOCKED,
            "held",
            False,
            'server_maintenance, and answer "Server" with "ex2", "Action" with "left"',
        ),
        ("verify", Cause.NOT_PATCHED, "interrupted", False, "server_maintenance"),
        ("verify", Cause.NOT_PATCHED, "activation_blocked", False, "relaunch the interrupted job"),
        ("verify", Cause.NOT_PATCHED, "setup_broken_off", False, "relaunch the interrupted job"),
        ("verify", Cause.NOT_PATCHED, "in_service", False, "launch the workflow"),
    ],
)
def test_a_job_of_awx_names_what_to_launch(
    playbook: str, cause: Cause, state: str, has_begun: bool, words: str
) -> None:
    situation = Situation(playbook, cause, {"ex2": ServerState(state)}, check_mode=playbook == "verify", in_awx=True)
    sentence = describe_for_awx(next_step(situation), situation, has_begun=has_begun)
    assert words in sentence
    assert " -e " not in sentence


@pytest.mark.parametrize("playbook", ["ready", "preflight", "plan", "apply", "reinstall", "verify", "maintenance"])
def test_every_step_can_be_launched_in_awx(playbook: str) -> None:
    found = {"commands": {"ex2": ["net start W3SVC"]}, "locking_run": "run-1", "in_awx": True}
    more = ({}, {"is_approved": True, "approved_limit": []}, {"units": {"ex2": ["ex2"]}}, {"to_reinstall": ["ex2"]})
    for cause, state, further in product(Cause, ServerState, more):
        situation = Situation(playbook, cause, {"ex2": state}, **found, **further)
        step = next_step(situation)
        if step and not step.is_routine:
            sentence = describe_for_awx(step, situation, has_begun=False)
            assert "launch th" in sentence, situation
            assert " -" not in sentence, situation
