# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""State files: small JSON files on a host in which a run saves for later runs the original state.

They are identified by name, and ``path_of`` returns their path. Files of an earlier release in another folder are read
there, if their owner and rights can be trusted, until they are written again or removed.
"""

import json
import re
from collections.abc import Mapping
from typing import Any

from ...hosts.console.files import read_line
from ...hosts.errors import Unreadable
from ...hosts.legacy_folder import ROOT
from ...hosts.run_folder import remember_folder
from ...hosts.session import Session

MAX_CHARACTERS = 4 << 20
"""Most characters of a state file."""
MAX_DEPTH = 64
"""Most levels of its nesting."""
_FOLDER = "roll"
"""Folder for state files of a whole run, not of one of its updates."""
_STILL_NEEDED = {
    "services.json",
    "exchange-services.json",
    "maintenance.json",
    "databases.json",
    "balancing.json",
    "owners.json",
    "exchange.json",
    "optimizer.json",
    "optimizer-by-hand.json",
    "connector.json",
    "backup-due.json",
    # Needed until the settings that a setup has lost were reported.
    "configuration.json",
}
"""State files of an earlier release that a run still has to process."""
# These characters mean something to cmd.exe. JSON can write every character of a string as \uXXXX instead.
_SPECIAL_IN_CMD = re.compile(r"[%!^&|<>]")


def path_of(session: Session, name: str) -> str:
    """Return the full path of a state file."""
    return session.run_path(rf"{_FOLDER}\{name}")


def read_command(session: Session, name: str) -> str:
    """Return the command line that reads a state file, to combine it with others."""
    return read_line(path_of(session, name), session.token)


def read_json(session: Session, name: str) -> dict[str, Any] | None:
    """Return the object in a state file, or None if there is none. Raises Unreadable if it is not valid."""
    return parse_json(session, name, session.read_text(path_of(session, name)))


def parse_json(session: Session, name: str, text: str | None) -> dict[str, Any] | None:
    """Return the object in the text of a state file that was read together with others."""
    path = path_of(session, name)
    if text is not None:
        remember_folder(session, session.run_path(_FOLDER))
    if text is None and session.legacy_folder is not None:
        text = session.legacy_folder.text(rf"{_FOLDER}\{name}")
        path = rf"{ROOT}\{_FOLDER}\{name}"
    if text is None:
        return None
    content = parse_object(text)
    if content is None:
        raise Unreadable(
            f"{path} on {session.host} is not a valid state file",
            remedy="Check the file on the server, and delete it if it is not needed",
        )
    return content


def parse_object(text: str) -> dict[str, Any] | None:
    """Return the JSON object in the text of a state file, or None if it has none, or one beyond the limits."""
    try:
        content = json.loads(text) if len(text) <= MAX_CHARACTERS else None
        return content if isinstance(content, dict) and _is_within_depth(content, MAX_DEPTH) else None
    except ValueError, RecursionError:
        return None


def _is_within_depth(value: Any, levels: int) -> bool:
    if not isinstance(value, dict | list):
        return True
    parts = value.values() if isinstance(value, dict) else value
    return all(levels > 0 and _is_within_depth(part, levels - 1) for part in parts)


def has_legacy_file(session: Session, name: str) -> bool:
    """Return whether a state file of that name exists in the folder of an earlier release, whoever wrote it."""
    return session.legacy_folder is not None and session.legacy_folder.has(rf"{_FOLDER}\{name}")


def write_json(session: Session, name: str, content: Mapping[str, Any]) -> None:
    """Write an object to a state file, and create its folder. Readers see either the old content or the new one."""
    folder = session.run_path(_FOLDER)
    if folder not in session.existing_folders:
        session.make_dir(folder)
        session.existing_folders.add(folder)
    # The servers of a wave check the same updated one at once, and their tasks would share the temporary file.
    with session.run_facts.exclusively(f"{name} is written on {session.host}"):
        session.write_text(path_of(session, name), json_lines(content))
    _delete_legacy_file(session, name)


def remove_json(session: Session, name: str) -> None:
    """Remove a state file, if it exists."""
    session.delete(path_of(session, name))
    if _delete_legacy_file(session, name):
        put_legacy_folder_away(session, update_has_ended=False)


def replace_json(session: Session, name: str, content: Mapping[str, Any]) -> None:
    """Write a state file, or remove it if it has no content."""
    if content:
        write_json(session, name, content)
    else:
        remove_json(session, name)


def _delete_legacy_file(session: Session, name: str) -> bool:
    return session.legacy_folder is not None and session.legacy_folder.delete(rf"{_FOLDER}\{name}")


def put_legacy_folder_away(session: Session, *, update_has_ended: bool = True) -> None:
    """Move the folder of an earlier release away, unless it contains state files that are still needed.

    ``update_has_ended``: the server's update has ended, so the results of jobs there are no longer needed.
    """
    legacy_folder = session.legacy_folder
    if legacy_folder is None or session.read_only:
        return
    for name in sorted(_STILL_NEEDED):
        text = legacy_folder.text(rf"{_FOLDER}\{name}")
        if text is None:
            continue
        is_reported = (parse_object(text) or {}).get("told") is True
        if not is_reported:
            return
    legacy_folder.move_away(results_evaluated=update_has_ended)


def json_lines(state_file: Mapping[str, Any]) -> list[str]:
    """Return JSON data as lines of ASCII without characters that mean something to cmd.exe."""
    text = json.dumps(state_file, ensure_ascii=True, indent=1, sort_keys=True)
    return [_SPECIAL_IN_CMD.sub(lambda match: f"\\u{ord(match[0]):04x}", line) for line in text.splitlines()]
