# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_owners, from its options to the commands that a node of the lab gets."""

from typing import Any
from unittest.mock import patch

import pytest

from ansible_collections.mailops.exchange.plugins.action.cluster_owners import ActionModule
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import run_task
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import (
    both_timeouts,
    cluster_responds_late,
    failing,
    ignoring,
    losing,
    lost_connections,
    set_service,
)

ATTENDANT = "Exchange System Attendant (EVS1)"


def cluster_owners(node: LabSession, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run_task(node, ActionModule, {"resource": ATTENDANT, **options}, check_mode)


def possible_owners(node: LabSession) -> list[str]:
    resources = node.world.clusters["mail"].groups["EVS1"].resources
    return next(resource.possible_owners for resource in resources if resource.name == ATTENDANT)


def test_a_node_is_removed_once_and_added_again(node: LabSession) -> None:
    result = cluster_owners(node, nodes=["N1"])

    assert result["changed"]
    assert result["after"]["possible_owners"] == possible_owners(node) == ["N1"]
    assert result["before"] == {"possible_owners": ["N1", "N2"]}
    assert result["msg"] == f"{ATTENDANT} can be owned by N1."
    assert not cluster_owners(node, nodes=["N1"])["changed"]

    assert cluster_owners(node, nodes=["N1", "N2"])["changed"]
    assert possible_owners(node) == ["N1", "N2"]
    assert node.changes == [f'cluster res "{ATTENDANT}" /removeowner:"N2"', f'cluster res "{ATTENDANT}" /addowner:"N2"']


def test_check_mode_predicts_the_change(node: LabSession) -> None:
    result = cluster_owners(node, nodes=["n1.contoso.example"], check_mode=True)

    assert node.changes == []
    assert result["changed"]
    assert result["before"] == {"possible_owners": ["N1", "N2"]}
    assert result["after"] == {"possible_owners": ["N1"]}


def test_check_mode_compares_the_task_with_its_step(node: LabSession) -> None:
    step = {"step": "limit_owners", "before": {"possible_owners": ["N1", "N2"]}, "after": {"possible_owners": ["N1"]}}

    assert cluster_owners(node, nodes=["N1"], step=step, check_mode=True)["changed"]
    assert cluster_owners(node, nodes=["N2"], step=step, check_mode=True)["failed"]


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"nodes": ["N1"], "resource": "Printer"}, "no resource Printer"),
        ({"nodes": ["N1", "N9"]}, "no node N9"),
        ({"nodes": ["N2"]}, "is on N1, which would no longer"),
        ({"nodes": []}, "no possible owner"),
    ],
)
def test_refused_before_any_change(node: LabSession, options: dict[str, Any], message: str) -> None:
    result = cluster_owners(node, **options)

    assert result["failed"]
    assert message in result["msg"]
    assert node.changes == []


def test_a_cluster_that_responds_late_is_waited_for(node: LabSession) -> None:
    with cluster_responds_late(node.world):
        result = cluster_owners(node, nodes=["N1"])

    assert result["after"]["possible_owners"] == possible_owners(node) == ["N1"]


@both_timeouts
def test_a_change_that_the_cluster_accepts_late_is_repeated(node: LabSession, timeout: int, in_time: bool) -> None:
    with cluster_responds_late(node.world, "/removeowner"):
        result = cluster_owners(node, nodes=["N1"], timeout=timeout)

    assert result["failed"] is not in_time, result["msg"]
    assert (possible_owners(node) == ["N1"]) is in_time


@pytest.mark.parametrize(
    ("switch", "before", "wanted"), [("/removeowner", ["N1", "N2"], ["N1"]), ("/addowner", ["N1"], ["N1", "N2"])]
)
def test_a_failed_command_fails_the_task(node: LabSession, switch: str, before: list[str], wanted: list[str]) -> None:
    cluster_owners(node, nodes=before)

    with failing(f"cluster {switch}"):
        result = cluster_owners(node, nodes=wanted)

    assert result["failed"] is True
    assert result["exit_code"] == 5
    assert possible_owners(node) == before


def test_check_mode_refuses_a_cluster_that_stops_between_its_readings(node: LabSession) -> None:
    """Check mode reads the cluster a second time, to report the owners."""
    preview = ActionModule.preview

    def stop_first(*arguments: Any) -> Any:
        set_service(node.world.hosts["n1"], "ClusSvc", "stopped")
        return preview(*arguments)

    with patch.object(ActionModule, "preview", stop_first):
        result = cluster_owners(node, nodes=["N1"], check_mode=True)

    assert result["failed"]
    assert f"no resource {ATTENDANT}" in result["msg"]


@pytest.mark.ci
def test_the_timeout_ends_the_wait_for_the_cluster(node: LabSession) -> None:
    with cluster_responds_late(node.world):
        result = cluster_owners(node, nodes=["N1"], timeout=30)
    assert result["failed"] is True
    assert node.changes == []


@pytest.mark.release
@lost_connections
def test_only_a_command_that_was_lost_is_repeated(
    node: LabSession, times: int, arrives: bool, attempts: int, works: bool
) -> None:
    with losing("/removeowner", times, arrives=arrives) as sent:
        result = cluster_owners(node, nodes=["N1"])
    assert result["failed"] == (not works), result["msg"]
    assert len(sent) == attempts, result["msg"]
    assert (possible_owners(node) == ["N1"]) is works


@pytest.mark.release
def test_exit_code_0_without_an_effect_fails_the_task(node: LabSession) -> None:
    with ignoring("/removeowner"):
        result = cluster_owners(node, nodes=["N1"])
    assert result["failed"]
    assert "the possible owners stay N1, N2" in result["msg"]
