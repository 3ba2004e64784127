# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what ``rolling_plan`` needs from its options, the extra variables, the clock and the record folder."""

from collections.abc import Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from ansible.module_utils.parsing.convert_bool import boolean

from ...files import limits
from ...files.text import decode
from ...formats.estate import AbsentHost, Estate
from ...formats.host import read_host_facts
from ...hosts.errors import Refused
from ...reports.data_format import Schedule, WindowFit
from ...reports.folder import WRONG_FORM, load_plan
from ...reports.plan import rehearsal_report, window_fit
from ...reports.plan.durations import median_durations
from ...reports.plan.rehearsal_report import Report
from ...reports.plan.saved_plans import describe_if_already_shown, find_approved, plan_files, stated_digests, unpack
from ...reports.times import to_timestamp
from ...rolling.data_format import Plan
from ...rolling.digest import is_outdated, same_steps, verified_digests
from ...settings import dates, window
from ...settings.check import APPROVAL_VARIABLE
from ...settings.misspelled_approval import approves_by_mistake
from ..folders import control_file, record_folder
from ..user import user


def refuse_misspelled_approval(extra_vars: Mapping[str, Any]) -> None:
    """Raise Refused for an extra variable that looks like an approval, but has a wrong name."""
    for name, value in extra_vars.items():
        if approves_by_mistake(name, value):
            raise Refused(
                f"{name} approves nothing: there is no setting of that name",
                remedy=f"Write -e {APPROVAL_VARIABLE}=DIGEST, or mailops_exchange_{APPROVAL_VARIABLE}",
            )


def estate_for_planner(estate: Mapping[str, Any], skipped_hosts: Sequence[str]) -> Estate:
    """Return the option ``estate`` in the planner's form, without the hosts that the preflight checks skip.

    An excluded server behind a load balancer is a front-end. Raises Refused for a value that is neither yes nor no.
    """
    excluded_hosts: dict[str, AbsentHost] = {}
    for name, front_end_setting in estate["absent"].items():
        pool = estate["absent_sets"].get(name) or None
        is_front_end = _parse_front_end(name, front_end_setting)
        if is_front_end is None and pool:
            is_front_end = True
        facts = read_host_facts({"exchange": estate["absent_exchange"].get(name)}, name)
        excluded_hosts[name] = {
            "front_end": is_front_end,
            "limited_out": True,
            "set": pool,
            "exchange": facts.get("exchange"),
        }

    return {
        "hosts": {name: facts for name, facts in estate["hosts"].items() if name not in skipped_hosts},
        "directory": estate["directory"],
        "dags": estate["dags"],
        "routes": estate["routes"],
        "inventory": excluded_hosts,
        "absent": {},
        "absent_sets": {},
    }


def _parse_front_end(host: str, value: Any) -> bool | None:
    """Return whether a host is a front-end, or None if unknown. INI inventories have texts instead of booleans."""
    if value is None or value == "":
        return None
    try:
        return bool(boolean(value))
    except TypeError:
        raise Refused(
            f"mailops_exchange_front_end of {host} is {value!r}", remedy="Set it to true or false, or leave it out."
        ) from None


def find_approved_plan(options: Mapping[str, Any], *, shared: bool) -> Plan | None:
    """Return the approved plan: that of a file, or one that was passed on. None if none has the digest.

    It is needed to keep its order, to describe differences, and to recognise a run that continues the plan. Only the
    digest is approved. ``shared``: other people can write to the record folder under the same user.
    """
    digest = options["approved_digest"]
    if not digest:
        return None
    # Without such a file, or with an unknown record folder, there are only the plans that were passed on.
    with suppress(Refused):
        if saved_plan := find_approved(plan_files(record_folder()), digest, shared=shared):
            return saved_plan
    for packed_plan in options["approved_packed"]:
        plan = unpack(packed_plan)
        if plan and digest in verified_digests(plan):
            return plan
    return None


def find_outdated_plan(options: Mapping[str, Any]) -> Plan | None:
    """Return the plan of an earlier release that states the approved digest. It only explains a refusal."""
    digest = options["approved_digest"]
    if not digest:
        return None
    plans = [unpack(packed_plan) for packed_plan in options["approved_packed"]]
    with suppress(Refused):
        plans += [plan for plan, _is_trusted in map(load_plan, plan_files(record_folder()))]
    return next((plan for plan in plans if plan and is_outdated(plan) and digest in stated_digests(plan)), None)


def read_change_records(paths: Sequence[str]) -> list[Mapping[str, Any]]:
    """Return the change records in the files and folders.

    Raises Refused for a missing path and for a file that is no change record, because an estimate from only some of the
    specified records would be wrong.
    """
    files: list[Path] = []
    for name in paths:
        path = Path(control_file(name, "mailops_exchange_records"))
        files += sorted(path.glob("record*.json")) if path.is_dir() else [path]
    return [_read_change_record(file) for file in files]


def _read_change_record(file: Path) -> Mapping[str, Any]:
    try:
        record = limits.parse_json(decode(limits.read(file, limits.RECORD)))
    except (OSError, ValueError) as error:
        reason = getattr(error, "strerror", error)
        raise Refused(f"{file} cannot be read as a change record: {reason}") from error
    if not isinstance(record, Mapping) or not isinstance(record.get("steps"), list):
        raise Refused(f"{file} is not a change record: it has no list of steps")
    try:
        median_durations([record])
    except WRONG_FORM:
        raise Refused(f"{file} is not a change record: a step lacks its name, its object or valid times") from None
    return record


def fit_into_window(plan: Plan, schedule: Schedule, options: Mapping[str, Any]) -> WindowFit:
    """Return how the plan fits into the current or next maintenance window. Raises Refused."""
    now = datetime.now(UTC).timestamp()
    try:
        next_window = window.resolve(options["start_after"], options["stop_after"], now)
    except dates.InvalidDate as error:
        raise Refused(f"the maintenance window is invalid: {error}", remedy=f"Specify {window.END_FORM}.") from None
    start = max(now, next_window.opens)
    seconds_available = next_window.closes - start if next_window.end else None
    started_hosts = [name for name, facts in options["estate"]["hosts"].items() if facts.get("under_way")]
    start_time = datetime.fromtimestamp(start, next_window.zone)
    return window_fit.fit_into_window(plan, schedule, next_window.texts(), start_time, seconds_available, started_hosts)


def reminder_of_same_plan(plan: Plan, schedule: Schedule, *, starts: bool) -> str:
    """Return a few lines if this user has just seen the plan, or else an empty text. ``starts``: it is carried out."""
    if not plan["changes"]:
        return ""
    with suppress(Refused):
        return describe_if_already_shown(
            record_folder(), plan, schedule, user(), to_timestamp(datetime.now(UTC)), starts
        )
    return ""


def find_last_rehearsal(digest: str, given_report: Report, *, shared: bool) -> Report:
    """Return the report of the plan's last dress rehearsal: the given one, or the one in the record folder."""
    if same_steps(given_report.get("digest"), digest):
        return given_report
    with suppress(Refused):
        return rehearsal_report.load_last_report(record_folder(), digest, shared=shared)
    return {}
