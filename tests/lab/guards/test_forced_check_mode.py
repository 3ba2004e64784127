# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""While mailops_exchange_rehearsal is true, nothing of the collection changes a server."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.for_guards import (
    PAIR,
    RESTART,
    SINGLE,
    estate,
    interrupt,
    report,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import DAG_WITH_ROLE, MODULES_ALONE
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task

FORCED = {"mailops_exchange_rehearsal": "true"}


@pytest.mark.parametrize(
    "playbook",
    [
        pytest.param(DAG_WITH_ROLE, id="a role"),
        pytest.param(MODULES_ALONE, id="modules", marks=pytest.mark.ci),
    ],
)
def test_the_playbooks_of_the_manual_need_check_mode(tmp_path: Path, playbook: str) -> None:
    hook = write(tmp_path, "hook.yml", [{"ansible.builtin.raw": "net stop W3SVC /y"}])
    with estate(PAIR, tmp_path) as here:
        extra = {**FORCED, "exchange_shell": here.shell, "mailops_exchange_hooks": {"before_run": str(hook)}}
        refused = here.play(playbook, extra=extra)
        assert len(refused.changes) == 0
        assert refused.status == 2
        assert "mailops_exchange_rehearsal is true" in refused.last["msg"]
        assert here.play(playbook, extra=extra, check=True).succeeded().changes == []


@pytest.mark.parametrize("playbook", ["apply", "doctor", "preflight"])
def test_playbooks_of_the_collection_run_without_a_change(tmp_path: Path, playbook: str) -> None:
    with estate(SINGLE, tmp_path) as here:
        run = here.bench.run(playbook, extra=FORCED)
        assert run.status == 0, report(run)
        assert [call for call in run.calls if call["changes"]] == [], report(run)


def test_a_module_that_reads_does_not_enable_what_an_installer_has_disabled(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path, {"host": "ex2", "on": "install", "do": "services_disabled"}) as here:
        here.run("ex2", [task("exchange_info")], vars=FORCED).succeeded()
        interrupt(here.bench)
        assert here.run("ex2", [task("exchange_info")], vars=FORCED).changes == []


def test_the_role_for_maintenance_runs_no_hook(tmp_path: Path) -> None:
    hook = write(tmp_path, "hook.yml", [{"ansible.builtin.raw": "net stop W3SVC /y"}])
    variables = {**FORCED, "maintenance_server": "ex2", "mailops_exchange_hooks": {"before_turn": str(hook)}}
    with estate(SINGLE, tmp_path) as here:
        played = here.run("ex2", [], roles=["mailops.exchange.exchange_maintenance"], vars=variables)
        assert len(played.changes) == 0
        assert "mailops_exchange_rehearsal is true" in played.last["msg"]


def test_a_mistyped_value_is_not_taken_for_false(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        played = here.run("ex2", [RESTART], vars={"mailops_exchange_rehearsal": "ture"})
        assert played.changes == []
        assert "mailops_exchange_rehearsal" in played.last["msg"]
