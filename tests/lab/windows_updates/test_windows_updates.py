# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows updates get through the troubles of ordinary months, with the real action plugin of ansible.windows."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.exchange import registry_views
from ansible_collections.mailops.exchange.tests.lab.windows_updates.windows_update_estates import (
    CU,
    LATER,
    OTHER,
    server,
    serves,
)
from ansible_collections.mailops.exchange.tests.support.estates.monthly_updates import MONTH, Seen, kill_when
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.win_updates import real_plugin

DEFINITIONS = "KB2267602"


def fault(on: str, do: str, **more: Any) -> dict[str, Any]:
    return {"host": "ex1", "on": on, "do": do, **more}


def recorded(run: Ended) -> list[str]:
    return [each["kb"] for each in run.record["hosts"]["ex1"].get("articles", ())]


def warned(run: Ended) -> dict[str, str]:
    return {row["id"]: row["result"] for row in run.record["gates"] if row["result"] in ("warning", "failed")}


def test_a_german_server_gets_its_updates_through_every_hiccup(tmp_path: Path) -> None:
    faults = [
        fault("windows_update searched", "fail", times=2),
        fault("windows_update downloaded", "drop"),
        fault("windows_update installed", "drop"),
        fault("restart", "again", minutes=2),
    ]
    with real_plugin(server(language="de"), tmp_path, faults=faults) as lab:
        seen, run = Seen(lab), lab.run()
        assert run.status == 0
        assert run.record["problems"] == []
        assert "roles/update_tasks/tasks/win_updates.yml" in run.files
        assert not any(each.left for each in lab.world.faults.faults)
        assert (seen.installed("ex1"), recorded(run), seen.restarts) == (MONTH, MONTH, ["ex1", "ex1"])
        left_out = {each["kb"]: each["reason"] for each in run.record["hosts"]["ex1"]["left_out"]}
        assert (left_out, seen.violations()) == ({"KB2267602": "definitions", "KB5133455": "exchange"}, [])


@pytest.mark.parametrize(("reject", "installed"), [("Preview", [DEFINITIONS, CU]), ("Intelligence", [CU])])
def test_accepted_definitions_are_installed_unless_their_title_is_rejected(
    tmp_path: Path, reject: str, installed: list[str]
) -> None:
    definitions = {"kb": DEFINITIONS, "title": "Security Intelligence Update", "category": "Definition Updates"}
    lists = {"mailops_exchange_windows_accept": [CU, DEFINITIONS], "mailops_exchange_windows_reject": [reject]}
    with real_plugin(server({"kb": CU}, definitions), tmp_path, extra=lists) as lab:
        seen, run = Seen(lab), lab.run()
        assert run.status == 0
        assert sorted(seen.installed("ex1")) == installed
        assert seen.restarts == ["ex1"]


def test_if_one_update_fails_the_others_get_their_restart_and_are_recorded(tmp_path: Path) -> None:
    with real_plugin(server({"kb": CU}, {"kb": OTHER, "fails": 2}), tmp_path) as lab:
        seen, run = Seen(lab), lab.run()
        (problem,) = run.record["problems"]
        assert run.status == 2
        assert OTHER in problem["what"]
        assert "0x80070643" in problem["what"]
        assert (seen.installed("ex1"), recorded(run), seen.restarts) == ([CU], [CU], ["ex1"])
        assert serves(lab)


def test_a_server_whose_updates_ended_unseen_gets_its_restart_before_it_serves(tmp_path: Path) -> None:
    faults = [fault("windows_update installed", "drop"), fault("windows_update installed", "fail", times=5)]
    with real_plugin(server({"kb": CU}), tmp_path, faults=faults) as lab:
        seen, run = Seen(lab), lab.run()
        assert run.status == 2
        assert "6 times in a row" in run.record["problems"][0]["what"]
        assert (seen.installed("ex1"), seen.restarts, serves(lab), seen.violations()) == ([CU], ["ex1"], True, [])


