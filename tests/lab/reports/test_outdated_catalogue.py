# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The word "patched" stays true half a year after the release, and while Windows waits for a restart."""

import json
import os
import subprocess
from datetime import UTC, datetime, timedelta

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.guide_file import as_text
from ansible_collections.mailops.exchange.tests.lab.reports.verdicts import (
    CU,
    MSU,
    NEWEST,
    WINDOWS,
    codes,
    estate,
    problems,
)
from ansible_collections.mailops.exchange.tests.support.data import update_guide
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import kill_when
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.win_updates import real_plugin

SERVER = {"product": "se", "os": "server2022", "build": "15.2.2562.58", "update_source": "wsus", "windows_updates": []}
JUNE = "exchangese-rtm-kb5999905"
PACKAGES = {
    JUNE: {"kind": "hotfix", "product": "se", "build": "15.2.2562.64", "hotfix": "KB5999905", "file": "june.msp"},
    "exchangese-cu1": {"kind": "cumulative_update", "product": "se", "build": "15.2.2956.4"},
}


def site(update, **server):
    hosts = {"ex1": SERVER | server}
    return complete(
        {"update": update, "speed": 0, "weather": "calm", "hosts": hosts, "packages": {update: PACKAGES[update]}}
    )


def settings(update, *files):
    return {"mailops_exchange_update": update, "mailops_exchange_catalogue": list(map(str, files))}


def findings(run, check):
    return " ".join(f"{row['result']}: {row['observed']}" for row in run.record["gates"] if row["id"] == check)


def test_in_june_2027_a_wsus_site_is_missing_something_and_then_patched(tmp_path, monkeypatch):
    update_guide.set_today(monkeypatch)
    builds = tmp_path / "builds.yml"
    with update_guide.service(update_guide.half_year()) as (address, _requests):
        assert update_guide.refresh(address, builds)["changed"]
    with real_plugin(site(JUNE, windows_revision=6500), tmp_path) as lab:
        run = lab.run("verify", extra=settings([NEWEST, WINDOWS], builds))
        assert run.status == 2
        assert codes(run) == ["newer", "old_windows"]
        assert "is missing something" in problems(run)
        assert "KB5999905" in problems(run)
        # The administrator downloads the package, and approves the Windows update.
        lab.world.hosts["ex1"].more.update_client.offer("KB9900106", revision=6600)
        with_package = settings([NEWEST, WINDOWS], builds, tmp_path / "catalogue.yml")
        run = lab.run(extra=with_package)
        assert run.status == 0, problems(run)
        run = lab.run("verify", extra=with_package)
        assert run.status == 0
        assert run.record["verdicts"]["ex1"]["verdict"] == "patched"


def test_the_file_voids_no_approval_and_what_it_knows_is_named(tmp_path, monkeypatch):
    update_guide.set_today(monkeypatch)
    builds = tmp_path / "builds.yml"
    builds.write_text(as_text(update_guide.guide_of(update_guide.half_year())))
    with real_plugin(estate(windows_updates=[{"kb": CU}]), tmp_path) as lab:
        digest = lab.run("plan", extra=settings([NEWEST, WINDOWS])).plan["digest"]
        run = lab.run(extra={**settings([NEWEST, WINDOWS], builds), "approved_plan": digest})
    assert run.record["lacking"] == ["ex1"], problems(run)
    assert run.plan["digest"] == digest, problems(run)
    assert findings(run, "newest_update").startswith("warning: Microsoft has published KB5999905")
    assert f"It lacks {JUNE}" in problems(run)


def test_apply_names_the_catalogues_age_and_a_package_for_another_cu(tmp_path, monkeypatch, capsys):
    update_guide.set_today(monkeypatch)
    (tmp_path / "other.msp").touch()
    entry = {"result": {"build": "15.2.2956.12"}, "package": {"path": str(tmp_path / "other.msp"), "sha256": "a" * 64}}
    (tmp_path / "site.yml").write_text(yaml.safe_dump({"other": entry}))
    with bench(estate(), tmp_path) as lab:
        run = lab.run(extra=settings(NEWEST, tmp_path / "site.yml"))
    for text in (findings(run, "newest_update"), " ".join(run.plan["notices"])):
        assert "Patch Tuesday of 2027-06-08" in text
        assert "can use other.msp (Exchange SE CU1)" in text
    assert run.record["lacking"] == ["ex1"]
    assert "every server has the update" not in " ".join(capsys.readouterr().out.split())


