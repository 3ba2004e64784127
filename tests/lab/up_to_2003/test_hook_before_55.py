# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hook before_installation, before an operator installs a service pack of Exchange 5.5."""

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended, bench

ESTATE = {**ESTATES["5.5 server"], "speed": 0, "weather": "calm", "packages": {"exchange55-sp4": {"by_hand": True}}}
EXPECT_STORE = """
- mailops.exchange.exchange_info:
  register: seen
- ansible.builtin.assert:
    that: seen.exchange.services.MSExchangeIS.state == '{}'
"""


def settings_with_hook(folder: Path, tasks: str) -> dict[str, Any]:
    hook = folder / "hook.yml"
    hook.write_text(tasks, encoding="utf-8")
    return {**QUICK, "mailops_exchange_hooks": {"before_installation": str(hook)}}


def notices_on_hook(run: Ended) -> list[str]:
    return [notice for notice in run.plan["notices"] if "before_installation" in notice]


@pytest.mark.parametrize("store", ["running", "stopped"])
def test_exchange_runs_unless_the_hook_has_the_task_that_the_plan_names(tmp_path: Path, store: str) -> None:
    tasks = EXPECT_STORE.format(store)
    with bench(complete(ESTATE), tmp_path) as lab:
        if store == "stopped":
            (notice,) = notices_on_hook(lab.run("plan", extra=settings_with_hook(tmp_path, tasks)))
            (advised_task,) = re.findall("`(.*)`", notice)
            tasks = f"- {advised_task}{tasks}"
        run = lab.run(extra=settings_with_hook(tmp_path, tasks))
        assert run.outcome == "done", run.record["problems"]
        report = lab.world.referee.report()
        assert report["violations"] == report["final"]["s1"]["services_down"] == []


def test_the_plan_is_silent_without_the_hook_and_where_the_run_stops_exchange(tmp_path: Path) -> None:
    hooked = settings_with_hook(tmp_path, EXPECT_STORE.format("stopped"))
    by_operator = {"mailops_exchange_setup_method": "operator"}
    own_installation = {"mailops_exchange_step_tasks": {"install_update": str(tmp_path / "hook.yml")}}
    with bench(complete({**ESTATE, "packages": {}}), tmp_path) as lab:
        for settings in (by_operator, hooked, hooked | by_operator | own_installation):
            assert notices_on_hook(lab.run("plan", extra=settings)) == []
