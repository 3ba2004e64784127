# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warning of a ticket that ends too early. tests/lab/foreign_programs has it with real tickets."""

from datetime import UTC, datetime, timedelta

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon import ticket_end

HOUR = 3600
KERBEROS = {"mailops_exchange_transport": "kerberos"}
CERTIFICATE = {"mailops_exchange_transport": "certificate"}


@pytest.mark.parametrize(
    ("variables", "seconds", "warns"),
    [
        (KERBEROS, HOUR, True),
        (KERBEROS, 3 * HOUR, False),
        (KERBEROS, None, False),
        ({**KERBEROS, "ansible_password": "x"}, HOUR, False),
        ({**KERBEROS, "ansible_password": "x", "ansible_winrm_kinit_mode": "manual"}, HOUR, True),
        (CERTIFICATE, HOUR, True),
        ({**CERTIFICATE, "mailops_exchange_shell": {"password": "x"}}, HOUR, False),
    ],
)
def test_only_a_ticket_that_is_used_has_to_last(monkeypatch, variables, seconds, warns):
    monkeypatch.setattr(ticket_end, "ticket_seconds", lambda: seconds)
    assert bool(ticket_end.ticket_warning_for_plan(["ex1"], {"ex1": variables}, {"seconds": 2 * HOUR})) == warns


@pytest.mark.parametrize(
    ("hours", "stop", "warns"), [(10, "+6h", True), (16, "+6h", False), (8, "", True), (10, "", False)]
)
def test_a_run_that_waits_compares_it_with_its_window(monkeypatch, hours, stop, warns):
    monkeypatch.setattr(ticket_end, "ticket_seconds", lambda: hours * HOUR)
    start = (datetime.now(UTC) + timedelta(hours=9)).isoformat(timespec="minutes")
    assert bool(ticket_end.ticket_warning_before_wait(["ex1"], {"ex1": KERBEROS}, start, stop)) == warns
    schedule = {"seconds": 6 * HOUR if stop else 60, "window": {"begins": start}}
    assert bool(ticket_end.ticket_warning_for_plan(["ex1"], {"ex1": KERBEROS}, schedule)) == warns
