# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stopped services are restored, the connector gets its own setup, and a backup stays due until it was taken."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.quick_rehearsal import rehearse
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import Run, merge, serving, two_nodes
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import rehearse as by_ansible

SERVICES = {"SNMP": "running", "TrendServer": "running", "UPS": {"state": "stopped", "start_type": "auto"}}


def server(**changes: Any) -> dict[str, Any]:
    """Return an estate with a server that has interfering services."""
    estate = {"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": {"service_pack": 1, "services": SERVICES}}}
    return merge(estate, changes)


def words(run: Run) -> list[str]:
    """Return the steps in order."""
    return [step["step"] for step in run.record["steps"]]


def state_of(run: Run, host: str) -> dict[str, tuple[str, str]]:
    """Return state and start type of each service, according to the last calls in the journal."""
    found: dict[str, list[str]] = {}
    for entry in run.changing:
        parts = entry["call"].replace('"', "").split()
        if entry["host"] != host or parts[:1] != ["sc"] or entry["exit_code"] != 0 or "ClusSvc" in parts:
            continue
        name = parts[2]
        state = found.setdefault(name, ["running", "auto"])
        if parts[1] in ("start", "stop"):
            state[0] = "running" if parts[1] == "start" else "stopped"
        elif parts[1] == "config":
            state[1] = parts[-1]
    return {name: (state[0], state[1]) for name, state in found.items()}


BACK = {"SNMP": ("running", "auto"), "TrendServer": ("running", "auto")}


def test_services_are_stopped_for_the_update_and_restored(tmp_path: Path) -> None:
    run = rehearse(tmp_path, server())
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert words(run).index("stop_services") < words(run).index("install_update") < words(run).index("start_services")
    assert state_of(run, "mbx1") == BACK, "and UPS, which did not run, was never touched"
    assert run.referee["violations"] == []
    assert run.referee["final"]["mbx1"]["services_down"] == []
    # Check mode shows the same steps and sends no change.
    check = rehearse(tmp_path, server(), check=True)
    assert check.steps == run.steps
    assert check.changing == []


def test_the_operator_names_services_of_the_site(tmp_path: Path) -> None:
    more = {"hosts": {"mbx1": {"services": {"AcmeScan": "running"}}}}
    arguments = [
        "-e",
        json.dumps({"mailops_exchange_interfering_services": ["Acme*"], "mailops_exchange_keep_services": ["SNMP"]}),
    ]
    run = rehearse(tmp_path, server(**more), arguments=arguments)
    assert run.status == 0, run.output[-3000:]
    assert set(state_of(run, "mbx1")) == {"AcmeScan", "TrendServer"}


@pytest.mark.explore(release=["exit"])
@pytest.mark.parametrize("do", ["exit", "file_in_use"])
def test_services_are_restarted_when_the_update_fails(tmp_path: Path, do: str) -> None:
    fault = {"host": "mbx1", "on": "install", "do": do, **({"code": 1603} if do == "exit" else {"file": "store.exe"})}
    run = rehearse(tmp_path, server(), faults=[fault])
    assert run.status == 2, run.output[-3000:]
    assert run.record["outcome"] == "stopped", run.output[-3000:]
    assert state_of(run, "mbx1") == BACK
    assert run.referee["violations"] == []


@pytest.fixture(scope="module")
def service_calls(tmp_path_factory: pytest.TempPathFactory) -> list[int]:
    """Return the numbers of all calls in a run that change services or the note about them."""
    run = rehearse(tmp_path_factory.mktemp("whole"), server(weather="calm"))
    assert run.status == 0, run.output[-3000:]
    return [
        number
        for number, entry in enumerate(run.journal, 1)
        if entry["changes"] and (entry["call"].startswith("sc ") or "services.json" in entry["call"])
    ]


# These are the note, disabling and stopping two services, restoring their start types and state, and removing the note.
@pytest.mark.explore(release=["5"])
@pytest.mark.parametrize("number", range(10))
def test_killed_at_any_call_the_next_run_has_all_of_it_back(
    tmp_path: Path, service_calls: list[int], number: int
) -> None:
    assert len(service_calls) == 10
    fault = {"controller": "run", "on": f"call {service_calls[number]}", "do": "kill"}
    run = rehearse(tmp_path, server(), faults=[fault])
    assert run.status == 0, run.output[-3000:]
    assert run.referee["violations"] == []
    assert run.referee["installations"] == {"mbx1": 1}
    assert state_of(run, "mbx1") == BACK
    assert run.referee["final"]["mbx1"]["services_down"] == []


def test_on_the_nodes_of_a_cluster(tmp_path: Path) -> None:
    estate = two_nodes(hosts={"n1": {"services": SERVICES}, "n2": {"services": SERVICES}})
    run = rehearse(tmp_path, estate)
    assert run.status == 0, run.output[-3000:]
    assert run.referee["violations"] == []
    assert (state_of(run, "n1"), state_of(run, "n2")) == (BACK, BACK)


# ---- Active Directory Connector -----------------------------------------------------------------


def connector(**settings: Any) -> dict[str, Any]:
    return server(directory_connector={"host": "mbx1", **settings})


BY_HAND = ["-e", json.dumps({"mailops_exchange_connector_method": "operator"})]


