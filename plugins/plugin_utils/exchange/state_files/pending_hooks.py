# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""State file with the hooks that a run still has to finish on a server. The next run runs them after an interruption.

An entry is the place of a hook, followed by the key of an update or the number of a wave if the place has one:
``after_installation KEY``. It is written before the work that the hook follows, and removed after its success.
"""

from collections.abc import Collection

from ...hosts.errors import Unreadable
from ...hosts.session import Session
from .json_files import path_of, read_json, replace_json

STATE_FILE = "hooks.json"


def read(session: Session) -> list[str]:
    """Return the pending hooks. Raises Unreadable if the file is not valid."""
    pending = (read_json(session, STATE_FILE) or {}).get("pending", [])
    if not isinstance(pending, list) or not all(isinstance(hook, str) for hook in pending):
        raise Unreadable(
            f"{path_of(session, STATE_FILE)} of {session.host} is not a list of hooks",
            remedy="Delete the file, and check whether your hooks have finished on that server",
        )
    return pending


def keep_places(pending: Collection[str], places: Collection[str]) -> list[str]:
    """Return those of the pending hooks for whose places the site still has task files."""
    return [hook for hook in pending if hook.partition(" ")[0] in places]


def update(session: Session, add: Collection[str], remove: Collection[str]) -> list[str]:
    """Add and remove pending hooks, and return those that are left. A place alone removes all of its entries."""
    before = read(session)
    kept = [hook for hook in before if hook not in remove and hook.partition(" ")[0] not in remove]
    after = list(dict.fromkeys([*kept, *add]))
    if after != before:
        replace_json(session, STATE_FILE, {"pending": after} if after else {})
    return after
