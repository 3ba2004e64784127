# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the earlier runs of a change among the saved records."""

from collections.abc import Callable, Collection, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass
from itertools import tee
from typing import Any, cast

from jinja2 import TemplateError

from ...formats.checks import CheckResult
from ...updates.catalogue_age import is_same_patch_month
from ...updates.kinds import kind_of
from ..data_format import ChangeRecord, FinalState
from ..folder import WRONG_FORM
from ..rollback import BACKUPS
from ..saved_records import read_record
from ..times import parse_time
from .final_state import has_servers_left
from .report import render
from .whole_change import join_runs, update_keys

_DAMAGED = (*WRONG_FORM, TemplateError)


@dataclass(frozen=True)
class _Past:
    """The time before a run, according to the saved records."""

    runs: Sequence[ChangeRecord] = ()
    missing_before: str | None = None
    follows_unfinished_change: bool = False
    """True if unfinished work on the servers belongs to another change, which has its own record."""


class History:
    """Makes the record of a change from that of its latest run."""

    def __init__(self, read_saved: Callable[[], Iterable[ChangeRecord]]) -> None:
        """Prepare the search. ``read_saved`` returns the saved records, the newest first."""
        self._read_saved = read_saved
        self._past: _Past | None = None
        self.approved_title = ""
        """Title of the approved plan, if a part of that plan was installed before this run."""
        self.update_keys: list[str] = []
        """The updates as a plan would name them. The setting may have a KB number, or the name of a release."""

    def complete(self, this_run: ChangeRecord, status: FinalState, left_out: Collection[str]) -> ChangeRecord:
        """Return the record of the whole change.

        status: the servers and databases as this run knows them. left_out: the servers that its limit excludes.
        """
        with_keys = this_run.copy()
        if self.update_keys and not this_run["digest"]:
            with_keys["update"] = self.update_keys
        was_refused_a_plan = this_run["ended"] and this_run["problems"] and update_keys(with_keys)
        if not (this_run["digest"] or was_refused_a_plan) or this_run["other_runs"]:
            return join_runs([], this_run, status)
        # If somebody has edited a saved record, this run must still get its own.
        with suppress(*_DAMAGED):
            if self._past is None:
                saved, saved_again = tee(self._read_saved())
                past = _find_past(with_keys, saved)
                self._past = _with_stages(past, _find_stages(with_keys, past, saved_again, left_out), this_run)
                if self._past.runs:
                    render(self._join(self._past, this_run, status))
            return self._join(self._past, this_run, status)
        self._past = _Past()
        return self._join(self._past, this_run, status)

    def _join(self, past: _Past, this_run: ChangeRecord, status: FinalState) -> ChangeRecord:
        missing_before = past.missing_before
        resumes = this_run["plan"].get("resumes") and not past.follows_unfinished_change
        # With the digest of a finished change, the plan changes nothing, and this run is no part of that change.
        continues_approved = self.approved_title and this_run["plan"].get("changes")
        if not past.runs and (resumes or continues_approved):
            missing_before = this_run["started"]
        return join_runs(past.runs, this_run, status, missing_before=missing_before, title=self.approved_title)


def _find_past(this_run: ChangeRecord, saved: Iterable[ChangeRecord]) -> _Past:
    """Return the runs of the last change on these servers, if this run continues it."""
    runs_between: list[ChangeRecord] = []
    for record in saved:
        if (
            record["run_id"] == this_run["run_id"]
            or record["check_mode"]
            or _servers(record).isdisjoint(_servers(this_run))
        ):
            continue

        if not record["digest"] or record["outcome"] not in ("stopped", "done"):
            # A refused rerun, or the playbook maintenance. One that another run has locked out saw only its work.
            if not record["other_runs"]:
                runs_between.insert(0, _last_run_alone(record))
        elif record["outcome"] == "done" and not has_servers_left(record):
            # A stage on other servers completes nothing on these.
            if not _servers_of_last_run(record).isdisjoint(_servers(this_run)):
                break
        elif _continues(this_run, record):
            return _Past([*_runs_of(record), *runs_between], record["missing_before"])
        else:
            return _Past(follows_unfinished_change=True)
    return _Past()


