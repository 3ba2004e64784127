# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a front-end leaves its pool again, because its Setup was reported as failed after it had rejoined.

Mail never waits for the confirmation of a Setup, so a member rejoins without one. No pool is emptied for such a report.
"""

from ..rolling.confirmations import is_unconfirmed
from .pool_return import LEFT, UPDATED
from .progress import ROTATION, Hosts

ASKED = "exchange_roll_asked"
"""The registered result of ``setup_confirmation``, on the host that has asked."""


def leaves_pool_again(hosts: Hosts) -> bool:
    """Return whether the host serves in a pool with a Setup that is reported as failed, beside a confirmed member."""
    members = next((names for names in hosts.plan["load_balanced"].values() if hosts.name in names), None)
    if members is None:
        return False
    reported = {hosts.fact(name, ASKED).get("details", {}).get("failed_setup_of") for name in hosts.play}
    if hosts.name not in reported or not _is_in_pool(hosts, hosts.name):
        return False
    return any(_is_in_pool(hosts, name) and _is_confirmed(hosts, name) for name in members if name not in reported)


def _is_in_pool(hosts: Hosts, name: str) -> bool:
    """Return whether a member is in its pool, unless it has failed while it was joining."""
    rotation = hosts.fact(name, ROTATION)
    if rotation.get("method") == "none":
        return False
    return bool(hosts.fact(name, UPDATED)) if hosts.fact(name, LEFT) else rotation.get("state") == "in"


def _is_confirmed(hosts: Hosts, name: str) -> bool:
    """Return whether no doubt is left about the last Setup of a member."""
    if hosts.fact(name, LEFT):
        # The confirmation is a part of its update.
        return hosts.state(name).status == "updated"
    facts = hosts.host_facts(name)
    if "exchange" not in facts or facts["exchange"].get("failed_setup"):
        return False
    answer = hosts.fact(name, ASKED)
    return not is_unconfirmed(facts) or (bool(answer) and not (answer.get("failed") or answer.get("unreachable")))
