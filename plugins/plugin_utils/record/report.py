# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The change record as an HTML page, which loads nothing from elsewhere, can be printed, and needs no JavaScript."""

from __future__ import annotations

from functools import cache
from typing import TypedDict, cast

from jinja2 import Environment

from ..formats.checks import CheckResult
from ..rolling.steps import title
from ..updates.verdict import MISSING, NOT_KNOWN, PATCHED, WORDS
from ..updates.windows_notices import left_out
from .change_outages import last_seen
from .data_format import ChangeRecord, RecordedHost, RecordedOutage, RecordedStep, ServerLevel
from .databases import groups_of, merge_databases, place
from .environment import create_environment
from .failure_status import PUT_BACK, standing_lines
from .final_locations import list_final_locations
from .final_state import database_rows, has_servers_left, new_articles, server_rows
from .follow_up import together
from .gate_summary import has_only_passed_checks
from .mail import mail_lines
from .out_of_service import lines as out_of_service
from .rollback import headline_updates
from .step_changes import describe_change
from .timeline import Picture, picture
from .times import date_words, duration, local, seconds_between, zone_words
from .unknowns import describe_missing_part, describe_unknown_downtime
from .verdicts import count_verdicts, verdict_rows
from .window_fit import describe_window

SENTENCES = {
    "done": "The update is complete on every server of this change.",
    "planned": "Nothing was changed. This is what the update would do.",
    "checked": "The preflight checks passed. Nothing was changed.",
    "stopped": "The update was started, but is not complete.",
    "refused": "The update was not started.",
    "refused_rerun": "The update was started earlier, and is not complete. This run was refused.",
    "partly_done": "This run is complete, but other servers of this change still lack updates.",
}
_DAY = 24 * 3600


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


class _Outage(RecordedOutage):
    seconds: float
    took: str


class _Outages(TypedDict):
    name: str
    moves: int | str
    outages: list[_Outage]
    lasts: str
    """The words for an outage without an end."""
    total: str
    unknown: str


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
    result: str
    problems: list[dict[str, str]]
    remarks: list[str]
    """Of an earlier run: its confirmations, overrides and follow-up tasks that the page has nowhere else."""
    parts: list[_Part]


@cache
def environment() -> Environment:
    """Return the environment of the pages, with filters for times."""
    pages = create_environment(autoescape=True)
    pages.filters.update(clock=_clock, when=_when)
    return pages


def render(record: ChangeRecord) -> str:
    """Return the page for a record from ``record.Record.to_dict``."""
    versions = {
        name: "unknown" if "after" in entry.get("not_known", ()) else _level(entry["after"])
        for name, entry in record["hosts"].items()
    }
    runs: list[ChangeRecord] = [*record["earlier_runs"], record]
    started = runs[0]["started"]
    takes_days = len(runs) > 1 and seconds_between(started, last_seen(record)) > _DAY
    return (
        environment()
        .get_template("record.html.j2")
        .render(
            record=record,
            named=", ".join(_updates(record)),
            **_result(record),
            verdicts=verdict_rows(record["verdicts"]),
            window=describe_window(record["window"]),
            zone=zone_words(*filter(None, (started, record["ended"]))),
            started=started,
            missing_part=describe_missing_part(record),
            time_words=_day_and_clock if takes_days else _clock,
            pictures=_pictures(runs, separate=takes_days),
            runs=[_run_row(run, record) for run in runs],
            away=_away(record),
            took=duration(seconds_between(started, record["ended"])) if record["ended"] else None,
            unserved=out_of_service(record),
            rows=[_host_row(name, entry) for name, entry in record["hosts"].items()],
            virtual={
                name: each["version_shown"]
                for name, each in record["virtual_servers"].items()
                if each.get("version_shown") and not record["check_mode"]
            },
            moved=list_final_locations(record),
            due=together(record["due"]),
            notes=_notices(record),
            mail=mail_lines(record["mail"]),
            gates=gate_rows(record["gates"]),
            standing=standing_lines(record["standing"]),
            servers=server_rows(record, versions),
            databases=database_rows(record),
        )
    )


def _pictures(runs: list[ChangeRecord], *, separate: bool) -> list[Picture]:
    """Return the timeline of a change, or one for each run, because no step is visible on an axis of days."""
    record = runs[-1]
    if separate:
        shown = [*runs[:-1], cast(ChangeRecord, {**record, **record["this_run"]})]
    else:
        steps = [step for run in runs for step in run["steps"]]
        turns = [turn for run in runs for turn in run["turns"]]
        shown = [{**record, "steps": steps, "turns": turns}]
    return [drawn for drawn in map(picture, shown) if drawn]


