# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edge Transport servers in a plan: one at a time in each site, in parallel with other servers, and their notices."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import describe_task
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.single_servers import KNOWN, SU, plan, server

MIXED = {
    **{name: server(name) for name in ("edge1", "edge2", "edge3")},
    **{name: server(name, "mailbox") for name in ("ex1", "ex2")},
}
SITES = {"EDGE1": "Rome", "EDGE2": "Rome", "EDGE3": "Bonn"}


@pytest.mark.parametrize(
    ("options", "waves"),
    [
        ({"canary": False}, [["edge1", "edge3", "ex1"], ["edge2", "ex2"]]),
        ({"canary": False, "lanes": 1}, [["edge1", "edge3", "ex1"], ["edge2", "ex2"]]),
        ({}, [["ex1"], ["edge1", "edge3", "ex2"], ["edge2"]]),
    ],
)
def test_edge_servers_run_beside_others_and_one_at_a_time_per_site(options: dict[str, Any], waves: list[Any]) -> None:
    made = plan(MIXED, SITES, **options)
    assert made["waves"] == waves
    assert made["turns"]["edge1"]["role"] == "exchange_edge"
    assert made["turns"]["edge1"]["hand_to"] == []
    assert made["turns"]["edge1"]["shells"] == []
    assert made["turns"]["ex1"]["shells"] == ["ex1"]


ONE_MAILBOX_SERVER = {"edge1": server("edge1"), "edge2": server("edge2"), "ex1": server("ex1", "mailbox")}
INTERRUPTED = {"maintenance": {"offline": True}}


@pytest.mark.parametrize("canary", [True, False])
@pytest.mark.parametrize(
    ("interrupted", "waves"),
    [
        ({}, [["ex1"], ["edge1"], ["edge2"]]),
        ({"ex1": server("ex1", "mailbox", **INTERRUPTED)}, [["ex1"], ["edge1"], ["edge2"]]),
        ({"edge2": server("edge2", **INTERRUPTED)}, [["edge2"], ["ex1"], ["edge1"]]),
        (
            {"edge2": server("edge2", **INTERRUPTED), "ex1": server("ex1", "mailbox", **INTERRUPTED)},
            [["edge2", "ex1"], ["edge1"]],
        ),
    ],
    ids=["calm", "Mailbox server interrupted", "Edge server interrupted", "both interrupted"],
)
def test_an_edge_server_keeps_a_mailbox_server_for_its_mail_test(
    interrupted: dict[str, Any], waves: list[list[str]], canary: bool
) -> None:
    assert plan(ONE_MAILBOX_SERVER | interrupted, canary=canary)["waves"] == waves


@pytest.mark.parametrize(
    ("site", "canary", "waves"),
    [
        ("Rome", False, [["ex1"], ["edge1", "ex2"]]),
        ("Rome", True, [["ex1"], ["edge1", "ex2"]]),
        ("Bonn", True, [["ex1"], ["ex2"], ["edge1"]]),
    ],
)
def test_a_subscribed_edge_server_needs_a_mailbox_server_of_its_site(site: str, canary: bool, waves: list[Any]) -> None:
    hosts = {"edge1": server("edge1"), "ex1": server("ex1", "mailbox"), "ex2": server("ex2", "mailbox")}
    servers = {
        "EDGE1": {"role": "edge", "site": site},
        "EX1": {"role": "mailbox", "site": "Rome"},
        "EX2": {"role": "mailbox", "site": "Bonn"},
    }
    assert make_plan({"hosts": hosts, "directory": {"servers": servers}}, SU, {"canary": canary})["waves"] == waves


def test_an_unsubscribed_edge_server_may_cover_for_any_other() -> None:
    made = plan(MIXED, {"EDGE1": "Rome", "EDGE3": "Bonn"}, canary=False)
    assert made["waves"] == [["edge1", "ex1"], ["edge2", "ex2"], ["edge3"]]
    assert not [text for text in made["notices"] if "queues at the senders" in text]


@pytest.mark.parametrize(
    ("sites", "waves"),
    [
        # Each is the only one of its site, so they replace each other.
        ({"EDGE1": "Rome", "EDGE2": "Bonn"}, [["edge1"], ["edge2"]]),
        ({"EDGE1": "Rome", "EDGE2": "Bonn", "EDGE3": "Oslo"}, [["edge1"], ["edge2"], ["edge3"]]),
        # If a site with several servers keeps one, no mail is lost.
        (
            {"EDGE1": "Rome", "EDGE2": "Rome", "EDGE3": "Bonn", "EDGE4": "Bonn"},
            [["edge1", "edge3"], ["edge2", "edge4"]],
        ),
        (
            {"EDGE1": "Rome", "EDGE2": "Bonn", "EDGE3": "Oslo", "EDGE4": "Oslo"},
            [["edge1", "edge3"], ["edge2", "edge4"]],
        ),
    ],
)
def test_the_organisation_always_has_one_that_takes_mail(sites: dict[str, str], waves: list[list[str]]) -> None:
    made = plan({name.lower(): server(name.lower()) for name in sites}, sites, canary=False)
    assert made["waves"] == waves


