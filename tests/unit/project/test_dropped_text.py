# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No part of a message is lost in the source."""

import ast
import re

import pytest

from ansible_collections.mailops.exchange.tests.support.data.sources import python_files, read


@pytest.mark.parametrize("folder", ["plugins", "lab"])
def test_no_sentence_breaks_off(folder: str) -> None:
    """A text on a line of its own, outside the parentheses of the one before, is dropped. Ruff allows it."""
    found = [
        f"{path}:{node.lineno}"
        for path in python_files(folder)
        for lines in [read(path).splitlines()]
        for node in ast.walk(ast.parse(read(path)))
        if isinstance(node, ast.Expr) and re.match(r'\s*[rf]*"(?!"")', lines[node.lineno - 1])
        if isinstance(node.value, ast.Constant | ast.JoinedStr)
    ]
    assert found == []