def _find_stages(
    this_run: ChangeRecord, past: _Past, saved: Iterable[ChangeRecord], left_out: Collection[str]
) -> list[ChangeRecord]:
    """Return the records in which other servers of the inventory have got the same update, such as a pilot."""
    inventory = {*_servers(this_run), *left_out}
    to_update = {turn["host"] for turn in this_run["turns"]} if this_run["installs"] else set()
    known_ids = {run["run_id"] for run in past.runs}
    stages = []
    for record in saved:
        if record["run_id"] in (this_run["run_id"], *known_ids) or not _may_be_stage(record, inventory):
            continue
        is_same_update = _continues(this_run, record)
        shares_a_run = any(run["run_id"] in known_ids for run in record["earlier_runs"])
        if is_same_update and (shares_a_run or not to_update <= _servers(record)):
            stages.append(record)
        elif to_update <= _servers(record) and (is_same_update or not _is_same_month(this_run, record)):
            # This is the previous change on these servers.
            break
    return stages


def _may_be_stage(record: ChangeRecord, inventory: Collection[str]) -> bool:
    """Return whether a record is that of an update in this inventory. One without an end may still be growing."""
    has_updated = record["digest"] and (record["changed"] or record["earlier_runs"])
    has_ended = record["ended"] and record["outcome"] in ("stopped", "done")
    return bool(has_updated and has_ended) and not _servers(record).isdisjoint(inventory)


def _with_stages(past: _Past, stages: Sequence[ChangeRecord], this_run: ChangeRecord) -> _Past:
    """Return the runs of both, each once, in the order of their starts."""
    if not stages:
        return past
    runs = {run["run_id"]: run for run in past.runs}
    # Each record contains all earlier stages.
    for stage in reversed(stages):
        runs |= {run["run_id"]: run for run in _runs_of(stage, known_ids=runs)}
    missing = [past.missing_before, *(stage["missing_before"] for stage in stages)]
    explains_resume = past.follows_unfinished_change or any(run["outcome"] == "stopped" for run in runs.values())
    if this_run["plan"].get("resumes") and not explains_resume:
        missing.append(this_run["started"])
    return _Past(sorted(runs.values(), key=lambda run: run["started"]), max(filter(None, missing), default=None))


def _runs_of(record: ChangeRecord, known_ids: Collection[str] = ()) -> list[ChangeRecord]:
    """Return the runs of a record without the known ones, whose validation would cost time."""
    runs = [read_record(run, "earlier_runs") for run in record["earlier_runs"] if run["run_id"] not in known_ids]
    return runs if record["run_id"] in known_ids else [*runs, _last_run_alone(record)]


def _servers_of_last_run(record: ChangeRecord) -> set[str]:
    return set(record["observed"]["servers"] if record["observed"] else record["hosts"])


def _is_same_month(this_run: ChangeRecord, previous_run: ChangeRecord) -> bool:
    previous_end = parse_time(previous_run["ended"] or previous_run["started"])
    return is_same_patch_month(previous_end, parse_time(this_run["started"]))


def _servers(record: ChangeRecord) -> set[str]:
    """Return the servers of a record's runs, without those that a limit has excluded."""
    servers = _servers_of_last_run(record)
    if not record["digest"]:
        # The run may have been refused because they did not respond.
        servers.update(record["unreachable"])
    return servers | {turn["host"] for run in record["earlier_runs"] for turn in run.get("turns", ())}


def _continues(this_run: ChangeRecord, previous_run: ChangeRecord) -> bool:
    """Return whether a run continues an unfinished change. A digest does not tell: next month's may be the same."""
    if this_run["workflow"] and this_run["workflow"] == previous_run["workflow"]:
        return True
    updates = set(update_keys(this_run))
    earlier_updates = set(update_keys(previous_run))
    # An operator may add an update to the rerun, or leave one out.
    if not (updates <= earlier_updates or earlier_updates <= updates):
        return False
    if _is_same_month(this_run, previous_run):
        return True
    if not this_run["installs"]:
        return bool(this_run["plan"].get("resumes"))
    # windows-updates means other updates by now, but a package is still the same.
    entries = this_run["observed"]["updates"] if this_run["observed"] else []
    packages = {entry["id"] for entry in entries if entry["id"] in this_run["installs"] and kind_of(entry).has_package}
    return bool(packages) and packages <= earlier_updates


def _last_run_alone(record: ChangeRecord) -> ChangeRecord:
    """Return the record of the last run of a change alone, without the long parts that every run repeats."""
    has_begun_update = bool(record["turns"] and not record["plan"].get("resumes"))
    gates = [gate for gate in record["gates"] if has_begun_update or _matters_later(gate)]
    parts: dict[str, Any] = {**record, **record["this_run"]}
    parts |= {"earlier_runs": [], "this_run": {}, "plan_text": "", "gates": gates, "has_all_gates": has_begun_update}
    return cast(ChangeRecord, parts)


def _matters_later(gate: CheckResult) -> bool:
    return bool(gate["statement"] or gate["result"] == "failed" or gate["overridden"] or gate["id"] in BACKUPS)
