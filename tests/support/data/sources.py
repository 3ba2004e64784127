# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and read the project's Python files."""

import ast
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]


def python_files(*folders: str) -> list[str]:
    return sorted(path.relative_to(ROOT).as_posix() for folder in folders for path in (ROOT / folder).rglob("*.py"))


@cache
def read(path: str) -> str:
    return (ROOT / path).read_text(encoding="utf-8")


def python_texts(node: ast.AST) -> Iterator[str]:
    """Yield the strings of a program without its docstrings, with ``{}`` for each value."""
    if isinstance(node, ast.JoinedStr):
        yield "".join(part.value if isinstance(part, ast.Constant) else "{}" for part in node.values)
    elif isinstance(node, ast.Constant) and isinstance(node.value, str):
        yield node.value
    if not (isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)):
        for child in ast.iter_child_nodes(node):
            yield from python_texts(child)


def make_targets() -> set[str]:
    """Return the targets of the Makefile and of the files that it includes."""
    text = "".join(map(read, ("Makefile", "scripts/environment.mk", "scripts/checks.mk")))
    return set(" ".join(re.findall(r"^([\w -]+):(?!=)", text, re.MULTILINE)).split())
