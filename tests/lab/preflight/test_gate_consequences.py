# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates have the same results in all playbooks, which are run in this process, and the same consequences."""

import re
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon import lockout_guard
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

OF_THE_MOMENT = re.compile(r"\d+(\.\d+)? (s|seconds|minutes|hours|MB)\b")
# Fields of statements, for gates that a statement opens.
SIGNED = {"who": "A. Rossi", "when": datetime.now(UTC).date().isoformat(), "what": "Looked at with the supplier."}
NOTES = {**SIGNED, "gate": "release_notes"}


#: Gates that change a server for a moment to try something.
TRIED = ("setup_account", "package")


def gates(run: Ended) -> list[dict[str, Any]]:
    """Return the gates of a record, without values that always differ, and without trials that check mode skips."""
    rows = [{**row, "observed": OF_THE_MOMENT.sub("N", row["observed"])} for row in run.record["gates"]]
    return [row for row in rows if row["id"] not in TRIED or row["result"] == "failed"]


def changes(run: Ended) -> list[str]:
    return [entry["call"] for entry in run.calls if entry["changes"]]


def failed(run: Ended) -> list[tuple[str, str | None]]:
    return [(row["id"], row["overridden"]) for row in run.record["gates"] if row["result"] == "failed"]


def words(run: Ended) -> list[str]:
    return [step["step"] for step in run.record["steps"]]


# The channel's gate needs the wire to find out whether an account is an administrator.
CLOSED = sorted(path.stem.removeprefix("gate_") for path in ESTATES.glob("gate_*.yml") if path.stem != "gate_channel")
#: Gates for a server, a cluster, an availability group and a package. All gates without statements have the same
#: effects in the playbooks.
EVERYWHERE = ("clock", "cluster_nodes", "dag_copies", "package")


def assert_refused(run: Ended, gate: str) -> None:
    """Check that only this gate has stopped the run, and that nothing is changed."""
    assert {failing for failing, unused in failed(run)} == {gate}
    problems = run.record["problems"]
    assert problems
    assert all(each["what"].startswith(f"{gate}: ") and each["remedy"] for each in problems)
    assert (run.outcome, changes(run), words(run)) == ("refused", [], [])


@pytest.mark.explore(release=[name for name in CLOSED if "-" not in name])
@pytest.mark.parametrize("name", CLOSED)
def test_a_failed_preflight_check_stops_the_run_before_any_change(tmp_path: Path, name: str) -> None:
    with bench(load_estate(ESTATES / f"gate_{name}.yml"), tmp_path) as lab:
        assert_refused(lab.run(), name.partition("-")[0])


@pytest.mark.explore(release=["dag_copies"])
@pytest.mark.parametrize("name", EVERYWHERE)
def test_the_gates_say_the_same_wherever_they_are_judged(tmp_path: Path, name: str) -> None:
    """Preflight alone gives the same result as the first play of a run, with and without check mode."""
    with bench(load_estate(ESTATES / f"gate_{name}.yml"), tmp_path) as lab:
        alone = lab.run("preflight")
        others = [lab.run("preflight", check=True), lab.run(check=True), lab.run()]
    for run in (alone, *others):
        assert gates(run) == gates(alone)
        assert_refused(run, name)


def test_check_mode_goes_on_without_a_statement(tmp_path: Path) -> None:
    estate = {
        "update": "exchange-2026-10-su",
        "speed": 0,
        "hosts": {"ex1": {"product": "2019"}},
        "settings": {"mailops_exchange_statements": []},
    }
    with bench(complete(estate), tmp_path) as lab:
        check, alone, run = lab.run(check=True), lab.run("preflight"), lab.run()
        lab.world.hosts["ex1"].clock_skew = 900
        late = lab.run(check=True)
    assert (check.outcome, check.record["problems"], changes(check)) == ("planned", [], [])
    assert "install_update" in [step for _host, step, *_rest in check.steps]
    for each in (alone, run):
        assert (each.outcome, each.steps, changes(each)) == ("refused", [], [])
    assert late.outcome == "refused", "a statement opens no other gate"
    assert late.steps == [], "a statement opens no other gate"


