# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Computers with only the management tools are updated in whole runs, with servers and without any.

``test_examples.py`` covers check mode with the estate management_tools.
"""

from pathlib import Path

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import bench
from ansible_collections.mailops.exchange.tests.support.playbooks.quick_rehearsal import rehearse
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES

BROKEN = [{"host": "adm1", "on": "install", "do": "services_disabled"}]
TWO = {"adm1": {"product": "2019", "role": "tools"}, "ex1": {"product": "2019"}}


def test_they_are_updated_beside_a_server(tmp_path: Path) -> None:
    run = rehearse(tmp_path, ESTATES / "management_tools.yml")
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    builds = {name: each["build"] for name, each in run.referee["final"].items()}
    assert builds == {"adm1": "15.2.2562.56", "ex1": "15.2.2562.56", "mon1": "15.2.1748.55"}
    assert list(run.record["servers"]) == ["ex1"]
    assert [text for text in run.record["due"] if "adm1" in text or "mon1" in text] == []


def test_one_that_fails_keeps_no_server_from_its_update(tmp_path: Path) -> None:
    """The next run completes the update, and the one after that has nothing to do."""
    written = {"update": "exchange-2026-10-su", "speed": 0, "hosts": TWO}
    with bench(complete(written), tmp_path, faults=BROKEN) as lab:
        lab.may_break(9, because="a failure on a computer with only the management tools stops no server")
        stopped = lab.run()
        after = {name: each["after"]["build"] for name, each in stopped.record["hosts"].items()}
        assert stopped.record["outcome"] == "stopped"
        assert after == {"adm1": "15.2.1748.10", "ex1": "15.2.1748.55"}
        assert {problem["host"] for problem in stopped.record["problems"]} == {"adm1"}
        assert stopped.record["standing"]["away"] == []
        assert lab.run().outcome == "done"
        again = lab.run()
        assert again.outcome == "done"
        assert again.record["steps"] == []


def test_where_no_server_is_left_active_directory_is_prepared_for_the_tools(tmp_path: Path) -> None:
    estate = {
        "update": "exchange2019-cu15",
        "speed": 0,
        "directory": {"prepared_for": "exchange2019-cu14", "schema_master": "dc1"},
        "hosts": {"adm1": {"product": "2019", "role": "tools", "build": "15.2.1544.4", "os": "windows11"}},
    }
    run = rehearse(tmp_path, estate)
    assert run.status == 0, run.output[-3000:]
    assert run.record["outcome"] == "done"
    assert run.referee["violations"] == []
    assert run.record["steps"][0]["step"] == "prepare_directory"
    assert run.referee["final"]["adm1"]["build"] == "15.2.1748.10"
