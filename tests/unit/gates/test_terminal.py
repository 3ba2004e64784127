# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates as lines on a terminal."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.terminal import brief, parts, table
from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import SP2, estate, judged


def test_the_full_table_has_failures_first_and_one_line_for_each_passed_check() -> None:
    given = estate()
    given["hosts"]["mbx1"]["facts"]["drift"] = 900.0
    result = judged(given, overrides=[{"gate": "setup_running", "reason": "never used"}])
    lines = table(result["gates"], result["verdict"])
    assert lines[0].split() == ["RESULT", "CHECK", "HOST", "OBSERVED"]
    assert lines[1].split()[:3] == ["failed", "clock", "mbx1"]
    assert "the host's clock is 900 seconds" in lines[1]
    last = [line for _host, part in parts(result["gates"], result["verdict"], passed_first=True) for line in part]
    assert sorted(last) == sorted(lines)
    assert last[1].startswith("passed")
    assert "do: Set the clock" in "".join(last[-5:])
    text = "\n".join(lines)
    assert "why: Logons fail" in text
    assert "do: Set the clock" in text
    assert text.count("disk_space") == 1
    assert "3 hosts         mbx1, n1, n2" in text
    assert "The preflight checks failed: 1 failed" in text
    assert text.endswith("mailops_exchange_overrides.")


def shown(given: dict[str, Any], *, listed: bool = True) -> list[str]:
    result = judged(given)
    return [line for unused, lines in brief(result["gates"], result["verdict"], listed=listed) for line in lines]


def test_passed_checks_are_counted_and_not_listed() -> None:
    given = estate() | {"own_packages": {SP2["package"]["path"].casefold(): {"size": 1000, "sha256": None}}}
    passed = sum(line.startswith("passed ") for line in table(judged(given)["gates"], "passed"))
    (verdict,) = shown(given)
    assert verdict.startswith("The preflight checks passed")
    assert f" {passed} passed" in verdict
    assert "-v" in verdict
    given["hosts"]["mbx1"]["facts"]["drift"] = 900.0
    lines = shown(given)
    assert lines[0].split()[:3] == ["failed", "clock", "mbx1"]
    assert "do: Set the clock" in " ".join(lines)
    assert len(lines) < 10
    assert "disk_space" not in " ".join(lines)
    assert shown(given, listed=False)[0].startswith("The preflight checks failed: 1 failed")


def test_a_run_with_a_record_points_to_its_page() -> None:
    result = judged(estate())
    _host, lines = brief(result["gates"], result["verdict"], has_page=True)[-1]
    assert " ".join(lines).endswith("The page of the change record lists all checks.")


def test_one_cause_on_several_hosts_is_one_row() -> None:
    given = estate()
    for name in ("n1", "n2"):
        given["hosts"][name]["facts"]["drift"] = 900.0
    result = judged(given)
    text = " ".join("\n".join(table(result["gates"], result["verdict"], 200)).split())
    assert text.count("do: Set the clock") == 1
    assert "The preflight checks failed: 1 failed" in text
    assert "failed clock n1,n2 the host's clock is 900 seconds" in text


def test_a_long_text_has_the_whole_width() -> None:
    row = {"id": "clock", "host": "n1", "result": "failed", "why": "", "remedy": "Set it.", "overridden": None}
    short = table([{**row, "observed": "it is slow"}], "failed", 80)
    assert short[1].endswith("n1              it is slow")
    assert short[2].split() == ["do:", "Set", "it."]
    long = table([{**row, "observed": "it is slow " * 20}], "failed", 80)
    assert long[1].split() == ["failed", "clock", "n1"]
    assert len(long[2]) > 65
    assert long[2].startswith("    it is slow")
    assert "    do: Set it." in long
    assert "it is slow" in table([{**row, "observed": "it is slow " * 10}], "failed", 110)[1]


def test_an_override_shows_its_reason() -> None:
    given = estate()
    given["hosts"]["mbx1"]["facts"]["drift"] = 900.0
    result = judged(given, overrides=[{"gate": "clock", "reason": "It is set at eight."}])
    text = "\n".join(table(result["gates"], result["verdict"], 120))
    assert "overridden  clock" in text
    assert "overridden: It is set at eight." in text
    assert "The preflight checks passed: 1 overridden" in text
    assert "do: Set the clock" not in text


rows = st.lists(
    st.fixed_dictionaries(
        {
            "id": st.sampled_from(["clock", "backup_databases", "x" * 40]),
            "host": st.text(max_size=40, alphabet="abc -ü."),
            "result": st.sampled_from(["passed", "failed", "warning", "information"]),
            "observed": st.text(max_size=300),
            "why": st.text(max_size=50),
            "remedy": st.text(max_size=50),
            "overridden": st.none(),
        }
    ),
    max_size=8,
)


@given(rows, st.integers(0, 200))
def test_no_line_is_longer_than_the_terminal(found: list[dict[str, Any]], width: int) -> None:
    lines = table(found, "failed", width)
    assert all(len(line) <= max(width, 80) for line in lines)
    for row in found:
        if row["result"] != "passed":
            assert any(line.startswith(row["result"]) for line in lines)


@pytest.mark.parametrize("width", [80, 110, 120])
def test_an_empty_estate(width: int) -> None:
    assert table([], "passed", width)[-1].startswith("The preflight checks passed")


def test_the_last_lines_take_over_a_failure_but_no_override() -> None:
    given = estate()
    for name in ("n1", "n2"):
        given["hosts"][name]["facts"]["drift"] = 900.0
    failed, overridden = (row for row in judged(given)["gates"] if row["result"] == "failed")
    overridden["overridden"] = "The clock is set tonight."
    parts = brief([failed, overridden], "failed", failures_follow=True)
    assert [host for host, _lines in parts] == ["n2", ""]
    assert "The last lines say what has failed." in " ".join(parts[-1][1])
