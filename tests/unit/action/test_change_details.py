# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the action settings tells the change record: the ticket, and an overridden maintenance window."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.window import is_overridden
from ansible_collections.mailops.exchange.tests.support.sessions.settings_runner import run

WEEKLY = ("Saturday 22:00 UTC", "+6h")
MONDAY = 1799661600.0
"""2027-01-11 10:00 UTC"""


@pytest.mark.parametrize(
    ("written", "ticket"),
    [
        ("CHG0031337", "CHG0031337"),
        ("0031337", "0031337"),
        ("'{{ site_change }}'", "CHG7"),
        ("!unsafe '{{ 6 * 7 }} <b>'", "{{ 6 * 7 }} <b>"),
        ('"CHG1\\nOUT OF SERVICE"', "CHG1 OUT OF SERVICE"),
        ("''", ""),
    ],
)
def test_the_ticket_is_one_line_as_it_was_written(tmp_path: Path, written: str, ticket: str) -> None:
    hosts = f"\n    mbx1:\n    mbx2:\n      site_change: CHG7\n      mailops_exchange_ticket: {written}"
    result = run(
        tmp_path, f"exchange_servers:\n  vars: {{mailops_exchange_update: exchange2003-sp2}}\n  hosts: {hosts}\n"
    )
    assert result["ticket"] == ticket


@pytest.mark.parametrize(
    ("configured", "given", "expected"),
    [
        pytest.param(WEEKLY, WEEKLY, False, id="the same"),
        pytest.param(WEEKLY, ("2027-01-16 22:00+00:00", "2027-01-17 04:00+00:00"), False, id="resolved by a workflow"),
        pytest.param(WEEKLY, (WEEKLY[0], "+2h"), False, id="earlier end"),
        pytest.param(WEEKLY, (WEEKLY[0], "+8h"), True, id="later end"),
        pytest.param(WEEKLY, (WEEKLY[0], None), True, id="no end"),
        pytest.param(WEEKLY, (None, "+6h"), True, id="now"),
        pytest.param(WEEKLY, ("Sunday 22:00 UTC", "+6h"), True, id="another day"),
        pytest.param(("", ""), WEEKLY, False, id="none in the inventory"),
        pytest.param(("", ""), (None, None), False, id="none at all"),
        pytest.param(("2027-01-17 22:00", "2027-01-17 04:00"), WEEKLY, True, id="invalid in the inventory"),
    ],
)
def test_an_overridden_window(
    configured: tuple[str, str], given: tuple[str | None, str | None], expected: bool
) -> None:
    assert is_overridden(configured, given, MONDAY) is expected
