# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each variable of exchange_roll that crosses a file is declared. A misspelt one would silently take its default."""

import re
from collections.abc import Mapping
from fnmatch import fnmatch
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.unit.project.role_variables import (
    NAME,
    ROLE,
    ROOT,
    Uses,
    declarations,
    declared,
    head_of,
    load,
    short_name,
    uses_by_file,
    uses_in,
)

SETTINGS = set(load(ROOT / ROLE / "defaults/main.yml"))
PUBLIC = set(NAME.findall((ROOT / "docs/public.yml").read_text(encoding="utf-8")))
UNREAD = {"exchange_roll_ignored"}
"""ansible-lint accepts ignore_errors only with register."""


def crossing(files: Mapping[str, Uses]) -> set[str]:
    """Return the variables that a file reads without setting them, or sets without reading them."""
    names: set[str] = set()
    for uses in files.values():
        names |= uses.read_from_outside | (uses.facts | uses.given) - uses.read
    return names - SETTINGS - UNREAD


def test_exactly_the_variables_that_cross_a_file_are_declared() -> None:
    """Add a new one to roles/exchange_roll/variables.yml."""
    assert crossing(uses_by_file()) | PUBLIC == set(declared())


def test_no_variable_is_declared_twice() -> None:
    text = (ROOT / ROLE / "variables.yml").read_text(encoding="utf-8")
    assert re.findall(r"(?m)^  (\w+):", text) == list(declared())


def test_each_variable_is_read() -> None:
    assert set(declared()).difference(PUBLIC, *(uses.read for uses in uses_by_file().values())) == set()


def test_the_declaration_says_who_sets_each_variable() -> None:
    wrong = {}
    for name, row in declared().items():
        setters = {file for file, uses in uses_by_file().items() if name in uses.facts | uses.given}
        if name in declarations()["facts"]:
            setters -= {"run/reset", "vars/main"}
        matches = [{file for file in setters if fnmatch(file, pattern)} for pattern in row["set_by"]]
        if not all(matches) or setters.difference(*matches):
            wrong[name] = sorted(setters)
    assert wrong == {}


def test_only_facts_outlast_their_task() -> None:
    facts = {name for uses in uses_by_file().values() for name in uses.facts}
    assert facts & set(declared()) == set(declarations()["facts"])


def test_the_head_of_a_task_file_names_its_parameters() -> None:
    """Write "# Parameters: NAME, NAME." above its first task."""
    wrong = {}
    for path in ROOT.glob("roles/*/tasks/**/*.yml"):
        uses = uses_by_file()[short_name(path)]
        named = set(NAME.findall(head_of(path)))
        missing = uses.read_from_outside.intersection(declarations()["parameters"]) - named
        if names := missing | named.difference(declared(), SETTINGS, uses.read):
            wrong[short_name(path)] = names
    assert wrong == {}


READS = {"debug": {}, "when": "exchange_roll_x is defined"}
GIVES = {"vars": {"exchange_roll_x": True}}


@pytest.mark.parametrize(
    ("tasks", "crosses"),
    [
        pytest.param([READS], True, id="misspelt where it is read"),
        pytest.param([{"include_tasks": "a.yml", **GIVES}], True, id="misspelt where it is given"),
        pytest.param([{**READS, **GIVES}, READS], True, id="read beside its task"),
        pytest.param([{"block": [READS], **GIVES}], False, id="of a block"),
        pytest.param([{**READS, "loop_control": {"loop_var": "exchange_roll_x"}}], False, id="of a loop"),
        pytest.param([{"ping": {}, "register": "exchange_roll_x"}, READS], False, id="a result in its file"),
    ],
)
def test_which_variables_cross_a_file(tasks: list[Any], crosses: bool) -> None:
    assert crossing({"file": uses_in(tasks)}) == ({"exchange_roll_x"} if crosses else set())
