# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results that contain a report: the plan, and the answer of ``ready``."""

from collections.abc import Mapping
from typing import Any

from ...formats.results import Result
from ...rolling.data_format import Plan
from ..data_format import Readiness, Schedule


class PlanResult(Result, total=False):
    """The result of ``rolling_plan``."""

    plan: Plan
    schedule: Schedule
    rollback: list[str]
    digest: str
    scope_digest: str
    documents: bool
    """Whether the plan is to be written for the change board."""
    runbook: str
    """The plan as text."""
    settings: Mapping[str, Any]
    """Only in a user's own playbook: the settings with which the plan was made."""
    continues: str
    """The title of the approved plan, if a part of that is installed already."""
    unapproved: bool
    """Another plan was approved."""
    approved_limit: list[str]
    """Only if the plan is refused, and the approved one has other servers: those, or none for all."""
    repeated: bool
    """Whether the user has just seen the same plan."""


class ReadinessResult(Result, total=False):
    """The result of ``readiness``."""

    readiness: Readiness
    backups_count_from: str
    """Only if a backup's confirmation would now expire before the window: from when it would last, in words."""