@pytest.mark.explore(release=["by command"])
@pytest.mark.parametrize("arguments", [None, BY_HAND], ids=["by command", "by a person"])
def test_the_connector_gets_its_own_setup(tmp_path: Path, arguments: list[str] | None) -> None:
    run = rehearse(tmp_path, connector(), arguments=arguments)
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    own = [word for word in words(run) if "connector" in word or "schema" in word]
    assert own == ["export_schema_maps", "upgrade_connector", "compare_schema_maps"]
    out = tmp_path / "run"
    assert (out / "connector-maps-mbx1.json").exists()
    assert (out / "connector-maps-mbx1.ldif").exists()
    assert not any("schema maps" in text for text in run.record["due"])
    check = rehearse(tmp_path, connector(), check=True, arguments=arguments)
    assert check.steps == run.steps
    assert check.changing == []
    assert not (tmp_path / "check" / "connector-maps-mbx1.json").exists()


def test_customised_maps_are_asked_for_before_anything_begins(tmp_path: Path) -> None:
    run = rehearse(tmp_path, connector(custom_maps=True))
    assert run.status == 2, run.output[-3000:]
    assert run.record["outcome"] == "refused", run.output[-3000:]
    assert run.changing == []
    assert any(problem["what"].startswith("connector") for problem in run.record["problems"])
    assert any("local.map" in problem["remedy"] for problem in run.record["problems"])


def test_customised_maps_that_are_given_are_used_and_what_differs_is_due(tmp_path: Path) -> None:
    run = rehearse(tmp_path, connector(custom_maps=True, maps_given=True, overwrites_maps=True))
    assert run.status == 0, run.output[-3000:]
    assert any("ldapmodify -f" in text for text in run.record["due"])


def test_a_connector_that_is_left_is_due(tmp_path: Path) -> None:
    run = rehearse(tmp_path, connector(), arguments=["-e", "mailops_exchange_connector=leave"])
    assert run.status == 0, run.output[-3000:]
    assert "upgrade_connector" not in words(run)
    assert any("Active Directory Connector" in text and "left as it is" in text for text in run.record["due"])


# ---- backup after the update --------------------------------------------------------------------


@pytest.mark.parametrize("taken_after", [None, 30])
def test_a_backup_is_due_until_the_event_log_shows_it(tmp_path: Path, taken_after: int | None) -> None:
    due = "mbx1: full backup due of all Exchange databases"
    with bench(complete(server(operator={"takes_backups_after": taken_after})), tmp_path) as lab:
        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        assert any(due in text for text in done.record["due"])
        # The lab's operator takes the backup as soon as the run has ended.
        verified = lab.run("verify")
        assert verified.record["problems"] == []
        assert [entry for entry in verified.calls if entry["changes"]] == [], "verify changes nothing"
        assert (due in "\n".join(verified.said)) == (taken_after is None)
        # The next update removes the note if the backup was taken.
        again = lab.run()
        assert any(due in text for text in again.record["due"]) == (taken_after is None)
        assert bool([entry for entry in again.calls if entry["changes"]]) == (taken_after is not None)


def test_the_record_says_what_going_back_would_take(tmp_path: Path) -> None:
    run = by_ansible(tmp_path, server())
    text = " ".join(run.record["rollback"])
    assert "There is no uninstall" in text
    assert "remove Exchange" in text
    assert "all 2 databases were backed up" in text
    page = (tmp_path / "run" / "record.html").read_text(encoding="utf-8")
    assert "There is no uninstall" in page


# ---- doctor -------------------------------------------------------------------------------------


def test_the_doctor_as_an_operator_starts_it(tmp_path: Path) -> None:
    with serving(tmp_path, server()) as lab:
        run = lab.play("doctor", "-v")
        assert run.status == 0, run.output[-3000:]
        assert "ok       Logon" in run.output
        assert "ok       Package share" in run.output
        assert all(entry["call"].startswith("net use") for entry in run.changing)
        wrong = lab.play("doctor", "-e", "ansible_password=wrong", record="wrong")
        assert wrong.status == 2, wrong.output[-3000:]
        assert "UNREACHABLE" not in wrong.output, wrong.output[-3000:]
        assert wrong.output.count("failed   Logon") == 1
        assert "DOCTOR  0 of 1 server ready" in wrong.output
        assert not any(text in wrong.output for text in ("Directory", "FAILED", "CHANGE RECORD")), wrong.output


@pytest.mark.explore(release=["denied"])
@pytest.mark.parametrize("refuses", ["denied", "control"])
def test_antivirus_that_cannot_be_stopped_does_not_stop_the_run(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], refuses: str
) -> None:
    scanner = {"display_name": "Sophos Anti-Virus", "refuses": refuses}
    host = {"product": "se", "services": {"SAVService": scanner, "SNMP": "running"}}
    run = rehearse(tmp_path, {"update": "exchange-2026-10-su", "speed": 0, "hosts": {"ex1": host}})
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert capsys.readouterr().out.count("keeps running during the update") == 1
    stopped = next(step for step in run.record["steps"] if step["step"] == "stop_services")
    assert stopped["after"] == {"services": {"SNMP": "stopped", "SAVService": "running"}}
    assert state_of(run, "ex1")["SNMP"] == ("running", "auto")
    assert run.referee["violations"] == []
    assert run.referee["final"]["ex1"]["services_down"] == []
    assert not [each for each in run.changing if "WinDefend" in each["call"] or "WdNisSvc" in each["call"]]
