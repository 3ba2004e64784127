# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs with a hotfix that is not built in, whose entry has only its package."""

from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.faults.moments import run_until
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

NODE = {"os": "2000", "service_pack": 3, "cluster": "mail"}
GROUPS = {"EVS1": {"owner": "n1", "database_minutes": 40}, "EVS2": {"owner": "n2"}}
ESTATES = {
    "5.5": {"hosts": {"s1": {"os": "nt4", "service_pack": 4}}},
    "2000": {"hosts": {"n1": NODE, "n2": NODE}, "clusters": {"mail": {"virtual_servers": GROUPS}}},
    "2003": {"hosts": {"s1": {"service_pack": 2}}},
}


@pytest.mark.parametrize(
    ("product", "file", "store", "operator"),
    [
        ("5.5", "Exchange5.5-KB899999-x86-ENU.exe", "5.5.2658.40", None),
        ("5.5", "Q899999enui386.exe", "5.5.2658.40", None),
        ("2000", "Exchange2000-KB899999-x86-ENU.exe", "6.0.6620.1", None),
        ("2003", "Q899999.exe", "6.5.7655.1", {}),
        # The installer's key is then KB899999-v2, too.
        ("2000", "Exchange2000-KB899999-v2-x86-ENU.exe", "6.0.6620.1", None),
        ("2003", "Exchange2003-KB899999-v2-x86-ENU.exe", "6.5.7655.1", None),
    ],
)
def test_it_is_installed_and_verified(tmp_path: Path, product, file, store, operator):
    key = f"exchange{product.replace('.', '')}-kb899999"
    package = {"file": file, "size": 2**20, "product": product, "hotfix": "KB899999", "store_version": store}
    estate = {**ESTATES[product], "update": key, "packages": {key: package}, "operator": operator, "speed": 0}
    with bench(complete(estate), tmp_path) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert any(notice.startswith(f"Assumed for {key}") for notice in run.plan["notices"])
        assert {host.file_version for host in lab.world.hosts.values()} == {store}
        assert lab.world.referee.report()["violations"] == []
        assert {verdict["fails"] for verdict in lab.run("verify").record["verdicts"].values()} == {False}


def test_a_mistyped_number_gets_advice_after_the_operator_has_installed_the_file(tmp_path: Path) -> None:
    key = "exchange2003-kb899989"
    package = {"file": "Exchange2003-KB899999-x86-ENU.exe", "size": 2**20, "product": "2003", "hotfix": "KB899999"}
    estate = {**ESTATES["2003"], "update": key, "packages": {key: package}, "speed": 0}
    with bench(complete(estate), tmp_path) as lab:
        run = lab.run()
    assert run.outcome == "stopped"
    assert f"{key}.result.hotfix" in run.record["problems"][0]["remedy"]


def test_a_hotfix_that_has_got_its_command_keeps_the_operator_who_was_called(tmp_path: Path) -> None:
    key = "exchange55-kb899999"
    package = {"file": "Q899999enui386.exe", "size": 2**20, "product": "5.5", "hotfix": "KB899999"}
    estate = {**ESTATES["5.5"], "update": key, "packages": {key: package}, "speed": 0, "operator": None}
    with bench(complete(estate), tmp_path) as lab:
        host = lab.world.hosts["s1"]
        catalogue = tmp_path / CATALOGUE
        entry = yaml.safe_load(catalogue.read_text())[key]
        digest = lab.run("plan").plan["digest"]
        catalogue.write_text(yaml.safe_dump({key: {**entry, "command": None}}))
        assert lab.run("plan").plan["digest"] != digest
        run_until(lab, lambda: host.files.exists(rf"{host.system_root}\mailops\{key}\WAITING-FOR-OPERATOR.txt"))

        catalogue.write_text(yaml.safe_dump({key: entry}))
        waited = lab.run()
        assert waited.outcome == "stopped"
        assert "an operator" in waited.record["problems"][0]["what"]
        # Nobody has come, and the call is withdrawn.
        assert lab.run().outcome == "done"
        assert lab.world.referee.report()["violations"] == []


def test_the_log_of_a_hotfix_that_is_named_by_q_is_read(tmp_path: Path) -> None:
    key = "exchange55-kb899999"
    package = {"file": "Q899999enui386.exe", "size": 2**20, "product": "5.5", "hotfix": "KB899999"}
    estate = {**ESTATES["5.5"], "update": key, "packages": {key: package}, "speed": 0, "operator": None}
    fault = {"host": "s1", "on": "install", "do": "file_in_use", "file": "gwperf.dll"}
    with bench(complete(estate), tmp_path, faults=[fault]) as lab:
        assert "in use during the installation: gwperf.dll" in str(lab.run().record["problems"])
