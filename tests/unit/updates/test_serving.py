# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a server follows from what it shows. Its state files only say whose doing that is."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.server_state import (
    is_out_of_service,
    not_recovered,
    server_state,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.serving import commands_to_start

RUNNING = {"state": "running", "start_type": "auto"}
STARTING = {"state": "start_pending", "start_type": "auto"}
STOPPED = {"state": "stopped", "start_type": "auto"}
DISABLED = {"state": "stopped", "start_type": "disabled"}
MANUAL = {"state": "stopped", "start_type": "manual"}
STORE = "Microsoft Exchange Information Store"

JOB = {"installations": {"update": {"phase": "finished"}}}
AGENT_IS_STOPPED = {"interfering": {"note": {"SNMP": {"start_type": "auto", "state": "running"}}}}
OWNERS = {"note": {"owners": {"EVS1": "N1"}, "offline": {"EVS1": ["POP3"]}}}
DEAD_LOCK = {"at_work": {"run": "1", "over": True, "out": ""}}
JUST_RETURNED = {"maintenance": {"offline": False, "leaving": False}}
PAUSED = {"nodes": {"N1": "paused", "N2": "up"}}
STORE_HAD_FAILED = {"unwell": {"services": ["MSExchangeIS"], "databases": [], "no_mail": True}}


def modern(role: str = "mailbox", *, member: bool = False, **services: dict[str, str]) -> dict[str, Any]:
    exchange = {"computer_name": "N1", "product": "se", "build": "15.2.2562.17", "role": role, "member": member}
    return {"exchange": {**exchange, "services": services}}


def older(*, clustered: bool = False, **services: dict[str, str]) -> dict[str, Any]:
    exchange = {"computer_name": "N1", "product": "2003", "build": 7638, "clustered": clustered}
    return {"exchange": {**exchange, "services": services}}


def node(*offline: str, owner: str = "N1", state: str = "up") -> dict[str, Any]:
    """Return a node whose virtual server has these resources offline."""
    resources = {
        name: {"group": "EVS1", "type": name, "state": "offline" if name in offline else "online"}
        for name in (STORE, "POP3", "SMTP")
    }
    group = {"virtual_server": True, "owner": owner, "state": "partially_online" if offline else "online"}
    cluster = {"nodes": {"N1": {"state": state}}, "groups": {"EVS1": group}, "resources": resources}
    return older(clustered=True, ClusSvc=RUNNING, MSExchangeIS=STOPPED) | {"cluster": cluster}


