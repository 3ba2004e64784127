# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A record with two reasons for doubt about one server. ``bench`` compares its outages with the witness."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.change_outages import RESTARTED
from ansible_collections.mailops.exchange.tests.support.data.parity_table import Topology
from ansible_collections.mailops.exchange.tests.support.faults.administrator import after, wait
from ansible_collections.mailops.exchange.tests.support.playbooks.parity_stage import Stage

HOOK = """
- mailops.exchange.host_restart: {reason: a driver, required: true}
  when: inventory_hostname == 'ex2'
"""


@pytest.mark.explore(release=["2003"])
@pytest.mark.parametrize("version", ["2000", "2003"])
def test_a_kill_does_not_hide_a_later_restart_under_the_virtual_server(tmp_path: Path, version: str) -> None:
    hook = tmp_path / "restart.yml"
    hook.write_text(HOOK)
    with Stage(Topology(version, "cluster"), tmp_path) as stage:
        stage.build()
        stage.lab.may_break(8, because="the hook and the administrator restart a server that needs no restart")
        after(stage.lab, "installer_started", 30)
        assert stage.run().killed
        wait(stage.lab, 1800)
        with stage.world.clock.lock:
            stage.hosts["ex2"].shutdown(cause="windows")
        wait(stage.lab, 1800)

        record = stage.run(extra={"mailops_exchange_hooks": {"after_turn": str(hook)}}).record
    # The restart of the only updated node strands the virtual server. The run brings it back, and stops.
    assert record["outcome"] == "stopped"
    assert record["no_mail"] == {}
    assert record["virtual_servers"]["mail/EVS1"]["not_known"]
    assert RESTARTED in record["closing"]["servers"]["ex2"]["not_known"].split("; ")[1:]
