# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guard before a restart or an installer on EX1. Each row says how it differs from a healthy DAG of three."""

import math
from dataclasses import dataclass, field
from types import SimpleNamespace

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards.outage import OutageGuard
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.caller import Caller
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.computer import COMPUTER_NAME_KEY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused, Unreadable
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Service
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Session
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import StandingClock
from ansible_collections.mailops.exchange.tests.unit.guards.scripted_exchange import (
    ScriptedShell,
    component_states,
    exchange_server,
)

UP = 0
DOWN = 1
PAUSED = 2
OFFLINE = "1:0:639000000000000000"
ONLINE = "1:1:639000000000000000"


@dataclass
class Estate:
    """The answers of EX1 and of the cmdlets. Digits stand for members."""

    members: str = "123"
    down: str = ""
    paused: str = ""
    without_vote: str = ""
    in_maintenance: str = ""
    copies: str = "213"
    """Of the only database. The first one is active."""
    witness: str = "Primary"
    dag: str = "DAG1"
    services: dict[str, str] = field(default_factory=lambda: {"ClusSvc": "running", "MSExchangeRepl": "running"})
    cluster_node: str | None = None
    registry: str = ""
    """The request of Maintenance for ServerWideOffline."""
    has_cmdlets: bool = True
    lists_nodes: bool = True
    spare_after: float | None = 0
    """Seconds after which the cluster says that it can spare EX1. None if it cannot tell."""
    read_only: bool = False


class Node(dict):
    value = dict.get


class Member(WindowsSession):
    """A session to EX1, with its guard. It has no transport."""

    def __init__(self, estate):
        Session.__init__(self, "ex1", read_only=estate.read_only, clock=StandingClock())
        self.estate = estate
        self.started = self.clock.now()
        self.said = []
        self.progress = self.said.append
        self.cmdlets = ScriptedShell(self.run_cmdlet)
        self.guard = OutageGuard(self, lambda: self.cmdlets, "a restart", estate.cluster_node)

    @property
    def waited(self):
        return self.clock.now() - self.started

    def services(self, names):
        return {name: Service(name, state, "auto") for name, state in self.estate.services.items()}

    def registry_key(self, key):
        name, text = ("ComputerName", "ex1") if key == COMPUTER_NAME_KEY else ("Maintenance", self.estate.registry)
        return Key(key, self.host, {name: ("REG_SZ", text)})

    @property
    def wmi(self):
        return SimpleNamespace(read=self.list_nodes, call=self.will_lose_quorum)

    def list_nodes(self, query, namespace):
        estate = self.estate
        if not estate.lists_nodes:
            raise Unreadable("WMI is off")
        states = dict.fromkeys(estate.down, DOWN) | dict.fromkeys(estate.paused, PAUSED)
        return [
            Node(Name=f"ex{digit}", State=states.get(digit, UP), NodeWeight=int(digit not in estate.without_vote))
            for digit in estate.members
        ]

    def will_lose_quorum(self, *call, **options):
        if self.estate.spare_after is None:
            raise Unreadable("no such method")
        return {"ReturnValue": self.waited < self.estate.spare_after}

    def run_cmdlet(self, cmdlet, identity):
        estate = self.estate
        if not estate.has_cmdlets:
            return None
        dag = {
            "Name": "DAG1",
            "Servers": [f"EX{digit}" for digit in estate.members],
            "OperationalServers": [f"EX{digit}" for digit in estate.members if digit not in estate.down],
            "ServersInMaintenance": [],
            "PrimaryActiveManager": "EX1",
            "WitnessServer": "FS1",
            "WitnessShareInUse": estate.witness,
        }
        server = {
            "Name": identity,
            "DatabaseAvailabilityGroup": estate.dag,
            "DatabaseCopyAutoActivationPolicy": "Unrestricted",
            "DatabaseCopyActivationDisabledAndMoveNow": False,
            "MaximumActiveDatabases": None,
            "MaximumPreferredActiveDatabases": None,
        }
        digit = identity[-1]

        copy = {
            "DatabaseName": "DB1",
            "MailboxServer": identity,
            "ActiveDatabaseCopy": f"EX{estate.copies[0]}",
            "ActiveCopy": digit == estate.copies[0],
            "Status": "Mounted" if digit == estate.copies[0] else "Healthy",
            "ActivationPreference": 1,
            "ActivationSuspended": False,
            "CopyQueueLength": 0,
            "ReplayQueueLength": 0,
            "ContentIndexState": None,
        }
        database = {"Name": "DB1", "ReplicationType": "Remote" if estate.copies[1:] else "None", "ReplayLagTimes": []}
        inactive = {"ServerWideOffline": "Maintenance"} if digit in estate.in_maintenance else {}
        return {
            "Get-DatabaseAvailabilityGroup": [dag],
            "Get-MailboxServer": [server],
            "Get-ExchangeServer": [exchange_server(identity)],
            "Get-ServerComponentState": component_states(inactive),
            "Get-MailboxDatabase": [database] if digit in estate.copies else [],
            "Get-MailboxDatabaseCopyStatus": [copy] if digit in estate.copies else [],
        }[cmdlet]


