# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers whose components Setup, or somebody else, has taken offline."""

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance import configuration_backup
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    EDGE,
    PAIR,
    SERVER,
    SU,
    dag,
    estate,
    report,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    after,
    maintain,
    server,
    type_commands,
    unavailable,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import type_command

PATCHED = {**SERVER, "build": "15.2.2562.56"}
BY_SETUP = {
    "components": {
        name: {"Functional": "Inactive"} for name in ("ServerWideOffline", "Monitoring", "RecoveryActionsEnabled")
    }
}
DRAINING = {"components": {"HubTransport": {"Maintenance": "Draining"}}}
CURE = "Set-ServerComponentState EX2 -Component ServerWideOffline -Requester Functional -State Active"
CU = "exchange2019-cu15"


def servers(**hosts: dict[str, Any]) -> dict[str, Any]:
    return {"update": SU, "hosts": hosts}


def test_each_playbook_names_a_patched_server_and_the_advice_returns_it(tmp_path: Path) -> None:
    with estate(servers(ex2=PATCHED | BY_SETUP), tmp_path) as here:
        for playbook in ("verify", "ready", "apply"):
            screen = type_command(here.bench, playbook)
            assert screen.run.status == 0
            assert list(screen.run.record["no_mail"]) == ["ex2"]
            assert CURE in screen.last_lines
            assert "Restart-Service MSExchangeTransport" in screen.last_lines
        screen = type_command(here.bench, screen.command)
        assert screen.run.status == 0
        assert unavailable(here.bench) == []
        assert CURE not in screen.last_lines


@pytest.mark.parametrize("place", ["standalone", "last_member"])
def test_an_update_repairs_the_server_and_drops_the_advice(tmp_path: Path, place: str) -> None:
    written = servers(ex2=SERVER | BY_SETUP)
    if place == "last_member":
        written = dag(2, A=["ex1", "ex2"]) | servers(ex1=PATCHED, ex2=SERVER | BY_SETUP)
    with estate(written, tmp_path) as here:
        run = here.bench.run()
        assert run.outcome == "done", report(run)
        assert unavailable(here.bench) == [], report(run)
    assert run.record["server_states"]["ex2"] == "in_service"
    assert "Set-ServerComponentState" not in report(run)


@pytest.mark.parametrize("sign", ["running", "broken off"])
def test_an_unfinished_setup_gets_no_command(tmp_path: Path, sign: str) -> None:
    with estate(dag(2, A=["ex1", "ex2"]) | servers(ex1=SERVER, ex2=PATCHED | BY_SETUP), tmp_path) as here:
        host = here.bench.world.hosts["ex2"]
        with host.world.clock.lock:
            if sign == "running":
                host.spawn("ExSetup.exe", "SYSTEM")
            else:
                host.exchange_upgrade = "BuildToBuildUpgrade"
        screen = type_command(here.bench, "apply")
    assert screen.run.record["server_states"]["ex2"] == "offline_by_setup"
    assert sign in screen.last_lines
    assert "Set-ServerComponentState" not in screen.last_lines
    assert "maintenance" not in screen.command


@pytest.mark.parametrize("typed", ["apply", "apply --limit ex1"])
def test_an_offline_member_keeps_its_partner_in_service(tmp_path: Path, typed: str) -> None:
    with estate(PAIR | servers(ex1=SERVER, ex2=PATCHED | BY_SETUP), tmp_path) as here:
        screen = type_command(here.bench, typed)
    assert screen.run.outcome == "refused"
    assert CURE in screen.last_lines
    assert not re.search("paused|Resume-ClusterNode", screen.last_lines)


def test_a_limited_run_goes_on_beside_an_offline_standalone_server(tmp_path: Path) -> None:
    with estate(servers(ex1=SERVER, ex2=PATCHED | BY_SETUP), tmp_path) as here:
        run = here.bench.run(limit=["ex1"])
    assert run.status == 0, report(run)
    assert run.outcome == "done", report(run)


def test_draining_transport_is_only_a_follow_up_task(tmp_path: Path) -> None:
    with estate(servers(ex2=PATCHED | DRAINING), tmp_path) as here:
        run = here.bench.run("verify")
    assert run.status == 0
    assert run.record["server_states"] == {"ex2": "in_service"}
    assert run.record["no_mail"] == {}
    assert "-Component HubTransport -Requester Maintenance" in report(run)


