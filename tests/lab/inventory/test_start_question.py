# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The question of apply, on a pseudo-terminal: when it comes, and what each answer does."""

import json
import os
from contextlib import contextmanager
from copy import deepcopy
from datetime import UTC, datetime, timedelta
from functools import partial

import pexpect
import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.run import start_question
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SERVER, SINGLE, interrupt
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import cancel_the_wait
from ansible_collections.mailops.exchange.tests.support.playbooks.person import (
    CONFIRMATION,
    NAME,
    PROMPT,
    person_at_terminal,
    starts,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, serving, write

ASK = {"mailops_exchange_ask": True}
ALWAYS = {"mailops_exchange_ask": "always"}
"""As in the examples."""
# More than a day after each test, which may run hours after this file was imported
TOMORROW = {"mailops_exchange_start_after": f"{datetime.now(UTC) + timedelta(hours=36):%Y-%m-%d %H:%M} UTC"}
APPLY = "ansible-playbook mailops.exchange.apply -e mailops_exchange_ask=true"
FIRST_STEP = r"ex2 +1/\d+ "


@contextmanager
def shell(folder):
    """Yield a lab, and an interactive shell in which playbooks run against it."""
    with serving(folder, {**SINGLE, "speed": 0}) as lab:
        environment = os.environ | {
            "PATH": f"{TOOLS}:{os.environ['PATH']}",
            "HISTFILE": "",
            "ANSIBLE_INVENTORY": str(lab.inventory),
            "ANSIBLE_NOCOLOR": "1",
            "ANSIBLE_STDOUT_CALLBACK": "mailops.exchange.terminal",
            "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record",
            "MAILOPS_EXCHANGE_RECORD_DIR": str(folder / "record"),
        }
        with pexpect.spawn("bash", ["--norc"], cwd=folder, env=environment, encoding="utf-8", timeout=LIMIT) as bash:
            yield lab, bash


def exit_code(bash):
    bash.expect(r"code=(\d+)")
    return int(bash.match[1])


def test_only_yes_after_the_question_starts_the_update(tmp_path):
    with shell(tmp_path) as (lab, bash):
        bash.sendline(f"{APPLY} -check; echo code=$?")
        assert exit_code(bash) == 2
        assert "--check" in bash.before
        for keys in ("no\n", "\x03"):
            bash.sendline(f"{APPLY}; echo code=$?")
            bash.sendline("")  # What is typed ahead is no answer.
            bash.expect(PROMPT)
            question = bash.before.rpartition("About to install")[2]
            assert all(
                text in question for text in ("Servers: ex2", "Start: now", "45 min: no mail", "mailops_exchange_ask")
            )
            bash.send(keys)
            assert exit_code(bash) != 0
            assert ": refused" in bash.before
            assert "To be asked again" in bash.before
            assert "FAILED" not in bash.before

        assert not [call for call in lab.calls if call["changes"]]
        bash.sendline(f"{APPLY}; echo code=$?")
        bash.expect(PROMPT)
        bash.sendline("yes")
        assert exit_code(bash) == 0
        assert json.loads((tmp_path / "record/record.json").read_text())["changed"]


def test_one_command_asks_for_the_confirmations_and_ctrl_c_there_stores_nothing(tmp_path):
    command = f"""{APPLY} -e '{{"mailops_exchange_statements": []}}'; echo code=$?"""
    with shell(tmp_path) as (lab, bash):
        bash.sendline(command)
        bash.expect(CONFIRMATION)
        bash.sendline("yes")
        bash.expect(CONFIRMATION)
        bash.sendintr()
        assert exit_code(bash) != 0
        assert "Traceback" not in bash.before
        assert not list(tmp_path.rglob("*-confirmations.json"))

        bash.sendline(command)
        for prompt, answer in ((CONFIRMATION, "yes"), (CONFIRMATION, "yes"), (NAME, "{{ 6 * 7 }}"), (PROMPT, "yes")):
            bash.expect(prompt)
            assert not [call for call in lab.calls if call["changes"]]
            bash.sendline(answer)
        assert exit_code(bash) == 0
    (stored,) = tmp_path.rglob("*-confirmations.json")
    assert json.loads(stored.read_text())["release_notes"][0]["who"] == "{{ 6 * 7 }}"


def test_a_run_that_is_piped_into_tee_does_not_ask(tmp_path):
    with shell(tmp_path) as (_lab, bash):
        bash.sendline(f"{APPLY} | tee log")
        assert bash.expect(["without asking", FIRST_STEP, PROMPT]) == 0
        assert bash.expect([FIRST_STEP, PROMPT]) == 0


def test_always_asks_under_tee_and_takes_no_keys_after_ctrl_z(tmp_path):
    with shell(tmp_path) as (lab, bash):
        bash.sendline(f"{APPLY.replace('=true', '=always')} 2>&1 | tee log")
        bash.expect(PROMPT)
        bash.sendline("y")
        bash.expect(PROMPT)
        bash.sendcontrol("z")
        bash.expect("Stopped")
        # This line waits unread for a while, so that any other reader would get it.
        bash.sendline("echo code=$((6 * 7)); sleep 2; read word; echo shell=$word; fg")
        assert exit_code(bash) == 42
        bash.sendline("yes")
        bash.expect("shell=yes")
        bash.expect(PROMPT)
        assert not [call for call in lab.calls if call["changes"]]
        bash.sendline("yes")
        bash.expect(FIRST_STEP)


def test_always_does_not_ask_if_the_input_is_no_terminal(tmp_path):
    with shell(tmp_path) as (_lab, bash):
        bash.sendline(f"{APPLY.replace('=true', '=always')} </dev/null 2>&1 | tee log")
        assert bash.expect([FIRST_STEP, PROMPT, ": refused"]) == 0


def test_a_run_that_was_sent_to_the_background_does_not_ask(tmp_path):
    with shell(tmp_path) as (_lab, bash):
        bash.sendline(APPLY)
        bash.expect("Read the servers")
        bash.sendcontrol("z")
        bash.expect("Stopped")
        bash.sendline("bg")
        assert bash.expect([FIRST_STEP, PROMPT]) == 0


@pytest.fixture
def operator(tmp_path, monkeypatch):
    """Give the runs in this process a terminal, at which somebody types ``answer``."""
    monkeypatch.chdir(tmp_path)
    with person_at_terminal() as person:
        yield person


def site(folder, estate=SINGLE):
    return bench(complete({**deepcopy(estate), "speed": 0, "weather": "calm"}), folder)


def test_no_answer_fails_and_changes_nothing(tmp_path, operator, monkeypatch):
    monkeypatch.setattr(start_question, "SECONDS_TO_ANSWER", 1)
    operator.answer = ""
    with site(tmp_path) as lab:
        run = lab.run(extra=ASK)
    assert run.status
    assert "no answer" in str(run.record["problems"])
    assert not [call for call in run.calls if call["changes"]]


def test_a_run_asks_before_its_wait_and_not_again(tmp_path, operator):
    with site(tmp_path) as lab:
        assert not starts(lab, **ASK, **TOMORROW)
        operator.answer = "YES\n"
        assert starts(lab, **ASK, **TOMORROW)
    first, _second = operator.questions
    for text in ("(KB5128895)", "Servers: ex2", "45 min: no mail", "asks nothing then"):
        assert text in first
    # The lab's backup is too old by tomorrow.
    assert "backup_system_state (ex2)" in first.partition("still have to pass")[2]


def test_the_provisional_plan_is_not_recorded(tmp_path, operator):
    with site(tmp_path) as lab:
        run = lab.run(extra={**ASK, **TOMORROW})
    assert run.outcome == "refused"
    assert operator.questions
    assert run.record["digest"] is None
    assert len(run.record["problems"]) == 1


def test_a_failed_check_is_in_the_question_and_does_not_refuse_the_wait(tmp_path, operator):
    operator.answer = "yes\n"
    with site(tmp_path, {**SINGLE, "hosts": {"ex2": {**SERVER, "pending_restart": True}}}) as lab:
        assert lab.run(extra={**ASK, **TOMORROW}, between=partial(cancel_the_wait, lab)).killed
    (question,) = operator.questions
    assert "no mail" in question
    assert "pending_restart (ex2): a restart is pending" in question.partition("still have to pass")[2]


def test_a_plan_that_cannot_be_made_yet_does_not_refuse_the_wait(tmp_path, operator):
    operator.answer = "yes\n"
    with site(tmp_path, PAIR) as lab:
        settings = {**ASK, **TOMORROW, "mailops_exchange_copies_left": 2}
        assert lab.run(extra=settings, between=partial(cancel_the_wait, lab)).killed
    (question,) = operator.questions
    assert "(KB5128895)" in question
    assert "User impact: not known yet. No plan can be made" in question


def test_the_provisional_plan_knows_a_front_end_that_the_limit_leaves_out(tmp_path, operator):
    hosts = {"fe1": {"role": "front_end", "service_pack": 2, "hotfixes": ["KB912442"]}, "mbx1": {"service_pack": 2}}
    with site(tmp_path, {"update": "exchange2003-kb912442", "hosts": hosts}) as lab:
        lab.run(limit=["mbx1"], extra={**ASK, **TOMORROW})
    assert "KB912442" in operator.questions[0]
    assert "User impact (clock time" in operator.questions[0]


def test_a_run_asks_before_its_wait_although_nothing_is_missing_yet(tmp_path, operator):
    with site(tmp_path, {**SINGLE, "hosts": {"ex2": {**SERVER, "build": "15.2.2562.56"}}}) as lab:
        assert lab.run(extra={**ASK, **TOMORROW}).outcome == "refused"
    assert "Nothing is missing now" in operator.questions[0]
    assert "Preflight checks: passed" in operator.questions[0]


def test_the_run_after_a_pilot_and_a_reinstallation_ask(tmp_path, operator):
    with site(tmp_path, PAIR) as lab:
        assert lab.run(limit=["ex1"]).status == 0
        assert not operator.questions
        assert not starts(lab, **ASK)
        assert lab.run("reinstall", limit=["ex1"], extra=ASK).status
    assert "Servers: ex2" in operator.questions[0]
    assert "Servers: ex1" in operator.questions[1]


def test_a_rerun_returns_its_server_before_it_asks_whether_to_wait(tmp_path, operator):
    with site(tmp_path, PAIR) as lab:
        interrupt(lab)
        rerun = lab.run(extra={**ASK, **TOMORROW}, between=partial(cancel_the_wait, lab))
        assert not lab.world.referee.report()["violations"]
    assert "Servers: ex1" in operator.questions[0]
    assert len(operator.questions) == 1
    assert not rerun.killed
    assert rerun.outcome == "stopped"


@pytest.mark.parametrize("is_approved", [True, False])
def test_a_run_that_waits_without_a_question_says_whether_its_digest_fits(tmp_path, capsys, is_approved):
    hook = {"mailops_exchange_hooks": {"before_turn": str(write(tmp_path, "hook.yml", [{"debug": {"msg": "a"}}]))}}
    with site(tmp_path) as lab:
        digest = lab.run("plan", extra=hook).plan["digest"]
        if not is_approved:
            write(tmp_path, "hook.yml", [{"debug": {"msg": "b"}}])
        settings = {**hook, **TOMORROW, "approved_plan": digest}
        assert lab.run(extra=settings, between=partial(cancel_the_wait, lab)).killed
        verdict = " ".join(capsys.readouterr().out.split()).partition("About to install")[2]
    assert "45 min: no mail" in verdict
    assert "backup_system_state (ex2)" in verdict
    assert ("Approved digest: fits" in verdict) is is_approved
    assert ("custom tasks" in verdict.partition("WARNING: Unless the approved digest fits")[2]) is not is_approved


def test_nobody_is_asked_by_a_check_an_approved_run_a_job_the_timer_or_an_import(tmp_path, operator, monkeypatch):
    with site(tmp_path) as lab:
        checked = lab.run(check=True, extra=ALWAYS)
        assert starts(lab, **ALWAYS, approved_plan=checked.plan["digest"])
        assert starts(lab, write(tmp_path, "site.yml", [{"import_playbook": "mailops.exchange.apply"}] * 2), **ALWAYS)
        with monkeypatch.context() as timer:
            timer.setenv("TRIGGER_UNIT", "exchange.timer")
            assert starts(lab, **ALWAYS)
        assert starts(lab, **ALWAYS, awx_job_id=7)
    assert not operator.questions


def test_an_empty_plan_asks_nothing(tmp_path, operator):
    with site(tmp_path, {**SINGLE, "hosts": {"ex2": {**SERVER, "build": "15.2.2562.56"}}}) as lab:
        assert lab.run(extra=ASK).status == 0
    assert not operator.questions
