# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module patch_report: the files that it writes from what exchange_info has read in the lab."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.action import exchange_info
from ansible_collections.mailops.exchange.plugins.action.patch_report import ActionModule
from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import no_step
from ansible_collections.mailops.exchange.tests.support.estates.modern import modern_lab, session_to
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import on, run

pytestmark = pytest.mark.ci


@pytest.fixture(scope="module")
def hosts() -> dict[str, Any]:
    """Return the facts of a server with Exchange SE, which has no security update, and of one that is down."""
    with modern_lab(hosts={"ex1": {"product": "se"}}) as lab:
        exchange = on(session_to(lab), exchange_info.ActionModule, {})["exchange"]
    return {"ex1": {"exchange": exchange}, "ex2": {"unreachable": "no route to host"}}


def patch_report(folder: Path, /, *, check_mode: bool = False, **options: Any) -> dict[str, Any]:
    return run(ActionModule, {"folder": str(folder), **options}, check=check_mode)


def states(report: dict[str, Any]) -> dict[str, str]:
    return {row["host"]: row["state"] for row in report["servers"]}


@pytest.mark.parametrize("check_mode", [False, True], ids=["run", "check mode"])
def test_page_json_and_metrics_are_written(hosts: dict[str, Any], tmp_path: Path, check_mode: bool) -> None:
    folder = tmp_path / "record"
    metrics = tmp_path / "prometheus" / "exchange.prom"

    result = patch_report(folder, hosts=hosts, metrics=str(metrics), check_mode=check_mode)

    assert result["failed"] is False
    assert result["changed"] is False
    assert (
        states(result)
        == states(json.loads((folder / "patches.json").read_bytes()))
        == {"ex1": "behind", "ex2": "unknown"}
    )
    assert "Exchange SE RTM" in (folder / "patches.html").read_text(encoding="utf-8")
    assert "# TYPE" in metrics.read_text(encoding="utf-8")
    assert result["files"] == [str(folder / "patches.json"), str(folder / "patches.html"), str(metrics)]


def test_a_second_run_replaces_the_report(hosts: dict[str, Any], tmp_path: Path) -> None:
    patch_report(tmp_path, hosts=hosts)

    result = patch_report(tmp_path, hosts=hosts, expected=["ex1", "ex3"])

    assert not result["changed"]
    assert states(json.loads((tmp_path / "patches.json").read_bytes())) == {"ex1": "behind", "ex3": "unknown"}


def test_a_folder_that_cannot_be_written_is_refused(hosts: dict[str, Any], tmp_path: Path) -> None:
    (tmp_path / "file").touch()

    result = patch_report(tmp_path / "file" / "record", hosts=hosts)

    assert result["failed"]
    assert "cannot be written" in result["msg"]


def test_the_advice_at_a_terminal_is_not_that_for_awx(hosts: dict[str, Any], tmp_path: Path) -> None:
    servers = str(patch_report(tmp_path, hosts=hosts)["servers"])

    assert "Put the update into your package folder." in servers


def test_a_problem_of_the_task_is_in_the_row_of_its_server(hosts: dict[str, Any], tmp_path: Path) -> None:
    rows = patch_report(tmp_path, hosts=hosts, problems={"ex1": ["DB01 is not mounted"]})["servers"]
    assert [row["host"] for row in rows if "DB01 is not mounted" in str(row)] == ["ex1"]


@pytest.mark.release
def test_an_empty_plan_means_that_the_checks_have_not_ended(hosts: dict[str, Any], tmp_path: Path) -> None:
    hosts = {"ex1": {"exchange": {**hosts["ex1"]["exchange"], "build": "15.2.2562.58"}}}
    assert "not come to an end" in str(patch_report(tmp_path, hosts=hosts, plan={})["servers"])
    assert "not come to an end" not in str(patch_report(tmp_path, hosts=hosts)["servers"])


def test_an_unknown_update_is_named(hosts: dict[str, Any], tmp_path: Path) -> None:
    assert "exchange2003-sp9" in patch_report(tmp_path, hosts=hosts, updates=["exchange2003-sp9"])["msg"]


@pytest.mark.release
@pytest.mark.parametrize(
    ("changes", "turns", "named"),
    [(True, ["ex1"], ["own first"]), (True, [], ["own first"]), (True, ["ex2"], []), (False, ["ex1"], [])],
    ids=str,
)
def test_the_next_step_of_a_server_is_in_its_row(
    hosts: dict[str, Any], tmp_path: Path, changes: bool, turns: list[str], named: list[str]
) -> None:
    hosts = {"ex1": {"exchange": {**hosts["ex1"]["exchange"], "build": "15.2.2562.58"}}}
    owners = {"of another": "ex2", "own first": "ex1", "own second": "ex1"}
    steps = [{**no_step(), "host": host, "words": words} for words, host in owners.items()]
    turn: dict[str, Any] = {"role": "mailbox", "reason": "", "wave": 1, "install": True, "canary": False}
    turn |= {"cluster": None, "node": None, "set": None, "steps": [], "virtual_servers": [], "after": [], "left": []}
    plan = {"changes": changes, "turns": {host: {**turn, "host": host} for host in turns}, "steps": steps}
    (row,) = patch_report(tmp_path, hosts=hosts, plan=plan)["servers"]
    assert [words for words in owners if words in str(row)] == named
