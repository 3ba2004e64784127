# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Add to a plan the packages, command lines and custom tasks that it runs, and compare them with the approved ones."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Any

from ...exchange.catalogue.hotfixes import describe_own_hotfix
from ...formats.host import HostFacts
from ...formats.update import Update
from ...rolling.content import content_differences
from ...rolling.data_format import Plan
from ...rolling.digest import cover_content
from ...run.own_play import copy_refusal
from ...run.places import strategy_of
from ...settings.check import GivenVariable
from ..custom_tasks.inspection import CustomTasks, Verdict
from ..custom_tasks.planned_tasks import keep_copies
from . import plan_content, planned_commands

CONTENT_SETTINGS = frozenset({*plan_content.SETTINGS, *planned_commands.SETTINGS})
"""Those that ``check_content`` needs of each server."""


@dataclass(frozen=True)
class ContentCheck:
    """The findings in the content of a plan."""

    harmful_tasks: list[str] = field(default_factory=list)
    """A sentence for each custom task that would do harm."""
    differences: list[str] = field(default_factory=list)
    """What is not as it was approved."""
    package_sources: dict[str, dict[str, str]] = field(default_factory=dict)
    """Key of an update -> path of its package on the control node -> the hash that a copy has to have."""
    unusable_commands: dict[str, str] = field(default_factory=dict)
    """Why a command line of the plan cannot run -> the remedy."""
    copied_roles: dict[str, str] = field(default_factory=dict)
    """Why a role of the playbook is refused -> the remedy."""


def check_content(
    plan: Plan,
    hosts: Mapping[str, HostFacts],
    approved_digest: str,
    approved: Plan | None,
    settings_by_host: Mapping[str, Mapping[str, GivenVariable]],
    custom_tasks: CustomTasks,
    read_updates: Callable[[Mapping[str, Any]], list[Update]],
) -> ContentCheck:
    """Let the plan's digests cover its content, add notices about it, and return the findings.

    ``read_updates``: returns the updates of the run. It takes the options in which a server differs from the task.
    """
    content = plan_content.read_content(settings_by_host, read_updates, custom_tasks)
    cover_content(plan, content.rows)
    keep_copies(content.uses, custom_tasks)
    verdict = custom_tasks.evaluate(content.uses, lambda use: strategy_of(use.place, use.host, plan))
    commands = planned_commands.find_command_faults(plan, hosts, settings_by_host, content.updates_by_host)
    if (verdict.refusals or commands.certain) and plan["begun"] and not custom_tasks.updates_servers:
        # In a workflow, the job that returns the servers to service follows only after a plan.
        verdict = Verdict(doubts=verdict.refusals | verdict.doubts)
        commands = planned_commands.CommandFaults(certain={}, doubtful=commands.certain | commands.doubtful)
    updates = read_updates({})
    installed = {step["object"] for step in plan["steps"] if step["step"] == "install_update"}
    plan["notices"] = [
        *plan["notices"],
        *(notice for update in updates if update["id"] in installed for notice in describe_own_hotfix(update)),
        *verdict.warnings(),
        *(f"{what} {remedy}" for what, remedy in commands.doubtful.items()),
        *plan_content.not_covered(content.uses, custom_tasks),
        *plan_content.missing_packages(plan, updates),
    ]
    differences = content_differences(approved_digest, approved, plan)
    copied_roles = dict(map(copy_refusal, custom_tasks.copied_roles))
    return ContentCheck(verdict.sentences(), differences, content.sources, commands.certain, copied_roles)
