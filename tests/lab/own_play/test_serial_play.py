# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's play with the role of a topology, between the playbooks start_run and finish_run."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.next_step import Cause
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import (
    FAILED,
    bench_with_short_setups,
    installations,
)
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    after,
    left_behind,
    unavailable,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.hook_tasks import hooks, printed
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import LONG_FORM, README_CLUSTER
from ansible_collections.mailops.exchange.tests.support.playbooks.own_plays import (
    BATCHES,
    CLUSTER,
    DAG,
    ESTATES,
    FAILS,
    FINISH,
    KEYWORDS,
    PLAY,
    POOL,
    START,
    assert_updated,
    changes,
    own_output,
    playbook,
    problems,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge, write

DELEGATED = {"role": "mailops.exchange.exchange2003_cluster"}


@pytest.mark.ci
def test_the_playbook_of_the_readme_updates_the_cluster(tmp_path: Path) -> None:
    (tmp_path / "site.yml").write_text(README_CLUSTER, encoding="utf-8")
    with bench_with_short_setups(tmp_path, CLUSTER) as lab:
        run = lab.run(tmp_path / "site.yml")
        assert_updated(lab, run, CLUSTER)
        assert own_output(run) == ["n2 is in service.", "n1 is in service."]


@pytest.mark.explore(
    release=["exchange_dag", "exchange_edge", "exchange2003_cluster", "exchange55_server", "exchange2000_frontend"]
)
@pytest.mark.parametrize("role", ESTATES)
def test_in_check_mode_for_real_and_a_second_time(tmp_path: Path, role: str) -> None:
    own = playbook(tmp_path, role, **KEYWORDS.get(role, {}))
    with bench_with_short_setups(tmp_path, ESTATES[role]) as lab:
        checked = lab.run(own, check=True)
        assert checked.status == 0, problems(checked)
        assert checked.outcome == "planned", problems(checked)
        assert changes(checked) == [], problems(checked)
        real = lab.run(own)
        assert_updated(lab, real, ESTATES[role])
        assert own_output(checked) == own_output(real)
        again = lab.run(own)
        assert (again.status, again.steps, again.record["changed"], own_output(again)) == (0, [], False, [])


@pytest.mark.explore(release=["exchange_dag", "exchange2003_cluster"])
@pytest.mark.parametrize("role", ESTATES)
def test_after_a_kill(tmp_path: Path, role: str) -> None:
    own = playbook(tmp_path, role, **KEYWORDS.get(role, {}))
    with bench_with_short_setups(tmp_path, ESTATES[role]) as lab:
        after(lab, "installer_started", 30)
        assert lab.run(own).killed
        wait(lab, 1800)
        assert_updated(lab, lab.run(own), ESTATES[role])


@pytest.mark.explore(release=["exchange_dag-pre_tasks-m1", "exchange2003_cluster-post_tasks-n2"])
@pytest.mark.parametrize(
    ("role", "section", "host"),
    [
        ("exchange_dag", "pre_tasks", "m1"),
        ("exchange_dag", "post_tasks", "m1"),
        ("exchange2003_cluster", "post_tasks", "n2"),
    ],
)
def test_a_failed_task_of_the_user_leaves_no_server_out(tmp_path: Path, role: str, section: str, host: str) -> None:
    own = playbook(tmp_path, role, **{section: [FAILS]})
    with bench_with_short_setups(tmp_path, ESTATES[role]) as lab:
        failed = lab.run(own, extra={"failing_on": host})
        lab.settle()
        assert failed.status == FAILED
        assert failed.outcome == "stopped"
        assert unavailable(lab) == []
        assert problems(failed) == "Not now"
        assert failed.record["next_step"] == "Fix the problems, then rerun the same command."
        assert_updated(lab, lab.run(own), ESTATES[role])


def test_an_interrupted_server_returns_before_a_task_of_the_user_can_fail(tmp_path: Path) -> None:
    own = playbook(tmp_path, "exchange_dag", pre_tasks=[FAILS])
    with bench_with_short_setups(tmp_path, DAG) as lab:
        after(lab, "installer_started", 30)
        assert lab.run(own).killed
        assert unavailable(lab)
        wait(lab, 1800)
        failed = lab.run(own, extra={"failing_on": "m2"})
        lab.settle()
        assert failed.status == FAILED
        assert unavailable(lab) == []
        assert failed.record["out_of_service"] == {}
        assert_updated(lab, lab.run(own), DAG)


@pytest.mark.explore(release=["1603"])
@pytest.mark.parametrize("cause", ["1603", "absent"])
def test_after_a_failed_update_no_task_of_the_user_runs_but_the_end_does(tmp_path: Path, cause: str) -> None:
    extra = hooks(tmp_path, "always")
    faults = [{"host": "m2", "on": "install", "do": "exit", "code": 1603}] if cause == "1603" else []
    if cause == "absent":
        missing = write(tmp_path, "missing.yml", [{"ansible.builtin.include_role": {"name": "{{ 'absent' }}"}}])
        extra["mailops_exchange_hooks"]["after_installation"] = str(missing)
    with bench_with_short_setups(tmp_path, DAG, *faults) as lab:
        run = lab.run(playbook(tmp_path, "exchange_dag"), extra=extra)
        lab.settle()
        assert (run.status, unavailable(lab), own_output(run)) == (FAILED, [], ["m2 is next."])
        assert cause in problems(run)
        assert printed(run) == ["always"]
        assert not [file for file in left_behind(lab) if file.endswith("run.json")]


def test_after_a_failed_start_no_task_of_the_user_runs(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, DAG) as lab:
        extra = hooks(tmp_path, "before_run") | {"failing": "before_run"}
        run = lab.run(playbook(tmp_path, "exchange_dag"), extra=extra)
        assert run.status == FAILED
        assert own_output(run) == []
        assert installations(lab) == {}


def test_the_end_of_the_window_is_the_cause_of_the_next_step(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(playbook(tmp_path, "exchange_dag"), extra={"mailops_exchange_stop_after": "2000-01-01 00:00"})
        assert run.status == FAILED
        assert installations(lab) == {}
        assert run.situation
        assert run.situation.cause is Cause.WINDOW_ENDED


def test_a_pool_and_a_cluster_in_one_play_with_both_roles(tmp_path: Path) -> None:
    estate = merge(CLUSTER, POOL)
    roles = ["mailops.exchange.exchange2003_frontend", "mailops.exchange.exchange2003_cluster"]
    site_wide = {"become": True, "become_method": "runas", "become_user": "SYSTEM", "any_errors_fatal": True}
    with bench_with_short_setups(tmp_path, estate) as lab:
        run = lab.run(playbook(tmp_path, "", roles=roles, serial=BATCHES, **site_wide))
        assert_updated(lab, run, estate)
        assert len(run.steps) == len([step for step in run.plan["steps"] if not step.get("unpredictable")])


def test_an_order_that_follows_the_plan_is_accepted(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, CLUSTER) as lab:
        run = lab.run(playbook(tmp_path, "exchange2003_cluster", order="reverse_sorted"), check=True)
        assert run.status == 0, problems(run)
        assert own_output(run)[::2] == ["n2 is next.", "n1 is next."], problems(run)


def test_with_a_limit(tmp_path: Path) -> None:
    with bench_with_short_setups(tmp_path, topologies.ESTATES["2013 client access"]) as lab:
        lab.may_break(1, because="the limit leaves out the Mailbox server, which would come first")
        run = lab.run(playbook(tmp_path, "exchange_mailbox_server"), limit=["cas1"])
        assert run.status == 0, problems(run)
        assert installations(lab) == {"cas1": 1}, problems(run)


@pytest.mark.parametrize(
    ("role", "keywords", "words", "before_locks"),
    [
        ("exchange2003_cluster", {"hosts": "exchange_servers"}, "n2 has to be updated before n1", False),
        ("exchange2003_cluster", {"serial": 2}, "The batch is too large", True),
        ("exchange2003_cluster", {"serial": "{{ 2 }}"}, "The batch is too large", False),
        ("exchange2003_cluster", {"check_mode": True}, "This play sets check_mode", False),
        ("exchange2003_cluster", {"order": "sorted"}, "Remove the keyword order", True),
        ("exchange2003_cluster", {"order": "{{ 'sorted' }}"}, "Remove the keyword order", False),
        ("exchange2003_cluster", {"roles": [{**DELEGATED, "delegate_to": "localhost"}]}, "Remove delegate_to", True),
        (
            "exchange2003_cluster",
            {"roles": [{**DELEGATED, "delegate_to": "{{ 'localhost' }}"}]},
            "Remove delegate_to",
            False,
        ),
        ("exchange2003_frontend", {}, "have to be updated together", True),
        ("exchange2003_frontend", {"serial": BATCHES, "strategy": "free"}, "strategy: ansible.builtin.linear", False),
    ],
)
def test_a_play_that_cannot_work_is_refused(
    tmp_path: Path, role: str, keywords: dict[str, Any], words: str, before_locks: bool
) -> None:
    with bench_with_short_setups(tmp_path, ESTATES[role]) as lab:
        run = lab.run(playbook(tmp_path, role, **keywords))
        assert run.status == FAILED
        assert installations(lab) == {}
        assert unavailable(lab) == []
        assert problems(run).count(words) == 1, problems(run)
        assert not [file for file in left_behind(lab) if file.endswith("run.json")]
        assert {step["phase"] for step in run.record["steps"]} == (set() if before_locks else {"prepare"})


def test_tasks_that_can_fail_are_refused_while_a_hotfix_keeps_a_55_cluster_offline(tmp_path: Path) -> None:
    node = {"service_pack": 4}
    estate = merge(ESTATES["exchange55_cluster"], {"update": "exchange55-kb894689", "hosts": {"n1": node, "n2": node}})
    with bench_with_short_setups(tmp_path, estate) as lab:
        run = lab.run(playbook(tmp_path, "exchange55_cluster"))
        assert run.status == FAILED
        assert installations(lab) == {}
        assert unavailable(lab) == []
        assert left_behind(lab) == []
        assert problems(run).count("mail would stay offline") == 1
        assert_updated(lab, lab.run(playbook(tmp_path, "exchange55_cluster", pre_tasks=[], post_tasks=[])), estate)


@pytest.mark.parametrize(
    ("plays", "words"),
    [
        ([START, PLAY], "import_playbook: mailops.exchange.finish_run"),
        ([{**PLAY, "hosts": "exchange_servers"}], "import_playbook: mailops.exchange.start_run"),
        ([PLAY, FINISH], "that mailops.exchange.start_run has begun"),
    ],
)
def test_a_missing_import_is_refused(tmp_path: Path, plays: list[Any], words: str) -> None:
    with bench_with_short_setups(tmp_path, DAG) as lab:
        run = lab.run(write(tmp_path, "own.yml", plays))
        assert run.status == FAILED
        assert run.steps == []
        assert left_behind(lab) == []
        assert words in problems(run)


def test_the_long_form_with_a_divided_pool_blames_no_member(tmp_path: Path) -> None:
    plays = yaml.safe_load(LONG_FORM)
    plays[1]["serial"] = 1
    with bench_with_short_setups(tmp_path, POOL) as lab:
        run = lab.run(write(tmp_path, "own.yml", plays))
        assert run.status == FAILED
        assert unavailable(lab) == []
        assert run.record["sets"]["web"]["outages"] == []
        assert "have to be updated together" in problems(run)
        assert "serial: [2]" in problems(run)