def test_the_doctor_names_the_catalogues_age(tmp_path, monkeypatch, capsys):
    update_guide.set_today(monkeypatch)
    with bench(estate(), tmp_path) as lab:
        run = lab.run("doctor")
    assert "Patch Tuesday of 2027-06-08" in " ".join([*capsys.readouterr().out.split(), *run.said])


def test_a_cumulative_update_that_loses_fixes_needs_an_override(tmp_path):
    with bench(site("exchangese-cu1", build="15.2.2562.64"), tmp_path) as lab:
        assert "that build 15.2.2956.4, with which this run ends, lacks" in " ".join(lab.run("plan").plan["notices"])
        run = lab.run()
        assert run.outcome == "refused"
        assert "security_fixes: build 15.2.2562.64" in problems(run)
        overrides = [{"gate": "security_fixes", "reason": "The security update follows tomorrow."}]
        run = lab.run("preflight", extra={"mailops_exchange_overrides": overrides})
        assert findings(run, "security_fixes").startswith("failed")
        assert "security_fixes" not in problems(run)


@pytest.mark.explore(release=["windows2022-kb5066782-server0-1", "windows-updates-server2-2"])
@pytest.mark.parametrize(
    ("update", "server", "restarts"),
    [(MSU, {}, 1), (WINDOWS, {"restart_mark_stays": "servicing"}, 1), (WINDOWS, {"windows_updates": [{"kb": CU}]}, 2)],
)
def test_a_windows_update_that_waits_gets_its_restart_in_maintenance_mode(tmp_path, update, server, restarts):
    with bench(estate(update, waiting_hotfixes=["KB5066782"], **server), tmp_path) as lab:
        host = lab.world.hosts["ex1"]
        offline = []
        lab.world.observers.append(
            lambda kind, _facts: (
                kind == "shutdown" and offline.append(lab.world.referee.today.final(host)["components"])
            )
        )
        run = lab.run("verify")
        assert run.status == 2
        assert codes(run)[0] == "restart"
        run = lab.run()
        assert run.status == 0, problems(run)
        assert list(map(bool, offline)) == [True] * restarts, problems(run)
        assert codes(lab.run("verify")) == []


@pytest.mark.explore(release=["further updates"])
@pytest.mark.parametrize("offers", [[], [{"kb": CU}]], ids=["only the restart", "further updates"])
def test_an_approved_run_that_is_killed_before_that_restart_is_finished(tmp_path, offers):
    with bench(estate(waiting_hotfixes=["KB5066782"], windows_updates=offers), tmp_path) as lab:
        host = lab.world.hosts["ex1"]
        killed = lab.run(between=kill_when(lambda: lab.world.referee.today.final(host)["components"]))
        assert killed.killed
        assert host.pending_restart
        (tmp_path / "plan.json").write_text(json.dumps(killed.plan))
        run = lab.run(extra={"approved_plan": killed.plan["digest"]})
        assert run.status == 0, problems(run)
        assert host.pending_restart is False, problems(run)
        assert (CU in host.hotfixes) == bool(offers), problems(run)
        assert lab.world.referee.report()["violations"] == []


def test_the_playbook_as_a_user_runs_it(tmp_path):
    days = (datetime.now(UTC).date() - timedelta(back) for back in range(100, -1, -1))
    rows = [*update_guide.JUNE, (update_guide.WINDOWS, "9900106", "10.0.20348.6600")]
    documents = {f"{day:%Y-%b}": update_guide.document(f"{day:%Y-%b}", rows, revised=day) for day in days}
    with update_guide.service(documents) as (address, _requests):
        command = ["ansible-playbook", "mailops.exchange.catalogue", "-e", f"catalogue_source={address}"]
        environment = {**os.environ, "no_proxy": "*", "PWD": str(tmp_path)}
        environment["ANSIBLE_CALLBACKS_ENABLED"] = "mailops.exchange.change_record"
        environment["MAILOPS_EXCHANGE_RECORD_DIR"] = str(tmp_path / "record")
        done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, input="")
    assert done.returncode == 0, done
    assert "Exchange SE RTM: 15.2.2562.64 (KB5999905)" in done.stdout, done
    assert "https://support.microsoft.com/help/5999905" in (tmp_path / "microsoft-builds.yml").read_text()
    assert not (tmp_path / "record").exists(), "the record of the last update would be replaced"
