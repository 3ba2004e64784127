# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers with Exchange 5.5 on NT 4.0 are updated over SMB and RPC despite mishaps (C1 to C3).

One test is a whole rehearsal. The others run the same playbook, roles and actions in this process (see
test_properties.py). Before each run, check mode must show its steps and send no change.
"""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import Case
from ansible_collections.mailops.exchange.tests.support.faults.moments import at_command, during_setup
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import try_case, try_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.quick_rehearsal import rehearse
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, Run, merge

SP4 = "exchange55-sp4"
FIX = "exchange55-kb894689"
FULL = {
    "os": "nt4",
    "service_pack": 3,
    "addons": ["mailbox_manager", "interorg_replication"],
    "custom_tuning": True,
    "settings": {"mailops_exchange_optimizer": {"users": 1, "server_type": ["public", "private"]}},
    "services": {"MSExchangeKMS": "running", "SNMP": "running"},
}


@pytest.fixture(autouse=True)
def record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Let the files that belong to the change record be written here, and return the folder."""
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))
    return tmp_path / "record"


def server(**changes: Any) -> dict[str, Any]:
    """Return a server with everything that matters for a service pack."""
    return merge({"update": SP4, "hosts": {"mbx1": FULL}}, changes)


def fixed(**changes: Any) -> dict[str, Any]:
    """Return a server that lacks a hotfix."""
    host = {"os": "nt4", "service_pack": 4, "services": {"MSExchangeIMC": "running", "SNMP": "running"}}
    return merge({"update": FIX, "hosts": {"mbx1": host}}, changes)


def tried(folder: Path, written: dict[str, Any], cut: dict[str, Any] | None = None) -> str:
    """Try check mode, the run, and the next run after an interruption. Return the outcome of the first run."""
    return try_case(Case(1, written, {}, cut, wire=True), folder)


def driven(folder: Path, written: dict[str, Any], **extra: Any) -> Ended:
    """Run the update, and check that there are no violations."""
    with bench(complete({"speed": 0, **written}), folder, wire=True, extra=extra) as lab:
        found = lab.run()
        assert lab.world.referee.report()["violations"] == []
    return found


def words(record: dict[str, Any]) -> list[str]:
    """Return the steps in order."""
    return [step["step"] for step in record["steps"]]


def test_a_service_pack_with_all_that_goes_with_it(tmp_path: Path) -> None:
    run: Run = rehearse(tmp_path, server(speed=0))
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert run.referee["violations"] == []
    assert run.referee["installations"] == {"mbx1": 1}

    final = run.referee["final"]["mbx1"]
    assert final["service_pack"] == 4
    assert final["optimized"] is True
    assert final["services_down"] == []

    assert words(run.record) == [
        "stage_package",
        "save_tuning",
        "stop_services",
        "stop_exchange",
        "install_update",
        "start_exchange",
        "verify_host",
        "optimize",
        "update_addon",
        "update_addon",
        "start_services",
        "note_backup_due",
    ]

    saved = json.loads((tmp_path / "run" / "tuning-mbx1.json").read_text())["values"]
    assert any(values.get("Background Threads") == ["REG_DWORD", 96] for values in saved.values())
    assert any("Background Threads 96 -> " in text for text in run.record["due"])


def test_check_mode_saves_no_values(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **server()}), tmp_path, wire=True) as lab:
        check = lab.run(check=True)
        assert check.outcome == "planned"
        assert [call for call in check.calls if call["changes"]] == []
        assert "save_tuning" in words(check.record)
        assert list(tmp_path.rglob("tuning-*")) == []


@pytest.mark.explore(release=["it-single", "de-hotfix"])
@pytest.mark.parametrize("name", ["single", "hotfix", "sbs"])
@pytest.mark.parametrize("language", ["it", "de"])
def test_in_other_languages(tmp_path: Path, name: str, language: str) -> None:
    path = tmp_path / "estate.yml"
    path.write_text((ESTATES / f"exchange55_{name}.yml").read_text(encoding="utf-8") + f"language: {language}\n")
    assert try_estate(Case(0, {}, wire=True), load_estate(path) | {"speed": 0}, tmp_path / "run") == "done"


def test_service_packs_and_a_hotfix_in_one_run(tmp_path: Path) -> None:
    assert tried(tmp_path / "tried", server(update=[SP4, FIX])) == "done"
    run = driven(tmp_path / "run", server(update=[SP4, FIX]))
    order = [step["object"] if step["step"] == "install_update" else step["step"] for step in run.record["steps"]]
    assert order.index(SP4) < order.index("start_exchange") < order.index(FIX) < order.index("optimize")


