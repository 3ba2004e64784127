# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: ask at the terminal whether the update may start, on the control node."""

import os
from typing import Any

from ansible import context
from ansible.utils.vars import load_extra_vars

from ..plugin_utils.actions.awx import awx_variable
from ..plugin_utils.actions.base.action import ControlAction
from ..plugin_utils.actions.playbook_starts import is_our_playbook
from ..plugin_utils.actions.run_window import window_of_run
from ..plugin_utils.actions.terminal import Terminal, foreground_terminal
from ..plugin_utils.actions.user import scheduler
from ..plugin_utils.formats.checks import CheckResult
from ..plugin_utils.formats.host import read_hosts
from ..plugin_utils.formats.incoming import read_as
from ..plugin_utils.readiness.answer import stops_update
from ..plugin_utils.reports.data_format import Schedule
from ..plugin_utils.rolling.data_format import read_plan
from ..plugin_utils.run import start_question
from ..plugin_utils.timer import run_folder


class ActionModule(ControlAction):
    """Fails if it asks, and the answer is not yes."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Ask, if a person has started a new update."""
        is_decided = options["settled"] or options["approved_digest"]
        terminal = foreground_terminal()
        if terminal and not is_decided and self._is_started_by_person() and (refusal := self._ask(terminal, options)):
            return {"failed": True, "refused": True, "msg": refusal}
        return {"settled": True, "msg": "The update may start."}

    def _is_started_by_person(self) -> bool:
        """Return whether a person has started playbooks of this collection."""
        extra_vars = load_extra_vars(self._loader)
        # A job of AWX has a pseudo-terminal, too.
        if awx_variable(extra_vars, "job_id") or scheduler(extra_vars) or os.environ.get(run_folder.VARIABLE):
            return False
        return all(is_our_playbook(str(name)) for name in context.CLIARGS["args"])

    def _ask(self, terminal: Terminal, options: dict[str, Any]) -> str:
        """Ask, or say why not. Return why the run does not start, or an empty text."""
        hosts = read_hosts(options["hosts"], "hosts")
        is_unfinished = options["returned"] or start_question.has_unfinished_server(hosts)
        planned = options["planned"]
        start = window_of_run(self._task_variables).texts()[0] if options["outlook"] else "now"
        question = None
        if planned:
            plan = read_plan(planned["plan"], "plan")
            is_unfinished = is_unfinished or plan["resumes"]
            question = start_question.about_plan(plan, read_as(Schedule, planned["schedule"], "schedule"), start)
        if outlook := options["outlook"]:
            question = question or start_question.without_plan(outlook["title"], list(hosts), start, options["refusal"])
            checks = read_as(list[CheckResult], outlook["gates"], "gates")
            question = start_question.before_wait(question, list(filter(stops_update, checks)))
        if question is None:
            return ""
        if not is_unfinished and (terminal.shows_output or options["always"]):
            return start_question.ask(question, terminal.read_answer)
        reason = start_question.UNFINISHED if is_unfinished else start_question.REDIRECTED
        terminal.write(f"{question.describe_skipping(reason)}\n")
        return ""
