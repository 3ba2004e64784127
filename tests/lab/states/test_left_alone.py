# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run reports what no run has stopped, with its command, and leaves it alone. Only disabled services fail a run."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import SERVER, SU, estate
from ansible_collections.mailops.exchange.tests.support.faults.administrator import organization, unavailable
from ansible_collections.mailops.exchange.tests.support.faults.arrangements import server_in
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import BEFORE_WINDOW, type_command

PATCHED = {**SERVER, "build": "15.2.2562.56"}
OFF = dict.fromkeys(
    ("MSExchangeADTopology", "MSExchangeIS", "MSExchangeTransport", "MSExchangeServiceHost"), "disabled"
)
SWITCHED_OFF = {"update": SU, "hosts": {"ex2": {**PATCHED, "start_types": OFF}}}


def test_a_server_whose_exchange_is_disabled_is_not_patched(tmp_path: Path) -> None:
    with estate(SWITCHED_OFF, tmp_path) as here:
        lab = here.bench
        for typed in ("verify", "apply"):
            screen = type_command(lab, typed)
            assert screen.run.status == 2
            assert screen.run.record["server_states"] == {"ex2": "disabled"}
            assert "NO MAIL: ex2" in screen.last_lines
            assert not lab.world.hosts["ex2"].service_running("MSExchangeIS")
        assert type_command(lab, screen.command).run.status == 0
        lab.settle()
        assert type_command(lab, "verify").run.status == 0
        assert unavailable(lab) == []


def test_the_other_servers_are_updated_beside_it(tmp_path: Path) -> None:
    hosts = {**SWITCHED_OFF["hosts"], "ex3": {**SERVER, "site": "bari"}}
    with estate({**SWITCHED_OFF, "hosts": hosts}, tmp_path) as here:
        run = here.bench.run()
        assert run.status == 2
        assert [problem["host"] for problem in run.record["problems"]] == ["ex2"]
        assert here.bench.world.hosts["ex3"].build == PATCHED["build"]


def test_a_retired_server_fails_no_run(tmp_path: Path) -> None:
    override = {"gate": "services_enabled", "hosts": ["ex2"], "reason": "It is removed in March."}
    with estate(SWITCHED_OFF, tmp_path) as here:
        for playbook in ("verify", "apply"):
            run = here.bench.run(playbook, extra={"mailops_exchange_overrides": [override]})
            assert run.status == 0
            assert run.record["server_states"] == {"ex2": "retired"}
            assert run.record["no_mail"] == {}


@pytest.mark.parametrize(("state", "place"), [("manual_maintenance", "member"), ("stopped", "standalone")])
def test_a_run_names_such_a_server_and_waits_for_its_window(tmp_path: Path, state: str, place: str) -> None:
    with server_in(state, place, tmp_path) as lab:
        before = unavailable(lab)
        screen = type_command(lab, f"apply {BEFORE_WINDOW}")
        assert screen.waited is True
        assert unavailable(lab) == before
        assert "ex2 is OUT OF SERVICE, and the run leaves it alone" in " ".join(screen.run.said)


def test_a_dismounted_database_is_named_and_leaves_the_verdict(tmp_path: Path) -> None:
    written = {"update": SU, "hosts": {"ex2": PATCHED}, "databases": {name: {"host": "ex2"} for name in ("A", "B")}}
    with estate(written, tmp_path) as here:
        dismounted = organization(here.bench).databases[-1]
        dismounted.mounted = False
        screen = type_command(here.bench, "verify")
        assert screen.run.status == 0
        assert screen.run.record["no_mail"] == {}
        assert f"Mount-Database {dismounted.name}" in screen.last_lines
