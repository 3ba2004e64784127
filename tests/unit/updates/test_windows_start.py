# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A win_updates that cannot start its scheduled task is not blamed on the update source."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.updates.windows_calls import PAUSES, SEARCHED, Calls


@pytest.mark.parametrize(
    ("reason", "remedy"),
    [
        ("Failed to start new win_updates task with Task Scheduler: Access is denied", "ansible_become: true"),
        ("Exception from HRESULT: 0x8024402C", "update source"),
    ],
)
def test_the_remedy_follows_the_cause(reason: str, remedy: str) -> None:
    calls = Calls(SEARCHED, failures=len(PAUSES))
    calls.count_failure(reason)
    assert remedy in calls.remedy