def test_a_share_that_its_account_may_not_read_is_named_before_any_change(tmp_path: Path) -> None:
    estate = {"update": "exchange-2026-10-su", "speed": 0, "hosts": {"ex1": {"product": "se"}}}
    with bench(complete(estate), tmp_path) as lab:
        (share,) = [share for name, share in lab.world.shares.items() if name.endswith("updates")]
        share.readers.remove(rf"{lab.world.prefix}\UPDSHARE")
        run = lab.run()
    assert run.outcome == "refused"
    (problem,) = run.record["problems"]
    assert "cannot be opened as" in problem["what"]
    assert "its read access to the share" in problem["remedy"]


@pytest.mark.explore(
    release=[
        "accounts0-setup_account-cannot log on for the job-exchange2003-sp2",
        "accounts1-package-cannot be opened as-exchange-2026-10-su",
    ]
)
@pytest.mark.parametrize("update", ["exchange2003-sp2", "exchange-2026-10-su"])
@pytest.mark.parametrize(
    ("accounts", "gate", "words"),
    [
        ({"exsetup": {"wrong_password": True}}, "setup_account", "cannot log on for the job"),
        ({"updshare": {"locked": True}}, "package", "cannot be opened as"),
    ],
)
def test_installer_requirements_are_checked_before_the_outage(
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    update: str,
    accounts: dict[str, Any],
    gate: str,
    words: str,
) -> None:
    """Without a directory, only a trial shows that a password is wrong. The refusal of one server is enough."""
    # The results of other tests for the same account must not count here.
    monkeypatch.setattr(lockout_guard, "_TEMPORARY", str(tmp_path))
    product = {} if update == "exchange2003-sp2" else {"product": "se"}
    estate = {
        "update": update,
        "speed": 0,
        "hosts": {"a1": product, "a2": product},
        "accounts": accounts,
    }
    with bench(complete(estate), tmp_path, extra={"mailops_exchange_directory": {}}) as lab:
        run = lab.run()
        assert_refused(run, gate)
        assert words in run.record["problems"][0]["what"]
        assert all(not host.tasks and not host._connections for host in lab.world.hosts.values())
    tries = [
        entry for entry in run.calls if "RegisterByXml" in entry["call"] or entry["call"].startswith("schtasks /cr")
    ]
    assert len(tries) == (1 if gate == "setup_account" else 2)


@pytest.mark.explore(release=["cluster_nodes"])
@pytest.mark.parametrize("gate", ["clock", "cluster_nodes", "release_notes"])
def test_a_gate_is_overridden_by_its_id_and_a_reason(tmp_path: Path, gate: str) -> None:
    over = {"mailops_exchange_overrides": [{"gate": gate, "reason": "Known since spring, see change 4711."}]}
    with bench(load_estate(ESTATES / f"gate_{gate}.yml"), tmp_path, extra=over) as lab:
        run = lab.run("preflight", check=True)
    assert run.outcome == "planned", run.record["problems"]
    assert changes(run) == [], run.record["problems"]
    assert set(failed(run)) == {(gate, "Known since spring, see change 4711.")}


def test_bad_input_is_refused_before_anything_is_judged(tmp_path: Path) -> None:
    over = {"mailops_exchange_overrides": [{"gate": "all", "reason": "hurry"}]}
    with bench(
        complete({"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": {}}}), tmp_path, extra=over
    ) as lab:
        run = lab.run("preflight")
    (problem,) = run.record["problems"]
    assert "there is no preflight check 'all'" in problem["what"]
    assert problem["remedy"].startswith("The checks are computer_names, channel,")
    assert (run.outcome, run.record["gates"], changes(run)) == ("refused", [], [])


