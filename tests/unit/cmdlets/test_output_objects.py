# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The quick decoding of Exchange's objects gives the same as psrpcore alone."""

from typing import Any
from xml.etree import ElementTree as ET

import pytest
from hypothesis import given, settings
from psrpcore.types import PSCryptoProvider, deserialize, serialize

from ansible_collections.mailops.exchange.lab.powershell import objects
from ansible_collections.mailops.exchange.plugins.plugin_utils.capture import answer_entries
from ansible_collections.mailops.exchange.plugins.plugin_utils.cmdlets import output_objects, psrp, values
from ansible_collections.mailops.exchange.tests.support.data.serialised_objects import PROPERTIES, fragment

KIND = "Microsoft.Exchange.Management.SystemConfigurationTasks.DatabaseCopyStatusEntry"


def with_properties(text: str) -> bytes:
    return f'<Obj RefId="0"><TN RefId="0"><T>{KIND}</T></TN><Props>{text}</Props></Obj>'.encode()


def assert_same(xml: bytes) -> None:
    ours, theirs = output_objects.decode(xml), deserialize(ET.fromstring(xml), PSCryptoProvider())
    for read in (values.properties, answer_entries.value):
        # As text, so that order and types count.
        assert repr(read(ours)) == repr(read(theirs))


@settings(max_examples=60)
@given(PROPERTIES)
def test_any_object_is_decoded_as_by_the_library(properties: dict[str, Any]) -> None:
    for full in (True, False):
        written = objects.write(objects.Thing((KIND,), "text", properties), full=full)
        root = serialize(written, PSCryptoProvider())
        # Unlike Windows, the library writes control characters there as they are.
        for each in root.iter("ToString"):
            each.text = ascii(each.text)
        assert_same(ET.tostring(root))


@pytest.mark.parametrize(
    "text",
    [
        '<S N="Empty" /><S N="Result">Prüfung &amp; 検査</S><B N="Active">True</B><I64 N="Queue">-1</I64>',
        '<S N="Error">one_x000A_two</S><S N="Name">db_x</S><S N="A_x0020_B">1</S><Nil N="None" />',
        '<Obj N="A" RefId="1"><TN RefId="1"><T>List</T></TN><LST><S>x</S></LST></Obj><S N="B">y</S>'
        '<Ref N="C" RefId="1" /><Obj N="D" RefId="2"><TNRef RefId="1" /><LST /></Obj>',
        '<DT N="A">2021-09-28T17:32:01.1234567-05:00</DT><DT N="B">2026-10-13T01:02:03.5Z</DT>'
        '<DT N="Never">0001-01-01T00:00:00</DT><DT N="Last">9999-12-31T23:59:59.9999999+01:00</DT>',
        '<DT N="When">2008-04-11T10:42:32.2731993-7:00</DT><I32 N="Count" />',
    ],
    ids=["simple", "escaped", "references", "times", "unusual"],
)
def test_each_form_is_decoded_as_by_the_library(text: str) -> None:
    assert_same(with_properties(text))


def test_simple_properties_are_no_objects_of_the_library() -> None:
    thing = output_objects.decode(with_properties('<S N="Status">Healthy</S><I64 N="CopyQueueLength">3</I64>'))
    assert type(thing.Status) is str
    assert type(thing.CopyQueueLength) is int


def output(xml: bytes) -> bytes:
    return (1).to_bytes(4, "little") + (0x41004).to_bytes(4, "little") + bytes(32) + xml


def test_an_object_may_be_split_anywhere() -> None:
    message = output(with_properties('<S N="Name">Zürich</S>'))
    for at in range(1, len(message)):
        conversation = psrp.Conversation()
        assert not conversation.read(fragment(7, 0, 1, message[:at])).objects
        thing, nothing = conversation.read(fragment(7, 1, 2, message[at:]) + fragment(3, 0, 3, output(b""))).objects
        assert values.properties(thing) == {"Name": "Zürich"}
        assert nothing is None


@pytest.mark.parametrize("text", ['<I32 N="Count">many</I32>', "<S>no name</S>", "<S"])
def test_a_damaged_object_is_an_incomplete_response(text: str) -> None:
    with pytest.raises(psrp.IncompleteMessage):
        psrp.Conversation().read(fragment(7, 0, 3, output(with_properties(text))))
