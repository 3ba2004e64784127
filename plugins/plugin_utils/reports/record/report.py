# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The change record as an HTML page, which loads nothing from elsewhere, can be printed, and needs no JavaScript."""

from functools import cache
from typing import TypedDict, cast

from jinja2 import Environment

from ...formats.checks import CheckResult
from ...rolling.steps import title
from ...updates.verdict import MISSING, NOT_KNOWN, PATCHED, VERDICT_NAMES
from ...updates.windows_notices import describe_left_out
from ...wording.counts import inflect
from ...wording.durations import format_duration
from ...wording.follow_up_tasks import describe_task, merge_equal_tasks
from ..data_format import ChangeRecord, RecordedHost, RecordedOutage, RecordedStep, RecordedTurn
from ..databases import dags_of, describe_membership, merge_databases
from ..environment import create_environment
from ..gate_summary import has_only_passed_checks
from ..levels import describe_level
from ..mail import mail_lines
from ..plan.window_fit import describe_window
from ..recorded_steps import describe_duration, step_sort_key
from ..rollback import headline_updates
from ..timeline import Timeline, draw_timeline
from ..times import format_date, format_zone, local_time, seconds_between
from ..verdicts import count_verdicts, verdict_rows
from .change_outages import last_seen
from .failure_status import PUT_BACK, estate_status_lines
from .final_locations import list_final_locations
from .final_state import database_rows, has_servers_left, new_articles, server_rows
from .out_of_service import out_of_service_lines, tasks_without_alarms
from .planned_outages import describe_planned_outage
from .step_changes import describe_change
from .unknowns import (
    NOT_MEASURED,
    describe_missing_part,
    describe_unknown_downtime,
    describe_untimed_switchovers,
    lacks_plan,
    outages_to_show,
)

SENTENCES = {
    "done": "The update is complete on every server of this change.",
    "planned": "Nothing was changed. This is what the update would do.",
    "checked": "The preflight checks passed. Nothing was changed.",
    "stopped": "The update was started, but is not complete.",
    "refused": "The update was not started.",
    "refused_rerun": "The update was started earlier, and is not complete. This run was refused.",
    "lacking": "All planned steps are done, but not every server is known to have the update.",
    "partly_done": "This run is complete, but other servers of this change still lack updates.",
}
_WITHOUT_PLAN = {"done": "The playbook has ended.", "stopped": "The playbook has stopped before its end."}
_DAY_SECONDS = 24 * 3600


class CheckRow(CheckResult):
    """A preflight check on the page."""

    shown: str
    """Its result, or that it is overridden or confirmed."""


class _StepRow(RecordedStep):
    number: int | str
    took: str
    result: str
    change: str


class _Part(TypedDict):
    name: str
    reason: str
    steps: list[_StepRow]


class _ShownOutage(RecordedOutage):  # pylint: disable=inconsistent-mro
    seconds: float
    took: str


class _OutageRow(TypedDict):
    name: str
    moves: int | str
    outages: list[_ShownOutage]
    lasts: str
    """The words for an outage without an end."""
    total: str
    planned: str
    """The total that the plan has expected, or an empty text if the record lacks it."""
    unknown: str
    untimed: str
    """The switchovers that ``total`` lacks."""


class _HostRow(TypedDict):
    name: str
    product: str
    before: str
    after: str
    predicted: bool
    differs: bool
    fixes: list[str]
    unconfirmed: list[str]
    not_known: list[str]


class _RunRow(TypedDict):
    record: ChangeRecord
    end: str
    window: str
    result: str
    problems: list[dict[str, str]]
    remarks: list[str]
    """Its confirmations, overrides and follow-up tasks that the page has nowhere else."""
    parts: list[_Part]


class _CheckTable(TypedDict):
    heading: str
    is_folded: bool
    gates: list[CheckResult]


@cache
def environment() -> Environment:
    """Return the environment of the pages, with filters for times."""
    pages = create_environment(autoescape=True)
    pages.filters.update(clock=_format_clock, when=_format_date)
    return pages