@pytest.mark.parametrize(
    ("requester", "state"), [("Maintenance", "manual_maintenance"), ("Functional", "offline_by_setup")]
)
def test_an_offline_edge_server_is_refused_with_its_cmdlet(tmp_path: Path, requester: str, state: str) -> None:
    edge = EDGE["hosts"]["ex2"]
    offline = {**edge, "components": {"ServerWideOffline": {requester: "Inactive"}}}
    with estate(servers(ex1=edge, ex2=offline), tmp_path) as here:
        screen = type_command(here.bench, "apply")
        assert screen.run.outcome == "refused"
        assert screen.run.record["server_states"]["ex2"] == state
        assert "continue MSExchangeTransport" not in screen.last_lines
        assert "override the check in_service" in " ".join(screen.last_lines.split())
        assert "maintenance" not in screen.command
        assert type_command(here.bench, "maintenance --limit ex2 -e maintenance=left").run.status == 2
        type_commands(here.bench, "ex2", re.findall(r"Set-ServerComponentState[\w -]*", screen.last_lines))
        assert unavailable(here.bench) == []


def test_an_edge_server_that_its_installer_leaves_offline_is_not_done(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(configuration_backup, "find_settings_lost_in_setup", lambda session: ["A setting is lost."])
    with estate(EDGE, tmp_path) as here:
        lab = here.bench
        after(
            lab, "installer_started", 30, lambda: server(lab, "ex2").ask("ServerWideOffline", "Functional", "Inactive")
        )
        screen = type_command(lab, "apply")
    assert screen.run.status == 2
    assert screen.run.record["server_states"] == {"ex2": "offline_by_setup"}
    assert CURE in screen.last_lines
    assert "A setting is lost." in screen.last_lines


@pytest.mark.parametrize("requester", ["Maintenance", "Functional"])
def test_hooks_may_take_an_edge_server_offline_and_back(tmp_path: Path, requester: str) -> None:
    hooks = {}
    for hook, state in (("before_turn", "Inactive"), ("after_turn", "Active")):
        hooks[hook] = str(tmp_path / f"{hook}.yml")
        Path(hooks[hook]).write_text(f"- ansible.builtin.debug: {{msg: Request {state}}}\n", encoding="utf-8")

    def make_request(_kill: object) -> None:
        if states := re.findall(r"Request (Inactive|Active)", str(here.bench.said)):
            server(here.bench, "ex2").ask("ServerWideOffline", requester, states[-1])

    with estate(EDGE, tmp_path) as here:
        run = here.bench.run(extra={"mailops_exchange_hooks": hooks}, between=make_request)
        assert run.outcome == "done", report(run)
        assert here.bench.world.hosts["ex2"].more.edge.takes_mail is True, report(run)
    assert f"still offline by request of {requester}" in str(run.record["due"])


def test_an_override_lets_an_edge_server_stay_offline(tmp_path: Path) -> None:
    offline = {**EDGE["hosts"]["ex2"], "components": {"ServerWideOffline": {"Maintenance": "Inactive"}}}
    override = {"mailops_exchange_overrides": [{"gate": "in_service", "hosts": ["ex2"], "reason": "It is a spare."}]}
    with estate(servers(ex2=offline), tmp_path) as here:
        run = here.bench.run(extra=override)
        assert run.outcome == "done", report(run)
        assert maintain(here.bench, "ex2", "left", **override).status == 0
    assert "still offline by request of Maintenance" in str(run.record["due"])


def test_a_rerun_resumes_the_setup_of_an_edge_server(tmp_path: Path) -> None:
    edge = {**SERVER, "product": "2019", "build": "15.2.1544.25", "role": "edge"}
    fault = {"host": "ex2", "on": "install", "do": "exit", "at": "files"}
    with estate({"update": CU, "hosts": {"ex2": edge}}, tmp_path, fault) as here:
        lab = here.bench
        assert lab.run().status == 2
        assert server(lab, "ex2").offline
        wait(lab, 600)
        run = lab.run()
        assert run.outcome == "done", report(run)
        assert lab.world.hosts["ex2"].more.edge.takes_mail is True, report(run)
