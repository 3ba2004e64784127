# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last lines after a failed preflight check: they name it, and confirm nothing in anybody's name."""

import shlex
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible import context
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import playbook_starts
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.model import gates
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.command_line import command_for
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import (
    Cause,
    Situation,
    checks_to_offer,
    next_step,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step_text import describe_for_awx
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.statement_text import (
    EXPIRING_CHECKS,
    VOUCHES_FOR,
)
from ansible_collections.mailops.exchange.tests.unit.reports.callback_events import Command
from ansible_collections.mailops.exchange.tests.unit.reports.gate_rows import gate

CONFIRMABLE = [check.id for check in gates().values() if check.statement]
APPLY = "mailops.exchange.apply"
LastLines = Callable[..., list[str]]


def failed(check: str, **more: Any) -> dict[str, Any]:
    updates = None if check in EXPIRING_CHECKS else ["KB1"]
    return gate("n1", "failed", id=check, observed="no proof", to_confirm=updates, **more)


@pytest.fixture
def last_lines(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> LastLines:
    def run(typed: str, rows: list[dict[str, Any]], *, refused: bool = False, **result: Any) -> list[str]:
        monkeypatch.setattr(sys, "argv", ["ansible-playbook", *shlex.split(typed)])
        monkeypatch.setattr(context, "CLIARGS", {"args": typed.split()[:1]})
        command = Command(tmp_path, next_command=True)
        command.play(playbook_starts.START, 7, own_play=APPLY not in typed)
        command.callback._record.check_mode = "--check" in typed
        command.task("n1", "preflight", gates=rows, **result)
        if refused:
            command.task("n1", "preflight", failed=True, refused=True, msg="A check has failed.")
        command.end(*(["n1"] if refused else []))
        return [line.strip() for line in "\n".join(command.said).splitlines()]

    return run


def test_each_check_that_can_be_confirmed_says_what_one_vouches_for() -> None:
    assert set(VOUCHES_FOR) == set(CONFIRMABLE)


@pytest.mark.ci
@pytest.mark.parametrize("check", CONFIRMABLE)
@pytest.mark.parametrize("option", ["", "--check"])
def test_only_the_missing_check_is_offered_and_only_once(last_lines: LastLines, check: str, option: str) -> None:
    other = CONFIRMABLE[CONFIRMABLE.index(check) - 1]
    typed = f"""{APPLY} -e "stated='Rossi: {other}'\""""
    lines = last_lines(f"{typed} {option}", [failed(check)], refused=not option, to_state=[check], stated=[other])
    variables = f"-e update=KB1 -e check={check}"
    if check == "release_notes":
        variables = "-e update=KB1"
    elif check in EXPIRING_CHECKS:
        variables = f"-e backup={check.removeprefix('backup_')}"
    commands = [line for line in lines if line.startswith("ansible-playbook")]
    assert commands == [f"ansible-playbook mailops.exchange.confirm {variables}", f"ansible-playbook {typed}"]


def test_the_offer_says_what_one_vouches_for(last_lines: LastLines) -> None:
    missing = ["release_notes", "organisation_right"]
    text = " ".join(last_lines(APPLY, list(map(failed, missing)), refused=True, to_state=missing))
    assert f"made sure that {VOUCHES_FOR['organisation_right']}," in text
    assert "confirm -e update=KB1 -e check=release_notes,organisation_right" in text


@pytest.mark.parametrize("check", CONFIRMABLE)
def test_awx_gets_one_answer_for_the_stated_and_the_missing_checks(check: str) -> None:
    other = CONFIRMABLE[CONFIRMABLE.index(check) - 1]
    situation = Situation("preflight", Cause.PROBLEM, in_awx=True, to_confirm=[check], stated=[other])
    advice = describe_for_awx(next_step(situation), situation, has_begun=False)
    assert f'answer "Completed prerequisites" with "YOUR NAME: {other} {check}".' in advice
    assert VOUCHES_FOR[check] in advice


def test_ready_advises_the_playbook_confirm_which_asks_for_the_name() -> None:
    situation = Situation("ready", Cause.PROBLEM, unconfirmed_in_window=["backup_databases"], stated=["edition"])
    step = next_step(situation)
    typed = ["ansible-playbook", "mailops.exchange.ready", "-e", "stated='Rossi: edition' who=Rossi"]
    assert command_for(step, typed) == "ansible-playbook mailops.exchange.confirm -e backup=databases"
    assert checks_to_offer(step, situation) == []


@pytest.mark.parametrize("playbook", ["apply", ""])
def test_no_confirmation_is_offered_after_a_finished_update(playbook: str) -> None:
    situation = Situation(playbook, Cause.SUCCESS, to_confirm=["backup_databases"])
    assert checks_to_offer(next_step(situation), situation) == []


@pytest.mark.parametrize("playbook", [APPLY, "site.yml"])
def test_check_mode_names_the_checks_that_would_refuse_the_real_run(last_lines: LastLines, playbook: str) -> None:
    missing = ["backup_databases", "release_notes"]
    lines = last_lines(f"{playbook} --check", list(map(failed, missing)), to_state=missing)
    heading = lines.index("THE REAL RUN WOULD NOT START until these preflight checks pass:")
    assert lines[heading + 1 : heading + 3] == ["- backup_databases (n1): no proof", "- release_notes (n1): no proof"]
    assert "ansible-playbook mailops.exchange.confirm -e update=KB1 -e backup=databases" in lines


def test_a_refused_check_names_them_all_however_many(last_lines: LastLines) -> None:
    lines = last_lines("site.yml --check", list(map(failed, CONFIRMABLE)), refused=True)
    assert any(line.endswith(f"pass: {', '.join(CONFIRMABLE)}.") for line in lines)


def test_a_warning_or_an_overridden_check_refuses_nothing(last_lines: LastLines) -> None:
    rows = [gate("n1"), gate("n1", "warning"), failed("clock", overridden="known")]
    text = " ".join(last_lines(f"{APPLY} --check", rows, stated=["release_notes"]))
    assert "This run was only a check, and installed nothing." in text
    assert "WOULD NOT START" not in text
    assert "confirm" not in text
