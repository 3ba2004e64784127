# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Statements on the command line, which count like those of the inventory."""

import re
from datetime import UTC, datetime, timedelta, timezone
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.filter.__internal import settings
from ansible_collections.mailops.exchange.plugins.filter.__internal.settings import with_stated
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.signed_statements import (
    latest_moment,
    read_overrides,
    read_statements,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import statement_text

NOW = datetime(2026, 12, 22, 21, 5, 40, tzinfo=timezone(timedelta(hours=1)))


def test_a_person_states_several_gates() -> None:
    found = read_statements(statement_text.read("A. Rossi: release_notes, backup_system_state", NOW))
    assert [(each.who, each.gate) for each in found] == [
        ("A. Rossi", "release_notes"),
        ("A. Rossi", "backup_system_state"),
    ]
    assert latest_moment(found[0].when) == (NOW.replace(second=0).timestamp(), True)


def test_a_statement_does_not_become_younger_while_the_run_waits() -> None:
    given = datetime(2026, 12, 20, 15, tzinfo=UTC).timestamp()
    (found,) = read_statements(with_stated([], "A. Rossi: release_notes", str(given + 0.5)))
    assert latest_moment(found.when)[0] == given


def test_blank_text_confirms_nothing() -> None:
    assert statement_text.read("  ", NOW) == []


@pytest.mark.parametrize("text", ["release_notes", ": release_notes", "A. Rossi:", "A. Rossi: ,"])
def test_a_confirmation_needs_a_name_and_a_check(text: str) -> None:
    with pytest.raises(ValueError, match="does not say who confirms what; NAME: GATE GATE is expected"):
        statement_text.read(text, NOW)


def test_the_answer_for_a_survey_can_be_copied() -> None:
    text = statement_text.how_to_answer_survey(["release_notes", "edition"]).splitlines()[-1]
    assert text == "  YOUR NAME: release_notes edition"
    assert len(statement_text.read(text, NOW)) == 2


@pytest.mark.parametrize(
    "who", ["YOUR NAME", "your  name", "<Your_Name>", "YOUR NAME here", "YOUR\nNAME", "NAME", "..."]
)
def test_a_placeholder_is_no_name(who: str) -> None:
    with pytest.raises(Refused, match="is a placeholder") as caught:
        read_statements(with_stated([], f"{who}: backup_databases"))
    assert caught.value.remedy == "Replace it with your own name."


def test_a_placeholder_is_refused_in_the_inventory_too() -> None:
    signed = {"gate": "release_notes", "who": "Your Namesake", "when": "2026-11-20", "what": "Read them."}
    assert read_statements([signed])
    for key in ("who", "what"):
        with pytest.raises(Refused, match=r"statements\[0\]: 'YOUR NAME' is a placeholder"):
            read_statements([{**signed, key: "YOUR NAME"}])
    with pytest.raises(Refused, match=r"overrides\[0\]: 'YOUR NAME: ...' is a placeholder"):
        read_overrides([{"gate": "backup_databases", "reason": "YOUR NAME: ..."}])


def test_every_confirmation_that_is_offered_for_copying_has_the_placeholder() -> None:
    root = Path(__file__).resolve().parents[3]
    files = [
        root / "README.md",
        *root.glob("docs/**/*.md"),
        *root.glob("plugins/**/*.py"),
        *root.glob("roles/**/*.yml"),
    ]
    offered = r"(?:stated='|text to enter, such as\s+)([^:'{\n]+):"
    names = {name for file in files for name in re.findall(offered, file.read_text(encoding="utf-8"))}
    assert names == {statement_text.PLACEHOLDER}


def test_a_confirmation_and_a_reason_are_one_line() -> None:
    text = "A. Rossi\r\n\nTO BE APPROVED\x1b\x85\u2028\u202e now"
    (stated,) = read_statements(with_stated([], f"{text}: release_notes"))
    (signed,) = read_statements([{"gate": "release_notes", "who": "A. Rossi", "when": text, "what": text}])
    (override,) = read_overrides([{"gate": "release_notes", "reason": text}])
    assert {stated.who, signed.when, signed.what, override.reason} == {"A. Rossi TO BE APPROVED now"}


@pytest.mark.parametrize(
    ("extra", "timer", "stored"),
    [
        ({"stated": "x"}, "", None),
        ({"stated": "x", "awx_job_id": 1, "awx_user_name": "anna"}, "", None),
        ({}, "", "the inventory"),
        ({"stated": "x", "awx_job_id": 1, "awx_schedule_name": "Nightly"}, "", "the schedule Nightly"),
        ({"stated": "x", "tower_job_id": 1, "tower_parent_job_schedule_name": "Monthly"}, "", "the schedule Monthly"),
        ({"stated": "x", "awx_job_id": 1, "workflow_run": {"schedule": "Monthly"}}, "", "the schedule Monthly"),
        ({"stated": "x"}, "exchange.timer", "the schedule exchange.timer"),
    ],
)
def test_a_stored_confirmation_is_not_recorded_as_just_given(
    monkeypatch: pytest.MonkeyPatch, extra: dict[str, object], timer: str, stored: str | None
) -> None:
    monkeypatch.setattr(settings, "load_extra_vars", lambda loader: extra)
    monkeypatch.setenv("TRIGGER_UNIT", timer)
    written = {"gate": "release_notes", "who": "B. Weber", "when": "2026-11-20", "what": "Read them."}
    of_inventory, stated = read_statements(with_stated([written], "A. Rossi: release_notes"))
    assert of_inventory.describe().endswith("2026-11-20: Read them. (standing confirmation in the inventory)")
    entry = stated.record_entry()
    assert entry.get("stored") == stored
    assert bool(entry["when"]) == (stored is None)
    assert ("at launch" in stated.describe()) is (stored is None)
