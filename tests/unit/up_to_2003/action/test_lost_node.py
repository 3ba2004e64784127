# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps that five minutes of silence end, and the proof that they need."""

from contextlib import nullcontext

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.preparations import MailStaysOffline
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    LOGON_REFUSED,
    HostError,
    Unreachable,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import no_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.lost_node import (
    GroupReturn,
    LostNodeWatch,
    find_way_back,
    is_lost,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster import operations
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer import virtual_server
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import setup_account
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory, ready
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

UPGRADE = ["take_offline", "move_group", "upgrade_virtual_server", "limit_owners", "bring_online"]


def plan_with(names, back="N1"):
    """Return a plan in which n2 gets EVS1 by these steps, after it has emptied itself."""
    steps = [
        {"index": index, "step": name, "host": "n2", "node": "N2", "node_host": "n2"}
        for index, name in enumerate(["move_group", *names])
    ]
    turn = {"node": "N2", "virtual_servers": [{"group": "EVS1", "back": back, "steps": steps[1:]}]}
    return {"steps": steps, "turns": {"n2": turn}, "peers": {"n2": ["n1"]}}


LIMITED = {
    "a service pack of Exchange 2003": (plan_with(UPGRADE), UPGRADE[:3]),
    "it cannot go back": (plan_with(UPGRADE, back=None), []),
    "it is upgraded already": (plan_with(["move_group", "limit_owners", "bring_online"]), []),
    "a hotfix, or Exchange 2000": (plan_with(["move_group", "limit_owners"]), []),
}


@pytest.mark.parametrize(("plan", "expected"), LIMITED.values(), ids=LIMITED)
def test_which_steps_are_limited(plan, expected):
    assert [step["step"] for step in plan["steps"] if find_way_back(plan, "n2", step)] == expected


@pytest.mark.parametrize(
    ("node_state", "group_state", "expected"),
    [("down", "partially_online", True), ("down", "online", False), ("up", "partially_online", False)],
)
def test_any_task_of_a_hotfix_of_5_5_is_limited_while_the_group_is_offline(node_state, group_state, expected):
    turn = {"node": "N2", "cluster": "mail", "goes_on": False, "virtual_servers": []}
    way = find_way_back({"turns": {"n2": turn}, "first_owners": {"mail": {"EVS1": "N1"}}}, "n2", no_step())
    cluster = {
        "nodes": {"N1": {"state": "up"}, "N2": {"state": node_state}},
        "groups": {"EVS1": {"virtual_server": True, "state": group_state, "owner": "N1", "resources": []}},
        "resources": {},
    }

    assert way == GroupReturn("EVS1", "N2", None)
    assert is_lost(cluster, way, has_begun=True) is expected


def watched(open_session=None, *, is_offline=True):
    """Return a session to n2, which is about to move EVS1."""
    world = world_of(CLUSTER)
    if is_offline:
        operations.take_offline(LabSession(world, "n1"), "EVS1")
    session = LabSession(world, "n2")
    plan = plan_with(UPGRADE)
    ask = open_session or (lambda host: nullcontext(LabSession(world, host, read_only=True)))
    session.caller.silence.watch = LostNodeWatch(session, lambda: (plan, plan["steps"][2]), ask).check
    return session


def move(session):
    """Return the type of the move's error, or None, and its minutes."""
    started = session.clock.now()
    kind = None
    try:
        operations.move_group(session, "EVS1", "N2", 900)
    except HostError as error:
        kind = type(error)
    return kind, int((session.clock.now() - started) / 60)


def kill(session, host):
    with session.world.clock.lock:
        session.world.hosts[host].crash(comes_back=False)


def disconnect(session, host, minutes):
    with session.world.clock.lock:
        session.world.mishaps.disconnect(host, minutes)


def test_a_dead_node_ends_the_step_after_five_minutes():
    session = watched()
    kill(session, "n2")
    assert move(session) == (MailStaysOffline, 5)


def test_a_virtual_server_that_still_has_mail_keeps_the_timeout():
    session = watched(is_offline=False)
    kill(session, "n2")
    assert move(session) == (WaitTimeout, 15)


@pytest.mark.parametrize("host", ["n2", None], ids=["the node", "both nodes"])
def test_a_network_that_drops_for_seven_minutes_ends_nothing(host):
    session = watched()
    disconnect(session, host, 7)
    assert move(session)[0] is None


def test_a_node_that_refuses_the_logon_is_asked_once():
    asked = []

    def refuse(host):
        asked.append(host)
        raise Unreachable("wrong password", why=LOGON_REFUSED)

    session = watched(refuse)
    kill(session, "n2")

    assert move(session) == (WaitTimeout, 15)
    assert asked == ["n1"]


def test_a_slow_store_on_a_node_that_responds_keeps_the_timeout():
    session = watched(lambda host: pytest.fail("no other node is needed"), is_offline=False)
    store = session.world.clusters["mail"].resource("Exchange Information Store (EVS1)")
    store.properties["PendingTimeout"] = 900_000
    store.stop_seconds = 480

    kind, minutes = move(session)

    assert kind is None
    assert minutes >= 8


@pytest.mark.parametrize(("is_upgraded", "expected"), [(False, MailStaysOffline), (True, WaitTimeout)])
def test_an_upgraded_virtual_server_cannot_go_back(monkeypatch, is_upgraded, expected):
    session = ready()

    def end_step():
        raise MailStaysOffline("n1 is down")

    def run_command(*unused):
        monkeypatch.setattr(virtual_server, "_read_if_upgraded", lambda *unused: {} if is_upgraded else None)
        kill(session, "n1")
        session.wait(session.boot_time, what="the command", timeout=60, tolerate=(Unreachable,))

    session.caller.silence.watch = end_step
    monkeypatch.setattr(virtual_server, "_run_custom_command", run_command)
    update = load()["exchange2003-sp2"]

    with pytest.raises(expected):
        virtual_server.upgrade(
            session, "EVS1", update, WorldDirectory(session), method="command", **setup_account(session.world)
        )
