# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Virtual servers of Exchange 2000 upgrade themselves when they come online on an updated node."""

from dataclasses import replace

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.virtual_server_troubles import (
    explain_failures,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions.virtual_server_recovery import (
    restore_virtual_server,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.model import ClusterState
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.operations import (
    bring_online,
    move_group,
    take_offline,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.service import stop_cluster_service
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.virtual_server import (
    upgrade,
    verify,
)
from ansible_collections.mailops.exchange.tests.support.estates.exchange2000 import (
    SP3,
    Setup,
    cluster,
    exchange2000_lab,
    opened,
)
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

UPGRADE_FAILS = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44"}


class Shown:
    """The lab's directory in the form that the actions read."""

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    def servers(self) -> dict[str, dict[str, object]]:
        server = self.lab.world.clusters["mail"].groups["EVS1"].virtual_server
        assert server is not None
        build = {2: 5762, 3: 6249}[server.service_pack]
        entry = {"product": "2000", "service_pack": server.service_pack, "build": build, "serial_number": "Version 6.0"}
        return {server.network_name.upper(): entry}


def updated(lab: Lab) -> Setup:
    """Install the service pack on the passive node."""
    hand = Setup(lab)
    hand.update_free_node("n2", SP3)
    return hand


def test_a_move_waits_for_the_databases_however_long_they_take() -> None:
    said: list[str] = []
    with exchange2000_lab(**cluster(database_minutes=60)) as lab:
        updated(lab)
        with opened(lab, "n2", said) as session:
            result = move_group(session, "EVS1", "N2", 14400)
            seen = verify(session, "EVS1", load()[SP3], Shown(lab), owner="n2", timeout=600)
    assert result["after"] == {"owner": "N2", "state": "online"}
    assert [event["event"] for event in result["events"]] == ["offline", "moved", "online"]
    assert result["events"][-1]["at"] - result["events"][0]["at"] > 60 * 60
    assert any("EVS1 is still coming online: if the store has to upgrade" in line for line in said)
    assert any("waiting for EVS1 to move from N1 to N2" in line for line in said)
    assert seen == {"owner": "N2", "state": "online", "version": {"service_pack": 3, "build": 6249}}


def test_the_service_of_a_node_is_not_stopped_beside_a_hotfix_whose_name_is_cut() -> None:
    """Windows 2000 reports only 15 characters of Exchange2000-KB870540-x86-ENU.exe."""
    package = load()["exchange2000-kb870540"]["package"]["file"]
    with exchange2000_lab(**cluster()) as lab, opened(lab, "n2") as session:
        with lab.world.clock.lock:
            lab.world.hosts["n2"].spawn(package, "CONTOSO\\exsetup", "interactive")
        with pytest.raises(Refused, match=r"an installer is running on this node: Exchange2000-KB\.exe"):
            stop_cluster_service(session, 600, [package])


def test_a_wait_that_costs_nothing_is_not_explained(monkeypatch: pytest.MonkeyPatch) -> None:
    said: list[str] = []
    with exchange2000_lab(**cluster(database_minutes=60)) as lab:
        updated(lab)
        with opened(lab, "n2", said) as session:
            monkeypatch.setattr(session.clock, "waits_take_no_time", True)
            move_group(session, "EVS1", "N2", 14400)
    assert [line for line in said if "still coming online" in line or "waiting for" in line] == []


def test_its_readings_are_seldom(monkeypatch: pytest.MonkeyPatch) -> None:
    calls: list[str] = []
    with exchange2000_lab(**cluster(database_minutes=60)) as lab:
        updated(lab)
        with opened(lab, "n2") as session:
            run = session.run
            monkeypatch.setattr(session, "run", lambda line, **how: calls.append(line) or run(line, **how))
            move_group(session, "EVS1", "N2", 14400)
    readings = [line for line in calls if line.startswith("cluster group") and "moveto" not in line]
    assert len(readings) < 5
    assert len([line for line in calls if "moveto" in line]) == 1


def test_the_time_can_be_over_and_the_move_goes_on() -> None:
    with exchange2000_lab(**cluster(database_minutes=90)) as lab:
        updated(lab)
        with opened(lab, "n2") as session:
            with pytest.raises(WaitTimeout):
                move_group(session, "EVS1", "N2", 600)
            # A repeated request waits for the move in progress, and does not start another one.
            result = move_group(session, "EVS1", "N2", 14400)
        assert result["changed"] is False
        group = lab.world.clusters["mail"].groups["EVS1"]
        assert group.owner == "N2"
        assert group.state == "online"


def test_an_upgrade_that_fails_leaves_mail_online_and_is_explained() -> None:
    with exchange2000_lab(**cluster(), faults=[UPGRADE_FAILS]) as lab:
        updated(lab)
        with opened(lab, "n2") as session:
            with (
                pytest.raises(CommandFailed, match="came back to, N1 and is online") as raised,
                explain_failures(session, "2000"),
            ):
                move_group(session, "EVS1", "N2", 14400)
            assert raised.value.details["trouble"]["id"] == "resource_upgrade_failed"
            assert "Cluster service account" in raised.value.remedy
            assert "Exchange Full Administrator" in raised.value.remedy
            assert [event["event"] for event in raised.value.details["events"]] == ["offline", "online"]
            # Nothing needs to be restored, and the next attempt works.
            assert restore_virtual_server(session, "EVS1", load()[SP3], Shown(lab), "N1", 600)["changed"] is False
            with pytest.raises(CommandFailed, match="online on N2"):
                verify(session, "EVS1", load()[SP3], Shown(lab), owner="N2", timeout=600)
            assert move_group(session, "EVS1", "N2", 14400)["after"] == {"owner": "N2", "state": "online"}


def test_brought_online_on_an_updated_node_it_upgrades_itself_too() -> None:
    with exchange2000_lab(**cluster(database_minutes=30)) as lab:
        updated(lab)
        with opened(lab, "n2") as session:
            take_offline(session, "EVS1")
            move_group(session, "EVS1", "N2", 600)
            result = bring_online(session, "EVS1", 14400)
            assert result["after"]["state"] == "online"
            seen = verify(session, "EVS1", load()[SP3], Shown(lab), owner=None, timeout=600)
    assert seen["version"] == {"service_pack": 3, "build": 6249}


def test_a_virtual_server_whose_level_the_directory_does_not_show_is_not_verified() -> None:
    with exchange2000_lab(**cluster()) as lab, opened(lab, "n1") as session:
        with pytest.raises(CommandFailed, match="Active Directory does not show it upgraded to Exchange 2000"):
            verify(session, "EVS1", load()[SP3], Shown(lab), owner="N1", timeout=60)
        with pytest.raises(Refused, match="without Active Directory"):
            verify(session, "EVS1", load()[SP3], None, owner="N1", timeout=60)
        # A hotfix does not upgrade virtual servers, so there is only owner and state to check.
        seen = verify(session, "EVS1", load()["exchange2000-kb870540"], None, owner="N1", timeout=60)
        assert seen == {"owner": "N1", "state": "online"}
        with pytest.raises(Refused, match="upgrades itself"):
            upgrade(session, "EVS1", load()[SP3], Shown(lab))


def with_unknown(calm: ClusterState) -> ClusterState:
    """Return a state in which EVS1 is starting, and one of its resources has an unknown state."""
    resources = dict(calm.resources)
    own = list(calm.resources_of("EVS1"))
    resources[own[0]] = replace(resources[own[0]], state="online_pending")
    resources[own[1]] = replace(resources[own[1]], state="unknown")
    groups = {**calm.groups, "EVS1": replace(calm.groups["EVS1"], state="unknown")}
    return replace(calm, resources=resources, groups=groups)


def test_other_pending_cluster_states_get_no_extra_time() -> None:
    calm = read_cluster(LabSession(world_of(CLUSTER), "n2"))
    assert calm.transient_states == []
    assert calm.coming_online == []

    def moving(**resources: str) -> list[str]:
        changed = {name: replace(entry, state=resources.get(entry.group, "online"))
                   for name, entry in calm.resources.items()}  # fmt: skip
        groups = {name: replace(group, state="pending" if name in resources else "online")
                  for name, group in calm.groups.items()}  # fmt: skip
        return replace(calm, resources=changed, groups=groups).coming_online

    quorum = next(name for name, group in calm.groups.items() if group.quorum)
    assert moving(EVS1="online_pending") == moving(EVS1="pending") == ["EVS1"]
    assert moving(EVS1="offline_pending") == moving(EVS1="unknown") == []
    assert moving(EVS1="online_pending", **{quorum: "online_pending"}) == []
    assert with_unknown(calm).coming_online == ["EVS1"]
    joining = {name: replace(node, state="joining") for name, node in calm.nodes.items()}
    group = {**calm.groups, "EVS1": replace(calm.groups["EVS1"], state="pending")}
    resources = {
        name: replace(entry, state="online_pending") if entry.group == "EVS1" else entry
        for name, entry in calm.resources.items()
    }
    assert replace(calm, nodes=joining, groups=group, resources=resources).coming_online == []
