# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Responses of WMI as plain data, and queries that are safe with any text."""

from xml.etree.ElementTree import Element, SubElement, fromstring, tostring

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.lab.programs.wql import parse
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.dates import moment
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreachable, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.winrm_errors import OPERATION_TIMEOUT
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi import machine, requests, values
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.client import Wmi
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.tasks import description

PLAIN = st.text(st.characters(codec="utf-8", exclude_categories=("Cs", "Cc", "Cn")), max_size=20)
# Windows returns selected properties as a fragment without namespaces, and a whole instance as an element of its class.
PAGE = """
<s:Body xmlns:s="http://www.w3.org/2003/05/soap-envelope" xmlns:w="http://schemas.dmtf.org/wbem/wsman/1/wsman.xsd"
  xmlns:n="http://schemas.xmlsoap.org/ws/2004/09/enumeration"><n:{kind}Response>{context}<{prefix}:Items>{items}
  </{prefix}:Items>{end}</n:{kind}Response></s:Body>"""
FRAGMENT = """<w:XmlFragment xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance">{}</w:XmlFragment>"""
WHOLE = """<p:Win32_Thing xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:p="http://example/Win32_Thing"
  xmlns:cim="http://schemas.dmtf.org/wbem/wscim/1/common" xsi:type="p:Win32_Thing_Type">{}</p:Win32_Thing>"""


def page(*items: str, kind: str = "Enumerate", context: str = "", ended: bool = True) -> Element:
    """Return the body of a response."""
    prefix = "w" if kind == "Enumerate" else "n"
    written = f"<n:EnumerationContext>{context}</n:EnumerationContext>"
    end = f"<{prefix}:EndOfSequence/>" if ended else ""
    return fromstring(PAGE.format(kind=kind, prefix=prefix, items="".join(items), context=written, end=end))


def test_both_forms_of_an_instance() -> None:
    fragment = "<Name>a &amp; b</Name><Gone xsi:nil='true'/><At><Datetime>2026-11-22T10:15:00.5Z</Datetime></At>"
    whole = (
        "<p:Name>a &amp; b</p:Name><p:Gone xsi:nil='true'/><p:At><cim:Datetime>2026-11-22T10:15:00.5Z</cim:Datetime>"
        "</p:At>"
    )
    rows, context = values.page(page(FRAGMENT.format(fragment), WHOLE.format(whole)))
    assert rows == [{"Name": "a & b", "Gone": None, "At": "2026-11-22T10:15:00.5Z"}] * 2
    assert context is None
    assert values.text(rows[0], "Gone") == ""


def test_lists_and_embedded_objects() -> None:
    rows, context = values.page(
        page(
            FRAGMENT.format("<One>x</One><Many>x</Many><Many></Many><Many>z</Many><In><A>1</A></In>"),
            kind="Pull",
            context=" uuid:7 ",
            ended=False,
        )
    )
    assert context == "uuid:7"
    assert rows[0]["One"] == "x"
    assert rows[0]["Many"] == ["x", "", "z"]
    assert rows[0]["In"] == {"A": "1"}


@settings(max_examples=60, deadline=None)
@given(
    st.dictionaries(st.from_regex(r"[A-Z][a-z]{1,8}", fullmatch=True), PLAIN | st.lists(PLAIN, min_size=2), max_size=6)
)
def test_whatever_a_property_holds_comes_back(properties: dict[str, str | list[str]]) -> None:
    element = Element("XmlFragment")
    for name, value in properties.items():
        for each in value if isinstance(value, list) else [value]:
            SubElement(element, name).text = each
    assert values.instance(fromstring(tostring(element))) == properties


@settings(max_examples=60, deadline=None)
@given(PLAIN)
def test_a_text_stays_one_text_in_a_query(text: str) -> None:
    assert parse(f"Name={requests.literal(text)}")({"Name": text})
    assert not parse(f"Name={requests.literal(text)}")({"Name": text + "x"})


@pytest.mark.parametrize(
    ("text", "epoch"),
    [
        ("1970-01-01T00:00:01Z", 1.0),
        ("1970-01-01T01:00:01.5+01:00", 1.5),
        ("1970-01-01T00:00:01.1234567Z", 1.123456),
        ("19700101010001.500000+060", 1.5),
        ("yesterday", None),
        ("", None),
    ],
)
def test_dates(text: str, epoch: float | None) -> None:
    assert moment(text) == epoch


