# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the restrictions of a server of Exchange 2013 or later, one sentence each.

Two results can be compared: a sentence that is missing in the later one was lifted, a new one was added.
"""

lazy from ..powershell.organization import Organization, Server
lazy from ..windows.host import Host

ACTIVE = "Active"
PAUSED = "its node is paused"
#: Requester with which setup takes components offline. If setup fails halfway they stay so, and may be brought back.
_OF_SETUP = " for Functional"
_OF_ITS_SITE = "its activation is limited to its own site"
_BLOCKED = "its activation is blocked"
_POLICIES = {"IntrasiteOnly": _OF_ITS_SITE, "Blocked": _BLOCKED}
_SUSPENDED = ("Suspended", "FailedAndSuspended")


def restrictions(organization: Organization, server: Server, host: Host) -> frozenset[str]:
    """Return the restrictions of a server."""
    found = {
        f"{component} is {state} for {requester}"
        for component, states in server.components.items()
        for requester, state in states.items()
        if state != ACTIVE
    }
    if server.activation_policy in _POLICIES:
        found.add(_POLICIES[server.activation_policy])

    if server.move_now:
        found.add("it is set to move its active databases off")
    if server.max_active is not None:
        found.add(f"it is limited to {server.max_active} active databases")

    # A dismounted database counts for its original server, wherever it was moved since.
    homes = (each for each in organization.databases if each.home.server == server.name)
    found |= {f"{database.name} is dismounted" for database in homes if database.dismounted}
    dag = organization.dag_of(server)
    if dag is None:
        return frozenset(found)

    if host in host.world.failover[dag.name].paused:
        found.add(PAUSED)
    for database in dag.databases:
        copy = database.copy_on(server.name)
        if copy is not None and copy.lasting in _SUSPENDED:
            found.add(suspended(database.name))
        elif copy is not None and copy.activation_suspended:
            found.add(f"the activation of its copy of {database.name} is suspended")

    return frozenset(found)


def suspended(database: str) -> str:
    """Return the restriction for a suspended copy of a database."""
    return f"its copy of {database} is suspended"


def lifted(before: frozenset[str], now: frozenset[str]) -> frozenset[str]:
    """Return the restrictions of others that were lifted. "Blocked" includes that for databases of other sites."""
    kept = now | {_OF_ITS_SITE} if _BLOCKED in now else now
    return frozenset(each for each in before - kept if not each.endswith(_OF_SETUP))
