# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples of the public modules, each with an estate. A comment in the first column begins an example."""

import re
import shutil
from importlib import import_module
from pathlib import Path
from typing import Any

import yaml

from ansible_collections.mailops.exchange.tests.support.estates import topologies
from ansible_collections.mailops.exchange.tests.support.playbooks.user_tasks import CLUSTER, DAG, Site, estate

MEMBER = (DAG, "ex1")
ACTIVE = (CLUSTER, "n1")
PASSIVE = (CLUSTER, "n2")
UPDATED = {**CLUSTER, "hosts": {**CLUSTER["hosts"], "n2": {"cluster": "mail", "service_pack": 2}}}, "n2"
SINGLE = {"update": "exchange2003-sp2", "hosts": {"mbx1": {"setup": {"exit_code": 3010}}}}, "mbx1"
CONNECTOR = (estate("connector"), "mbx1")
EXCHANGE55 = (estate("exchange55_single"), "mbx1")
FRONT_END = (estate("front_ends"), "fe1")
CUMULATIVE = (estate("exchange_cu"), "ex1")
UNPREPARED = ({**CUMULATIVE[0], "directory": {"prepared_for": "exchange2019-cu14"}}, "ex1")
MONITORED = {**SINGLE[0], "hosts": {"mbx1": {"services": {"SNMP": "running"}}}}, "mbx1"
UPDATED55 = {"update": "exchange55-sp4", "hosts": {"mbx1": {"os": "nt4", "service_pack": 4}}}, "mbx1"
WHERE = {
    "adc_info": [CONNECTOR],
    "adc_schema_maps": [CONNECTOR, CONNECTOR],
    "adc_upgrade": [CONNECTOR, (estate("connector_custom"), "mbx1")],
    "cluster_group": [ACTIVE],
    "cluster_info": [ACTIVE],
    "cluster_owners": [ACTIVE],
    "cluster_resource": [ACTIVE],
    "cluster_service": [PASSIVE, ACTIVE],
    "connection_doctor": [SINGLE],
    "dag_hold": [MEMBER],
    "dag_info": [MEMBER],
    "database_info": [MEMBER],
    "database_move": [MEMBER],
    "directory_info": [MEMBER, CUMULATIVE],
    "directory_preparation": [UNPREPARED, UNPREPARED],
    "exchange_addon": [EXCHANGE55],
    "exchange_info": [MEMBER, SINGLE],
    "exchange_services": [EXCHANGE55],
    "host_restart": [PASSIVE, MEMBER, SINGLE],
    "interfering_services": [MONITORED, MEMBER],
    "mail_test": [({**DAG, "mail_test": "mailtest@contoso.example"}, "ex1")],
    "nlb_info": [FRONT_END],
    "nlb_node": [FRONT_END],
    "organization_info": [MEMBER],
    "patch_report": [MEMBER],
    "performance_optimizer": [UPDATED55, EXCHANGE55],
    "server_check": [MEMBER],
    "server_maintenance": [MEMBER, MEMBER],
    "setup_log_info": [MEMBER],
    "update_install": [SINGLE, MEMBER, (topologies.ESTATES["5.5 cluster"], "n1")],
    "update_package": [MEMBER, SINGLE],
    "virtual_server": [UPDATED, PASSIVE, UPDATED, UPDATED, (estate("exchange2000_active_passive"), "n2")],
    "web_test": [MEMBER],
}
"""Module -> the estate and the host of each of its examples."""


def documentation(name: str) -> Any:
    return import_module(f"ansible_collections.mailops.exchange.plugins.modules.{name}")


def examples(name: str) -> list[str]:
    return [text for text in re.split(r"(?m)^#.*$", documentation(name).EXAMPLES) if yaml.safe_load(text)]


def at_site(text: str, here: Site, folder: Path) -> list[dict[str, Any]]:
    """Return the tasks of an example with the lab's addresses, accounts, paths and switch for an unattended Setup."""
    lab = here.lab
    own = {
        "ldap://dc1.contoso.example": f"ldap://{lab.controller_address}:{lab.ldap_port}",
        "reader@contoso.example": "exsetup@contoso.example",
        "reader@CONTOSO.EXAMPLE": "CONTOSO\\exsetup",
        "exadmin@CONTOSO.EXAMPLE": "CONTOSO\\exsetup",
        "/var/lib/node_exporter": str(folder),
        "/our-answers": "/unattend",
    }
    for example, value in own.items():
        text = text.replace(example, value)
    tasks: list[dict[str, Any]] = yaml.safe_load(text)
    for arguments in (value for task in tasks for value in task.values() if isinstance(value, dict)):
        if "servers" in arguments:
            arguments["servers"] = [lab.world.hosts[name.partition(".")[0]].address for name in arguments["servers"]]
    return tasks


def provide_files_and_vault(here: Site, folder: Path) -> dict[str, str]:
    """Write the catalogue file of the examples, and return their passwords."""
    shutil.copy(folder / "catalogue.yml", folder / "our-updates.yml")
    vault = {f"vault_{each}_password": here.lab.password("exsetup") for each in ("reader", "setup", "exadmin")}
    return vault | {"vault_share_password": here.lab.password("updshare")}
