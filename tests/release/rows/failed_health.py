# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reruns after an update has broken Outlook on the web on one server."""

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

BREAKS = {"protocols": {"owa": 500}}
SERVER = {"product": "se"}
OLDER = {"product": "2019", "build": "15.2.1748.10"}
TWO_DAGS = {
    "update": "exchangese-rtm",
    "directory": {"prepared_for": "exchangese-rtm"},
    "hosts": {"a1": {**OLDER, **BREAKS}, "a2": OLDER, "b1": OLDER, "b2": OLDER},
    "dags": {
        "A": {"members": ["a1", "a2"], "databases": {"DBA": {"copies": ["a2", "a1"]}}},
        "B": {"members": ["b1", "b2"], "databases": {"DBB": {"copies": ["b2", "b1"]}}},
    },
}


def stop_after_the_first_server(lab: Bench) -> None:
    assert lab.run().outcome == "stopped"


def break_a1_and_let_setup_break_off_on_b1(lab: Bench) -> None:
    assert lab.run(limit=["a1"]).outcome == "stopped"
    assert lab.run(limit=["b1"], extra={"mailops_exchange_web_failure": "continue"}).outcome == "stopped"
    assert lab.world.hosts["b1"].exchange_upgrade


ROWS = {
    "nothing_is_repaired": Row(
        {"update": "exchange-2026-10-su", "hosts": {"ex1": {**SERVER, **BREAKS}, "ex2": SERVER}},
        stop_after_the_first_server,
        {"ready": USUAL["ready"], **APPLY},
    ),
    "setup_has_broken_off_in_another_dag": Row(
        TWO_DAGS,
        break_a1_and_let_setup_break_off_on_b1,
        {"apply": Command("apply", limit=["a1", "b1", "b2"])},
        faults=[{"host": "b1", "on": "install", "do": "exit", "at": "mailbox"}],
    ),
}
