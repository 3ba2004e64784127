# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The approved plan, which the run that carries it out stores on a server.

A later run may only have the plan's digest, because the remaining plan has another one, and the change record of the
first run is elsewhere. The digest proves the stored text, whoever has written it.
"""

from ...hosts.errors import Unreadable
from ...hosts.session import Session
from .json_files import path_of, read_json, remove_json, write_json

STATE_FILE = "approved.json"
_LINE_LENGTH = 700
"""Characters in a line, because some servers write files by command lines."""


def save(session: Session, packed: str) -> bool:
    """Store a plan as text from ``rolling.plan_text``. Return False if the same text is there already."""
    if read(session) == packed:
        return False
    lines = [packed[start : start + _LINE_LENGTH] for start in range(0, len(packed), _LINE_LENGTH)]
    write_json(session, STATE_FILE, {"plan": lines})
    return True


def read(session: Session) -> str:
    """Return the text, or "" if there is none or the state file is not valid."""
    try:
        lines = (read_json(session, STATE_FILE) or {}).get("plan")
    except Unreadable:
        return ""
    return "".join(map(str, lines)) if isinstance(lines, list) else ""


def remove(session: Session) -> bool:
    """Remove the plan. Return False if there was none."""
    if session.read_text(path_of(session, STATE_FILE)) is None:
        return False
    remove_json(session, STATE_FILE)
    return True
