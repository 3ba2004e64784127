# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run for tables of cases: the DAG members ex1 and ex2 are updated one after the other, and idle needs nothing."""

from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.data_format import read_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.run.progress import FACTS, RUN, STATE, Hosts

HOSTS = ("ex1", "ex2", "idle")
STOP_AFTER = "04:00"
READY = {"status": "planned", "prepared": True}
DONE = {"status": "updated", "prepared": True, "failback": "done"}
FAILED = {"status": "failed", "prepared": True, "problems": ["It failed."]}


def step(name: str, host: str = "ex1", **keys: Any) -> dict[str, Any]:
    usual = {"index": 0, "cluster": "dag1", "object": "", "phase": "", "reason": "", "before": {}, "after": {}}
    return {**usual, "step": name, "host": host, **keys}


def turn(host: str, wave: int, **keys: Any) -> dict[str, Any]:
    steps = [
        step("install_update", host, object="su"),
        step("verify_host", host, after={"build": "verified"}),
        step("end_maintenance", host, after={"offline": False}),
    ]
    usual = {"role": "", "reason": "", "install": True, "canary": False, "mates": [host], "steps": steps}
    return {**usual, "host": host, "wave": wave, **keys}


RESUME = {host: step("remove_databases_note", host, before={"moves_home_every": 3600}) for host in ("ex1", "ex2")}
PLAN = {
    "changes": True,
    "waves": [["ex1"], ["ex2"]],
    "turns": {"ex1": turn("ex1", 0), "ex2": turn("ex2", 1)},
    "prepare": {"ex1": [step("stage_package")], "ex2": [step("stage_package", "ex2")]},
    "steps": [step("stage_package"), step("stage_package", "ex2")],
    "members": {"ex1": "dag1", "ex2": "dag1"},
    "finish": {"dag1": {"host": "ex2", "by": "ex2", "steps": [step("move_database_home"), *RESUME.values()]}},
    "predicted": {"hosts": {host: {"service_pack": 0, "hotfixes": [], "build": "predicted"} for host in HOSTS}},
}
NO_CHANGES = {"changes": False, "waves": [], "turns": {}, "prepare": {}, "members": {}, "finish": {}}
"""The keys of a plan that only checks."""
POOL = {
    "waves": [["ex1", "ex2"]],
    "front_waves": 1,
    "turns": {host: turn(host, 0, mates=["ex1", "ex2"]) for host in ("ex1", "ex2")},
}
"""The keys of a plan in which both servers are front-ends of one pool."""


def seen_by(
    name: str = "ex1",
    *,
    others: Mapping[str, Any] = READY,
    plan: Mapping[str, Any] | None = None,
    run: Mapping[str, Any] | None = None,
    facts: Mapping[str, Any] | None = None,
    results: Mapping[str, Any] | None = None,
    play: Sequence[str] = HOSTS,
    there: Sequence[str] = HOSTS,
    **states: Mapping[str, Any],
) -> Hosts:
    """Return the run as a host sees it.

    ``states``: by host, and ``others`` for the rest. ``plan``, ``run``: the keys that differ from the usual ones.
    ``facts``, ``results``: host -> its facts, and host -> its registered results.
    """
    assert set(states) <= set(HOSTS)
    servers = ["ex1", "ex2"]
    shared = {"stop_after": STOP_AFTER, "in_apply": True, "to_lock": servers, "locked": servers, "started": True}
    variables = {
        host: {
            RUN: {**shared, **(run or {})},
            STATE: states.get(host, others),
            FACTS: (facts or {}).get(host),
            **(results or {}).get(host, {}),
        }
        for host in HOSTS
    }
    return Hosts(read_plan({**PLAN, **(plan or {})}, "plan"), name, variables, play, there)
