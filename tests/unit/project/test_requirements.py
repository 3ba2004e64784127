# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The map of KB 328839: every id is there once, and every path and test exists."""

import ast
import re
from functools import cache
from pathlib import Path
from typing import NamedTuple

import pytest

ROOT = Path(__file__).resolve().parents[3]
STATES = ("done", "by hand, asked for and checked")
REQUIREMENTS = {"G": 12, "A": 17, "B": 7, "C": 4}


class Row(NamedTuple):
    id: str
    asks: str
    code: str
    test: str
    state: str


def paths(cell: str) -> list[str]:
    """Return the texts in backquotes."""
    return re.findall(r"`([^`]+)`", cell)


def read_rows(page: str) -> list[Row]:
    rows = []
    for line in (ROOT / page).read_text(encoding="utf-8").splitlines():
        if re.match(r"\| *[A-Z]+[0-9]+ *\|", line):
            cells = [cell.strip() for cell in line.strip().strip("|").split("|")]
            assert len(cells) == len(Row._fields), line
            rows.append(Row(*cells))
    return rows


ROWS = read_rows("docs/development/kb328839.md")


@cache
def functions(path: str) -> frozenset[str]:
    tree = ast.parse((ROOT / path).read_text(encoding="utf-8"))
    return frozenset(node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef))


def test_every_requirement_is_listed_once() -> None:
    ids = [f"{part}{number}" for part, most in REQUIREMENTS.items() for number in range(1, most + 1)]
    assert sorted(row.id for row in ROWS) == sorted(ids)


@pytest.mark.parametrize("row", ROWS, ids=lambda row: row.id)
def test_a_row_is_complete_and_names_what_there_is(row: Row) -> None:
    assert row.asks
    assert row.state in STATES
    assert [path for path in paths(row.code) if not (ROOT / path).exists()] == []
    for test in paths(row.test):
        path, found, function = test.partition("::")
        assert found, test
        assert (ROOT / path).is_file(), test
        assert path.startswith("tests/"), test
        assert function.startswith("test_"), test
        assert function in functions(path), test
    assert paths(row.code)
    assert paths(row.test)
