# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a plan may be carried out. Each ``refuse_*`` function returns an empty objection if it may."""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import TypedDict

from ..reports.plan import rehearsal_report
from ..reports.plan.rehearsal_report import Report
from ..rolling.approval import plan_differences, unapproved_reinstallations
from ..rolling.data_format import Plan
from ..rolling.digest import same_steps
from ..wording.advice import Command, advise
from ..wording.lists import summarise_names
from .forks import too_few_forks

_MAX_DIFFERENCES_SHOWN = 5
"""The limit applies to the message. The result contains all differences."""
_DIGEST = re.compile("[0-9a-f]{64}")


class Objection(TypedDict, total=False):
    """The keys that make the result of ``rolling_plan`` a failure. Empty if there is no reason for one."""

    failed: bool
    unapproved: bool
    differences: list[str]
    msg: str
    remedy: str


@dataclass(frozen=True)
class Launch:
    """How the run was started."""

    excluded_hosts: Sequence[str]
    """The servers of the inventory that a limit excludes."""
    is_awx_job: bool
    is_relaunch: bool
    """True for a relaunched job of AWX, which may have only the hosts that have failed."""


def refuse_unusable_input(unusable: Mapping[str, str]) -> Objection:
    """Object to a package, catalogue file or option that cannot be used. ``unusable``: each fault -> its remedy."""
    if not unusable:
        return {}
    remedy = " ".join(dict.fromkeys(unusable.values()))
    return {"failed": True, "differences": [], "msg": " ".join(unusable), "remedy": remedy}


def refuse_content(plan: Plan, harmful_tasks: Sequence[str], content_differences: list[str]) -> Objection:
    """Object if custom tasks would do harm, or if packages, command lines or custom tasks are not the approved ones."""
    if harmful_tasks:
        heading = "Custom tasks could leave a server out of service, so no update is started:"
        message = "\n- ".join([heading, *harmful_tasks])
        return {"failed": True, "differences": [], "msg": message, "remedy": "Correct the tasks."}
    if content_differences:
        return _not_approved(plan, content_differences, "Undo that change, or make a new plan and have it approved.")
    return {}


def refuse_unapproved_steps(
    plan: Plan, approved_digest: str, approved: Plan | None, content_differences: list[str], launch: Launch
) -> Objection:
    """Object if other steps were approved. The message then shows the ``content_differences``, too.

    A run that continues an interrupted one has fewer steps, and is recognised by the approved plan itself.
    """
    if not (approved_digest or approved):
        # The template itself may have that limit, and started work has to be finished.
        if launch.is_relaunch and not plan["begun"] and launch.excluded_hosts:
            return _excluded_by_limit(launch.excluded_hosts, "are in the inventory")
        return {}
    if same_steps(approved_digest, plan["digest"]) or same_steps(approved_digest, plan["scope_digest"]):
        return {}

    remedy = "Review what has changed on the servers. Then approve the new plan, or undo those changes."
    if not approved:
        return _refuse_without_approved_plan(plan, approved_digest, remedy, launch)
    if _only_finishes_started_work(plan, approved):
        return {}
    if reinstallations := unapproved_reinstallations(approved, plan):
        return _not_approved(plan, reinstallations, "A second installation needs an approval of its own.")

    approved_hosts = _hosts_of(approved)
    if missing_hosts := [host for host in launch.excluded_hosts if host in approved_hosts]:
        return _excluded_by_limit(missing_hosts, "are in the approved plan")
    if step_differences := plan_differences(approved, plan):
        return _not_approved(plan, content_differences + step_differences, remedy)
    return {}


def refuse_outdated_approval(plan: Plan) -> Objection:
    """Object to the approval of a plan that an earlier release has made, unless nothing is left to do."""
    if not plan["changes"]:
        return {}
    reason = " The approved plan is from an earlier release of mailops.exchange, whose digests are no longer valid."
    return _not_approved(plan, [], "Make a new plan with this release, and have it approved.", reason)


def may_finish_begun_servers(plan: Plan, approved: Plan | None, launch: Launch) -> bool:
    """Return whether a run whose steps are not approved finishes what has begun. ``approved``: None if it is unknown.

    It does not if the operator has asked for something else than the approved plan: other updates, or fewer servers.
    """
    if not approved:
        return True
    return approved["updates"] == plan["updates"] and _hosts_of(approved).isdisjoint(launch.excluded_hosts)


