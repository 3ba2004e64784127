# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Only the step that a held file has refused is repeated, because a file that is written again is scanned again."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import CommandFailed
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.tests.support.sessions.scripted_session import Scripted

FILE = r"C:\Windows\mailops\roll\server.json"
HELD = Output(1, "", "The process cannot access the file because it is being used by another process.")


def holding(text, times, refusal=HELD):
    """Return a session that refuses the lines with a text so often, and the list of the lines that it gets."""
    lines = []

    def answer(line):
        lines.append(line)
        is_refused = text in line and sum(text in each for each in lines) <= times
        return refusal if is_refused else Output(0, "")

    return Scripted(answer), lines


def test_a_free_file_is_written_with_one_call():
    session, lines = holding("move", 0)
    session.write_text(FILE, ["text"])
    assert len(lines) == 1


def test_a_refused_rename_is_repeated_alone():
    session, lines = holding("move", 3)
    session.write_text(FILE, ["text"])
    assert ["echo" in line for line in lines] == [True, True, False, False, False]


def test_no_part_of_a_long_file_is_appended_twice():
    session, lines = holding(">>", 2)
    session.write_text(FILE, [f"{number} {'x' * 3000}" for number in range(3)])
    first, append, again, refused, repeated, move = lines
    assert again == first
    assert refused == repeated
    assert refused in append
    assert "echo" not in move


def test_a_name_that_is_taken_is_not_asked_for_again():
    session, lines = holding("ren ", 99, Output(9, ""))
    assert not session.write_new(FILE, ["text"])
    assert sum("ren " in line for line in lines) == 1


@pytest.mark.parametrize(
    "change",
    [
        lambda session: session.write_text(FILE, ["text"]),
        lambda session: session.write_new(FILE, ["text"]),
        lambda session: session.move_file(f"{FILE}.part", FILE),
        lambda session: session.delete(FILE),
    ],
)
def test_the_repetitions_end_with_the_cause_and_a_remedy(change):
    session, _lines = holding("server.json", 99)
    with pytest.raises(CommandFailed, match="used by another process") as raised:
        change(session)
    assert "virus scanner" in raised.value.remedy
