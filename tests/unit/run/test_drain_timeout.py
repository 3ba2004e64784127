# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long the roles let a member of a pool drain."""

from types import SimpleNamespace
from typing import Any

from ansible_collections.mailops.exchange.plugins.plugin_utils.rolling.front_ends import SHORT_DRAIN_SECONDS
from ansible_collections.mailops.exchange.tests.support.playbooks.stand_ins import run_plays

CASES: dict[str, tuple[str, str, dict[str, Any], int]] = {
    "together": ("exchange2003_frontend", "nlb", {}, SHORT_DRAIN_SECONDS),
    "blank": ("exchange2003_frontend", "nlb", {"mailops_exchange_drain_timeout": ""}, 60),
    "set_to_the_default": ("exchange2003_frontend", "nlb", {"mailops_exchange_drain_timeout": 600}, 600),
    "set_lower": ("exchange2003_frontend", "nlb", {"mailops_exchange_drain_timeout": "5"}, 5),
    "variable_of_the_role": ("exchange2003_frontend", "nlb", {"load_balancing_drain_timeout": 90}, 90),
    "hook": ("exchange2003_frontend", "hook", {}, 600),
    "exchange2000": ("exchange2000_frontend", "nlb", {}, 600),
    "dag": ("exchange_dag", "nlb", {}, 600),
}
"""Name of a host -> its role, its kind of load balancer, its variables, and the seconds."""


def test_only_a_2003_pool_under_nlb_has_a_short_default() -> None:
    timeouts = {}

    def save_timeout(action: str, variables: Any, delegate: Any, options: Any, check_mode: bool) -> dict[str, Any]:
        timeouts[variables["inventory_hostname"]] = int(options["timeout"])
        return {}

    hosts = {name: {"its_role": role, "its_method": method, **own} for name, (role, method, own, _) in CASES.items()}
    role = {"name": "mailops.exchange.exchange_roll", "tasks_from": "steps/leave_rotation", "rolespec_validate": False}
    parameters = {
        "mailops_exchange_load_balanced": "web",
        "exchange_roll_turn": {"role": "{{ its_role }}", "install": True},
        "exchange_roll_rotation": {"method": "{{ its_method }}", "state": "in"},
        "exchange_roll_steps": [{"object": "web"}],
        "exchange_roll_check_mode": True,
    }
    play = {"hosts": "all", "tasks": [{"ansible.builtin.include_role": role, "vars": parameters}]}
    run_plays([play], {"all": {"hosts": hosts}}, SimpleNamespace(do=save_timeout))
    assert timeouts == {name: case[-1] for name, case in CASES.items()}
