# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The referee reports each act that the guards prevent, if a playbook goes around them."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.guards import return_to_service
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    COPY,
    ENTER,
    INSTALL,
    LEAVE,
    PACKAGE,
    PAIR,
    RESTART,
    SINGLE,
    broken_rules,
    dag,
    estate,
    install_by_hand,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, task


def test_a_restart_of_a_member_that_serves_users(tmp_path: Path) -> None:
    with estate(PAIR, tmp_path) as here:
        here.bench.may_break(8, 13, 18, because="the playbook restarts a member that serves users")
        here.run("ex2", [RESTART])
        assert [rule for rule in broken_rules(here.bench) if rule.startswith("18")] == [
            "18: a restart is requested while the server is in service",
            "18: a restart is requested while B is active there",
        ]


def test_work_under_an_installer(tmp_path: Path) -> None:
    lines = ["sc config Winmgmt start= auto", "sc start Winmgmt", "shutdown -r -t 0"]
    acts = ["the service Winmgmt is enabled", "the service Winmgmt is started", "a restart is requested"]
    with estate(SINGLE, tmp_path) as here:
        here.bench.may_break(8, 11, 18, 19, because="nothing here goes through a guard or maintenance mode")
        install_by_hand(here.bench)
        here.run("ex2", [{"ansible.builtin.raw": line} for line in lines])
        assert {f"19: {act} while {PACKAGE} is being installed" for act in acts} <= {*broken_rules(here.bench)}


def test_the_return_of_a_half_installed_server(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(return_to_service, "check_may_return", lambda session: [])
    with estate(SINGLE, tmp_path, {"host": "ex2", "on": "install", "do": "crash", "at": "files"}) as here:
        here.bench.may_break(20, because="the guard is turned off")
        here.run("ex2", [COPY, ENTER, INSTALL, LEAVE], ignore_errors=True)
        assert broken_rules(here.bench) == [
            "20: the server is returned to service, although its installation has broken off"
        ]


def test_a_group_that_is_moved_after_a_failed_move(tmp_path: Path) -> None:
    with estate(CLUSTER, tmp_path, {"cluster": "mail", "on": "move EVS1", "do": "fail", "times": 99}) as here:
        here.bench.may_break(9, because="the playbook's loop goes on after a failure")
        here.run("n1", [task("cluster_group", name="{{ item }}", node="N2") | {"loop": ["EVS1", "Cluster Group"]}])
        assert broken_rules(here.bench) == ["9: Cluster Group is moved after the move of EVS1 has failed"]


def test_a_switchover_after_a_failed_one(tmp_path: Path) -> None:
    fault = {"dag": "DAG1", "on": "move A", "do": "fail", "times": 99}
    with estate(dag(2, A=["ex2", "ex1"], B=["ex2", "ex1"]), tmp_path, fault) as here:
        here.bench.may_break(9, because="the playbook's loop goes on after a failure")
        here.run("ex2", [task("database_move", moves=[{"database": "{{ item }}", "to": "EX1"}]) | {"loop": ["A", "B"]}])
        assert broken_rules(here.bench) == ["9: B is moved after the move of A has failed"]


@pytest.mark.ci
def test_the_bench_fails_for_a_rule_that_the_test_has_not_named(tmp_path: Path) -> None:
    def restart_a_server_in_service() -> None:
        with estate(SINGLE, tmp_path) as here:
            here.bench.may_break(8, because="no installer has asked for the restart")
            here.run("ex2", [RESTART])

    with pytest.raises(AssertionError, match="rule 18 on ex2") as raised:
        restart_a_server_in_service()

    assert "rule 8" not in str(raised.value)
