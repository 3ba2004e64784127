# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what a run still does if it refuses the content of its plan while servers are out of service."""

from __future__ import annotations

from collections.abc import Mapping

from ..formats.host import HostFacts
from ..updates.server_state import server_state
from .data_format import Plan, Refusal
from .server_summary import summarise


def restoration(plan: Plan, hosts: Mapping[str, HostFacts], why: str) -> Refusal:
    """Return the key ``refusal`` of the plan, in the form of a failed preflight check. Empty if the run can just fail.

    It can if no server is out of service, or only those that the role exchange_recovery restores without a plan.
    ``hosts``: the data of each server.
    """
    states = {host: server_state(facts) for host, facts in hosts.items() if host in plan["final"]["hosts"]}
    away = [
        host for host, own in states.items() if hosts[host].get("under_way") or own.maintained or own.out or own.lacking
    ]
    summaries = [summarise(hosts[host]) for host in away if states[host].maintained]
    if sum(each["modern"] and each["without_mail"] for each in summaries) == len(away):
        return {}
    # A server that is partly updated cannot be put back, nor can a node whose cluster depends on its update.
    finished = [host for host in away if states[host].installer_started or plan["clusters"].get(host)]
    held = [host for host in states if host not in finished]
    together = [host for wave in plan["waves"][: plan["front_waves"]] for host in wave]
    return {
        "id": "plan",
        "holds": held,
        "holds_in_pool": [host for host in held if host not in together],
        "puts_back": [host for host in away if host not in finished],
        "msg": f"{why} This run only brings {', '.join(away)} back into service, and runs no hooks.",
    }