def render(record: ChangeRecord) -> str:
    """Return the page for a record from ``record.Record.to_dict``."""
    versions = {
        name: "unknown" if "after" in entry.get("not_known", ()) else describe_level(entry["after"])
        for name, entry in record["hosts"].items()
    }
    runs: list[ChangeRecord] = [*record["earlier_runs"], record]
    started = runs[0]["started"]
    check_tables = _check_tables(runs)
    shown_gates = [gate for table in check_tables if not table["is_folded"] for gate in table["gates"]]
    takes_days = len(runs) > 1 and seconds_between(started, last_seen(record)) > _DAY_SECONDS

    return (
        environment()
        .get_template("record.html.j2")
        .render(
            record=record,
            named=", ".join(_headline_updates(record)),
            **_badge_and_sentence(record),
            verdicts=verdict_rows(record["verdicts"]),
            window=describe_window(record["window"]),
            approvals=_numbers_by_text([run["approved_digest"] for run in runs]),
            overridden_windows=_numbers_by_text([describe_window(run.get("overridden_window")) for run in runs]),
            zone=format_zone(*filter(None, (started, record["ended"]))),
            started=started,
            digest=next((run["digest"] for run in runs if run["digest"]), None),
            simulated=record.get("simulated", False),
            missing_part=describe_missing_part(record),
            time_words=_format_day_and_clock if takes_days else _format_clock,
            pictures=_timelines(runs, separate=takes_days),
            runs=[_run_row(run, record, shown_gates) for run in runs],
            outage_rows=_outage_rows(record),
            took=format_duration(seconds_between(started, record["ended"])) if record["ended"] else None,
            out_of_service=out_of_service_lines(record),
            rows=[_host_row(name, entry) for name, entry in record["hosts"].items()],
            virtual={
                name: {"before": _version_before_upgrade(name, record), "after": virtual_server["version_shown"]}
                for name, virtual_server in record["virtual_servers"].items()
                if virtual_server.get("version_shown") and not record["check_mode"]
            },
            moved=list_final_locations(record),
            due=tasks_without_alarms(record),
            notes=_notices(record),
            mail=mail_lines(record["mail"]),
            check_tables=[{**table, "rows": gate_rows(table["gates"])} for table in check_tables],
            status_lines=estate_status_lines(record["standing"], record["mail"]),
            servers=server_rows(record, versions),
            databases=database_rows(record),
        )
    )


def _numbers_by_text(texts: list[str]) -> dict[str, str]:
    """Return each text with the runs that have it, such as "runs 1, 2". ``texts``: one for each run, or empty."""
    numbers: dict[str, list[str]] = {}
    for number, text in enumerate(texts, 1):
        if text:
            numbers.setdefault(text, []).append(str(number))
    return {text: f"{inflect('run', len(runs))} {', '.join(runs)}" for text, runs in numbers.items()}


def _timelines(runs: list[ChangeRecord], *, separate: bool) -> list[Timeline]:
    """Return the timeline of a change, or one for each run, because no step is visible on an axis of days."""
    record = runs[-1]
    shown: list[ChangeRecord]
    if separate:
        own_records = [*runs[:-1], cast(ChangeRecord, {**record, **record["this_run"]})]
        shown = [{**run, "steps": _begun_steps(run)} for run in own_records]
    else:
        steps = [step for run in runs for step in _begun_steps(run)]
        turns = [turn for run in runs for turn in run["turns"]]
        shown = [{**record, "steps": steps, "turns": turns}]
    return [drawn for drawn in map(draw_timeline, shown) if drawn]


def _begun_steps(run: ChangeRecord) -> list[RecordedStep]:
    """Return the steps of a run, with those that have no result."""
    return sorted([*run["steps"], *run["unfinished_steps"]], key=step_sort_key)


