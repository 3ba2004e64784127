# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expressions in roles: they only read values. Calculations are in Python, where they have tests."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]

MOST = 3
"""Limit for filters in an expression, without ``default``. See docs/development/where-things-go.md."""


def long_ones(text: str) -> list[str]:
    """Return the expressions that are too long."""
    found = re.findall(r"\{\{(.*?)\}\}", text, re.DOTALL)
    return [" ".join(each.split()) for each in found if len(re.findall(r"\|(?! default\()", each)) > MOST]


def test_no_expression_of_a_role_is_a_program() -> None:
    files = [path for folder in ("roles", "playbooks") for path in (ROOT / folder).rglob("*.yml")]
    assert files
    told = {str(path.relative_to(ROOT)): long_ones(path.read_text(encoding="utf-8")) for path in files}
    assert {path: found for path, found in told.items() if found} == {}


def test_a_long_expression_is_seen() -> None:
    assert long_ones("a: >-\n  {{ a" + " | list" * 2 + "\n " + " | list" * 2 + " }}\nb: '{{ b | list }}'") != []
