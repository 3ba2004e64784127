# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Signing, pools, passwords, and the order of service packs: the refusals, and the harmless cases beside them."""

from pathlib import Path

import yaml

from ansible_collections.mailops.exchange.tests.release.comparison import APPLY, USUAL, Command, Row
from ansible_collections.mailops.exchange.tests.release.rows.modules import PLAYBOOK, SP2, row
from ansible_collections.mailops.exchange.tests.support.estates.topologies import ESTATES
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, DAG, task

READY = {"ready": USUAL["ready"]}
HALF_UPDATED = {
    **CLUSTER,
    "hosts": {**CLUSTER["hosts"], "n2": {"cluster": "mail", "service_pack": 2}},
    "clusters": {
        "mail": {
            "quorum": {"group": "Cluster Group", "owner": "n2"},
            "virtual_servers": {"EVS1": {"owner": "n2", "service_pack": 2, "possible_owners": ["n1", "n2"]}},
        }
    },
}
INSTALL = [task("update_package", update=SP2), task("update_install", update=SP2)]
WRONG_ACCOUNT = "{{ mailops_exchange_shell | combine({'user': 'nobody@contoso.example'}) }}"
FAILS = {"host": "fe2", "on": "install", "do": "exit", "code": 1603}
OWN_PLAY = [
    {"ansible.builtin.import_playbook": "mailops.exchange.start_run"},
    {"hosts": "exchange_servers_to_update", "serial": 1, "gather_facts": False, "roles": ["ours"]},
    {"ansible.builtin.import_playbook": "mailops.exchange.finish_run"},
]


def forget_the_choice(lab: Bench) -> None:
    """Remove the line that the lab writes for a server that cannot sign."""
    for variables in lab._inventory["all"]["children"]["exchange_servers"]["hosts"].values():
        variables.pop("mailops_exchange_signing", None)


def add_answer_file(_lab: Bench) -> None:
    Path("sp2.ini").write_text("[Global Properties]\ngfn_pid core password=\n", encoding="utf-8")
    catalogue = yaml.safe_load(Path("catalogue.yml").read_text(encoding="utf-8"))
    catalogue[SP2] = {"package": catalogue[SP2]["package"], "answer_file": "sp2.ini"}
    Path("catalogue.yml").write_text(yaml.safe_dump(catalogue), encoding="utf-8")


def import_the_role(_lab: Bench) -> None:
    Path("roles/ours/tasks").mkdir(parents=True)
    tasks = [{"ansible.builtin.import_role": {"name": "mailops.exchange.exchange2003_server"}}]
    Path("roles/ours/tasks/main.yml").write_text(yaml.safe_dump(tasks), encoding="utf-8")
    PLAYBOOK.write_text(yaml.safe_dump(OWN_PLAY), encoding="utf-8")


ROWS = {
    "server_2003_sp2_signs_on_demand": Row({"update": SP2, "hosts": {"s1": {"channel": "rpc"}}}, commands=READY),
    "windows_2000_has_signing_enabled": Row(
        {"update": "exchange2000-sp3", "hosts": {"s1": {"os": "2000", "smb_signing": "enabled"}}}, commands=READY
    ),
    "windows_2000_cannot_sign": Row(
        ESTATES["2000 server"],
        forget_the_choice,
        APPLY,
    ),
    "a_front_end_fails": Row(
        ESTATES["2003 front ends"],
        commands=APPLY,
        faults=[FAILS],
    ),
    "a_front_end_fails_in_a_held_pool": Row(
        ESTATES["2003 front ends"], commands=APPLY, settings={"mailops_exchange_set_failure": "hold"}, faults=[FAILS]
    ),
    "an_answer_file_has_an_empty_password": Row(ESTATES["2003 server"], add_answer_file, READY),
    "a_drained_member_has_no_cmdlets": row(
        DAG,
        "ex2",
        [
            task("server_maintenance", state="entered"),
            {"ansible.builtin.set_fact": {"mailops_exchange_shell": WRONG_ACCOUNT}},
            task("host_restart", reason="Maintenance", only_check=True),
        ],
    ),
    "the_quorum_moves_to_an_older_node": row(
        HALF_UPDATED, "n2", [task("cluster_group", name="Cluster Group", node="n1")]
    ),
    "a_virtual_server_is_to_move_to_an_older_node": row(
        HALF_UPDATED, "n2", [{**task("cluster_group", name="EVS1", node="n1"), "check_mode": True}]
    ),
    "a_back_end_follows_its_front_end": row(
        {"update": SP2, "hosts": {"fe": {"role": "front_end", "service_pack": 2}, "be": {}}}, "be", INSTALL
    ),
    "a_role_imports_the_collections": Row(ESTATES["2003 server"], import_the_role, {"own": Command(PLAYBOOK)}),
}
