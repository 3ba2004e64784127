# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples that ansible-doc shows of each public module run on the lab, in check mode, for real, and again.

Each has a lab of its own, and only a site's own values are replaced.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.own_play.examples import (
    WHERE,
    at_site,
    documentation,
    examples,
    provide_files_and_vault,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, merge
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import site

PAIRS = {
    ("cluster_group", 0),
    ("cluster_owners", 0),
    ("cluster_resource", 0),
    ("cluster_service", 0),
    ("cluster_service", 1),
    ("dag_hold", 0),
    ("exchange_services", 0),
    ("host_restart", 0),
    ("host_restart", 1),
    ("interfering_services", 0),
    ("interfering_services", 1),
    ("nlb_node", 0),
    ("performance_optimizer", 0),
    ("server_maintenance", 0),
    ("server_maintenance", 1),
    ("virtual_server", 0),
    ("virtual_server", 3),
}
"""The examples that do something and undo it, such as stop and start. They do so in every run."""
PLAIN_RESTARTS = {("host_restart", 0), ("host_restart", 1)}


@pytest.mark.ci
def test_every_example_of_every_public_module_has_an_estate() -> None:
    public = [path.stem for path in (ROOT / "plugins/modules").glob("*.py")]
    assert {name: len(examples(name)) for name in public} == {name: len(each) for name, each in WHERE.items()}


@pytest.mark.parametrize(
    ("name", "number"),
    [(name, number) for name, each in WHERE.items() for number in range(len(each))],
)
def test_an_example_runs_in_check_mode_and_for_real(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, number: int
) -> None:
    written, host = WHERE[name][number]
    monkeypatch.chdir(tmp_path)
    with site(written, tmp_path) as here:
        if (name, number) in PLAIN_RESTARTS:
            here.bench.may_break(8, because="the example restarts the server without an update")
        vault = provide_files_and_vault(here, tmp_path)
        tasks = at_site(examples(name)[number], here, tmp_path)
        checked = here.run(host, tasks, check=True, vars=vault).succeeded()
        assert checked.changes == []

        real = here.run(host, tasks, vars=vault).succeeded()
        assert not [result for _module, result in real.results if "expects" in result]
        if "attributes.CHANGES" in documentation(name).DOCUMENTATION:
            assert any(result["changed"] for _module, result in checked.results)
            changed = any(result["changed"] for module, result in real.results if module == name)
            assert changed != ("state: verified" in examples(name)[number])

        assert [each["rule"] for each in here.violations()] == ([8] if (name, number) in PLAIN_RESTARTS else [])
        if (name, number) not in PAIRS:
            again = here.run(host, tasks, vars=vault).succeeded()
            assert [module for module, result in again.results if result["changed"]] == []
            assert here.violations() == []


@pytest.mark.parametrize(
    ("name", "number", "last_task"),
    [
        ("directory_info", 1, "Install the cumulative update"),
        ("performance_optimizer", 1, "Install the service pack"),
        ("update_install", 1, "Install the security update"),
        ("virtual_server", 1, "Install the service pack"),
        ("virtual_server", 1, "Have an operator upgrade the virtual server"),
        ("virtual_server", 2, "Upgrade the virtual server"),
        ("virtual_server", 4, "Install the service pack"),
    ],
)
def test_a_rerun_brings_mail_back_after_an_interruption(tmp_path: Path, name: str, number: int, last_task: str) -> None:
    written, host = WHERE[name][number]
    with site(written, tmp_path) as here:
        vault = provide_files_and_vault(here, tmp_path)
        tasks = at_site(examples(name)[number], here, tmp_path)
        here.run(host, tasks_until(last_task, tasks), vars=vault).succeeded()
        assert unavailable(here.bench)
        here.run(host, tasks, vars=vault).succeeded()
        assert here.violations() == []
        assert unavailable(here.bench) == []


def test_a_rerun_compares_the_schema_maps_with_those_before_the_upgrade(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    written, host = WHERE["adc_schema_maps"][1]
    monkeypatch.chdir(tmp_path)
    with site(merge(written, {"directory_connector": {"overwrites_maps": True}}), tmp_path) as here:
        vault = provide_files_and_vault(here, tmp_path)
        tasks = at_site(examples("adc_schema_maps")[1], here, tmp_path)
        here.run(host, tasks_until("Have an operator upgrade the connector", tasks), vars=vault).succeeded()
        again = here.run(host, tasks, vars=vault).succeeded()
    (compared,) = [result for _module, result in again.results if "differences" in result]
    assert compared["differences"]


def tasks_until(last_task: str, tasks: list[dict[str, Any]]) -> list[dict[str, Any]]:
    names = [task["name"] for task in tasks]
    return tasks[: names.index(last_task) + 1]
