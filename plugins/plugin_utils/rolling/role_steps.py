# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Sorts the steps of a server by their name, for the role of its topology. The role has their order and modules."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from graphlib import TopologicalSorter
from typing import Any, TypedDict

from ..formats.host import HostFacts, no_facts
from ..updates.broken_updates import half_installed_updates
from ..updates.saved_progress import saved_progress
from .data_format import Step, Turn
from .steps import step_words, task_of

Todo = dict[str, Any]

_INSTALLING = ("install_update", "restart_host")
#: Steps whose task file (connector.yml) looks for custom tasks itself, as install.yml does.
_CONNECTOR = ("upgrade_connector", "compare_schema_maps")


class Section(TypedDict):
    """A part of an update: one custom step, or the steps between two of them."""

    custom: bool
    of: dict[str, Todo]
    """By host."""


def role_steps(
    turns: Sequence[Turn], custom: Collection[str], facts: HostFacts | None = None, stage: str = ""
) -> list[Section]:
    """Return the sections of an update. In each, ``of`` has ``exchange_roll_todo`` for each host: step name -> step.

    There is one section, unless a site replaces steps (``custom``). Each of these is a section with ``custom``.
    ``facts``: the facts of the server. ``stage``: only the steps of a node that ``free`` it, or that ``update`` it.

    ``turns`` has several items for front-ends that are updated in parallel. Ansible runs equal items of a looped
    include together, in the order of the first host that has them. So these hosts all get the same lists, and no other
    host gets an equal item.
    """
    steps = {turn["host"]: _slots(_of_stage(_steps(turn), stage)) for turn in turns}
    sections = [_section(steps, custom=False)]
    for slot in _in_order([list(own) for own in steps.values()]):
        present = [(turn, steps[turn["host"]][slot]) for turn in turns if slot in steps[turn["host"]]]
        for turn, step in present:
            _add_follow_ups(sections, turn, step)
        if slot[0] in custom and slot[0] not in _CONNECTOR and not _of_installation(present[0][1]):
            sections += [_section(steps, custom=True), _section(steps, custom=False)]
            for turn, step in present:
                sections[-2]["of"][turn["host"]]["custom"] = [step]
            continue
        for turn, step in present:
            if _of_installation(step):
                _add_installation(sections[-1]["of"], turn, step, facts or no_facts())
            else:
                _add(sections[-1]["of"][turn["host"]], turn, step)
    for turn in turns:
        first, last = (sections[at]["of"][turn["host"]] for at in (0, -1))
        first["begins"] = last["ends"] = True
        if "shells" in turn and turn["set"] and turn["install"] and not _steps_named(turn, "leave_rotation"):
            first["leave_rotation"] = []
    return [section for section in sections if any(section["of"].values())]


def all_steps(turn: Turn) -> list[Step]:
    """Return the steps of a turn in the order of the plan, including those of virtual servers."""
    moved = [step for server in turn["virtual_servers"] for step in server["steps"]]
    return [*turn["steps"], *moved, *turn["after"]]


def _steps(turn: Turn) -> list[Step]:
    """Return the steps for the role. A front-end leaves and joins its pool around them."""
    pool = ("leave_rotation", "join_rotation") if turn["role"].endswith("_frontend") else ()
    return [
        step
        for step in all_steps(turn)
        # The other members of a DAG remove their own state files at the end of the run.
        if step["step"] not in pool and (step["step"] != "remove_databases_note" or step["host"] == turn["host"])
    ]


def _of_stage(steps: Sequence[Step], stage: str) -> Iterator[Step]:
    current = "free"
    for step in steps:
        if step["phase"] in ("bring_over", "after", "join"):
            current = "later"
        elif step["step"] in (*_INSTALLING, "start_cluster_service", "verify_host"):
            current = "update"
        if stage in ("", current):
            yield step


def _slots(steps: Iterator[Step]) -> dict[tuple[str, str, int], Step]:
    """Return the steps by a key that the same step has on other hosts."""
    slots: dict[tuple[str, str, int], Step] = {}
    for step in steps:
        same = step["step"], _update_of(step)
        slots[*same, sum(key[:2] == same for key in slots)] = step
    return slots


def _in_order(rows: Sequence[Sequence[tuple[str, str, int]]]) -> list[tuple[str, str, int]]:
    """Return the items of several lists, each only once, in an order that fits all lists."""
    order: TopologicalSorter[tuple[str, str, int]] = TopologicalSorter()
    for row in rows:
        for at, slot in enumerate(row):
            order.add(slot, *row[max(at - 1, 0) : at])
    return list(order.static_order())


