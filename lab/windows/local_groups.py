# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The local groups of a host."""

from ..tables import sentence
lazy from .host import Host

#: Groups that Exchange's setup and the domain have added to a server's administrators [V, exported members of the group
#: on a server with Exchange 2019].
_GROUPS = ("Domain Admins", "Exchange Trusted Subsystem", "Organization Management")


def local_groups(host: Host) -> dict[str, tuple[str, list[str]]]:
    """Return the local groups that the lab uses: name in the host's language -> (SID, members)."""
    world = host.world
    own = [f"{host.computer_name}\\{sentence(host.language, 'administrator')}"]
    administrators = host.administrators
    domain = {account.name for account in world.accounts.values() if account.local_admin and not account.computer}
    if host.exchange_build and {*administrators} == domain:
        # The accounts are administrators through these groups, not as direct members.
        administrators = [f"{world.prefix}\\{group}" for group in _GROUPS]
    users = [f"{world.prefix}\\{sentence(host.language, 'domain_users')}"]
    return {
        sentence(host.language, "administrators"): ("S-1-5-32-544", [*own, *administrators]),
        sentence(host.language, "users"): ("S-1-5-32-545", users),
    }
