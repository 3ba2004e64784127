# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The partners of a server, the services that are lost without cover, and the faults behind that."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.dag import client_cover
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers.health_pages import is_error
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.clients import ClientServer
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.signed_statements import Override, is_retired
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.clients import plan_clients
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import read_plan

HEALTH = ["HealthAPI"]
CHOICE = ["Sidelined"]
NO_OUTLOOK = {"inactive": {"MapiProxy": HEALTH}}
NO_IMAP = {"inactive": {"ImapProxy": HEALTH}}
IMAP = {"optional": ["imap"]}
OWA_FAILS = {"errors": {"owa": "500 Internal Server Error"}}


def server(host: str, **changes: Any) -> ClientServer:
    usual = {"name": host.upper(), "host": host, "site": "Rome", "front_end": True, "mailbox": True}
    return read_as(ClientServer, {**usual, "optional": [], "inactive": {}, **changes}, host)


def front_end(**service: bool) -> dict[str, Any]:
    return {"stopped": {"MSExchangeFrontEndTransport": service}}


STOPPED = front_end(is_fault=True, is_disabled=False)
CASES: dict[str, tuple[dict[str, Any], list[dict[str, Any]], list[str], bool]] = {
    "healthy": ({}, [{}], [], False),
    "Managed Availability": ({}, [NO_OUTLOOK], ["mapi"], True),
    "a retired partner": (
        {},
        [{**NO_OUTLOOK, **OWA_FAILS, **STOPPED, "retired": True}],
        ["owa", "mapi", "smtp"],
        False,
    ),
    "one is retired, one has a fault": ({}, [{**STOPPED, "retired": True}, STOPPED], ["smtp"], True),
    "a third server covers": ({}, [NO_OUTLOOK, {}], [], False),
    "it does not serve that itself": (NO_OUTLOOK, [NO_OUTLOOK], [], False),
    "the site's choice": ({}, [{"inactive": {"MapiProxy": CHOICE}}], ["mapi"], False),
    "the choice comes on top of a fault": ({}, [{"inactive": {"MapiProxy": HEALTH + CHOICE}}], ["mapi"], False),
    "one by choice, one by a fault": ({}, [{"inactive": {"MapiProxy": CHOICE}}, NO_OUTLOOK], ["mapi"], True),
    "a page with an error": ({}, [OWA_FAILS], ["owa"], True),
    "both pages fail": (OWA_FAILS, [OWA_FAILS], [], False),
    "web_failure is continue": ({"accepts": ["web"]}, [OWA_FAILS], ["owa"], False),
    "components_failure is continue": ({"accepts": ["components"]}, [NO_OUTLOOK], ["mapi"], False),
    "a partner of the run was not read": ({}, [NO_OUTLOOK, {"inactive": None, "in_run": True}], [], False),
    "an unread stranger does not outweigh a fault": ({}, [NO_OUTLOOK, {"inactive": None}], ["mapi"], True),
    "an unread stranger alone": ({}, [{"inactive": None}], [], False),
    "an unread stranger beside a choice": ({}, [{"inactive": {"MapiProxy": CHOICE}}, {"inactive": None}], [], False),
    "a stopped service": ({}, [STOPPED], ["smtp"], True),
    "the service is stopped on both": (STOPPED, [STOPPED], [], False),
    "a service is off on purpose": ({}, [front_end(is_fault=False, is_disabled=True)], ["smtp"], False),
    "Setup has left it": ({}, [{**STOPPED, "inactive": {"FrontendTransport": ["Functional"]}}], ["smtp"], True),
    "a choice has stopped the service": ({}, [{**STOPPED, "inactive": {"FrontendTransport": CHOICE}}], ["smtp"], False),
    "it was not read itself": ({"inactive": None}, [NO_OUTLOOK], [], False),
    "incoming mail": ({}, [{"inactive": {"FrontendTransport": HEALTH}}], ["smtp"], True),
    "IMAP is not in use": ({}, [NO_IMAP], [], False),
    "IMAP runs on it alone": (IMAP, [NO_IMAP], ["imap"], False),
    "IMAP runs on both": (IMAP, [{**IMAP, **NO_IMAP}], ["imap"], True),
    "the partner's services are unknown": (IMAP, [{**NO_IMAP, "optional": None}], ["imap"], False),
    "its own services are unknown": ({"optional": None}, [{}], [], False),
    "the partner does not run IMAP": (IMAP, [{}], ["imap"], False),
    "a fault of a role that the partner lacks": (
        {},
        [{"mailbox": False, "inactive": {"HubTransport": HEALTH}}],
        ["transport"],
        False,
    ),
    "an accepted component explains its page": (
        {"accepts": ["components"]},
        [{"inactive": {"OwaProxy": HEALTH}, **OWA_FAILS}],
        ["owa"],
        False,
    ),
    "a partner without a transport": ({}, [{"mailbox": False}], ["transport"], False),
    "Mailbox servers of 2013 have no pages": ({"front_end": False}, [{"front_end": False, **OWA_FAILS}], [], False),
}


