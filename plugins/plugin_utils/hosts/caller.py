# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The author of a task decides how it treats a state that another module has to establish first.

In check mode the earlier tasks of a playbook have changed nothing. The collection's own tasks then take their results
from the plan, and refuse whatever they find wrong. A user's task has no plan, so it assumes such a state and says so.
"""

from dataclasses import dataclass, field
from typing import NamedTuple, NoReturn

from .errors import HostError, ReadOnlyViolation
from .task_memory import OwnJobs, Silence


class Expected(NamedTuple):
    """A state that a module of the collection can establish, as a clause, and the short name of that module."""

    state: str
    module: str

    @property
    def full_name(self) -> str:
        """The name of the module in a playbook."""
        return f"mailops.exchange.{self.module}"


class NothingToRead(ReadOnlyViolation):
    """Check mode cannot go on, because what it would read next exists only after an earlier task."""


@dataclass
class Caller:
    """The task that calls a module."""

    is_custom: bool = False
    """True for a user's task. No plan orders the tasks around it, and no rescue of the collection follows it."""
    check_mode: bool = False
    expected: list[Expected] = field(default_factory=list)
    """The states that the task has assumed so far."""
    is_ours: bool = False
    """True for a task of the collection's playbooks and roles. An ad-hoc command is neither this nor ``is_custom``."""
    warnings: list[str] = field(default_factory=list)
    """Warnings for the result, however the task ends."""
    silence: Silence = field(default_factory=Silence)
    jobs: OwnJobs = field(default_factory=OwnJobs)

    @property
    def may_assume(self) -> bool:
        """True if the task assumes that the earlier ones have done their work."""
        return self.is_custom and self.check_mode

    def promise(self, *, role: str, task: str, ad_hoc: str) -> str:
        """Return the text that is true of what follows the module: in our roles, a user's task, or on its own."""
        if self.is_ours:
            return role
        return task if self.is_custom else ad_hoc

    def assumes(self, *expected: Expected | None) -> bool:
        """Assume these states, and return whether that is allowed. None stands for one that no module establishes."""
        if not (self.may_assume and expected and all(expected)):
            return False
        self.expected = list(dict.fromkeys([*self.expected, *filter(None, expected)]))
        return True

    def refuse(self, error: HostError, *expected: Expected | None) -> None:
        """Raise the error, unless the missing states can be assumed. A user's task learns which modules it lacks."""
        if self.assumes(*expected):
            return
        modules = dict.fromkeys(state.full_name for state in expected if state and state.full_name not in error.remedy)
        if self.is_custom and modules:
            error.remedy = f"{error.remedy.rstrip('.')}. Use {' and '.join(modules)} in an earlier task.".lstrip(". ")
        raise error

    def stop(self, error: HostError, *expected: Expected | None) -> NoReturn:
        """Like ``refuse``, but end the task even if the states are assumed. Raises NothingToRead then."""
        self.refuse(error, *expected)
        raise NothingToRead(error.message)
