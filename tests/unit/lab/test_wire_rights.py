# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Owner and access list of a file over WMI, read by pypsrp's own classes."""

from collections.abc import Iterator
from xml.etree.ElementTree import Element

import pytest
from pypsrp.exceptions import WSManFaultError
from pypsrp.wsman import SelectorSet

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows import identities, rights
from ansible_collections.mailops.exchange.lab.world import Account
from ansible_collections.mailops.exchange.tests.support.sessions.wire_clients import make, wsman

CIMV2 = "http://schemas.microsoft.com/wbem/wsman/1/wmi/root/cimv2/"
CLASS = f"{CIMV2}Win32_LogicalFileSecuritySetting"
TODAY = {"product": "2019", "os": "server2019"}
SCANNER = "CONTOSO\\scanner"


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with make(hosts={"mbx1": TODAY}) as running:
        running.world.accounts[SCANNER.lower()] = Account(SCANNER, "secret")
        yield running
        assert running.trouble == []


def ask(lab: Lab, path: str) -> Element:
    """Call the method, and return its output."""
    keys = SelectorSet()
    keys.add_option("Path", path)
    with wsman(lab) as client:
        body = Element(f"{{{CLASS}}}GetSecurityDescriptor_INPUT")
        answer = client.invoke(f"{CLASS}/GetSecurityDescriptor", CLASS, body, selector_set=keys)
    output = answer.find(f".//{{{CLASS}}}GetSecurityDescriptor_OUTPUT")
    assert output is not None
    return output


def values(element: Element | None, class_: str) -> dict[str, list[str | None]]:
    """Return the plain properties of an embedded object, which are in the namespace of its class."""
    assert element is not None
    found: dict[str, list[str | None]] = {}
    for each in element:
        namespace, _brace, name = each.tag[1:].partition("}")
        assert namespace == CIMV2 + class_
        found.setdefault(name, []).append(each.text)
    return found


def test_a_folder_of_somebody_else(lab: Lab) -> None:
    host = lab.world.hosts["mbx1"]
    host.files.make_dir("C:\\mailops", host.context(SCANNER))
    own = identities.account_sid(lab.world, SCANNER)
    changes = sum(entry["changes"] for entry in lab.world.journal.entries)
    output = ask(lab, "c:\\MailOps")
    assert output.findtext(f"{{{CLASS}}}ReturnValue") == "0"

    descriptor = output.find(f"{{{CLASS}}}Descriptor")
    assert values(descriptor, "Win32_SecurityDescriptor")["ControlFlags"] == ["33796"]
    owner = values(output.find(f".//{{{CIMV2}Win32_SecurityDescriptor}}Owner"), "Win32_Trustee")
    assert owner["Domain"] == ["CONTOSO"]
    assert owner["Name"] == ["scanner"]
    assert owner["SIDString"] == [own]

    packed = bytes(int(byte or 0) for byte in owner["SID"])
    assert packed == identities.pack_sid(identities.parse_sid(own))
    assert owner["SidLength"] == [str(len(packed))]
    entries = output.findall(f".//{{{CIMV2}Win32_SecurityDescriptor}}DACL")
    found = []
    for each in entries:
        row = values(each, "Win32_ACE")
        trustee = values(each.find(f"{{{CIMV2}Win32_ACE}}Trustee"), "Win32_Trustee")
        found.append((trustee["SIDString"][0], row["AccessMask"][0], row["AceFlags"][0], row["AceType"][0]))

    assert found == [
        ("S-1-5-18", "2032127", "19", "0"),
        ("S-1-5-32-544", "2032127", "19", "0"),
        ("S-1-5-32-545", "1179817", "19", "0"),
        ("S-1-5-32-545", "4", "18", "0"),
        ("S-1-5-32-545", "2", "18", "0"),
        (own, "2032127", "16", "0"),
        ("S-1-3-0", "268435456", "27", "0"),
    ]
    assert sum(entry["changes"] for entry in lab.world.journal.entries) == changes
    assert lab.world.journal.entries[-1]["call"].endswith("GetSecurityDescriptor c:\\MailOps")


def test_windows_own_folder_inherits_nothing(lab: Lab) -> None:
    output = ask(lab, "C:\\Windows")
    assert output.findtext(f".//{{{CIMV2}Win32_SecurityDescriptor}}ControlFlags") == "37892"
    owner = output.find(f".//{{{CIMV2}Win32_SecurityDescriptor}}Owner")
    assert values(owner, "Win32_Trustee")["Name"] == ["TrustedInstaller"]


def test_a_path_that_is_not_there_is_no_instance(lab: Lab) -> None:
    with pytest.raises(WSManFaultError) as caught:
        ask(lab, "C:\\nobody\\knows")
    assert caught.value.code == 2150858752


def test_a_list_that_nobody_else_may_read(lab: Lab) -> None:
    host = lab.world.hosts["mbx1"]
    own = identities.account_sid(lab.world, SCANNER)
    host.files.write("C:\\closed.txt", b"")
    host.files.entry("C:\\closed.txt").rights = rights.Rights(own, (rights.Ace(own, rights.FULL),), protected=True)
    output = ask(lab, "C:\\closed.txt")
    assert output.findtext(f"{{{CLASS}}}ReturnValue") == "2"
    assert not output.findtext(f"{{{CLASS}}}Descriptor")


def test_groups_have_names_in_the_hosts_language() -> None:
    with make(hosts={"mbx1": TODAY}, language="de") as lab:
        lab.world.hosts["mbx1"].files.make_dir("C:\\mailops")
        owner = ask(lab, "C:\\mailops").find(f".//{{{CIMV2}Win32_SecurityDescriptor}}Owner")
        found = values(owner, "Win32_Trustee")
        assert found["Domain"] == ["VORDEFINIERT"]
        assert found["Name"] == ["Administratoren"]
        assert found["SIDString"] == ["S-1-5-32-544"]
