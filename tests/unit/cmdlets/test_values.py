# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's objects as plain data, which are the same at each serialisation level."""

import uuid
from datetime import UTC, datetime, timedelta, timezone
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from psrpcore.types import PSDict, PSList, PSNoteProperty, PSObject, PSQueue

from ansible_collections.mailops.exchange.lab.powershell import objects
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import psrp, values
from ansible_collections.mailops.exchange.tests.support.data.serialised_objects import PROPERTIES, fragment, sent


@settings(max_examples=60, deadline=None, derandomize=True)
@given(PROPERTIES)
def test_both_levels_become_the_same(properties: dict[str, Any]) -> None:
    thing = objects.Thing(("Some.Class",), "text", properties)
    found = sent(thing, full=True)
    assert found == sent(thing, full=False)
    assert set(found) == set(properties or {"value": None})
    for name, value in properties.items():
        if value is None or isinstance(value, bool | int | str):
            assert found[name] == value


def test_moments_are_in_utc() -> None:
    local = datetime(2026, 12, 18, 3, 0, tzinfo=timezone(timedelta(hours=1)))
    found = sent(objects.Thing(("X",), "x", {"Local": local, "Bare": datetime(2026, 12, 18, 2, 0)}), full=False)
    assert found == dict.fromkeys(("Local", "Bare"), datetime(2026, 12, 18, 2, 0, tzinfo=UTC))


@pytest.mark.parametrize("own", [datetime.min, datetime.max])
@pytest.mark.parametrize("hours", [-5, 1])
def test_a_moment_at_the_edge_of_the_calendar(own: datetime, hours: int) -> None:
    found = values.plain(own.replace(tzinfo=timezone(timedelta(hours=hours))))
    assert found.tzinfo == UTC
    assert found.year == own.year


def test_what_contains_itself_ends_there() -> None:
    """This applies to an object, a list and a table, but not to the same object twice next to each other."""
    thing, many, table = PSObject(), PSList(["x"]), PSDict({"Name": "y"})
    many.append(many)
    table["Self"] = table
    named = {"Name": "DB1", "Self": thing, "Many": many, "Table": table, "Again": many}
    thing.PSObject.adapted_properties = [PSNoteProperty(name, value) for name, value in named.items()]
    assert values.properties(thing) == {
        "Name": "DB1",
        "Self": None,
        "Many": ["x", None],
        "Table": {"Name": "y", "Self": None},
        "Again": ["x", None],
    }


def test_a_queue_is_a_list() -> None:
    queue = PSQueue()
    queue.put("x")
    queue.put(2)
    assert values.plain(queue) == ["x", 2]


@pytest.mark.parametrize(
    ("text", "count"),
    [
        ("51.13 GB (54,895,443,968 bytes)", 54895443968),
        ("51,13 GB (54.895.443.968 Bytes)", 54895443968),
        ("51,13 Go (54 895 443 968 octets)", 54895443968),
        ("Unlimited", None),
        (None, None),
    ],
)
def test_sizes_are_read_in_any_language(text: str | None, count: int | None) -> None:
    assert values.size(text) == count


@pytest.mark.parametrize(
    ("text", "seconds"),
    [
        ("01:00:00", 3600),
        ("7.00:00:00", 604800),
        ("00:00:01.5000000", 1.5),
        ("-00:00:00.0010000", -0.001),
        (90.0, 90),
        ("Unlimited", None),
        (None, None),
        (True, None),
    ],
)
def test_spans_of_time(text: Any, seconds: float | None) -> None:
    assert values.seconds(text) == seconds


@given(st.integers(0, 10**7))
def test_a_span_is_read_as_it_is_written(seconds: int) -> None:
    assert values.seconds(values.format_time_span(seconds)) == seconds


def test_pairs_come_as_text_or_as_objects() -> None:
    assert values.pairs(["[EX1, 1]", {"Key": "EX2", "Value": 2}, "?"]) == {"EX1": "1", "EX2": 2}
    assert values.pairs(None) == {}


def test_versions_and_requesters() -> None:
    assert values.version("Version 15.2 (Build 2562.17)") == "15.2.2562.17"
    assert values.version("?") is None
    text = "Requestor:Maintenance; State:Inactive; Timestamp:9/28/2021 5:32:01 PM"
    assert values.requesters([text]) == {"Maintenance": "Inactive"}
    assert values.requesters(None) == {}
    assert values.requesters(["?"]) is None


@pytest.mark.parametrize(
    "answer",
    [
        fragment(7, 2, 2, b"</S>"),
        fragment(8, 0, 3, b"<S/>"),
        fragment(7, 1, 2, b"</S>", length=9),
        fragment(7, 1, 2, b"</S>")[:12],
    ],
    ids=["a later part", "another message", "half a fragment", "half a head"],
)
def test_what_is_missing_in_an_answer_is_seen(answer: bytes) -> None:
    conversation = psrp.Conversation()
    conversation.read(fragment(7, 0, 1, b"<S>"))
    with pytest.raises(psrp.IncompleteMessage):
        conversation.read(answer)


def test_answers_as_windows_writes_them() -> None:
    """The XML of Windows begins with a byte order mark, and messages are numbered across all sessions."""
    conversation = psrp.Conversation()
    conversation.opening()
    number = iter((305, 611, 612, 40))

    def message(kind: int, text: str, pipeline: bytes = bytes(16)) -> bytes:
        pool = uuid.UUID(conversation.id).bytes_le
        body = (1).to_bytes(4, "little") + kind.to_bytes(4, "little") + pool + pipeline + f"\ufeff{text}".encode()
        return fragment(next(number), 0, 3, body)

    assert not conversation.is_open
    conversation.read(message(0x21005, '<Obj RefId="0"><MS><I32 N="RunspaceState">2</I32></MS></Obj>'))
    assert conversation.is_open
    target = uuid.UUID(conversation.begin("Get-Queue", {}, 4096)[0]).bytes_le
    outcome = conversation.read(message(0x41004, "<S>one</S>", target) + message(0x41004, "<S>two</S>", target))
    assert not outcome.ended
    state = '<Obj RefId="0"><MS><I32 N="PipelineState">4</I32></MS></Obj>'
    outcome = conversation.read(message(0x41006, state, target))
    assert outcome.ended is True
    assert outcome.failed is False
    assert [values.properties(each) for each in outcome.objects] == [{"value": "one"}, {"value": "two"}]
