# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The finish of clusters and availability groups after their own last turn, in the plan and in all outputs."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.documents import render_plan_files
from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.plan.schedule import make_schedule
from ansible_collections.mailops.exchange.tests.support.data.dag_facts import plain
from ansible_collections.mailops.exchange.tests.support.data.defaults import make_plan
from ansible_collections.mailops.exchange.tests.support.data.planner_dags import DagWorld
from ansible_collections.mailops.exchange.tests.support.data.planner_world import SP2, World


def groups() -> DagWorld:
    """Return two groups: SMALL has two members, LARGE four."""
    world = DagWorld()
    for name, first, size in (("SMALL", 1, 2), ("LARGE", 3, 4)):
        found = plain(size, {f"DB-{name}": "12"})
        names = {f"EX{number + 1}": f"EX{first + number}" for number in range(size)}
        found["members"] = {names[each]: member for each, member in found["members"].items()}
        for database in found["databases"].values():
            database["copies"] = {names[each]: copy for each, copy in database["copies"].items()}
            database["active"] = names[database["active"]]
        world.dag(name, {**found, "manager": f"EX{first}"})
    return world


def clusters() -> World:
    world = World()
    for name, size in (("small", 2), ("wide", 4)):
        nodes = [f"{name[0]}{number}" for number in range(1, size + 1)]
        world.cluster(name, nodes, quorum=nodes[0])
        world.evs(name, f"EVS-{name}", nodes[0], preferred=nodes[:1])
    return world


@pytest.mark.parametrize(("world", "small", "large"), [(groups(), "SMALL", "LARGE"), (clusters(), "small", "wide")])
def test_a_dag_is_finalized_with_its_last_member(world: DagWorld | World, small: str, large: str) -> None:
    plan = (
        world.plan(canary=False) if isinstance(world, DagWorld) else make_plan(world.estate(), [SP2], {"canary": False})
    )
    first, last = plan["finish"][small], plan["finish"][large]
    assert first["wave"] == 1
    assert last["wave"] == 3
    assert [first["by"]] == [host for host in plan["waves"][1] if plan["turns"][host]["cluster"] == small]
    third = min(step["index"] for host in plan["waves"][2] for step in plan["turns"][host]["steps"])
    assert max(step["index"] for step in first["steps"]) < third
    assert [step["index"] for step in plan["steps"]] == list(range(len(plan["steps"])))
    what = "" if small == "SMALL" else "the cluster "
    text = render_plan_files(plan, make_schedule(plan, {}), [])["plan.md"]
    ends = [text.index(f"Finishing {what}{name}") for name in (small, large)]
    assert ends[0] < text.index("Wave 3 of 4") < ends[1]


def test_a_failback_left_by_an_earlier_run_comes_first() -> None:
    world = groups()
    plan = world.plan()
    for step in plan["steps"]:
        if step["step"] == "move_database_home":
            break
        world.do(step)
    again = world.plan()
    assert again["finish"]["SMALL"]["wave"] is None
    assert again["resumes"]
    assert [step["step"] for step in again["steps"]][:3] == ["move_database_home", *["remove_databases_note"] * 2]
    assert again["scope_digest"] == plan["scope_digest"]
    for step in again["steps"]:
        world.do(step)
    assert world.active() == {"SMALL/DB-SMALL": "EX1", "LARGE/DB-LARGE": "EX3"}
    assert not world.plan()["changes"]


def test_a_member_with_a_state_file_restores_the_dag_settings() -> None:
    """The run was killed while it removed the notes."""
    world = groups()
    for step in world.plan()["steps"]:
        world.do(step)
        if step["step"] == "remove_databases_note":
            break
    gone = step["host"]
    assert world.plan()["finish"]["SMALL"]["by"] not in (gone, None)
