# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard that keeps ex1 in service unless its partners serve its clients right now."""

from dataclasses import dataclass, field

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards.client_cover import (
    check_planned,
    covers_alone,
    warn_unplanned,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.clients import ClientServer, InventoryHost
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.incoming import read_as
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession
from ansible_collections.mailops.exchange.tests.unit.guards.scripted_exchange import (
    ScriptedShell,
    component_states,
    exchange_server,
)

HEALTHY = component_states({})
FAULT = component_states({"MapiProxy": "HealthAPI"})
CHOICE = component_states({"MapiProxy": "Sidelined"})
SILENT = []
NO_CMDLETS = None
REFUSED = "refused"
NO_OUTLOOK = [{"hosts": ["ex1"], "services": ["mapi"]}]
SMTP = "MSExchangeFrontEndTransport"


@dataclass
class Site:
    """ex1 and its partners, from ex2 on. Each partner is a list of its answers, of which the last one stays."""

    partners: list
    wave: str = "ex1"
    override: str | None = None
    planned_stop: dict | None = None
    """How the plan has found the service for incoming mail on ex2."""
    service_now: tuple[str, str] | None = None
    is_retired: bool = False
    dag: list[str] = field(default_factory=list)
    pool: list[str] = field(default_factory=list)

    @property
    def names(self):
        return [f"EX{number + 1}" for number in range(len(self.partners) + 1)]

    def connect(self):
        answers = dict(zip(self.names, map(list, [[HEALTHY], *self.partners]), strict=True))

        def answer(cmdlet, identity):
            if cmdlet == "Get-ExchangeServer":
                return [exchange_server(name) for name in self.names if identity in (None, name)]
            if cmdlet == "Get-DatabaseAvailabilityGroup":
                return [{"Name": identity, "Servers": self.dag}] if self.dag else []
            return answers[identity].pop(0) if len(answers[identity]) > 1 else answers[identity][0]

        session = FakeSession()
        session.host = "ex1"
        return session, ScriptedShell(answer)

    def plan(self):
        usual = {"site": "Rome", "front_end": True, "mailbox": True, "optional": [], "override": self.override}
        servers = [read_as(ClientServer, {**usual, "name": name, "host": name.lower()}, name) for name in self.names]
        if self.planned_stop:
            servers[1]["stopped"] = {SMTP: self.planned_stop}
        if self.is_retired:
            servers[1]["retired"] = True
        readings = []
        if self.service_now:
            state, start_type = self.service_now
            services = {SMTP: {"state": state, "start_type": start_type}}
            readings = [{"item": "ex2", "exchange": {"product": "2019", "role": "mailbox", "services": services}}]
        return {"servers": servers[::-1], "wave": self.wave.split(), "readings": readings}


def stopped(now, *, is_fault=True, is_disabled=False):
    return Site([[HEALTHY]], planned_stop={"is_fault": is_fault, "is_disabled": is_disabled}, service_now=now)


NO_MAIL = [{"hosts": ["ex1"], "services": ["smtp"]}]
#: Case -> the site, what users miss, and the seconds that the guard waits.
PLANNED = {
    "covered": (Site([[HEALTHY]]), [], 0),
    "no partner": (Site([]), [], 0),
    "the site's choice": (Site([[CHOICE]]), NO_OUTLOOK, 0),
    "a lasting fault": (Site([[FAULT]]), REFUSED, 300),
    "a fault that passes": (Site([[FAULT, FAULT, HEALTHY]]), [], 30),
    "an overridden fault": (Site([[FAULT]], override="agreed"), NO_OUTLOOK, 0),
    "a third server covers": (Site([[HEALTHY], [FAULT]]), [], 0),
    "the third server is silent": (Site([[FAULT], [SILENT]]), REFUSED, 300),
    "the third server leaves, too": (Site([[FAULT], [HEALTHY]], wave="ex1 ex3"), REFUSED, 300),
    "an outage of the whole wave": (
        Site([[CHOICE], [HEALTHY]], wave="ex1 ex3"),
        [{"hosts": ["ex1", "ex3"], "services": ["mapi"]}],
        0,
    ),
    "a partner is read once for a decision": (Site([[CHOICE, HEALTHY]]), NO_OUTLOOK, 0),
    "no cmdlets": (Site([[NO_CMDLETS]]), None, 0),
    "no cmdlets after the proof": (Site([[FAULT, NO_CMDLETS]]), REFUSED, 300),
    "a service is still stopped": (stopped(("stopped", "auto")), REFUSED, 0),
    "a service has stopped since the plan": (Site([[HEALTHY]], service_now=("stopped", "auto")), REFUSED, 0),
    "it has stopped on a retired partner": (
        Site([[HEALTHY]], service_now=("stopped", "auto"), is_retired=True),
        NO_MAIL,
        0,
    ),
    "a retired partner was not read again": (
        Site([[HEALTHY]], planned_stop={"is_fault": True, "is_disabled": False}, is_retired=True),
        NO_MAIL,
        0,
    ),
    "a service runs again": (stopped(("running", "auto")), [], 0),
    "a service was not read again": (stopped(None), [], 0),
    "a service is off on purpose": (stopped(None, is_fault=False), NO_MAIL, 0),
    "a service was disabled since": (stopped(("stopped", "disabled")), NO_MAIL, 0),
    "an update has left it disabled": (stopped(("stopped", "disabled"), is_disabled=True), REFUSED, 0),
    "it was set to manual since": (stopped(("stopped", "manual"), is_disabled=True), NO_MAIL, 0),
}


@pytest.mark.parametrize(("site", "expected", "seconds"), PLANNED.values(), ids=PLANNED)
def test_a_server_of_the_plan(site, expected, seconds):
    session, shell = site.connect()
    started = session.clock.now()
    try:
        outages = check_planned(session, shell, site.plan())
    except Refused:
        outages = REFUSED
    assert outages == expected
    assert session.clock.now() - started == seconds
    assert any("Overridden" in warning for warning in session.caller.warnings) == bool(site.override)
    has_gone_unread = site in (PLANNED["the third server is silent"][0], PLANNED["no cmdlets"][0])
    assert any("was not checked" in warning for warning in session.caller.warnings) == has_gone_unread


@pytest.mark.parametrize(("partners", "cmdlets"), [(0, 0), (1, 1), (5, 1)])
def test_one_healthy_partner_is_enough_to_read(partners, cmdlets):
    site = Site([[HEALTHY]] * partners)
    session, shell = site.connect()
    check_planned(session, shell, site.plan())
    assert len(shell.asked) == cmdlets


@pytest.mark.parametrize(
    ("service_now", "inactive", "expected"),
    [
        (("running", "auto"), {}, True),
        (("stopped", "auto"), {}, False),
        (("running", "auto"), {"MapiProxy": ["Sidelined"]}, False),
        (None, {}, False),
    ],
)
def test_services_are_read_until_a_partner_serves_everything(service_now, inactive, expected):
    plan = Site([[HEALTHY]], service_now=service_now).plan()
    partner, server = plan["servers"]
    (reading,) = plan["readings"] or [{"unreachable": True}]
    assert covers_alone(server, {**partner, "inactive": inactive}, reading) is expected


def test_one_of_two_stopped_services_runs_again():
    site = stopped(("stopped", "auto"))
    plan = site.plan()
    plan["servers"][0]["stopped"]["W3SVC"] = site.planned_stop
    with pytest.raises(Refused, match="last working server for incoming mail:"):
        check_planned(*site.connect(), plan)


def test_an_unknown_server_is_not_held():
    site = Site([[FAULT]])
    session, shell = site.connect()
    session.host = "edge1"
    assert check_planned(session, shell, site.plan()) is None
    warn_unplanned(session, shell, "EDGE1", None, {})
    assert session.caller.warnings == []


PAIR = ["EX1", "EX2"]
#: Case -> the site, the end of the warning, and whether all servers of the organization are listed.
UNPLANNED = {
    "covered": (Site([[HEALTHY]]), "", True),
    "no cmdlets": (Site([[NO_CMDLETS]]), "", True),
    "the site's choice": (Site([[CHOICE]]), "while it is offline.", True),
    "a fault": (Site([[FAULT]]), "-State Active.", True),
    "its DAG covers": (Site([[HEALTHY]], dag=PAIR), "", False),
    "its DAG does not cover": (Site([[FAULT]], dag=PAIR), "-State Active.", True),
    "only its site covers": (Site([[FAULT], [HEALTHY]], dag=PAIR), "", True),
    "a DAG of one": (Site([[FAULT]], dag=["EX1"]), "-State Active.", True),
    "its pool counts before its DAG": (
        Site([[HEALTHY], [FAULT]], dag=PAIR, pool=["EX1", "EX3"]),
        "-State Active.",
        True,
    ),
}


@pytest.mark.parametrize(("site", "ending", "lists_all"), UNPLANNED.values(), ids=UNPLANNED)
def test_a_task_without_a_plan_only_warns(site, ending, lists_all):
    session, shell = site.connect()
    inventory = {
        name: read_as(InventoryHost, {"pool": "mail" if name in site.pool else None}, name) for name in site.names
    }
    warn_unplanned(session, shell, "EX1", "DAG1" if site.dag else None, inventory)
    assert [warning.endswith(ending) for warning in session.caller.warnings] == ([True] if ending else [])
    assert (("Get-ExchangeServer", None) in shell.asked) == lists_all


@pytest.mark.parametrize(("dead", "warns"), [([], False), (["ex3.contoso.example"], True)])
def test_a_dead_member_is_no_cover(dead, warns):
    session, shell = Site([[CHOICE], [SILENT]]).connect()
    warn_unplanned(session, shell, "EX1", None, {}, dead)
    assert bool(session.caller.warnings) == warns
