# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The oracle can fail: with each of these faults planted in the collection, it calls a night wrong."""

from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.waiting import absences, restarts
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.job_install import JobInstall
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.restart import NODE_LOST_SECONDS
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.actions import lost_node
from ansible_collections.mailops.exchange.tests.support.faults import administrator
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.sessions.direct_calls import DirectCalls
from ansible_collections.mailops.exchange.tests.sweep.named_nights import play_night
from ansible_collections.mailops.exchange.tests.sweep.oracle import Clause
from ansible_collections.mailops.exchange.tests.sweep.report import describe_night
from ansible_collections.mailops.exchange.tests.sweep.space import read_night
from ansible_collections.mailops.exchange.tests.sweep.stage import Stage, lab_of
from ansible_collections.mailops.exchange.tests.sweep.verdicts import Verdict, judge

Plant = Callable[[pytest.MonkeyPatch, Bench], None]


def before_each_task(patch: pytest.MonkeyPatch, is_skipped: Callable[[str, dict[str, Any]], object]) -> None:
    """Call a function with the module and the options of each task. If it returns true, the task does nothing."""
    usual_do = DirectCalls.do

    def do(calls, action, variables, delegated, options, check):
        if is_skipped(action.rpartition(".")[2], options):
            return {"changed": False}
        return usual_do(calls, action, variables, delegated, options, check)

    patch.setattr(DirectCalls, "do", do)


def is_in_rescue(options: dict[str, Any]) -> bool:
    return (options.get("step") or {}).get("phase") == "put_back"


def starts_scanner(module: str, options: dict[str, Any]) -> bool:
    return module == "interfering_services" and options["state"] == "restored"


def never_start_the_scanner(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    before_each_task(patch, starts_scanner)


def end_done_with_a_stopped_store(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    """Stop the store after the last reading of each run."""
    usual_run = lab.run

    def run_and_stop_the_store(*arguments: Any, **options: Any) -> Any:
        ended = usual_run(*arguments, **options)
        with lab.world.clock.lock:
            lab.world.hosts["s1"].service_manager.set_at_once("MSExchangeIS", "stopped", "killed")
        return ended

    patch.setattr(lab, "run", run_and_stop_the_store)


def wait_ten_times_longer_for_a_dead_node(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    for module in (absences, lost_node, restarts):
        patch.setattr(module, "NODE_LOST_SECONDS", 10 * NODE_LOST_SECONDS)


def rescue_nothing(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    before_each_task(patch, lambda module, options: is_in_rescue(options))


def rescue_without_the_scanner(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    before_each_task(patch, lambda module, options: is_in_rescue(options) and starts_scanner(module, options))


def rescue_without_leaving_maintenance_mode(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    def leaves_in_first_run(module: str, options: dict[str, Any]) -> bool:
        return module == "server_maintenance" and options["state"] == "left" and lab._runs == 1

    before_each_task(patch, leaves_in_first_run)


def start_setup_again_after_a_lost_connection(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    usual_wait = JobInstall.wait
    disconnect = Mock(wraps=lab.world.mishaps.disconnect)
    patch.setattr(lab.world.mishaps, "disconnect", disconnect)

    def wait(install: JobInstall, state: Any) -> Any:
        disconnect.reset_mock()
        state = usual_wait(install, state)
        if not disconnect.called:
            return state
        install._task.setup.forget()
        return usual_wait(install, install.start())

    patch.setattr(JobInstall, "wait", wait)


def prolong_each_planned_outage(patch: pytest.MonkeyPatch, lab: Bench) -> None:
    def wait_before_bring_online(module: str, options: dict[str, Any]) -> None:
        if (options.get("step") or {}).get("step") == "bring_online":
            administrator.wait(lab, 20 * 60)

    before_each_task(patch, wait_before_bring_online)


FAULTS: dict[Plant, tuple[str, Clause]] = {
    never_start_the_scanner: ("2003-single/net1/s1/s1.stage_package", Clause.NOT_RETURNED),
    end_done_with_a_stopped_store: ("2003-single/net1/s1/s1.stage_package", Clause.HIDDEN_LOSS),
    wait_ten_times_longer_for_a_dead_node: ("2003-sp/down/n2/n2.take_offline", Clause.LONG_OUTAGE),
    rescue_nothing: ("2003-sp/fails/n2/once", Clause.NOT_RETURNED),
    rescue_without_the_scanner: ("2003-single/fails/s1/once", Clause.NOT_RETURNED),
    rescue_without_leaving_maintenance_mode: ("dag2/fails/ex2/once", Clause.NOT_RETURNED),
    start_setup_again_after_a_lost_connection: ("2003-hotfix/net1/n2/n2.install_update+203", Clause.SECOND_INSTALLER),
    prolong_each_planned_outage: ("2003-sp/net1/n1/n1.stage_package", Clause.LONG_OUTAGE),
}
"""Each fault with a night that shows it, and the clause that the night breaks."""


@pytest.mark.parametrize("plant", FAULTS, ids=lambda plant: plant.__name__)
def test_a_planted_fault_makes_its_night_wrong(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, plant: Plant) -> None:
    name, clause = FAULTS[plant]
    night = read_night(name)
    with lab_of(night.topology, tmp_path) as lab:
        plant(monkeypatch, lab)
        seen = Stage(lab, night).play()
    judgement = judge(seen)
    print(describe_night(seen, judgement))

    assert seen["errors"] == []
    assert judgement.verdict is Verdict.WRONG
    assert clause in [finding.clause for finding, known_cause in judgement.causes.items() if not known_cause]


@pytest.mark.parametrize("name", dict.fromkeys(name for name, _clause in FAULTS.values()))
def test_the_same_night_is_right_without_the_fault(tmp_path: Path, name: str) -> None:
    _seen, findings = play_night(name, tmp_path)

    assert findings == []
