# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wherever an installation over the rpc channel loses its connection, it happens once and leaves nothing behind.

The installation and the end of its job are called directly, as a turn does.
"""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer import install
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import ConnectionLost, Unreachable
from ansible_collections.mailops.exchange.tests.support.estates.installing import KINDS, calls_of, chosen, cut, site
from ansible_collections.mailops.exchange.tests.support.sessions.rpc_lab import Cut

#: A row interrupts one of so many calls.
STRIDE = 43
#: Kind of installation -> numbers of calls that represent all others, found by an undisturbed installation.
_NUMBERS: dict[str, list[int]] = {}


@pytest.mark.explore(
    release=["nt4-question_killed-2", "nt4_hotfix-answer_killed-3", "2000-question-38", "server2003-answer-39"]
)
@pytest.mark.parametrize("first", range(STRIDE))
@pytest.mark.parametrize("lost", ["question_killed", "answer_killed", "question", "answer"])
@pytest.mark.parametrize("kind", KINDS)
def test_one_installation_and_nothing_behind_it(tmp_path: Path, kind: str, lost: str, first: int) -> None:
    """The connection is lost at a call, and the run may be killed with it. The next attempt completes the work."""
    if kind not in _NUMBERS:
        _NUMBERS[kind] = chosen(calls_of(tmp_path, kind), 2)
    numbers = _NUMBERS[kind][first::STRIDE]
    assert numbers

    for number in numbers:
        with site(tmp_path, kind) as place:
            with pytest.MonkeyPatch.context() as patch:
                cut(number, lost, patch)
                try:
                    with place.session() as session:
                        first_result = place.install(session)
                except Cut, Unreachable, ConnectionLost:
                    first_result = None

            if first_result is None:
                # Work that the interrupted run has just started may finish first.
                place.lab.world.clock.sleep(5)
            with place.session() as session:
                second = place.install(session)
                # Every run does this, because a run without work still removes what an earlier one has left.
                assert session.run("ver", changes=False).exit_code == 0
                phase = install.observe(session, place.update)["phase"]

            assert second["success"], (number, second)
            assert first_result is None or first_result["success"], (number, first_result)
            assert place.ended == [True], number
            assert phase == "none", number
            assert place.left() == [], number
