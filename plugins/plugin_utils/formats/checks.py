# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of a preflight check. ``gates/judge.py`` makes it, and the plan's pages and the record show it."""

from typing import TypedDict

from . import rules
from .states import CheckVerdict


class CheckResult(TypedDict, total=False):
    """The result of one preflight check, for one server or for all."""

    id: str
    title: str
    host: str
    """Empty if the check is about all servers."""
    result: CheckVerdict
    """An overridden check keeps its result."""
    observed: str
    why: str
    requirement: str | None
    remedy: str
    statement: list[dict[str, str]] | None
    """The confirmations that have made it pass."""
    overridden: str | None
    """The reason of the override."""
    rule: rules.Name | None
    """The rule of the plan that it protects."""
    to_confirm: list[str] | None
    """If a confirmation for an update would pass the check: the names of the updates for the playbook ``confirm``."""
    by_operator: list[str]
    """Only if there are any: updates that an operator installs because of it, although they have a command."""
    leaves_out: list[str]
    """Only if there are any: servers that the run leaves out because of it."""
    holds_in_pool: list[str]
    """For a refused plan or a failed health check: the servers of ``holds`` that wait even if their pool has begun."""
    holds_unless_healthy: list[str]
    """Only if ``host`` fails a health check, and the run starts all the same: servers that wait for it to recover."""
    unproven: bool
    """With ``holds_unless_healthy``: only a test message shows whether the server still fails."""
    tested_by: str
    """With ``unproven``, if --limit excludes the server: the host whose task sends that message."""
    holds: list[str]
    """Only if an earlier run has begun: servers that are not updated because of it."""
    puts_back: list[str]
    """With ``holds``: servers that are returned to service."""
    returns: list[str]
    """Waiting servers up to Exchange 2003 on which a run has stopped something. They return without their update."""
    joins_pool: list[str]
    """Those of them that go back into their load balancer's pool."""


def has_failed(row: CheckResult) -> bool:
    """Return whether a check has failed, and is not overridden."""
    return row["result"] == "failed" and row["overridden"] is None
