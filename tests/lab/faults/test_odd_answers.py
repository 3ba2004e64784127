# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd answers never stop a run halfway on modern servers.

A value that a run reads is missing, empty, refused or of another form, always or only once the server is out of
service. The run either succeeds, or is refused before it changes anything, or stops with all servers in service that
can serve. Its messages are written for people.
"""

from pathlib import Path
from urllib.parse import quote

import pytest

from ansible_collections.mailops.exchange.tests.support.faults.odd_answers import TODAY, Fault, drive, undisturbed


def odd_answers(name: str) -> dict[str, Fault]:
    """Return the odd answers of a topology by the names of their rows. Finding them takes a run."""
    found = {}
    for fault in undisturbed(name)[1]:
        words = " ".join(str(value) for key, value in fault.items() if key != "times")
        # pytest would escape the other characters.
        label = quote(words.replace("\\", "/"), safe=" /")
        found[f"{name}: {label}"] = fault
    return found


@pytest.mark.explore(
    release=[
        "today's server: s1 answer Get-ServerComponentState refused restart",
        "today's server: s1 answer Win32_QuickFixEngineering refused restart",
        "availability group: ex2 answer Get-MailboxDatabaseCopyStatus Status null",
    ],
    rows=lambda: [row for name in TODAY for row in odd_answers(name)],
)
def test_the_night_goes_on_or_does_not_begin(tmp_path: Path, row: str) -> None:
    name = row.partition(":")[0]
    fault = odd_answers(name)[row]
    tried = drive(name, [fault], tmp_path)
    assert tried.wrong(undisturbed(name)[0]) == "", (fault, *tried.errors[:1])
    assert tried.run is not None
    if tried.run.outcome == "refused":
        # A run first writes its claim to the folder of the runs.
        changes = [call["call"] for call in tried.run.calls if call["changes"]]
        assert [call for call in changes if "mailops" not in call] == []
