# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs with an operator: their confirmation, headings and prompts, and the downtime in their records."""

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import checks_to_offer, next_step
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.times import seconds_between
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

BY_HAND = {"mailops_exchange_setup_method": "operator"}
OF_2003 = {"hotfixes": ["KB831464"]}
SERVERS = {
    "2003": {"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": OF_2003}},
    "5.5": {"update": "exchange55-sp4", "speed": 0, "hosts": {"mbx1": {"os": "nt4", "service_pack": 3}}},
}


def test_only_the_missing_backup_is_offered(tmp_path: Path) -> None:
    with bench(complete(SERVERS["2003"] | {"backups": {"databases": None}}), tmp_path) as lab:
        situation = lab.run(extra={"stated": "Rossi: release_notes"}).situation
    assert checks_to_offer(next_step(situation), situation) == ["backup_databases"]


@pytest.mark.parametrize("version", SERVERS)
def test_the_outage_begins_when_a_late_operator_comes(tmp_path: Path, version: str) -> None:
    with bench(complete(SERVERS[version] | {"operator": {"reacts_after": 3600}}), tmp_path, extra=BY_HAND) as lab:
        record = lab.run().record
    assert record["outcome"] == "done"
    (called,) = [step["started"] for step in record["steps"] if step["step"] == "install_update"]
    outage = record["servers"]["mbx1"]["outages"][0]
    assert seconds_between(called, outage["from"]) == pytest.approx(3600, abs=180)
    assert seconds_between(outage["from"], outage["to"]) > 300


@pytest.mark.parametrize("version", SERVERS)
def test_there_is_no_outage_if_nobody_comes(tmp_path: Path, version: str) -> None:
    with bench(complete(SERVERS[version] | {"operator": None}), tmp_path, extra=BY_HAND) as lab:
        record = lab.run().record
    assert record["outcome"] == "stopped"
    assert record["servers"]["mbx1"] == {"outages": []}
    assert not record["out_of_service"]
    assert not record["no_mail"]


def test_a_serial_play_announces_each_server_and_tells_a_paged_operator_to_stay(tmp_path: Path, capsys) -> None:
    node = OF_2003 | {"cluster": "mail"}
    estate = SERVERS["2003"] | {
        "hosts": {"mbx1": OF_2003, "n1": node, "n2": node},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
    }
    roles = ["mailops.exchange.exchange2003_cluster"]
    plays = [
        {"ansible.builtin.import_playbook": "mailops.exchange.start_run"},
        {"hosts": "exchange_servers_to_update", "serial": 1, "gather_facts": False, "roles": roles},
        {"ansible.builtin.import_playbook": "mailops.exchange.finish_run"},
    ]
    (tmp_path / "site.yml").write_text(yaml.safe_dump(plays), encoding="utf-8")
    (tmp_path / "page.yml").write_text("- ansible.builtin.debug: {msg: paged}", encoding="utf-8")
    hooks = {"mailops_exchange_hooks": {"attention": str(tmp_path / "page.yml")}}
    with bench(complete(estate), tmp_path, extra=BY_HAND | hooks) as lab:
        assert lab.run(tmp_path / "site.yml").outcome == "done"
        shown = capsys.readouterr().out
        backups = [task.partition(":")[0] for task in lab.run("verify").record["due"] if "backup" in task]

    assert re.findall(r"\)  Wave \d of \d: (.*)\.", shown) == ["n2", "mbx1", "n1"]
    prompts = shown.split("An operator is needed at ")[1:]
    assert [prompt.partition(" for ")[0] for prompt in prompts if "Stay:" in prompt] == ["N2: run Setup"]
    assert sorted(backups) == ["mbx1", "n1, n2"]


def test_a_step_that_may_have_nothing_to_do_is_announced_only_if_it_has(tmp_path: Path, capsys) -> None:
    node = OF_2003 | {"cluster": "mail"}
    estate = {
        "update": ["exchange2003-sp2", "exchange2003-kb931832"],
        "speed": 0,
        "hosts": {"n1": node, "n2": node | {"setup": {"exit_code": 3010}}},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
    }
    with bench(complete(estate), tmp_path) as lab:
        run = lab.run()
    shown = "\n".join([*run.said, capsys.readouterr().out])

    assert run.outcome == "done"
    assert set(re.findall(r"\d+/\d+ (.*), if needed", shown)) == {"Restart n2", "Stop the Cluster service on N2"}
