# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The leftovers of a killed or failed run mislead neither the operator nor the next run."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.errors import Win32Error
from ansible_collections.mailops.exchange.lab.protocols.winrm import WinrmServer
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.last_lines.summary import summary
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import (
    SE,
    SITES,
    UPDATED,
    in_three_hours,
    security_update_bench,
)
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    STATE_FILE,
    after,
    left_behind,
    server,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended

MEMBERS = ["m1", "m2", "m3"]
DAG = {"members": MEMBERS, "databases": {"Staff": {"copies": MEMBERS}}}
LOCAL = {"mailops_exchange_cmdlets": "local"}


def last_lines(run: Ended) -> str:
    return "\n".join(summary(run.record, ""))


def test_an_installer_that_has_ended_unobserved_leaves_no_task_and_no_job(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with security_update_bench(tmp_path) as lab:
        after(lab, "installer_started", 100)
        assert lab.run().killed
        lab.settle()
        lab.run("preflight")
        assert "has left the scheduled task mailops-" in " ".join(capsys.readouterr().out.split())
        assert lab.run().outcome == "done"
        assert left_behind(lab) == []


@pytest.mark.parametrize("earlier_release", [False, True])
def test_the_hook_of_an_installer_that_has_ended_unobserved_runs(tmp_path: Path, *, earlier_release: bool) -> None:
    hook = tmp_path / "hook.yml"
    hook.write_text("- {name: Hook, ansible.builtin.debug: {msg: hook has run}}")
    hooks = {"mailops_exchange_hooks": {"after_installation": str(hook)}}
    with security_update_bench(tmp_path) as lab:
        after(lab, "installer_started", 100)
        assert lab.run(extra=hooks).killed
        lab.settle()
        if earlier_release:
            files = lab.world.hosts["post"].files
            saved = json.loads(files.read(STATE_FILE))
            del saved["maintenance"]["tracks_hooks"]
            files.write(STATE_FILE, json.dumps(saved).encode())
            files.delete(STATE_FILE.replace("server.json", "hooks.json"))
        run = lab.run(extra=hooks)
        assert run.outcome == "done"
        assert run.said.count("post: hook has run") == 1
        assert left_behind(lab) == []


@pytest.mark.parametrize(("days", "out", "stays"), [(28, "", False), (1, "", True), (28, "post", True)])
def test_the_lock_of_a_long_dead_run_is_deleted_from_a_server_that_needs_nothing(
    tmp_path: Path, days: int, out: str, *, stays: bool
) -> None:
    with security_update_bench(tmp_path) as lab:
        assert lab.run().outcome == "done"
        lock, files = {"run": "run-dead", "alive": lab.world.clock.time, "out": out}, lab.world.hosts["post"].files
        files.make_dirs(rf"{administrator.PLACE}\roll")
        files.write(rf"{administrator.PLACE}\roll\run.json", json.dumps(lock).encode())
        administrator.wait(lab, days * 86400)
        lab.run()
        assert left_behind(lab) == ["post: roll/run.json"] * stays


def test_a_plan_next_to_a_running_update_names_that_run(tmp_path: Path) -> None:
    with security_update_bench(tmp_path) as lab:
        after(lab, "installer_started", 100)
        assert lab.run().killed
        # From another control node, a run counts as alive as long as its heartbeat is recent.
        lab.processes.another_system()
        run = lab.run("plan")
        assert "is working there" in run.plan["setup_at_work"][0]
        assert run.record["next_step"].startswith("Wait until the other run")
        assert "is working there" in last_lines(run)
        assert "mailops.exchange.apply" not in last_lines(run)


def test_verify_says_in_whole_sentences_that_an_installer_keeps_it_from_reading(tmp_path: Path) -> None:
    with security_update_bench(tmp_path) as lab:
        after(lab, "installer_started", 100)
        assert lab.run().killed
        run = lab.run("verify")
    assert run.status == 2
    assert any(". The server can be read when WMI runs again" in problem["what"] for problem in run.record["problems"])


def test_the_task_of_a_local_shell_is_deleted_after_a_crash(tmp_path: Path) -> None:
    with security_update_bench(tmp_path, hosts={"post": {**SE, "build": UPDATED}}) as lab:
        host = lab.world.hosts["post"]

        def crash(kind: str, unused: Any) -> None:
            if kind == "call" and any("mailops-cmdlets" in task.name for task in host.tasks.values()):
                lab.world.clock.after(0, lambda: (administrator.kill(lab), host.up and host.crash()))

        lab.world.observers.append(crash)
        assert lab.run("preflight", extra=LOCAL).killed
        lab.world.observers.remove(crash)
        lab.settle()
        assert left_behind(lab)
        assert lab.run().outcome == "done"
        assert left_behind(lab) == []


@pytest.mark.parametrize("dead", ["oslo", "m1"])
def test_a_silent_server_keeps_no_other_one_in_maintenance_mode(tmp_path: Path, dead: str) -> None:
    estate = {"hosts": SITES | dict.fromkeys(MEMBERS, SE), "dags": {"NORTH": DAG}} if dead == "m1" else {"hosts": SITES}
    with security_update_bench(tmp_path, **estate) as lab:
        after(lab, "shutdown", 30)
        assert lab.run(limit=["bergen"]).killed
        lab.world.hosts[dead].crash(comes_back=False)
        administrator.wait(lab, 1800)
        run = lab.run()
        assert run.outcome == "stopped"
        assert server(lab, "bergen").offline is False
        assert dead in str(run.record["problems"])
        assert [name for name, host in lab.world.hosts.items() if host.exchange_build == UPDATED] == ["bergen"]


@pytest.mark.explore(release=["dag"])
@pytest.mark.parametrize(
    "estate", [{}, {"hosts": dict.fromkeys(MEMBERS, SE), "dags": {"NORTH": DAG}}], ids=["one", "dag"]
)
def test_a_full_drive_keeps_no_server_in_maintenance_mode(tmp_path: Path, estate: dict[str, Any]) -> None:
    name = "m2" if estate else "post"
    with security_update_bench(
        tmp_path, [{"host": name, "on": "install", "do": "exit", "code": 1603}], **estate
    ) as lab:
        files = lab.world.hosts[name].files
        put = files._put

        def refuse(path: str, entry: Any, context: Any = None) -> None:
            # The job's own folder keeps some room for its exit code.
            if context is not None and path.lower().startswith("c:") and "-kb" not in path.lower():
                raise Win32Error(112, path)
            put(path, entry, context)

        after(lab, "installer_started", 60, lambda: setattr(files, "_put", refuse))
        run = lab.run(extra=LOCAL)
        assert run.outcome == "stopped"
        assert server(lab, name).offline is False
        assert run.record["out_of_service"] == {}
        assert "dropped out" not in last_lines(run)


def test_a_member_without_its_state_file_is_done_only_when_it_is_in_its_cluster(tmp_path: Path) -> None:
    with security_update_bench(tmp_path, hosts=dict.fromkeys(MEMBERS, SE), dags={"NORTH": DAG}) as lab:
        after(lab, "installer_started", 100)
        (name,) = lab.run().record["out_of_service"]
        host = lab.world.hosts[name]
        host.crash(comes_back=True)
        administrator.wait(lab, 1800)
        host.files.delete(STATE_FILE)

        def leave() -> Ended:
            return lab.run("maintenance", limit=[name], extra={"maintenance": "left"})

        commands = leave().record["problems"][0]["remedy"].rstrip(".").split("; ")
        administrator.type_commands(lab, name, [each for each in commands if "ComponentState" in each])
        assert "its cluster node is paused" in last_lines(leave())
        administrator.type_commands(lab, name, commands)
        assert leave().outcome == "done"
        assert host.services["ClusSvc"].start_type == "auto"
        assert server(lab, name).activation_policy == "Unrestricted"


def test_no_restart_is_advised_for_a_server_whose_installer_hangs(tmp_path: Path) -> None:
    with security_update_bench(tmp_path, [{"host": "post", "on": "install", "do": "hang"}]) as lab:
        assert "do not restart the server" in last_lines(lab.run())


def test_a_server_whose_winrm_is_closed_is_called_up(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    with security_update_bench(tmp_path) as lab:
        host, available = lab.world.hosts["post"], vars(WinrmServer)["available"].fget
        started = host.boot_time
        monkeypatch.setattr(WinrmServer, "available", property(lambda it: available(it) and host.boot_time == started))
        lines = last_lines(lab.run())
        assert "but WinRM does not respond" in " ".join(capsys.readouterr().out.split())
        assert "firewall" in lines
        assert "Set-ServerComponentState POST" in lines


def test_a_wrong_password_is_reported_before_the_wait_for_the_window(tmp_path: Path) -> None:
    with security_update_bench(tmp_path) as lab:
        lab._inventory["all"]["children"]["exchange_servers"]["vars"]["ansible_password"] = "Mistyped-1"
        run = lab.run(extra=in_three_hours())
        assert "password" in str(run.record["problems"])
        assert not any("waits until then" in each for each in run.said)


@pytest.mark.explore(release=["installer_started-100"])
@pytest.mark.parametrize(("event", "seconds"), [("out", 30), ("installer_started", 100)])
def test_a_server_without_mail_does_not_wait_for_the_window(tmp_path: Path, event: str, seconds: int) -> None:
    with security_update_bench(tmp_path, hosts={"post": {**SE, "services": {"SNMP": "running"}}}) as lab:
        after(lab, event, seconds)
        assert lab.run().killed
        # Without release notes, the run ends right after its wait.
        run = lab.run(extra=in_three_hours() | {"mailops_exchange_statements": []})
        host = lab.world.hosts["post"]
        assert any("waits until then" in each for each in run.said)
        assert server(lab, "post").offline is False
        assert host.pending_restart is False
        assert host.services["SNMP"].state == "running"
        assert lab.run().outcome == "done"
        assert host.exchange_build == UPDATED
        assert left_behind(lab) == []
        assert lab.world.referee.report()["violations"] == []


def test_a_run_after_the_end_of_the_window_takes_no_lock(tmp_path: Path) -> None:
    with security_update_bench(tmp_path) as lab:
        run = lab.run(extra={"mailops_exchange_stop_after": "2000-01-01 00:00"})
        assert [entry["call"] for entry in run.calls if entry["changes"] and "run.json" in entry["call"]] == []
