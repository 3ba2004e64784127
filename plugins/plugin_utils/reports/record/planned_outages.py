# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The outages that the plan of a change has expected, for the comparison with the measured ones."""

from collections.abc import Mapping, Sequence
from typing import Any

from ...wording.durations import format_expected_outage
from ..data_format import ChangeRecord
from ..databases import databases_by_label


def describe_planned_outage(record: ChangeRecord, kind: str, name: str) -> str:
    """Return the planned total in words, or an empty text if the record lacks it.

    kind: the key of the record that has the measured outages. name: an entry there, or one of ``merge_databases``.
    """
    if record["missing_before"]:
        return ""
    names = databases_by_label(record["databases"])[name] if kind == "databases" else [name]
    runs = [*record["earlier_runs"], record]
    totals = [seconds for each in names if (seconds := _planned_seconds(runs, kind, each)) is not None]
    if len(totals) < len(names):
        return ""
    return format_expected_outage(sum(totals)) if any(totals) else "none"


def _planned_seconds(runs: Sequence[Mapping[str, Any]], kind: str, name: str) -> int | None:
    """Return the sum over the stages of a change. The plan of a rerun does not count, as it repeats what is left."""
    total = 0
    counted_hosts: set[str] = set()
    for run in runs:
        if not run.get("digest"):
            continue
        if not run.get("planned_seconds"):
            return None
        seconds = run["planned_seconds"].get(kind, {}).get(name, 0)
        hosts = {turn["host"] for turn in run["turns"]}
        is_further_stage = bool(hosts) and hosts.isdisjoint(counted_hosts)
        if seconds and (not total or is_further_stage):
            total += seconds
            counted_hosts |= hosts
    return total
