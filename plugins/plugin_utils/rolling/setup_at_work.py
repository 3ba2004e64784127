# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Servers that cannot be planned yet, because the installer of an interrupted run is still working there.

This concerns only ``plan``, ``verify`` and check mode. A run that changes something waits for the installer first.
"""

from __future__ import annotations

from ..dag.state import Dag
from ..formats.estate import Estate
from ..formats.host import no_exchange
from ..updates.saved_progress import SETUP_AT_WORK


def set_aside(estate: Estate) -> tuple[Estate, list[str]]:
    """Return the estate without these servers and the members of their groups, and a sentence about each of them."""
    hosts = dict(estate["hosts"])
    busy = {name: facts[SETUP_AT_WORK] for name, facts in hosts.items() if facts.get(SETUP_AT_WORK)}
    if not busy:
        return {**estate, "hosts": hosts}, []
    words = [f"{name}: {each['words']}" for name, each in sorted(busy.items())]
    computers = {str(each["computer"]).upper() for each in busy.values()}
    groups = [
        members
        for name, facts in estate["dags"].items()
        if computers & (members := {member.upper() for member in Dag.read(name, facts).members})
    ]
    for name, facts in sorted(hosts.items()):
        computer = str((facts.get("exchange") or no_exchange())["computer_name"] or name).upper()
        if name in busy:
            del hosts[name]
        elif any(computer in members for members in groups):
            words.append(f"{name}: nothing is planned for it until then, because it is in the same DAG.")
            del hosts[name]
    return {**estate, "hosts": hosts}, words