def _run_row(run: ChangeRecord, record: ChangeRecord) -> _RunRow:
    """Return one run of the change of ``record``."""
    row = _RunRow(
        record=run, end=_when(run["ended"]), result=run["outcome"], problems=[], remarks=[], parts=_parts(run)
    )
    if run is record:
        return row
    if not run["outcome"]:
        # 1.3.0 has saved only the start of an earlier run.
        return {**row, "end": "unknown", "result": "stopped"}
    if not run["ended"]:
        row["end"] = f"unknown, last seen {_when(last_seen(run))}"
        row["result"] = "interrupted"
    row["problems"] = run["problems"]
    for gate in gate_rows([gate for gate in run["gates"] if gate not in record["gates"]]):
        if gate["shown"] == "overridden":
            row["remarks"].append(f"{gate['title']} ({gate['host'] or 'all'}), overridden: {gate['overridden']}")
        elif gate["shown"] == "confirmed":
            row["remarks"].append(f"{gate['title']} ({gate['host'] or 'all'}): {gate['observed']}")
    tasks = together([task for task in run["due"] if task not in record["due"]])
    row["remarks"] += [f"Follow-up task at that time: {task}" for task in tasks]
    return row


def _updates(record: ChangeRecord) -> list[str]:
    """Return the updates that the plan installs. Without a plan, return the specified ones."""
    update = record["update"] or []
    return headline_updates(update, record["installs"] if record["digest"] else update)


def _result(record: ChangeRecord) -> dict[str, str]:
    """Return the ``badge`` of the page, its ``colour`` and the ``sentence``. Verdicts replace the outcome."""
    if has_only_passed_checks(record):
        return {"badge": "checks passed", "colour": "planned", "sentence": SENTENCES["checked"]}
    if record["outcome"] == "refused" and record["earlier_runs"]:
        return {"badge": "refused", "colour": "refused", "sentence": SENTENCES["refused_rerun"]}
    if record["outcome"] == "done" and has_servers_left(record):
        return {"badge": "partly done", "colour": "refused", "sentence": SENTENCES["partly_done"]}
    verdicts = record["verdicts"].values()
    if not (verdicts and record["check_mode"]):
        return {"badge": record["outcome"], "colour": record["outcome"], "sentence": SENTENCES[record["outcome"]]}
    worst = next(word for word in WORDS if any(each["verdict"] == word for each in verdicts))
    colour = {PATCHED: "done", MISSING: "stopped", NOT_KNOWN: "refused"}[worst]
    return {"badge": WORDS[worst], "colour": colour, "sentence": f"{count_verdicts(verdicts)}. Nothing was changed."}


def gate_rows(gates: list[CheckResult]) -> list[CheckRow]:
    """Return the gates for the page, first those that need a person. Equal results of several hosts share a row."""
    order = ("failed", "warning", "information")
    rows: list[CheckRow] = [
        {**row, "shown": "overridden" if row["overridden"] is not None else row["result"]}
        for result in order
        for row in gates
        if row["result"] == result
    ]
    for gate in dict.fromkeys(row["id"] for row in gates):
        passed = [row for row in gates if row["id"] == gate and row["result"] == "passed"]
        # A statement has its own row, because a person has signed it.
        plain = [row for row in passed if not row["statement"]]
        rows += [{**row, "shown": "confirmed"} for row in passed if row["statement"]]
        if plain:
            hosts = ", ".join(row["host"] for row in plain if row["host"])
            observed = plain[0]["observed"] if len(plain) == 1 else f"on all {len(plain)}"
            rows.append({**plain[0], "host": hosts, "observed": observed, "shown": "passed"})
    return _of_several_hosts(rows)


def _of_several_hosts(rows: list[CheckRow]) -> list[CheckRow]:
    """Combine rows that only differ in their host."""
    combined: dict[str, CheckRow] = {}
    for row in rows:
        same = repr({**row, "host": bool(row["host"])})
        if same in combined:
            combined[same]["host"] += f", {row['host']}"
        else:
            combined[same] = row.copy()
    return list(combined.values())


def _when(text: str | None) -> str:
    """Return a time for people."""
    return date_words(text) if text else "not yet"


def _clock(text: str | None) -> str:
    """Return a time of day with seconds."""
    return f"{local(text):%H:%M:%S}" if text else ""


def _day_and_clock(text: str | None) -> str:
    """Return a time of day with seconds, after its day."""
    return f"{local(text):%d %b %H:%M:%S}" if text else ""


