# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lines in the mail of ``verify`` that say what each server has, and what "patched" means."""

from collections.abc import Sequence

from ..reports.patches.patch_report import server_cells
from ..updates.patches import Row
from ..updates.task_updates import WINDOWS_UPDATES
from ..wording.lists import summarise_names


def patch_lines(rows: Sequence[Row], updates: Sequence[str]) -> list[str]:
    """Return the builds and the scope of the verdicts. Equal servers share a line. ``updates``: the specified ones."""
    hosts_by_text: dict[str, list[str]] = {}
    for host, verdict, exchange, build, _missing, _support in map(server_cells, rows):
        text = f"{exchange}, build {build}: {verdict}" if build else verdict
        hosts_by_text.setdefault(text, []).append(host)
    scope = f'"Patched" is about these updates: {", ".join(updates)}.'
    if WINDOWS_UPDATES not in updates:
        scope += " It says nothing about the monthly updates of Windows."
    return ["Builds:", *(f"- {summarise_names(hosts)}: {text}" for text, hosts in hosts_by_text.items()), "", scope]
