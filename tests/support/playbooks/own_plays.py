# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The manual's playbook with the role of a topology, its estates, and the checks of its runs."""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.for_recovery import ROLES, installations
from ansible_collections.mailops.exchange.tests.support.estates.for_reruns import SE
from ansible_collections.mailops.exchange.tests.support.faults.administrator import left_behind, unavailable
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.manual_playbooks import DAG_WITH_ROLE
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import merge, write

START, PLAY, FINISH = yaml.safe_load(DAG_WITH_ROLE)
ESTATES = {role: estate for role, (estate, _first) in ROLES.items()} | {
    "exchange2003_frontend": topologies.ESTATES["2003 front ends"],
    "exchange2000_frontend": topologies.ESTATES["2000 front ends"],
}
DAG = ESTATES["exchange_dag"]
CLUSTER = ESTATES["exchange2003_cluster"]
POOL = ESTATES["exchange2003_frontend"]
SOUTH = {"members": ["s1", "s2"], "databases": {"Sales": {"copies": ["s1", "s2"]}}}
TWO_DAGS = merge(DAG, {"hosts": {"s1": SE, "s2": SE}, "dags": {"SOUTH": SOUTH}})
BATCHES = "{{ hostvars['localhost']['exchange_roll_batches'] | default(1) }}"
KEYWORDS = {"exchange2003_frontend": {"serial": BATCHES}}
"""Role -> what its play needs, as the manual says."""
FAILS = {"ansible.builtin.fail": {"msg": "Not now"}, "when": "inventory_hostname == failing_on | default('')"}


def playbook(folder: Path, role: str, **keywords: Any) -> Path:
    """Return the manual's playbook with another role, and with other keywords."""
    return write(folder, "own.yml", [START, {**PLAY, "roles": [f"mailops.exchange.{role}"], **keywords}, FINISH])


def setup_fails(host: str) -> dict[str, Any]:
    return {"host": host, "on": "install", "do": "exit", "code": 1603}


def say(word: str) -> dict[str, Any]:
    return {"ansible.builtin.debug": {"msg": f"did {word} {{{{ inventory_hostname }}}}"}}


def own_output(run: Ended) -> list[str]:
    return [line.partition(": ")[2] for line in run.said if line.endswith((" is next.", " is in service."))]


def changes(run: Ended) -> list[dict[str, Any]]:
    return [call for call in run.calls if call["changes"]]


def problems(run: Ended) -> str:
    return " ".join(problem["what"] for problem in run.record["problems"])


def assert_updated(lab: Bench, run: Ended, estate: dict[str, Any]) -> None:
    lab.settle()
    assert run.status == 0, problems(run)
    assert run.outcome == "done", problems(run)
    assert run.earlier == [], problems(run)
    assert installations(lab).keys() == estate["hosts"].keys()
    # Follow-up tasks stay saved until an operator has done them.
    files = [file for file in left_behind(lab) if not file.endswith(("backup-due.json", "optimizer-by-hand.json"))]
    assert unavailable(lab) == []
    assert files == []
    assert lab.world.referee.report()["violations"] == []