def _step_row(step: RecordedStep) -> _StepRow:
    # Records of earlier versions have no ``words``. After a failure, a group comes online on a node that can have it,
    # whichever host sends the command.
    where = (step.get("after") or {}).get("owner") if step.get("phase") == PUT_BACK else None
    here = "" if str(step["object"]).lower() == step["host"].lower() else f" on {where or step['host']}"
    shown = {"ok": "changed" if step["changed"] else "unchanged", "ignored": "failed, ignored"}
    return {
        **step,
        "words": step.get("words") or f"{title(step['step'])}: {step['object']}{here}",
        "number": step["index"] + 1 if isinstance(step.get("index"), int) and step["index"] >= 0 else "",
        "took": duration(seconds_between(step["started"], step["ended"])),
        "result": shown.get(step["status"], step["status"]),
        "change": describe_change(step.get("before", {}), step.get("after", {})),
        "unpredictable": step.get("unpredictable", False),
    }


def _parts(record: ChangeRecord) -> list[_Part]:
    """Return the steps in parts: the preparations, each turn, and the end of each group."""
    turns = {turn["host"]: turn for turn in record["turns"]}
    parts: dict[tuple[str, str], _Part] = {}
    for step in record["steps"]:
        phase, host = step.get("phase"), step["host"]
        if phase == "prepare":
            key, name, why = ("prepare", ""), "Preparation", "It takes no server out of service."
        elif phase == "finish" and step["cluster"] in groups_of(record["databases"]):
            key, name = ("finish", str(step["cluster"])), f"Finishing {step['cluster']}"
            why = "All of its members are updated. Its databases fail back."
        elif phase == "finish":
            key, name = ("finish", str(step["cluster"])), f"Finishing the cluster {step['cluster']}"
            why = "All of its nodes are updated. The failover of its virtual servers is tested, and they fail back."
        elif phase == PUT_BACK:
            key, name = ("put_back", host), f"Recovery after the failure on {host}"
            why = "The run restores what it had stopped or moved for this server."
        else:
            turn = turns.get(host)
            belongs = place(turn, record["databases"]) if turn else ""
            where = f", {belongs}" if belongs else ""
            wave = f" (wave {(turn['wave'] or 0) + 1})" if turn else ""
            key, name, why = ("turn", host), f"Update of {host}{where}{wave}", (turn["reason"] or "") if turn else ""
        part = parts.setdefault(key, {"name": name, "reason": why, "steps": []})
        part["steps"].append(_step_row(step))
    return list(parts.values())


def _away(record: ChangeRecord) -> list[_Outages]:
    """Return the outages in words: of load-balanced sets, servers, virtual servers and databases."""
    named = {f"{name} ({', '.join(each['hosts'])})": each for name, each in record["sets"].items()}
    rows, databases = list[_Outages](), merge_databases(record["databases"])
    for name, server in {**named, **record["servers"], **record["virtual_servers"], **databases}.items():
        outages: list[_Outage] = []
        for outage in server["outages"]:
            end = outage["to"] or last_seen(record)
            took = seconds_between(outage["from"], end)
            outages.append({"phase": "", **outage, "seconds": took, "took": duration(took)})
        lasts = "still offline" if name in record["virtual_servers"] else "not confirmed back in service"
        total = duration(sum(outage["seconds"] for outage in outages))
        moves: int | str = server.get("moves", "")
        unknown = describe_unknown_downtime(server)
        rows.append(
            {"name": name, "moves": moves, "outages": outages, "lasts": lasts, "total": total, "unknown": unknown}
        )
    return rows


def _notices(record: ChangeRecord) -> list[str]:
    """Return the notices of the plan, and the updates that were left out although it did not know them."""
    planned = list(record["plan"].get("notices") or ())
    omitted = [
        (name, left_out(each)) for name, entry in record["hosts"].items() for each in entry.get("left_out") or ()
    ]
    return [*planned, *(f"{name}: {text}" for name, text in omitted if not any(text in each for each in planned))]


def _host_row(name: str, entry: RecordedHost) -> _HostRow:
    """Return a host with its level before and after the run (or as predicted), and whether they differ."""
    before, after = entry["before"], entry.get("predicted") or entry["after"]
    return {
        "name": name,
        "product": before.get("product") or "",
        "before": _level(before),
        "after": _level(after),
        "predicted": "predicted" in entry,
        "differs": any(before.get(key) != after.get(key) for key in ("service_pack", "build")),
        "fixes": new_articles(entry),
        "unconfirmed": entry.get("unconfirmed", []),
        "not_known": entry.get("not_known", []),
    }


def _level(level: ServerLevel) -> str:
    if level.get("version_shown"):
        return f"{level['version_shown']}{', management tools' if level.get('role') == 'tools' else ''}"
    if "." in str(level.get("build")):
        # Since Exchange 2013, the build is the whole version.
        return f"build {level['build']}"
    pack = level.get("service_pack")
    build = f" ({level.get('version') or ''}.{level['build']})".replace("(.", "(") if level.get("build") else ""
    return f"Service Pack {pack}{build}" if pack else f"no service pack{build}"