def test_services_of_a_german_host() -> None:
    asked: list[requests.Request] = []

    def ask(request: requests.Request) -> Element:
        asked.append(request)
        spooler = "<DisplayName>Druckwarteschlange</DisplayName><Name>Spooler</Name><StartMode>Auto</StartMode>"
        return page(
            FRAGMENT.format(f"{spooler}<State>Start Pending</State>"),
            FRAGMENT.format("<Name>Odd</Name><StartMode>Auto</StartMode><State>Unknown</State>"),
        )

    found, odd = machine.services(Wmi(ask, "ex1"))
    assert odd == ["Odd"]
    assert [(each.name, each.state, each.start_type, each.display_name) for each in found.values()] == [
        ("Spooler", "start_pending", "auto", "Druckwarteschlange")
    ]
    assert asked[0].resource.endswith("/wmi/root/cimv2/*")


def test_a_slow_search_is_asked_on() -> None:
    """Searching the event log may take longer than one response. The search continues with the same context."""
    answers: list[Element | Exception] = [
        page(context="uuid:1", ended=False),
        Unreachable("nothing yet", fault=OPERATION_TIMEOUT),
        page(FRAGMENT.format("<A>1</A>"), kind="Pull", context="uuid:2", ended=False),
        page(FRAGMENT.format("<A>2</A>"), kind="Pull"),
    ]

    def ask(request: requests.Request) -> Element:
        answer = answers.pop(0)
        if isinstance(answer, Exception):
            raise answer
        return answer

    assert requests.query(ask, "SELECT A FROM B", slow=True) == [{"A": "1"}, {"A": "2"}]
    answers += [page(context="uuid:1", ended=False), Unreachable("nothing yet", fault=OPERATION_TIMEOUT)]
    with pytest.raises(Unreachable):
        requests.query(ask, "SELECT A FROM B", has_fallback=True)


@pytest.mark.parametrize(("slow", "late"), [(False, 2), (True, 1)])
def test_a_search_is_begun_again_where_its_beginning_was_late(slow: bool, late: int) -> None:
    """On a host that is busy after its start, the first instances may be too late, and so may the next response."""
    found = page(FRAGMENT.format("<A>1</A>"), kind="Pull")
    answers: list[Element | None] = [*[None] * late, page(context="uuid:1", ended=False), found]

    def ask(request: requests.Request) -> Element:
        answer = answers.pop(0)
        if answer is None:
            raise Unreadable("too late", fault=OPERATION_TIMEOUT)
        return answer

    assert requests.query(ask, "SELECT A FROM B", slow=slow) == [{"A": "1"}]
    answers += [None] * (late + 1)
    with pytest.raises(Unreadable):
        requests.query(ask, "SELECT A FROM B", slow=slow)
    assert not answers


def test_an_answer_of_another_form() -> None:
    with pytest.raises(Unreadable):
        requests.query(lambda request: fromstring("<Body><Other/></Body>"), "SELECT A FROM B")
    with pytest.raises(Unreadable):
        requests.call(lambda request: fromstring("<Body><Other/></Body>"), "A", "B", {})


def test_a_task_runs_elevated_without_an_end() -> None:
    task = fromstring(description(r"C:\mailops\x & y\run.cmd", r"CONTOSO\Müller"))
    found = {each.tag.rpartition("}")[2]: each.text for each in task.iter() if not len(each)}
    assert found["Command"] == r"C:\mailops\x & y\run.cmd"
    assert found["UserId"] == r"CONTOSO\Müller"
    assert found["RunLevel"] == "HighestAvailable"
    assert found["LogonType"] == "Password"
    assert found["ExecutionTimeLimit"] == "PT0S"


def test_a_query_without_an_end_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    """Any user can fill an event log, of which the newest entries are enough."""
    monkeypatch.setattr(requests, "_MAX_OBJECTS", 5)

    def answer(request: requests.Request) -> Element:
        kind = request.action.rpartition("/")[2]
        return page(FRAGMENT.format("<Name>a</Name>"), kind=kind, context="c", ended=False)

    assert len(requests.query(answer, "SELECT Name FROM Win32_NTLogEvent", slow=True)) == 7
    with pytest.raises(Unreadable, match="more than 5 objects"):
        requests.query(answer, "SELECT Name FROM Win32_Service")
