# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The level of a server in words, and the levels that a plan finds and leaves."""

from typing import TypedDict

from ..formats.update import LevelState
from ..rolling.data_format import Plan
from ..updates.task_updates import article_names
from .data_format import ServerLevel


class PlannedLevel(TypedDict):
    """A server before and after a plan."""

    name: str
    before: str
    after: str
    articles: list[str]
    """The KB articles that it gets, and that its build does not show."""


def describe_level(level: ServerLevel) -> str:
    """Return a version as Exchange shows it, or else the service pack and the build."""
    if level.get("version_shown"):
        return f"{level['version_shown']}{', management tools' if level.get('role') == 'tools' else ''}"
    if "." in str(level.get("build")):
        # Since Exchange 2013, the build is the whole version.
        return f"build {level['build']}"
    text = f"Service Pack {level['service_pack']}" if level.get("service_pack") else "no service pack"
    if not level.get("build"):
        return text
    build = f"{level['version']}.{level['build']}" if level.get("version") else level["build"]
    return f"{text} ({build})"


def planned_levels(plan: Plan) -> list[PlannedLevel]:
    """Return each server of a plan, also those that get nothing. Empty if the plan installs nothing."""
    installations = [step for step in plan["steps"] if step["step"] == "install_update"]
    if not installations:
        return []

    rows: list[PlannedLevel] = []
    for name, after in sorted(plan["predicted"]["hosts"].items()):
        before = plan["proof"]["levels"][name]
        hotfixes = [hotfix for hotfix in after["hotfixes"] if hotfix not in before["hotfixes"]]
        articles = [article for step in installations if step["host"] == name for article in step.get("articles", ())]
        rows.append(
            {
                "name": name,
                "before": _describe_state(before),
                "after": _describe_state(after),
                "articles": list(dict.fromkeys([*hotfixes, *article_names(articles)])),
            }
        )
    return rows


def _describe_state(state: LevelState) -> str:
    return describe_level({"service_pack": state["service_pack"], "build": state["build"]})
