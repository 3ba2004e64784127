"""The jobs of an AWX workflow use the maintenance window that its first job has resolved."""

from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.awx import window_of_workflow

START = "mailops_exchange_start_after"
STOP = "mailops_exchange_stop_after"
RESOLVED = {START: "2026-12-26 22:00 Europe/Berlin", STOP: "2026-12-27 04:00 Europe/Berlin"}
HANDED = {
    "window": {"start_after": RESOLVED[START], "stop_after": RESOLVED[STOP]},
    "written": {"start_after": "Saturday 22:00 Europe/Berlin", "stop_after": "+6h"},
}


@pytest.mark.parametrize(
    ("extra", "window"),
    [
        ({}, RESOLVED),
        ({START: "", STOP: ""}, RESOLVED),
        ({START: "Saturday 22:00 Europe/Berlin", STOP: "+6h"}, RESOLVED),
        ({START: "Sunday 22:00 Europe/Berlin"}, {}),
        ({"workflow_run": {**HANDED, "window": {"start_after": "", "stop_after": ""}}}, {}),
        ({"workflow_run": "of the site"}, {}),
        ({"awx_job_id": None}, {}),
    ],
    ids=["inventory", "blank answers", "answers", "a node's own", "no window", "another variable", "not in AWX"],
)
def test_the_resolved_window_replaces_the_written_one(extra: dict[str, Any], window: dict[str, str]) -> None:
    assert window_of_workflow({"awx_job_id": 7, "workflow_run": HANDED, **extra}) == window
