# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters of Exchange 5.5: the active node first without a move, hotfixes while offline, and failures (C4).

One test is a whole rehearsal. The others run the same playbook, roles and actions in this process (see
test_properties.py). Before each run, check mode must show its steps and send no change.
"""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import end, on_host
from ansible_collections.mailops.exchange.tests.support.estates.random_up_to_2003 import Case
from ansible_collections.mailops.exchange.tests.support.faults.moments import at_command, during_setup
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.predictions import try_estate
from ansible_collections.mailops.exchange.tests.support.playbooks.quick_rehearsal import rehearse
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

PACK = "exchange55_cluster"
HOTFIX = "exchange55_cluster_hotfix"
"""Folder in which a session would leave its command files."""
OF_A_PACK = [
    ("n1", "install_update"),
    ("n1", "verify_host"),
    ("n1", "verify_virtual_server"),
    ("n2", "stop_cluster_service"),
    ("n2", "install_update"),
    ("n2", "start_cluster_service"),
    ("n2", "verify_host"),
]
OF_A_HOTFIX = [
    ("n1", "take_offline"),
    ("n1", "install_update"),
    ("n1", "verify_host"),
    ("n2", "move_group"),
    ("n2", "install_update"),
    ("n2", "verify_host"),
    ("n2", "move_group"),
    ("n2", "bring_online"),
    ("n2", "verify_virtual_server"),
]


@pytest.fixture(autouse=True)
def record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let the files that belong to the change record be written here."""
    monkeypatch.setenv("MAILOPS_EXCHANGE_RECORD_DIR", str(tmp_path / "record"))


def example(name: str, language: str = "en") -> dict[str, Any]:
    """Return an example estate without waits."""
    return load_estate(ESTATES / f"{name}.yml") | {"speed": 0, "language": language}


def tried(folder: Path, name: str, language: str = "en", cut: dict[str, Any] | None = None) -> str:
    """Try check mode, the run over the wire, and the next run after an interruption. Return the first outcome."""
    return try_estate(Case(1, {}, {}, cut, wire=True), example(name, language), folder)


def words(record: dict[str, Any]) -> list[tuple[str, str]]:
    """Return host and name of each step in the turns."""
    aside = ("stage_package", "note_owners", "remove_note", "note_backup_due")
    return [(step["host"], step["step"]) for step in record["steps"] if step["step"] not in aside]


def group(lab: Bench) -> tuple[str, str]:
    """Return owner and state of Exchange's group."""
    found = lab.world.clusters["mail"].groups["Exchange"]
    return found.owner, found.state


# -- procedures


def test_a_service_pack_the_active_node_first(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATES / f"{PACK}.yml")
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert run.referee["violations"] == []
    assert run.referee["installations"] == {"n1": 1, "n2": 1}
    assert run.referee["final"]["mail"]["Exchange"] == {"owner": "n1", "state": "online"}
    assert words(run.record) == OF_A_PACK
    told = run.record["virtual_servers"]["mail/Exchange"]
    assert run.times("mail/Exchange") == (1, 1)
    assert len(told["outages"]) == 1
    assert told["moves"] == 0
    assert sum("Performance Optimizer" in due for due in run.record["due"]) == 2


@pytest.mark.explore(release=["exchange55_cluster_hotfix-de"])
@pytest.mark.parametrize("language", ["en", "it", "de"])
@pytest.mark.parametrize("name", [PACK, HOTFIX])
def test_in_each_language(tmp_path: Path, name: str, language: str) -> None:
    assert tried(tmp_path, name, language) == "done"


def test_the_passive_node_with_its_cluster_service_running(tmp_path: Path) -> None:
    extra = {"mailops_exchange_passive_cluster_service": "running"}
    with bench(example(PACK), tmp_path, wire=True, extra=extra) as lab:
        run = lab.run()
        assert run.outcome == "done"
        assert lab.world.referee.report()["violations"] == []
        assert words(run.record) == [word for word in OF_A_PACK if not word[1].endswith("cluster_service")]


def test_a_hotfix_goes_on_an_offline_group(tmp_path: Path) -> None:
    with bench(example(HOTFIX), tmp_path, wire=True) as lab:
        run = lab.run()
        assert run.outcome == "done"
        assert lab.world.referee.report()["violations"] == []
        assert words(run.record) == OF_A_HOTFIX
        told = run.record["virtual_servers"]["mail/Exchange"]
        assert len(told["outages"]) == 1
        assert told["moves"] == 2
        assert group(lab) == ("N1", "online")


def test_a_service_pack_and_a_hotfix_are_two_runs(tmp_path: Path) -> None:
    both = {"updates": ["exchange55-sp4", "exchange55-kb894689"], "update": ["exchange55-sp4", "exchange55-kb894689"]}
    with bench(example(PACK) | both, tmp_path, wire=True) as lab:
        run = lab.run()
        assert run.outcome == "refused"
        assert [call for call in run.calls if call["changes"]] == []
        assert any("in one run" in problem["what"] for problem in run.record["problems"])


