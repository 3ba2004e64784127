# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fields that WMI does not return: missing, null or of another type, they never become a value."""

from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.typed_fields import NotKnown, readable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.wmi_fields import (
    Row,
    event_of,
    fields,
    rows,
    services_of,
)
from ansible_collections.mailops.exchange.tests.support.faults.odd_fields import check, good

EVERY = [(class_, name) for class_, table in fields().items() for name in table]


@pytest.mark.parametrize(("class_", "name"), EVERY, ids=[" ".join(each) for each in EVERY])
def test_each_field_by_its_kind(class_: str, name: str) -> None:
    def read(found: Mapping[str, Any]) -> Row | None:
        # An instance without its key field is ignored if there is a valid one.
        known = rows(class_, "ex2", [good(fields()[class_]), found])
        return known[1] if len(known) == 2 else None

    check(fields()[class_], name, read, class_, "WMI of ex2")


def test_an_answer_without_any_known_instance_is_no_empty_one() -> None:
    assert rows("Win32_Service", "ex2", []) == []
    with pytest.raises(NotKnown, match="no Win32_Service has a Name"):
        rows("Win32_Service", "ex2", [{"State": "Running"}, {}])


def test_a_service_in_an_unknown_state_is_there() -> None:
    told = [{"Name": "A", "State": "Running"}, {"Name": "B", "State": "Resting"}, {"Name": "C", "State": None}]
    found, odd = services_of(rows("Win32_Service", "ex2", told))
    assert list(found) == ["A"]
    assert odd == ["B", "C"]


def test_events_without_a_number_are_passed_over_beside_others() -> None:
    well, odd = good(fields()["Win32_NTLogEvent"]), {"EventCode": "7", "TimeGenerated": "soon"}
    assert len(readable(rows("Win32_NTLogEvent", "ex2", [well, odd]), event_of)) == 1
    with pytest.raises(NotKnown, match="TimeGenerated of 7 is 'soon'"):
        readable(rows("Win32_NTLogEvent", "ex2", [odd]), event_of)
