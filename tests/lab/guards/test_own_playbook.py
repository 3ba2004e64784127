# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In a user's playbook, the modules refuse what costs a DAG its quorum or a database its last copy, and no more."""

import re
import subprocess
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    COPY,
    INSTALL,
    LEAVE,
    PAIR,
    RESTART,
    broken_rules,
    dag,
    estate,
    watch_restarts,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import disable, organization, type_commands
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import TOOLS, serving
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task

ACTS = pytest.mark.parametrize("tasks", [[COPY, INSTALL], [RESTART]], ids=["install", "restart"])
MODES = pytest.mark.parametrize("check", [False, True], ids=["real", "check mode"])
FIVE = dag(5, A=["ex1", "ex2"], B=["ex3", "ex4"])


def refusals(played: Any) -> list[str]:
    return [result.get("rule", result["msg"]) for _module, result in played.results if result["failed"]]


def warnings(played: Any) -> str:
    return str([result.get("warnings") for _module, result in played.results])


@pytest.mark.explore(release=["written1-last-copy-real-restart", "written1-last-copy-check mode-install"])
@ACTS
@MODES
@pytest.mark.parametrize(("written", "rule"), [pytest.param(PAIR, "quorum", marks=pytest.mark.ci), (FIVE, "last-copy")])
def test_the_other_members_of_the_batch_count(
    tmp_path: Path, tasks: list[Any], check: bool, written: dict[str, Any], rule: str
) -> None:
    with estate(written, tmp_path) as here:
        played = here.run("ex1,ex2", tasks, check=check)
        assert (broken_rules(here.bench), refusals(played)) == ([], [rule, rule])
        assert "serial: 1" in played.last["remedy"]
        assert "server_maintenance" in played.last["remedy"]


@pytest.mark.explore(release=["real-install", "check mode-restart"])
@ACTS
@MODES
def test_a_member_that_is_not_drained_gets_a_warning(tmp_path: Path, tasks: list[Any], check: bool) -> None:
    with estate(PAIR, tmp_path) as here:
        if not check:
            here.bench.may_break(8, 11, 13, 18, because="the playbook works on a member that serves users")
        played = here.run("ex2", tasks, check=check).succeeded()
        assert played.last["changed"]
        assert "ex2 is not drained" in warnings(played)
        assert "server_maintenance" in warnings(played)


@MODES
def test_the_last_healthy_copy_is_not_restarted(tmp_path: Path, check: bool) -> None:
    with estate(PAIR, tmp_path) as here:
        next(each for each in organization(here.bench).databases if each.name == "B").copy_on(
            "EX1"
        ).lasting = "Suspended"
        assert refusals(here.run("ex2", [RESTART], check=check)) == ["last-copy"]


def test_a_database_without_other_copies_needs_the_usual_consent(tmp_path: Path) -> None:
    with estate(dag(2, A=["ex1", "ex2"], B=["ex2"]), tmp_path) as here:
        here.bench.may_break(8, 18, because="the playbook restarts a member that is in service")
        assert refusals(here.run("ex2", [RESTART])) == ["last-copy"]
        here.run("ex2", [RESTART], vars={"mailops_exchange_copies_left": 0}).succeeded()
        for check in (True, False):
            enter = task("server_maintenance", state="entered", copies_left=0)
            here.run("ex2", [enter, RESTART, LEAVE], check=check).succeeded()


def test_members_that_the_dag_can_spare_together_are_restarted(tmp_path: Path) -> None:
    with estate(FIVE, tmp_path) as here:
        here.bench.may_break(8, 18, because="the playbook restarts members that are in service")
        restarted = watch_restarts(here.bench)
        here.run("ex2,ex4", [RESTART]).succeeded()
        assert restarted == ["ex2", "ex4"]


@pytest.mark.parametrize("keyword", [{"throttle": 1}, {"run_once": True}], ids=str)
def test_a_task_that_runs_on_one_host_at_a_time_has_no_batch(tmp_path: Path, keyword: dict[str, Any]) -> None:
    with estate(PAIR, tmp_path) as here:
        here.run("ex1,ex2", [RESTART | keyword], check=True).succeeded()


def test_a_member_that_the_playbook_has_drained_by_its_own_means_is_updated(tmp_path: Path) -> None:
    with estate(dag(2, A=["ex1", "ex2"]), tmp_path) as here:
        here.bench.may_break(11, 18, because="the playbook only blocks activation, without maintenance mode")
        tasks = [{"block": [COPY, INSTALL, RESTART], "when": "inventory_hostname == 'ex2'"}]
        here.run("ex1,ex2", tasks, check=True).succeeded()
        type_commands(here.bench, "ex2", ["Set-MailboxServer EX2 -DatabaseCopyAutoActivationPolicy Blocked"])
        restarted = watch_restarts(here.bench)
        played = here.run("ex1,ex2", tasks).succeeded()
        assert (restarted, "drained" in warnings(played)) == (["ex2"], False)


def test_without_cmdlets_the_quorum_is_still_checked(tmp_path: Path) -> None:
    with estate(PAIR, tmp_path) as here:
        here.bench.may_break(8, 13, 18, because="the playbook restarts a member that serves users")
        for name in ("ex1", "ex2"):
            disable(here.bench, name, "W3SVC")
        assert refusals(here.run("ex1,ex2", [RESTART])) == ["quorum", "quorum"]
        assert refusals(here.run("ex2", [RESTART])) == ["last-copy"]
        accepted = {**RESTART, "vars": {"mailops_exchange_copies_left": 0}}
        assert "were not checked" in warnings(here.run("ex2", [accepted]).succeeded())


def test_an_ad_hoc_command_does_not_restart_two_members_that_the_inventory_knows_by_aliases(tmp_path: Path) -> None:
    with serving(tmp_path, {**PAIR, "speed": 0}) as lab:
        lab.inventory.write_text(re.sub(r"\bex(\d):", r"alias\1:", lab.inventory.read_text()))
        command = [TOOLS / "ansible", "-i", lab.inventory, "alias1,alias2", "-m", "mailops.exchange.host_restart"]
        done = subprocess.run([*command, "-a", "reason=test"], capture_output=True, text=True, timeout=300, check=False)
        assert done.returncode == 2, done.stdout + done.stderr
        assert "would lose quorum" in done.stdout, done.stdout + done.stderr
        assert len([call for call in lab.calls if call["call"].startswith("shutdown")]) < 2


def test_options_of_other_modules_that_have_no_value_yet_do_not_fail_the_task(tmp_path: Path) -> None:
    defaults = {"group/mailops.exchange.shell": {"servers": "{{ set_later }}"}}
    with estate(PAIR, tmp_path) as here:
        played = here.run("ex2", [RESTART], check=True, module_defaults=defaults).succeeded()
        assert "were not checked" in warnings(played)
