# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Active Directory is prepared once for a cumulative update, by the run or an operator (in this process)."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

PREPARED = ("ex1", "prepare_directory", "exchangese-rtm", True)
LOG = r"C:\ExchangeSetupLogs\ExchangeSetup.log"
PERSON = {"mailops_exchange_directory_preparation": "person"}


def estate(**changes: Any) -> dict[str, Any]:
    """Return the example estate with an unprepared directory, without its security update."""
    written = {**load_estate(ESTATES / "exchange_to_se.yml"), "speed": 0, "update": "exchangese-rtm"}
    return complete({**written, **changes})


def judged(lab: Bench) -> list[str]:
    return [each["what"] for each in lab.world.referee.report()["violations"]]


def preparations(lab: Bench) -> int:
    """Return how often setup was started to prepare the directory."""
    files = lab.world.hosts["ex1"].files
    return files.read(LOG).count(b"Name='preparead'") if files.exists(LOG) else 0


def gate(run: Ended) -> dict[str, Any]:
    (row,) = [row for row in run.record["gates"] if row["id"] == "directory_prepared"]
    return dict(row)


def test_a_person_is_asked_for_it_first(tmp_path: Path) -> None:
    """test_examples.py covers the preparation by the run itself."""
    with bench(estate(), tmp_path, extra=PERSON) as lab:
        check, run = lab.run(check=True), lab.run()
        assert check.outcome == "planned", run.record["problems"]
        assert run.outcome == "done", run.record["problems"]
        assert check.steps == run.steps
        assert run.steps[0] == PREPARED
        assert "the run first asks you to do it" in gate(run)["observed"]
        assert preparations(lab) == 1
        assert judged(lab) == []


def test_the_schema_master_is_in_another_site(tmp_path: Path) -> None:
    """The run has no server in that site, so the gate shows the command. An operator can run it while the run waits."""
    controllers = {"dc1": {}, "dc2": {"site": "Milan"}}
    away = estate(controllers=controllers, directory={"prepared_for": "exchange2019-cu14", "schema_master": "dc2"})
    with bench(away, tmp_path) as lab:
        refused = lab.run("preflight")
        assert refused.outcome == "refused"
        assert gate(refused)["result"] == "failed"
        assert "/PrepareAD /IAcceptExchangeServerLicenseTerms_DiagnosticDataOFF" in gate(refused)["remedy"]
        assert "contoso.example, Milan" in gate(refused)["remedy"]


def test_the_call_of_a_killed_run_does_not_stay(tmp_path: Path) -> None:
    note = r"C:\Windows\mailops\directory\WAITING-FOR-OPERATOR.txt"
    written = {
        "speed": 0,
        "update": "exchange2019-cu15",
        "directory": {"prepared_for": "exchange2019-cu14"},
        "hosts": {"ex1": {"product": "2019", "build": "15.2.1544.25"}},
    }

    with bench(complete(written), tmp_path, extra=PERSON) as lab:
        files = lab.world.hosts["ex1"].files
        kills = ["run"]
        lab.world.observers.append(
            lambda *_event: files.exists(note) and kills and lab.world.kill_controller(kills.pop())
        )
        assert lab.run().killed

        with lab.world.clock.lock:
            lab.world.clock.sleep(7200)
        assert preparations(lab) == 1
        assert files.exists(note) is True
        notes_at_setup = []
        lab.world.observers.append(
            lambda kind, _facts: kind == "installer_started" and notes_at_setup.append(files.exists(note))
        )
        run = lab.run()
        assert run.outcome == "done", str(run.record["problems"])
        assert notes_at_setup == [False], str(run.record["problems"])