def test_a_refused_rerun_waits_for_windows_and_restarts_before_the_server_serves(tmp_path: Path) -> None:
    with bench(server({"kb": CU}), tmp_path, faults=[fault("windows_update installed", "drop")]) as lab:
        seen = Seen(lab)
        assert lab.run(between=kill_when(lambda: lab.world.hosts["ex1"].installing)).killed
        assert lab.run(extra={"mailops_exchange_approved_plan": "0" * 64}).status == 2
        assert (seen.installed("ex1"), seen.restarts, serves(lab), seen.violations()) == ([CU], ["ex1"], True, [])


def test_an_installation_that_hangs_ends_the_run_and_keeps_the_server_in_maintenance_mode(tmp_path: Path) -> None:
    limit = {"mailops_exchange_install_timeout": 1800}
    with real_plugin(server({"kb": CU}), tmp_path, faults=[fault("install", "hang")], extra=limit) as lab:
        seen, begun = Seen(lab), lab.world.clock.time
        run = lab.run()
        assert run.status == 2
        assert "mailops_exchange_install_timeout" in run.record["problems"][0]["remedy"]
        assert 1800 < lab.world.clock.time - begun < 7200
        assert serves(lab) is False
        assert seen.restarts == []
        (task,) = (text for text in run.record["due"] if text.startswith("ex1 stays in maintenance mode"))
        assert "ServicingInProgress is 2" in task
        assert "restart the server" in task