# -- failures


def fault(host: str, do: str, **more: Any) -> dict[str, Any]:
    """Return a fault of the installer."""
    return {"host": host, "on": "install", "do": do, **more}


def failed(folder: Path, name: str, strike: dict[str, Any]) -> tuple[Ended, Ended, Bench]:
    """Run the update with a fault, and again without it."""
    with bench(example(name), folder, wire=True, faults=[{"times": 1, **strike}]) as lab:
        first = lab.run()
        lab.settle()
        state = lab.world.clusters["mail"].groups["Exchange"].state
        assert state == "online", f"mail is {state} after {strike}"
        moves = [call["call"] for call in first.calls if "/move" in call["call"].lower() and "Exchange" in call["call"]]
        assert name == HOTFIX or not moves
        second = lab.run()
        lab.settle()
        assert lab.world.referee.report()["violations"] == []
        return first, second, lab


@pytest.mark.explore(release=["n2"])
@pytest.mark.parametrize("host", ["n1", "n2"])
def test_a_node_that_goes_down_in_its_service_pack_is_looked_at_by_a_person_first(tmp_path: Path, host: str) -> None:
    first, second, lab = failed(tmp_path, PACK, fault(host, "crash"))
    assert first.outcome == "stopped"
    assert second.outcome == "refused"
    assert any("was interrupted" in problem["what"] and problem["remedy"] for problem in second.record["problems"])
    assert "run Setup there first" in first.record["problems"][0]["remedy"]
    assert "run Setup there first" in second.record["problems"][0]["remedy"]
    assert group(lab)[1] == "online"
    assert lab.world.referee.report()["installations"] == ({"n1": 1} if host == "n1" else {"n1": 1, "n2": 1})


@pytest.mark.explore(release=["n1"])
@pytest.mark.parametrize("host", ["n1", "n2"])
def test_a_node_that_goes_down_in_its_hotfix_gets_it_in_the_next_run(tmp_path: Path, host: str) -> None:
    first, second, lab = failed(tmp_path, HOTFIX, fault(host, "crash"))
    assert first.outcome == "stopped"
    assert second.outcome == "done"
    assert group(lab) == ("N1", "online")
    assert lab.world.referee.report()["installations"] == {"n1": 1, "n2": 1} | {host: 2}


def test_an_installer_that_hangs_on_the_owner_is_left_and_said_to_keep_mail_offline(tmp_path: Path) -> None:
    with bench(example(PACK), tmp_path, wire=True, faults=[{"times": 1, **fault("n1", "hang")}]) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert lab.world.referee.report()["violations"] == []
        assert any("Exchange is offline until" in problem["remedy"] for problem in run.record["problems"])
        assert run.record["virtual_servers"]["mail/Exchange"]["outages"][0]["to"] is None

        # The next run also waits, and starts no other installer.
        assert any("timed out after" in problem["what"] for problem in lab.run().record["problems"])
        assert lab.world.referee.report()["installations"] == {"n1": 1}
        # The operator ends the installer and has to bring the group online. The run after that reports the result of
        # setup.
        end(lab.lab, "Update.exe", "n1")
        lab.settle()
        assert any("left it that way" in problem["what"] for problem in lab.run().record["problems"])

        on_host(lab.lab, 'cluster group "Exchange" /on /wait:900', "n1")
        told = lab.run()
        assert told.outcome == "stopped"
        assert group(lab) == ("N1", "online")
        assert any("exit code 1" in problem["what"] for problem in told.record["problems"])

        report = lab.world.referee.report()
        assert report["violations"] == []
        assert report["installations"] == {"n1": 1}


MOMENTS = {
    "locking": at_command("n1", "run.json"),
    "copying the package": at_command("n2", ".part"),
    "starting the first installer": at_command("n1", "StartService mailops-exchange55"),
    "during the first setup": during_setup,
    "starting the second installer": at_command("n2", "StartService mailops-exchange55"),
}


@pytest.mark.explore(
    release=["exchange55_cluster-during the first setup", "exchange55_cluster_hotfix-starting the second installer"]
)
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("name", [PACK, HOTFIX])
def test_a_run_that_is_killed_is_gone_on_with(tmp_path: Path, name: str, moment: str) -> None:
    assert tried(tmp_path, name, "de", {"at": MOMENTS[moment]}) == "killed"


@pytest.mark.explore(release=["exchange55_cluster_hotfix-starting the first installer-drop"])
@pytest.mark.parametrize("do", ["drop", "refuse"])
@pytest.mark.parametrize(
    ("name", "moment"), [(PACK, "locking"), (PACK, "copying the package"), (HOTFIX, "starting the first installer")]
)
def test_a_connection_that_breaks(tmp_path: Path, name: str, moment: str, do: str) -> None:
    assert tried(tmp_path, name, "it", {"at": MOMENTS[moment], "do": do}) in ("done", "stopped")
