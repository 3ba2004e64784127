# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pool's responses about its runspaces ([MS-PSRP] 2.2.2.6 to 2.2.2.11), which psrpcore only records."""

from typing import Any

from psrpcore.types import ApplicationPrivateData, PSInvocationState, RunspaceAvailability, RunspacePoolState

from .message_numbers import NumberedPool


class AnsweringPool(NumberedPool):
    """One client's runspaces; each runs one pipeline at a time."""

    def _process_InitRunspacePool(self, event: Any) -> None:
        # The description of the client's console is ignored, because no output goes there, and its colours may be
        # missing [V: seen in 7.6].
        self._min_runspaces = _property(event, "minrunspaces")
        self._max_runspaces = _property(event, "maxrunspaces")
        self.prepare_message(ApplicationPrivateData(ApplicationPrivateData=self.application_private_data))
        self._change_state(RunspacePoolState.Opened)

    def _process_SetMinRunspaces(self, event: Any) -> None:
        wanted = _property(event, "minrunspaces")
        allowed = 1 <= wanted <= self._max_runspaces
        self._min_runspaces = wanted if allowed else self._min_runspaces
        self._answer(event, allowed)

    def _process_SetMaxRunspaces(self, event: Any) -> None:
        wanted = _property(event, "maxrunspaces")
        allowed = wanted >= self._min_runspaces
        self._max_runspaces = wanted if allowed else self._max_runspaces
        self._answer(event, allowed)

    def _process_GetAvailableRunspaces(self, event: Any) -> None:
        busy = sum(each.state == PSInvocationState.Running for each in self.pipeline_table.values())
        self._answer(event, self._max_runspaces - busy)

    def _process_ResetRunspaceState(self, event: Any) -> None:
        self._answer(event, True)

    def _answer(self, event: Any, answer: bool | int) -> None:
        self.prepare_message(RunspaceAvailability(SetMinMaxRunspacesResponse=answer, ci=_property(event, "ci")))


def _property(event: Any, name: str) -> int:
    """Return a property of a message. Clients differ in the case of its name, which PowerShell ignores."""
    found = event._ps_object.PSObject.extended_properties
    return int(next(each.get_value(event._ps_object) for each in found if each.name.lower() == name))
