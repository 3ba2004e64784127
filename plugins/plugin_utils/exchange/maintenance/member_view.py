# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read as much of a DAG as decides whether one member may enter maintenance mode: about one cmdlet for each member.

The status of a copy includes the activation settings of its server [V, published output of
Get-MailboxDatabaseCopyStatus]. So a member's own settings and components are only read if its copies or the DAG show
anything but a member in full service, or do not show these settings.

A member that has only drained a component shows nothing there. The caller has to read the components of all members
before anything is restarted or paused: see ``Membership.members_in_maintenance``.
"""

from collections.abc import Mapping, Sequence

from ...cmdlets.result_fields import Answer
from ...cmdlets.shell import ExchangeShell
from ...dag.state import UNRESTRICTED
from ...formats.dag import DagFacts, MemberFacts
from ...wording.servers import short
from . import dags


def read_for_member(shell: ExchangeShell, dag: str, member: str, dead: Sequence[str]) -> DagFacts:
    """Return a DAG like ``dags.read_dags``, with only the settings that concern ``member``.

    Only the queues of the member's own databases are waited for. Raises Refused for an unknown DAG.
    """
    (facts,) = dags.read_until_caught_up(shell, lambda: {dag: _read_once(shell, dag, member, dead)}, member).values()
    return facts


def with_sites_and_fqdns(shell: ExchangeShell, members: Mapping[str, MemberFacts]) -> dict[str, MemberFacts]:
    """Return the members with their sites and full names, which are read if ``read_for_member`` has left them out."""
    completed = {}
    for name, facts in members.items():
        if "fqdn" in facts:
            completed[name] = facts
        else:
            completed[name] = facts | dags.site_and_fqdn(shell.one("Get-ExchangeServer", Identity=name))
    return completed


def _read_once(shell: ExchangeShell, dag: str, member: str, dead: Sequence[str]) -> DagFacts:
    (group,) = dags.read_dag_rows(shell, [dag]).values()
    names = sorted(short(server) for server in group["Servers"])
    databases, rows = dags.databases_on(shell, names, [member])

    unusual = _unusual_members(group, names, rows)
    components = {
        name: dags.component_facts(dags.read_component_rows(shell, name)) if name in unusual else MemberFacts(held={})
        for name in names
    }

    needing_settings = sorted(unusual | _switchover_candidates(member, rows))
    settings = {
        name: dags.settings_of(group, name, shell.read("Get-MailboxServer", Identity=name)) for name in needing_settings
    }
    for name, limits in settings.items():
        if limits["max_active"] is not None or limits["max_preferred"] is not None:
            # A recovery database does not count towards that limit.
            databases += shell.read("Get-MailboxDatabase", Server=name)

    facts = dags.dag_without_databases(group, settings, components, dead)
    if any(member_settings["policy"] == "IntrasiteOnly" for member_settings in settings.values()):
        facts["members"] = with_sites_and_fqdns(shell, facts["members"])
    dags.add_databases({dag: facts}, databases, rows)
    return facts


def _unusual_members(group: Answer, names: Sequence[str], rows: Sequence[Answer]) -> set[str]:
    """Return the members of which the DAG and their copies do not show that they activate databases as usual."""
    with_copies = {short(row["MailboxServer"]) for row in rows}
    running = {short(name) for name in group["OperationalServers"]}
    in_maintenance = {short(name) for name in group["ServersInMaintenance"] or []}
    usual = (with_copies & running) - in_maintenance
    for row in rows:
        is_unrestricted = row.value("AutoActivationPolicy") == UNRESTRICTED
        # None means that the copy does not show the setting.
        must_move_now = row.value("ActivationDisabledAndMoveNow")
        if not is_unrestricted or must_move_now is None or must_move_now:
            usual.discard(short(row["MailboxServer"]))
    return set(names) - usual


def _switchover_candidates(member: str, rows: Sequence[Answer]) -> set[str]:
    """Return the members whose limits of active databases count: those with a copy of one that is still active here."""
    active_here = {
        name for name, (active_server, _mounted) in dags.active_copies(rows).items() if active_server == member
    }
    return {short(row["MailboxServer"]) for row in rows if row["DatabaseName"] in active_here} - {member}
