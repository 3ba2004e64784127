# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each alarm and each heading of a run's last lines has a row on a troubleshooting page.

An alarm is a phrase in capitals. A heading is up to three words that begin a line and precede a colon.
"""

import ast
import re

import pytest

from ansible_collections.mailops.exchange.tests.support.data.sources import python_files, python_texts, read

CODE = "plugins/plugin_utils/"
PAGES = ("docs/when-it-stops.md", "docs/exchange-2003/when-it-stops.md")
SOURCES = ("reports", "readiness", "actions/recording")
"""The code that composes the last lines. A new file in one of these folders counts."""
OTHER_REPORTS = ("reports/plan", "reports/patches", "reports/rollback.py", "readiness/confirmation_questions.py")
ALARM = re.compile(r"(?<![\w$%-])(?:[A-Z]{2,}(?: [A-Z]{2,})+|[A-Z]{6,})(?![\w-])")
"""A single shorter word is an abbreviation, such as DAG or HTTPS."""
HEADING = re.compile(r"^(?:  )?([A-Z][a-z-]+(?: [a-z]+){0,2})(?: \{\}|, [a-z ]+)?:(?: |$)")
PLACEHOLDERS = {"SERVER"}
"""Words in capitals that the operator replaces in an advised command."""


def source_files() -> list[str]:
    """Return the files of the code that composes the last lines."""
    names = (path.removeprefix(CODE) for path in python_files(CODE))
    return [CODE + name for name in names if name.startswith(SOURCES) and not name.startswith(OTHER_REPORTS)]


def alarms_and_headings(source: str) -> set[str]:
    """Return those in the texts of a program."""
    texts = list(python_texts(ast.parse(source)))
    return {phrase for text in texts for pattern in (ALARM, HEADING) for phrase in pattern.findall(text)} - PLACEHOLDERS


def explained(page: str) -> set[str]:
    """Return the phrases in backticks in the first column of a page's tables."""
    first_cells = re.findall(r"^\| ([^|]+) \|", page, re.MULTILINE)
    return {phrase for cell in first_cells for phrase in re.findall(r"`([^`]+)`", cell)}


def printed() -> set[str]:
    """Return the alarms and headings that the last lines can have."""
    return {phrase for path in source_files() for phrase in alarms_and_headings(read(path))}


def rows() -> set[str]:
    """Return the phrases that have a row on either page."""
    return {phrase for page in PAGES for phrase in explained(read(page))}


def test_each_alarm_and_heading_has_a_row() -> None:
    assert sorted(printed() - rows()) == [], f"add a row with each, in backticks, to {' or '.join(PAGES)}"


def test_each_alarm_with_a_row_is_still_printed() -> None:
    assert sorted(set(filter(ALARM.fullmatch, rows())) - printed()) == []


@pytest.mark.parametrize("page", PAGES)
def test_each_page_says_how_to_end_a_prompt(page: str) -> None:
    assert "`FAILED.txt`" in read(page)


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ('line = f"QUEUE IS FULL: {names}."', {"QUEUE IS FULL"}),
        ('line = f"{name}: DEGRADED since {start}"', {"DEGRADED"}),
        ('lines = ["  Open questions:", *questions]', {"Open questions"}),
        ('line = f"Load at {time}: {load}"', {"Load at"}),
        ('line = "The DAG has no HTTPS, says MAILOPS_EXCHANGE_RECORD_DIR"', set()),
        ('"""Return who is OUT OF SERVICE."""', set()),
    ],
)
def test_a_new_alarm_or_heading_is_found(source: str, expected: set[str]) -> None:
    assert alarms_and_headings(source) == expected


def test_only_the_first_column_makes_a_row() -> None:
    page = "`IN PROSE`\n\n| `NO MAIL`, or `UNKNOWN` | See `ANOTHER ALARM` |\n"
    assert explained(page) == {"NO MAIL", "UNKNOWN"}
