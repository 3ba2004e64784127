# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: tell whether everything is ready for the maintenance window, on the control node."""

import time
from collections.abc import Mapping
from typing import Any

from ..plugin_utils.actions.base.update_action import UpdateAction
from ..plugin_utils.actions.confirmation_file import usable_confirmations
from ..plugin_utils.actions.custom_tasks.unreachable_tasks import WATCH
from ..plugin_utils.actions.run_window import window_of_run
from ..plugin_utils.exchange.catalogue.security_updates import catalogue_date
from ..plugin_utils.exchange.servers.mail_verdict import OBSTACLE_REMEDY, describe_obstacles
from ..plugin_utils.formats import run_clock
from ..plugin_utils.formats.checks import CheckResult
from ..plugin_utils.formats.host import read_hosts
from ..plugin_utils.formats.incoming import read_as
from ..plugin_utils.formats.mail_tests import MailTest
from ..plugin_utils.formats.results import FollowUp
from ..plugin_utils.gates.model import View
from ..plugin_utils.gates.signed_statements import read_overrides, read_statements
from ..plugin_utils.hosts.errors import sentence
from ..plugin_utils.readiness.answer import Findings, assess, describe_readiness
from ..plugin_utils.reports.data_format import Schedule
from ..plugin_utils.reports.record.report_results import ReadinessResult
from ..plugin_utils.timer.schedule import format_moment
from ..plugin_utils.updates.lacking import announce_lacking
from ..plugin_utils.updates.updates import with_required
from ..plugin_utils.wording.follow_up_tasks import as_tasks, task_for


class ActionModule(UpdateAction):
    """Fails unless everything is ready."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Return the answer as ``readiness``, and its reasons as ``problems``."""
        planned = options["planned"]
        has_plan = "schedule" in planned and not planned.get("failed")
        preflight_result = options["judged"]
        findings = Findings(
            view=self._view(options),
            checks=read_as(list[CheckResult], preflight_result["gates"], "gates"),
            # The preflight checks have warned of a file that cannot be used.
            statements=[*read_statements(options["statements"]), *usable_confirmations([])],
            overrides=read_overrides(options["overrides"]),
            has_plan=has_plan,
            schedule=read_as(Schedule, planned["schedule"], "schedule") if has_plan else None,
            opens=self._start_of_window(),
            refusals={read["item"]: read["refusal"] for read in options["excluded"] if read.get("refusal")},
            wrong_mail_address=next((asked["refusal"] for asked in options["mail"].values() if "refusal" in asked), ""),
        )

        readiness, problems = assess(findings)
        result: ReadinessResult = {"readiness": readiness, "msg": describe_readiness(readiness)}
        lacking = announce_lacking(planned["plan"].get("lacking", {})) if has_plan else []
        if tasks := as_tasks([*lacking, *_mail_warnings(options["mail"])]):
            result["due"] = tasks
        if readiness["ready"]:
            if not WATCH.active:
                self._show(f"RESULT  {result['msg']}")
            return dict(result)

        hours = self._setting(self._task_variables, "backup_age")
        earliest_confirmation = window_of_run(self._task_variables).opens - hours * 3600
        if earliest_confirmation > time.time():
            result["backups_count_from"] = format_moment(run_clock.at(earliest_confirmation))
        return {**result, "failed": True, "refused": True, "problems": problems}

    def _view(self, options: dict[str, Any]) -> View:
        """Return the servers and their updates. Since the checks, Windows Update may have been searched."""
        known = self.known_updates(options, options["updates"])
        return View(
            hosts=read_hosts(options["hosts"], "hosts"),
            controllers={},
            directory=None,
            updates=with_required(known, options["updates"]),
            now=time.time(),
            patch_baseline=self.patch_baseline(options, known, catalogue_date()),
        )

    def _start_of_window(self) -> str | None:
        opens = window_of_run(self._task_variables).opens
        return run_clock.at(opens).isoformat(timespec="seconds") if opens > time.time() else None


def _mail_warnings(results: Mapping[str, Mapping[str, Any]]) -> list[FollowUp]:
    """Return a follow-up task for each host whose mail flow cannot be tested. results: host -> that of mail_test."""
    tasks = []
    for host, result in results.items():
        rows = read_as(list[MailTest], result.get("mail", []), "mail")
        if (obstacles := describe_obstacles(host, rows)) and "refusal" not in result:
            tasks.append(task_for(host, f"{sentence(obstacles, capital=True)} {OBSTACLE_REMEDY}"))
        elif result.get("failed"):
            tasks.append(task_for(host, f"The mail test could not be checked: {sentence(result.get('msg', ''))}"))
    return tasks
