# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state file of Windows updates that wusa.exe has declined, because the server has a later one.

Windows does not list such an update. Without this file, every run would put the server into maintenance mode for it.
An entry counts only while the server has the same updates as then: another one may be what was missing.
"""

from ...hosts.session import Session
from .json_files import read_json, replace_json

STATE_FILE = "superseded.json"
"""KB article -> the Windows updates that the server had when it was declined."""


def declined_articles(session: Session) -> list[str]:
    """Return the KB articles that were declined at their last attempt."""
    return list(read_json(session, STATE_FILE) or {})


def is_superseded(session: Session, article: str) -> bool:
    """Return whether an update was declined, and the server's Windows updates have not changed since."""
    saved_updates = (read_json(session, STATE_FILE) or {}).get(article)
    return saved_updates is not None and saved_updates == sorted(session.windows_updates())


def save(session: Session, article: str, *, superseded: bool) -> None:
    """Save whether the last attempt to install an update was declined."""
    before = read_json(session, STATE_FILE) or {}
    after = {name: saved_updates for name, saved_updates in before.items() if name != article}
    if superseded:
        after[article] = sorted(session.windows_updates())
    if after != before:
        replace_json(session, STATE_FILE, after)
