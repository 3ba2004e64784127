# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: check that custom tasks are still those of the plan."""

from typing import Any

from ..plugin_utils.actions.base.action import ControlAction
from ..plugin_utils.actions.custom_tasks.inspection import CustomTasks
from ..plugin_utils.actions.custom_tasks.planned_tasks import changed_tasks, copy_of, is_planned
from ..plugin_utils.exchange.installer.medium import changed_since_plan
from ..plugin_utils.formats.incoming import read_as
from ..plugin_utils.rolling.data_format import ContentRow
from ..plugin_utils.run.places import places_of


class ActionModule(ControlAction):
    """Returns the files to include, or fails. ``no_handlers_in`` is their place if they cannot notify a handler."""

    def perform_here(self, options: dict[str, Any]) -> dict[str, Any]:
        """Read the files as the plan did, and compare their hashes."""
        rows = [
            row for row in read_as(list[ContentRow], options["content"], "content") if self._host_name in row["hosts"]
        ]
        files = options["files"]
        tasks = CustomTasks(self._task, self._loader, self._templar, self._task_variables)

        places = [place for place in places_of(options["place"]) if is_planned(rows, place, files)]
        changes = [changed_tasks(rows, place, files, tasks) for place in places]
        if not (changes and all(changes)):
            may_notify = any(tasks.read(file).may_notify for file in files)
            return {
                "files": files,
                "no_handlers_in": "" if may_notify else options["place"],
                "msg": "No custom task of the plan has changed.",
            }

        changed = changes[0][0]
        copies = [copy_of(file) for file in files]
        if not places[0].is_needed_to_restore or changed_tasks(rows, places[0], copies, tasks):
            raise changed_since_plan(changed)
        text = f"{changed} has changed since the plan was made. The run has used its own copy. Find out who changed it."
        return {"files": copies, "msg": text, "warnings": [text], "due": [text]}
