# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether everything is ready for the maintenance window, from the preflight checks and the plan."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from ..formats.checks import CheckResult, has_failed
from ..gates.judge import PACKAGE_CHECK, check_as_problem
from ..gates.model import WARNING, View, gates
from ..gates.newest_fixes import MissingPackage, missing_newest_packages
from ..gates.run import RELEASE_NOTES, name_to_confirm, updates_with_release_notes
from ..gates.signed_statements import Override, Statement, expand_releases
from ..reports.data_format import NeededConfirmation, NeededDownload, Readiness, Schedule
from ..reports.plan.window_fit import describe_fit
from ..settings.statement_text import EXPIRING_CHECKS
from ..settings.update_keys import article_number
from ..updates.downloads import article_address, download_advice, release_notes_of
from ..updates.levels import has_package_path
from ..updates.problems import problem
from ..updates.saved_progress import saved_progress
from ..wording.lists import join_names, summarise_names

Problem = dict[str, str]


@dataclass(frozen=True)
class Findings:
    """The findings of the playbook ``ready``."""

    view: View
    checks: Sequence[CheckResult]
    statements: Sequence[Statement] = ()
    overrides: Sequence[Override] = ()
    has_plan: bool = True
    """False if the plan was refused, or was not made."""
    schedule: Schedule | None = None
    opens: str | None = None
    """The start of the maintenance window in ISO 8601, if that is still to come."""
    refusals: Mapping[str, str] = field(default_factory=dict)
    """A server that a limit excludes -> why ``apply`` would not start because of it."""
    wrong_mail_address: str = ""
    """Why ``apply`` would not start because of the address for test messages."""


def assess(findings: Findings) -> tuple[Readiness, list[Problem]]:
    """Return the answer, and its reasons with their remedies. A refused plan has reported its own."""
    missing_packages = list(_missing_planned_packages(findings))
    downloads = _merge_downloads([*missing_packages, *missing_newest_packages(findings.view)])
    confirmations = _needed_confirmations(findings, downloads)
    covered = {(RELEASE_NOTES, ""), *((PACKAGE_CHECK, package.host) for package in missing_packages)}
    blocking = [row for row in findings.checks if stops_update(row) and (row["id"], row["host"]) not in covered]

    problems = [*map(_download_problem, downloads), *map(_confirmation_problem, confirmations)]
    problems += map(check_as_problem, blocking)
    fix = _name_checks(blocking)
    if out_of_service := [
        host for host, facts in findings.view.readable_hosts.items() if saved_progress(facts).out_of_service
    ]:
        # The last lines begin with these servers, and end with the command for them.
        fix.insert(0, f"out of service: {summarise_names(out_of_service)}")
    if findings.refusals:
        fix.append(f"the update depends on {summarise_names(list(findings.refusals))}, which the limit excludes")
        problems += [problem("", refusal, "") for refusal in findings.refusals.values()]
    if findings.wrong_mail_address:
        fix.append("the address for test messages is rejected")
        problems.append(problem("", findings.wrong_mail_address, ""))
    if not findings.has_plan and not any(row["rule"] for row in blocking):
        fix.append("there is no plan that apply would accept")
    if findings.schedule and (window := findings.schedule.get("window")) and window["late"]:
        fix.append(f"the maintenance window is too short for {summarise_names(window['late'])}")
        remedy = "Lengthen the maintenance window (mailops_exchange_stop_after). Otherwise apply leaves them out."
        problems.append(problem("", " ".join(describe_fit(findings.schedule)), remedy))
    readiness: Readiness = {
        "ready": not (downloads or confirmations or fix),
        "opens": findings.opens,
        "download": downloads,
        "confirm": confirmations,
        "fix": fix,
    }
    if backups := [row["id"] for row in blocking if row["id"] in EXPIRING_CHECKS]:
        readiness["backups"] = list(dict.fromkeys(backups))
    return readiness, problems


