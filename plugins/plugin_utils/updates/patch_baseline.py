# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The updates and builds with which a verdict, a plan and the preflight checks compare the servers."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property

from ..formats.update import Update
from . import security
from .guide import Guide
from .harmful import Harm
from .problems import Problems
from .updates import Updates, with_required


@dataclass(frozen=True)
class PatchBaseline:
    """The updates that the servers should have, and what the control node knows."""

    catalogue: Mapping[str, Update]
    today: date
    specified_keys: Sequence[str] = ()
    """The specified updates. Without any, the baseline asks for the newest ones of Exchange."""
    catalogue_date: date | None = None
    """The date of the catalogue."""
    harms: Mapping[str, Harm] = field(default_factory=dict)
    guide: Guide | None = None
    """Microsoft's published builds. ``catalogue`` and ``catalogue_date`` already include them."""

    @cached_property
    def updates(self) -> Updates:
        """The specified updates as the planner takes them. A server with a later one has them, too."""
        entries = with_required(self.catalogue, self.specified_keys)
        return Updates([{**entry, security.CHECK_ONLY: True} for entry in entries], Problems())

    @property
    def asks_for_newest(self) -> bool:
        """True if the baseline asks for the newest updates of Exchange."""
        return not self.specified_keys or security.asks_for_newest(self.updates.specified)
