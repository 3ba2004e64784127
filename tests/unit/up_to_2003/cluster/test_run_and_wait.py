# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Repeating a command of cluster.exe, waiting for it, and giving it up."""

from itertools import chain, repeat

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import (
    ConnectionLost,
    HostError,
    NotAnswering,
    WaitTimeout,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Output
from ansible_collections.mailops.exchange.plugins.plugin_utils.up_to_2003.cluster.run_and_wait import (
    Reading,
    run_and_wait,
)
from ansible_collections.mailops.exchange.tests.support.sessions.action_runner import FakeSession

ACCEPTED = 0
DENIED = 5
TRY_AGAIN = 1722
LOST = ConnectionLost("lost")
HANGS = WaitTimeout("hangs")


class Node(FakeSession):
    def _send(self, call):
        self.last_timeout = call.timeout
        return super()._send(call)


def play(exit_codes, verdicts, **options):
    """Return the outcome and the session. The last exit code and the last verdict stay."""
    codes = chain(exit_codes, repeat(exit_codes[-1]))
    words = chain(verdicts.split(), repeat(verdicts.split()[-1]))

    def answer(line):
        code = next(codes)
        if isinstance(code, Exception):
            raise code
        return Output(code, "")

    def read_status():
        word = next(words)
        if word == "silent":
            raise NotAnswering(word)
        return Reading(word, word, word)

    session = Node(answer=answer)
    try:
        run_and_wait(session, "cluster group", read_status, what="move", awaited="the move", timeout=600, **options)
        outcome = "success"
    except HostError as error:
        outcome = error.message
    return outcome, session


#: Case -> exit codes, readings, words of the outcome, and how often the command is sent.
CASES = {
    "done": ([ACCEPTED], "done", "success", 1),
    "a long transient state": ([ACCEPTED], "pending pending pending pending done", "success", 1),
    "an endless transient state": ([ACCEPTED], "pending", "timed out", 1),
    "bad twice": ([ACCEPTED], "pending bad bad done", "success", 1),
    "bad three times": ([ACCEPTED], "bad bad bad done", "move: bad", 1),
    "no effect": ([ACCEPTED], "unchanged", "move: unchanged", 1),
    "a late effect": ([ACCEPTED], "unchanged done", "success", 1),
    "denied": ([DENIED], "unchanged done", "exit code 5", 1),
    "denied, but done": ([DENIED], "done", "success", 1),
    "denied, and then bad": ([DENIED], "silent bad", "exit code 5", 1),
    "a temporary problem": ([TRY_AGAIN, ACCEPTED], "unchanged done", "success", 2),
    "a temporary problem, but under way": ([TRY_AGAIN], "pending done", "success", 1),
    "it hangs": ([HANGS], "unchanged done", "success", 1),
    "lost, with a late effect": ([LOST], "unchanged done", "success", 1),
    "lost without an effect": ([LOST, ACCEPTED], "unchanged unchanged done", "success", 2),
    "lost each time": ([LOST], "unchanged", "lost each time", 4),
}


@pytest.mark.parametrize(("exit_codes", "verdicts", "words", "commands"), CASES.values(), ids=CASES)
def test_only_readings_decide(exit_codes, verdicts, words, commands):
    outcome, session = play(exit_codes, verdicts)
    assert words in outcome
    assert len(session.sent) == commands
    assert session.mutated is True


@pytest.mark.parametrize(
    ("waits", "line", "seconds"), [(True, "cluster group /wait:600", 705), (False, "cluster group", 105)]
)
def test_the_command_gets_all_the_time_that_is_left(waits, line, seconds):
    _outcome, session = play([ACCEPTED], "done", with_wait_switch=waits)
    assert session.sent == [line]
    assert session.last_timeout == seconds
