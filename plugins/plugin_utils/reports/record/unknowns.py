# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words for what a record does not know, on its page and on the terminal."""

from ..data_format import Availability, ChangeRecord, RecordedOutage
from ..times import format_date, seconds_between

NO_OUTAGE = "no outage seen"
"""A run does not watch the servers between its steps, so it cannot say that there was none."""
NOT_MEASURED = "This run had no plan, so it has not measured outages."


def is_in_doubt(entry: Availability) -> bool:
    """Return whether something may have had more outages than the recorded ones, or longer ones."""
    return bool(entry.get("unmeasured") or entry.get("not_known"))


def outages_to_show(entry: Availability) -> list[RecordedOutage]:
    """Return the outages without those of which a run has seen only a moment. The caveat stands for these."""
    return [
        outage
        for outage in entry["outages"]
        if not (is_in_doubt(entry) and outage["to"] and seconds_between(outage["from"], outage["to"]) < 1)
    ]


def describe_unknown_downtime(entry: Availability) -> str:
    """Return the caveat that follows the measured outages, or an empty text if these are complete."""
    if not is_in_doubt(entry):
        return ""
    restarted = ", ".join(entry.get("unmeasured", ()))
    reason = f"{restarted} restarted unexpectedly" if restarted else entry["not_known"]
    subject = "further downtime" if outages_to_show(entry) else "downtime"
    return f"{subject} unknown, because {reason}"


def describe_untimed_switchovers(database: Availability) -> str:
    """Return how many switchovers of a database have no outage, because no step has made them, or an empty text."""
    untimed = database.get("moves", 0) - len(database["outages"])
    # The caveat of a database in doubt covers them.
    if untimed <= 0 or is_in_doubt(database):
        return ""
    return "1 switchover not measured" if untimed == 1 else f"{untimed} switchovers not measured"


def lacks_plan(record: ChangeRecord) -> bool:
    """Return whether a real run had no plan, as in the playbook ``maintenance`` or in a playbook of modules."""
    return not (record["digest"] or record["earlier_runs"] or record["check_mode"])


def describe_missing_part(record: ChangeRecord) -> str:
    """Return which part of its change a record lacks, or an empty text."""
    if not record["missing_before"]:
        return ""
    return (
        f"This record lacks the part of the change before {format_date(record['missing_before'])}: the first builds,"
        " and the updates, outages and steps until then. The record folder has no usable record of an unfinished run."
    )
