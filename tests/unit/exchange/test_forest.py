# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Forests with unusual names and an unusual structure."""

from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.directory import DirectoryView
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.forest import Forest

BASE = "DC=contoso,DC=example"
CONFIGURATION = f"CN=Configuration,{BASE}"
SITE = "Nord, Büro"
ESTATE: dict[str, Any] = {
    "speed": 0,
    "controllers": {"dc1": {"site": SITE}, "dc2": {"site": "Milan"}, "dc3": {"site": "Oslo"}},
    "hosts": {"ex1": {"product": "2013", "site": SITE}, "ex2": {"product": "2013", "site": "Milan"}},
}


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Lab]:
    with Lab(complete(ESTATE)) as running:
        (tmp_path / "ca.pem").write_text(running.authority.pem, encoding="ascii")
        yield running


@pytest.fixture
def forest(lab: Lab, tmp_path: Path) -> Forest:
    uri, password = f"ldaps://{lab.controller_address}:{lab.ldaps_port}", lab.password("exadmin")
    return Forest(uri, "exadmin@contoso.example", password, ca_file=str(tmp_path / "ca.pem"))


def addresses(lab: Lab) -> dict[str, str | None]:
    return {name: host.address for name, host in lab.world.controller_hosts.items()}


def entry(lab: Lab, fits: Callable[[str], bool]) -> dict[str, Any]:
    found: dict[str, Any] = next(each for each in lab.world.directory if fits(each["dn"]))
    return found


def test_a_site_is_the_same_to_its_servers_and_controllers(lab: Lab, forest: Forest) -> None:
    """Its name has a comma, which a distinguished name escapes. Otherwise every domain controller would count."""
    found = forest.read_replication(forest.preparation_and_unreadable_parts()[0], addresses(lab))
    assert found["sites"]["EX1"] == found["master"]["site"] == SITE
    assert [each["name"].partition(".")[0] for each in found["controllers"]] == ["dc1", "dc2"]


def test_names_in_other_case_are_the_same(lab: Lab, forest: Forest) -> None:
    schema = entry(lab, lambda dn: dn.startswith("CN=Schema,"))
    schema["attributes"]["fSMORoleOwner"] = [schema["attributes"]["fSMORoleOwner"][0].upper()]
    master = forest.read_replication(forest.preparation_and_unreadable_parts()[0], addresses(lab))["master"]
    assert master["name"] == "dc1.contoso.example"
    assert master["system"] == "Windows Server 2012 R2 Standard"


def test_a_domain_controller_that_replication_has_renamed_is_none(lab: Lab, forest: Forest) -> None:
    settings = entry(lab, lambda dn: dn.startswith("CN=NTDS Settings,CN=DC2,"))
    renamed = settings["dn"].replace("CN=DC2,", "CN=DC2\\0ACNF:8d0f1b1e-0d1c-4b0e-9c62-0a6f4f6f3f5b,")
    above = entry(lab, lambda dn: dn == settings["dn"].partition(",")[2])
    for kept, dn in ((settings, renamed), (above, renamed.partition(",")[2])):
        lab.world.directory.append({**kept, "dn": dn})
    found = forest.read_replication(forest.preparation_and_unreadable_parts()[0], addresses(lab))["controllers"]
    assert [each["name"].partition(".")[0] for each in found] == ["dc1", "dc2"]


def add_domain(lab: Lab, name: str, *controllers: str) -> None:
    """Add another domain with these domain controllers to the forest. Their data are the same as before."""
    dn = f"DC={name},{BASE}"
    attributes = {"objectClass": ["top", "crossRef"], "nCName": [dn], "systemFlags": ["3"]}
    partitions = f"CN=Partitions,{CONFIGURATION}"
    if not any(each["dn"] == partitions for each in lab.world.directory):
        lab.world.directory.append({"dn": partitions, "attributes": {"objectClass": ["top", "crossRefContainer"]}})
    lab.world.directory.append({"dn": f"CN={name.upper()},{partitions}", "attributes": attributes})
    for controller in map(str.upper, controllers):
        server = next(each for each in lab.world.directory if each["dn"].startswith(f"CN={controller},CN=Servers,"))
        server["attributes"]["serverReference"] = [f"CN={controller},OU=Domain Controllers,{dn}"]