def describe_readiness(readiness: Readiness) -> str:
    """Return the answer in a sentence."""
    if readiness["ready"]:
        return "Everything is ready for the update."
    reasons = list(readiness["fix"])
    if readiness["download"]:
        reasons.append(f"download {join_names([item['name'] for item in readiness['download']])}")
    if readiness["confirm"]:
        reasons.append(f"confirm the release notes of {join_names([item['name'] for item in readiness['confirm']])}")
    return f"Not ready: {'; '.join(reasons)}."


def stops_update(row: CheckResult) -> bool:
    """Return whether a check will keep a server from being updated in the window, although it may only warn now."""
    expires_before_window = row["result"] == WARNING and row["id"] in EXPIRING_CHECKS and bool(row["statement"])
    is_refused_later = row["result"] == WARNING and row["id"] in gates() and gates()[row["id"]].deferred
    is_held = bool(row.get("holds")) or ("holds_unless_healthy" in row and not row.get("unproven"))
    return has_failed(row) or expires_before_window or is_refused_later or is_held


def _name_checks(rows: Sequence[CheckResult]) -> list[str]:
    """Return a few words for each check, with its hosts."""
    hosts: dict[str, list[str]] = {}
    for row in rows:
        hosts.setdefault(row["id"], []).extend(filter(None, [row["host"]]))
    return [
        f"the check {check} fails on {summarise_names(names)}" if names else f"the check {check} fails"
        for check, names in hosts.items()
    ]


def _missing_planned_packages(findings: Findings) -> Iterator[MissingPackage]:
    """Yield the packages for whose absence the check ``package`` has failed."""
    view = findings.view
    hosts = [row["host"] for row in findings.checks if row["id"] == PACKAGE_CHECK and row["host"] and has_failed(row)]
    for host in hosts:
        on_server = view.readable_hosts[host]["packages"]
        for update in view.packages(host):
            if not has_package_path(update) and not on_server.get(update["id"], {}).get("path"):
                name = str(update["kb"] or update["title"] or update["id"])
                yield MissingPackage(host, name, "", f"{download_advice([update])} Put it into your package folder.")


def _merge_downloads(missing: Sequence[MissingPackage]) -> list[NeededDownload]:
    downloads: dict[str, NeededDownload] = {}
    for package in missing:
        download = downloads.setdefault(
            package.name, {"name": package.name, "hosts": [], "how": package.download_advice}
        )
        download["hosts"].append(package.host)
    return list(downloads.values())


def _needed_confirmations(findings: Findings, downloads: Sequence[NeededDownload]) -> list[NeededConfirmation]:
    """Return the unconfirmed release notes of the planned updates, and of those that a download will add."""
    statements = [
        statement
        for statement in expand_releases(findings.statements, findings.view.updates)
        if statement.gate == RELEASE_NOTES
    ]

    links = {}
    if any(row["id"] == RELEASE_NOTES and has_failed(row) for row in findings.checks):
        updates = updates_with_release_notes(findings.view)
        unconfirmed = [
            update
            for update in updates
            if not any(statement.covers(update["id"], update["kb"]) for statement in statements)
        ]
        # A confirmation may be there, and not count, such as one that is dated in the future.
        links = {name_to_confirm(update): release_notes_of(update) for update in unconfirmed or updates}

    if not any(override.gate == RELEASE_NOTES for override in findings.overrides):
        for kb in filter(article_number, (download["name"] for download in downloads)):
            is_planned = any(update["kb"] == kb for update in findings.view.updates)
            if not is_planned and not any(statement.open_ended or statement.covers(kb, kb) for statement in statements):
                links[kb] = article_address(kb)
    return [{"name": name, "link": link} for name, link in links.items()]


def _download_problem(download: NeededDownload) -> Problem:
    what = f"{download['name']} is not in the package folder."
    return problem(summarise_names(download["hosts"]), what, download["how"])


def _confirmation_problem(confirmation: NeededConfirmation) -> Problem:
    what = f"Nobody has confirmed that the release notes of {confirmation['name']} were read."
    link = f" ({confirmation['link']})" if confirmation["link"] else ""
    return problem("", what, f"Read them{link}, do what applies to your environment, and confirm it.")
