# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preflight check on the preparation of Active Directory for cumulative updates of Exchange 2013 and later."""

from collections.abc import Iterator

from ..updates import domain_hardening
from ..updates.cumulative import DIRECTORY_PARTS
from ..updates.directory_requirements import (
    PendingPreparation,
    find_pending_preparation,
    hosts_able_to_prepare,
    lagging_controllers,
    most_demanding_update,
    why_no_host_can_prepare,
)
from ..updates.kinds import kind_of
from ..updates.unreadable_directory import unknown_preparation_reason
from ..wording.lists import join_names
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View
from .run import SPECIFY_DIRECTORY

_PART_NAMES = {"schema": "the schema", "organization": "the organisation", "domain": "the domain"}
_ALLOW_LDAP = (
    "Allow LDAP from the control node to them, or list the relevant domain controllers in "
    "mailops_exchange_directory_controllers."
)
_PREPARATION_SETTING = "mailops_exchange_directory_preparation"


def directory_prepared(view: View) -> Iterator[Finding]:
    """Check that Active Directory is prepared for the newest cumulative update, or that the run can prepare it."""
    domain_members = {host: facts for host, facts in view.hosts_to_update.items() if not view.is_edge(host)}
    yield from _domain_hardening_findings(view, list(domain_members))

    hosts = {
        host: facts
        for host, facts in domain_members.items()
        if any(kind_of(entry).prepares_directory for entry in view.chain(host))
    }
    update = most_demanding_update(entry for host in hosts for entry in view.chain(host))
    if update is None:
        return

    title = update["title"]
    preparation = view.directory["preparation"] if view.directory else None
    if view.directory and (problem := unknown_preparation_reason(view.directory)):
        why, remedy = problem
        yield Finding("", FAILED, f"it is unknown whether Active Directory is prepared for {title}: {why}", remedy)
        return
    if preparation is None:
        yield Finding(
            "",
            FAILED,
            f"it is unknown whether Active Directory is prepared for {title}"
            + (f": {view.directory_error}" if view.directory_error else ""),
            view.directory_remedy or SPECIFY_DIRECTORY,
        )
        return

    due = find_pending_preparation(update, preparation)
    if due is None:
        if unreadable := lagging_controllers(update, preparation):
            doubt = f"whether {join_names(list(unreadable))} shows it is unknown: {'; '.join(unreadable.values())}"
            yield Finding("", WARNING, f"prepared for {title}; {doubt}", _ALLOW_LDAP)
        else:
            yield Finding("", PASSED, f"prepared for {title}")
        return

    servers = {host: facts["exchange"] for host, facts in hosts.items()}
    suitable_hosts = hosts_able_to_prepare(due, servers, preparation.get("sites", {}))
    yield _evaluate_preparation(view, due, suitable_hosts, why_no_host_can_prepare(due, servers, preparation))
    if due.master_at_risk:
        yield Finding(
            due.master_at_risk,
            WARNING,
            "the schema master runs Windows Server 2025: extending the schema there can stop replication",
            "Make sure that it has KB5068861 (November 2025) or a later update before the run begins.",
        )


def new_update(view: View) -> Iterator[Finding]:
    """Check that a person has looked up the requirements of a cumulative update that the catalogue does not know."""
    updates = [update for host in view.hosts_to_update if not view.is_edge(host) for update in view.chain(host)]
    unknown_updates = {
        str(update["id"]): update
        for update in updates
        if kind_of(update).is_cumulative_update and update["directory"] is None
    }
    if not unknown_updates:
        return

    preparation = view.directory["preparation"] if view.directory else None
    controllers = preparation.get("controllers", []) if preparation else []
    domains = tuple(sorted({str(controller["domain"]) for controller in controllers}))
    # All parts are listed, because setup skips those that are already prepared.
    first_domain = domains[0] if domains else ""
    preparations = [
        PendingPreparation(
            update=update, parts=DIRECTORY_PARTS, domains=domains, lowest_numbers={}, master_domain=first_domain
        )
        for update in unknown_updates.values()
    ]
    commands = [command for pending in preparations for command in pending.commands()]

    titles = join_names([str(update["title"]) for update in unknown_updates.values()])
    keys = list(unknown_updates)
    yield Finding(
        "",
        FAILED,
        f"the Active Directory and Windows requirements of {titles} are unknown, and nobody has confirmed that they "
        "are met",
        "See Microsoft's pages on preparing Active Directory and on prerequisites. If Active Directory needs "
        f"preparing, do that first: {' and '.join(commands)}, as a member of {preparations[0].rights}, on "
        f"{preparations[0].place}. Then confirm it. Or specify its "
        f"three version numbers in a catalogue file, and the run prepares it: {keys[0]}: "
        f"{{directory: {{schema: N, organization: N, domain: N}}}}.",
        updates=tuple(keys),
    )


