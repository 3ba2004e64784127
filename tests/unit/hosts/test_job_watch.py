# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pauses between the checks of a job."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.job_watch import JobWatch
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.session import Output
from ansible_collections.mailops.exchange.tests.support.sessions.scripted_session import Scripted


@pytest.mark.parametrize(("is_legacy", "seconds", "pause"), [(True, 3599, 10), (True, 3600, None), (False, 600, None)])
def test_on_an_old_server_pauses_do_not_grow_for_an_hour(is_legacy: bool, seconds: int, pause: int | None) -> None:
    session = Scripted(lambda line: Output(0, ""))
    session.is_legacy = is_legacy
    watch = JobWatch(session, "exit.txt")
    session.clock.sleep(seconds)
    assert watch.pause() == pause
