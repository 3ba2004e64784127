# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The facts of a DAG, as ``dag_info`` returns them. The classes in ``dag/state.py`` explain the keys."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NotRequired, TypedDict

from .incoming import read_as


class CopyFacts(TypedDict, total=False):
    """The copy of a database on one member."""

    preference: int
    status: str
    copy_queue: int
    replay_queue: int
    activation_suspended: bool
    lag: float
    index: str


class DatabaseFacts(TypedDict):
    """A database."""

    active: str | None
    mounted: bool | None
    recovery: NotRequired[bool]
    copies: dict[str, CopyFacts]


class MemberFacts(TypedDict, total=False):
    """A member."""

    up: bool
    node: str
    site: str | None
    fqdn: str | None
    policy: str
    move_now: bool
    max_active: int | None
    max_preferred: int | None
    held: Mapping[str, str]
    dead: bool
    held_by_run: bool


class DagFacts(TypedDict):
    """A database availability group."""

    members: dict[str, MemberFacts]
    databases: dict[str, DatabaseFacts]
    manager: str | None
    witness: str | None
    witness_works: bool | None
    moves_home_every: float | None


def read_dag_facts(dags: object, where: str) -> dict[str, DagFacts]:
    """Return the DAGs from a playbook by their names, completed. ``where`` names them in errors. Raises WrongForm."""
    return read_as(dict[str, DagFacts], dags, where)
