# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible itself updates each topology of each generation of Exchange, over the wire, and check mode foresees it."""

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, QUICK
from ansible_collections.mailops.exchange.tests.support.estates.without_defaults import unaided
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import Run, rehearse


def estate_of(name: str) -> dict[str, Any]:
    """Return the estate of a topology. Up to Exchange 2003, its operator runs Setup."""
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
    return estate


def assert_updated_as_planned(run: Run, estate: dict[str, Any]) -> None:
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done", run.output[-3000:]
    assert run.referee["violations"] == run.referee["not_back"] == []
    assert set(run.referee["installations"]) == {host for wave in run.record["plan"]["waves"] for host in wave} != set()
    assert any(step["step"] == "upgrade_connector" for step in run.record["steps"]) == ("directory_connector" in estate)


# In `make ci`, test_new_security_update.py updates a DAG, test_silent_server.py a standalone server, and
# test_step_order.py front-ends. The roles of Exchange 2000 mostly import those of 2003.
@pytest.mark.ci
@pytest.mark.parametrize("name", ["5.5 server", "5.5 cluster", "cumulative update", "edge"])
def test_the_topology_is_updated_as_planned(tmp_path: Path, name: str) -> None:
    estate = estate_of(name)
    assert_updated_as_planned(rehearse(tmp_path, estate), estate)


@pytest.mark.release(ci=["2003 cluster"])
@pytest.mark.parametrize("name", ESTATES)
def test_check_mode_shows_the_update_that_follows(
    tmp_path: Path, name: str, request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch
) -> None:
    estate = estate_of(name)
    with monkeypatch.context() as patched:
        # The collection's callback has no recap.
        patched.setenv("ANSIBLE_STDOUT_CALLBACK", "default")
        checked = rehearse(tmp_path, estate, check=True, arguments=["--diff"])
    assert checked.status == 0, checked.output[-3000:]
    assert checked.record["outcome"] == "planned", checked.output[-3000:]
    assert checked.changing == [], checked.output[-3000:]

    if name in ("2003 cluster", "availability group"):
        request.getfixturevalue("all_forks")
    run = rehearse(tmp_path, estate)
    assert_updated_as_planned(run, estate)

    assert checked.steps == run.steps
    assert len(checked.journal) < len(run.journal)
    counted_as_changed = re.findall(r"(?m)^(\S+) +: ok=\d+ +changed=[1-9]", checked.output)
    assert set(counted_as_changed) >= set(run.referee["installations"])
    for host in run.referee["installations"]:
        assert re.search(rf'(?m)^\+ +"build": .*\n(?:[-+ @].*\n)*\s*changed: \[{host}\]', checked.output)
    unwrapped = " ".join(checked.output.split())
    assert [step["words"] for step in run.record["steps"] if step["words"] not in unwrapped] == []
