# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd answers of WMI, the registry, Windows programs and the directory."""

from typing import Any

import pytest
import sansldap
from pypsrp.exceptions import WSManFaultError
from sansldap import SearchScope

from ansible_collections.mailops.exchange.lab.directory import DirectoryView
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world
from ansible_collections.mailops.exchange.lab.tables import table
from ansible_collections.mailops.exchange.lab.windows import wmi
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.sessions.console import Console
from ansible_collections.mailops.exchange.tests.support.sessions.wire_clients import make, wsman
from ansible_collections.mailops.exchange.tests.unit.lab.wmi_queries import NAMESPACES, WMI, question

KEY = r"HKLM\SOFTWARE\Test Site"
QUERY = "SELECT Name, State FROM Win32_Service WHERE Name='Spooler'"


def console(on: str, do: str | None, **more: Any) -> Console:
    """Return a host with Server 2003, an odd answer, and two custom registry values."""
    made = Console()
    for name, data in (("number", "/t REG_DWORD /d 26"), ("text", "/d abc")):
        assert made.code(f'reg add "{KEY}" /v {name} {data}') == 0
    made.world.faults.load([{"host": "n1", "on": f"answer {on}", "do": do, **more}])
    return made


def services(do: str | None, **more: Any) -> list[dict[str, list[str | None]]]:
    """Return the responses to two equal queries, of which only the first is odd."""
    fault = {"host": "mbx1", "on": "answer Win32_Service State", "do": do, **more}
    hosts = {"mbx1": {"product": "2019"}}
    told = []
    with make([fault], hosts=hosts) as lab, wsman(lab) as client:
        for unused in range(2):
            (found,) = client.enumerate(f"{WMI}*", question(QUERY, 9)).findall(".//w:XmlFragment", NAMESPACES)
            tags = {each.tag for each in found}
            told.append({tag: [each.text for each in found if each.tag == tag] for tag in tags})
    return told


@pytest.mark.parametrize(
    ("do", "more", "state"),
    [
        ("missing", {}, {}),
        (None, {}, {"State": [None]}),
        ("other", {}, {"State": ["7"]}),
        ("other", {"value": ["Running", "Stopped"]}, {"State": ["Running", "Stopped"]}),
    ],
)
def test_a_property_of_wmi(do: str | None, more: dict[str, Any], state: dict[str, Any]) -> None:
    assert services(do, **more) == [{"Name": ["Spooler"], **state}, {"Name": ["Spooler"], "State": ["Running"]}]


def test_a_class_that_the_account_may_not_ask_for() -> None:
    fault = {"host": "mbx1", "on": "answer Win32_Service", "do": "refused"}
    with make([fault], hosts={"mbx1": {"product": "2019"}}) as lab, wsman(lab) as client:
        with pytest.raises(WSManFaultError, match="Access denied"):
            client.enumerate(f"{WMI}*", question(QUERY, 9))
        assert client.enumerate(f"{WMI}*", question(QUERY, 9)).find(".//w:XmlFragment", NAMESPACES) is not None


def test_the_same_by_wmic() -> None:
    line = "wmic service where Name='Spooler' get Name,State /value <nul"
    made = console("Win32_Service State", "missing")
    assert [text for text in made.lines(line) if text] == ["Name=Spooler"]
    assert [text for text in made.lines(line) if text] == ["Name=Spooler", "State=Running"]
    refused = console("Win32_Service", "refused").run(line)
    assert "Access denied" in refused.stderr
    assert refused.stdout == ""
    assert "No Instance" in console("Win32_Service", "missing").run(line).stderr


@pytest.mark.parametrize(
    ("value", "do", "row"),
    [
        ("number", "missing", ""),
        ("number", "null", "REG_DWORD\t0x0"),
        ("number", "other", "REG_SZ\tUnknown"),
        ("text", "null", "REG_SZ\t"),
        ("TEXT", "other", "REG_DWORD\t0x7"),
    ],
)
def test_a_value_of_the_registry(value: str, do: str, row: str) -> None:
    made = console(f"{KEY} /v {value}", do)
    told = [line.partition("\t")[2] for line in made.out(f'reg query "{KEY}"').splitlines() if value.lower() in line]
    assert told == ([row] if row else [])
    assert made.code(f'reg query "{KEY}" /v {value}') == 0


def test_a_key_of_the_registry() -> None:
    for do, said in (("missing", "unable to find"), ("refused", "denied")):
        made = console(KEY.replace("HKLM", "HKEY_LOCAL_MACHINE").upper(), do)
        result = made.run(f'reg query "{KEY}"')
        assert result.exit_code == 1
        assert said in result.stderr
        assert result.stdout == ""
        assert made.code(f'reg query "{KEY}"') == 0


@pytest.mark.parametrize(
    ("do", "more", "code", "out", "err"),
    [
        ("missing", {}, 0, "", ""),
        ("refused", {}, 5, "", "Access is denied."),
        ("other", {}, 0, "Unknown", ""),
        ("other", {"value": ["one", "two"]}, 0, "one\r\ntwo", ""),
    ],
)
def test_a_program(do: str, more: dict[str, Any], code: int, out: str, err: str) -> None:
    made = console("sc.exe", do, **more)
    result = made.run("sc query Spooler")
    assert result.exit_code == code
    assert result.stdout.strip() == out
    assert result.stderr.strip() == err
    assert "RUNNING" in made.out("sc query Spooler")


def test_a_program_with_another_exit_code() -> None:
    made = console("sc.exe", "exit", code=1722)
    result = made.run("sc stop Spooler")
    assert result.exit_code == 1722
    assert "STOP_PENDING" in result.stdout


def test_only_since_the_restart() -> None:
    made = console("hostname.exe", "other", after="restart", times=9)
    assert made.lines("hostname") == ["n1"]
    made.host.crash()
    made.pass_time(1200)
    assert made.lines("hostname") == ["Unknown"]


@pytest.mark.parametrize(
    ("do", "found"), [("missing", {}), ("null", {"objectVersion": []}), ("other", {"objectVersion": ["Unknown"]})]
)
def test_an_attribute_of_the_directory(do: str, found: dict[str, Any]) -> None:
    world = make_world(complete({"speed": 0, **ESTATES["today's server"]}))
    world.faults.load([{"host": "dc1", "on": "answer ldap objectversion", "do": do}])
    view = DirectoryView(world, "dc1")

    def search() -> list[Any]:
        entries = sansldap.FilterPresent("objectVersion")
        return [each.attributes for each in view.search(view.base, SearchScope.SUBTREE, entries, ["objectVersion"])]

    oddly, then = search(), search()
    assert oddly == [found] * len(then)
    assert all(each["objectVersion"][0].isdecimal() for each in then)


def test_the_table_has_what_wmi_and_the_directory_answer_with() -> None:
    classes, attributes = {}, set()
    for written in ESTATES.values():
        world = make_world(complete({"speed": 0, **written}))
        attributes |= {name for entry in world.directory for name in entry["attributes"]}
        attributes |= set(DirectoryView(world, "dc1").root())
        for host in world.hosts.values():
            host.log_event("System", "EventLog", 6005, "information", "")
            host.hotfixes.append("KB1")
            for name, read in [*wmi.CLASSES[wmi.COMMON].values(), *host.counters.values()]:
                classes[name] = {key for each in read(host) for key in each}
    known = table("answers")
    assert {name: set(known["classes"][name]) for name in classes} == classes
    assert attributes <= set(known["ldap"])
