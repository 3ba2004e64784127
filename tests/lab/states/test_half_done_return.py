# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run is killed after its last request to end maintenance mode, and before it has started transport again."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PACKAGE, PAIR, SINGLE
from ansible_collections.mailops.exchange.tests.support.estates.topologies import QUICK
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    MONTH,
    kill,
    left_behind,
    server,
    unavailable,
    wait,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.operator_terminal import BEFORE_WINDOW, type_command

NOVEMBER = "exchangese-rtm-kb5133453"
PACKAGES = {NOVEMBER: {"kind": "security_update", "product": "se", "build": "15.2.2562.57"}}


def kill_during_the_return(lab, name, **extra):
    states = []

    def watch(kind, _facts):
        state = server(lab, name).state("HubTransport")
        if kind == "call" and states[-1:] != [state]:
            states.append(state)
            if state == "Active" and "Draining" in states:
                kill(lab)

    lab.world.observers.append(watch)
    assert lab.run(extra=extra).killed
    lab.world.observers.remove(watch)
    lab.settle()
    assert lab.world.referee.witness.state(name) == "out_of_service"


def test_the_rerun_on_monday_starts_transport_before_it_waits(tmp_path):
    with bench(complete({**SINGLE, "speed": 0}), tmp_path, extra=QUICK) as lab:
        kill_during_the_return(lab, "ex2")
        wait(lab, 2 * 86400)
        assert type_command(lab, f"apply {BEFORE_WINDOW}").waited
        assert unavailable(lab) == []


@pytest.mark.parametrize("member", ["ex1", "ex2"])
def test_next_months_update_starts_it_before_the_partner_leaves(tmp_path, member):
    estate = complete({**PAIR, "speed": 0, "update": [PACKAGE, NOVEMBER], "packages": PACKAGES})
    with bench(estate, tmp_path, extra={**QUICK, "mailops_exchange_backup_age": 2000}) as lab:
        kill_during_the_return(lab, member, mailops_exchange_update=PACKAGE)
        wait(lab, MONTH)
        with lab.world.clock.lock:
            for host in lab.world.machines.values():
                lab.world.backups.take(host)
        ready = type_command(lab, f"ready -e mailops_exchange_update={NOVEMBER}")
        assert ready.run.record["server_states"][member] == "interrupted"
        assert ready.command.startswith("apply")
        results = {check["result"] for check in ready.run.record["gates"] if check["id"] == "services_enabled"}
        assert "warning" not in results
        assert "client_cover" not in ready.last_lines
        run = lab.run(extra={"mailops_exchange_update": NOVEMBER})
        assert run.outcome == "done", run.record["problems"]
        lab.settle()
        assert unavailable(lab) == []
        assert left_behind(lab) == []
        assert lab.world.referee.report()["violations"] == []
