# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The internal action host_info, when the host or its cluster is late. ``tests/unit/action`` tests its facts."""

import pytest

from ansible_collections.mailops.exchange.plugins.action import host_info
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import opened
from ansible_collections.mailops.exchange.tests.support.estates.exchange2003 import machine, run_task
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession
from ansible_collections.mailops.exchange.tests.unit.modules.mishaps import both_timeouts, responds_late, store_is_late


@pytest.mark.release
@both_timeouts
def test_a_host_that_is_starting_is_waited_for(server: LabSession, timeout: int, in_time: bool) -> None:
    responds_late(machine(server))
    result = run_task(server, host_info.ActionModule, {"updates": ["exchange2003-sp2"], "reach_timeout": timeout})
    assert ("found" in result) is in_time


@pytest.mark.release
@both_timeouts
def test_a_group_that_is_moving_is_waited_for(
    node: LabSession, monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    store_is_late(node.world, monkeypatch, "offline")
    with node.world.clock.lock:
        node.world.clusters["mail"].move_group("EVS1", "N2")

    result = run_task(node, host_info.ActionModule, {"updates": ["exchange2003-sp2"], "settle": timeout})

    assert bool(result["cluster_problem"]) is not in_time
    if in_time:
        group = result["cluster"]["groups"]["EVS1"]
        assert group["owner"] == "N2"
        assert group["state"] == "online"


@pytest.mark.release
@both_timeouts
def test_a_store_of_exchange_2000_has_a_timeout_of_its_own(
    monkeypatch: pytest.MonkeyPatch, timeout: int, in_time: bool
) -> None:
    hosts = {name: {"cluster": "mail", "os": "2000", "product": "2000", "service_pack": 2} for name in ("n1", "n2")}
    options = {"updates": ["exchange2000-sp3"], "settle": 10, "database_timeout": timeout}
    with modern_lab(update="exchange2000-sp3", hosts=hosts, clusters=CLUSTER["clusters"]) as lab:
        LabSession(lab.world, "n1").run('cluster group "EVS1" /off /wait:900', changes=True)
        store_is_late(lab.world, monkeypatch, "online")
        with lab.world.clock.lock:
            lab.world.clusters["mail"].online_group("EVS1")

        result = on(opened(lab, "n1"), host_info.ActionModule, options)

    if in_time:
        assert result["cluster"]["groups"]["EVS1"]["state"] == "online"
    else:
        assert "EVS1 to come online" in result["cluster_problem"]
