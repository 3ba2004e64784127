# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whole runs with the packages, accounts and own tasks that sites have."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import CATALOGUE
from ansible_collections.mailops.exchange.tests.support.estates.exchange55 import on_host
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import serving, write
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_sessions import DirectRpcSession

SP2 = "exchange2003-sp2"
SP4 = "exchange55-sp4"
FIX = "exchange55-kb899999"
PACKAGE = {"file": "Q899999enui386.exe", "size": 2**20, "product": "5.5", "hotfix": "KB899999"}
WITH_FIX = {"update": FIX, "speed": 0, "packages": {FIX: PACKAGE}, "hosts": {"mbx1": {"os": "nt4", "service_pack": 4}}}


def change_entry(folder: Path, key: str, path: str = "", **keys: Any) -> None:
    catalogue = yaml.safe_load((folder / CATALOGUE).read_text())
    catalogue[key] |= keys
    if path:
        catalogue[key]["package"]["path"] = path
    write(folder, CATALOGUE, catalogue)


def assert_installed_by_operator(lab: Bench, warning_check: str) -> None:
    digest = lab.run("plan").plan["digest"]
    run = lab.run(extra={"approved_plan": digest})
    assert run.outcome == "done", run.record["problems"]
    assert run.plan["by_hand"]["updates"] == [FIX]
    assert [row["result"] for row in run.record["gates"] if row["id"] == warning_check] == ["warning"]
    assert lab.world.referee.report()["violations"] == []


def test_a_hotfix_of_5_5_keeps_its_operator_if_the_setup_account_cannot_log_on(tmp_path: Path) -> None:
    with bench(complete(WITH_FIX), tmp_path, extra={"mailops_exchange_setup_password": "outdated"}) as lab:
        assert_installed_by_operator(lab, "setup_account")


def test_the_rerun_calls_that_operator_again_if_nobody_came(tmp_path: Path) -> None:
    estate = complete({**WITH_FIX, "operator": None})
    with bench(estate, tmp_path, extra={"mailops_exchange_setup_password": "outdated"}) as lab:
        for _night in range(2):
            assert "an operator" in lab.run().record["problems"][0]["what"]


def test_a_hotfix_of_5_5_keeps_its_operator_on_a_cd_unless_the_site_asks_for_the_command(tmp_path: Path) -> None:
    with bench(complete(WITH_FIX), tmp_path) as lab:
        change_entry(tmp_path, FIX, rf"X:\{PACKAGE['file']}")
        assert lab.run(extra={"mailops_exchange_setup_method": "command"}).outcome == "refused"
        assert_installed_by_operator(lab, "package")


def test_a_local_package_is_copied_and_read_back_while_mail_runs(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    estate = {"update": SP4, "speed": 0, "hosts": {"mbx1": {"os": "nt4", "service_pack": 3}}}
    readings = []
    file_hash = DirectRpcSession.file_hash

    def note_reading(session: DirectRpcSession, path: str, *algorithm: str) -> str | None:
        readings.append((path, host.services.get("MSExchangeIS").state))
        return file_hash(session, path, *algorithm)

    monkeypatch.setattr(DirectRpcSession, "file_hash", note_reading)
    with bench(complete(estate), tmp_path) as lab:
        host = lab.world.hosts["mbx1"]
        on_host(lab.lab, rf"copy \\{lab.lab.controller}\updates\SP4_550I.EXE C:\renamed.exe")
        change_entry(tmp_path, SP4, r"C:\renamed.exe")
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
    assert readings.count((rf"{host.system_root}\mailops\{SP4}\renamed.exe", "running")) == 1
    assert {state for _path, state in readings} == {"running"}


@pytest.mark.parametrize(
    ("estate", "keys"),
    [
        (
            {"update": SP2, "speed": 0, "hosts": {"mbx1": {"hotfixes": ["KB831464"]}}},
            {"command": None, "answer_file": "sp2.ini"},
        ),
        (WITH_FIX, {"command": "/s"}),
    ],
    ids=["vaulted", "switch"],
)
def test_custom_installation_tasks_run_beside_what_no_job_could_use(
    tmp_path: Path, estate: dict[str, Any], keys: dict[str, Any]
) -> None:
    options = {"update": estate["update"], "method": "operator", "step": "{{ exchange_roll_step }}"}
    tasks = write(tmp_path, "install.yml", [{"mailops.exchange.update_install": options}])
    step_tasks = {"install_update": str(tasks)}
    with bench(complete(estate), tmp_path) as lab:
        (tmp_path / "sp2.ini").write_text("$ANSIBLE_VAULT;1.1;AES256\n3132\n")
        change_entry(tmp_path, estate["update"], **keys)
        run = lab.run(extra={"mailops_exchange_step_tasks": step_tasks})
        assert run.outcome == "done", run.record["problems"]
        assert [row["result"] for row in run.record["gates"] if row["id"] == "package"] == ["warning"]


def test_raw_tasks_with_quotes_run_over_winrm(tmp_path: Path) -> None:
    lines = [
        r'echo @echo got %1>"C:\Program Files\say.cmd"',
        r'"C:\Program Files\say.cmd" "a b"',
        r'""C:\Program Files\say.cmd" "c d""',
        '"echo got e"',
    ]
    tasks = [
        {"ansible.builtin.raw": "{{ item }}", "loop": lines, "register": "ran"},
        {
            "ansible.builtin.assert": {"that": "ran.results | map(attribute='stdout') | map('trim') | list == outputs"},
            "vars": {"outputs": ["", 'got "a b"', 'got "c d"', "got e"]},
        },
    ]
    playbook = write(tmp_path, "site.yml", [{"hosts": "mbx1", "gather_facts": False, "tasks": tasks}])
    with serving(tmp_path, {"update": SP2, "speed": 0, "hosts": {"mbx1": {}}}) as lab:
        run = lab.play(str(playbook))
    assert run.status == 0, run.output


def test_the_terminal_warns_of_a_package_without_room_also_if_its_setup_fails(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("ANSIBLE_STDOUT_CALLBACK", "mailops.exchange.terminal")
    host = {"hotfixes": ["KB831464"], "free_mb": 500}
    estate = {"update": SP2, "speed": 0, "package": {"real_size": True}, "hosts": {"mbx1": host}}
    tasks = [
        {"mailops.exchange.update_package": {"update": SP2}, "register": "copied"},
        {"ansible.builtin.raw": r"move {{ copied.package.path }} C:\renamed.exe"},
    ]
    playbook = write(tmp_path, "site.yml", [{"hosts": "mbx1", "gather_facts": False, "tasks": tasks}])
    with serving(tmp_path, estate, [{"host": "mbx1", "on": "install", "do": "component_fails", "times": 1}]) as lab:
        assert lab.play(str(playbook)).status == 0
        change_entry(lab.out, SP2, r"C:\renamed.exe")
        for outcome in ("stopped", "done"):
            run = lab.play("apply", "-e", "mailops_exchange_disk_space=10")
            assert run.record["outcome"] == outcome, run.output
            assert " ".join(run.output.split()).count("renamed.exe runs in place") == 1, run.output