def _check_tables(runs: list[ChangeRecord]) -> list[_CheckTable]:
    """Return the preflight checks on which the change and each of its stages began, then those of the last run.

    A rerun warns of the servers that are in the middle of their update, so its checks are folded unless they refuse it.
    """
    tables: list[_CheckTable] = []
    for number, run in enumerate(runs, 1):
        if run["gates"] and (run["has_all_gates"] or run is runs[-1]):
            heading = f"Preflight checks of run {number}" if len(runs) > 1 else "Preflight checks"
            is_folded = bool(tables and run["plan"].get("resumes")) and run["outcome"] != "refused"
            tables.append({"heading": heading, "is_folded": is_folded, "gates": run["gates"]})
    return tables


def _run_row(run: ChangeRecord, record: ChangeRecord, shown_gates: list[CheckResult]) -> _RunRow:
    """Return one run of the change of ``record``. shown_gates: the checks that the page has elsewhere, unfolded."""
    row = _RunRow(
        record=run,
        end=_format_date(run["ended"]),
        window=describe_window(run["window"]),
        result=run["outcome"],
        problems=[],
        remarks=_describe_overrides_and_confirmations(run["gates"], shown_gates),
        parts=_group_steps(run),
    )
    if run is record:
        return row

    if not run["outcome"]:
        # Only its start is known.
        return {**row, "end": "unknown", "result": "stopped"}
    if not run["ended"]:
        seen_until = max([last_seen(run), *(step["ended"] for step in run["unfinished_steps"])])
        row["end"] = f"unknown, last seen {_format_date(seen_until)}"
        row["result"] = "interrupted"

    row["problems"] = run["problems"]
    tasks = merge_equal_tasks([task for task in run["follow_ups"] if describe_task(task) not in record["due"]])
    row["remarks"] += [f"Follow-up task at that time: {task}" for task in tasks]
    return row


def _describe_overrides_and_confirmations(gates: list[CheckResult], shown: list[CheckResult]) -> list[str]:
    signed = [gate for gate in gates if gate["statement"] or gate["overridden"] is not None]
    remarks = []
    for gate in gate_rows([gate for gate in signed if gate not in shown]):
        if gate["shown"] == "overridden":
            remarks.append(f"{gate['title']} ({gate['host'] or 'all'}), overridden: {gate['overridden']}")
        elif gate["shown"] == "confirmed":
            remarks.append(f"{gate['title']} ({gate['host'] or 'all'}): {gate['observed']}")
    return remarks


def _headline_updates(record: ChangeRecord) -> list[str]:
    """Return the updates that the plan installs. Without a plan, return the specified ones."""
    update = record["update"] or []
    return headline_updates(update, record["installs"] if record["digest"] else update)


def _badge_and_sentence(record: ChangeRecord) -> dict[str, str]:
    """Return the ``badge`` of the page, its ``colour`` and the ``sentence``. Verdicts replace the outcome."""
    if has_only_passed_checks(record):
        return {"badge": "checks passed", "colour": "planned", "sentence": SENTENCES["checked"]}
    if record["outcome"] == "refused" and record["earlier_runs"]:
        return {"badge": "refused", "colour": "refused", "sentence": SENTENCES["refused_rerun"]}
    if record["outcome"] == "done" and has_servers_left(record):
        return {"badge": "partly done", "colour": "refused", "sentence": SENTENCES["partly_done"]}
    if record["lacking"]:
        return {"badge": "not patched", "colour": "stopped", "sentence": SENTENCES["lacking"]}
    if lacks_plan(record) and (ending := _WITHOUT_PLAN.get(record["outcome"])):
        return {"badge": record["outcome"], "colour": record["outcome"], "sentence": f"{ending} {NOT_MEASURED}"}
    verdicts = record["verdicts"].values()
    if not (verdicts and record["check_mode"]):
        return {"badge": record["outcome"], "colour": record["outcome"], "sentence": SENTENCES[record["outcome"]]}
    given = {server["verdict"] for server in verdicts}
    # VERDICT_NAMES begins with the worst verdict.
    worst = next(verdict for verdict in VERDICT_NAMES if verdict in given)
    colour = {PATCHED: "done", MISSING: "stopped", NOT_KNOWN: "refused"}[worst]
    return {
        "badge": VERDICT_NAMES[worst],
        "colour": colour,
        "sentence": f"{count_verdicts(verdicts)}. Nothing was changed.",
    }


