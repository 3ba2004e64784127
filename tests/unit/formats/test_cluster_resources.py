# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which resources of a virtual server its users need."""

from __future__ import annotations

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.cluster_resources import (
    dispensable_failures,
    group_status,
    has_mail,
    needed_for_mail,
    serves_users,
)

STORE = "Microsoft Exchange Information Store"
MTA = "Microsoft Exchange Message Transfer Agent"
DEPENDENCIES = {
    "Disk": [],
    "Attendant": ["Disk"],
    STORE: ["Attendant"],
    "SMTP": [],
    "Spare SMTP": [],
    "Search": [STORE],
}
OF_5_5 = {name: {"type": "Generic Service", "depends_on": []} for name in (STORE, MTA, "Events")}


def resources(down="", state="failed"):
    return {
        name: {"type": name, "depends_on": providers, "state": state if name == down else "online"}
        for name, providers in DEPENDENCIES.items()
    }


@pytest.mark.parametrize("name", DEPENDENCIES)
def test_only_the_search_may_fail(name):
    status = group_status("N1", "failed", resources(name))
    assert status["failed"] == [name]
    assert status["dispensable"] == (["Search"] if name == "Search" else [])
    assert serves_users(status) is (name == "Search")


@pytest.mark.parametrize(("state", "serves"), [("online", True), ("partially_online", True), ("pending", False)])
def test_an_unused_smtp_server_costs_no_mail(state, serves):
    status = group_status("N1", state, resources("Spare SMTP", "offline"), left_offline=["Spare SMTP"])
    assert serves_users(status) is serves
    assert "failed" not in status


def test_a_group_that_was_left_wholly_offline_has_no_mail():
    assert not has_mail(resources(), left_offline=DEPENDENCIES)


def test_exchange_55_is_known_by_names_and_does_without_nothing():
    assert needed_for_mail(OF_5_5) == {STORE, MTA}
    assert dispensable_failures(OF_5_5, ["Events"]) == []


def test_everything_is_needed_if_no_store_is_recognized():
    assert needed_for_mail({"Speicher": OF_5_5["Events"]}) == {"Speicher"}
