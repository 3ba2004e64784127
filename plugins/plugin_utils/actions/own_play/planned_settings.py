# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings from which the plan of a user's playbook is made, and how those of its later plays differ."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from ansible.utils.vars import load_extra_vars

from ...settings import planned
from ...settings.check import GivenVariable, check, is_collection_variable
from ...settings.planned import Snapshot
from ...settings.spec import PREFIX
from ...settings.table import RUN_SETTINGS
from ..settings.setting_variables import Variables, place_of
from .written_plays import WrittenPlay, is_template, only_run, role_parameters

_HOOKS = f"{PREFIX}hooks"
_LAST_HOOKS = ("hooks.after_wave", "hooks.after_run", "hooks.always")
"""Those that finish_run runs."""


def read_snapshots(variables: Variables, hosts: Iterable[str]) -> dict[str, Snapshot]:
    """Return the settings of each host, as the current task sees them."""
    return {host: planned.take_snapshot(variables.of(host), variables.raw_values(host)) for host in hosts}


def current_play_refusal(variables: Variables, of_plan: Mapping[str, Snapshot], hosts: Iterable[str]) -> str:
    """Return why the settings of the current play are refused for these hosts, or an empty text."""
    given = {host: list(variables.of(host)) for host in hosts if host in of_plan}
    # A template may get its value only from the variables of a step.
    readable = {
        host: [variable for variable in host_variables if not variable.unreadable]
        for host, host_variables in given.items()
    }
    if mistakes := check(readable):
        return " ".join(f"{mistake['what'].rstrip('.')}. {mistake['remedy']}" for mistake in mistakes)
    return planned.refusal(
        sentence
        for host, host_variables in readable.items()
        for _path, sentence in planned.differences(
            of_plan[host], planned.take_snapshot(host_variables, variables.raw_values(host))
        )
    )


def later_plays_refusal(loader: Any, task: Any, of_plan: Snapshot, in_inventory: Collection[str]) -> str:
    """Return why the settings after start_run are refused, as far as the text of the playbook shows it.

    This comes before any ``pre_tasks``, and also if the plan leaves the role's play without hosts. ``of_plan``
    and ``in_inventory``: the settings of one server, and the names of its own variables.
    """
    parameters = [(role, key) for role, key in role_parameters(loader, task.get_play()) if is_collection_variable(key)]
    if parameters:
        return planned.parameters_refusal(parameters)
    run = only_run(loader, task)
    if run is None:
        return ""
    extra_vars = load_extra_vars(loader)
    sentences = [sentence for play in run.updating for sentence in _changes_by(play, of_plan, extra_vars)]
    if run.finish is not None and _HOOKS not in (*run.finish.variables, *extra_vars, *in_inventory):
        lost = planned.differences(of_plan, {}, play="finish_run")
        sentences += [sentence for path, sentence in lost if path in _LAST_HOOKS]
    return planned.refusal(sentences)


def _changes_by(play: WrittenPlay, of_plan: Snapshot, extra_vars: Mapping[str, Any]) -> Iterator[str]:
    """Yield a sentence for each setting of the whole run to which the ``vars`` of a play give another value."""
    if play.content.get("vars_files"):
        # These have priority over vars.
        return
    literal = [
        GivenVariable(name, value, place_of(value) or place_of(name))
        for name, value in play.variables.items()
        if name.startswith(PREFIX) and name not in extra_vars and not is_template(value)
    ]
    # The role reports invalid values.
    in_play = planned.take_snapshot([variable for variable in literal if not check({"": [variable]})], {})
    for path, sentence in planned.differences(of_plan, in_play, play="your play"):
        if path in in_play and path in RUN_SETTINGS:
            yield sentence
