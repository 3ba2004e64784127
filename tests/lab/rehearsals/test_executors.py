# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible in this process and its imitation both run the playbooks like ansible-playbook."""

import json
import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import WEATHER, rehearse

ESTATE: dict[str, Any] = {
    "update": "exchange2003-sp2",
    "speed": 0,
    "hosts": {
        "fe1": {"role": "front_end", "load_balanced": "web"},
        "fe2": {"role": "front_end", "load_balanced": "web", "setup": {"exit_code": 3010}},
        "n1": {"cluster": "mail", "services": {"SNMP": "running"}},
        "n2": {"cluster": "mail"},
    },
    "clusters": {"mail": {"virtual_servers": {"EVS1": {"owner": "n1", "preferred_owners": ["n1"]}}}},
}
FAILURE = [{"host": "n2", "on": "install", "do": "exit", "code": 1603}]
#: Texts that differ in each run: times, uptimes, remaining waits, temporary names, and the folder of the record.
TIMES = re.compile(r"[0-9a-f]{8,}(\.\d+)?([+-]\d{3})?|\d\d:\d\d(:\d\d)?|(?<=/wait:)\d+|(?<=uptime )\d+|\w+(?=/failed-)")
THUMBPRINT = re.compile(r"\b[0-9A-F]{40}\b")
"""Each lab makes its own certificates."""
WORDS = ("host", "step", "object", "changed", "status", "unpredictable", "before", "after")


def told(record: dict[str, Any]) -> dict[str, Any]:
    """Return the parts of a record that must be equal: all but times and the run's own number."""
    return {
        "outcome": record["outcome"],
        "digest": record["digest"],
        "steps": [{key: _timeless(step.get(key)) for key in WORDS} for step in record["steps"]],
        "gates": [(gate["id"], gate["host"], gate["result"]) for gate in record["gates"]],
        "hosts": record["hosts"],
        "outages": {name: len(found["outages"]) for name, found in record["virtual_servers"].items()},
        "due": record["due"],
        "problems": [(problem["host"], TIMES.sub("#", problem["what"])) for problem in record["problems"]],
    }


def _timeless(value: Any) -> Any:
    return {key: part for key, part in value.items() if key != "boot_time"} if isinstance(value, dict) else value


def changes(calls: list[dict[str, Any]]) -> dict[str, list[str]]:
    """Return the changing calls of each host in order, without random numbers.

    The claims and heartbeats of a run are left out, because they always differ.
    """
    found: dict[str, list[str]] = {}
    for entry in calls:
        if entry["changes"] and "run.json" not in entry["call"]:
            found.setdefault(entry["host"], []).append(TIMES.sub("#", THUMBPRINT.sub("#", entry["call"])))
    return found


@pytest.mark.parametrize("fails", [True, False])
@pytest.mark.usefixtures("all_forks")
def test_both_executors_do_what_ansible_playbook_does(tmp_path: Path, fails: bool) -> None:
    faults = FAILURE if fails else []
    ansible = rehearse(tmp_path, {**ESTATE, "weather": "calm"}, faults=faults)
    for name in ("forkless", "imitated"):
        once = [{"times": 1, **fault} for fault in faults]
        with bench(complete(ESTATE), tmp_path / name, faults=once, imitated=name == "imitated") as lab:
            run = lab.run()
            lab.settle()
            final = lab.world.referee.report()["final"]
        assert told(run.record) == told(ansible.record), name
        assert run.outcome == ansible.record["outcome"]
        assert run.status == (None if name == "imitated" else ansible.status)
        assert (final, changes(run.calls)) == (ansible.referee["final"], changes(ansible.journal)), name
    assert ansible.record["outcome"] == ("stopped" if fails else "done")


OVER_SMB = {"update": "exchange55-sp4", "hosts": {"mbx1": {"os": "nt4", "service_pack": 3, "services": {}}}}
BY_WINRM = {"update": "exchange-2026-10-su", "hosts": {"ex1": {"product": "2019"}}}


@pytest.mark.parametrize("written", [OVER_SMB, BY_WINRM], ids=["smb", "winrm"])
def test_messages_that_are_handed_over_do_what_those_on_the_wire_do(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, written: dict[str, Any]
) -> None:
    """In calm weather, a run without a network has the same record and the same changes as one over sockets."""
    monkeypatch.delenv(WEATHER, raising=False)
    estate = complete({"speed": 0, **written})
    found = []
    for wire in (False, True):
        folder = tmp_path / str(wire)
        with bench(estate, folder, wire=wire) as lab:
            run = lab.run()
            assert run.outcome == "done", run.record["problems"]
            # Texts about due work contain the path of the record.
            record = json.loads(json.dumps(told(run.record)).replace(str(folder), ""))
            found.append((record, changes(run.calls), lab.world.referee.report()["final"]))
    assert found[0] == found[1]