def gate_rows(gates: list[CheckResult]) -> list[CheckRow]:
    """Return the preflight checks for the page, first those that need a person. Equal results share a row."""
    order = ("failed", "warning", "information")
    rows: list[CheckRow] = [
        {**row, "shown": "overridden" if row["overridden"] is not None else row["result"]}
        for result in order
        for row in gates
        if row["result"] == result
    ]
    for check_id in dict.fromkeys(row["id"] for row in gates):
        passed = [row for row in gates if row["id"] == check_id and row["result"] == "passed"]
        # A confirmation has its own row, because a person has signed it.
        unconfirmed = [row for row in passed if not row["statement"]]
        rows += [{**row, "shown": "confirmed"} for row in passed if row["statement"]]
        if unconfirmed:
            hosts = ", ".join(row["host"] for row in unconfirmed if row["host"])
            findings = {row["observed"] for row in unconfirmed}
            observed = findings.pop() if len(findings) == 1 else "no problem on any of them"
            rows.append({**unconfirmed[0], "host": hosts, "observed": observed, "shown": "passed"})
    return _merge_equal_rows(rows)


def _merge_equal_rows(rows: list[CheckRow]) -> list[CheckRow]:
    """Combine rows that only differ in their host."""
    combined: dict[str, CheckRow] = {}
    for row in rows:
        key = repr({**row, "host": bool(row["host"])})
        if key in combined:
            combined[key]["host"] += f", {row['host']}"
        else:
            combined[key] = row.copy()
    return list(combined.values())


def _format_date(text: str | None) -> str:
    """Return a time for people."""
    return format_date(text) if text else "not yet"


def _format_clock(text: str | None) -> str:
    """Return a time of day with seconds."""
    return f"{local_time(text):%H:%M:%S}" if text else ""


def _format_day_and_clock(text: str | None) -> str:
    """Return a time of day with seconds, after its day."""
    return f"{local_time(text):%d %b %H:%M:%S}" if text else ""


def _describe_step(step: RecordedStep) -> str:
    """Return the text of a step without ``words``, such as one of a rescue."""
    text = f"{title(step['step'])}: {step['object']}"
    if str(step["object"]).lower() == step["host"].lower():
        return text
    # After a failure, a group comes online on a node that can have it, whichever host sends the command.
    owner = (step.get("after") or {}).get("owner") if step.get("phase") == PUT_BACK else None
    return f"{text} on {owner or step['host']}"


def _step_row(step: RecordedStep) -> _StepRow:
    results = {
        "ok": "changed" if step["changed"] else "unchanged",
        "ignored": "failed, ignored",
        "unfinished": "no result",
    }
    return {
        **step,
        "words": step.get("words") or _describe_step(step),
        "number": step["index"] + 1 if isinstance(step.get("index"), int) and step["index"] >= 0 else "",
        "took": describe_duration(step),
        "result": results.get(step["status"], step["status"]),
        "change": describe_change(step.get("before", {}), step.get("after", {})),
        "unpredictable": step.get("unpredictable", False),
    }


def _group_steps(record: ChangeRecord) -> list[_Part]:
    """Return the steps in parts: the preparation, each server's update, and the finishing of each DAG and cluster."""
    turns = {turn["host"]: turn for turn in record["turns"]}
    parts: dict[str, _Part] = {}
    for step in _begun_steps(record):
        name, reason = _name_and_reason_of_part(step, turns.get(step["host"]), record)
        part = parts.setdefault(name, {"name": name, "reason": reason, "steps": []})
        part["steps"].append(_step_row(step))
    return list(parts.values())


