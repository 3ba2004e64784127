# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Base class of the actions that treat a front-end of Exchange 2000 or 2003 differently from a back-end."""

from ...run.progress import FACTS
from .action import HostAction


class FrontEndAction(HostAction):
    """An action that asks for the role of its host, which the host itself does not show."""

    def is_front_end(self) -> bool:
        """Return whether the host is a front-end: by its setting, else by the run's directory, else by its pool."""
        variables = self._task_variables
        if self._task.delegate_to:
            hosts = variables.get("hostvars", {})
            variables = hosts[self._task.delegate_to] if self._task.delegate_to in hosts else {}
        for known in (self._setting(variables, "front_end"), (variables.get(FACTS) or {}).get("front_end")):
            if isinstance(known, bool):
                return known
        return bool(self._setting(variables, "load_balanced"))