def _section(hosts: Collection[str], *, custom: bool) -> Section:
    return {"custom": custom, "of": {host: {} for host in hosts}}


def _steps_named(turn: Turn, *names: str) -> list[Step]:
    return [step for step in all_steps(turn) if step["step"] in names]


def _precedes(step: Step, others: Sequence[Step]) -> bool:
    return any(step["index"] < other["index"] for other in others)


def _add(todo: Todo, turn: Turn, step: Step) -> None:
    """Add a step under its name. One that has two places in a procedure gets another name for one of them."""
    name = task_of(step["step"])
    repeats = step_words()[name].get("repeats")
    server = next((each for each in turn["virtual_servers"] if step in each["steps"]), None)
    if server:
        servers, first = todo.setdefault("virtual_servers", []), server["steps"][0]["index"]
        if not servers or servers[-1]["index"] != first:
            servers.append({"group": server["group"], "index": first})
        todo = servers[-1]
        if name == "bring_online" and _precedes(step, [s for s in server["steps"] if s["step"] == "limit_owners"]):
            name = "bring_online_to_upgrade"
    elif step["step"] == "move_group" and turn["role"] == "exchange55_cluster" and "node_host" in step:
        name = "move_offline_group"
    elif name == "optimize" and _precedes(step, _steps_named(turn, "start_exchange", "verify_host", "optimize")):
        name = "resume_optimize"
    todo[name] = [*todo.get(name, ()), step] if repeats else step


def _add_follow_ups(sections: Sequence[Section], turn: Turn, step: Step) -> None:
    """Add the service packs after which a backup or the Performance Optimizer is due, before services are stopped."""
    due = {}
    if step["phase"] not in ("leave", "free") or step["step"] == "stop_services":
        due["backup_due"] = [each["after"]["backup_due"] for each in _steps_named(turn, "note_backup_due")]
    if step["step"] in ("stop_exchange", *_INSTALLING) and turn["install"]:
        due["optimizer_due"] = [each["update"] for each in _steps_named(turn, "optimize") if each.get("update")]
    for name, packs in due.items():
        if packs and not any(name in section["of"][turn["host"]] for section in sections):
            sections[-1]["of"][turn["host"]][name] = packs[-1]


def _update_of(step: Step) -> str:
    return str(step["object"] if step["step"] == "install_update" else step.get("update") or "")


def _of_installation(step: Step) -> bool:
    return step["step"] in _INSTALLING or (step["step"] == "stop_cluster_service" and bool(step.get("update")))


def _add_installation(todos: Mapping[str, Todo], turn: Turn, step: Step, facts: HostFacts) -> None:
    """Add a step to the item of its update, with what install.yml has to know. All hosts share the list."""
    key = "service_packs" if _precedes(step, _steps_named(turn, "start_exchange")) else "installations"
    items = next(iter(todos.values())).get(key, [])
    for todo in todos.values():
        todo[key] = items
    update, label = _update_of(step), _update_of(step) or "a pending restart"
    if all(item["label"] != label for item in items):
        items.append({"label": label, "of": {}})
    one = next(item for item in items if item["label"] == label)["of"].setdefault(turn["host"], {})
    one[step["step"]] = step

    every, restarts = _steps_named(turn, *_INSTALLING), _steps_named(turn, "restart_host")
    own_restart = any(_update_of(each) == update for each in restarts)
    flags = {"first": step == every[0]}
    if step["step"] == "install_update":
        flags["shares_restart"] = step != every[0] and every[every.index(step) - 1]["step"] == "install_update"
        flags["needs_maintenance_mode"] = "shells" in turn and not _in_progress(update, facts)
        if key == "installations":
            todos[turn["host"]]["installs"] = True
    one |= {flag: True for flag, applies in flags.items() if applies}
    if update and step["step"] == ("restart_host" if own_restart else "install_update"):
        one["completes"] = next(each for each in _steps_named(turn, "install_update") if each["object"] == update)


def _in_progress(update: str, facts: HostFacts) -> bool:
    """Return whether Setup runs, has ended unobserved, or has broken off."""
    installation = facts["installations"].get(update) or {}
    phase = installation.get("phase")
    unobserved = phase in ("finished", "interrupted") and not installation.get("reported") and saved_progress(facts).out
    return bool(
        phase in ("armed", "running")
        or unobserved
        or (half_installed_updates(facts) and saved_progress(facts).offline)
        or ("exchange" in facts and facts["exchange"].get("unfinished_setup"))
    )
