# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The body of a run's mail: its last lines, the cause first, then the commands.

No line is wrapped or indented, because a phone wraps them to its own width, and a command must stay whole.
"""

from ..reports.data_format import ChangeRecord
from ..reports.gate_summary import merge_hosts, summarise_gates
from ..reports.last_lines.failure import REMEDY_LABEL, problem_lines
from ..reports.last_lines.summary import summary
from ..reports.next_step import BY_CAUSE, Cause, NextStep, step_to_confirm
from ..reports.record import out_of_service
from ..reports.times import format_date, local_time
from ..reports.unconfirmed import find_unconfirmed
from ..wording.advice import CONFIRM
from ..wording.lists import summarise_names
from .commands import Service
from .ended_run import End, EndedRun
from .schedule import format_moment


def write_body(run: EndedRun, service: Service) -> str:
    """Return the body."""
    last_lines, location = _last_lines(run)
    alarms = out_of_service.out_of_service_lines(run.record) if run.record else []
    paragraphs = [
        [*alarms, *_describe_end(run)],
        [line for line in last_lines if line not in alarms],
        run.saved.patch_lines if run.saved else [],
        _warnings(run.record) if run.record else [],
        _confirmation(run.record, service) if run.record else [],
        _next_step(run, service),
        _next_update(run, service),
        [*location, f"Sent by {service.unit} on {service.machine}."],
    ]
    return "\n\n".join("\n".join(lines).strip() for lines in paragraphs if lines) + "\n"


def _describe_end(run: EndedRun) -> list[str]:
    """Return what the record cannot say about the end of its run."""
    lines = []
    if earlier := run.left_by_earlier_run:
        lines.append(f"OUT OF SERVICE after an earlier run: {summarise_names(earlier)}. This run has read no server.")
    if possibly_out := run.possibly_out_of_service:
        lines.append(f"Possibly OUT OF SERVICE: {summarise_names(possibly_out)}, where a step may have begun.")

    match run.end:
        case End.STOPPED:
            lines.append(f"{run.playbook} was stopped, by systemctl stop or by a shutdown of the control node.")
        case End.KILLED:
            lines.append(
                f"{run.playbook} was killed by SIG{run.signal}. This mail has the last state that it has saved."
            )
        case End.NOT_STARTED:
            lines += [f"{run.playbook} could not start, and has changed no server:", *run.error]
        case End.ABORTED:
            lines += [f"Ansible has ended {run.playbook} with this error:", *run.error]
        case End.UNKNOWN:
            lines.append(
                f"{run.playbook} has ended with exit code {run.exit_code}, and has saved no result. Check the servers."
                " Then check that /run has free space, and that callbacks_enabled in ansible.cfg has"
                " mailops.exchange.change_record."
            )

    if run.was_waiting:
        opens = format_date(run.coming_window)
        lines.append(f"It no longer waits for the maintenance window, which begins on {opens}.")
    return lines


def _last_lines(run: EndedRun) -> tuple[list[str], list[str]]:
    """Return the last lines as the terminal has them, and separately those that name the record."""
    if run.end is End.NOT_STARTED:
        return [], []
    if run.saved and run.record and run.end is not End.UNKNOWN:
        status = run.saved.status
        heading, *lines, location = filter(None, map(str.strip, summary(run.record, status.location, status.outlook)))
        if status.location:
            return _with_gaps(lines), [heading, location]
        return _with_gaps(lines) or [heading], []
    if run.saved and run.end is End.FAILED and run.saved.record["problems"]:
        return [line.strip() for line in problem_lines(run.saved.record["problems"])], []
    return ["The output ends with:", *run.last_output] if run.last_output else [], []


def _with_gaps(lines: list[str]) -> list[str]:
    """Return the lines with an empty one before and after each list, in place of its indentation."""
    spaced: list[str] = []
    in_list = False
    for line, following in zip(lines, [*lines[1:], ""], strict=False):
        is_item = line.startswith(("- ", REMEDY_LABEL))
        begins_list = not is_item and following.startswith("- ")
        if spaced and not is_item and (in_list or begins_list):
            spaced.append("")
        spaced.append(line)
        in_list = is_item
    return spaced


def _warnings(record: ChangeRecord) -> list[str]:
    """Return what has failed nothing: the reasons of other verdicts than patched, and the warnings of ``ready``.

    Those that are follow-up tasks are in the last lines already.
    """
    hosts: dict[str, list[str]] = {}
    for host, verdict in record["verdicts"].items():
        for reason in verdict["reasons"]:
            if not verdict["fails"]:
                hosts.setdefault(reason["text"], []).append(host)
    rows = [{"host": summarise_names(names), "what": text} for text, names in hosts.items()]
    if "readiness" in record and record["readiness"]["ready"]:
        warnings = merge_hosts(summarise_gates(record["gates"], None)["warnings"])
        rows += [{"host": row["host"], "what": row["observed"], "remedy": row["remedy"]} for row in warnings]
    rows = [row for row in rows if not any(row["what"] in task for task in record["due"])]
    return ["Warnings:", *(line.strip() for line in problem_lines(rows))] if rows else []


def _confirmation(record: ChangeRecord, service: Service) -> list[str]:
    """Return the command that stores the confirmations for which the run asks."""
    unconfirmed = find_unconfirmed(record)
    return service.describe_step(step_to_confirm(*unconfirmed)) if unconfirmed.checks else []


def _next_update(run: EndedRun, service: Service) -> list[str]:
    """Return the date of the next update. ``ready`` has planned for its window."""
    opens = run.record["readiness"]["opens"] if run.record and "readiness" in run.record else None
    if opens:
        return [f"The maintenance window of the next update begins on {format_moment(local_time(opens))}."]
    if service.next_update:
        return [f"The timer starts its next update on {format_moment(service.next_update)}."]
    return []


def _next_step(run: EndedRun, service: Service) -> list[str]:
    """Return the next step. The routine ones are left to the timer."""
    step = run.saved.status.next_step if run.saved and run.record else None
    if step and step.playbook == CONFIRM:
        # That command is above.
        return service.describe_step(NextStep("When everything is done,", preface=step.preface))
    if step and not step.is_routine and run.end is not End.UNKNOWN:
        return service.describe_step(step)
    if run.end is End.SUCCEEDED:
        return [step.preface] if step and step.preface else []
    cause = Cause.CUT_OFF if run.end in (End.STOPPED, End.KILLED) else Cause.PROBLEM
    return service.describe_step(NextStep(*BY_CAUSE[cause]))
