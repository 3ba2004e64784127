# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of putting a server of any role into maintenance mode, or taking it out."""

from ...formats.results import Result


class MaintenanceResult(Result, total=False):
    """The result of ``server_maintenance``."""

    served: bool
    """Whether the server was in service before. The module returns it in ``before``."""
    messages_left: int | None
    """After the beginning: how many messages are still queued, or None if that is unknown."""
    stranded: list[str]
    """The databases that cannot be moved off a member that is down."""
    by_hand: list[str]
    """After the beginning: the commands that end the maintenance."""
    lifted: list[str]
    """After the end: the components that an interrupted Setup had left offline."""
    switched: str
    """When a component was switched, in ISO 8601."""
    untimed: bool
    """In a run: True if the server stays offline after the end, until a time that the run does not see."""
