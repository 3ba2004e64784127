# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If a server answers too late, or a gateway gives up, the run completes the work and starts nothing twice."""

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.protocols.winrm import WinrmServer
from ansible_collections.mailops.exchange.lab.world import Call, World
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench


def judged(lab: Bench) -> tuple[list[str], set[int]]:
    """Return the violations, and the numbers of installations per server."""
    report = lab.world.referee.report()
    return [each["what"] for each in report["violations"]], set(report["installations"].values())


@pytest.mark.parametrize(("name", "told"), [("availability group", "timeout"), ("2003 cluster", "gateway")])
def test_each_answer_comes_too_late_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, name: str, told: str) -> None:
    """This includes every WinRM request. Requests that differ only in numbers count as equal."""
    begin, known = World.begin_call, set()

    def begin_call(world: World, host: str, channel: str, text: str, *arguments: Any, **options: Any) -> Call:
        call = begin(world, host, channel, text, *arguments, **options)
        kind = host, re.sub(r"M[0-9a-f]{12}|\d+", "#", text)[:200]
        if channel == "winrm" and call.fault is None and kind not in known:
            known.add(kind)
            call.fault = told
        return call

    monkeypatch.setattr(World, "begin_call", begin_call)
    estate = complete({"speed": 0, **ESTATES[name]})
    for group in estate["dags"].values():
        group["core_seconds"] = 100
    with bench(estate, tmp_path, extra=extra(name)) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert judged(lab) == ([], {1})
    assert len(known) > 80


def test_a_setup_whose_start_is_never_answered_is_waited_for(tmp_path: Path) -> None:
    """These are the trial before the run, the cumulative update and its security update."""
    estate = complete({"speed": 0, **ESTATES["cumulative update"]})
    late = {"host": "s1", "on": "method StartByPath", "do": "timeout", "times": 3}
    with bench(estate, tmp_path, faults=[late], extra=extra("cumulative update")) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert judged(lab) == ([], {2})
        assert [fault for fault in lab.world.faults.faults if fault.left] == []


def test_somebody_is_paged_for_a_server_that_does_not_respond(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Nobody reaches it for twenty minutes, while its installer works."""
    page = tmp_path / "page.yml"
    page.write_text(
        "- {name: Page, ansible.builtin.debug: {msg: \"PAGED: {{ exchange_roll_attention.text | join(' ') }}\"}}\n",
        encoding="utf-8",
    )
    estate = complete({"speed": 0, "update": "exchange-2026-10-su", "hosts": {"s1": {"product": "2019"}}})
    settings = {**extra("availability group"), "mailops_exchange_hooks": {"attention": str(page)}}
    with bench(estate, tmp_path, extra=settings) as lab:
        clock, cut = lab.world.clock, [float("inf")]

        def watch(kind: str, facts: dict[str, Any]) -> None:
            if kind == "installer_started":
                cut[0] = clock.time + 60

        monkeypatch.setattr(WinrmServer, "available", property(lambda server: not cut[0] < clock.time < cut[0] + 1200))
        lab.world.observers.append(watch)
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        (paged,) = [text for text in run.said if "PAGED" in text]
        assert "no response since" in paged
        assert [step["step"] for step in run.record["steps"]].count("install_update") == 1
        assert judged(lab) == ([], {1})
