# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers of the lab that the tests of several modules use, and the commands that they have received."""

import json
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any
from unittest.mock import patch

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.lab.windows.host import Host
from ansible_collections.mailops.exchange.lab.world import World
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base import action as base_action
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.hosts.rpc.session import open_files
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import make, on
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

#: Levels of Exchange 2003, as a step of a plan has them.
SP1 = {"service_pack": 1, "build": 7226, "hotfixes": ["KB831464"]}
SP2 = {"service_pack": 2, "build": 7638, "hotfixes": ["KB831464"]}


def server_session(update: str = "exchange2003-sp2", **mbx1: Any) -> LabSession:
    """Return a session to the standalone server mbx1, which has Exchange 2003 SP1 unless its settings differ."""
    return LabSession(world_of({"update": update, "hosts": {"mbx1": {"hotfixes": ["KB831464"], **mbx1}}}), "mbx1")


def node_session(name: str) -> LabSession:
    """Return a session to n1 or n2 of an Exchange 2003 cluster. N1 has the quorum and the virtual server EVS1."""
    return LabSession(world_of(CLUSTER), name)


def pool_session(name: str = "fe1") -> LabSession:
    """Return a session to an estate with the front-ends fe1 and fe2 in the pool web, and the back-end mbx1."""
    hosts: dict[str, Any] = {each: {"role": "front_end", "load_balanced": "web"} for each in ("fe1", "fe2")}
    return LabSession(world_of({"update": "exchange2003-sp2", "hosts": {**hosts, "mbx1": {}}}), name)


def machine(session: LabSession) -> Host:
    """Return the lab's machine at the other end of a session."""
    return session.world.hosts[session.host]


def run_task(
    session: LabSession, action: type[Any], options: dict[str, Any], check_mode: bool = False
) -> dict[str, Any]:
    """Run an action for the host of a session, which collects the lines. Like a real task, it logs on again."""
    task_session = LabSession(session.world, session.host)
    task_session.lines = session.lines
    return on(task_session, action, options, check=check_mode)


def run_task_with_smb(lab: Lab, action: type[Any], options: dict[str, Any]) -> dict[str, Any]:
    """Run an action for mbx1, with a connection that copies files of the control node over SMB."""
    task = make(action, options, LabSession(lab.world, "mbx1"))
    task._connection.open_files = lambda session: open_files(
        lab.world.hosts["mbx1"].address, session.user, lab.password("exadmin"), port=lab.smb_port, clock=session.clock
    )
    return task.run(task_vars={"inventory_hostname": "mbx1"})


def changes(world: World) -> list[str]:
    """Return the calls that have changed a server."""
    return [entry["call"] for entry in world.journal.entries if entry["changes"]]


def cluster_commands(node: LabSession) -> list[str]:
    """Return the commands that have changed the cluster, without their timeouts."""
    return [line.partition(" /wait:")[0] for line in node.changes]


def setup_account(world: World) -> dict[str, str]:
    """Return the account for installers, as options."""
    account = world.accounts[world.account_key("exsetup")]
    return {"account": account.name, "password": account.password}


def directory_options(lab: Lab, folder: Path) -> dict[str, str]:
    """Return the option ``directory``, and write the certificate of the lab's CA into the folder."""
    certificate = folder / "ca.pem"
    certificate.write_text(lab.authority.pem, encoding="ascii")
    return {
        "uri": f"ldaps://{lab.controller_address}:{lab.ldaps_port}",
        "user": "exadmin@contoso.example",
        "password": lab.password("exadmin"),
        "ca_file": str(certificate),
    }


def site_catalogue(folder: Path, update: str, **entry: Any) -> list[str]:
    """Write a catalogue file with one entry, and return the option ``catalogue``."""
    path = folder / "updates.yml"
    path.write_text(json.dumps({update: entry}), encoding="utf-8")
    return [str(path)]


def in_our_role() -> AbstractContextManager[Any]:
    """Let each task count as one of the collection's roles, instead of a user's."""
    return patch.multiple(base_action, is_our_task=lambda task: True, is_custom_task=lambda task: False)
