# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which resources of a virtual server its users need."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.cluster_resources import (
    MailState,
    dispensable_failures,
    group_status,
    mail_state,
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


HAS_MAIL = MailState.HAS_MAIL
STORE_ONLY = MailState.STORE_ONLY
PENDING = MailState.PENDING
NO_MAIL = MailState.NO_MAIL
STARTING = "online_pending"
MAIL = {
    "all online": ("online", {}, None, HAS_MAIL),
    "search failed": ("failed", {"Search": "failed"}, None, HAS_MAIL),
    "search pending": ("pending", {"Search": STARTING}, None, HAS_MAIL),
    "SMTP offline before any run": ("partially_online", {"SMTP": "offline"}, None, HAS_MAIL),
    "SMTP offline on purpose": ("partially_online", {"SMTP": "offline"}, ["SMTP"], HAS_MAIL),
    "SMTP left offline by a run": ("partially_online", {"SMTP": "offline"}, [], NO_MAIL),
    "SMTP starting": ("pending", {"SMTP": STARTING}, None, STORE_ONLY),
    "SMTP waits for its turn": ("pending", {"SMTP": "offline", "Search": STARTING}, [], STORE_ONLY),
    "SMTP failed": ("failed", {"SMTP": "failed"}, None, NO_MAIL),
    "SMTP failed, search pending": ("pending", {"SMTP": "failed", "Search": STARTING}, None, NO_MAIL),
    "SMTP failed, store starting": ("pending", {"SMTP": "failed", STORE: STARTING}, None, NO_MAIL),
    "unused SMTP failed": ("failed", {"Spare SMTP": "failed"}, ["Spare SMTP"], HAS_MAIL),
    "store starting": ("pending", {STORE: STARTING}, None, PENDING),
    "store stopping": ("pending", {STORE: "offline_pending"}, None, PENDING),
    "store waits for its turn": ("pending", {STORE: "offline", "Attendant": STARTING}, None, PENDING),
    "store offline": ("partially_online", {STORE: "offline"}, None, NO_MAIL),
    "store failed": ("failed", {STORE: "failed"}, None, NO_MAIL),
    "store failed, search pending": ("pending", {STORE: "failed", "Search": "offline_pending"}, None, NO_MAIL),
    "disk failed": ("failed", {"Disk": "failed"}, None, NO_MAIL),
    "all offline": ("offline", dict.fromkeys(DEPENDENCIES, "offline"), None, NO_MAIL),
    "all left offline": ("partially_online", {}, list(DEPENDENCIES), NO_MAIL),
    "unknown words": ("unknown", dict.fromkeys(DEPENDENCIES, "unknown"), None, PENDING),
}
"""The state of the group, its resources that are not online, those that are unused, and the answer."""


@pytest.mark.parametrize(("state", "not_online", "left_offline", "expected"), MAIL.values(), ids=MAIL)
def test_whether_a_virtual_server_has_mail(state, not_online, left_offline, expected):
    members = {name: {**facts, "state": not_online.get(name, "online")} for name, facts in resources().items()}
    assert mail_state(state, members, left_offline) is expected


@pytest.mark.parametrize(("state", "expected"), [("offline", NO_MAIL), (STARTING, PENDING), ("online", HAS_MAIL)])
def test_a_caller_may_name_the_store(state, expected):
    members = {"Disk": resources()["Disk"], "Speicher": {**OF_5_5[STORE], "state": state}}
    group_state = "pending" if state == STARTING else "partially_online"
    assert mail_state(group_state, members, stores=["Speicher"]) is expected


def test_exchange_55_is_known_by_names_and_does_without_nothing():
    assert needed_for_mail(OF_5_5) == {STORE, MTA}
    assert dispensable_failures(OF_5_5, ["Events"]) == []


def test_everything_is_needed_if_no_store_is_recognized():
    assert needed_for_mail({"Speicher": OF_5_5["Events"]}) == {"Speicher"}
