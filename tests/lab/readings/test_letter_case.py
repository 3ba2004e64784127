# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verdicts and acts do not depend on the letter case of requesters, servers, databases, services and groups."""

import json
import re
from functools import cache
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.lab.readings.guarded_acts import ACTS
from ansible_collections.mailops.exchange.tests.lab.readings.letter_case import SPELLINGS, other_letter_case
from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.estates.faulty import (
    ESTATES,
    SU,
    UPDATED,
    run_checks,
    uncached_bench,
    usual_results,
)
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import ENTER, LEAVE, PAIR, SINGLE, estate
from ansible_collections.mailops.exchange.tests.support.faults.administrator import (
    STATE_FILE,
    disable,
    organization,
    server,
    unavailable,
)

SERVER = {"product": "se", "services": {"SNMP": "running", "HealthService": "running"}}
UPDATES = {
    "standalone": {"update": SU, "hosts": {"ex2": SERVER}},
    "DAG": {**PAIR, "hosts": {"ex1": UPDATED, "ex2": SERVER}},
    "2003 cluster": topologies.ESTATES["2003 cluster"],
}
_ACT = re.compile(r"(?:set|move|mount|redirect)-.*|\b(?:sc|net) (?:start|stop|config) \S+|\bcluster [^&|)]*")


def update(name: str) -> dict[str, Any]:
    """Update an estate, and return what the run has said and done."""
    with uncached_bench(UPDATES[name], extra=topologies.extra(name) if name in topologies.ESTATES else {}) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        lab.settle()
        return {
            "checks": [(row["id"], row["result"]) for row in run.record["gates"]],
            "steps": [str(step).lower() for step in run.steps],
            "acts": sorted(act for call in run.calls if call["changes"] for act in _ACT.findall(call["call"].lower())),
            "verdicts": {host: verdict["verdict"] for host, verdict in run.record["verdicts"].items()},
            "databases": sorted(map(str.lower, run.record["databases"])),
            "follow-up tasks": len(run.record["due"]),
            "states": run.record["server_states"],
            "left": (lab.world.referee.report()["violations"], unavailable(lab)),
        }


usual_update = cache(update)


@pytest.mark.explore(release=["standalone-references", "DAG-all names", "2003 cluster-all names"])
@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize("name", UPDATES)
def test_an_update_is_the_same(name: str, spelling: str) -> None:
    usual = usual_update(name)
    with other_letter_case(spelling):
        for aspect, found in update(name).items():
            assert found == usual[aspect], aspect


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize("name", ESTATES)
def test_the_checks_find_the_same_faults(name: str, spelling: str) -> None:
    usual = usual_results(name)
    with other_letter_case(spelling), uncached_bench(ESTATES[name].estate) as lab:
        ESTATES[name].arrange(lab)
        assert run_checks(lab) == usual


@pytest.mark.explore(
    release=[
        "foreign maintenance mode-references",
        "a second member leaves-all names",
        "the last copy leaves-references",
        "the last copy restarts-all names",
        "the last vote restarts-references",
        "the last cover leaves-all names",
        "a restart during Setup-references",
        "a return during Setup-all names",
        "the active 2003 node stops-references",
        "a 2003 node stops during Setup-all names",
    ]
)
@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize("name", ACTS)
def test_the_guards_refuse_the_same(tmp_path: Path, name: str, spelling: str) -> None:
    act = ACTS[name]
    with other_letter_case(spelling), estate(act.estate, tmp_path) as here:
        act.arrange(here)
        result = here.run(act.host, [act.task]).last
        assert result["failed"], result["msg"]
        assert act.refusal in result["msg"], result["msg"]


@pytest.mark.explore(release=["DAG"])
@pytest.mark.parametrize("written", [SINGLE, PAIR], ids=["standalone", "DAG"])
def test_a_state_file_fits_after_the_spelling_has_changed(tmp_path: Path, written: dict[str, Any]) -> None:
    with estate(written, tmp_path) as here:
        active_on = {database.name: database.server for database in organization(here.bench).databases}
        here.run("ex2", [ENTER]).succeeded()
        disable(here.bench, "ex2", "MSExchangeDelivery")
        with other_letter_case("all names"):
            here.run("ex2", [LEAVE]).succeeded()
        assert unavailable(here.bench) == []
        assert {database.name: database.server for database in organization(here.bench).databases} == active_on


def test_a_requester_in_an_older_state_file_is_understood(tmp_path: Path) -> None:
    with estate(SINGLE, tmp_path) as here:
        here.run("ex2", [ENTER]).succeeded()
        files = here.bench.world.hosts["ex2"].files
        saved = json.loads(files.read(STATE_FILE))
        saved["maintenance"]["components"]["HubTransport"] = {"maintenance": "Inactive"}
        files.write(STATE_FILE, json.dumps(saved).encode())
        here.run("ex2", [LEAVE])
        assert server(here.bench, "ex2").offline is False
        assert server(here.bench, "ex2").state("HubTransport") == "Inactive"
