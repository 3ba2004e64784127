# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook ready fails until everything is ready, and the command that it prints stores a confirmation."""

import json
import shlex
from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.timer.timer_dates import timer_date_notice
from ansible_collections.mailops.exchange.plugins.plugin_utils.readiness.stored_confirmations import FILE
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import MOST_PROBLEMS, summary
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.run_folder import VARIABLE
from ansible_collections.mailops.exchange.plugins.plugin_utils.timer.schedule import format_moment, make_schedule
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import serving

NEWEST = "exchange-newest-su"
WINDOWS = "windows-updates"
DOWNLOADED = "KB9900100"
OFFERED = "KB9900200"
PACKAGE = {"product": "se", "build": "15.2.2562.200", "hotfix": DOWNLOADED}
FILE_NAME = f"ExchangeSubscriptionEdition-{DOWNLOADED}-x64-en.exe"
NOT_READ = {"operator": {"read_release_notes": False}}


def offer(kb, build):
    return {"kb": kb, "title": f"Security Update For Exchange Server SE RTM ({kb})", "build": f"15.2.2562.{build}"}


def estate(build, *offers, update=(NEWEST, WINDOWS), more=None, **host):
    server = {"product": "se", "build": f"15.2.2562.{build}", "windows_updates": [{"kb": "KB9900101"}, *offers], **host}
    return {
        "speed": 0,
        "weather": "calm",
        "update": list(update),
        "packages": {"exchangese-rtm-kb9900100": {**PACKAGE, "file": FILE_NAME}},
        "hosts": {"ex1": server},
        **(more or {}),
    }


def to_do(run):
    answer = run.record["readiness"]
    assert answer["ready"] == (run.status == 0)
    return [each["name"] for each in answer["download"]], [each["name"] for each in answer["confirm"]], answer["fix"]


def last_lines(run):
    return " ".join(summary(run.record, "record.html"))


@pytest.fixture(autouse=True)
def own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("PWD", str(tmp_path))


@pytest.mark.explore(release=["update0"])
@pytest.mark.parametrize("update", [[NEWEST, WINDOWS], [NEWEST]])
def test_an_offered_security_update_has_to_be_downloaded_and_confirmed(tmp_path, update):
    with bench(complete(estate(200, offer(OFFERED, 201), update=update)), tmp_path) as lab:
        run = lab.run("ready")
        assert to_do(run) == ([OFFERED], [OFFERED], [])
        assert not run.record["changed"]
        assert "NOT READY" in last_lines(run)
        assert f"Search.aspx?q={OFFERED}" in last_lines(run)
        assert f"mailops.exchange.confirm -e update={OFFERED}" in run.record["next_step"]
        assert lab.run("confirm", extra={"update": OFFERED, "who": "A. Rossi"}).calls == []
        assert to_do(lab.run("ready")) == ([OFFERED], [], [])
        assert to_do(lab.run("ready", extra={"mailops_exchange_windows_reject": [OFFERED]})) == ([], [], [])


def test_preflight_names_that_update_in_its_last_lines_and_passes(tmp_path):
    with bench(complete(estate(200, offer(OFFERED, 201))), tmp_path) as lab:
        run = lab.run("preflight")
        assert run.status == 0
        assert f"ex1: {OFFERED} is not in the package folder" in last_lines(run)
        # The plan finds the checks by their title.
        assert run.record["title"] == lab.run("plan").record["title"] == "Windows updates"


def test_a_failed_check_a_refused_plan_and_a_short_window_are_not_ready(tmp_path):
    opens = (datetime.now(UTC) + timedelta(days=2)).replace(second=0, microsecond=0)
    window = {"mailops_exchange_start_after": f"{opens:%Y-%m-%d %H:%M} UTC", "mailops_exchange_stop_after": "+1m"}
    with bench(complete(estate(199, more=NOT_READ, free_mb=200)), tmp_path) as lab:
        run = lab.run("ready", extra=window)
        # The backup's confirmation is valid now, and expires before the window.
        checks = [f"the check {check} fails on ex1" for check in ("backup_system_state", "disk_space")]
        assert to_do(run) == ([], [DOWNLOADED], [*checks, "the maintenance window is too short for ex1"])
        assert run.record["readiness"]["opens"] == opens.isoformat()
        overrides = [{"gate": gate, "reason": "Known."} for gate in ("disk_space", "release_notes")]
        # With an override, it does not matter that the confirmation expires.
        all_overridden = [*overrides, {"gate": "backup_system_state", "reason": "Monitored."}]
        run = lab.run("ready", extra={**window, "mailops_exchange_overrides": all_overridden})
        assert to_do(run) == ([], [], ["the maintenance window is too short for ex1"])
        run = lab.run("ready", extra={"mailops_exchange_overrides": overrides, "mailops_exchange_rehearsed": True})
        assert to_do(run) == ([], [], ["there is no plan that apply would accept"])
        assert "dress_rehearsal has to succeed" in last_lines(run)


