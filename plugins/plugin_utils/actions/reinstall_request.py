# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that a person has asked for the playbook reinstall, and for certain servers."""

import os
from collections.abc import Iterator, Mapping
from typing import Any

from ..settings import scopes
from ..settings.run_checks import Problem, VariablesByHost, run_problem
from ..timer import run_folder
from ..updates.reinstall import VARIABLE
from .awx import awx_variable
from .settings.survey_answers import SERVERS, limit_of_survey
from .user import scheduler


def is_requested(variables: Mapping[str, Any]) -> bool:
    """Return whether a task belongs to the playbook reinstall. ``find_problems`` refuses any other source of that."""
    return bool(variables.get(VARIABLE))


def find_problems(
    variables: Mapping[str, Any],
    written: Mapping[str, Mapping[str, Any]],
    servers: VariablesByHost,
    extra: Mapping[str, Any],
) -> Iterator[Problem]:
    """Yield why a run must not install an update again.

    ``variables``: of the task. ``written``: host -> its variables from the inventory. ``extra``: the extra variables.
    """
    if VARIABLE in extra or any(VARIABLE in host_variables for host_variables in written.values()):
        yield run_problem(
            f"{VARIABLE} is set, but is no setting",
            "Remove it. Only the playbook mailops.exchange.reinstall installs an update again.",
        )
        return
    if not is_requested(variables):
        return

    if not (variables.get("ansible_limit") or limit_of_survey(extra)):
        example = next(iter(servers), "ex1")
        remedy = "Specify the servers that get their security update again, such as"
        if awx_variable(extra, "job_id"):
            yield run_problem(f"The survey names no server ({SERVERS})", f"{remedy} {example}.")
        else:
            yield run_problem("The playbook reinstall has no --limit", f"{remedy} --limit {example}.")

    if scheduler(extra) or os.environ.get(run_folder.VARIABLE):
        yield run_problem(
            "A timer or a schedule has started the playbook reinstall, which takes servers out of service each time",
            "Start it yourself, and remove it from the schedule.",
        )

    if any(
        scopes.value_of("setup_method", scopes.by_setting(host_variables)) == "operator"
        for host_variables in servers.values()
    ):
        yield run_problem(
            "mailops_exchange_setup_method is operator, but no build shows when a person has installed an update again",
            "Set it to auto, or run the package yourself between maintenance=entered and maintenance=left.",
        )
