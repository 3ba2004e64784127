# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A backup that is running when the maintenance window opens, and certificates that have expired before it."""

import time

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

SU = {"speed": 0, "weather": "calm", "update": "exchange-2026-10-su"}
WINDOW = {"mailops_exchange_stop_after": "+6h"}
WAITS = "The run waits for that"


def estate(**backups):
    return complete({**SU, "hosts": {"ex1": {"product": "se", "backups": {"running": True, **backups}}}})


def backup(lab, host="ex1", *, running):
    with lab.world.clock.lock:
        lab.world.estate["hosts"][host].setdefault("backups", {})["running"] = running
        if not running:
            lab.world.backups.take(lab.world.hosts[host])


def failed_checks(run):
    return {row["id"] for row in run.record["gates"] if row["result"] == "failed"}


def test_the_run_starts_when_the_backup_has_completed(tmp_path, capsys):
    """The last full backup is too old until then."""
    shown = []

    def complete_after_two_readings(kill):
        shown.append(capsys.readouterr().out)
        if WAITS in shown[-1] and "".join(shown).count(WAITS) == 2:
            assert not lab.world.referee.today.final(lab.world.hosts["ex1"])["components"]
            backup(lab, running=False)

    with bench(estate(databases=25), tmp_path, extra=WINDOW) as lab:
        run = lab.run(between=complete_after_two_readings)
    assert run.outcome == "done"
    assert run.status == 0
    assert failed_checks(run) == set()
    assert "".join(shown).count(WAITS) == 2


@pytest.mark.parametrize(
    ("settings", "readings"),
    [
        ({**WINDOW, "mailops_exchange_backup_timeout": 300}, 3),
        ({"mailops_exchange_stop_after": "+2min"}, 2),
        ({**WINDOW, "mailops_exchange_backup_timeout": 0}, 0),
        ({"mailops_exchange_stop_after": "2000-01-01 00:00"}, 0),
        ({}, 0),
    ],
)
def test_the_wait_has_an_end(tmp_path, capsys, settings, readings):
    with bench(estate(), tmp_path, extra=settings) as lab:
        run = lab.run()
    assert (run.outcome, run.status, run.steps, failed_checks(run)) == ("refused", 2, [], {"backup_running"})
    assert capsys.readouterr().out.count(WAITS) == readings


def test_a_run_that_would_be_refused_anyway_does_not_wait(tmp_path, capsys):
    full = estate()
    full["hosts"]["ex1"]["free_mb"] = 100
    with bench(full, tmp_path, extra=WINDOW) as lab:
        assert failed_checks(lab.run()) == {"backup_running", "disk_space"}
    assert WAITS not in capsys.readouterr().out


def test_a_server_in_maintenance_mode_does_not_wait_for_a_backup(tmp_path, capsys):
    def kill_in_maintenance(kill):
        if lab.world.referee.today.final(lab.world.hosts["ex1"])["components"]:
            kill()

    with bench(complete({**SU, "hosts": {name: {"product": "se"} for name in ("ex1", "ex2")}}), tmp_path) as lab:
        assert lab.run(between=kill_in_maintenance).killed
        backup(lab, "ex2", running=True)
        lab.run(extra=WINDOW)
        assert not lab.world.referee.today.final(lab.world.hosts["ex1"])["components"]
    assert WAITS not in capsys.readouterr().out


def test_the_checks_before_the_window_look_at_that_night(tmp_path):
    """The backup will be over by then, and the certificate will have expired."""
    early = estate()
    early["hosts"]["ex1"]["certificate_ends"] = 48
    start = time.strftime("%A %H:%M UTC", time.gmtime(time.time() + 3 * 86400))
    with bench(early, tmp_path) as lab:
        assert failed_checks(lab.run("preflight")) == {"backup_running"}
        assert failed_checks(lab.run("preflight", extra={"mailops_exchange_start_after": start})) == {"certificates"}


def test_expired_certificates_do_not_keep_windows_updates_from_a_server(tmp_path):
    hosts = {"ex1": {"product": "se", "certificate_ends": -9000}}
    expired = {**SU, "update": "windows-updates", "hosts": hosts, "auth_certificate": {"ends": -168}}
    with bench(complete(expired), tmp_path) as lab:
        run = lab.run()
    warned = {row["id"] for row in run.record["gates"] if row["result"] == "warning"}
    assert run.outcome == "done"
    assert run.status == 0
    assert warned >= {"certificates", "auth_certificate"}
