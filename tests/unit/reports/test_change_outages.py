# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One reason for doubt about a server hides no other."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.reports.record.change_outages import (
    BEGIN_NOT_SEEN,
    CHANGED_UNSEEN,
    NO_RESULT,
    REPLACED,
    RESTARTED,
    OutageHistory,
    find_doubt_in_pool,
)


def test_each_reason_is_kept_once_and_the_first_one_is_shown():
    history = OutageHistory()
    for reason in ("", NO_RESULT, RESTARTED, NO_RESULT):
        history.mark_incomplete(reason)
    assert history.doubts == [NO_RESULT, RESTARTED]
    assert history.not_known == NO_RESULT


@pytest.mark.parametrize(
    ("of_first", "of_second", "of_pool"),
    [
        ([NO_RESULT, RESTARTED], [RESTARTED], RESTARTED),
        ([NO_RESULT, RESTARTED], [], ""),
        ([BEGIN_NOT_SEEN, CHANGED_UNSEEN], [], CHANGED_UNSEEN),
        ([], [BEGIN_NOT_SEEN, REPLACED], REPLACED),
        ([BEGIN_NOT_SEEN, NO_RESULT], [NO_RESULT], NO_RESULT),
        ([BEGIN_NOT_SEEN], [NO_RESULT], ""),
    ],
)
def test_a_later_reason_counts_for_the_pool(of_first, of_second, of_pool):
    servers = {"web1": OutageHistory(doubts=of_first), "web2": OutageHistory(doubts=of_second)}
    assert find_doubt_in_pool(servers, servers) == of_pool
