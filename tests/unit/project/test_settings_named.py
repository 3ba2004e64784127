# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of settings in messages: they exist and are complete, because an administrator types them as shown."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.utils.settings_table import ROOT, options

PLUGINS = ROOT / "plugins"
SETTINGS = frozenset(options())
PREFIX = "mailops_exchange_"
#: Documentation has tests of its own for this.
DOCUMENTATION = {"modules", "doc_fragments"}
#: Messages from these folders are for the operator of a run, never for the author of a task with module options.
TO_OPERATORS = ("dag", "gates", "exchange", "rolling/dags")
GAP = "\0"
"""Placeholder for a part that is only known when the message is made."""


def files(folder: Path, *endings: str) -> list[Path]:
    found = (path for path in folder.rglob("*") if path.suffix in endings)
    return sorted(path for path in found if not DOCUMENTATION & set(path.relative_to(PLUGINS).parts))


def texts(path: Path) -> Iterator[str]:
    """Yield the texts in a file: for a program those without comments and docstrings, for data the whole text."""
    written = path.read_text(encoding="utf-8")
    if path.suffix == ".yml":
        yield written
        return
    nodes = list(ast.walk(ast.parse(written)))
    seen = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        if isinstance(node, ast.JoinedStr):
            seen |= {id(part) for part in node.values}
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else GAP for part in node.values)
    for node in nodes:
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and id(node) not in seen:
            yield node.value


def unknown(text: str) -> list[str]:
    """Return the unknown settings in a text. If the end of a name is a placeholder, a setting must begin like it."""
    found = re.findall(rf"{PREFIX}\w+{GAP}?", text)
    return [name for name in found if name not in SETTINGS and not _begins(name)]


def _begins(name: str) -> bool:
    return name[-1] in f"_{GAP}" and any(each.startswith(name.rstrip(GAP)) for each in SETTINGS)


def shortened(text: str) -> list[str]:
    """Return the settings in a sentence that lack their prefix."""
    words = re.findall(r"(?<![\w.])[a-z]+(?:_[a-z]+)+", text) if " " in text else []
    return [word for word in words if f"{PREFIX}{word}" in SETTINGS]


def test_the_tests_see_what_is_wrong() -> None:
    assert unknown("or set mailops_exchange_dead_servers") == ["mailops_exchange_dead_servers"]
    assert unknown(f"see mailops_exchange_rotation_{GAP}") == unknown("mailops_exchange_dead_members: [EX1]") == []
    assert shortened("or set copies_left to 1") == ["copies_left"]
    assert shortened("or set mailops_exchange_copies_left to 1") == []


def test_every_setting_that_is_named_is_there() -> None:
    found = {
        (path.name, name) for path in files(PLUGINS, ".py", ".yml") for text in texts(path) for name in unknown(text)
    }
    assert found == set()


@pytest.mark.parametrize("room", TO_OPERATORS)
def test_it_is_named_in_full(room: str) -> None:
    there = files(PLUGINS / "plugin_utils" / room, ".py")
    assert there
    assert {(path.name, name) for path in there for text in texts(path) for name in shortened(text)} == set()