@pytest.mark.parametrize("name", CASES)
def test_what_is_lost_and_whether_a_fault_is_the_cause(name: str) -> None:
    own, others, lost, is_fault = CASES[name]
    leaving = server("ex0", **own)
    partners = [server(f"ex{number}", **other) for number, other in enumerate(others, 1)]
    assert client_cover.lost_services(leaving, partners) == lost
    assert bool(client_cover.find_faults(leaving, partners)) == is_fault


def test_a_pool_counts_before_the_dag_and_the_site() -> None:
    servers = [
        server("a", dag="DAG1", pool="mail"),
        server("b", dag="DAG1", site="Milan"),
        server("c", pool="mail"),
        server("d"),
        server("e", site="Turin"),
    ]
    partners = [[other["host"] for other in client_cover.find_partners(each, servers)] for each in servers]
    assert partners == [["c"], ["a"], ["a"], ["a", "c"], []]


def planned_outages(waves: list[list[str]], *servers: ClientServer) -> list[Any]:
    steps = [
        {"index": 0, "host": host, "step": "end_maintenance", "object": host, "phase": "after", "reason": ""}
        for wave in waves
        for host in wave
    ]
    return plan_clients(read_plan({"waves": waves, "steps": steps}, "plan"), servers)["outages"]


def test_servers_of_one_wave_do_not_cover_for_each_other() -> None:
    servers = (server("a"), server("b"), server("c", **NO_OUTLOOK))
    assert planned_outages([["a"], ["b"], ["c"]], *servers) == []
    assert planned_outages([["a", "b"], ["c"]], *servers) == [{"hosts": ["a", "b"], "services": ["mapi"]}]


def test_a_server_that_the_plan_returns_first_covers_for_the_next() -> None:
    interrupted = server("a", inactive={"ServerWideOffline": ["Maintenance"]}, **OWA_FAILS, **STOPPED)
    assert planned_outages([["a"], ["b"]], interrupted, server("b")) == []
    (outage,) = planned_outages([["b"]], interrupted, server("b"))
    words = client_cover.describe_services(outage["services"])
    assert words == "Outlook and all web clients, incoming mail, mail delivery"


@pytest.mark.parametrize("inactive", [None, {}, {"MapiProxy": CHOICE}])
def test_the_faults_of_a_server_that_no_run_returns_stay(inactive):
    partner = server("a", inactive=inactive, **OWA_FAILS)
    assert client_cover.after_return(partner) == partner


def test_an_outage_names_only_the_servers_that_leave_and_serve():
    partners = [server("b", **NO_OUTLOOK), server("c", **NO_OUTLOOK), server("d", inactive=None)]
    assert client_cover.client_outages(server("a"), partners, ["a", "b"]) == [{"hosts": ["a"], "services": ["mapi"]}]


@pytest.mark.parametrize(("is_disabled", "words"), [(False, "run Start-Service"), (True, "complete the update of b")])
def test_a_stopped_service_has_its_own_remedy(is_disabled, words):
    partner = server("b", **front_end(is_fault=True, is_disabled=is_disabled))
    (fault,) = client_cover.find_faults(server("a"), [partner])
    assert fault.is_stopped_service
    assert words in fault.remedy


def test_a_server_without_a_partner_has_only_its_own_outage() -> None:
    assert planned_outages([["a"]], server("a"), server("b", site="Milan")) == []


@pytest.mark.parametrize(
    ("answer", "proves"),
    [
        ("", False),
        ("no answer (timed out)", False),
        ("302 Found", False),
        ("401 Unauthorized", False),
        ("403 Forbidden", False),
        ("404 Not Found", True),
        ("503 Unavailable", True),
    ],
)
def test_only_an_answer_with_an_error_proves_a_fault(answer: str, proves: bool) -> None:
    assert is_error(answer) == proves


def test_a_protocol_that_is_off_for_maintenance_stays_off_after_the_return() -> None:
    interrupted = server("a", inactive={"ServerWideOffline": ["Maintenance"], "MapiProxy": ["Maintenance"]})
    assert planned_outages([["a"], ["b"]], interrupted, server("b")) == [{"hosts": ["b"], "services": ["mapi"]}]


def test_the_faults_of_a_large_site_fit_on_a_screen() -> None:
    faults = client_cover.find_faults(server("a"), [server(f"ex{number}", **NO_OUTLOOK) for number in range(160)])
    for text in (client_cover.describe_faults(faults), client_cover.describe_remedy(faults)):
        assert len(text) < 1200
        assert "and 154 more" in text


@pytest.mark.parametrize(
    ("gate", "hosts", "is_disabled", "expected"),
    [
        ("services_enabled", ("EX1",), False, True),
        ("services_enabled", ("ex2",), True, False),
        ("services_enabled", (), True, True),
        ("services_enabled", (), False, False),
        ("clock", ("ex1",), True, False),
    ],
)
def test_who_is_retired(gate, hosts, is_disabled, expected):
    assert is_retired("ex1", [Override(gate, "agreed", hosts)], has_disabled_services=is_disabled) is expected
