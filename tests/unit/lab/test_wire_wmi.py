# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""WMI over WS-Management in the lab, read by pypsrp's own classes: a client that this project did not write."""

from collections.abc import Iterator
from xml.etree.ElementTree import Element, SubElement

import pytest
from pypsrp.exceptions import WSManFaultError
from pypsrp.wsman import SelectorSet, WSMan

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.sessions.wire_clients import make, run, shell, wsman
from ansible_collections.mailops.exchange.tests.unit.lab.wmi_queries import NAMESPACES, WMI, question

SCHEDULER = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root/Microsoft/Windows/TaskScheduler/PS_ScheduledTask"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with make(hosts={"mbx1": {"product": "2019", "os": "server2019", "build": "15.2.1748.24"}}) as running:
        yield running
        assert running.trouble == []


@pytest.fixture
def client(lab: Lab) -> Iterator[WSMan]:
    with wsman(lab) as connection:
        yield connection


def test_one_instance_by_its_key(client: WSMan) -> None:
    keys = SelectorSet()
    keys.add_option("Name", "msexchangeis")
    body = client.get(f"{WMI}Win32_Service", selector_set=keys)
    found = body.find("p:Win32_Service", NAMESPACES)
    assert found is not None
    assert found.findtext("p:State", namespaces=NAMESPACES) == "Running"
    keys = SelectorSet()
    keys.add_option("Name", "nobody")
    with pytest.raises(WSManFaultError):
        client.get(f"{WMI}Win32_Service", selector_set=keys)


def test_all_instances_in_pages(client: WSMan, lab: Lab) -> None:
    """If the client does not ask for a size, the first response is empty and each further one has a single instance."""
    answer = client.enumerate(f"{WMI}Win32_Service", question())
    assert answer.find(".//w:Items", NAMESPACES) is None
    names = []
    while (context := answer.findtext(".//n:EnumerationContext", namespaces=NAMESPACES)) is not None:
        pull = Element(f"{{{NAMESPACES['n']}}}Pull")
        SubElement(pull, f"{{{NAMESPACES['n']}}}EnumerationContext").text = context
        answer = client.pull(f"{WMI}Win32_Service", pull)
        names += [each.text for each in answer.iterfind(".//p:Name", NAMESPACES)]
    assert names == list(lab.world.hosts["mbx1"].services)
    with pytest.raises(WSManFaultError):
        client.pull(f"{WMI}Win32_Service", pull)


def test_chosen_properties_come_in_a_fragment(client: WSMan) -> None:
    query = "SELECT Name, State FROM Win32_Service WHERE StartMode='Manual' AND Name LIKE 'MSExchangePop%'"
    answer = client.enumerate(f"{WMI}*", question(query, 100))
    fragments = answer.findall(".//w:XmlFragment", NAMESPACES)
    assert [{each.tag: each.text for each in one} for one in fragments] == [
        {"Name": "MSExchangePop3", "State": "Stopped"},
        {"Name": "MSExchangePOP3BE", "State": "Stopped"},
    ]
    assert answer.find(".//w:EndOfSequence", NAMESPACES) is not None


@pytest.mark.parametrize(
    "query",
    [
        "SELECT Name FROM Win32_Nothing",
        "SELECT Nothing FROM Win32_Service",
        "SELECT",
        "SELECT * FROM Win32_Service WHERE",
    ],
)
def test_what_makes_no_sense_is_a_fault(client: WSMan, query: str) -> None:
    with pytest.raises(WSManFaultError):
        client.enumerate(f"{WMI}*", question(query, 10))


def test_a_task_and_its_mistakes(client: WSMan, lab: Lab) -> None:
    def call(method: str, **given: str) -> Element:
        body = Element(f"{{{SCHEDULER}}}{method}_INPUT")
        for name, value in given.items():
            SubElement(body, f"{{{SCHEDULER}}}{name}").text = value
        return client.invoke(f"{SCHEDULER}/{method}", SCHEDULER, body)

    task = (
        '<Task xmlns="http://schemas.microsoft.com/windows/2004/02/mit/task"><Actions><Exec><Command>cmd</Command>'
        "<Arguments>/c exit 5</Arguments></Exec></Actions></Task>"
    )
    named = {"TaskName": "t", "TaskPath": "\\"}
    account = {"User": "CONTOSO\\exsetup", "Password": lab.password("exsetup")}
    with pytest.raises(WSManFaultError) as caught:
        call("RegisterByXml", Xml=task, **named, **(account | {"Password": "no"}))
    assert caught.value.code == 0x8007052E
    with pytest.raises(WSManFaultError):
        call("RegisterByXml", xml=task, **named, **account)
    assert lab.world.hosts["mbx1"].tasks == {}
    assert call("RegisterByXml", Xml=task, **named, **account).findtext(f".//{{{SCHEDULER}}}ReturnValue") == "0"
    with pytest.raises(WSManFaultError):
        call("RegisterByXml", Xml=task, **named, **account)
    call("StartByPath", **named)
    lab.world.clock.wait_until(lambda: not lab.world.hosts["mbx1"].tasks["t"].process, 60)
    info = call("GetInfoByName", **named)
    assert [each.text for each in info.iter() if each.tag.endswith("}LastTaskResult")] == ["5"]


def test_what_the_host_is_otherwise(lab: Lab) -> None:
    with shell(lab) as opened:
        assert b"10.0.17763" in run(opened, "ver").stdout
        assert b"is not recognized" in run(opened, "wmic os get Version <nul").stderr
        key = r"HKLM\SOFTWARE\Microsoft\ExchangeServer\v15\Setup"
        # the registry knows only the cumulative update
        assert b"0xa" in run(opened, f'reg query "{key}" /v MsiBuildMinor').stdout
        assert run(opened, "echo %USERPROFILE%").stdout == b"C:\\Users\\exadmin\r\n"
    entry = next(each for each in lab.world.directory_model.entries if "serialNumber" in each["attributes"])
    assert entry["attributes"]["serialNumber"] == ["Version 15.2 (Build 31748.10)"]
