# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An unusable package or catalogue file keeps updates from starting, but keeps no server out of service."""

import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    ALONE,
    FAILED,
    OCTOBER,
    ROLES,
    assert_restored,
    bench_with_short_setups,
    installations,
    interrupt,
)
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import SE, in_three_hours
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, unavailable

NEXT = "packages/Exchange2019-KB5999901-x64-en"
#: What happens to the files -> how, and a word of the message.
MISHAPS: dict[str, tuple[Callable[[Path], object], str]] = {
    "cabinet": (lambda folder: (folder / f"{NEXT}.cab").write_bytes(b"MSCF" + bytes(5000)), "cabextract"),
    "half copied": (lambda folder: (folder / f"{NEXT}.exe").write_bytes(b"MZ" + bytes(5000)), "KB5999901"),
    "no folder": (lambda folder: shutil.rmtree(folder / "packages"), "packages"),
    "no YAML": (lambda folder: (folder / CATALOGUE).write_text("a: [b"), CATALOGUE),
    "harmful": (lambda folder: (folder / "site.yml").write_text("harmful: {slow: {}}"), "harmful.slow"),
}


def with_folder(folder: Path) -> dict[str, Any]:
    (folder / "packages").mkdir()
    (folder / "site.yml").write_text("{}")
    return {"mailops_exchange_catalogue": [str(folder / name) for name in ("packages", CATALOGUE, "site.yml")]}


@pytest.mark.explore(release=["cabinet", "no YAML", "harmful"])
@pytest.mark.parametrize("mishap", MISHAPS)
def test_the_server_comes_back_restarted_and_no_update_starts(tmp_path: Path, mishap: str) -> None:
    happen, word = MISHAPS[mishap]
    with bench_with_short_setups(tmp_path, {**ALONE, "hosts": {"post": {**SE, "setup": {"exit_code": 3010}}}}) as lab:
        extra = with_folder(tmp_path)
        interrupt(lab, "installer_started")
        happen(tmp_path)
        run = lab.run(extra=extra)
        assert_restored(lab, run, "exchange_roll", "run/interrupted_server")
        assert installations(lab) == {"post": 1}
        assert lab.world.hosts["post"].pending_restart is False
        assert word in str(run.record["problems"])

        refused = lab.run(extra=extra | {"mailops_exchange_update": "pending-restart"})
        assert refused.status == FAILED
        assert refused.outcome == "refused"
        assert [row["id"] for row in refused.record["gates"] if row["result"] == "failed"] == ["package"]


@pytest.mark.parametrize("role", ["exchange_dag", "exchange2003_cluster"])
def test_a_member_comes_back_and_its_partner_is_not_begun(tmp_path: Path, role: str) -> None:
    estate, first = ROLES[role]
    with bench_with_short_setups(tmp_path, estate) as lab:
        extra = with_folder(tmp_path)
        interrupt(lab, "installer_started")
        MISHAPS["cabinet"][0](tmp_path)
        run = lab.run(extra=extra)
        lab.settle()
        assert run.status == FAILED
        assert unavailable(lab) == []
        assert list(installations(lab)) == [first]
        (tmp_path / f"{NEXT}.cab").unlink()
        assert lab.run(extra=extra).status == 0
        assert lab.world.referee.report()["violations"] == []


def test_a_run_does_not_wait_for_its_window_with_an_unusable_file(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        extra = with_folder(tmp_path)
        interrupt(lab, "installer_started", seconds=0)
        MISHAPS["no YAML"][0](tmp_path)
        run = lab.run(extra=extra | in_three_hours())
        assert_restored(lab, run, "exchange_roll", "run/interrupted_server")
        assert CATALOGUE in str(run.record["problems"])


def test_an_override_of_the_check_does_not_hide_the_file(tmp_path: Path) -> None:
    override = {"mailops_exchange_overrides": [{"gate": "package", "reason": "The share is checked by its owner."}]}
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        extra = with_folder(tmp_path)
        MISHAPS["cabinet"][0](tmp_path)
        run = lab.run(extra=extra | override)
        assert run.status == FAILED
        assert installations(lab) == {}
        assert "cabextract" in str(run.record["problems"])


@pytest.mark.explore(release=["preflight-cabinet", "plan-no YAML", "verify-no YAML"])
@pytest.mark.parametrize("mishap", ["cabinet", "no YAML"])
@pytest.mark.parametrize("playbook", ["preflight", "plan", "verify"])
def test_a_playbook_that_only_reads_fails_and_names_who_is_out_of_service(
    tmp_path: Path, playbook: str, mishap: str
) -> None:
    happen, word = MISHAPS[mishap]
    by_hand = {**SE, "components": {"ServerWideOffline": {"Maintenance": "Inactive"}}}
    with bench_with_short_setups(tmp_path, {**ALONE, "hosts": {"post": by_hand}}) as lab:
        extra = with_folder(tmp_path)
        happen(tmp_path)
        run = lab.run(playbook, extra=extra)
        assert run.status == FAILED
        assert run.record["manual_maintenance"] == ["post"]
        assert word in str(run.record["problems"])


def test_the_playbook_maintenance_needs_no_catalogue(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, ALONE) as lab:
        extra = with_folder(tmp_path)
        interrupt(lab, "out")
        MISHAPS["no YAML"][0](tmp_path)
        run = lab.run("maintenance", limit=["post"], extra=extra | {"maintenance": "left"})
        assert_restored(lab, run, "exchange_maintenance", "main", status=0)


@pytest.mark.explore(release=["half copied"])
@pytest.mark.parametrize("mishap", ["half copied", "no folder", "no YAML"])
def test_what_happens_to_the_files_after_the_plan_does_not_reach_the_run(tmp_path: Path, mishap: str) -> None:
    estate = {"update": [OCTOBER, "windows-updates"], "hosts": {"post": {**SE, "setup": {"exit_code": 3010}}}}
    with bench_with_short_setups(tmp_path, estate) as lab:
        extra = with_folder(tmp_path)
        after(lab, "installer_started", 30, lambda: MISHAPS[mishap][0](tmp_path))
        assert_restored(lab, lab.run(extra=extra), "exchange_mailbox_server", "main", status=0)
        assert not lab.world.hosts["post"].pending_restart