def _name_and_reason_of_part(step: RecordedStep, turn: RecordedTurn | None, record: ChangeRecord) -> tuple[str, str]:
    phase = step.get("phase")
    if phase == "prepare":
        return "Preparation", "It takes no server out of service."
    if phase == "finish" and step["cluster"] in dags_of(record["databases"]):
        return f"Finishing {step['cluster']}", "All of its members are updated. Its databases fail back."
    if phase == "finish":
        reason = "All of its nodes are updated. The failover of its virtual servers is tested, and they fail back."
        return f"Finishing the cluster {step['cluster']}", reason
    if phase == PUT_BACK:
        reason = "The run restores what it had stopped or moved for this server."
        return f"Recovery after the failure on {step['host']}", reason
    name = f"Update of {step['host']}"
    if not turn:
        return name, ""
    if membership := describe_membership(turn, record["databases"]):
        name += f", {membership}"
    return f"{name} (wave {(turn['wave'] or 0) + 1})", turn["reason"] or ""


def _outage_rows(record: ChangeRecord) -> list[_OutageRow]:
    """Return the outages in words: of load-balanced pools, servers, virtual servers, databases and client protocols."""
    affected = [("sets", name, pool) for name, pool in record["sets"].items()]
    affected += [("servers", name, server) for name, server in record["servers"].items()]
    affected += [("virtual_servers", name, entry) for name, entry in record["virtual_servers"].items()]
    affected += [("databases", name, database) for name, database in merge_databases(record["databases"]).items()]
    affected += [("clients", name, clients) for name, clients in record["clients"].items()]

    rows: list[_OutageRow] = []
    for kind, name, entry in affected:
        outages: list[_ShownOutage] = []
        for outage in outages_to_show(entry):
            seconds = seconds_between(outage["from"], outage["to"] or last_seen(record))
            outages.append({"phase": "", **outage, "seconds": seconds, "took": format_duration(seconds)})
        caveat = describe_unknown_downtime(entry)
        untimed = describe_untimed_switchovers(entry) if kind == "databases" else ""
        rows.append(
            {
                "name": f"{name} ({', '.join(entry['hosts'])})" if kind == "sets" else name,
                "moves": entry.get("moves", ""),
                "outages": outages,
                "lasts": "still offline" if kind == "virtual_servers" else "not confirmed back in service",
                "total": _describe_total(outages, is_complete=not (caveat or untimed)),
                "planned": describe_planned_outage(record, kind, name),
                "unknown": caveat,
                "untimed": untimed,
            }
        )
    return rows


def _describe_total(outages: list[_ShownOutage], *, is_complete: bool) -> str:
    """Return the sum of the outages, or an empty text if there certainly was none."""
    seconds = sum(outage["seconds"] for outage in outages)
    if is_complete:
        return format_duration(seconds) if outages else ""
    return f"at least {format_duration(seconds)}" if seconds >= 1 else "unknown"


def _notices(record: ChangeRecord) -> list[str]:
    """Return the notices of the plan, and the updates that were left out although it did not know them."""
    of_plan = list(record["plan"].get("notices") or ())
    further = []
    for name, host in record["hosts"].items():
        for offer in host.get("left_out") or ():
            text = describe_left_out(offer)
            if not any(text in notice for notice in of_plan):
                further.append(f"{name}: {text}")
    return [*of_plan, *further]


def _host_row(name: str, entry: RecordedHost) -> _HostRow:
    """Return a host with its level before and after the run (or as predicted), and whether they differ."""
    before = entry["before"]
    after = entry.get("predicted") or entry["after"]
    return {
        "name": name,
        "product": before.get("product") or "",
        "before": describe_level(before),
        "after": describe_level(after),
        "predicted": "predicted" in entry,
        "differs": any(before.get(key) != after.get(key) for key in ("service_pack", "build")),
        "fixes": new_articles(entry),
        "unconfirmed": entry.get("unconfirmed", []),
        "not_known": entry.get("not_known", []),
    }


def _version_before_upgrade(virtual_server: str, record: ChangeRecord) -> str:
    """Return the version from which a step of the change has upgraded a virtual server, or an empty text."""
    for run in (*record["earlier_runs"], record):
        for step in run["steps"]:
            before = (step.get("before") or {}).get("version")
            after = (step.get("after") or {}).get("version")
            if f"{step['cluster']}/{step['object']}" == virtual_server and before and before != after:
                return describe_level(before)
    return ""
