# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers on which an earlier run has begun: gates and plans agree about them."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.facts.host import facts_for_plan
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import read_host_facts
from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.saved_progress import (
    is_drained_by_run,
    saved_progress,
)


def job(phase: str, *, reported: bool = False) -> dict[str, Any]:
    return {"installations": {"update": {"phase": phase, "reported": reported}}}


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        ({}, False),
        ({"maintenance": {"offline": True}}, True),
        # Each member of a group has this note from the first minute of a run.
        ({"dag_note": {"dag": "DAG1", "databases": {}}}, False),
        (job("prepared"), False),
        (job("running"), True),
        (job("finished"), True),
        (job("interrupted"), True),
        # It failed and was reported, and the server is in service, so the next attempt is a new one.
        (job("finished", reported=True), False),
        ({**job("finished", reported=True), "maintenance": {"offline": True}}, True),
    ],
)
def test_what_counts_as_begun(found: dict[str, Any], expected: bool) -> None:
    whole = read_host_facts(found, "facts")
    assert (saved_progress(whole).unfinished, facts_for_plan(whole, None)["under_way"]) == (expected, expected)


BEGUN = "begun begun_here_or_in_dag"
AGENT = {"note": {"SNMP": {"start_type": "auto", "state": "running"}}}
PARTLY_BACK = {"maintenance": {"partly_returned": True}}
HELD = {"set": "web", "method": "nlb", "state": "out", "held": True}
#: The facts, and the fields of the progress that are true.
PROGRESS = {
    "nothing": ({}, ""),
    "only its DAG": ({"dag_note": {"dag": "DAG1", "databases": {}}}, "begun_here_or_in_dag"),
    "saved owners": ({"note": {"owners": {"EVS1": "N1"}}}, BEGUN),
    "a stopped agent": ({"interfering": AGENT}, f"{BEGUN} stopped_services"),
    "an unanswered call": ({"interfering": {**AGENT, "is_of_unanswered_call": True}}, ""),
    "the Optimizer": ({"exchange55": {"optimizer": "begun"}}, f"{BEGUN} stopped_services"),
    "an armed job": (job("armed"), f"{BEGUN} installing unfinished"),
    "an ended job": (job("finished"), f"{BEGUN} installing installer_started unfinished"),
    "in service since": ({**job("finished"), "maintenance": {"offline": False}, "in_service": True}, "in_maintenance"),
    "draining": ({"maintenance": {"leaving": True}}, f"{BEGUN} in_maintenance refuses_mail out_of_service unfinished"),
    "apart": ({"maintenance": {"apart": True}}, f"{BEGUN} in_maintenance is_outside_cluster out_of_service unfinished"),
    "held out of its pool": ({"rotation": HELD}, "out_of_service"),
    "in its pool again": ({"rotation": {**HELD, "state": "in"}}, ""),
    "Windows wants a restart": ({"unfinished_work": {"installing": "", "restart_pending": True}}, "restart_pending"),
}


@pytest.mark.parametrize(("facts", "fields"), PROGRESS.values(), ids=PROGRESS)
def test_how_far_an_earlier_run_has_come(facts: dict[str, Any], fields: str) -> None:
    progress = saved_progress(read_host_facts(facts, "facts"))
    assert {name for name in (*vars(progress), "unfinished") if getattr(progress, name)} == set(fields.split())


@pytest.mark.parametrize(("phase", "counts"), [("running", True), ("finished", False)])
def test_only_a_running_installer_counts_on_a_server_that_has_users_again(phase: str, counts: bool) -> None:
    assert saved_progress(read_host_facts(job(phase) | PARTLY_BACK, "facts")).installer_started is counts


@pytest.mark.parametrize(
    ("state", "lock", "is_drained"),
    [("out", {"over": True}, True), ("in", {"over": True}, False), ("out", None, False)],
)
def test_with_custom_tasks_the_lock_shows_who_has_drained_a_server(state: str, lock: Any, is_drained: bool) -> None:
    facts: Any = {"rotation": {"method": "hook", "state": state}, "at_work": lock}
    assert is_drained_by_run(facts) is is_drained
