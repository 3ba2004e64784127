# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs in which a site has added one key to a catalogue entry. They have the default ``verify_package``."""

from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge, write

SERVERS = ["5.5 server", "2000 server", "2003 server", "today's server"]


def lab_of(folder: Path, estate: dict[str, Any], *faults: dict[str, Any]) -> AbstractContextManager[Bench]:
    return calm_bench(folder, merge(estate, {"hosts": {"s1": {"setup": {"minutes": 2}}}}), *faults)


def change_entries(folder: Path, **keys: Any) -> None:
    catalogue = yaml.safe_load((folder / CATALOGUE).read_text())
    changed = {key: merge(entry, keys) for key, entry in catalogue.items() if "package" in entry}
    write(folder, CATALOGUE, catalogue | changed)


def test_an_added_exit_code_keeps_the_good_installation_and_its_restart(tmp_path: Path) -> None:
    fault = {"host": "s1", "on": "install", "do": "exit", "code": 1619, "times": 1}
    with lab_of(tmp_path, ESTATES["today's server"], fault) as lab:
        assert "exit_codes" in lab.run().record["problems"][0]["remedy"]
        boot_time = lab.world.hosts["s1"].boot_time
        change_entries(tmp_path, exit_codes={1619: {"meaning": "the package could not be opened", "success": False}})
        assert lab.run().outcome == "done"
        assert lab.world.hosts["s1"].boot_time > boot_time


def test_a_phrase_is_looked_for_in_the_log_of_a_security_update(tmp_path: Path) -> None:
    with lab_of(tmp_path, ESTATES["today's server"]) as lab:
        change_entries(tmp_path, log={"failure": ["MainEngineThread is returning 0"]})
        run = lab.run()
    assert run.outcome == "stopped"
    assert "MainEngineThread is returning 0" in run.record["problems"][0]["what"]


@pytest.mark.parametrize(
    "estate",
    [ESTATES["cumulative update"], {"update": "exchange-2026-10-su", "hosts": {"s1": {"product": "se"}}}],
    ids=["cumulative update", "security update as a program"],
)
def test_a_phrase_that_is_not_in_the_log_fails_nothing(tmp_path: Path, estate: dict[str, Any]) -> None:
    with lab_of(tmp_path, estate) as lab:
        change_entries(tmp_path, log={"failure": ["the fax connector has given up"]})
        run = lab.run()
    assert run.outcome == "done", run.record["problems"]


@pytest.mark.parametrize("name", SERVERS)
def test_an_entry_without_a_hash_is_verified_by_its_size_if_it_says_so(tmp_path: Path, name: str) -> None:
    with lab_of(tmp_path, ESTATES[name]) as lab:
        change_entries(tmp_path, package={"sha256": None})
        assert "package.verify" in str(lab.run().record["problems"])
        change_entries(tmp_path, package={"verify": "size"})
        run = lab.run()
    assert run.outcome == "done", run.record["problems"]


def test_a_package_of_another_size_is_not_installed(tmp_path: Path) -> None:
    with lab_of(tmp_path, ESTATES["2003 server"]) as lab:
        change_entries(tmp_path, package={"sha256": None, "verify": "size", "size": 4711})
        run = lab.run()
        assert "4711" in str(run.record["problems"])
        assert not lab.world.referee.report()["installations"]
