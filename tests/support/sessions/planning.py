# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A way to run the action rolling_plan on the facts of hosts."""

import importlib
from typing import Any

from ansible_collections.mailops.exchange.tests.support.data.planner_world import two_nodes
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import run

ACTION = importlib.import_module("ansible_collections.mailops.exchange.plugins.action.rolling_plan")


def planned(*, check: bool = False, **arguments: Any) -> dict[str, Any]:
    world = two_nodes()
    given = {"updates": ["exchange2003-sp2"], "estate": world.estate(), **arguments}
    result: dict[str, Any] = run(ACTION.ActionModule, given, transport="local", check=check)
    return result
