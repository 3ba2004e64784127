# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible itself updates each topology of each generation of Exchange, over the wire."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab.driven.topologies import ESTATES, QUICK
from ansible_collections.mailops.exchange.tests.lab.support import rehearse
from ansible_collections.mailops.exchange.tests.lab.unaided import unaided


# In `make ci`, test_new_security_update.py updates a DAG, test_silent_server.py a standalone server, and
# test_step_order.py front-ends. The roles of Exchange 2000 mostly import those of 2003.
@pytest.mark.release(ci=["2003 cluster", "5.5 server", "5.5 cluster", "cumulative update", "edge"])
@pytest.mark.parametrize("name", ESTATES)
def test_the_topology_is_updated_as_planned(tmp_path: Path, name: str, request: pytest.FixtureRequest) -> None:
    if name in ("2003 cluster", "availability group"):
        request.getfixturevalue("all_forks")
    estate = {"speed": 0, **ESTATES[name]}
    # At least one estate of each generation has the default verify_package.
    if name.startswith(("5.5", "2000", "2003")):
        estate = unaided(estate)
    elif name not in ("today's server", "edge"):
        estate["settings"] = QUICK
    if "clusters" in estate:
        # The lab's operator upgrades the virtual server.
        del estate["operator"]
    if name == "2003 server":
        estate["directory_connector"] = {"host": "s1", "by_hand": True}
    run = rehearse(tmp_path, estate)
    assert (run.status, run.record["outcome"]) == (0, "done"), run.output[-3000:]
    assert run.referee["violations"] == run.referee["not_back"] == []
    assert set(run.referee["installations"]) == {host for wave in run.record["plan"]["waves"] for host in wave} != set()
    assert any(step["step"] == "upgrade_connector" for step in run.record["steps"]) == ("directory_connector" in estate)
