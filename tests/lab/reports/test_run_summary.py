# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without the callback, a successful run ends with its verdict, its follow-up tasks and the next command."""

import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.custom_tasks.unreachable_tasks import WATCH
from ansible_collections.mailops.exchange.plugins.plugin_utils.wording.follow_up_tasks import merge_equal_tasks
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SERVER
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, QUICK, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, calm_bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT, write

TWO_SERVERS = {"update": "exchange2003-sp2", "hosts": {"s1": {}, "s2": {}}}
VERIFY = "ansible-playbook -i hosts mailops.exchange.verify"

Run = Callable[..., tuple[Ended, str]]


@pytest.fixture
def run(monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Run:
    """Return a function that runs a playbook, and also returns its summary. The tasks see no callback."""

    def hide_callback(_kill: object) -> None:
        WATCH.active = False

    def run_playbook(lab: Bench, playbook: str | Path = "apply", **options: Any) -> tuple[Ended, str]:
        name = str(playbook) if isinstance(playbook, Path) else f"mailops.exchange.{playbook}"
        limit = ["--limit", *options["limit"]] if "limit" in options else []
        monkeypatch.setattr(sys, "argv", ["ansible-playbook", "-i", "hosts", name, *limit])
        ended = lab.run(playbook, between=hide_callback, **options)

        output = " ".join(capsys.readouterr().out.split())
        assert "plan.html" not in output
        assert output.count("RESULT ") <= 1
        return ended, output.partition("RESULT ")[2]

    return run_playbook


def assert_tasks_of_record(ended: Ended, summary: str) -> None:
    tasks = merge_equal_tasks(ended.record["follow_ups"])
    assert f"Follow-up tasks: - {' - '.join(tasks)} Next" in summary


@pytest.mark.explore(ci=["2003 cluster"], release=["5.5 server", "edge"])
@pytest.mark.parametrize("name", ESTATES)
def test_the_summary_says_what_the_record_would(tmp_path: Path, run: Run, name: str) -> None:
    with calm_bench(tmp_path, ESTATES[name], extra=extra(name), imitated=True) as lab:
        ended, summary = run(lab)
    assert f": done on {min(ended.plan['turns'])}" in summary
    assert_tasks_of_record(ended, summary)
    assert summary.endswith(f"Next: {VERIFY}")


def test_only_the_run_that_finishes_the_update_says_done(tmp_path: Path, run: Run) -> None:
    fault = {"host": "s2", "on": "install", "do": "exit", "code": 1603, "times": 1}
    settings = {**QUICK, "mailops_exchange_canary": True}
    with calm_bench(tmp_path, TWO_SERVERS, fault, extra=settings, imitated=True) as lab:
        ended, summary = run(lab, check=True)
        assert ended.outcome == "planned"
        assert "planned on s1, s2" in summary
        assert "only a check" in summary
        assert summary.endswith("mailops.exchange.apply")

        ended, summary = run(lab, extra={"approved_plan": "0" * 64})
        assert ended.outcome == "refused"
        assert summary == ""

        ended, summary = run(lab)
        assert ended.outcome == "stopped"
        assert summary == ""

        _ended, summary = run(lab)
        assert "done on s2" in summary
        assert "s1: full backup due" in summary

        _ended, summary = run(lab)
        assert "Nothing to do" in summary
        assert "done" not in summary


def test_check_mode_says_that_the_real_run_would_be_refused(tmp_path: Path, run: Run) -> None:
    with calm_bench(tmp_path, ESTATES["2003 cluster"], extra=extra("2003 cluster")) as lab:
        _ended, summary = run(lab, check=True, extra={"mailops_exchange_statements": []})
    assert "mail/EVS1: would be offline" in summary
    assert "THE REAL RUN WOULD NOT START" in summary


def test_ready_gives_its_answer(tmp_path: Path, run: Run) -> None:
    with calm_bench(tmp_path, ESTATES["2003 server"], extra=QUICK) as lab:
        _ended, summary = run(lab, "ready")
    assert summary == "Everything is ready for the update."


def test_a_limit_names_the_servers_that_it_leaves_out(tmp_path: Path, run: Run) -> None:
    with calm_bench(tmp_path, PAIR, extra=QUICK) as lab:
        _ended, summary = run(lab, limit=["ex1"])
    assert "done on ex1 " in summary
    assert summary.endswith(f"This run has neither checked nor updated ex2. Next: {VERIFY} --limit ex1")


def test_a_task_that_only_a_module_knows_is_listed(tmp_path: Path, run: Run) -> None:
    server = {**SERVER, "pending_restart": "servicing", "restart_mark_stays": "servicing"}
    with calm_bench(tmp_path, {"update": "pending-restart", "hosts": {"ex1": server}}, imitated=True) as lab:
        _ended, summary = run(lab)
    assert "still pending" in summary


def test_your_own_play_has_one_summary(tmp_path: Path, run: Run) -> None:
    with calm_bench(tmp_path, ESTATES["2003 cluster"], extra=extra("2003 cluster")) as lab:
        ended, summary = run(lab, ROOT / "examples/exchange2003-cluster/site.yml")
    assert "done on n1" in summary
    assert_tasks_of_record(ended, summary)
    assert summary.endswith("Next, run mailops.exchange.verify.")


def test_a_failed_last_hook_leaves_no_summary(tmp_path: Path, run: Run) -> None:
    hook = write(tmp_path, "hook.yml", [{"ansible.builtin.fail": {"msg": "no ticket"}}])
    with calm_bench(tmp_path, TWO_SERVERS, extra={**QUICK, "mailops_exchange_hooks": {"always": str(hook)}}) as lab:
        ended, summary = run(lab)
    assert ended.status == 2
    assert summary == ""


def test_the_callback_keeps_the_last_word(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    with calm_bench(tmp_path, ESTATES["2003 server"], extra=QUICK) as lab:
        assert lab.run().outcome == "done"
    output = "".join(capsys.readouterr())
    assert "RESULT" not in output
    assert "Follow-up task:" not in output
    assert "plan.html" in output