def test_an_edge_server_outside_the_run_counts_in_its_site() -> None:
    sites = {"EDGE1": "Rome", "EDGE2": "Bonn", "ELSE1": "Rome", "ELSE2": "Bonn"}
    assert plan({name: server(name) for name in ("edge1", "edge2")}, sites, canary=False)["waves"] == [
        ["edge1", "edge2"]
    ]


def test_the_plan_says_where_mail_goes_for_the_only_edge_server_of_a_site() -> None:
    made = plan({name: server(name) for name in ("edge1", "edge2")}, {"EDGE1": "Rome", "EDGE2": "Bonn"})
    first, second = made["notices"]
    assert "for the site Rome" in first
    assert "EDGE2 must accept its mail (MX records)" in first
    assert "for the site Bonn" in second
    assert "EDGE1 must accept" in second


def test_the_first_one_shows_how_it_goes_where_there_is_no_other_server() -> None:
    edges = {name: found for name, found in MIXED.items() if name.startswith("edge")}
    made = plan(edges, SITES, canary=True)
    assert made["waves"] == [["edge3"], ["edge1"], ["edge2"]]
    assert [name for name, turn in made["turns"].items() if turn["canary"]] == ["edge3"]


def test_an_edge_server_that_accepts_no_mail_goes_first() -> None:
    """An earlier run was interrupted there. The other server of the site accepts mail meanwhile."""
    begun = server("edge2", maintenance={"offline": True})
    assert plan({"edge1": server("edge1"), "edge2": begun})["waves"] == [["edge2"], ["edge1"]]


def test_a_single_one_is_an_outage_of_incoming_mail() -> None:
    """A server outside of the run can accept the mail, too."""
    alone, known = {"edge1": server("edge1")}, {"EDGE1": "Rome", "EDGE2": "Rome"}
    assert [text for text in plan(alone)["notices"] if "queues at the senders" in text]
    assert not [text for text in plan(alone, known)["notices"] if "queues at the senders" in text]


def test_a_cumulative_update_asks_for_a_new_subscription() -> None:
    """A security update does not need one, because the organisation shows such updates for no server."""
    older = server("edge1")
    older["exchange"] |= {"build": "15.2.1544.25", "cumulative_update": "CU14"}
    choices = {"diagnostic_data": False, "extended_protection": False}
    cu = [{**KNOWN["exchange2019-cu15"], "id": "exchange2019-cu15", "choices": choices}]
    (text,) = map(describe_task, make_plan({"hosts": {"edge1": older}, "directory": None}, cu)["due"])
    assert text.startswith("edge1: renew the Edge subscription")
    assert plan({"edge1": server("edge1")})["due"] == []


def outage_notices(hosts: dict[str, Any]) -> list[str]:
    made = plan(hosts, {"EDGE1": "Rome", "EDGE2": "Rome"})
    return [text for text in made["notices"] if "queues at the senders" in text]


@pytest.mark.parametrize("is_updated", [False, True])
@pytest.mark.parametrize("state", ["offline", "transport stopped"])
def test_a_partner_that_is_out_of_service_is_no_cover(state: str, is_updated: bool) -> None:
    partner = server("edge2", manual_maintenance=state == "offline")
    if state == "transport stopped":
        partner["exchange"]["services"] = {"MSExchangeTransport": {"state": "stopped", "start_type": "auto"}}
    if is_updated:
        partner["exchange"]["build"] = "15.2.1748.55"
    (notice,) = outage_notices({"edge1": server("edge1"), "edge2": partner})
    assert notice.startswith("edge1 is the only known Edge Transport server in service for the site Rome")
    assert "EDGE2" not in notice


@pytest.mark.parametrize("maintenance", [None, {"offline": True}], ids=["in service", "returns first"])
def test_a_partner_that_takes_mail_by_then_is_a_cover(maintenance: dict[str, bool] | None) -> None:
    assert outage_notices({"edge1": server("edge1"), "edge2": server("edge2", maintenance=maintenance)}) == []