def broken_rule(check, *arguments, **options):
    """Return the rule for which a check refuses, or None."""
    try:
        check(*arguments, **options)
    except Refused as error:
        return error.details["rule"]
    return None


STOPPED = {"ClusSvc": "stopped", "MSExchangeRepl": "running"}
#: Case -> the estate, and whether EX1 counts as serving users.
USERS = {
    "in service": (Estate(), True),
    "offline by the cmdlet": (Estate(in_maintenance="1"), False),
    "offline by the registry": (Estate(registry=OFFLINE), False),
    "the cmdlet counts more than an active request": (Estate(registry=ONLINE, in_maintenance="1"), False),
    "online by the registry alone": (Estate(registry=ONLINE, has_cmdlets=False), True),
    "nothing tells": (Estate(has_cmdlets=False), False),
    "offline with an active database": (Estate(registry=OFFLINE, copies="12"), True),
    "offline with the only copy": (Estate(registry=OFFLINE, copies="1"), False),
    "its Cluster service is stopped": (Estate(registry=OFFLINE, copies="12", services=STOPPED), False),
}


@pytest.mark.parametrize(("estate", "serves"), USERS.values(), ids=USERS)
def test_a_server_with_users_stays_up(estate, serves):
    assert broken_rule(Member(estate).guard.check_no_users) == ("in-service" if serves else None)


@pytest.mark.parametrize("has_cmdlets", [True, False])
def test_cmdlets_that_are_down_are_reported_and_tried_once(has_cmdlets):
    member = Member(Estate(in_maintenance="1", has_cmdlets=has_cmdlets))
    member.guard.check_no_users()
    assert (len(member.said), len(member.cmdlets.asked)) == ((0, 2) if has_cmdlets else (1, 1))


NEVER = math.inf
#: Case -> the estate, and whether EX1 may go down.
QUORUM = {
    "the cluster can spare it": (Estate(), True),
    "the cluster needs it": (Estate(spare_after=NEVER), False),
    "the only node": (Estate(members="1", spare_after=NEVER), True),
    "the only node, by the task's name": (Estate(members="2", cluster_node="ex2", spare_after=NEVER), True),
    "no Cluster service": (Estate(spare_after=NEVER, services={"MSExchangeRepl": "running"}), True),
    "a stopped Cluster service": (Estate(spare_after=NEVER, services=STOPPED), True),
    "a cluster that is no DAG": (Estate(spare_after=NEVER, services={"ClusSvc": "running"}), True),
    "a node that the task names": (
        Estate(spare_after=NEVER, services={"ClusSvc": "running"}, cluster_node="ex1"),
        False,
    ),
    "it cannot tell, and no node is lost": (Estate(spare_after=None, paused="2", has_cmdlets=False), True),
    "it cannot tell, and a node is down": (Estate(spare_after=None, down="3", has_cmdlets=False), False),
    "only the cmdlets show a majority": (Estate(lists_nodes=False), True),
    "only the cmdlets show a lost member": (Estate(lists_nodes=False, down="3"), False),
    "nothing can be read": (Estate(lists_nodes=False, has_cmdlets=False), False),
    "Exchange knows no DAG": (Estate(lists_nodes=False, dag=""), False),
}


@pytest.mark.parametrize(("estate", "may_go_down"), QUORUM.values(), ids=QUORUM)
def test_the_others_keep_quorum(estate, may_go_down):
    assert broken_rule(Member(estate).guard.check_quorum) == (None if may_go_down else "quorum")


@pytest.mark.parametrize("seconds", [0, 100])
def test_a_vote_is_waited_for(seconds):
    member = Member(Estate(spare_after=seconds))
    assert member.guard.check_quorum() is (seconds > 0)
    assert member.waited == pytest.approx(seconds, abs=10)


@pytest.mark.parametrize(("read_only", "seconds"), [(False, 300), (True, 0)])
def test_a_run_waits_once_and_check_mode_never(read_only, seconds):
    member = Member(Estate(spare_after=NEVER, read_only=read_only))
    assert [broken_rule(member.guard.check_quorum) for _attempt in range(2)] == ["quorum", "quorum"]
    assert member.waited == pytest.approx(seconds, abs=10)


def unplanned(member, batch, *, is_conditional=False, accepts_single_copies=False):
    member.guard.check_unplanned(
        lambda name: name[-1] in batch, is_conditional=is_conditional, accepts_single_copies=accepts_single_copies
    )


