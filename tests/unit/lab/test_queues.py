# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The queues of a server while it is drained, and messages that never leave them."""

import pytest

from ansible_collections.mailops.exchange.lab.exchange.edge import COUNTERS
from ansible_collections.mailops.exchange.lab.powershell.organization import Queue
from ansible_collections.mailops.exchange.lab.rehearsal.world_factory import make_world

from .exchange_shell import Shell, estate


def queues(shell: Shell, server: str) -> dict[str, tuple[str, str, int]]:
    rows = shell("Get-Queue", Server=server)
    return {row["Identity"].text: (row["DeliveryType"].text, row["NextHopDomain"], row["MessageCount"]) for row in rows}


def test_poison_messages_outlast_a_drain_and_a_restart() -> None:
    hosts = {"ex1": {"product": "2019", "poison_messages": 3}, "ex2": {"product": "2019", "site": "Rome"}}
    shell = Shell(make_world(estate(hosts=hosts)))
    poison, shadow = ("Undefined", "Poison Message", 3), ("ShadowRedundancy", "ex2.contoso.example", 40)
    assert queues(shell, "ex1") == {
        r"EX1\3": ("SmtpDeliveryToMailbox", "mailbox databases", 6),
        r"EX1\4": ("SmtpRelayToRemoteAdSite", "rome", 6),
        r"EX1\Poison": poison,
        r"EX1\Shadow\20": shadow,
    }
    asked = {"Component": "HubTransport", "Requester": "Maintenance", "State": "Draining"}
    shell("Set-ServerComponentState", Identity="ex1", **asked)
    shell.world.hosts["ex1"].shutdown()
    shell.passes(1800)
    shell("Redirect-Message", Server="ex1", Target="ex2.contoso.example", Confirm=False)
    for unused_look in range(2):
        left = {name: each for name, each in queues(shell, "ex1").items() if each[2]}
    assert left == {r"EX1\Poison": poison, r"EX1\Shadow\20": shadow}
    assert r"EX2\Poison" not in queues(shell, "ex2")


def test_no_more_than_a_thousand_are_shown_unless_asked_for() -> None:
    shell = Shell(make_world(estate(hosts={"ex1": {"product": "2019"}})))
    shell.here.queues[:] = [Queue(str(number)) for number in range(1100)]
    sizes = ({}, {"ResultSize": 5}, {"ResultSize": "Unlimited"})
    assert [len(shell("Get-Queue", Server="ex1", **size)) for size in sizes] == [1000, 5, 1100]


def test_an_edge_server_counts_them_apart() -> None:
    world = make_world(estate(hosts={"edge1": {"product": "2019", "role": "edge", "poison_messages": 2}}))
    host = world.hosts["edge1"]
    found = host.counters[COUNTERS.lower()][1](host)
    waiting = sum(number for name, number in found[0].items() if name != "Name" and "Aggregate" in name)
    assert found[0]["PoisonQueueLength"] == 2
    assert waiting == 40


def test_who_has_no_queues() -> None:
    with pytest.raises(AssertionError, match="client_access has no queues; expected 0"):
        estate(hosts={"cas1": {"product": "2013", "role": "client_access", "poison_messages": 2}})
