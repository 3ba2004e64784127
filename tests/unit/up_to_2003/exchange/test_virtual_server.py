# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Upgrading a virtual server on a simulated cluster."""

import math
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed, Refused, WaitTimeout
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.operations import (
    move_group,
    take_offline,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.state_reader import read_cluster
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.exchange.installer.virtual_server import (
    SETUP_LOG,
    fill_command,
    unmet_preconditions,
    upgrade,
)
from ansible_collections.mailops.exchange.tests.support.estates.upgradable_cluster import WorldDirectory, ready
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

TOOL = 'C:\\Site\\UpgradeVirtualServer.exe "{group}"'
ACCOUNT = "CONTOSO\\exsetup"


def run(session: LabSession, **options: Any) -> dict[str, Any]:
    password = next(a.password for a in session.world.accounts.values() if a.name == ACCOUNT)
    given = {"account": ACCOUNT, "password": password, "timeout": 1800, **options}
    return upgrade(session, "evs1", load()["exchange2003-sp2"], WorldDirectory(session), **given)


def test_a_vendors_disk_stays_online_for_the_upgrade() -> None:
    session = ready({"reacts_after": 60}, disk_type="Vendor Disk")
    assert take_offline(session, "EVS1")["after"]["resources"]["Disk E:"] == "online"
    assert run(session)["after"]["service_pack"] == 2


def test_a_manual_upgrade_times_out_without_an_operator() -> None:
    with pytest.raises(WaitTimeout) as caught:
        run(ready(), timeout=600)
    assert "Upgrade Exchange Virtual Server" in caught.value.remedy
    assert caught.value.details["trouble"]["id"] == "missing_upgrade_entry"


def test_a_node_on_which_the_entry_is_missing() -> None:
    session = ready({"reacts_after": 60})
    session.world.hosts["n1"].reinstall_needed = True
    session.world.hosts["n1"].log_event("Application", "MSExchangeCluster", 1025, "error", "was there before")
    with pytest.raises(CommandFailed) as caught:
        run(session, timeout=600)
    assert caught.value.details["trouble"]["id"] == "evicted_node"
    assert "Reinstall" in caught.value.remedy


def test_the_log_of_setup_tells_what_a_person_met() -> None:
    session = ready()
    files = session.world.hosts["n1"].files
    files.append(SETUP_LOG, b"[10:00:00] Error code 0XC1037B44 of another day\r\n")
    session.world.clock.after(120, lambda: files.append(SETUP_LOG, b"[12:00:00] Error code 0XC1037B44 (7D44): ...\r\n"))
    with pytest.raises(WaitTimeout) as caught:
        run(session, timeout=600)
    assert caught.value.details["trouble"]["id"] == "version_mismatch"
    assert "12:00:00" in caught.value.details["trouble"]["evidence"][0]


def test_a_tool_that_meets_other_versions_is_explained() -> None:
    session = ready()
    session.world.faults.load(
        [{"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44", "times": 1}]
    )
    with pytest.raises(CommandFailed) as caught:
        run(session, method="command", command=TOOL)
    assert "c1037b44" in caught.value.remedy
    assert caught.value.details["trouble"]["id"] == "version_mismatch"
    assert run(session, method="command", command=TOOL)["changed"] is True


def test_unmet_preconditions_are_reported_together() -> None:
    session = LabSession(world_of(CLUSTER), "n2")
    with pytest.raises(Refused) as caught:
        run(session)
    missing = " | ".join(entry["what"] for entry in caught.value.details["unmet"])
    assert caught.value.remedy == (
        "Install the update on N2 first. Take the resources of EVS1 offline, except addresses, names and disks."
        " Then move EVS1 to N2."
    )
    assert "it is on N1" in missing
    assert "N2 is not updated" in missing
    assert "must be offline" in missing
    assert session.changes == []


def test_each_precondition() -> None:
    session = ready()
    state = read_cluster(session)
    assert unmet_preconditions(state, "EVS1", "n1", True) == []
    dtc = next(name for name, entry in state.resources.items() if entry.type == "Distributed Transaction Coordinator")
    session.run(f'cluster res "{dtc}" /off /wait:60', changes=True)
    assert (
        "Distributed Transaction Coordinator" in unmet_preconditions(read_cluster(session), "EVS1", "n1", True)[0].what
    )
    session.run(f'cluster res "{dtc}" /on /wait:60', changes=True)
    session.run('cluster res "EVS1 IP Address" /off /wait:60', changes=True)
    assert any(
        "EVS1 IP Address" in entry.what for entry in unmet_preconditions(read_cluster(session), "EVS1", "n1", True)
    )
    assert all(entry.remedy for entry in unmet_preconditions(state, "Cluster Group", "N1", True))
    assert any("System Attendant" in entry.what for entry in unmet_preconditions(state, "Cluster Group", "N1", True))


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"method": "magic"}, "not a valid upgrade method"),
        ({"method": "command"}, "no command is set"),
        ({"method": "command", "command": "x {host}"}, "unknown placeholders"),
        ({"method": "command", "command": "x {"}, "cannot be parsed"),
        ({"method": "command", "command": "x", "account": None}, "an account"),
    ],
)
def test_missing_input_is_reported_before_anything_is_sent(options: dict[str, Any], message: str) -> None:
    session = ready()
    with pytest.raises(Refused, match=message):
        run(session, **options)
    assert session.changes == []


