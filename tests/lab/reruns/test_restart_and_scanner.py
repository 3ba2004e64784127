# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server comes back restarted and with its mail scanner, whatever update has left it, and however long ago."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    ALONE,
    FAILED,
    ROLES,
    assert_restored,
    bench_with_short_setups,
    interrupt,
)
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import SE
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import Seen, site_tool
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

SCANNED = {**ALONE, "hosts": {"post": {**SE, "services": {"ScanMail_Master": "running"}}}}
STANDING = {"mailops_exchange_overrides": [{"gate": "backup_system_state", "reason": "The backup team watches it."}]}
NO_BUILD = {"host": "post", "on": "answer CIM_DataFile Version", "do": "missing", "after": "out", "times": 9999}
NOT_APPROVED = {"approved_plan": "0" * 64}


def later(lab: Bench) -> None:
    """Let more time pass than a saved progress counts. The nightly backups go on."""
    wait(lab, 8 * 86400.0)
    with lab.world.clock.lock:
        for host in lab.world.machines.values():
            lab.world.backups.take(host)
        lab.world.backups.run_started()


def last_lines(run: Ended) -> str:
    return "\n".join(summary(run.record, "record.html"))


def pending(lab: Bench) -> list[str]:
    return [name for name, host in lab.world.hosts.items() if host.pending_restart]


@pytest.mark.explore(release=["exchange_dag"])
@pytest.mark.parametrize("role", ["exchange_mailbox_server", "exchange_dag"])
def test_a_much_later_run_makes_the_restart_of_interrupted_windows_updates(tmp_path: Path, role: str) -> None:
    estate, first = ROLES[role]
    with bench_with_short_setups(tmp_path, {**estate, "update": "windows-updates"}) as lab:
        interrupt(lab, "installer_ended", seconds=0)
        assert pending(lab) == [first]
        later(lab)
        assert_restored(lab, lab.run(extra=STANDING), "exchange_mailbox_server", "main", status=0)
        assert pending(lab) == []


@pytest.mark.explore(release=["3010-extra0-main-0", "3010-extra2-put_back-2"])
@pytest.mark.parametrize(
    ("code", "extra", "file", "status"),
    [
        (3010, {}, "main", 0),
        (0, {}, "main", 0),
        (3010, {"mailops_exchange_disk_space": 99999999}, "put_back", FAILED),
    ],
)
def test_a_run_with_another_update_makes_the_restart_of_an_earlier_one(
    tmp_path: Path, code: int, extra: dict[str, Any], file: str, status: int
) -> None:
    with bench_with_short_setups(tmp_path, {**ALONE, "hosts": {"post": {**SE, "setup": {"exit_code": code}}}}) as lab:
        interrupt(lab, "installer_started")
        later(lab)
        seen = Seen(lab)
        tool = site_tool(tmp_path, [{"ansible.builtin.set_fact": {"update_tasks_restart": False}}])
        assert_restored(lab, lab.run(extra=STANDING | tool | extra), "exchange_mailbox_server", file, status)
        assert (seen.restarts, pending(lab)) == (["post"], [])


def test_a_restart_that_fails_after_a_failed_update_is_a_follow_up_task(tmp_path: Path) -> None:
    estate = {"update": "windows-updates", "hosts": {"post": SE}}
    with bench_with_short_setups(tmp_path, estate) as lab:
        refusal = tmp_path / "restart.yml"
        refusal.write_text("- ansible.builtin.fail: {msg: The hypervisor refuses.}")
        interrupt(lab, "installer_ended", seconds=0)
        later(lab)
        run = lab.run(extra={"mailops_exchange_step_tasks": {"restart_host": str(refusal)}})
        assert (run.status, unavailable(lab), pending(lab)) == (FAILED, [], ["post"])
        assert "post needs a restart after its update, which could not be made. The hypervisor refuses." in last_lines(
            run
        )


def test_an_unreadable_server_is_not_restarted_if_nothing_was_installed(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE, NO_BUILD) as lab:
        seen = Seen(lab)
        assert_restored(lab, lab.run(), "exchange_mailbox_server", "put_back")
        assert seen.restarts == []


def test_an_unreadable_server_is_restarted_if_the_result_of_its_tasks_was_refused(tmp_path: Path) -> None:
    endless = {"update_tasks_again": True, "update_tasks_restart": False, "update_tasks_articles": ["KB5000001"]}
    with bench_with_short_setups(tmp_path, ALONE, NO_BUILD) as lab:
        lab.may_break(8, because="the update is a task file, so its restart follows no installer")
        seen = Seen(lab)
        run = lab.run(extra=site_tool(tmp_path, [{"ansible.builtin.set_fact": endless}]))
        lab.settle()
        assert "was installed twice" in run.record["problems"][0]["what"]
        assert run.status == FAILED
        assert seen.restarts == ["post"]
        assert unavailable(lab) == []


@pytest.mark.parametrize("night", ["ordinary", "failed", "interrupted"])
def test_the_mail_scanner_runs_before_the_server_takes_mail(tmp_path: Path, night: str) -> None:
    faults = [{"host": "post", "on": "install", "do": "exit", "code": 1603}] * (night == "failed")
    with bench_with_short_setups(tmp_path, SCANNED, *faults) as lab:
        if night == "interrupted":
            interrupt(lab, "installer_started")
        run = lab.run(extra=NOT_APPROVED if night == "interrupted" else {})
        lab.settle()
        changes = [entry["call"].lower() for entry in run.calls if entry["changes"]]
        # The state file names the scanner and the component, too.
        changes = [call for call in changes if "server.json" not in call]
        scanning = max(at for at, call in enumerate(changes) if "scanmail_master" in call)
        mail = max(at for at, call in enumerate(changes) if "serverwideoffline" in call)
        assert scanning < mail
        assert "inactive" not in changes[mail]
        assert unavailable(lab) == []


def test_ending_maintenance_mode_by_its_playbook_starts_the_scanner_and_names_the_restart(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, SCANNED) as lab:
        interrupt(lab, "installer_started")
        run = lab.run("maintenance", limit=["post"], extra={"maintenance": "left"})
        assert run.status == 0
        assert unavailable(lab) == []
        assert lab.world.hosts["post"].service_manager.find("ScanMail_Master").state == "running"
        assert "post needs a restart, which maintenance=left does not make" in last_lines(run)


@pytest.mark.explore(release=["22"])
@pytest.mark.parametrize("minutes", [12, 22])
def test_a_late_store_is_waited_for_before_its_databases_are_mounted(tmp_path: Path, minutes: int) -> None:
    estate = {"update": "pending-restart", "hosts": {"post": {**SE, "pending_restart": True}}}
    with bench(complete({"speed": 0, "weather": "calm", **estate}), tmp_path) as lab:
        late = [{"host": "post", "on": "start MSExchangeIS", "do": "late", "minutes": minutes}]
        after(lab, "shutdown", 0, lambda: lab.world.faults.load(late))
        assert_restored(lab, lab.run(), "exchange_mailbox_server", "main", status=0)