def _hosts_of(approved: Plan) -> set[str]:
    return set(approved["proof"]["scope"]["hosts"]) if "proof" in approved else set()


def other_limit_of(approved: Plan | None, launch: Launch) -> list[str] | None:
    """Return the servers of the approved plan if it was made with another limit, and an empty list if with none."""
    if not approved or "proof" not in approved:
        return None
    left_out = set(approved.get("left_out", ()))
    hosts = sorted(_hosts_of(approved))
    if left_out <= set(launch.excluded_hosts) and set(hosts).isdisjoint(launch.excluded_hosts):
        return None
    return hosts if left_out else []


def refuse_unrehearsed(plan: Plan, last_rehearsal: Report, *, in_awx: bool) -> Objection:
    """Object if the plan has no successful dress rehearsal, unless its work has begun."""
    if not plan["changes"] or plan["resumes"]:
        return {}
    if last_rehearsal and rehearsal_report.has_succeeded(last_rehearsal):
        return {}
    outcome = rehearsal_report.describe_last_rehearsal(last_rehearsal)
    if any(step.get("again") for step in plan["steps"]):
        remedy = "A second installation cannot be rehearsed. " + advise(
            "To do without,",
            Command(variables={"mailops_exchange_rehearsed": "false"}),
            otherwise="To do without, set mailops_exchange_rehearsed to false in the inventory until this job has run.",
        )
    elif in_awx:
        remedy = "Launch the workflow, which passes the result of its rehearsal on to the update."
    else:
        remedy = "The playbook mailops.exchange.dress_rehearsal has to succeed first."
    message = f"{outcome} This site requires a successful one (mailops_exchange_rehearsed)."
    return {"failed": True, "msg": message, "remedy": remedy}


def refuse_too_few_forks(plan: Plan, forks: int) -> Objection:
    """Object if servers would wait for a fork of Ansible while they are out of service."""
    problem = too_few_forks(plan, forks)
    return {"failed": True, "msg": problem} if problem else {}


def _only_finishes_started_work(plan: Plan, approved: Plan) -> bool:
    """Return whether the preflight checks let this run do nothing but finish servers of the approved update."""
    if not plan.get("set_aside"):
        return False
    return approved["updates"] == plan["updates"] and approved["options"] == plan["options"]


def _refuse_without_approved_plan(plan: Plan, approved_digest: str, usual_remedy: str, launch: Launch) -> Objection:
    """Return the objection to a plan with another digest, if the approved plan itself was not found."""
    if not _DIGEST.fullmatch(approved_digest):
        reason = f" {approved_digest!r} is not a digest. A digest has 64 hexadecimal digits, and follows the word Plan."
        return _not_approved(plan, [], usual_remedy, reason)
    reason = " The approved plan is not in the record folder, so the differences cannot be listed."
    if not plan["begun"]:
        return _not_approved(plan, [], usual_remedy, reason)
    # The plan's digest changes when the run now returns a server to service.
    if launch.is_awx_job:
        how_to_continue = "Relaunch the job that was interrupted, because it has the approved plan."
    else:
        how_to_continue = "Copy the approved plan.json into the record folder."
    remedy = f"This is the rest of an interrupted update. {how_to_continue} Or make a new plan, and have it approved."
    return _not_approved(plan, [], remedy, reason)


def _not_approved(plan: Plan, differences: list[str], remedy: str, reason: str = "") -> Objection:
    """Return the objection to a plan that is not the approved one. ``reason`` explains why no difference is shown."""
    message = f"This is not the plan that was approved: its digest is {plan['digest']}.{reason}"
    for difference in differences[:_MAX_DIFFERENCES_SHOWN]:
        message += f" {difference}."
    if len(differences) > _MAX_DIFFERENCES_SHOWN:
        message += f" And {len(differences) - _MAX_DIFFERENCES_SHOWN} more differences."
    return {"failed": True, "unapproved": True, "differences": differences, "msg": message, "remedy": remedy}


def _excluded_by_limit(hosts: Sequence[str], why_they_belong: str) -> Objection:
    """Return the objection to a limit that excludes servers which belong to the run."""
    return {
        "failed": True,
        "unapproved": True,
        "msg": f"The limit excludes servers that {why_they_belong}: {summarise_names(hosts)}.",
        "remedy": "Include them; finished servers are skipped. In AWX, choose Relaunch on all hosts, not on"
        " failed ones, or launch the template again.",
    }
