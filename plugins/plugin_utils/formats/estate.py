# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The facts of the estate, from which the plan is made."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, TypedDict

from .dag import DagFacts, read_dag_facts
from .directory import DirectoryFacts
from .host import Exchange, HostFacts, read_hosts
from .incoming import read_as


class AbsentHost(TypedDict, total=False):
    """A host of the inventory that is not in the run."""

    front_end: bool | None
    """None if that is unknown."""
    limited_out: bool
    set: str | None
    """Its load-balanced pool."""
    exchange: Exchange | None
    """Of a front-end that could be read."""


class Estate(TypedDict, total=False):
    """The planner's input. Hosts have their names in the inventory."""

    hosts: Mapping[str, HostFacts]
    dags: Mapping[str, DagFacts]
    routes: Mapping[str, Any]
    """``hub_sites`` and ``send_connectors``, as ``organization_info`` returns them."""
    directory: Mapping[str, Any] | None
    """As ``directory_info`` returns it."""
    inventory: Mapping[str, AbsentHost | None]
    absent: Mapping[str, object]
    absent_sets: Mapping[str, str | None]
    """With ``absent``: ``inventory`` as the role passes it, before ``rolling_plan`` has read it."""


def with_complete_facts(estate: Estate, where: str = "estate") -> Estate:
    """Return an estate from a playbook with complete facts of its hosts, DAGs and directory. Raises WrongForm."""
    given = read_as(dict[str, Any], estate, where)
    directory = given.get("directory")
    return {
        **estate,
        "hosts": read_hosts(given.get("hosts"), f"{where}.hosts"),
        "dags": read_dag_facts(given.get("dags"), f"{where}.dags"),
        "directory": read_as(DirectoryFacts, directory, f"{where}.directory") if directory else None,
    }