def test_after_a_result_the_installation_is_over_whatever_the_registry_says(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Component Based Servicing\Interface"
    monkeypatch.setattr(registry_views, "servicing", lambda host: {key: {"ServicingInProgress": ("REG_DWORD", 2)}})
    with bench(server({"kb": CU, "fails": 9}), tmp_path) as lab:
        begun = lab.world.clock.time
        assert lab.run().status == 2
        assert serves(lab) is True
        assert lab.world.clock.time - begun < 7200


def test_without_that_value_a_lost_call_is_repeated_until_windows_is_free(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(registry_views, "servicing", lambda host: {})
    estate = server({"kb": CU}, setup={"minutes": 10})
    with bench(estate, tmp_path, faults=[fault("windows_update installed", "drop")]) as lab:
        seen = Seen(lab)
        assert (lab.run().status, seen.installed("ex1"), serves(lab), seen.violations()) == (0, [CU], True, [])


def test_an_update_whose_article_is_no_number_is_installed_and_an_idle_worker_is_no_warning(tmp_path: Path) -> None:
    with real_plugin(server({"kb": CU}), tmp_path) as lab:
        lab.world.hosts["ex1"].more.update_client.offer("KBPMPC-2026-12", title="Archiver 24.09", listed=False)
        seen, run = Seen(lab), lab.run()
        assert (run.status, seen.installed("ex1"), warned(run)) == (0, [CU, "KBPMPC-2026-12"], {})


def test_an_update_gets_its_second_pass_and_a_mark_that_stays_costs_no_restart(tmp_path: Path) -> None:
    estate = server({"kb": CU, "passes": 2}, restart_mark_stays="servicing")
    with real_plugin(estate, tmp_path) as lab:
        seen, run = Seen(lab), lab.run()
        assert run.status == 0
        assert seen.installed("ex1") == [CU]
        assert seen.restarts == ["ex1", "ex1"]
        assert any("still pending" in text for text in run.record["due"])


def test_a_mark_that_survives_pending_restart_is_named_by_every_run_and_restarts_once(tmp_path: Path) -> None:
    estate = server(update="pending-restart", pending_restart="servicing", restart_mark_stays="servicing")
    with bench(estate, tmp_path) as lab:
        seen = Seen(lab)
        for playbook in ("apply", "apply", "verify"):
            run = lab.run(playbook)
            assert run.status == 0, playbook
            assert any("still pending" in text for text in run.record["due"]), playbook
        assert seen.restarts == ["ex1"]
        gates = warned(lab.run("preflight", extra={"mailops_exchange_update": "windows-updates"}))
        assert gates["pending_restart"] == "warning"


@pytest.mark.parametrize(("category", "selected"), [("Säkerhetsuppdateringar", None), ("Security Updates", "Security")])
def test_verify_fails_if_a_category_may_have_been_missed(tmp_path: Path, category: str, selected: str | None) -> None:
    extra = {"mailops_exchange_windows_categories": selected, "mailops_exchange_metrics": str(tmp_path / "metrics")}
    with real_plugin(server({"kb": CU, "category": category}, build="15.2.2562.58"), tmp_path, extra=extra) as lab:
        run = lab.run("verify")
        assert run.status == 2
        assert CU in run.record["problems"][0]["what"]
    (row,) = json.loads((tmp_path / "patches.json").read_text(encoding="utf-8"))["servers"]
    assert row["complete"] is False
    assert row["lacks_articles"] == [CU]
    assert f'exchange_patch_left_out{{host="ex1",kb="{CU}"' in (tmp_path / "metrics").read_text(encoding="utf-8")


def test_preflight_reports_room_policy_and_a_failed_search_and_nothing_else(tmp_path: Path) -> None:
    with real_plugin(server(free_mb=3000, automatic_updates=True), tmp_path) as lab:
        assert warned(lab.run("preflight")) == {"disk_space": "failed", "automatic_updates": "warning"}
        lab.world.faults.load([fault("windows_update searched", "fail", times=6)])
        run = lab.run("preflight", extra={"mailops_exchange_statements": []})
        assert "0x8024401C" in str(run.record["problems"])
        assert "backup_controllers" not in warned(run)


def test_services_that_come_late_are_waited_for(tmp_path: Path) -> None:
    with bench(server({"kb": CU}), tmp_path) as lab:
        late = [fault("start MSExchangeTransport", "late", minutes=10)]
        lab.world.observers.append(lambda kind, facts: kind == "shutdown" and lab.world.faults.load(late))
        run = lab.run()
        assert run.status == 0
        assert run.record["problems"] == []
        assert lab.world.hosts["ex1"].service_running("MSExchangeTransport")


def test_the_last_search_begins_while_exchange_starts(tmp_path: Path) -> None:
    with bench(server({"kb": CU}), tmp_path) as lab:
        moments: dict[str, float] = {}
        lab.world.observers.append(lambda kind, facts: moments.update({kind: lab.world.clock.time}))
        assert lab.run().status == 0
        search, poll = 180, 15
        assert moments["windows_update"] - moments["up"] <= search + poll + 5


@pytest.mark.parametrize("searches", [True, False])
def test_a_rerun_days_later_searches_the_finished_server_again(tmp_path: Path, searches: bool) -> None:
    host = {"product": "se", "windows_updates": [{"kb": CU}]}
    estate = complete({"update": "windows-updates", "speed": 0, "hosts": {"ex1": host, "ex2": host}})
    with bench(estate, tmp_path, extra={"mailops_exchange_backup_age": 1000}) as lab:
        lab.may_break(6, because="the site accepts backups that are days old")
        seen = Seen(lab)
        assert lab.run(between=kill_when(lambda: "ex2" in seen.restarts)).killed
        with lab.world.clock.lock:
            lab.world.clock.sleep(3 * 86400)
        for name in ("ex1", "ex2"):
            lab.world.hosts[name].more.update_client.offer(LATER)
        lab.world.faults.load([] if searches else [fault("windows_update searched", "fail", times=6)])
        run = lab.run()
        assert run.status == 0
        assert seen.installed("ex2") == [CU, LATER]
        assert seen.installed("ex1") == ([CU, LATER] if searches else [CU])
        assert any(text.startswith("ex1: Run mailops.exchange.verify") for text in run.record["due"]) != searches