def _domain_hardening_findings(view: View, hosts: list[str]) -> Iterator[Finding]:
    """Yield the manual preparation that updates since May 2022 leave. It never fails, as it is due after them."""
    remaining = domain_hardening.remaining_preparation(view.directory, {host: view.chain(host) for host in hosts})
    if remaining is None:
        return
    if remaining.domains:
        text = (
            f"{join_names(remaining.domains)}: not prepared against {domain_hardening.VULNERABILITY}, which an update "
            "alone does not fix"
        )
        yield Finding("", WARNING, text, f"After the run, run {remaining.instructions}.")
    if remaining.unknown:
        why = "; ".join(f"{name}: {problem}" for name, problem in remaining.unknown.items())
        yield Finding(
            "",
            INFORMATION,
            f"whether all domains are prepared against {domain_hardening.VULNERABILITY} is unknown: {why}",
            f"Microsoft's HealthChecker.ps1 reports it. If a domain is vulnerable, run {remaining.instructions}.",
        )


def _evaluate_preparation(view: View, due: PendingPreparation, suitable_hosts: list[str], why_no_host: str) -> Finding:
    """Evaluate whether the run can do the remaining preparation. ``why_no_host``: why no host is suitable."""
    title = due.update["title"]
    logon = view.logon
    if due.unreadable_controllers:
        why = "; ".join(f"{name}: {problem}" for name, problem in due.unreadable_controllers.items())
        text = (
            f"the run has to verify that every domain controller is prepared for {title}, and cannot read some: {why}"
        )
        return Finding("", FAILED, text, _ALLOW_LDAP)
    if not due.parts:
        text = f"prepared for {title}; the run waits first until {join_names(due.lagging_controllers)} shows it, too"
        return Finding("", INFORMATION, text)

    unprepared = f"{join_names([_PART_NAMES[part] for part in due.parts])} of Active Directory"
    unprepared += f" {'is' if len(due.parts) == 1 else 'are'} not prepared for {title}"
    command = " and ".join(due.commands())
    manual_remedy = f"Prepare it first with {command}, as a member of {due.rights}, on {due.place}"
    if view.directory_preparation == "person":
        text = f"{unprepared}; the run first asks you to do it: {command}, as a member of {due.rights}, on {due.place}"
        return Finding("", INFORMATION, text)
    if not suitable_hosts:
        remedy = f"{manual_remedy}; or set {_PREPARATION_SETTING} to person, and the run asks for it and waits."
        return Finding("", FAILED, f"{unprepared}, and {why_no_host}", remedy)

    setup_account = view.job_account(suitable_hosts[0])
    if not setup_account:
        remedy = (
            f"Specify one (mailops_exchange_setup_user), or set {_PREPARATION_SETTING} to person. {manual_remedy} "
            "otherwise."
        )
        return Finding("", FAILED, f"{unprepared}, and no setup account is specified to do it", remedy)
    if (groups := logon.get("groups")) is None:
        text = (
            f"{unprepared}; the run does it first, on {suitable_hosts[0]}. Whether {setup_account} is a member of "
            f"{due.rights} is unknown"
        )
        return Finding("", WARNING, text, f"Make sure that it is. {manual_remedy} otherwise.")
    if missing_groups := due.missing_groups(groups):
        remedy = f"Add it for the maintenance window. Or: {manual_remedy[0].lower()}{manual_remedy[1:]}."
        return Finding(
            "", FAILED, f"{unprepared}, and {setup_account} is not a member of {' and '.join(missing_groups)}", remedy
        )
    return Finding("", INFORMATION, f"{unprepared}; the run does it first, on {suitable_hosts[0]} as {setup_account}")
