# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: end a successful run with its verdict, follow-up tasks and next command, unless a callback does that."""

from dataclasses import replace
from typing import Any

from ..plugin_utils.actions.awx import awx_variable
from ..plugin_utils.actions.base.action import WIDTH, ControlAction
from ..plugin_utils.actions.custom_tasks.unreachable_tasks import WATCH
from ..plugin_utils.actions.lost_output import begin_last_lines
from ..plugin_utils.actions.recording.last_lines import next_command
from ..plugin_utils.actions.recording.playbook_record import add_action_result, add_settings_result, now
from ..plugin_utils.actions.recording.task_results import is_recorded_action
from ..plugin_utils.actions.saved_results import load_results
from ..plugin_utils.reports.last_lines.summary import summary_without_record
from ..plugin_utils.reports.next_step import Cause, Situation, next_step
from ..plugin_utils.reports.next_step_text import describe, describe_for_awx
from ..plugin_utils.reports.record.record import Record
from ..plugin_utils.reports.record.result_readers import FinishedTask
from ..plugin_utils.rolling.data_format import read_plan
from ..plugin_utils.wording.advice import APPLY, REINSTALL
from ..plugin_utils.wording.wrapping import wrap_text

_CHECKED_SETTINGS = "exchange_roll_settings"
"""The result that ``settings.yml`` registers."""


class ActionModule(ControlAction):
    """Builds the change record in memory, so that a run says the same with and without the callback."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Show the last lines."""
        if WATCH.active:
            return {"msg": "The change record has the result."}
        plan = read_plan(options["plan"], "plan")
        record = Record(now(), check_mode=bool(self._task.check_mode))
        record.invocation.playbook = REINSTALL if options["reinstall"] else APPLY
        record.started_by(job=awx_variable(self._task_variables, "job_id"))
        record.plan_made(plan)
        add_settings_result(record, self._task_variables.get(_CHECKED_SETTINGS) or {})
        self._add_results(record)
        record.run_finished(now())

        content = record.to_dict()
        lines = summary_without_record(content, plan)
        # The role has decided that. The record lacks the results of tasks with no_log.
        situation = replace(record.situation(content), cause=Cause.SUCCESS)
        begin_last_lines()
        self._show("\n".join([*(wrap_text(line, WIDTH) for line in lines), "", _describe_next_step(situation)]))
        return {"msg": lines[0]}

    def _add_results(self, record: Record) -> None:
        """Add the saved results. The servers are updated, so a damaged file must not fail the run."""
        try:
            results = load_results(self._task_variables)
        except (OSError, ValueError) as error:
            self._caller.warnings.append(f"This summary lacks the follow-up tasks; see the earlier warnings: {error}")
            return
        for task, result in results:
            if is_recorded_action(task["action"]):
                add_action_result(record, FinishedTask(**task, arguments={}), result)


def _describe_next_step(situation: Situation) -> str:
    """Return the command to copy. In AWX, and after a user's own playbook, it is a sentence."""
    step = next_step(situation)
    if step is None:
        return ""
    if not situation.in_awx and (command := next_command(step)):
        return f"{wrap_text(step.heading, WIDTH, hang=0)}:\n  {command}"

    if step.is_routine:
        step = replace(step, lead=f"{step.lead},")
    text = describe_for_awx(step, situation, has_begun=False) if situation.in_awx else describe(step)
    return wrap_text(text, WIDTH, hang=0)
