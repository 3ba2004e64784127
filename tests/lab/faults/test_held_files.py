# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A file that a virus scanner holds for some seconds stops no run, over WinRM or SMB."""

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench


def run_with_scanner(folder, name, **fault):
    """Return the run, its minutes, and how many files the scanner has held."""
    estate = complete({"speed": 0, **ESTATES[name]})
    faults = [{"host": host, "on": "file", "do": "hold", **fault} for host in estate["hosts"]] if fault else []
    folder.mkdir()
    with bench(estate, folder, faults=faults, extra=extra(name)) as lab:
        began = lab.world.clock.time
        run = lab.run()
        if run.outcome == "done":
            report = lab.world.referee.report()
            assert report["violations"] == []
            assert set(report["installations"].values()) == {2 if name == "cumulative update" else 1}
        return run, (lab.world.clock.time - began) / 60, sum(each.struck for each in lab.world.faults.faults)


@pytest.mark.explore(ci=["today's server"], release=["2003 cluster", "2000 server", "availability group"])
@pytest.mark.parametrize(
    "name", ["today's server", "availability group", "cumulative update", "2003 cluster", "2000 server", "5.5 cluster"]
)
def test_a_run_is_done_although_each_of_its_files_is_held(tmp_path, name):
    run, _minutes, held = run_with_scanner(tmp_path / "run", name, seconds=3, times=9999)
    assert run.outcome == "done", run.record["problems"]
    assert held > 10


@pytest.mark.parametrize("file", ["go.txt", "exit.tmp"])
def test_a_held_file_of_the_installer_costs_only_its_seconds(tmp_path, file):
    _calm, calm_minutes, _none = run_with_scanner(tmp_path / "calm", "today's server")
    run, minutes, held = run_with_scanner(tmp_path / "held", "today's server", on=f"file {file}", seconds=3, times=99)
    assert run.outcome == "done", run.record["problems"]
    assert held
    assert minutes < calm_minutes + 1


def test_a_file_that_stays_held_stops_the_run_with_advice(tmp_path):
    run, _minutes, _held = run_with_scanner(tmp_path / "run", "today's server", seconds=600, times=9999)
    assert run.outcome != "done"
    assert "no virus scanner" in str(run.record["problems"])
