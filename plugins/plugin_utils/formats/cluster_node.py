# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of a node of a cluster with Exchange 5.5, for an installation on another node."""

from typing import TypedDict

from .cluster import ClusterFacts


class NodeLevel(TypedDict):
    """The level of Exchange on a node."""

    product: str | None
    service_pack: int | None
    build: int | str | None
    hotfixes: list[str]


class NodeReport(TypedDict):
    """A node, as ``update_install`` returns it with the state ``observed``, and takes it in ``peers``."""

    node: str
    """Its computer name."""
    installing: list[str]
    """The installers that are running there."""
    exchange: NodeLevel
    cluster: ClusterFacts | None