def test_a_missing_package_of_the_catalogue_is_a_download_and_a_dead_server_is_named(tmp_path):
    with bench(complete(estate(53, update=["exchange-2026-10-su"], more=NOT_READ)), tmp_path) as lab:
        run = lab.run("ready", extra={"mailops_exchange_catalogue": []})
        assert to_do(run) == (["KB5128895"], ["KB5128895"], [])
        run = lab.run("ready", extra={"ansible_password": "wrong"})
        assert to_do(run)[2] == ["the check channel fails on ex1"]


def test_a_stored_confirmation_adds_to_the_inventorys_and_reaches_the_record_as_text(tmp_path):
    words = """Read, twice: "fine", it's {{ 6 * 7 }} {% raw %}"""
    with bench(complete(estate(199, offer(DOWNLOADED, 200), more=NOT_READ)), tmp_path) as lab:
        assert lab.run("confirm", extra={"update": DOWNLOADED, "who": "S. O'Brien", "what": words}).status == 0
        run = lab.run("ready")
        assert to_do(run) == ([], [], [])
        assert "is left out" not in " ".join(run.plan["notices"])
        run = lab.run("apply")
        confirmed = {row["id"]: row["statement"][0] for row in run.record["gates"] if row["statement"]}
        assert run.outcome == "done"
        assert "backup_system_state" in confirmed
        assert confirmed["release_notes"]["who"] == "S. O'Brien"
        assert confirmed["release_notes"]["what"] == words
        assert "Left out" not in last_lines(run)


def test_the_printed_command_works_on_a_real_command_line(tmp_path):
    with serving(tmp_path, estate(199, update=[NEWEST], more=NOT_READ)) as lab:
        run = lab.play("ready")
        command = run.output.strip().splitlines()[-1]
        words = shlex.split(command)
        assert run.status == 2
        assert words[3] == "mailops.exchange.confirm"
        confirmed = lab.play("confirm", *words[4:], "-e", "who='A. Rossi, IT: {{ night }}'", "--limit", "ex1")
        assert confirmed.status == 0
        assert "counts for all servers" in confirmed.output
        (stored,) = json.loads((lab.out / FILE).read_text(encoding="utf-8"))["release_notes"]
        assert stored["update"] == DOWNLOADED
        assert stored["who"] == "A. Rossi, IT: {{ night }}"
        run = lab.play("ready")
        assert run.status == 0
        assert "Security update for Exchange SE RTM: ready" in run.output


def test_a_missing_backup_is_confirmed_with_the_printed_command(tmp_path):
    with bench(complete(estate(200)), tmp_path) as lab:
        nothing_confirmed = {"mailops_exchange_statements": []}
        run = lab.run("ready", extra=nothing_confirmed)
        assert to_do(run) == ([], [], ["the check backup_system_state fails on ex1"])
        assert run.record["next_step"].endswith("mailops.exchange.confirm -e backup=system_state.")
        assert lab.run("confirm", extra={"backup": "system_state", "who": "A. Rossi"}).status == 0
        assert to_do(lab.run("ready", extra=nothing_confirmed)) == ([], [], [])


def test_only_the_timers_service_plans_for_the_timers_date(tmp_path, monkeypatch):
    now = datetime.now(UTC)
    weekly = (now + timedelta(days=2)).replace(hour=22, minute=0, second=0, microsecond=0)
    start = f"{weekly:%A} 22:00 UTC"
    # One of the two is not this week's.
    timers = [make_schedule(start, "+6h", now, delay=delay)["apply"][0] for delay in (False, True)]
    monthly = next(each for each in timers if each.next_after(now) != weekly)
    (tmp_path / "timer/units").mkdir(parents=True)
    (tmp_path / "timer/units/a@apply.timer").write_text("".join(f"OnCalendar={each}\n" for each in monthly.calendars()))
    window = {"mailops_exchange_start_after": start, "mailops_exchange_stop_after": "+6h"}
    with bench(complete(estate(200)), tmp_path) as lab:
        assert lab.run("ready", extra=window).record["readiness"]["opens"] == weekly.isoformat()
        assert format_moment(monthly.next_after(now)) in timer_date_notice(start, "+6h")
        monkeypatch.setenv(VARIABLE, str(tmp_path / "run"))
        assert lab.run("ready", extra=window).record["readiness"]["opens"] == monthly.next_after(now).isoformat()


def test_the_lab_has_the_newest_package_for_an_estate_that_describes_none(tmp_path):
    hosts = {"ex1": {"product": "se", "windows_updates": []}}
    with bench(complete({"speed": 0, "update": NEWEST, "hosts": hosts}), tmp_path) as lab:
        assert to_do(lab.run("ready")) == ([], [], [])
        assert lab.run().outcome == "done"
        assert lab.world.hosts["ex1"].exchange_build == "15.2.2562.58"


def test_the_last_lines_have_every_problem(tmp_path):
    offers = [offer(f"KB990020{number}", 201 + number) for number in range(4)]
    with bench(complete(estate(200, *offers)), tmp_path) as lab:
        run = lab.run("ready")
    assert len(run.record["problems"]) > MOST_PROBLEMS
    assert all(problem["what"] in last_lines(run) for problem in run.record["problems"])
