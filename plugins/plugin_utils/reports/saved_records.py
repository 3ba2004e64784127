# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a saved record. That of an earlier release gets today's form here, so that no other code knows the old ones."""

import re
from collections.abc import Mapping
from typing import Any

from ..formats.incoming import read_as
from ..formats.old_follow_ups import convert_follow_ups
from ..updates.server_state import ServerState
from .data_format import ChangeRecord, LostMail, Observed, ObservedServer

OLD_RECORD = "the record of an earlier release does not have it"
_TEXT_KEYS = ("outcome", "started", "run_id", "ansible_version", "workflow", "schedule", "approved_digest", "plan_text")
_DEFAULTS = {
    "format": 1,
    "check_mode": False,
    "changed": False,
    "has_all_gates": False,
    **dict.fromkeys(_TEXT_KEYS, ""),
}
_WORDS_BEFORE_CAUSE = ("The host is not reachable: ", "channel: ")
_STATE_NAMES = [state.value for state in ServerState]


def read_record(saved: Mapping[str, Any], where: str) -> ChangeRecord:
    """Return a saved record, with empty values for the keys it lacks. Raises WrongForm.

    Its ``earlier_runs`` stay as they are, because few callers need them. Read each in the same way.
    """
    is_before_2_0 = "follow_ups" not in saved
    record = read_as(ChangeRecord, {**_DEFAULTS, **(_with_follow_ups(saved) if is_before_2_0 else saved)}, where)
    record["server_states"] = _server_states(record)
    if is_before_2_0:
        record["problems"] = [_with_cause(problem) for problem in record["problems"]]
        record["not_upgraded"] = _not_upgraded(record["rollback"])
    if "no_mail" not in saved:
        record["no_mail"] = _no_mail(record)
    if "changed" not in saved:
        record["changed"] = not record["check_mode"] and any(step["changed"] for step in record["steps"])
    if "missing_before" not in saved and record["plan"].get("resumes") and not record["earlier_runs"]:
        record["missing_before"] = record["started"]
    if not record["observed"] and not record["check_mode"]:
        record["observed"] = _observations(record)
    if record["observed"] and "lost_mail" not in (saved.get("observed") or ()):
        record["observed"]["lost_mail"] = _lost_mail(record, record["observed"]["until"])
    return record


def _with_follow_ups(saved: Mapping[str, Any]) -> dict[str, Any]:
    """Releases before 2.0.0 saved follow-up tasks only as sentences. This precedes the check of the types."""
    record = {**saved, "follow_ups": convert_follow_ups(saved.get("due"))}
    this_run = saved.get("this_run")
    if isinstance(this_run, Mapping) and "due" in this_run:
        record["this_run"] = {**this_run, "follow_ups": convert_follow_ups(this_run["due"])}
    observed = saved.get("observed")
    if isinstance(observed, Mapping):
        record["observed"] = {**observed, "lasting_tasks": convert_follow_ups(observed.get("lasting_tasks"))}
    return record


def _with_cause(problem: dict[str, str]) -> dict[str, str]:
    """Releases before 2.0.0 had the cause of a failed connection only in the problem's sentence."""
    sentence = str(problem.get("what"))
    for words in _WORDS_BEFORE_CAUSE:
        if sentence.startswith(words):
            return {**problem, "cause": sentence.removeprefix(words)}
    return problem


def _not_upgraded(rollback: list[str]) -> list[str]:
    """Releases before 2.0.0 had these virtual servers only in a sentence. Of more than six, it has only the number."""
    sentences = (re.match(r"Not upgraded[^:]*: (.+)\. Their backups", line) for line in rollback)
    return [name for sentence in sentences if sentence for name in sentence[1].split(", ")]


def _server_states(record: ChangeRecord) -> dict[str, str]:
    """Derive the states that were not saved, as up to 1.3.0, or that this release does not know."""
    states = {
        **dict.fromkeys(record["without_mail"], ServerState.NOT_RECOVERED),
        **dict.fromkeys(record["unreachable"], ServerState.UNREACHABLE),
        **dict.fromkeys(record["manual_maintenance"], ServerState.MANUAL_MAINTENANCE),
        **dict.fromkeys(record["out_of_service"], ServerState.INTERRUPTED),
        **dict.fromkeys(record["held_in_maintenance"], ServerState.HELD),
    }
    saved = {host: name for host, name in record["server_states"].items() if name in _STATE_NAMES}
    return {host: state.value for host, state in states.items()} | saved


def _no_mail(record: ChangeRecord) -> dict[str, str]:
    """Up to 1.4.0, who has no mail follows from three other keys."""
    return {
        **dict.fromkeys((record["standing"] or {}).get("away", ()), ""),
        **dict.fromkeys(record["without_stand_in"], "no other server has its mailboxes"),
        **{host: f"not running or not mounted: {text}" for host, text in record["without_mail"].items()},
    }


def _lost_mail(record: ChangeRecord, until: str) -> dict[str, LostMail]:
    """Releases up to 1.11.0 did not save since when there was no mail."""
    names = record["no_mail"] if record["ended"] else ()
    return {name: {"since": until, "was_found": not record["steps"]} for name in names}


def _observations(record: ChangeRecord) -> Observed:
    """Releases up to 1.3.0 saved no observations. Their other keys show a part of them."""
    observed: Observed = {
        "until": record["ended"] or max([record["started"], *(step["ended"] for step in record["steps"])], key=str),
        "updates": [],
        "tools": [],
        "servers": {host: _observed_server(record, host) for host in record["hosts"]},
        "locations": {},
        "lasting_tasks": [],
        "lost_mail": {},
    }
    return observed if record["ended"] else {**observed, "not_known": OLD_RECORD}


def _observed_server(record: ChangeRecord, host: str) -> ObservedServer:
    """Those releases have dated the outages only of standalone servers."""
    final = record["closing"]["servers"].get(host) if record["closing"] else None
    observed: ObservedServer = {
        "group": None,
        "was_read": True,
        "found_out": None,
        "returned": None,
        "outages": record["servers"][host]["outages"] if host in record["servers"] else [],
        "starts": [],
        "next_steps": [],
        "lacks": [],
        "planned_articles": [],
    }
    if observed["outages"]:
        return observed
    if since := record["out_of_service"].get(host):
        observed["found_out"] = {"since": since, "partly_returned": False, "ends_with": []}
        observed["outages"] = [{"from": since, "to": None}]
    elif final and final["in_service"] and (final["away"] or record["ended"]):
        observed["undated_seconds"] = final["away"]
    else:
        observed["not_known"] = OLD_RECORD
    return observed
