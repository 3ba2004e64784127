# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service pack whose Setup has failed is unfinished, although the registry shows it."""

from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

FAULT = {"on": "install", "do": "component_fails", "times": 1}
STATE_FILE = r"C:\WINDOWS\mailops\exchange2003-sp2-failed.txt"


def failing(folder: Path, topology: str, host: str, **settings: Any) -> AbstractContextManager[Bench]:
    """Return a lab in which the first Setup on this host fails."""
    estate = complete({**ESTATES[topology], "speed": 0, "weather": "calm"})
    return bench(estate, folder, faults=[{"host": host, **FAULT}], extra=extra(topology) | settings)


@pytest.mark.parametrize(("method", "repair"), [("command", "manual"), ("operator", "rerun")])
def test_verify_fails_until_setup_is_repaired(tmp_path: Path, method: str, repair: str) -> None:
    with failing(tmp_path, "2003 server", "s1", mailops_exchange_setup_method=method) as lab:
        assert STATE_FILE in lab.run().record["problems"][1]["remedy"]
        verdict = lab.run("verify").record["verdicts"]["s1"]
        assert verdict["fails"] is True
        assert verdict["reasons"][0]["code"] == "unfinished"
        if repair == "manual":
            lab.world.hosts["s1"].files.delete(STATE_FILE)
        assert lab.run().outcome == "done"
        assert lab.run("verify").status == 0
        assert lab.world.referee.report()["installations"] == {"s1": 1 if repair == "manual" else 2}


def test_no_virtual_server_is_upgraded_on_such_a_node(tmp_path: Path) -> None:
    upgrade = {"mailops.exchange.virtual_server": {"group": "EVS1", "update": "exchange2003-sp2"}}
    playbook = write(tmp_path, "upgrade.yml", [{"hosts": "n2", "gather_facts": False, "tasks": [upgrade]}])
    with bench(complete({**ESTATES["2003 cluster"], "speed": 0}), tmp_path, faults=[{"host": "n2", **FAULT}]) as lab:
        assert lab.run().outcome == "stopped"
        assert STATE_FILE in lab.run(playbook).record["problems"][0]["remedy"]
