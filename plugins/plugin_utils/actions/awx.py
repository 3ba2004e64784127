# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Extra variables with which AWX and Automation Controller describe a job [V, awx/main/models: awx_meta_vars]."""

from collections.abc import Mapping
from typing import Any

from ..settings.spec import PREFIX
from ..settings.values import is_blank

RELAUNCH = "relaunch"
_PREFIXES = ("awx", "tower")
_FIELDS = {
    f"{PREFIX}update": f"{PREFIX}update",
    f"{PREFIX}start_after": f"{PREFIX}start_after",
    f"{PREFIX}stop_after": f"{PREFIX}stop_after",
    f"{PREFIX}setup_user": f"{PREFIX}setup_user",
    f"{PREFIX}setup_password": f"{PREFIX}setup_user",
    f"{PREFIX}share_user": f"{PREFIX}share_user",
    f"{PREFIX}share_password": f"{PREFIX}share_user",
}
"""Variables that surveys and credentials of the playbook ``awx`` pass on, even if not filled in -> the variable that
has to be blank, too, to ignore them."""


def awx_variable(extra: Mapping[str, Any], name: str) -> str:
    """Return a variable of AWX, such as ``job_id``, or an empty text if AWX has not started this run."""
    return next((str(extra[f"{prefix}_{name}"]) for prefix in _PREFIXES if extra.get(f"{prefix}_{name}")), "")


def blank_extra_vars(extra: Mapping[str, Any]) -> list[str]:
    """Return the extra variables that nobody has filled in, but which hide the values of the inventory.

    A blank password next to a user is not returned, because the password in the inventory belongs to another account.
    """
    if not awx_variable(extra, "job_id"):
        # On a command line a blank value is intended.
        return []
    blanks = {name for name, value in extra.items() if is_blank(value)}
    return [name for name, companion in _FIELDS.items() if {name, companion} <= blanks]


def workflow_of(extra: Mapping[str, Any]) -> str:
    """Return the number of the workflow job to which a job belongs, also after a relaunch. Empty if there is none."""
    return awx_variable(extra, "workflow_job_id") or str(_workflow_artifact(extra).get("id") or "")


def schedule_of(extra: Mapping[str, Any]) -> str:
    """Return the name of the schedule that has launched a job or its workflow. Empty if there is none."""
    job_schedule = awx_variable(extra, "schedule_name") or awx_variable(extra, "parent_job_schedule_name")
    return job_schedule or str(_workflow_artifact(extra).get("schedule") or "")


def window_of_workflow(extra: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings with the window that the workflow's first job has resolved. Empty if this job has its own.

    An artifact cannot be the setting itself: the answers to the workflow's survey override it, even blank ones [V,
    awx/main/models/workflow.py: get_job_kwargs].
    """
    artifact = _workflow_artifact(extra)
    window = artifact.get("window") or {}
    written = artifact.get("written") or {}
    given = {name: extra.get(f"{PREFIX}{name}") for name in window}
    if any(not is_blank(value) and value != written.get(name) for name, value in given.items()):
        return {}
    return {f"{PREFIX}{name}": value for name, value in window.items() if value}


def lacks_plan(extra: Mapping[str, Any]) -> bool:
    """Return whether a job belongs to a workflow whose plan job has failed, and so has passed on no plan."""
    return bool(_workflow_artifact(extra)) and not extra.get("approved_plan_packed")


def _workflow_artifact(extra: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return the artifact of the playbook ``preflight``, which begins a workflow."""
    artifact = extra.get("workflow_run") if awx_variable(extra, "job_id") else None
    return artifact if isinstance(artifact, Mapping) else {}


def slicing_problem(extra: Mapping[str, Any]) -> str:
    """Return what is wrong with a job that is a slice, or an empty text for a whole job.

    AWX runs the slices as a workflow with the name of the job template. Nothing else tells a slice that it is one.
    """
    name = awx_variable(extra, "workflow_job_name")
    if not name or name != awx_variable(extra, "job_template_name"):
        return ""
    return (
        "AWX has split this job into slices, and each of them would see only some of the servers: set Job Slicing "
        f"of the template {name} to 1. (If a workflow of that name started it, rename the workflow.)"
    )