def test_add_ons_that_are_left_are_due(tmp_path: Path) -> None:
    run = driven(tmp_path, server(), mailops_exchange_addons="leave")
    assert run.outcome == "done"
    assert "update_addon" not in words(run.record)
    assert any("Mailbox Manager" in text for text in run.record["due"])
    assert any("InterOrg" in text for text in run.record["due"])


def test_the_setup_of_an_add_on_by_the_sites_command_line(tmp_path: Path) -> None:
    line = {"mailbox_manager": '"{folder}\\setup.exe" /unattend'}
    run = driven(tmp_path, server(operator=None), mailops_exchange_addon_commands=line)
    assert run.outcome == "done"
    assert words(run.record).count("update_addon") == 2


def test_settings_of_the_optimizer_that_mean_nothing(tmp_path: Path) -> None:
    with bench(complete({"speed": 0, **server()}), tmp_path, extra={"mailops_exchange_optimizer": {"users": 9}}) as lab:
        check = lab.run(check=True)
        assert "users is 9" in json.dumps(check.record["problems"])


@pytest.mark.explore(release=["service pack-exit", "hotfix-file_in_use"])
@pytest.mark.parametrize(
    "fault",
    [
        {"do": "exit", "code": 1603},
        {"do": "file_in_use", "file": "mdbperf.dll"},
        {"do": "crash"},
    ],
    ids=lambda fault: str(fault["do"]),
)
@pytest.mark.parametrize("written", [server(), fixed()], ids=["service pack", "hotfix"])
def test_exchange_runs_again_when_the_turn_fails(
    tmp_path: Path, written: dict[str, Any], fault: dict[str, Any]
) -> None:
    # After a crash during a service pack, a gate requires that an operator checks the server first.
    ends = ("stopped", "refused") if fault["do"] == "crash" else ("stopped",)
    assert tried(tmp_path, written, {"fault": {"host": "mbx1", "on": "install", **fault}}) in ends


MOMENTS = {
    "noted": "exchange.json.tmp",
    "key management stopped": "StopService MSExchangeKMS",
    "stopping": "net stop MSExchangeSA /yes",
    "installer started": "StartService mailops-exchange55-sp4",
    "starting": "StartService MSExchangeDS",
    "optimizer started": "StartService mailops-optimizer",
    "note of the optimizer removed": r"smb delete C:\WINNT\mailops\roll\optimizer.json",
    "service of an add-on stopped": "StopService EXSSRV",
    "add-on copied": "Exscfg.exe",
}
"""Moment -> text of the first changing call after the note with the initial values, at which the run is killed."""


@pytest.fixture(scope="module")
def calls(tmp_path_factory: pytest.TempPathFactory) -> dict[str, int]:
    """Return the numbers of these calls in a complete run."""
    found = driven(tmp_path_factory.mktemp("whole"), server()).calls
    noted = next(number for number, call in enumerate(found) if "services.json" in call["call"])
    late = [(number, call["call"]) for number, call in enumerate(found, 1) if call["changes"] and number > noted]
    return {name: next(number for number, call in late if words in call) for name, words in MOMENTS.items()}


@pytest.mark.explore(release=["installer started", "optimizer started"])
@pytest.mark.parametrize("moment", MOMENTS)
def test_killed_at_any_moment_the_next_run_ends_it(tmp_path: Path, calls: dict[str, int], moment: str) -> None:
    # A run with fewer checks may end before that call.
    assert tried(tmp_path, server(), {"kill": calls[moment]}) in ("killed", "done")


HOTFIX_MOMENTS = {
    "copying the package": at_command("mbx1", ".part"),
    "starting the installer": at_command("mbx1", f"StartService mailops-{FIX}"),
    "during setup": during_setup,
    "removing the installer's service": at_command("mbx1", f"DeleteService mailops-{FIX}"),
}


@pytest.mark.explore(release=["during setup"])
@pytest.mark.parametrize("moment", HOTFIX_MOMENTS)
def test_a_hotfix_killed_at_any_moment_is_installed_once(tmp_path: Path, moment: str) -> None:
    assert tried(tmp_path, fixed(), {"at": HOTFIX_MOMENTS[moment]}) == "killed"
