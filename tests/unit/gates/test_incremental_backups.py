# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Since Exchange 2013, an incremental or differential backup counts after a full one."""

import pytest

from ansible_collections.mailops.exchange.tests.support.data.preflight_facts import judged
from ansible_collections.mailops.exchange.tests.unit.gates.modern_estate import STATEMENTS, at, estate


@pytest.mark.parametrize("kind", ["incremental", "differential"])
@pytest.mark.parametrize(
    ("full", "partial", "result", "ending"),
    [
        (120, 6, "passed", "6.0 hours ago, counting {} backups; the oldest full backup was 5.0 days ago"),
        (120, 72, "failed", "(last {} backup 3.0 days ago, last full backup 5.0 days ago)"),
        (120, 144, "failed", "(last full backup 5.0 days ago)"),
        (120, None, "failed", "(last full backup 5.0 days ago)"),
        (6, 72, "passed", "6.0 hours ago"),
        (32 * 24, 6, "passed", "the oldest full backup was 32 days ago"),
        (400 * 24, 6, "warning", "(last {} backup 6.0 hours ago, last full backup 400 days ago)"),
        (None, 6, "failed", "(never)"),
    ],
)
def test_the_newest_backup_counts_if_there_is_a_full_one(kind, full, partial, result, ending):
    given = estate()
    given["organization"]["databases"]["DB1"] |= {
        "mounted": True,
        "last_full_backup": full and at(-full),
        f"last_{kind}_backup": partial and at(-partial),
    }
    (row,) = [row for row in judged(given, STATEMENTS)["gates"] if row["id"] == "backup_databases"]
    assert row["result"] == result
    assert row["observed"].endswith(ending.format(kind))


@pytest.mark.parametrize(
    ("mounted", "observed", "remedy"),
    [
        (None, "could not be read, because the store does not answer", "Check the service MSExchangeIS"),
        (True, "(never)", "Make a full backup of the databases with your backup software"),
    ],
)
def test_only_a_store_that_answers_was_never_backed_up(mounted, observed, remedy):
    given = estate()
    given["organization"]["databases"]["DB1"] |= {"mounted": mounted, "last_full_backup": None}
    (row,) = [row for row in judged(given, STATEMENTS)["gates"] if row["id"] == "backup_databases"]
    assert row["result"] == "failed"
    assert row["observed"].endswith(observed)
    assert row["remedy"].startswith(remedy)
