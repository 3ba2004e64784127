# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers that a run claims: those that it puts into maintenance, and all that replace them."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.estate import with_complete_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.locked_servers import affected_hosts, servers_to_lock


def host(name: str, role: str = "mailbox", product: str = "2019", **more: Any) -> dict[str, Any]:
    return {"exchange": {"computer_name": name, "role": role, "product": product}, **more}


ESTATE: dict[str, Any] = {
    "hosts": {
        "a.contoso.example": host("EX1"),
        "b": host("EX2"),
        "single1": host("SINGLE1"),
        "single2": host("SINGLE2"),
        "cas1": host("CAS1", "client_access", "2013"),
        "edge1": host("EDGE1", "edge"),
        "fe1": host("FE1", "", "2003", rotation={"set": "web"}),
        "n1": host("N1", "", "2003", cluster={"name": "MAIL", "nodes": {"N1": {"state": "up"}, "N2": {"state": "up"}}}),
        "unread": {"unreachable": "no route"},
    },
    "dags": {"DAG1": {"members": {"EX1": {}, "EX2": {}, "EX3": {}}, "witness": "SINGLE1"}},
    "directory": {
        "servers": {
            "CAS1": {"role": "client_access", "product": "2013", "site": "Rome"},
            "CAS2": {"role": "client_access", "product": "2013", "site": "Rome"},
            "CAS3": {"role": "client_access", "product": "2013", "site": "Oslo"},
            "EX9": {"role": "mailbox", "product": "2019", "dag": "DAG9"},
            "EDGE2": {"role": "edge", "product": "2019"},
        }
    },
    "absent": dict.fromkeys(["ex3.contoso.example", "ex9", "cas2", "cas3", "edge2", "fe2", "n2", "other"]),
    "absent_sets": {"fe2": "web"},
}


@pytest.mark.parametrize(
    ("working", "taken"),
    [
        # They are in the order of the computers' names, not of the inventory names.
        (["b"], ["a.contoso.example", "b", "ex3.contoso.example"]),
        # A witness server must not be away together with a member. A member only excludes the other members.
        (["single1"], ["a.contoso.example", "b", "ex3.contoso.example", "single1", "single2"]),
        (["single2"], ["single1", "single2"]),
        (["cas1"], ["cas1", "cas2"]),
        (["edge1"], ["edge1", "edge2"]),
        (["fe1"], ["fe1", "fe2"]),
        (["n1"], ["n1", "n2"]),
        (["unread"], ["unread"]),
        ([], []),
    ],
)
def test_those_that_stand_for_each_other_are_taken_together(working: list[str], taken: list[str]) -> None:
    assert servers_to_lock(working, with_complete_facts(ESTATE)) == taken


def across(*groups: str, **more: Any) -> dict[str, Any]:
    """Return an estate with groups of servers named after site and number. Those in capitals are single servers."""
    dags = {
        f"DAG{number}": {"members": {name.upper(): {"site": name[:-1]} for name in group.split()}}
        for number, group in enumerate(groups)
        if group.islower()
    }
    alone = {
        name: {"role": "mailbox", "product": "2019", "site": name[:-1].lower()}
        for name in " ".join(groups).split()
        if name.isupper()
    }
    hosts = {name.lower(): host(name.upper()) for name in " ".join(groups).split()}
    return {"hosts": hosts, "dags": dags, "directory": {"servers": alone}, **more}


@pytest.mark.parametrize(
    ("groups", "working", "waves", "taken"),
    [
        # Each group has its only server there, so another run must not take the other one.
        (["rome1 oslo1", "rome2 bonn1"], "oslo1 rome1", [], "oslo1 rome1 rome2"),
        (["rome1 oslo1", "rome2 bonn1"], "oslo1", [], "oslo1 rome1"),
        (["rome1 oslo1", "ROME2"], "rome2", [], "rome1 rome2"),
        # The other group, or the single servers, keep a server there. So a run for them does not have to wait.
        (["rome1 oslo1", "rome2 rome3"], "rome1", [], "oslo1 rome1"),
        (["rome1 oslo1", "ROME2 ROME3"], "rome1", [], "oslo1 rome1"),
        # This does not hold if they are updated in parallel.
        (["rome1 oslo1", "rome2 rome3 bonn1"], "rome2 rome3", [["rome2", "rome3"]], "bonn1 rome1 rome2 rome3"),
        (["rome1 oslo1", "rome2 rome3 rome4"], "rome2 rome3", [["rome2", "rome3"]], "rome2 rome3 rome4"),
    ],
)
def test_a_site_keeps_a_mailbox_server_whatever_two_runs_are_for(
    groups: list[str], working: str, waves: list[list[str]], taken: str
) -> None:
    assert servers_to_lock(working.split(), with_complete_facts(across(*groups)), waves) == taken.split()


def test_a_member_that_never_comes_back_serves_no_site() -> None:
    estate = across("rome1 rome2", "rome3 oslo1")
    assert servers_to_lock(["rome1"], with_complete_facts(estate)) == ["rome1", "rome2"]
    estate["dags"]["DAG0"]["members"]["ROME2"] |= {"dead": True, "node": "down"}
    assert servers_to_lock(["rome1"], with_complete_facts(estate)) == ["rome1", "rome2", "rome3"]


def test_a_plan_without_changes_takes_nobody() -> None:
    steps = [{"host": "b"}, {"host": "a"}, {"host": "b"}]
    assert affected_hosts({"changes": True, "steps": steps}) == ["b", "a"]
    assert affected_hosts({"changes": False, "steps": steps}) == []
