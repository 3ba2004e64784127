# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator works at a server, which is the default: the run asks for it, pages, and reports failures.

The real playbooks and roles run in this process (``bench``), without a network.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended, bench

ONLINE = {"owner": "n1", "state": "online"}
C1037B44 = {"cluster": "mail", "on": "upgrade EVS1", "do": "error", "code": "c1037b44", "times": 1}


@contextmanager
def two_nodes(folder: Path, *faults: dict[str, Any], hook: Path | None = None, **n2: Any) -> Iterator[Bench]:
    """Yield a cluster whose virtual server an operator upgrades."""
    written = {
        "update": "exchange2003-sp2",
        "speed": 0,
        "hosts": {"n1": {"cluster": "mail", "hotfixes": ["KB831464"]}, "n2": {"cluster": "mail", **n2}},
        "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1"}}}},
    }
    written["hosts"]["n2"]["hotfixes"] = ["KB831464"]
    extra: dict[str, Any] = {"mailops_exchange_failover_test": "none"}
    if hook is not None:
        extra["mailops_exchange_hooks"] = {"attention": str(hook)}
    with bench(complete(written), folder, faults=list(faults), extra=extra) as lab:
        yield lab
        lab.settle()
        assert lab.world.referee.report()["violations"] == []
        assert [*lab.lab.trouble, *lab.world.journal.problems] == []


def problem(run: Ended) -> str:
    return " ".join(f"{each['what']} {each['remedy']}" for each in run.record["problems"])


@pytest.mark.parametrize(
    ("faults", "n2", "said", "remedy"),
    [
        ([C1037B44], {}, "c1037b44", "Open Cluster Administrator on that node itself"),
        (
            [],
            {"reinstall_needed": True},
            "80071395 The command to upgrade",
            "The node then needs its service pack again",
        ),
    ],
)
def test_an_upgrade_that_fails_ends_the_outage_at_once(
    tmp_path: Path, faults: list[dict[str, Any]], n2: dict[str, Any], said: str, remedy: str
) -> None:
    """A15 and A16: the run does not wait an hour after the operator has reported a failure."""
    with two_nodes(tmp_path, *faults, **n2) as lab:
        run = lab.run()
        assert run.outcome == "stopped"
        assert f"the operator at N2 could not upgrade the virtual server EVS1: {said}" in problem(run)
        assert remedy in problem(run)
        report = lab.world.referee.report()
        assert report["final"]["mail"]["EVS1"] == ONLINE
        assert report["availability"]["mail/EVS1"]["seconds"] < 1200
        if faults:
            assert lab.run().outcome == "done"


def test_the_operator_is_paged_once_for_each_manual_step(tmp_path: Path) -> None:
    hook = tmp_path / "page.yml"
    text = (
        "{{ exchange_roll_attention.computer }}, {{ exchange_roll_attention.task }}: {{ exchange_roll_attention.away }}"
    )
    hook.write_text(f"- name: Page\n  ansible.builtin.debug:\n    msg: 'PAGE {text}'\n", encoding="utf-8")
    with two_nodes(tmp_path, hook=hook) as lab:
        assert lab.run(check=True).said == []
        run = lab.run()
        assert run.outcome == "done", problem(run)
        pages = [line for line in run.said if "PAGE" in line]
        assert pages == [
            "n2: PAGE N2, upgrade the virtual server EVS1: Mail on EVS1 is unavailable until this is done."
        ]
        upgrades = [step for step in run.record["steps"] if step["step"] == "upgrade_virtual_server"]
        assert [(step["changed"], step["status"]) for step in upgrades] == [(True, "ok")]


def test_a_page_that_fails_stops_nothing(tmp_path: Path) -> None:
    hook = tmp_path / "page.yml"
    hook.write_text("- name: Page\n  ansible.builtin.fail:\n    msg: the mail server is away\n", encoding="utf-8")
    with two_nodes(tmp_path, hook=hook) as lab:
        run = lab.run()
        assert run.outcome == "done"
        assert run.record["problems"] == []
        assert any("still waits for the operator" in line for line in run.said)