def test_an_address_elsewhere_is_none(lab: Lab, forest: Forest, monkeypatch: pytest.MonkeyPatch) -> None:
    """A user who may write to a server's object could otherwise make each run log on to a machine of his own."""
    ex2 = entry(lab, lambda dn: dn.startswith("CN=EX2,CN=Servers,"))
    ex2["attributes"]["networkAddress"] = ["ncacn_ip_tcp:ex2.elsewhere.example"]

    def found() -> list[tuple[str | None, str | None]]:
        servers = forest.servers_to_log_on_to()
        return [(servers[name]["fqdn"], servers[name].get("elsewhere")) for name in ("EX1", "EX2")]

    usual = ("ex1.contoso.example", None)
    assert found() == [usual, ("ex2.elsewhere.example", None)], "nobody has told the domains"
    add_domain(lab, "child")
    reference = entry(lab, lambda dn: dn.startswith("CN=CHILD,CN=Partitions,"))["attributes"]
    reference["nCName"] = [BASE]
    assert found() == [usual, (None, "ex2.elsewhere.example")]
    # The DNS names of a site may differ from that of its domain.
    computer = {"objectClass": ["top", "computer"], "dNSHostName": ["ex2.elsewhere.example"], "cn": ["EX2"]}
    lab.world.directory.append({"dn": f"CN=EX2,CN=Computers,{BASE}", "attributes": computer})
    assert found() == [usual, ("ex2.elsewhere.example", None)]
    lab.world.directory.pop()
    # Servers outside of a domain are no exception: the user who writes the address can also write their role.
    ex2["attributes"]["msExchCurrentServerRoles"] = ["64"]
    assert forest.servers_to_log_on_to()["EX2"]["role"] == "edge"
    assert found() == [usual, (None, "ex2.elsewhere.example")]
    del ex2["attributes"]["msExchCurrentServerRoles"]
    ex2["attributes"]["serialNumber"] = ["Version 5.5 (Build 2653.23: Service Pack 4)"]
    assert forest.servers_to_log_on_to()["EX2"]["product"] == "5.5"
    assert found() == [usual, (None, "ex2.elsewhere.example")]
    # The domain of the account that the operator has typed is accepted.
    check = lab.accounts.check
    monkeypatch.setattr(lab.accounts, "check", lambda _name, password: check("exadmin@contoso.example", password))
    forest.user = "a.rossi@Elsewhere.example"
    assert found() == [usual, ("ex2.elsewhere.example", None)]


def test_each_domain_is_asked_for_itself(lab: Lab, forest: Forest) -> None:
    add_domain(lab, "child", "dc2")
    add_domain(lab, "lost")
    add_domain(lab, "mute", "dc3")
    drop = {"host": "dc3", "do": "drop", "times": 1}
    lab.world.faults.load([{**drop, "on": f"call {call}"} for call in (1, 2)])
    found = forest.domains(forest.preparation_and_unreadable_parts()[0], addresses(lab))
    assert {each["name"]: (each["exchange"], each["number"], each["hardened"]) for each in found} == {
        "contoso.example": (True, 13237, False),
        "child.contoso.example": (True, 13237, False),
        "lost.contoso.example": (None, None, None),
        "mute.contoso.example": (None, None, None),
    }
    problems = {each["name"].partition(".")[0]: each["problem"] for each in found}
    assert problems["lost"] == "none of its domain controllers is known"
    assert "cannot be read" in problems["mute"]


def test_a_mailbox_of_exchange_that_has_lost_its_database(
    lab: Lab, forest: Forest, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Each domain can have such mailboxes, and only its own domain controllers know them."""
    assert forest.lost_mailboxes({}) == {"names": [], "problem": None}
    mailbox = entry(lab, lambda dn: dn.startswith("CN=SystemMailbox{"))["attributes"]
    del mailbox["homeMDB"]
    lost = {"names": mailbox["cn"], "problem": None}
    assert forest.lost_mailboxes({}) == lost
    add_domain(lab, "child", "dc1")
    root = DirectoryView.root
    own = {"defaultNamingContext": [f"DC=child,{BASE}"]}
    monkeypatch.setattr(DirectoryView, "root", lambda self: root(self) | (own if self._controller == "dc1" else {}))
    assert forest.lost_mailboxes(addresses(lab)) == lost
    add_domain(lab, "lost")
    assert forest.lost_mailboxes(addresses(lab)) == lost
    mailbox["homeMDB"] = ["CN=DB01"]
    problem = "lost.contoso.example: none of its domain controllers is known"
    assert forest.lost_mailboxes(addresses(lab)) == {"names": None, "problem": problem}


def test_a_domain_without_the_objects_of_exchange(lab: Lab, forest: Forest) -> None:
    lab.world.directory.remove(entry(lab, lambda dn: dn.startswith("CN=Microsoft Exchange System Objects,")))
    numbers, unknown = forest.preparation_and_unreadable_parts()
    assert numbers["domain"] is None
    assert unknown == []
    (found,) = forest.domains(numbers, {}, unknown)
    assert found["exchange"] is False
    assert found["hardened"] is None
    assert found["problem"] is None


@pytest.mark.ci
@pytest.mark.parametrize(
    ("start", "attribute", "part"),
    [
        ("CN=ms-Exch-Schema-Version-Pt,", "rangeUpper", "schema"),
        ("CN=contoso,", "objectVersion", "organization"),
        ("CN=Microsoft Exchange System Objects,", "objectVersion", "domain"),
    ],
)
def test_a_number_that_may_not_be_read_is_not_known(
    lab: Lab, forest: Forest, start: str, attribute: str, part: str
) -> None:
    del entry(lab, lambda dn: dn.startswith(start))["attributes"][attribute]
    numbers, unknown = forest.preparation_and_unreadable_parts()
    assert numbers[part] is None
    assert unknown == [part]
    (own, *others) = forest.read_replication(numbers, addresses(lab), (), unknown)["controllers"]
    for each in (own, *others):
        assert each["numbers"] is None
        assert f"may not read {attribute}" in each["problem"]


def test_an_account_of_another_domain_is_not_taken_for_one_of_the_same_name(
    lab: Lab, forest: Forest, monkeypatch: pytest.MonkeyPatch
) -> None:
    password = lab.password("exsetup")
    assert forest.membership_of(r"CONTOSO\exsetup", password)[0]
    # This test does not need the logon itself, which a domain controller would pass on to the other domain.
    monkeypatch.setattr(Forest, "_log_on", lambda self, connection, own=forest._log_on: own(connection))
    for user in (r"CHILD\exsetup", "exsetup@child.contoso.example"):
        assert forest.membership_of(user, password) == (None, None)
