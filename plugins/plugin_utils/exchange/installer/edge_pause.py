# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pause of an Edge Transport server at a prompt for Setup, which a restart ends."""

from functools import partial

from ...formats.host import Exchange
from ...hosts.console import services
from ...hosts.session import Session
from ...updates.service_table import TRANSPORT
from ..catalogue.modern_exchange import EDGE
from ..maintenance.edge import PAUSED
from .preparations import Preparation, has_started

_PAUSE_SECONDS = 600.0


def preparations(session: Session, before: Exchange) -> list[Preparation]:
    """Return the pause, if the server has it at the prompt."""
    if before["role"] != EDGE or before["services"].get(TRANSPORT, {}).get("state") != PAUSED:
        return []
    pause = Preparation(
        act="pause transport again",
        is_ready=partial(has_started, session, TRANSPORT),
        repeat=partial(_pause_again, session),
        condition=f"If you restart the server first, wait until the run has paused the service {TRANSPORT} again.",
    )
    return [pause]


def _pause_again(session: Session) -> None:
    service = session.services([TRANSPORT]).get(TRANSPORT)
    # A failed installer may have left it disabled.
    if service is not None and service.state != "stopped":
        services.pause(session, TRANSPORT, _PAUSE_SECONDS)