CASES = {
    "nothing was read": ({}, "in_service"),
    "somebody has stopped the store": (modern(MSExchangeIS=STOPPED), "stopped"),
    "it has just booted": (modern(MSExchangeIS=STOPPED, MSExchangeADTopology=STARTING), "in_service"),
    "IMAP is disabled": (modern(MSExchangeImap4=DISABLED), "in_service"),
    "the site accepts no mail here": (modern(MSExchangeFrontEndTransport=DISABLED), "in_service"),
    "or only when somebody starts that": (modern(MSExchangeFrontEndTransport=MANUAL), "in_service"),
    "no site does without the store": (modern(MSExchangeIS=MANUAL), "stopped"),
    "a run has left it disabled": (modern(MSExchangeFrontEndTransport=DISABLED) | JUST_RETURNED, "interrupted"),
    "another letter case": (modern(msexchangeis=STOPPED), "stopped"),
    "IIS is disabled": (modern(W3SVC=DISABLED), "disabled"),
    "Edge Transport needs no IIS": (modern("edge", W3SVC=DISABLED), "in_service"),
    "Client Access needs no store": (modern("client_access", MSExchangeServiceHost=RUNNING), "in_service"),
    "only the tools were interrupted": (modern("tools", W3SVC=DISABLED) | JOB, "in_service"),
    "a standalone server needs no Cluster service": (modern(ClusSvc=DISABLED), "in_service"),
    "a member needs it": (modern(member=True, ClusSvc=STOPPED), "stopped"),
    "an agent has not started again": (modern(MSExchangeIS=RUNNING) | AGENT_IS_STOPPED, "in_service"),
    "killed right after the return": (modern(MSExchangeTransport=RUNNING) | JUST_RETURNED, "in_service"),
    "killed with transport stopped": (modern(MSExchangeTransport=STOPPED) | JUST_RETURNED, "interrupted"),
    "the node was not resumed": (modern(member=True) | JUST_RETURNED | PAUSED, "interrupted"),
    "the cluster cannot be read since": (modern(member=True) | {"maintenance": {"apart": True}}, "interrupted"),
    "the store has not recovered": (modern(MSExchangeIS=STOPPED) | STORE_HAD_FAILED, "not_recovered"),
    "somebody has started it since": (modern(MSExchangeIS=RUNNING) | STORE_HAD_FAILED, "in_service"),
    "blocked a month ago": (modern(member=True) | {"policy_before_block": "Unrestricted"}, "activation_blocked"),
    "2003 serves with an uncollected job": (older(MSExchangeIS=RUNNING) | JOB, "in_service"),
    "2003 is stopped after its Setup": (older(MSExchangeIS=STOPPED) | JOB, "interrupted"),
    "2003 is stopped by somebody else": (older(MSExchangeIS=STOPPED) | AGENT_IS_STOPPED, "stopped"),
    "a front-end does without its store": (older(MSExchangeIS=DISABLED) | JOB, "in_service"),
    "a passive node with saved owners": (node(owner="N2") | OWNERS, "in_service"),
    "a node that a run has stopped": (older(clustered=True, ClusSvc=STOPPED) | OWNERS, "interrupted"),
    "the same with only its lock": (older(clustered=True, ClusSvc=STOPPED) | DEAD_LOCK, "interrupted"),
    "a node that somebody has stopped": (older(clustered=True, ClusSvc=STOPPED), "stopped"),
    "a node that somebody has paused": (node(state="paused") | OWNERS, "stopped"),
    "a protocol is offline on purpose": (node("POP3"), "in_service"),
    "the same during an update": (node("POP3") | OWNERS, "in_service"),
    "a run has left a virtual server offline": (node("POP3", "SMTP") | OWNERS, "not_recovered"),
    "it is on the other node": (node(STORE, owner="N2") | OWNERS, "in_service"),
    "somebody has taken it offline": (node(STORE), "stopped"),
}


@pytest.mark.parametrize(("facts", "state"), CASES.values(), ids=CASES)
def test_the_state(facts: dict[str, Any], state: str) -> None:
    assert server_state("n1", read_host_facts(facts, "facts")) == state


def test_a_virtual_server_that_a_run_has_left_offline_has_not_recovered() -> None:
    assert not_recovered(read_host_facts(node(STORE) | OWNERS, "facts")) == ["EVS1"]


@pytest.mark.parametrize(
    ("facts", "commands"),
    [
        (
            modern(MSExchangeIS=DISABLED),
            ["sc.exe config MSExchangeIS start= auto", "net start MSExchangeIS"],
        ),
        (older(MSExchangeIS=STOPPED, MSExchangeSA=STOPPED), ["net start MSExchangeSA", "net start MSExchangeIS"]),
        (node(STORE, state="paused"), ['cluster node "N1" /resume', 'cluster group "EVS1" /online']),
        (
            modern(MSExchangeIS=STOPPED)
            | {"broken_updates": [{"update": "su", "folder": "C:", "half_installed": True}]},
            [],
        ),
    ],
    ids=["disabled", "in their order", "cluster", "half installed"],
)
def test_the_commands_that_start_what_no_run_has_stopped(facts: dict[str, Any], commands: list[str]) -> None:
    assert commands_to_start(read_host_facts(facts, "facts")) == commands


def left_with(**work: Any) -> dict[str, Any]:
    return modern() | OFFLINE | {"unfinished_work": {"installing": "", "restart_pending": False, **work}}