def test_a_node_that_is_lost_keeps_no_virtual_server_away(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The node crashes while the operator upgrades the virtual server, which then returns to the other node."""
    with two_nodes(tmp_path) as lab:
        monkeypatch.setattr(lab.world.person, "_upgrade", lambda group: lab.world.hosts["n2"].crash(comes_back=False))
        run = lab.run()
        assert run.outcome == "stopped"
        assert lab.world.referee.report()["final"]["mail"]["EVS1"] == ONLINE
        assert "N2 has not responded for 5 min" in problem(run)
        back = [step for step in run.record["steps"] if step["phase"] == "put_back"]
        assert [(step["step"], step["object"], step["after"]["owner"]) for step in back] == [
            ("bring_online", "EVS1", "N1")
        ]


def test_a_service_pack_by_remote_desktop_is_followed_by_a_restart(tmp_path: Path) -> None:
    """A1, A17 and B1: by default an operator installs it. Only one of the servers offers its console session."""
    written = {
        "update": ["exchange2000-sp3", "exchange2003-sp2"],
        "speed": 0,
        "hosts": {"mbx1": {"edition": "small_business"}, "mbx2": {"os": "2000", "product": "2000", "service_pack": 2}},
    }
    extra = {"mailops_exchange_setup_method": "operator"}
    with bench(complete(written), tmp_path, extra=extra) as lab:
        check = lab.run(check=True)
        run = lab.run()
        assert run.outcome == "done", problem(run)
        assert check.steps == run.steps
        restarts = {step["host"]: step["changed"] for step in run.record["steps"] if step["step"] == "restart_host"}
        assert restarts == {"mbx1": False, "mbx2": True}
        lab.settle()
        assert lab.world.referee.report()["violations"] == []


def test_over_rpc_the_prompt_announces_the_restart_even_for_the_console(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    written = {"update": "exchange2003-sp2", "speed": 0, "hosts": {"mbx1": {"channel": "rpc"}}}
    with bench(complete(written), tmp_path, extra={"mailops_exchange_setup_method": "operator"}) as lab:
        run = lab.run()
    said = " ".join(" ".join([*run.said, capsys.readouterr().out]).split())
    assert run.outcome == "done", problem(run)
    assert [step["changed"] for step in run.record["steps"] if step["step"] == "restart_host"] == [True]
    assert "the server needs a restart after Setup" in said
    assert "mstsc" not in said


def test_the_restart_stays_due_when_the_run_is_killed_before_it(tmp_path: Path) -> None:
    written = {"update": "exchange2003-sp2", "speed": 0, "operator": {"session": "remote"}, "hosts": {"mbx1": {}}}
    with bench(complete(written), tmp_path, extra={"mailops_exchange_setup_method": "operator"}) as lab:

        def kill(kind: str, facts: dict[str, Any]) -> None:
            if kind == "seated":
                lab.world.kill_controller(facts["host"])

        lab.world.observers.append(kill)
        assert lab.run().killed
        lab.world.observers.remove(kill)
        lab.settle()
        run = lab.run()
        assert run.outcome == "done", problem(run)
        steps = {step["step"]: step["changed"] for step in run.record["steps"]}
        assert steps["restart_host"] is True
        assert "install_update" not in steps
        assert lab.world.referee.report()["violations"] == []
        assert lab.run(check=True).steps == []


def test_a_command_closes_the_attempt_of_an_operator_who_never_came(tmp_path: Path) -> None:
    written = {"update": "exchange-2026-10-su", "speed": 0, "operator": None, "hosts": {"ex1": {"product": "se"}}}
    by_operator = {"mailops_exchange_setup_method": "operator", "mailops_exchange_install_timeout": 120}
    with bench(complete(written), tmp_path) as lab:
        assert lab.run(extra=by_operator).outcome == "stopped"
        folders = lab.world.hosts["ex1"].files.find(r"C:\Windows\mailops").children.values()
        (folder,) = [folder for folder in folders if "by-hand.txt" in folder.children]
        assert lab.run().outcome == "done"
        assert "by-hand.txt" not in folder.children
