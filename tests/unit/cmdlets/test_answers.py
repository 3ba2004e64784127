# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fields that cmdlets do not return: missing, null or of another type, they never become a value."""

from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets.result_fields import (
    Answer,
    NotKnown,
    fields,
    parse_results,
)
from ansible_collections.mailops.exchange.tests.support.faults.odd_fields import check, good

EVERY = [(cmdlet, name) for cmdlet, table in fields().items() for name in table]


@pytest.mark.parametrize(("cmdlet", "name"), EVERY, ids=[" ".join(each) for each in EVERY])
def test_each_field_by_its_kind(cmdlet: str, name: str) -> None:
    def read(found: Mapping[str, Any]) -> Answer | None:
        # An object without its name is ignored if there is a valid one.
        known, passed_over = parse_results(cmdlet, "ex2", [good(fields()[cmdlet]), found])
        return None if passed_over else known[1]

    check(fields()[cmdlet], name, read, f"({cmdlet} on ex2)")


def test_an_answer_without_any_known_object_is_no_empty_one() -> None:
    assert parse_results("Get-Queue", "ex2", []) == ([], 0)
    with pytest.raises(NotKnown, match="Get-Queue on ex2 returned an unexpected format"):
        parse_results("Get-Queue", "ex2", [{"value": "Welcome"}, None])


def test_a_number_may_come_as_text() -> None:
    (found,) = parse_results("Get-Queue", "ex2", [good(fields()["Get-Queue"]) | {"MessageCount": " 12"}])[0]
    assert found["MessageCount"] == 12
    assert "MessageCount" in found
    assert "Velocity" not in found
    assert len(found) == len(fields()["Get-Queue"])
