# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each test belongs to one of the four commands, and `make explore` says what it has tried."""

import os
import re
import shutil
import subprocess
import sys
from pathlib import Path
from random import Random

import pytest

from ansible_collections.mailops.exchange.tests.utils.explore import Case, describe_coverage, shuffle, try_cases

ROOT = Path(__file__).resolve().parents[3]
TESTS = """
import pytest
from hypothesis import given, settings, strategies

@settings(max_examples=12)
@given(strategies.integers())
def test_property(number):
    print("<p>")

@pytest.mark.explore(ci=["a"], release=["b"], rows=lambda: "abcd")
def test_table(row):
    print(f"<{row}>")

@pytest.fixture(scope="session")
def only_loopback():
    "That of conftest.py needs the lab, which this folder lacks."
"""


def plain_pytest(folder: Path, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run pytest without the Makefile's search paths."""
    environment = {"PATH": os.defpath, "PYTHONPYCACHEPREFIX": os.environ["PYTHONPYCACHEPREFIX"]}
    command = [str(Path(sys.executable).with_name("pytest")), "-q", "-p", "no:cacheprovider", *arguments]
    return subprocess.run(
        command, cwd=folder, env=environment, capture_output=True, text=True, timeout=300, check=False
    )


def run_tests(folder: Path, text: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    """Run a file of unit tests beside the project's conftest.py."""
    shutil.copytree(ROOT / "tests/utils", folder / "tests/utils")
    shutil.copy(ROOT / "tests/conftest.py", folder / "tests")
    (folder / "tests/unit").mkdir()
    (folder / "tests/unit/test_it.py").write_text(text, encoding="utf-8")
    return plain_pytest(folder, "--disable-plugin-autoload", "-s", *arguments)


def test_a_row_with_a_long_name_is_listed_and_run_by_that_name(tmp_path: Path) -> None:
    name = "x" * 200
    text = TESTS.replace('"abcd"', repr([name]))
    listed = run_tests(tmp_path, text, "--collect-only", "--command=explore").stdout
    (test,) = [line for line in listed.splitlines() if "::test_table" in line]
    assert f"<{name}>" in plain_pytest(tmp_path, "--disable-plugin-autoload", "-s", test).stdout


def test_plain_pytest_finds_the_collection() -> None:
    assert plain_pytest(ROOT, "--collect-only", __file__).returncode == 0


@pytest.mark.parametrize(
    ("argument", "ran"),
    [
        ("--command=test", "p" * 10),
        ("--command=ci", "a" + "p" * 12),
        ("--command=release", "b"),
        ("--command=explore", "cd"),
        ("tests/unit/test_it.py::test_table", "ab"),
        ("tests/unit/test_it.py::test_table[d]", "d"),
    ],
)
def test_a_command_runs_its_own_tests(tmp_path: Path, argument: str, ran: str) -> None:
    done = run_tests(tmp_path, TESTS, argument)
    assert done.returncode == 0, done.stdout + done.stderr
    assert sorted(re.findall(r"<(\w)>", done.stdout)) == list(ran), done.stdout + done.stderr


@pytest.mark.parametrize(
    ("rows", "error"), [("", "Only explore"), ("release=['a', 'x']", "no rows ['x']"), ("relase=['a']", "takes rows")]
)
def test_no_table_drops_out_of_the_release_check(tmp_path: Path, rows: str, error: str) -> None:
    text = (
        f"from pytest import mark\n@mark.explore({rows})\n@mark.parametrize('row', ['a', 'b'])\ndef test_it(row): ..."
    )
    done = run_tests(tmp_path, text)
    assert done.returncode == 2, done.stdout
    assert error in done.stdout, done.stdout


def test_the_seed_gives_the_order_and_a_large_table_does_not_crowd_out_a_small_one() -> None:
    cases = [Case(table, (str(row),)) for table, size in (("large", 10000), ("small", 100)) for row in range(size)]
    order = shuffle(cases, Random(1))
    assert order == shuffle(cases[::-1], Random(1)) != shuffle(cases, Random(2))
    assert 25 < [case.table for case in order[:500]].count("small") < 75


def test_explore_reports_a_failure_and_begins_no_case_that_is_too_long(tmp_path: Path) -> None:
    cases = [Case("short", ("false",)), Case("long", ("true",), minutes=61), Case("short", ("true",))]
    results = try_cases(cases, 60, tmp_path)
    assert results == {cases[0]: False, cases[2]: True}
    assert [log.name for log in tmp_path.iterdir()] == ["0.log"]
    *_tables, summary = describe_coverage(cases, results, 7)
    assert summary.startswith("SEED=7 has tried 2 of 3 cases, in 1 of 2 tables. 1 of them failed.")