def test_services_stopped_by_a_killed_run_are_started_despite_a_failed_check(tmp_path: Path) -> None:
    estate = {"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": {"services": {"SNMP": "running"}}}}
    with bench(complete(estate), tmp_path) as lab:
        calls = [entry["call"] for entry in lab.run().calls]
    number = calls.index('sc stop "SNMP"') + 1
    fault = {"controller": "run", "on": f"call {number}", "do": "kill"}
    said: dict[str, Any] = {"mailops_exchange_width": 100}

    with bench(complete(estate), tmp_path / "again", faults=[fault], extra=said) as lab:
        assert lab.run().killed
        said["mailops_exchange_statements"] = []
        server = lab.world.hosts["mbx1"]
        check = lab.run(check=True)
        assert (check.outcome, check.record["problems"], changes(check)) == ("planned", [], [])
        assert "install_update" in [step for _host, step, *_rest in check.steps]

        held = lab.run()
        assert held.outcome == "stopped"
        assert server.service_pack == 1
        assert server.services["SNMP"].state == "running"
        assert "it failed these preflight checks: release_notes" in held.record["problems"][0]["what"]
        assert "SNMP" not in str(held.record["due"])

        del said["mailops_exchange_statements"]
        done = lab.run()
        assert done.outcome == "done"
        assert server.service_pack == 2
        assert server.services["SNMP"].state == "running"


def only_the_connector(**settings: Any) -> dict[str, Any]:
    """Return an estate in which only the connector lacks the service pack."""
    return complete(
        {
            "update": "exchange2003-sp2",
            "speed": 0,
            "directory_connector": {"host": "mbx1", "service_pack": 1, **settings},
            "hosts": {"mbx1": {"service_pack": 2}},
        }
    )


CONNECTOR = ["stage_package", "export_schema_maps", "upgrade_connector", "compare_schema_maps"]


def test_a_connector_that_was_forgotten_is_upgraded_alone(tmp_path: Path) -> None:
    with bench(only_the_connector(), tmp_path) as lab:
        check = lab.run(check=True)
        assert changes(check) == []
        assert check.outcome == "planned"
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert words(run) == CONNECTOR, run.record["problems"]
        assert check.steps == run.steps
        assert "its Active Directory Connector is not" in str(run.record["turns"])
        assert words(lab.run()) == [], "and that was all"
        assert lab.world.referee.violations == []


def test_customised_maps_of_a_forgotten_connector_fail_the_preflight_check(tmp_path: Path) -> None:
    with bench(only_the_connector(custom_maps=True), tmp_path) as lab:
        run = lab.run()
    assert (run.outcome, failed(run), changes(run)) == ("refused", [("connector", None)], [])


@pytest.mark.parametrize(
    "said",
    [
        {"mailops_exchange_statements": [NOTES, {**SIGNED, "gate": "connector"}]},
        {"mailops_exchange_overrides": [{"gate": "connector", "reason": "The maps of 2001 are not needed any more."}]},
    ],
    ids=["stated", "overridden"],
)
def test_the_answer_about_schema_maps_applies_to_the_whole_run(tmp_path: Path, said: dict[str, Any]) -> None:
    """The answer counts until the end: setup needs no other maps when Exchange already has the service pack."""
    with bench(load_estate(ESTATES / "gate_connector.yml"), tmp_path, extra=said) as lab:
        run = lab.run()
    assert run.outcome == "done", run.record["problems"]
    assert "upgrade_connector" in words(run)


def test_setup_breaks_off_where_somebody_has_gone_past_the_gate(tmp_path: Path) -> None:
    """Setup reports the same as the gate, but an hour later and with the server out of service."""
    over = {"mailops_exchange_overrides": [{"gate": "installer_packages", "reason": "It has always worked."}]}
    with bench(load_estate(ESTATES / "gate_installer_packages.yml"), tmp_path, extra=over) as lab:
        run = lab.run()
    (problem,) = run.record["problems"]
    assert run.outcome == "stopped", problem
    assert "FixInstallerCache" in problem["remedy"], problem


def test_each_server_is_checked_with_its_own_settings(tmp_path: Path) -> None:
    strict = {"mailops_exchange_disk_space": 20000, "mailops_exchange_clock_tolerance": 10}
    server = {"product": "se", "free_mb": 5000}
    hosts = {"ex1": server | {"settings": strict}, "ex2": server, "ex3": server | {"settings": strict}}
    with bench(complete({"update": "exchange-2026-10-su", "speed": 0, "hosts": hosts}), tmp_path) as lab:
        for host in hosts:
            lab.world.hosts[host].clock_skew = 200
        rows = lab.run("preflight").record["gates"]
    for gate in ("clock", "disk_space"):
        results = [(row["host"], row["result"]) for row in rows if row["id"] == gate]
        assert results == [("ex1", "failed"), ("ex2", "passed"), ("ex3", "failed")], gate
