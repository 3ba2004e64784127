# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether Setup keeps a server offline, and whether that Setup is over.

A Setup that fails, or is cancelled after its prerequisite check, leaves its request behind. All services run, and no
mail flows [V, mellositmusings.com, 9 April 2016; practical365.com].
"""

from contextlib import suppress

from ...formats.components import SETUP_REQUESTER, ComponentStates, offline_requesters
from ...formats.host import OfflineBySetup
from ...hosts.computer import computer_name
from ...hosts.errors import Refused, Unreadable
from ...hosts.session import Session
from ..catalogue.modern_exchange import EDGE, read_unfinished_setup, role_of
from .running_installers import read_installer


def read(session: Session, registry: ComponentStates) -> OfflineBySetup | None:
    """Return how Setup has left a server, or None if nothing proves that. A server in service is not asked anything."""
    if SETUP_REQUESTER not in offline_requesters(registry):
        return None
    with suppress(Refused, Unreadable):
        found = OfflineBySetup(name=computer_name(session), is_edge=role_of(session) == EDGE, setup="ended")
        installer = read_installer(session)
        if installer and installer["sign"] != "other_product":
            found["setup"] = "running"
        elif read_unfinished_setup(session):
            found["setup"] = "broken_off"
        return found
    return None
