# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Progress messages while an installer is running."""

from datetime import datetime

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.installer_progress import (
    InstallerProgress,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.tests.support.sessions.scripted_session import Scripted


def words(minutes: float, *, begun: bool) -> list[str]:
    """Return all messages in 20 minutes of a wait of at most 30, with a check every ten seconds."""
    said: list[str] = []
    session = Scripted(lambda line: Output(0), progress=said.append)
    going = InstallerProgress(session, minutes, 1800, starts_now=begun)
    while session.clock.now() <= 1200:
        going.report_if_due()
        session.clock.sleep(10)
    return said


def at(minutes: float) -> str:
    return f"{datetime.fromtimestamp(minutes * 60).astimezone():%H:%M}"


def test_every_ten_minutes_it_says_how_long_it_lasts_and_until_when() -> None:
    last = f"the run waits until {at(30)} at the latest"
    assert words(12, begun=True) == [
        f"n1: the installer has been running for 10 min; it should finish at about {at(12)}",
        f"n1: the installer has been running for 20 min (usually 12 min); {last}",
    ]


def test_of_one_that_an_earlier_run_has_begun_the_end_is_not_known() -> None:
    first = words(12, begun=False)[0]
    until = f"the run waits until {at(30)} at the latest"
    assert first == f"n1: the installer has been running for 10 min since this run started waiting; {until}"
