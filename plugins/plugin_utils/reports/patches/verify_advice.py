# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice for a server for which ``verify`` fails, on a command line and in AWX."""

from typing import Literal

from ...updates.lacking import ways_past
from ...updates.patches import Row

Launch = Literal["terminal", "awx", "awx_without_plan"]
"""How ``verify`` was started. The last one: by a workflow whose plan job has failed, for whatever reason."""

_HOW_TO_REJECT = "To go without it, add its KB number to mailops_exchange_windows_reject."


def advise_on_server(row: Row, launch: Launch, *, has_steps: bool) -> str:
    """Return what to do. It is empty if the reasons say it. ``has_steps``: whether the plan has steps for the server.

    It names no playbook, because the next step depends on the other servers, too.
    """
    reason_codes = [reason["code"] for reason in row["reasons"]]
    if not row["fails"] or row["out_of_service"]:
        return ""
    if has_steps and launch == "awx_without_plan":
        # With something to install, that job does not fail on purpose.
        return (
            "The plan job of this workflow has failed, so nothing was approved or installed. Remove the cause that its"
            " output shows."
        )
    is_offered = "offered" in reason_codes
    has_newer_update = "newer" in reason_codes and row["supported"]
    if not row["to_get"] or not (is_offered or has_newer_update):
        return ways_past(code for code in reason_codes if code != "offered")
    share = "" if launch == "terminal" else " (or on your share, with an entry in a catalogue file)"
    text = f"Put the update into your package folder{share}."
    return f"{text} {_HOW_TO_REJECT}" if is_offered else text
