# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs on Exchange 2000 and 2003, whose Application log is full, has no event 1221, or shows a store's error."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.aging import fill_log
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage, last_lines

FULL = {"event_logs": {"Application": {"size_kb": 64, "days": 5}}}
#: The topology, and the channel to its servers.
SITES = {
    "2000-single": (Topology("2000", "single"), "rpc"),
    "2000-cluster": (Topology("2000", "cluster"), "rpc"),
    "2003-single": (Topology("2003", "single"), "winrm"),
    "2003-cluster": (Topology("2003", "cluster"), "winrm"),
    "2003-single-rpc": (Topology("2003", "single"), "rpc"),
    "2003-cluster-rpc": (Topology("2003", "cluster"), "rpc"),
}
every_site = pytest.mark.parametrize(("topology", "channel"), SITES.values(), ids=SITES)


def with_full_log(run: Ended, result: str) -> list[str]:
    return [row["host"] for row in run.record["gates"] if row["result"] == result and "is full" in row["observed"]]


def fill_log_of(stage: Stage, host: Host) -> None:
    with stage.world.clock.lock:
        fill_log(host, "Application", size_kb=64, retention_days=7, used_percent=100, days=5)


def enlarge_logs(stage: Stage) -> None:
    for host in stage.hosts.values():
        host.registry.set(r"HKLM\SYSTEM\CurrentControlSet\Services\Eventlog\Application", "MaxSize", "REG_DWORD", 2**24)


def forget_maintenance(stage: Stage) -> None:
    for host in stage.hosts.values():
        host.events = [event for event in host.events if event.id != 1221]


@pytest.mark.explore(release=["2000-single", "2003-cluster"])
@every_site
def test_a_log_that_fills_during_the_run_stops_it(tmp_path: Path, topology: Topology, channel: str) -> None:
    with Stage(topology, tmp_path) as stage:
        stage.build({"channel": channel})
        stage.on("installer_started", lambda host: fill_log_of(stage, host) if len(stage.installations) == 1 else None)
        run = stage.run()

        assert run.outcome == "stopped"
        assert len(stage.installations) == 1
        assert "Application log is full" in last_lines(run)
        assert stage.unserved() == []

        assert stage.run().outcome != "done"
        assert len(stage.installations) == 1

        enlarge_logs(stage)
        assert stage.run().outcome == "done"
        assert sorted(stage.installations) == ["ex1", "ex2"]


def test_a_log_that_fills_before_the_last_check_stops_the_run_and_its_rerun(tmp_path: Path) -> None:
    with Stage(Topology("2003", "cluster"), tmp_path) as stage:
        stage.build()
        stage.on("installer_started", lambda host: fill_log_of(stage, host) if len(stage.installations) == 2 else None)
        assert [stage.run().outcome != "done" for _run in range(2)] == [True, True]
        assert stage.unserved() == []

        enlarge_logs(stage)
        assert stage.run().outcome == "done"


def test_a_full_log_refuses_the_run_until_it_is_enlarged(tmp_path: Path) -> None:
    with Stage(Topology("2000", "single"), tmp_path) as stage:
        stage.build(FULL, names=("ex1",))
        refused = stage.run()
        assert with_full_log(refused, "failed") == ["ex1"]
        assert stage.installations == []

        enlarge_logs(stage)
        assert stage.run().outcome == "done"


def test_a_site_may_update_behind_a_full_log(tmp_path: Path) -> None:
    accepted = {
        "mailops_exchange_overrides": [{"gate": "services_enabled", "reason": "We check the stores ourselves."}],
        "mailops_exchange_databases_failure": "continue",
    }
    with Stage(Topology("2000", "single"), tmp_path) as stage:
        stage.build(FULL, names=("ex1",))
        run = stage.run(extra=accepted)

        assert run.outcome == "done"
        assert [task for task in run.record["due"] if "Application log is full" in task]


