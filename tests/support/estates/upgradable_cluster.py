# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulated cluster whose virtual server is ready for its upgrade."""

import copy
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.entries import describe_servers
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of


class WorldDirectory:
    """Simulated directory without a network. Each read takes a little time."""

    def __init__(self, session: LabSession) -> None:
        self.session = session

    def servers(self) -> dict[str, dict[str, Any]]:
        self.session.clock.sleep(5)
        entries = [
            {name.lower(): list(values) for name, values in entry["attributes"].items()}
            for entry in self.session.world.directory
        ]
        return describe_servers(entry for entry in entries if "serialnumber" in entry)


def ready(operator: dict[str, Any] | None = None, **server: Any) -> LabSession:
    """Return a session to a cluster with updated nodes, on which the virtual server is offline for its upgrade."""
    estate = copy.deepcopy(CLUSTER)
    estate["operator"] = operator
    for node in ("n1", "n2"):
        estate["hosts"][node]["service_pack"] = 2
    estate["clusters"]["mail"]["virtual_servers"]["EVS1"] |= {"service_pack": 1, **server}
    return LabSession(world_of(estate), "n1")
