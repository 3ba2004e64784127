# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With the default settings, a bad update reaches one server of its kind."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench

SERVER = {"hotfixes": ["KB831464"], "service_pack": 2, "setup": {"minutes": 2}}
ESTATE = {"update": "exchange2003-kb912442", "speed": 0, "weather": "calm"}


def test_a_hotfix_that_keeps_stores_from_mounting_reaches_one_of_three_single_servers(tmp_path: Path) -> None:
    installed = []
    with bench(complete({**ESTATE, "hosts": dict.fromkeys(("s1", "s2", "s3"), SERVER)}), tmp_path) as lab:

        def break_the_store(event: str, facts: dict[str, Any]) -> None:
            if event == "installer_started":
                name = facts["host"].name
                installed.append(name)
                lab.world.faults.load([{"host": name, "on": "mount Mailbox Store", "do": "fail", "times": 99}])

        lab.world.observers.append(break_the_store)
        run = lab.run()
    assert run.plan["waves"] == [["s1"], ["s2", "s3"]]
    assert run.outcome == "stopped"
    assert installed == ["s1"]