FOUR = {"members": "1234", "copies": "34"}
DEAD_WITNESS = "InvalidConfiguration"
#: Case -> the estate, the members on which a user's task runs, and the rule that it would break.
UNPLANNED = {
    "alone": (Estate(), "1", None),
    "alone, so its cluster has counted the votes": (Estate(down="3"), "1", None),
    "two of three": (Estate(), "12", "quorum"),
    "two of three, by the cluster alone": (Estate(has_cmdlets=False), "12", "quorum"),
    "two of three, by the cmdlets alone": (Estate(lists_nodes=False), "12", "quorum"),
    "nothing can be read": (Estate(lists_nodes=False, has_cmdlets=False), "12", "last-copy"),
    "two of four": (Estate(**FOUR), "12", None),
    "two of four, by the cmdlets alone": (Estate(**FOUR, lists_nodes=False), "12", None),
    "two of four with a dead witness": (Estate(**FOUR, witness=DEAD_WITNESS), "12", "quorum"),
    "two of four with an unread witness": (Estate(**FOUR, paused="12", has_cmdlets=False), "12", None),
    "its copies cannot be read": (Estate(has_cmdlets=False), "1", "last-copy"),
    "a node without Exchange": (
        Estate(has_cmdlets=False, services={"ClusSvc": "running"}, cluster_node="EX1"),
        "1",
        None,
    ),
    "two of four, and a third has no vote": (Estate(**FOUR, without_vote="4"), "12", "quorum"),
    "only this one is drained": (Estate(in_maintenance="1"), "123", None),
    "only this one is paused": (Estate(paused="1", has_cmdlets=False), "123", None),
    "two are drained": (Estate(in_maintenance="13"), "123", "quorum"),
    "both copies": (Estate(members="12345", copies="21"), "12", "last-copy"),
    "both copies, one without a vote": (Estate(members="1234", copies="21", without_vote="2"), "12", "last-copy"),
    "the last usable copy": (Estate(copies="12", in_maintenance="2"), "1", "last-copy"),
    "the only copy": (Estate(copies="1"), "1", "last-copy"),
    "the only copy, drained": (Estate(copies="1", in_maintenance="1"), "1", None),
    "the only member": (Estate(members="1", copies="1"), "1", None),
}


@pytest.mark.parametrize(("estate", "batch", "rule"), UNPLANNED.values(), ids=UNPLANNED)
def test_a_task_without_a_plan(estate, batch, rule):
    assert broken_rule(unplanned, Member(estate), batch) == rule


@pytest.mark.parametrize("estate", [Estate(copies="1"), Estate(has_cmdlets=False)], ids=["single", "unread"])
def test_the_operator_can_accept_an_outage_of_databases(estate):
    with pytest.raises(Refused) as caught:
        unplanned(Member(estate), "1")
    assert "copies_left: 0" in caught.value.remedy
    assert broken_rule(unplanned, Member(estate), "1", accepts_single_copies=True) is None


@pytest.mark.parametrize(("batch", "remedy"), [("1", "copies_left: 0"), ("12", "serial: 1")])
def test_the_remedy_fits_the_cause(batch, remedy):
    with pytest.raises(Refused) as caught:
        unplanned(Member(Estate(copies="1")), batch)
    assert remedy in caught.value.remedy


#: Case -> the estate, the members of the task, whether it has a condition, and the rule that it would break.
CHECK_MODE = {
    "the other may be skipped": (Estate(), "12", True, None),
    "the other may be skipped, by the cluster alone": (Estate(has_cmdlets=False), "12", True, None),
    "both go down": (Estate(), "12", False, "quorum"),
    "an earlier task may drain it": (Estate(copies="1"), "1", False, None),
    "an earlier task may return the partner": (Estate(copies="12", in_maintenance="2"), "1", False, None),
    "the partner is down": (Estate(copies="12", down="2"), "1", False, "last-copy"),
}


@pytest.mark.parametrize(("estate", "batch", "is_conditional", "rule"), CHECK_MODE.values(), ids=CHECK_MODE)
def test_check_mode_assumes_only_what_earlier_tasks_can_do(estate, batch, is_conditional, rule):
    member = Member(estate)
    member.caller = Caller(is_custom=True, check_mode=True)
    assert broken_rule(unplanned, member, batch, is_conditional=is_conditional) == rule


WARNINGS = {
    "drained": (Estate(in_maintenance="1"), []),
    "in service": (Estate(), ["is not drained"]),
    "no cmdlets": (Estate(paused="1", has_cmdlets=False), ["were not checked: the cmdlets are down"]),
    "no DAG": (Estate(paused="1", dag=""), ["were not checked: Exchange lists no DAG"]),
}


@pytest.mark.parametrize(("estate", "expected"), WARNINGS.values(), ids=WARNINGS)
def test_warnings_of_a_task_without_a_plan(estate, expected):
    member = Member(estate)
    unplanned(member, "1")
    assert all(words in warning for words, warning in zip(expected, member.caller.warnings, strict=True))


def test_a_server_that_was_activated_serves_users_while_its_transport_is_off():
    member = Member(Estate(registry=ONLINE))
    member.cmdlets.answer = lambda cmdlet, identity: component_states({"HubTransport": "Maintenance"})
    assert broken_rule(member.guard.check_offline) == "in-service"
