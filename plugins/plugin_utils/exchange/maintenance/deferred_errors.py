# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors while a server returns to service. They are reported at the end, so that they delay nothing else."""

from collections.abc import Callable, Collection, Sequence
from dataclasses import dataclass, field
from typing import Any, Unpack

from ...dag.remedies import start_services_command
from ...formats.action_results import ErrorDetails, PartialReturn
from ...hosts.errors import CommandFailed, ConnectionLost, HostError


@dataclass
class DeferredErrors:
    """Errors that did not stop the return to service."""

    errors: list[HostError] = field(default_factory=list)
    tell_only: Collection[str] = ()
    """Kinds of errors that are only warnings, by the operator's choice."""
    warnings: list[str] = field(default_factory=list)
    stranded: list[str] = field(default_factory=list)
    """The databases that cannot be moved off a member that is down."""

    def attempt(self, action: Callable[[], object], kind: str = "") -> bool:
        """Run ``action``, and defer its error. Return whether it succeeded.

        An error of a ``kind`` in ``tell_only`` is only a warning.
        Raises ConnectionLost: then the task begins again, and finds out what was done.
        """
        try:
            action()
        except ConnectionLost:
            raise
        except HostError as error:
            self.stranded = sorted({*self.stranded, *error.details.get("stranded", ())})
            if kind in self.tell_only:
                self.warnings.append(f"{error.message}; {error.remedy}" if error.remedy else error.message)
            else:
                self.errors.append(error)
            return False
        return True

    def add(self, message: str, remedy: str) -> None:
        """Add an error."""
        self.errors.append(CommandFailed(message, remedy=remedy))

    def add_services(self, server: str, stopped_services: Sequence[str]) -> None:
        """Add an error for services that ran before and do not run now, in place of other errors about them.

        It comes first, because it may have caused the others.
        """
        if not stopped_services:
            return
        verb = "is" if len(stopped_services) == 1 else "are"
        message = f"{', '.join(stopped_services)} ran before, but {verb} not running now"
        other_errors = [error for error in self.errors if error.details.get("service") not in stopped_services]
        self.errors = [CommandFailed(message, remedy=start_services_advice(server, stopped_services)), *other_errors]

    def forget_services(self, started: Collection[str]) -> None:
        """Remove the errors about services that failed to start at first, and have started since."""
        self.errors = [error for error in self.errors if error.details.get("service") not in started]

    def raise_if_any(self, summary: str, **state: Unpack[PartialReturn]) -> None:
        """Raise CommandFailed with all errors in one sentence that begins with ``summary``, if there are any.

        The details of the error say that the server is in service nevertheless. ``state`` says how far.
        """
        if self.errors:
            remedies = dict.fromkeys(error.remedy.rstrip(".") for error in self.errors if error.remedy)
            messages = "; ".join(dict.fromkeys(error.message for error in self.errors))
            details: dict[str, Any] = {**ErrorDetails(serving=True), **state}
            if len(self.errors) == 1 and (stranded := self.errors[0].typed_details.get("only_stranded")):
                details["only_stranded"] = stranded
            raise CommandFailed(f"{summary}: {messages}", remedy="; ".join(remedies), **details)


def start_services_advice(server: str, stopped_services: Sequence[str]) -> str:
    """Return what to do about services that did not start by themselves."""
    names = " and ".join(stopped_services)
    command = start_services_command(server, stopped_services)
    return f"start {names} ({command}); if that fails, check the System and Application logs on {server}"
