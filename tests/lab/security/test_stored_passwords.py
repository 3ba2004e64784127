# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a setup, no scheduled task has the password of the setup account, however the run has ended."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench

ESTATE = {"speed": 0, "update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "se"}}}
SETUP = {"host": "ex1", "on": "install"}


def accounts(lab: Bench) -> list[str]:
    """Return the accounts whose passwords Windows saves for its tasks."""
    tasks = lab.world.hosts["ex1"].tasks.values()
    return [task.user for task in tasks if not task.user.upper().endswith("SYSTEM")]


@pytest.mark.explore(release=["Windows crashes"])
@pytest.mark.parametrize("do", [{"do": "exit", "code": 1603}, {"do": "crash"}], ids=["it fails", "Windows crashes"])
def test_a_failed_night_leaves_none(tmp_path: Path, do: dict[str, object]) -> None:
    with bench(complete(ESTATE), tmp_path, faults=[{**SETUP, **do}]) as lab:
        assert lab.run().outcome == "stopped"
        assert accounts(lab) == []


def test_what_a_killed_run_has_left_goes_with_the_next(tmp_path: Path) -> None:
    with bench(complete(ESTATE), tmp_path) as lab:
        calls = [call["call"] for call in lab.run().calls]
    begun = next(number for number, call in enumerate(calls, 1) if "StartByPath" in call)
    kill = {"controller": "run", "on": f"call {begun + 2}", "do": "kill"}
    with bench(complete(ESTATE), tmp_path, faults=[kill]) as lab:
        assert lab.run().killed
        assert accounts(lab) != []
        lab.world.clock.sleep(7200)
        done = lab.run()
        assert done.outcome == "done", done.record["problems"]
        assert accounts(lab) == [], done.record["problems"]
        assert lab.world.referee.report()["violations"] == []
