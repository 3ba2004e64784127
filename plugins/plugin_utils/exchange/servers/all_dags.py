# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read all DAGs of an organization, so that a broken one does not hide the others."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from ...cmdlets.cmdlet_errors import CmdletFailed
from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.names import quote
from ...formats.dag import DagFacts
from ...hosts.errors import HostError, Refused, Unreadable
from ...wording.names import spelled_as_in
from ...wording.servers import short
from ..maintenance.dags import read_dags


class UnreadDag(NamedTuple):
    """A DAG whose state could not be read."""

    name: str
    cause: HostError
    members: list[str]
    witness: str | None
    """Empty if it has none, and None if that could not be read either."""

    def as_error(self) -> Unreadable:
        """Return the failure with the name of the DAG, and with a remedy."""
        command = f"Get-DatabaseAvailabilityGroup {quote(self.name)} -Status"
        return Unreadable(
            f"the DAG {self.name} could not be read: {self.cause.message}",
            remedy=self.cause.remedy or f"run {command} in the Exchange Management Shell, and fix what it reports",
        )

    def check_is_unaffected(self, computers: Collection[str]) -> None:
        """Raise Unreadable if one of these computers is a member of the DAG, or may be its witness."""
        error = self.as_error()
        if self.witness is None or any(member in computers for member in self.members):
            raise error
        if self.witness in computers:
            raise Unreadable(
                f"{self.witness} is the witness server of {self.name}, and {error.message}",
                remedy=f"{error.remedy.rstrip('.')}. Or exclude {self.witness} from the run",
            )


def read_all_dags(
    shell: ExchangeShell, dead: Sequence[str], component_rows: dict[str, list[Answer]] | None = None
) -> tuple[dict[str, DagFacts], list[UnreadDag]]:
    """Return the DAGs that can be read, and the others. For the arguments, see ``read_dags``."""
    try:
        return read_dags(shell, [], dead, component_rows), []
    except CmdletFailed, Unreadable:
        members_by_dag = _read_members(shell)
        if not members_by_dag:
            raise
    dags: dict[str, DagFacts] = {}
    unread = []
    for name, members in members_by_dag.items():
        try:
            dags |= read_dags(shell, [name], dead, component_rows)
        except (CmdletFailed, Refused, Unreadable) as error:
            unread.append(UnreadDag(name, error, members, _read_witness(shell, name)))
    return dags, unread


def _read_members(shell: ExchangeShell) -> dict[str, list[str]]:
    """Return the members of each DAG. One without members has nothing to lose, and is left out."""
    members: dict[str, list[str]] = {}
    for server in shell.read("Get-MailboxServer"):
        if dag := server["DatabaseAvailabilityGroup"]:
            members.setdefault(spelled_as_in(dag, members), []).append(short(server["Name"]))
    return members


def _read_witness(shell: ExchangeShell, dag: str) -> str | None:
    """Return the witness server of a DAG without asking for its status, or None if that fails."""
    try:
        return short(shell.one("Get-DatabaseAvailabilityGroup", Identity=dag)["WitnessServer"])
    except CmdletFailed, Unreadable:
        return None
