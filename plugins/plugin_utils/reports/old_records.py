# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert the record of an earlier release to today's form, so that no other code has to know the old ones."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..formats.old_follow_ups import convert_follow_ups

Saved = dict[str, Any]


def convert_record(saved: Mapping[str, Any]) -> Saved:
    """Return a saved record in today's form. Its types have not been checked yet."""
    record = dict(saved)
    if "follow_ups" not in record:
        _add_follow_ups(record)
    return record


def _add_follow_ups(record: Saved) -> None:
    """Before 2.0.0, follow-up tasks were saved only as sentences."""
    record["follow_ups"] = convert_follow_ups(record.get("due"))
    this_run = record.get("this_run")
    if isinstance(this_run, Mapping) and "due" in this_run:
        record["this_run"] = {**this_run, "follow_ups": convert_follow_ups(this_run["due"])}
    observed = record.get("observed")
    if isinstance(observed, Mapping):
        record["observed"] = {**observed, "lasting_tasks": convert_follow_ups(observed.get("lasting_tasks"))}
