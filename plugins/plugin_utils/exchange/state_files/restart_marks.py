# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state file of the reasons for a pending restart that a restart has not removed [V, HealthChecker#229].

Without it, every run would restart the server for them. It counts only until Windows restarts or lists other updates.
"""

from collections.abc import Sequence

from ...formats.state_files import SavedRestartMarks
from ...hosts.boot_times import has_restarted_since, read_boot_stamp
from ...hosts.session import Session
from .json_files import read_json, remove_json, write_json

STATE_FILE = "restart_marks.json"


def read(session: Session) -> list[str]:
    """Return the reasons that were still there after the last restart."""
    saved = read_json(session, STATE_FILE)
    if not saved or not isinstance(saved.get("reasons"), list) or not isinstance(saved.get("boot_time"), str):
        return []
    if has_restarted_since(session, saved["boot_time"]):
        return []
    if saved.get("updates") != sorted(session.windows_updates()):
        return []
    return list(map(str, saved["reasons"]))


def save(session: Session, reasons: Sequence[str]) -> None:
    """Save the reasons that are there after a restart."""
    if not reasons:
        remove_json(session, STATE_FILE)
        return
    saved: SavedRestartMarks = {
        "reasons": list(reasons),
        "boot_time": read_boot_stamp(session),
        "updates": sorted(session.windows_updates()),
    }
    write_json(session, STATE_FILE, saved)
