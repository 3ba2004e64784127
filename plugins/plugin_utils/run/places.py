# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The places for custom tasks, and in which kind of play ``apply`` runs each of them for a plan."""

from collections.abc import Collection
from enum import Enum, auto
from typing import NamedTuple

from ..formats.states import POOL_STEPS, StepName
from ..rolling.data_format import Plan

# The kinds of places.
HOOK = "hook"
STEP = "step"
BALANCER = "balancer"
UPDATE = "update"

_STEPS_OF_PLACE: dict[str, set[StepName]] = {
    "prepare": {"stage_package"},
    "tasks": {"install_update"},
    "client": {"stage_package", "install_update"},
    "leave": {"leave_rotation"},
    "join": {"join_rotation"},
    "state": set(POOL_STEPS),
    "before_installation": {"install_update"},
    "after_installation": {"install_update"},
}
"""Places -> the steps of a plan in which they run."""
_CHECK_LABEL_PREFIX = "check of the update "
_BALANCER_LABEL_PREFIX = "load balancer, "


class Strategy(Enum):
    """How the hosts of a play go through its tasks."""

    LINEAR = auto()
    FREE = auto()
    LAST = auto()
    """Linear, after the last server. A task that ends this play leaves no server out of service."""


_STRATEGY_OF_RUN_HOOKS = {
    "before_run": Strategy.LINEAR,
    **dict.fromkeys(("after_wave", "after_run", "always"), Strategy.LAST),
}


class Place(NamedTuple):
    """A place for custom tasks."""

    kind: str
    name: str
    """The hook, the step, the moment of the load balancer, or the key of the update's file."""
    update: str = ""

    def __str__(self) -> str:
        """Return the place in words."""
        return {
            HOOK: f"the hook {self.name}",
            STEP: f"the step {self.name}",
            BALANCER: f"the load balancer's {self.name} tasks",
            UPDATE: f"{self.update}.{self.name}",
        }[self.kind]

    @property
    def is_needed_to_restore(self) -> bool:
        """True if no server gets back into service without it."""
        return self.kind == BALANCER and self.name != "leave"

    @property
    def runs_before_plan(self) -> bool:
        """True if it runs while the servers are read, before there is a plan."""
        return (self.kind, self.name) in ((BALANCER, "state"), (UPDATE, "check"), (UPDATE, "client"))


def places_of(label: str) -> list[Place]:
    """Return the places that the roles mean by a value of ``exchange_roll_place``."""
    kind, _blank, name = label.partition(" ")
    if kind in (HOOK, STEP):
        return [Place(kind, name)]
    if kind == UPDATE:
        return [Place(UPDATE, "prepare", name), Place(UPDATE, "tasks", name)]
    if label.startswith(_CHECK_LABEL_PREFIX):
        return [Place(UPDATE, "check", label.removeprefix(_CHECK_LABEL_PREFIX))]
    return [Place(BALANCER, label.removeprefix(_BALANCER_LABEL_PREFIX))]


def is_hook(label: str, *names: str) -> bool:
    """Return whether a value of ``exchange_roll_place`` means one of these hooks."""
    return any(place.kind == HOOK and place.name in names for place in places_of(label))


def last_hooks(hooks: Collection[str]) -> tuple[str, str]:
    """Return the hooks that may end their play after the last server, because nothing follows them in it.

    ``hooks``: those that have custom tasks.
    """
    last_before_always = "after_run" if "after_run" in hooks else "after_wave"
    return last_before_always, "always"


def strategy_of(place: Place, host: str, plan: Plan) -> Strategy | None:
    """Return the riskiest kind of play in which a place runs for a host, or None if the plan does not run it.

    Only the waves after those of the front-ends of Exchange 2000 and 2003, and the failbacks, have strategy free.
    """
    free_waves = plan["waves"][plan["front_waves"] :]
    host_runs_free = any(host in wave for wave in free_waves)
    if place.kind == HOOK and place.name not in _STEPS_OF_PLACE:
        strategy_of_hook = {**_STRATEGY_OF_RUN_HOOKS, "before_wave": _strategy(free=bool(free_waves))}
        # A wave's hook after_wave runs when the next wave begins, and that of the last one at the end of the run.
        if len(plan["waves"]) > 1:
            strategy_of_hook["after_wave"] = strategy_of_hook["before_wave"]
        if place.name in strategy_of_hook:
            return strategy_of_hook[place.name] if plan["changes"] else None
        return _strategy(free=host_runs_free) if host in plan["turns"] else None
    step_names: Collection[str] = {place.name} if place.kind == STEP else _STEPS_OF_PLACE.get(place.name, set())
    steps = (step for step in plan["steps"] if step["host"] == host and step["step"] in step_names)
    phases = {step["phase"] for step in steps if place.update in ("", step["object"])}
    if not phases:
        return Strategy.LINEAR if place.runs_before_plan else None
    return _strategy(free="finish" in phases or (host_runs_free and phases != {"prepare"}))


def likely_strategy(place: Place) -> Strategy | None:
    """Return the kind of play in which a place runs for Exchange 2013 or later. None if that depends on the plan."""
    if place.kind == STEP:
        return None
    return _STRATEGY_OF_RUN_HOOKS.get(place.name) or _strategy(free=place.name not in ("check", "prepare"))


def strategy_in_maintenance(place: Place) -> Strategy | None:
    """Return the kind of play in which the playbook ``maintenance`` runs a place, or None if it does not."""
    if place.kind == BALANCER or (place.kind == HOOK and place.name not in {*_STEPS_OF_PLACE, "attention"}):
        return _STRATEGY_OF_RUN_HOOKS.get(place.name, Strategy.LINEAR)
    return None


def _strategy(*, free: bool) -> Strategy:
    return Strategy.FREE if free else Strategy.LINEAR
