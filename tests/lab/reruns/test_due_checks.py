# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The checks that a run has left: the ways past them, --limit, an approval, and when nothing is due."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.reruns.lasting_faults import (
    MAILBOX,
    Fault,
    failing_step,
    injected,
    old_store,
    site_of,
    two_servers,
)
from ansible_collections.mailops.exchange.tests.lab.reruns.table import CANARY
from ansible_collections.mailops.exchange.tests.support.faults.administrator import kill


@pytest.mark.parametrize("fault", [old_store, failing_step("verify_host")], ids=["old_store", "own_step"])
def test_only_an_override_leads_past_a_failed_verification(tmp_path: Path, fault: Fault) -> None:
    with site_of(tmp_path, two_servers("2003"), imitated=False) as site:
        fault(site)
        for command in ("apply", "apply", "apply --limit ex2", "verify --limit ex1"):
            screen = site.type(command)
            assert screen.run.record["problems"]
            assert "override the check earlier_health" in screen.last_lines
        assert site.installed == ["ex1"]

        site.settings["fax_is_down"] = "{{ inventory_hostname == 'ex1' }}"
        site.settings["mailops_exchange_overrides"] = [{"gate": "earlier_health", "hosts": ["ex1"], "reason": "Good."}]
        assert site.type("apply").run.outcome == "done"
        assert site.installed == ["ex1", "ex2"]


@pytest.mark.parametrize(
    ("generation", "service", "mail"), [("SE", "MSExchangeTransport", "stay"), ("2003", "MSExchangeIS", "refuse")]
)
def test_a_repaired_server_gets_its_mail_test(tmp_path: Path, generation: str, service: str, mail: str) -> None:
    with site_of(tmp_path, two_servers(generation, mail_test=MAILBOX)) as site:
        injected(f"start {service}")(site)
        site.type("apply")
        site.cure()
        site.world.faults.load([{"host": "ex1", "on": "mail", "do": mail, "times": 9999}])
        assert "mailops_exchange_mail_failure" in site.type("apply").last_lines
        assert site.installed == ["ex1"]

        assert site.type("apply -e mailops_exchange_mail_failure=continue").run.outcome == "done"


@pytest.mark.parametrize(
    "estate",
    [two_servers("2003"), two_servers("SE", server={"os": "server2022"}, update="windows2022-kb5066782")],
    ids=["Exchange", "Windows"],
)
def test_a_limit_leads_past_a_server_whose_installer_has_failed(tmp_path: Path, estate: dict[str, Any]) -> None:
    with site_of(tmp_path, estate) as site:
        failing_step("verify_host")(site)
        site.cure()
        injected("install", "exit", code=1603)(site)
        assert site.type("apply").run.outcome == "stopped"

        assert site.type("apply --limit ex2").run.outcome == "done"
        assert site.installed == ["ex1", "ex2"]


def test_a_declined_windows_update_does_not_excuse_an_excluded_server(tmp_path: Path) -> None:
    estate = two_servers("SE", server={"os": "server2022"}, update="windows2022-kb5066782")
    estate["hosts"]["ex1"] |= {"hotfixes": ["KB5131085"], "superseded": ["KB5066782"]}
    with site_of(tmp_path, estate) as site:
        failing_step("verify_host")(site)
        assert site.type("apply").run.outcome == "stopped"

        assert "override the check earlier_health" in site.type("apply --limit ex2").last_lines
        assert "ex2" not in site.installed


@pytest.mark.parametrize(("since", "installed"), [("ever", ["ex1", "ex2"]), ("the update", ["ex1"])])
def test_an_excluded_server_holds_others_only_if_it_has_begun_to_refuse_mail(
    tmp_path: Path, since: str, installed: list[str]
) -> None:
    with site_of(tmp_path, two_servers("2003", mail_test=MAILBOX)) as site:
        if since == "ever":
            site.world.faults.load([{"host": "ex1", "on": "mail", "do": "refuse", "times": 9999}])
        else:
            injected("mail", "refuse")(site)
        site.at_first("installer_ended", lambda unused: kill(site.lab))
        assert site.lab.run(extra=site.settings).killed
        site.lab.settle()

        site.type("apply --limit ex2")
        assert site.installed == installed


def test_an_approved_run_is_finished_beside_a_server_whose_port_has_always_been_closed(tmp_path: Path) -> None:
    settings = {**CANARY, "mailops_exchange_mail_port": 9}
    with site_of(tmp_path, two_servers("2003", mail_test=MAILBOX), settings) as site:
        site.at_first("installer_ended", lambda unused: kill(site.lab))
        first = site.lab.run(extra=site.settings)
        assert first.killed
        site.lab.settle()

        (tmp_path / "plan.json").write_text(json.dumps(first.plan), encoding="utf-8")
        assert site.type(f"apply -e mailops_exchange_approved_plan={first.plan['digest']}").run.outcome == "done"


@pytest.mark.parametrize("generation", ["2003", "SE"])
def test_nothing_is_due_after_a_finished_run_or_a_manual_update(tmp_path: Path, generation: str) -> None:
    estate = two_servers(generation, mail_test=MAILBOX)
    estate["hosts"]["ex2"] |= {"build": "15.2.2562.56"} if generation == "SE" else {"service_pack": 2}
    with site_of(tmp_path, estate, {"mailops_exchange_canary": True}) as site:
        assert site.type("apply").run.outcome == "done"
        site.world.faults.load([{"host": host, "on": "mail", "do": "refuse", "times": 9} for host in ("ex1", "ex2")])
        again = site.type("apply").run
        assert again.outcome == "done"
        assert again.steps == []
        assert [call for call in again.calls if call["changes"]] == []


def test_the_rerun_and_verify_name_an_old_version_in_the_directory(tmp_path: Path) -> None:
    with site_of(tmp_path, two_servers("2003", server={"service_pack": 2})) as site:
        site.world.directory_model.set_level("EX1", "2003", 1)
        for command in ("apply", "verify"):
            record = site.type(command).run.record
            assert record["problems"] == []
            assert "ex1: Active Directory still shows an older version" in " ".join(record["due"])
