# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules alone in a user's play."""

from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, DAG, task

PLAYBOOK = Path("site.yml")
SP2 = "exchange2003-sp2"
SERVER = {"update": SP2, "hosts": {"mbx1": {}}}
MAY_RESTART = task("host_restart", reason="Maintenance", only_check=True)


def row(estate: dict[str, Any], hosts: str, tasks: list[dict[str, Any]], **settings: Any) -> Row:
    def write_files(lab: Bench) -> None:
        PLAYBOOK.write_text(yaml.safe_dump([{"hosts": hosts, "gather_facts": False, "tasks": tasks}]), encoding="utf-8")
        Path("by-size.yml").write_text(yaml.safe_dump({SP2: {"package": {"verify": "size"}}}), encoding="utf-8")

    variables = {f"mailops_exchange_{name}": value for name, value in settings.items()}
    return Row(estate, write_files, {"own": Command(PLAYBOOK)}, variables)


ROWS = {
    "the_catalogue_verifies_by_size": row(
        {**SERVER, "packages": {SP2: {"hash": "unknown"}}},
        "mbx1",
        [task("update_package", update=SP2), task("update_install", update=SP2)],
        verify_package=None,
        catalogue=["catalogue.yml", "by-size.yml"],
    ),
    "an_own_mail_test_fails_although_runs_continue": row(
        {**SERVER, "mail_test": "mailtest@contoso.example"},
        "mbx1",
        [{"ansible.builtin.raw": "net stop SMTPSVC /y"}, task("mail_test", recipient="mailtest@contoso.example")],
        mail_failure="continue",
    ),
    "a_state_beside_a_null_node": row(CLUSTER, "n1", [task("cluster_group", name="EVS1", state="online", node=None)]),
    "an_empty_node": row(CLUSTER, "n1", [task("cluster_group", name="File Share", node="")]),
    "no_moves": row(
        DAG,
        "ex1",
        [
            {
                **task("database_move", moves=[]),
                "module_defaults": {"group/mailops.exchange.shell": "{{ lab_exchange_shell }}"},
            }
        ],
    ),
    "both_nodes_are_to_restart": row(CLUSTER, "n1,n2", [MAY_RESTART]),
    "one_node_of_the_batch_is_to_restart": row(
        CLUSTER, "n1,n2", [{**MAY_RESTART, "when": "inventory_hostname == 'n2'"}]
    ),
}
