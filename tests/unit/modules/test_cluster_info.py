# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_info: what it reads from a node of the lab, and what it can expect of a group."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action.cluster_info import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import run_task, server_session
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    both_timeouts,
    cluster_responds_late,
    failing,
    store_is_late,
)


def cluster_info(node: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(node, ActionModule, options, check_mode)


def test_the_cluster_is_read_alike_in_check_mode(node: LabSession) -> None:
    result = cluster_info(node)

    assert result["failed"] is False
    assert result["changed"] is False
    assert result["cluster"]["nodes"] == {"N1": {"id": 1, "state": "up"}, "N2": {"id": 2, "state": "up"}}
    owners = {name: group["owner"] for name, group in result["cluster"]["groups"].items()}
    assert owners == {"Cluster Group": "N1", "EVS1": "N1", "File Share": "N2"}
    assert any("cluster group" in line for line in node.lines)
    assert cluster_info(node, check_mode=True)["cluster"] == result["cluster"]
    assert node.changes == []


def test_a_standalone_server_is_no_failure() -> None:
    result = cluster_info(server_session())

    assert result["failed"] is False
    assert result["cluster"]["service"] == "absent"


def test_a_group_that_is_as_expected(node: LabSession) -> None:
    expect = {"group": "evs1", "owner": "n1.contoso.example", "state": "online", "version": {"service_pack": 1}}

    assert not cluster_info(node, expect=expect)["failed"]


@pytest.mark.parametrize(
    ("expect", "message"),
    [
        ({"group": "EVS9"}, "no group EVS9"),
        ({"group": "EVS1", "owner": "N2", "state": "offline"}, "owner is N1, not N2, state is online, not offline"),
        ({"group": "EVS1", "version": {"service_pack": 2}}, "service pack 1, not 2"),
        ({"group": "EVS1", "version": {"service_pack": 0}}, "service pack 1, not 0"),
        ({"group": "File Share", "version": {"service_pack": 1}}, "only be read on its owner N2"),
    ],
)
def test_a_group_that_is_not_as_expected(node: LabSession, expect: dict[str, Any], message: str) -> None:
    result = cluster_info(node, expect=expect)

    assert result["failed"]
    assert message in result["msg"]


def test_check_mode_assumes_a_move_only_to_a_node_that_exists(node: LabSession) -> None:
    assert not cluster_info(node, expect={"group": "EVS1", "owner": "N2"}, check_mode=True)["failed"]
    assert cluster_info(node, expect={"group": "EVS1", "owner": "N9"}, check_mode=True)["failed"]


@both_timeouts
def test_a_moving_group_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    store_is_late(node.world, monkeypatch, "offline")
    with node.world.clock.lock:
        node.world.clusters["mail"].move_group("EVS1", "N2")

    result = cluster_info(node, settle=timeout, expect={"group": "EVS1", "owner": "N2", "state": "online"})

    assert result["failed"] is not in_time, result["msg"]


@both_timeouts
def test_a_cluster_that_responds_late_is_waited_for(node: LabSession, timeout: int, in_time: bool) -> None:
    with cluster_responds_late(node.world):
        result = cluster_info(node, reach_timeout=timeout)

    assert ("cluster" in result) is in_time


def test_a_failed_reading_is_no_empty_cluster(node: LabSession) -> None:
    with failing("cluster"):
        result = cluster_info(node)

    assert result["failed"]
    assert "cluster" not in result


@pytest.mark.parametrize(("build", "is_reached"), [(7225, True), (7226, True), (7227, False)])
def test_the_owner_needs_the_expected_build_or_a_later_one(node: LabSession, build: int, is_reached: bool) -> None:
    result = cluster_info(node, expect={"group": "EVS1", "version": {"service_pack": 1, "build": build}})

    assert result["failed"] is not is_reached, result["msg"]


@pytest.mark.ci
@pytest.mark.parametrize(
    ("expect", "fails"),
    [
        ({"state": "offline"}, False),
        ({"version": {"service_pack": 2}}, False),
        ({"version": {"service_pack": 0}}, True),
    ],
    ids=str,
)
def test_check_mode_assumes_what_an_earlier_task_can_bring(
    node: LabSession, expect: dict[str, Any], fails: bool
) -> None:
    assert cluster_info(node, expect={"group": "EVS1", **expect}, check_mode=True)["failed"] is fails
