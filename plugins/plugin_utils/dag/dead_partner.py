# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for a DAG whose other members have died. Only a person may decide to lose mail, so no run does this."""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from .names import quote

_WITH_LOSS = (
    "-MountDialOverride BestEffort -SkipActiveCopyChecks -SkipClientExperienceChecks -SkipHealthChecks -SkipLagChecks"
)
"""[V, Microsoft's "Activate a lagged mailbox database copy"]. No other value mounts a copy that lacks over 12 logs."""
_NOT_A_COUNT = 2**62
"""Exchange reports a copy queue of nearly 2**63 if it no longer knows the last log of the active copy [R]."""

IF_QUORUM_STAYS_LOST = (
    "Only if other members stay down, and no database mounts for lack of quorum, follow Microsoft's \"Datacenter "
    'switchovers" (https://learn.microsoft.com/exchange/high-availability/manage-ha/datacenter-switchovers), which '
    "can lose mail"
)


class StrandedDatabase(NamedTuple):
    """A database whose member is down, and which Exchange has refused to activate on another one."""

    name: str
    down_member: str
    member: str
    """The member with another copy."""
    copy_queue: int | None
    """The log files that this copy lacks, as far as it knows."""
    refusal: str

    @property
    def problem(self) -> str:
        """The problem in words, for the last lines."""
        return f"NO MAIL: {self.name} is on {self.down_member}, which is down, and cannot be moved ({self.refusal})"

    @property
    def command(self) -> str:
        """The command that mounts the other copy, whatever that loses."""
        return f"Move-ActiveMailboxDatabase {quote(self.name)} -ActivateOnServer {quote(self.member)} {_WITH_LOSS}"


def stranded_remedy(databases: Sequence[StrandedDatabase]) -> str:
    """Return how to mount such databases: without a loss, or else by Microsoft's command, with what that loses."""
    down_members = ", ".join(sorted({database.down_member for database in databases}))
    losses = "; ".join(f"{database.name}: {_loss(database.copy_queue)}" for database in databases)
    commands = "".join(f"{database.command}; " for database in databases)
    return (
        f"first bring {down_members} back, which loses nothing. If that is impossible, and "
        "Get-MailboxDatabaseCopyStatus still shows no mounted copy, you can mount the other one, and LOSE the latest "
        f"changes to its mailboxes ({losses}): {commands}{_keep_disks(down_members)}"
    )


def describe_own_failover(database: str, down_member: str, active_member: str) -> str:
    """Return the follow-up task for a database that was activated after the run's lossless move was refused."""
    return (
        f"{database} has failed over to {active_member} by itself, because {down_member} is down. It may lack its "
        f"latest changes, as far as AutoDatabaseMountDial allows; {_keep_disks(down_member)}."
    )


def problem_after_mount(down_members: Mapping[str, str], active_members: Mapping[str, str]) -> dict[str, str]:
    """Return ``what`` and ``remedy`` for stranded databases that are mounted again. Both arguments are by database."""
    failovers = [
        describe_own_failover(name, member, active_members[name])
        for name, member in down_members.items()
        if active_members[name] != member
    ]
    what = f"Mail is back for {', '.join(down_members)}, which Exchange had refused to move without a loss."
    return {"what": what, "remedy": " ".join(failovers)}


def _keep_disks(members: str) -> str:
    """Safety Net is on the server that has handled a message, and a drained one has no shadow [V, "Safety Net"]."""
    return f"the lost messages may exist only on {members}, so keep its disks"


def _loss(copy_queue: int | None) -> str:
    if not copy_queue or copy_queue >= _NOT_A_COUNT:
        return "an unknown amount"
    return f"at least {copy_queue} MB of log files"
