# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A play on the control node delegates its tasks to a server."""

from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import task

PLAYBOOK = Path("site.yml")
SP2 = "exchange2003-sp2"
METHOD = "mailops_exchange_setup_method"
ESTATE = {"update": SP2, "hosts": {"mbx1": {}}, "operator": {"runs_setup": False}}
TASKS = [
    {"ansible.builtin.set_fact": {METHOD: "command"}},
    {**task("update_package", update=SP2), "delegate_to": "mbx1"},
    {**task("update_install", update=SP2, timeout=900), "delegate_to": "mbx1"},
]


def operator_in(group):
    def arrange(lab):
        everybody = lab._inventory["all"]
        servers = everybody["children"]["exchange_servers"]
        servers["vars"].pop(METHOD, None)
        (everybody if group == "all" else servers).setdefault("vars", {})[METHOD] = "operator"
        play = {"hosts": "localhost", "gather_facts": False, "tasks": TASKS}
        PLAYBOOK.write_text(yaml.safe_dump([play]), encoding="utf-8")

    return arrange


ROWS = {
    "set_fact_wins_over_the_group_all": Row(
        ESTATE,
        operator_in("all"),
        {"own": Command(PLAYBOOK)},
    ),
    "the_group_of_the_server_wins_over_set_fact": Row(
        ESTATE, operator_in("exchange_servers"), {"own": Command(PLAYBOOK)}
    ),
}
