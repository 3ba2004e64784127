# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The plans next to the change record: the last one, and earlier ones with the time when they were made."""

import zlib
from base64 import b64decode
from collections.abc import Iterable
from datetime import timedelta
from pathlib import Path

from ...files import limits
from ...formats import run_clock
from ...formats.incoming import read_as
from ...rolling.data_format import Plan, read_plan
from ...rolling.digest import is_outdated, verified_digests
from ...wording.durations import format_estimate
from ..data_format import Schedule
from ..folder import PLAN, WRONG_FORM, load_plan, read_with_trust
from ..scrub import scrub
from ..times import parse_time
from .runbook import brief_runbook, digest_line, runbook
from .window_fit import window_lines

_REMEMBERED_FOR = timedelta(hours=4)
"""For this time a user does not have to read the same plan again."""


def plan_files(folder: Path) -> list[Path]:
    """Return the files with plans, the newest first."""
    return [folder / PLAN, *sorted(folder.glob("plan-*.json"), reverse=True)]


def unpack(text: str) -> Plan | None:
    """Return the plan from a text of ``plan_text.pack``. None if the text has none, or one beyond the limits."""
    decompressor = zlib.decompressobj()
    size_limit = min(limits.RECORD.size, limits.MAX_UNPACK_RATIO * len(text))
    try:
        content = limits.parse_json(decompressor.decompress(b64decode(text, validate=True), size_limit).decode("ascii"))
        plan = read_plan(content, "the packed plan") if content else None
    except ValueError, zlib.error:
        return None
    # A text without its end may still contain a whole plan, but without the checksum.
    return plan if decompressor.eof else None


def approving_digests(plan: Plan, *, is_trusted: bool) -> set[str]:
    """Return the digests by which a plan is approved.

    They are calculated from its content, because write access to the folder must not be enough to approve a plan.
    is_trusted: no other user can have written the file. Then the digests that it states count, too.
    """
    if is_outdated(plan):
        return set()
    return verified_digests(plan) | (stated_digests(plan) if is_trusted else set())


def stated_digests(plan: Plan) -> set[str]:
    """Return the digests that are written in a plan: its own, and those of the plans that it continues."""
    digests = (plan.get("digest"), plan.get("scope_digest"), *plan.get("earlier_digests", []))
    return {digest for digest in digests if digest}


def find_approved(files: Iterable[Path], digest: str, *, shared: bool = False) -> Plan | None:
    """Return the plan with this digest, or else the first one that continues it. None if there is none.

    shared: others use the account of this user, too, so that the owner of a file proves nothing.
    """
    continuing = None
    for file in files:
        plan, is_trusted = load_plan(file)
        if plan and digest in approving_digests(plan, is_trusted=is_trusted and not shared):
            if plan.get("digest") == digest:
                return plan
            continuing = continuing or plan
    return continuing


def is_same_plan(plan: Plan, other: Plan) -> bool:
    """Return whether two plans are the same, even in the number of each step. Digests do not cover copied packages."""

    def step_identities(of_plan: Plan) -> list[tuple[str, str, str]]:
        return [(step["host"], step["step"], step["object"]) for step in of_plan["steps"]]

    return plan.get("digest") == other.get("digest") and step_identities(plan) == step_identities(other)


def describe_if_already_shown(
    folder: Path, plan: Plan, schedule: Schedule, user: str, now: str, starts: bool = False
) -> str:
    """Return a few lines if this user has already seen this plan. Empty if that is long ago, or if its text differs.

    now: ISO 8601, by this computer's clock, as in the file. starts: the plan is carried out at once. Then it is enough
    to have seen a plan with the same updates, as before a pilot or a rerun.
    """
    saved, is_trusted = read_with_trust(folder / PLAN)
    if not is_trusted or not user or saved.get("user") != user:
        return ""

    try:
        shown_at = parse_time(str(saved["made"]))
        seen = read_plan(saved, PLAN)
        # Clock times move while the plan stays the same.
        saved_schedule = read_as(Schedule, {**saved["schedule"], "window": None}, "schedule")
        current_schedule: Schedule = {**schedule, "window": None}
        has_same_text = runbook(seen, saved_schedule) == runbook(scrub(dict(plan)), current_schedule)
    except WRONG_FORM:
        # The file is from another release.
        return ""

    if not timedelta() <= parse_time(now) - shown_at < _REMEMBERED_FOR:
        return ""
    if not has_same_text:
        has_same_updates = seen["changes"] and _updates(plan) <= _updates(seen)
        return "\n".join(brief_runbook(plan, schedule, seen["notices"])) if starts and has_same_updates else ""

    lines = [
        digest_line(plan),
        f"  Unchanged since you saw it at {run_clock.at(shown_at.timestamp()):%H:%M}:"
        f" {len(plan['steps'])} steps, about {format_estimate(schedule['seconds'])} in total. See plan.html.",
        *window_lines(schedule),
    ]
    return "\n".join(lines)


def is_partly_installed(approved: Plan, plan: Plan) -> bool:
    """Return whether an installation of the approved plan is no longer in the plan of this run."""
    return bool(_installations(approved) - _installations(plan)) and not plan.get("set_aside")


def _installations(plan: Plan) -> set[tuple[str, str]]:
    return {(step["host"], step["object"]) for step in plan["steps"] if step["step"] == "install_update"}


def _updates(plan: Plan) -> set[str]:
    return {update for _host, update in _installations(plan)}
