# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks and a load balancer's tasks that print when they run."""

from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import write

AROUND = ("before_run", "before_wave", "before_turn", "after_turn", "after_wave", "after_run", "always")
HOOK = [
    {"ansible.builtin.debug": {"msg": "begun {{ exchange_roll_hook }} {{ exchange_roll_turn.host | default('') }}"}},
    {"ansible.builtin.fail": {"msg": "Not now."}, "when": "exchange_roll_hook == failing | default('')"},
    {"ansible.builtin.debug": {"msg": "ended {{ exchange_roll_hook }}"}},
    {
        "ansible.builtin.debug": {"msg": "outcome {{ exchange_roll_outcome }} {{ exchange_roll_problems | join }}"},
        "when": "exchange_roll_hook == 'always'",
    },
]


def hooks(folder: Path, *places: str) -> dict[str, Any]:
    return {"mailops_exchange_hooks": dict.fromkeys(places, str(write(folder, "hook.yml", HOOK)))}


def printed(run: Ended, word: str = "ended") -> list[str]:
    """Return the rest of each line that custom tasks have printed after a word."""
    return [line.partition(f": {word} ")[2].strip() for line in run.said if f": {word} " in line]


def balancer(folder: Path, state: str) -> dict[str, Any]:
    """Return the settings for a load balancer that has the server in this state at first."""
    fact = "ansible.builtin.set_fact"
    files = {"state": [{fact: {"mailops_exchange_rotation_state": "{{ switched | default(at_first) }}"}}]}
    for name, result in (("leave", "out"), ("join", "in")):
        told = f"ended {name} {{{{ load_balancing_pool }}}}"
        files[name] = [{fact: {"switched": result}}, {"ansible.builtin.debug": {"msg": told}}]
    found = {"mailops_exchange_load_balanced": "owa", "mailops_exchange_rotation": "hook", "at_first": state}
    for name, tasks in files.items():
        found[f"mailops_exchange_rotation_{name}_tasks"] = str(write(folder, f"{name}.yml", tasks))
    return found
