# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Saves the owners of cluster groups, and the possible owners of virtual servers, on the hosts before an update.

So a later run can restore them.
"""

from collections.abc import Mapping
from typing import Any

from ....exchange.state_files.json_files import parse_json, path_of, read_json, remove_json, write_json
from ....formats.state_files import SavedOwners
from ....hosts.errors import Refused, Unreadable
from ....hosts.session import Session

STATE_FILE = "owners.json"


def make_state_file(
    owners: Mapping[str, str],
    possible_owners: Mapping[str, list[str]] | None = None,
    offline: Mapping[str, list[str]] | None = None,
) -> SavedOwners:
    """Return the state file as plain data."""
    state_file: SavedOwners = {
        "owners": dict(owners),
        "possible_owners": {group: list(nodes) for group, nodes in (possible_owners or {}).items()},
    }
    if offline:
        state_file["offline"] = {group: list(names) for group, names in offline.items()}
    return state_file


def write_state_file(session: Session, state_file: SavedOwners) -> bool:
    """Write the state file, and return False if the same one already exists.

    Only the first state file has the original owners, because a later run may find groups that were moved. Therefore a
    different state file is never overwritten (``Refused``). Only its offline resources can become more.
    """
    existing = read_state_file(session)
    if existing == state_file:
        return False
    if existing is not None and not _only_adds_offline(existing, state_file):
        raise Refused(
            f"{session.host} already has a state file with different owners: {describe_state_file(existing)}",
            remedy=f"It lists the owners from before the update. Move the groups back to them, or delete"
            f" {path_of(session, STATE_FILE)} if that update is finished.",
            note=existing,
        )
    write_json(session, STATE_FILE, state_file)
    return True


def _only_adds_offline(existing: SavedOwners, wanted: SavedOwners) -> bool:
    if existing["owners"] != wanted["owners"] or existing["possible_owners"] != wanted["possible_owners"]:
        return False
    offline = wanted.get("offline", {})
    return all(set(names) <= set(offline.get(group, ())) for group, names in existing.get("offline", {}).items())


def read_state_file(session: Session) -> SavedOwners | None:
    """Return the state file on the host, or None if there is none. Raises ``Unreadable`` for another format."""
    content = read_json(session, STATE_FILE)
    return None if content is None else check_state_file(content)


def remove_state_file(session: Session) -> bool:
    """Remove the state file, and return False if there is none."""
    # The file is removed even if it is no valid state file.
    if session.read_text(path_of(session, STATE_FILE)) is None and parse_json(session, STATE_FILE, None) is None:
        return False
    remove_json(session, STATE_FILE)
    return True


def check_state_file(state_file: Mapping[str, Any]) -> SavedOwners:
    """Return the state file from the content of its file. Raises ``Unreadable`` if that has another format."""
    if not _has_valid_format(state_file):
        raise Unreadable(
            f"{STATE_FILE} does not contain the group owners",
            remedy="Check the file on the host. Delete it if the groups have the same owners as before the update.",
        )
    return make_state_file(state_file["owners"], state_file["possible_owners"], state_file.get("offline"))


def _has_valid_format(state_file: Mapping[str, Any]) -> bool:
    if set(state_file) - {"offline"} != {"owners", "possible_owners"}:
        return False
    if not all(isinstance(part, dict) for part in state_file.values()):
        return False
    if not all(isinstance(node, str) for node in state_file["owners"].values()):
        return False
    lists = [*state_file["possible_owners"].values(), *state_file.get("offline", {}).values()]
    return all(isinstance(names, list) and all(isinstance(name, str) for name in names) for names in lists)


def describe_state_file(state_file: SavedOwners) -> str:
    """Return the state file as text."""
    owners = [f"{group} on {node}" for group, node in sorted(state_file["owners"].items())]
    possible_owners = [
        f"{group} possible on {' and '.join(nodes)}" for group, nodes in sorted(state_file["possible_owners"].items())
    ]
    offline = [
        f"{group} without {' and '.join(names)}" for group, names in sorted(state_file.get("offline", {}).items())
    ]
    return ", ".join([*owners, *possible_owners, *offline]) or "no group"
