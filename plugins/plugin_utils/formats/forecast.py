# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a plan expects of a cluster with Exchange 2003 or earlier at one point. ``rolling/forecast.py`` makes it."""

from typing import NotRequired, TypedDict


class VersionFacts(TypedDict):
    """The version of a node or a virtual server."""

    service_pack: int
    lacks: list[str]
    """The missing updates that upgrade a virtual server or its databases."""


class Forecast(TypedDict):
    """A cluster before a step, a turn or the failback."""

    product: str
    nodes: dict[str, VersionFacts]
    virtual_servers: dict[str, VersionFacts]
    owners: dict[str, str]
    """Virtual server -> its node."""
    shared: list[str]
    """The nodes that had several virtual servers before the update, or get them by the plan."""
    target: NotRequired[str]
    """Of a step that moves a virtual server, or takes it offline for that: its next node."""
    updating: NotRequired[str]
    """Of a turn: the node whose version changes in it."""
    awaited: NotRequired[dict[str, str]]
    """Of a rescue: node -> host, for the other nodes that were up at the plan. It may wait for one of them."""
    may_wait: NotRequired[bool]
    """With ``awaited``: False while other virtual servers have yet to be rescued."""
