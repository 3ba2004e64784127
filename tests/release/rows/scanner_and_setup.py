# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ordinary cases beside two rules: the scanner starts before the mail, and a failed service pack is unfinished."""

from typing import Any

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES, extra
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

FOLDER = r"C:\WINDOWS\mailops\exchange2003-sp2"
APPLY_AND_VERIFY = {**APPLY, "verify": USUAL["verify"]}


def changed(topology: str, host: str, **keys: Any) -> dict[str, Any]:
    hosts = ESTATES[topology]["hosts"]
    return {**ESTATES[topology], "hosts": {**hosts, host: hosts[host] | keys}}


def leave_files_in_use(lab: Bench) -> None:
    assert lab.run().outcome == "done"
    lab.world.hosts["s1"].files.write(rf"{FOLDER}\in-use.txt", b"store.exe\r\n")


def click_retry_and_follow_the_message(lab: Bench) -> None:
    run = lab.run()
    assert run.outcome == "stopped"
    state_file = f"{FOLDER}-failed.txt"
    if any(state_file in problem["remedy"] for problem in run.record["problems"]):
        lab.world.hosts["s1"].files.delete(state_file)


def kill_during_a_good_setup(lab: Bench) -> None:
    world = lab.world
    kills = []

    def kill_once(kind: str, unused_facts: Any) -> None:
        if kind == "installer_started" and not kills:
            kills.append(world.clock.after(30, lambda: world.kill_controller("run")))

    world.observers.append(kill_once)
    assert lab.run().killed
    lab.settle()


ROWS = {
    "a_good_setup_has_ended_after_a_kill": Row(ESTATES["2003 server"], kill_during_a_good_setup, APPLY_AND_VERIFY),
    "a_scanner_needs_the_store": Row(
        changed("2003 cluster", "n2", services={"SMSMSE": {"needs_store": True}}),
        commands=APPLY,
        settings=extra("2003 cluster"),
    ),
    "the_connector_follows": Row(
        changed("2003 server", "s1", services={"TrendServer": "running"}) | {"directory_connector": {"host": "s1"}},
        commands=APPLY,
    ),
    "a_file_was_in_use_and_a_hotfix_has_followed": Row(
        {**ESTATES["2003 server"], "update": ["exchange2003-sp2", "exchange2003-kb912442"]},
        leave_files_in_use,
        APPLY_AND_VERIFY,
    ),
    "the_operator_clicks_retry": Row(
        ESTATES["2003 server"],
        click_retry_and_follow_the_message,
        APPLY_AND_VERIFY,
        faults=[{"host": "s1", "on": "install", "do": "component_fails", "times": 1}],
    ),
}
