# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of a server is one file. Notes of earlier releases are read until it replaces them."""

import json
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import (
    DAG_LAYOUT,
    MAINTENANCE,
    OTHER_SERVICES,
    SERVICES,
    UNRECOVERED,
    read_record,
    removal_of,
    select_entries,
    write_entries,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Unreadable
from ansible_collections.mailops.exchange.tests.support.sessions.lab_session import CLUSTER, LabSession, world_of

#: The notes of a member that the code of commit 2356237f was updating when its run was killed.
NOTES = json.loads((Path(__file__).parents[2] / "lab" / "first_format" / "notes-member.json").read_text("utf-8"))
FOLDER = r"C:\WINDOWS\mailops\roll"


class Modern(LabSession):
    """Session to a server later than Server 2003, which ends after some changes as if the run was killed."""

    is_legacy = False
    changes_left = 99

    def _about_to_change(self, call: Any) -> None:
        self.changes_left -= 1
        if self.changes_left < 0:
            raise KeyboardInterrupt
        super()._about_to_change(call)


def begun() -> tuple[Modern, Any]:
    """Return a session to a server with the notes of an earlier release, and the server's files."""
    session = Modern(world_of(CLUSTER), "mbx1")
    files = session.world.hosts["mbx1"].files
    files.make_dirs(FOLDER)
    for name, note in NOTES.items():
        files.write(rf"{FOLDER}\{name}", json.dumps(note).encode())
    return session, files


def test_state_files_of_an_earlier_release_are_read_as_entries() -> None:
    found = read_record(begun()[0])
    assert {*found} == {MAINTENANCE, SERVICES, OTHER_SERVICES, UNRECOVERED, DAG_LAYOUT}
    assert found[MAINTENANCE]["offline"]
    assert found[DAG_LAYOUT]["dag"] == "DAG1"


@pytest.mark.ci
@pytest.mark.parametrize("last", [False, True], ids=["change", "end"])
def test_a_killed_run_leaves_the_old_or_the_new_entries(*, last: bool) -> None:
    """Also between two of the files that the first change replaces."""
    changes = dict.fromkeys(read_record(begun()[0])) if last else {MAINTENANCE: None, DAG_LAYOUT: {"dag": "DAG2"}}
    killed = 0
    while True:
        session, files = begun()
        before = read_record(session)
        after = {name: entry for name, entry in {**before, **changes}.items() if entry is not None}
        session.changes_left = killed
        try:
            write_entries(session, changes)
            break
        except KeyboardInterrupt:
            killed += 1
        session.changes_left = 99
        assert read_record(session) in (before, after)
        write_entries(session, changes)
        assert read_record(session) == after
    assert killed > len(NOTES)
    assert files.listdir(FOLDER) == ([] if last else ["server.json"])


@pytest.mark.parametrize("entry", [{DAG_LAYOUT: {"databases": {}}}, {MAINTENANCE: {"member": {"group": "DAG1"}}}])
def test_a_field_without_a_safe_default_is_named_if_it_is_missing(entry: dict[str, Any]) -> None:
    session, files = begun()
    files.write(rf"{FOLDER}\server.json", json.dumps({"format": 2, **entry}).encode())
    with pytest.raises(Unreadable, match=r"server\.json on mbx1 .* lacks the key (dag|policy)"):
        read_record(session)


@pytest.mark.parametrize("text", ["", "[]", '{"format": 3}', '{"format": 2, "maintenance": []}'])
def test_a_record_that_this_release_does_not_understand_stops_the_run(text: str) -> None:
    session, files = begun()
    files.write(rf"{FOLDER}\server.json", text.encode())
    with pytest.raises(Unreadable, match=r"server\.json on mbx1"):
        read_record(session)


def test_an_entry_of_a_newer_release_is_neither_selected_nor_lost() -> None:
    session, files = begun()
    entries = {DAG_LAYOUT: {"dag": "DAG1"}, UNRECOVERED: {"services": ["W3SVC"]}, "newer": {"since": 1}}
    files.write(rf"{FOLDER}\server.json", json.dumps({"format": 2, **entries}).encode())
    selected = select_entries(session, read_record(session), {DAG_LAYOUT, SERVICES})
    assert selected == {DAG_LAYOUT: {"dag": "DAG1"}}
    write_entries(session, removal_of(selected))
    assert read_record(session) == {UNRECOVERED: {"services": ["W3SVC"]}, "newer": {"since": 1}}


def test_an_entry_is_not_completed_when_it_is_read() -> None:
    """A run writes it back, and a missing ``indexed`` means that every index was complete."""
    session, files = begun()
    entry = {"member": {"group": "DAG1", "policy": "Unrestricted"}, "mounted": None}
    files.write(rf"{FOLDER}\server.json", json.dumps({"format": 2, MAINTENANCE: entry}).encode())
    assert read_record(session) == {MAINTENANCE: entry}
