# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell a host's own events from those that its cluster has copied into its logs.

Clusters of Windows 2000 and Server 2003 do that by default [V, EnableEventLogReplication, KB 283078].
"""

from collections.abc import Sequence

from ..wording.servers import short
from .computer import COMPUTER_NAME_KEY
from .models import Event
from .session import Session

_NODES_KEY = r"HKLM\Cluster\Nodes"


def own_events(session: Session, events: Sequence[Event]) -> list[Event]:
    """Return the events without those that name another node of the host's cluster. Raises HostError.

    Any other name may be that of a virtual server, or an earlier one of the host. The nodes are only known while the
    Cluster service runs.
    """
    if all(short(event.computer) in ("", short(session.host)) for event in events):
        return list(events)
    registry = session.registry_read([COMPUTER_NAME_KEY], trees=[_NODES_KEY])
    keys = registry.tree(_NODES_KEY) or {}
    nodes = {short(key["NodeName"]) for number, key in keys.items() if number.isdigit()}
    other_nodes = nodes - {short(registry.key(COMPUTER_NAME_KEY)["ComputerName"])}
    return [event for event in events if short(event.computer) not in other_nodes]
