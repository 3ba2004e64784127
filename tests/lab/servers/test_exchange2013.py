# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange 2013 with separate Client Access servers, and with real task files for their balancer."""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES, rehearse

LAST = "15.0.1497.48"


def estate() -> dict[str, Any]:
    """Return the site of the example estate that has a balancer, without waits."""
    whole = yaml.safe_load((ESTATES / "exchange2013.yml").read_text(encoding="utf-8"))
    hosts = {name: host for name, host in whole["hosts"].items() if host["site"] == "Rome" and name != "mbx2"}
    return {"update": whole["update"], "speed": 0, "hosts": hosts}


def test_somebody_of_the_set_always_serves(tmp_path: Path) -> None:
    run = rehearse(tmp_path, estate())
    assert run.status == 0, run.output[-3000:]
    assert run.referee["violations"] == [], run.output[-3000:]
    assert {host["build"] for host in run.referee["final"].values()} == {LAST}
    assert run.referee["sets"]["owa"]["times"] == 0
    order = [host for host, step, *unused in run.steps if step in ("leave_rotation", "install_update", "join_rotation")]
    assert order == ["mbx1", *["cas1"] * 3, *["cas2"] * 3]
