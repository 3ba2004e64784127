# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tracking of changes: whether a session has changed its host, and a call before the first change."""

from collections.abc import Callable


class ChangeTracking:
    """Part of every session that tracks changes."""

    before_change: Callable[[], None] | None = None
    """Called before the first changing call is sent."""
    _mutated = False

    @property
    def mutated(self) -> bool:
        """True if a changing call has been sent, with whatever result."""
        return self._mutated

    @mutated.setter
    def mutated(self, value: bool) -> None:
        if value and not self._mutated and self.before_change is not None:
            self.before_change()
        self._mutated = value
