# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The context of a program on a host: an account, its logon session, its environment."""

from dataclasses import dataclass, field

from . import rights
from .environment import environment, is_system, profile_of
lazy from ..world import World
lazy from .host import Host, Process
lazy from .scratch import Job

PASSWORD_EXPIRED = 1330
ACCOUNT_LOCKED_OUT = 1909


@dataclass
class Account:
    """An account of the domain, or a local account of ``computer`` if that is set.

    `filtered`: User Account Control removes administrator rights from remote logons, as it does for local accounts
    unless LocalAccountTokenFilterPolicy is set [V, the vendor's documents on WinRM].
    """

    name: str
    password: str
    local_admin: bool = False
    exchange_admin: bool = False
    organization_admin: bool = False
    #: Groups of the forest and the domain, by the last number (RID) of their identifiers.
    groups: tuple[int, ...] = ()
    locked: bool = False
    expired: bool = False
    computer: str = ""
    filtered: bool = False

    @property
    def refusal(self) -> int:
        """The Win32 error of every logon with the right password, or 0 if there is none."""
        return ACCOUNT_LOCKED_OUT if self.locked else PASSWORD_EXPIRED if self.expired else 0


@dataclass
class Context:
    """The context of a program. `logon`: network, batch, service or interactive.

    `session` identifies the logon session, which owns the connections to shares; a copy keeps it. `terminal`: the
    session of Terminal Services, 0 for the console.
    """

    world: World
    host: Host
    user: str
    logon: str = "network"
    environment: dict[str, str] = field(default_factory=dict)
    cwd: str = "C:\\"
    session: str = ""
    terminal: int = 0
    process: Process | None = None
    job: Job | None = None
    #: The identity that the file rights of the host are checked against.
    token: rights.Token = rights.ADMINISTRATOR

    @property
    def credentials(self) -> str | None:
        """The account that another server sees, or None for a network logon, which has no credentials to pass on."""
        return None if self.logon == "network" else self.user

    @property
    def account(self) -> Account | None:
        """The account, or None for the system account."""
        return self.world.accounts.get(self.user.lower())

    @property
    def interactive(self) -> bool:
        """True if a user sees the windows."""
        return self.logon == "interactive"


def make_context(
    host: Host, user: str, logon: str = "network", cwd: str | None = None, *, elevated: bool = True
) -> Context:
    """Return a new logon session of `user` on `host` with the usual environment.

    If not `elevated`, the session lacks the administrator rights that the account may have.
    """
    world = host.world
    variables = environment(host, user)
    world.sessions += 1
    # the system account has a single logon session (999), so all its programs share the connections [V, documented]
    session = "system" if is_system(user) else f"session-{world.sessions}"
    token = rights.token_of(host, user, elevated=elevated)
    if token.rights is not None and token.sids is not None:
        own = host.files.entry(profile_of(host, user))
        own.rights = own.rights or rights.profile(token.rights.owner)
    return Context(world, host, user, logon, variables, cwd or variables["USERPROFILE"], session, token=token)