OFFLINE = {"maintenance": {"offline": True}}
INSTALLING = {"installations": {"update": {"phase": "running"}}}
LIVE_LOCK = {"at_work": {"run": "1", "over": False, "out": ""}}
DRAINED = {"rotation": {"set": "web", "method": "nlb", "state": "out"}}
RESUMED_EDGE = modern("edge", MSExchangeTransport=RUNNING) | OFFLINE
STOPPED_NODE = older(clustered=True, ClusSvc=STOPPED)
WITH_5_5 = {"exchange55": {"optimizer": "begun"}}
REQUESTED = {"component_requests": {"ServerWideOffline": {"Maintenance": "Inactive"}}}
AFTER_A_RUN = {
    "nothing is in the way": (left_with() | INSTALLING, "interrupted"),
    "its installer runs": (left_with(installing="su"), "installer_running"),
    "another one runs": (left_with(other_installers=["msiexec.exe"]), "installer_running"),
    "half installed": (left_with(half_installed=True, broken_off="su"), "half_installed"),
    "broken off": (left_with(broken_off="cu"), "setup_broken_off"),
    "Setup of 2003 runs": (older(MSExchangeIS=STOPPED) | INSTALLING, "installer_running"),
    "no answer": (OFFLINE | {"unreachable": "no route"}, "unreachable"),
    "partly activated": (modern() | {"maintenance": {"leaving": True, "partly_returned": True}}, "partly_returned"),
    "Edge takes mail again": (RESUMED_EDGE, "partly_returned"),
    "but is held out of its pool": (RESUMED_EDGE | {"rotation": {**DRAINED["rotation"], "held": True}}, "interrupted"),
    "Edge without transport": (modern("edge") | OFFLINE, "interrupted"),
    "transport alone returns no Mailbox server": (modern(MSExchangeTransport=RUNNING) | OFFLINE, "interrupted"),
    "that run is alive": (left_with() | LIVE_LOCK, "being_updated"),
    "it repairs the store": (modern(MSExchangeIS=STOPPED) | STORE_HAD_FAILED | LIVE_LOCK, "being_updated"),
    "it has stopped the store": (modern(MSExchangeIS=STOPPED) | LIVE_LOCK, "being_updated"),
    "it has drained the server": (modern() | DRAINED | LIVE_LOCK, "being_updated"),
    "it is switching over": (modern() | {"policy_before_block": "Unrestricted"} | LIVE_LOCK, "in_service"),
    "held for other work": (left_with() | {"at_work": {"over": False, "out": "n1"}}, "held"),
    "its partner is held": (left_with() | {"at_work": {"over": False, "out": "n2"}}, "interrupted"),
    "a person's request": (modern() | REQUESTED, "manual_maintenance"),
    "the same out of its pool": (modern() | REQUESTED | DRAINED, "manual_maintenance"),
    "the run's own request": (modern() | REQUESTED | JUST_RETURNED, "in_service"),
    "a database is missing": (modern() | {"unwell": {"databases": ["DB1"], "no_mail": True}}, "not_recovered"),
    "it is active elsewhere": (modern() | {"unwell": {"databases": ["DB1"], "no_mail": False}}, "in_service"),
    "paused before the run": (modern(member=True) | PAUSED | {"maintenance": {"was_paused": True}}, "stopped"),
    "since 2013 a job explains nothing": (modern(MSExchangeIS=STOPPED) | JOB, "stopped"),
    "a node with only its job": (STOPPED_NODE | JOB, "interrupted"),
    "a node with the lock of other work": (STOPPED_NODE | {"at_work": {"over": True, "out": "n2"}}, "stopped"),
    "a lock explains nothing outside a cluster": (older(MSExchangeIS=STOPPED) | DEAD_LOCK, "stopped"),
    "an offline group of 5.5": (node(STORE) | WITH_5_5 | DEAD_LOCK, "interrupted"),
    "an online one": (node() | WITH_5_5 | DEAD_LOCK, "in_service"),
    "one of 2003 without saved owners": (node(STORE) | DEAD_LOCK, "stopped"),
    "the Optimizer was cut off": (older(MSExchangeIS=STOPPED) | WITH_5_5, "interrupted"),
    "a run has stopped 5.5": (
        older(MSExchangeIS=STOPPED) | {"exchange55": {"note": {"MSExchangeIS": RUNNING}}},
        "interrupted",
    ),
}


@pytest.mark.parametrize(("facts", "state"), AFTER_A_RUN.values(), ids=AFTER_A_RUN)
def test_the_state_that_a_later_run_finds(facts: dict[str, Any], state: str) -> None:
    complete_facts = read_host_facts(facts, "facts")
    assert server_state("n1", complete_facts) == state
    may_have_users = state in ("in_service", "unreachable") or facts is RESUMED_EDGE
    assert is_out_of_service("n1", complete_facts) is not may_have_users
