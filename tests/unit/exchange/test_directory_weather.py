# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Responses of a domain controller that vary within its rules: in pages, in ranges, late, or after a new logon."""

from collections.abc import Iterator
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.protocols import ldap, ldap_ranges, weather
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory import controller
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_connection import LdapConnection
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.ldap_errors import (
    ConnectionBroken,
    DirectoryError,
)
from ansible_collections.mailops.exchange.tests.support.estates.forest import forest
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import StandingClock

pytestmark = pytest.mark.ci

ESTATE: dict[str, Any] = {"speed": 0, "hosts": {name: {"product": "2019"} for name in ("ex1", "ex2")}}
#: Number of undisturbed requests between two disturbances, so that a query that starts anew can be completed.
KINDS = {weather.PAGES: 0, weather.REFERRED: 0, weather.RANGES: 0, weather.AWAY: 12, weather.ENGAGED: 8}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(complete(ESTATE)) as running:
        yield running
    assert running.trouble == []


def look(lab: Lab) -> dict[str, Any]:
    """Run all queries, each with a connection of its own."""
    asked, account = forest(lab), ("CONTOSO\\exsetup", lab.password("exsetup"))
    return {
        "servers": asked.servers(),
        "storage": asked.storage(),
        "preparation": asked.preparation_and_unreadable_parts(),
        "organizations": asked.organizations(),
        "logons": [asked.logon(*account) for _each in range(4)],
        "groups": [asked.membership_of(*account) for _each in range(2)],
    }


@pytest.fixture(scope="module")
def calm(lab: Lab) -> dict[str, Any]:
    """Return the results without any disturbance."""
    lab.world.weather = None
    return look(lab)


@pytest.mark.parametrize("kind", KINDS)
def test_nothing_is_told_otherwise(lab: Lab, calm: dict[str, Any], monkeypatch: pytest.MonkeyPatch, kind: str) -> None:
    assert calm["servers"]["EX1"]["fqdn"]
    assert calm["groups"][0][0]
    monkeypatch.setattr(controller, "Clock", StandingClock)
    never = dict.fromkeys(weather._BETWEEN, (10**6, 10**6))
    monkeypatch.setattr(weather, "_BETWEEN", {**never, kind: (KINDS[kind], KINDS[kind])})
    lab.world.weather = 1 + list(KINDS).index(kind)
    lab.world.befell.clear()
    assert look(lab) == calm
    assert set(lab.world.befell) == {kind}


def test_values_that_are_not_told_are_not_taken_for_none(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """The rest of a range is refused, so the first groups of an account must not count as all of them."""
    lab.world.weather = None
    account = "CONTOSO\\exsetup", lab.password("exsetup")
    whole = forest(lab).membership_of(*account)
    monkeypatch.setattr(ldap, "MOST", 2)
    monkeypatch.setattr(controller, "Clock", StandingClock)
    assert forest(lab).membership_of(*account) == whole
    search = ldap._Connection._search

    def refused(served: ldap._Connection, request: Any) -> Any:
        if any(";range=" in name for name in request.attributes):
            return served._done(request, ldap.Code.INSUFFICIENT_ACCESS_RIGHTS, ldap.DENIED)
        return search(served, request)

    monkeypatch.setattr(ldap._Connection, "_search", refused)
    with pytest.raises(DirectoryError, match="does not send all values of tokenGroups"):
        forest(lab).membership_of(*account)


def test_no_password_is_tried_twice(lab: Lab, monkeypatch: pytest.MonkeyPatch) -> None:
    """If the response to a logon is lost, it is unknown whether the password was right."""
    tried: list[str] = []

    def lost(_connection: LdapConnection, user: str, _password: str) -> None:
        tried.append(user)
        raise ConnectionBroken("closed")

    monkeypatch.setattr(LdapConnection, "log_on_by_password", lost)
    with pytest.raises(DirectoryError, match="cannot be read"):
        forest(lab).logon("exsetup@contoso.example", "perhaps-Wrong1")
    assert len(tried) == 1


def test_ranges_as_active_directory_tells_them() -> None:
    members = {"member": [str(number) for number in range(5)], "cn": ["staff"]}
    assert ldap_ranges.in_ranges(members, ["member", "cn"], 2) == {"member;range=0-1": ["0", "1"], "cn": ["staff"]}
    assert ldap_ranges.in_ranges(members, ["member;range=2-*"], 2)["member;range=2-3"] == ["2", "3"]
    assert ldap_ranges.in_ranges(members, ["member;range=4-*"], 2)["member;range=4-*"] == ["4"]
    assert ldap_ranges.in_ranges(members, ["member;range=1-2"], 1500)["member;range=1-2"] == ["1", "2"]
    assert ldap_ranges.in_ranges(members, [], 1500) == members