@pytest.mark.parametrize("beside", [[], ["exchange2003-sp2"]], ids=["alone", "beside one that the server has"])
def test_an_update_of_windows_without_a_restart_needs_no_log(tmp_path: Path, beside: list[str]) -> None:
    package: dict[str, Any] = {"file": "fix.exe", "product": "windows", "hotfix": "KB900001", "os": ["server2003"]}
    with Stage(Topology("2003", "single"), tmp_path) as stage:
        server = {"os_service_pack": 0, "service_pack": 2, **FULL}
        stage.build(server, names=("ex1",), imitated=False, update="windows-fix", packages={"windows-fix": package})
        catalogue = yaml.safe_load((tmp_path / "catalogue.yml").read_text(encoding="utf-8"))
        catalogue["windows-fix"] |= {
            "title": "A hotfix of Windows",
            "kind": "windows_hotfix",
            "product": "windows",
            "applies": {"os": ["server2003"], "os_service_pack": [0]},
            "from": [],
            "result": {"hotfix": "KB900001"},
            "command": '"{package}" /quiet /norestart',
            "exit_codes": {0: {"meaning": "success", "success": True}},
        }
        (tmp_path / "catalogue.yml").write_text(yaml.safe_dump(catalogue), encoding="utf-8")
        run = stage.run(extra={"mailops_exchange_update": ["windows-fix", *beside]})

        assert run.outcome == "done"
        assert stage.installations == ["ex1"]
        assert with_full_log(run, "warning") == ["ex1"]
        assert not [task for task in run.record["due"] if "Application log is full" in task]


@pytest.mark.explore(release=["2000-single", "2003-cluster-rpc"])
@every_site
def test_a_failed_mount_stops_the_run_without_event_1221(tmp_path: Path, topology: Topology, channel: str) -> None:
    with Stage(topology, tmp_path) as stage:
        stage.build({"channel": channel})
        stage.world.stores.logs_mounts = False
        forget_maintenance(stage)
        stage.fault(stage.hosts["ex2" if topology.is_cluster else "ex1"], "mount Mailbox Store")
        run = stage.run()

        assert run.outcome == "stopped"
        assert len(stage.installations) == 1
        assert "mailops_exchange_databases_failure: continue" in last_lines(run)
        assert stage.run().status != 0
        assert len(stage.installations) == 1


@pytest.mark.parametrize(("is_overwritten", "outcome"), [(False, "done"), (True, "stopped")])
def test_an_old_failure_is_excused_as_long_as_the_log_has_it(
    tmp_path: Path, is_overwritten: bool, outcome: str
) -> None:
    with Stage(Topology("2000", "single"), tmp_path) as stage:
        stage.build(names=("ex1",))
        host = stage.hosts["ex1"]
        forget_maintenance(stage)
        stage.fault(host, "mount Public Folder Store")
        stage.world.stores.mount(host, host.databases[-1])
        failure = [event for event in host.events if event.source == "MSExchangeIS"]
        for event in failure:
            host.events.remove(event)
            event.time -= 30 * 86400
        host.events[:0] = [] if is_overwritten else failure
        for record, event in enumerate((event for event in host.events if event.log == "Application"), 1):
            event.record = record
        run = stage.run()

        assert run.outcome == outcome
        assert ("databases_failure" in last_lines(run)) is is_overwritten


@pytest.mark.explore(release=["2003-single", "2000-cluster"])
@every_site
def test_a_store_that_dismounts_itself_fails_the_run(tmp_path: Path, topology: Topology, channel: str) -> None:
    with Stage(topology, tmp_path) as stage:
        stage.build({"channel": channel})
        stores = stage.world.stores

        def fail_first_mailbox_store() -> None:
            host, store = next(pair for pair in stores.running() if pair[1].kind == "mailbox")
            stores.fail(host, store, 1112 if topology.version == "2000" else 1159)

        def after_its_last_mount(kind: str, facts: dict[str, Any]) -> None:
            """Fail it during the second server's Setup, or when a virtual server has failed back."""
            is_back = (
                kind == "resource" and "Information Store" in facts["resource"].type and facts["state"] == "online"
            )
            if len(stage.installations) == 2 and (is_back if topology.is_cluster else kind == "installer_started"):
                stage.world.clock.after(5, fail_first_mailbox_store)

        stage.world.observers.append(after_its_last_mount)
        run = stage.run()

        assert run.status != 0
        assert "is dismounted after an error (event 1159 or 1112)" in last_lines(run)
