# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gate on the preparation of Active Directory for cumulative updates of Exchange 2013 and later (D8)."""

from __future__ import annotations

from collections.abc import Iterator

from ..updates import domain_hardening
from ..updates.cumulative import PARTS
from ..updates.directory_requirements import Due, find_due, fitting, late, newest, why_no_server
from ..updates.kinds import kind_of
from ..updates.unreadable_directory import unknown_preparation_reason
from .model import FAILED, INFORMATION, PASSED, WARNING, Finding, View, join_names

_WORDS = {"schema": "the schema", "organization": "the organisation", "domain": "the domain"}
_REACH = (
    "Allow LDAP from the control node to them, or list the relevant domain controllers in "
    "mailops_exchange_directory_controllers."
)
_STATEMENTS = "mailops_exchange_statements"
_SETTING = "mailops_exchange_directory_preparation"


def directory_prepared(view: View) -> Iterator[Finding]:
    """Check that Active Directory is prepared for the newest cumulative update, or that the run can prepare it."""
    within = {host: facts for host, facts in view.open.items() if not view.is_edge(host)}
    yield from _for_may_2022(view, list(within))
    hosts = {
        host: facts
        for host, facts in within.items()
        if any(kind_of(each).prepares_directory for each in view.chain(host))
    }
    update = newest(each for host in hosts for each in view.chain(host))
    if update is None:
        return
    title, preparation = update["title"], view.directory["preparation"] if view.directory else None
    if view.directory and (open_question := unknown_preparation_reason(view.directory)):
        why, remedy = open_question
        yield Finding("", FAILED, f"it is unknown whether Active Directory is prepared for {title}: {why}", remedy)
        return
    if preparation is None:
        yield Finding(
            "",
            FAILED,
            f"it is unknown whether Active Directory is prepared for {title}"
            + (f": {view.directory_error}" if view.directory_error else ""),
            view.directory_remedy
            or (
                "Specify a domain controller and an account that can read the Active Directory configuration "
                "(mailops_exchange_directory: uri, user, password, ca_file)."
            ),
        )
        return
    due, silent = find_due(update, preparation), late(update, preparation)
    if due is None:
        text = f"prepared for {title}"
        unknown = f"; whether {join_names(list(silent))} shows it is unknown: {'; '.join(silent.values())}"
        yield Finding("", WARNING, text + unknown, _REACH) if silent else Finding("", PASSED, text)
        return
    servers = {host: each["exchange"] for host, each in hosts.items()}
    places = fitting(due, servers, preparation.get("sites", {}))
    yield _judge_preparation(view, due, places, why_no_server(due, servers, preparation))
    if due.master:
        yield Finding(
            due.master,
            WARNING,
            "the schema master runs Windows Server 2025: extending the schema there can stop replication",
            "Make sure that it has KB5068861 (November 2025) or a later update before the run begins.",
        )


def new_update(view: View) -> Iterator[Finding]:
    """Check that a person has looked up the requirements of a cumulative update that the catalogue does not know."""
    chains = [(host, update) for host in view.open if not view.is_edge(host) for update in view.chain(host)]
    new = {
        str(update["id"]): update for unused, update in chains if kind_of(update).whole and update["directory"] is None
    }
    if not new:
        return
    preparation = view.directory["preparation"] if view.directory else None
    controllers = preparation.get("controllers", []) if preparation else []
    domains = tuple(sorted({str(each["domain"]) for each in controllers}))
    # All parts are listed, because setup skips those that are already prepared.
    due = [Due(update, PARTS, domains, {}, home=(*domains, "")[0]) for update in new.values()]
    commands = [command for each in due for command in each.commands()]
    titles, keys = join_names([str(update["title"]) for update in new.values()]), list(new)
    yield Finding(
        "",
        FAILED,
        f"the Active Directory and Windows requirements of {titles} are unknown, and nobody has confirmed that they "
        "are met",
        "See Microsoft's pages on preparing Active Directory and on prerequisites. If Active Directory needs "
        f"preparing, do that first: {' and '.join(commands)}, as a member of {due[0].rights}, on {due[0].place}. "
        f"Then confirm it ({_STATEMENTS}, gate new_update: who, when, what). Or specify its three version numbers in "
        f"a catalogue file, and the run prepares it: {keys[0]}: {{directory: {{schema: N, organization: N, domain: "
        f"N}}}}.",
        updates=tuple(keys),
    )


def _for_may_2022(view: View, hosts: list[str]) -> Iterator[Finding]:
    """Yield the manual preparation that updates since May 2022 leave. It closes no gate, as it is due after them."""
    remaining = domain_hardening.remaining_preparation(view.directory, {host: view.chain(host) for host in hosts})
    if remaining is None:
        return
    if remaining.domains:
        text = (
            f"{join_names(remaining.domains)}: not prepared against {domain_hardening.NAME}, which an update alone "
            "does not fix"
        )
        yield Finding("", WARNING, text, f"After the run, run {remaining.how}.")
    if remaining.unknown:
        why = "; ".join(f"{name}: {problem}" for name, problem in remaining.unknown.items())
        yield Finding(
            "",
            INFORMATION,
            f"whether all domains are prepared against {domain_hardening.NAME} is unknown: {why}",
            f"Microsoft's HealthChecker.ps1 reports it. If a domain is vulnerable, run {remaining.how}.",
        )


def _judge_preparation(view: View, due: Due, places: list[str], why_none: str) -> Finding:
    """Judge whether the run can do the remaining preparation. ``why_none``: the reason if there are no places."""
    title, account = due.update["title"], view.logon
    if due.silent:
        why = "; ".join(f"{name}: {problem}" for name, problem in due.silent.items())
        text = (
            f"the run has to verify that every domain controller is prepared for {title}, and cannot read some: {why}"
        )
        return Finding("", FAILED, text, _REACH)
    if not due.parts:
        text = f"prepared for {title}; the run waits first until {join_names(due.behind)} shows it, too"
        return Finding("", INFORMATION, text)
    missing = f"{join_names([_WORDS[part] for part in due.parts])} of Active Directory"
    missing += f" {'is' if len(due.parts) == 1 else 'are'} not prepared for {title}"
    command = " and ".join(due.commands())
    by_hand = f"Prepare it first with {command}, as a member of {due.rights}, on {due.place}"
    if view.directory_preparation == "person":
        text = f"{missing}; the run first asks you to do it: {command}, as a member of {due.rights}, on {due.place}"
        return Finding("", INFORMATION, text)
    if not places:
        remedy = f"{by_hand}; or set {_SETTING} to person, and the run asks for it and waits."
        return Finding("", FAILED, f"{missing}, and {why_none}", remedy)
    who = view.job_account(places[0])
    if not who:
        remedy = f"Specify one (mailops_exchange_setup_user), or set {_SETTING} to person. {by_hand} otherwise."
        return Finding("", FAILED, f"{missing}, and no setup account is specified to do it", remedy)
    if (groups := account.get("groups")) is None:
        text = f"{missing}; the run does it first, on {places[0]}. Whether {who} is a member of {due.rights} is unknown"
        return Finding("", WARNING, text, f"Make sure that it is. {by_hand} otherwise.")
    if lacks := due.lacks(groups):
        remedy = f"Add it for the maintenance window. Or: {by_hand[0].lower()}{by_hand[1:]}."
        return Finding("", FAILED, f"{missing}, and {who} is not a member of {' and '.join(lacks)}", remedy)
    return Finding("", INFORMATION, f"{missing}; the run does it first, on {places[0]} as {who}")
