# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans for availability groups, as the reports get them."""

from datetime import UTC, datetime
from typing import Any

from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld

BEGIN = datetime(2026, 12, 21, 20, tzinfo=UTC)


def planned(databases: dict[str, str]) -> dict[str, Any]:
    world = DagWorld()
    world.dag("DAG1", plain(3, databases))
    return world.plan(copies_left=0)
