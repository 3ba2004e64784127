# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single Mailbox servers, run in this process: check mode equals the run, and Windows updates are installed, too."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.estate.loader import complete, load_estate
from ansible_collections.mailops.exchange.tests.support.faults.moments import in_maintenance, run_until
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ESTATES


def estate(name: str = "exchange_se") -> dict[str, Any]:
    return {**load_estate(ESTATES / f"{name}.yml"), "speed": 0}


def judged(lab: Bench) -> list[str]:
    """Return the violations so far, including differences from the initial state."""
    return [each["what"] for each in lab.world.referee.report()["violations"]]


def builds(lab: Bench) -> dict[str, str]:
    return {name: host.exchange_build for name, host in lab.world.hosts.items()}


DONE = {"ex1": "15.2.2562.56", "ex2": "15.2.1748.55"}


def test_each_server_gets_what_is_for_its_version(tmp_path: Path) -> None:
    """test_examples.py checks the run itself, and that a second one has nothing to do."""
    with bench(estate(), tmp_path) as lab:
        check = lab.run(check=True)
        assert check.outcome == "planned", check.record["problems"]
        assert {name: host["build"] for name, host in check.plan["final"]["hosts"].items()} == DONE


WINDOWS = "windows2022-kb5066782"


@pytest.mark.explore(release=["False-update0", "True-update1"])
@pytest.mark.parametrize("update", [[WINDOWS, "exchange-2026-10-su"], ["exchange-2026-10-su", WINDOWS]])
@pytest.mark.parametrize("killed", [False, True])
def test_windows_is_updated_in_the_same_maintenance_with_one_restart(
    tmp_path: Path, update: list[str], killed: bool
) -> None:
    written = yaml.safe_load((ESTATES / "exchange_se_windows.yml").read_text(encoding="utf-8"))
    one = complete({**written, "speed": 0, "update": update, "hosts": {"ex1": written["hosts"]["ex1"]}})
    with bench(one, tmp_path) as lab:
        if killed:
            assert run_until(lab, in_maintenance(lab)).killed
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        server = lab.world.hosts["ex1"]
        assert (server.exchange_build, server.hotfixes, judged(lab)) == (DONE["ex1"], ["KB5066782"], [])
        words = [step["step"] for step in run.record["steps"] if step["changed"]]
        assert killed or (words.count("restart_host"), words.count("begin_maintenance")) == (1, 1)


def test_a_person_who_installs_it_is_told_to_do_so_with_full_rights(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    one = complete({"update": "exchange-2026-10-su", "speed": 0, "hosts": {"ex1": {"product": "se"}}})
    with bench(one, tmp_path, extra={"mailops_exchange_setup_method": "operator"}) as lab:
        run = lab.run()
        assert run.outcome == "done", run.record["problems"]
        assert (builds(lab), judged(lab)) == ({"ex1": DONE["ex1"]}, [])
    assert "Run as administrator" in capsys.readouterr().out
