# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates in the change record and on its page, and safe output of texts from a host."""

import json
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.record import GATE_KEYS, Record
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.report import gate_rows, render
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import estate, judged

BEGIN = "2026-11-22T21:00:00.000Z"


def closed() -> dict[str, Any]:
    given = estate()
    given["hosts"]["mbx1"]["facts"]["drift"] = 900.0
    given["hosts"]["n1"]["facts"]["pending_restart"] = ["<b>somebody</b>"]
    return judged(given, overrides=[{"gate": "pending_restart", "reason": "Fax & printer."}])


def test_a_failed_preflight_check_marks_the_record_as_refused() -> None:
    result = closed()
    record = Record(BEGIN, check_mode=False)
    record.preflight_checked([{**result["gates"][0], "password": "secret"}, "no row"])
    record.preflight_checked(result["gates"])
    record.task_failed("mbx1", "The preflight checks failed.", "", result["problems"], refusal=True)
    record.run_finished(BEGIN)
    written = record.to_dict()
    assert written["outcome"] == "refused"
    assert written["gates"] == result["gates"]
    assert all(set(row) == set(GATE_KEYS) for row in written["gates"])
    (problem,) = written["problems"]
    assert problem["what"].startswith("clock: ")
    assert problem["remedy"]
    json.dumps(written)


def test_a_record_keeps_only_known_keys_of_a_gate() -> None:
    record = Record(BEGIN)
    record.preflight_checked([{"id": "clock", "secret": "x"}])
    assert "secret" not in record.to_dict()["gates"][0]
    record.preflight_checked("nothing")
    assert len(record.to_dict()["gates"]) == 1


def test_the_page_shows_what_needs_a_person_first() -> None:
    rows = gate_rows(closed()["gates"])
    assert [row["shown"] for row in rows[:2]] == ["overridden", "failed"]
    passed = [row["id"] for row in rows if row["shown"] == "passed"]
    assert len(passed) == len(set(passed))
    (notes,) = [row for row in rows if row["id"] == "release_notes"]
    assert notes["shown"] == "confirmed"

    record = Record(BEGIN)
    record.preflight_checked(closed()["gates"])
    page = render(record.to_dict())
    assert "<h2>Preflight checks</h2>" in page
    assert "Fax &amp; printer." in page
    assert "&lt;b&gt;somebody&lt;/b&gt;" in page
    assert "<b>somebody</b>" not in page
    assert "<h2>Preflight checks</h2>" not in render(Record(BEGIN).to_dict())


def test_the_record_names_the_updates_whose_release_notes_are_to_confirm() -> None:
    record = Record(BEGIN, check_mode=False)
    record.preflight_checked(judged(estate(), statements=[])["gates"])
    to_confirm = {row["id"]: row["to_confirm"] for row in record.to_dict()["gates"] if row["to_confirm"]}
    assert to_confirm == {"release_notes": ["exchange2003-sp2"]}
