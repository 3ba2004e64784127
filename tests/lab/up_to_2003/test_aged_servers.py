# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs over RPC on servers of many years."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.setup_watch import SetupWatch
from ansible_collections.mailops.exchange.tests.support.estates.aged import age
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, rehearse
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import round_trips


def installed_by(plan: dict[str, Any]) -> list[str]:
    return [step["object"] for step in plan["steps"] if step["step"] == "install_update"]


def test_ansible_playbook_updates_the_aged_example(tmp_path: Path) -> None:
    # At speed 0 no timeout depends on how fast this machine answers the many calls.
    run = rehearse(tmp_path, yaml.safe_load((ESTATES / "aged.yml").read_text(encoding="utf-8")) | {"speed": 0})
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    assert [run.referee["final"][host]["service_pack"] for host in ("mbx1", "n1", "n2")] == [3, 2, 2]
    assert run.times("mail/EVS1") == (1, 2)

    calls = [entry for entry in run.journal if entry["host"] in ("mbx1", "n1", "n2")]
    assert {entry["host"] for entry in calls if entry["channel"] == "rpc"} == {"mbx1", "n1", "n2"}
    assert not any(entry["channel"] == "winrm" for entry in calls)
    assert not any("Filelist" in entry["call"] for entry in calls)
    restarts = [entry["host"] for entry in calls if entry["call"].startswith("InitiateShutdown restart")]
    assert restarts.count("mbx1") == 1


def test_an_operators_second_release_of_a_hotfix_is_noticed_by_short_polls(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = "exchange2000-kb926666"
    package = {"file": "Exchange2000-KB926666-v2-x86-ENU.exe", "size": 2**20, "product": "2000", "hotfix": "KB926666"}
    host = {"os": "2000", "service_pack": 3, "age": age(1)}
    estate = complete({"update": key, "packages": {key: package}, "hosts": {"mbx1": host}, "speed": 0})
    polls: list[int] = []
    has_result = SetupWatch.has_result

    def counted_poll(watch: SetupWatch) -> bool:
        with round_trips() as trips:
            result = has_result(watch)
        polls.append(trips.count)
        return result

    monkeypatch.setattr(SetupWatch, "has_result", counted_poll)
    with bench(estate, tmp_path, extra={"mailops_exchange_setup_method": "operator"}) as lab:
        run = lab.run()
        keys = lab.world.hosts["mbx1"].registry.keys(r"HKLM\SOFTWARE\Microsoft\Updates\Exchange Server 2000\SP4")
    assert run.outcome == "done", run.record["problems"]
    assert [name.removeprefix("KB") for name in keys] == ["926666-v2"]
    assert len(polls) > 1
    # The names of all updates would take 640.
    assert max(polls) < 200


def test_a_second_release_of_a_hotfix_counts_as_that_hotfix(tmp_path: Path) -> None:
    updates = r"HKLM\SOFTWARE\Microsoft\Updates\Windows Server 2003\SP1"
    host = {"os_service_pack": 0, "service_pack": 0}
    estate = {"update": "exchange2003-sp1", "prerequisites": ["windows2003-kb831464"], "hosts": {"n1": host}}
    with calm_bench(tmp_path, estate) as lab:
        registry = lab.world.hosts["n1"].registry
        plan = lab.run("plan").plan
        assert "windows2003-kb831464" in installed_by(plan)

        registry.create(rf"{updates}\KB831464-v2")
        assert installed_by(lab.run("plan").plan) == ["exchange2003-sp1"]
