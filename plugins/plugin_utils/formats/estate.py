# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The facts of the estate, from which the plan is made."""

from collections.abc import Mapping
from typing import Any, NotRequired, TypedDict

from .dag import DagFacts, read_dag_facts
from .directory import DirectoryFacts
from .host import DirectoryServer, Exchange, HostFacts, read_hosts
from .incoming import read_as
from .organization import Routes


class AbsentHost(TypedDict):
    """A host of the inventory that is not in the run."""

    front_end: bool | None
    """None if that is unknown."""
    limited_out: NotRequired[bool]
    set: str | None
    """Its load-balanced pool."""
    exchange: Exchange | None
    """Of a front-end that could be read."""


class Estate(TypedDict):
    """The planner's input. Hosts have their names in the inventory."""

    hosts: Mapping[str, HostFacts]
    dags: Mapping[str, DagFacts]
    routes: Routes
    directory: DirectoryFacts | None
    """None if it was not read."""
    inventory: Mapping[str, AbsentHost]
    absent: Mapping[str, object]
    absent_sets: Mapping[str, str | None]
    """With ``absent``: ``inventory`` as the role passes it, before ``rolling_plan`` has read it."""
    absent_exchange: NotRequired[Mapping[str, Mapping[str, Any]]]
    """With these two: ``exchange`` of those that were read. It is empty if that has failed."""


def with_complete_facts(estate: Estate, where: str = "estate") -> Estate:
    """Return an estate from a playbook with complete facts of its hosts, DAGs and directory. Raises WrongForm."""
    given = read_as(dict[str, Any], estate, where)
    directory = given.get("directory")
    return {
        **estate,
        "hosts": read_hosts(given.get("hosts"), f"{where}.hosts"),
        "dags": read_dag_facts(given.get("dags"), f"{where}.dags"),
        "routes": read_as(Routes, given.get("routes"), f"{where}.routes"),
        "inventory": read_as(dict[str, AbsentHost], given.get("inventory"), f"{where}.inventory"),
        "absent": read_as(dict[str, object], given.get("absent"), f"{where}.absent"),
        "absent_sets": read_as(dict[str, Any], given.get("absent_sets"), f"{where}.absent_sets"),
        "directory": read_as(DirectoryFacts, directory, f"{where}.directory") if directory else None,
    }


def directory_servers(estate: Estate) -> dict[str, DirectoryServer]:
    """Return the servers of Active Directory by their computer names. Empty if it was not read."""
    return estate["directory"]["servers"] if estate["directory"] else {}