def test_a_hotfix_that_says_so_upgrades_it() -> None:
    session = ready({"reacts_after": 60})
    for node in ("n1", "n2"):
        session.world.hosts[node].hotfixes.append("KB926666")
    # The directory shows the later build a minute after the operator has chosen the menu entry.
    done = session.clock.now() + 60
    server = {"name": "EVS1", "product": "2003", "service_pack": 2, "serial_number": "Version 6.5"}

    class Later(WorldDirectory):
        def servers(self) -> dict[str, dict[str, Any]]:
            self.session.clock.sleep(5)
            return {"EVS1": {**server, "build": 7651 if self.session.clock.now() > done else 7638}}

    fix = {**load()["exchange2003-kb912442"], "upgrades_virtual_server": True}
    fix["result"] = {"hotfix": "KB926666", "build": 7651}
    result = upgrade(session, "EVS1", fix, Later(session), timeout=600)
    assert result["changed"] is True
    assert result["before"]["build"] == 7638
    assert result["after"]["build"] == 7651
    assert result["instructions"]


def test_commands_are_filled_in_for_a_command_file() -> None:
    assert fill_command("tool 50% {group} on {node}: {network_name}", "A & B", "EVS1", "N1") == (
        "tool 50%% A & B on N1: EVS1"
    )
    with pytest.raises(Refused):
        fill_command("tool {group}", 'x" & del', "EVS1", "N1")


COORDINATORS = {
    "it fails over": (60, True, 1, True),
    "it stays offline": (math.inf, True, 2, False),
    "there is none": (None, True, 0, False),
    "a user's task": (60, False, 0, False),
}
"""Seconds until it is online, whether the task is a run's, the minutes of the wait, and whether the upgrade begins."""


@pytest.mark.parametrize(("seconds", "is_ours", "minutes", "begins"), COORDINATORS.values(), ids=COORDINATORS)
def test_a_run_waits_for_a_coordinator_that_exists(
    seconds: float | None, is_ours: bool, minutes: int, begins: bool
) -> None:
    session = ready()
    session.caller.is_ours = is_ours
    cluster = session.world.clusters["mail"]
    (coordinator,) = (each for each in cluster.resources.values() if each.type == "Distributed Transaction Coordinator")
    coordinator.state = "offline"
    if seconds is None:
        del cluster.resources[coordinator.name]
    elif seconds < math.inf:
        session.world.clock.after(seconds, lambda: cluster.online_resource(coordinator.name))
    session.world.changed()
    started = session.clock.now()

    with pytest.raises(Refused, match="no command is set" if begins else "no Distributed Transaction Coordinator"):
        run(session, method="command")

    assert int((session.clock.now() - started) / 60) == minutes


@pytest.mark.parametrize(("is_ours", "words"), [(True, "The next run moves EVS1"), (False, "Run this task on N2")])
def test_the_advice_for_an_offline_virtual_server_on_another_node(is_ours: bool, words: str) -> None:
    session = ready()
    session.caller.is_ours = is_ours
    move_group(session, "EVS1", "N2", 900)
    with pytest.raises(Refused) as caught:
        run(session)
    assert words in caught.value.remedy
