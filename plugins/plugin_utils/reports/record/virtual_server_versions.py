# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The versions of the virtual servers, which KB 328839 requires besides those of the nodes (A13).

Only the directory has them. A run that continues an earlier one finds there what that one has upgraded.
"""

from collections.abc import Mapping
from typing import Any


class VirtualServerVersions:
    """Collects the versions from the directory, and those that steps have reached since."""

    def __init__(self) -> None:
        self._network_names: dict[str, str] = {}
        self._directory_versions: dict[str, str] = {}
        self._reached_versions: dict[str, str] = {}

    def add_network_names(self, cluster: Mapping[str, Any]) -> None:
        """Add the network names of a cluster's virtual servers."""
        for group_name, group in (cluster.get("groups") or {}).items():
            if isinstance(group, Mapping) and group.get("virtual_server") and group.get("network_name"):
                self._network_names[f"{cluster.get('name')}/{group_name}"] = str(group["network_name"]).upper()

    def add_directory_versions(self, servers: Mapping[str, str]) -> None:
        """Add versions from the directory: name of a server -> ``Version 6.5 (Build 7638.2: Service Pack 2)``."""
        for name, text in servers.items():
            if text.startswith("Version "):
                # The article and Exchange System Manager write this word in lower case.
                self._directory_versions[name.upper()] = text.replace("(Build ", "(build ")

    def add_reached_version(self, virtual_server: str, version: str) -> None:
        """Add the version that a step has found on a virtual server ("CLUSTER/GROUP")."""
        self._reached_versions[virtual_server] = version

    def of(self, virtual_server: str, *, was_upgraded: bool = False) -> str | None:
        """Return the last known version of a virtual server, or None. ``was_upgraded``: since the run began."""
        reached = self._reached_versions.get(virtual_server)
        if reached or was_upgraded:
            return reached
        return self._directory_versions.get(self._network_names.get(virtual_server, ""))
