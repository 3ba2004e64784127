# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Servers that cannot be planned yet, because the installer of an interrupted run is still working there.

This concerns only ``plan``, ``verify`` and check mode. A run that changes something waits for the installer first.
"""

from ..dag.state import Dag
from ..formats.estate import Estate
from ..formats.host import no_exchange
from ..updates.saved_progress import SETUP_AT_WORK


def without_busy_servers(estate: Estate) -> tuple[Estate, list[str]]:
    """Return the estate without these servers and the members of their DAGs, and a sentence about each of them."""
    hosts = dict(estate["hosts"])
    running_installers = {name: facts[SETUP_AT_WORK] for name, facts in hosts.items() if facts.get(SETUP_AT_WORK)}
    if not running_installers:
        return {**estate, "hosts": hosts}, []
    sentences = [f"{name}: {installer['words']}" for name, installer in sorted(running_installers.items())]
    busy_computers = {str(installer["computer"]).upper() for installer in running_installers.values()}
    members_of_busy_dags: set[str] = set()
    for name, dag_facts in estate["dags"].items():
        members = {member.upper() for member in Dag.read(name, dag_facts).members}
        if busy_computers & members:
            members_of_busy_dags |= members
    for name, facts in sorted(hosts.items()):
        computer = str((facts.get("exchange") or no_exchange())["computer_name"] or name).upper()
        if name in running_installers:
            del hosts[name]
        elif computer in members_of_busy_dags:
            sentences.append(f"{name}: nothing is planned for it until then, because it is in the same DAG.")
            del hosts[name]
    return {**estate, "hosts": hosts}, sentences
