# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A preflight check never passes because the reading has failed that would show its fault."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.gates.model import gates
from ansible_collections.mailops.exchange.tests.support.estates.faulty import (
    ESTATES,
    fail_reading,
    run_checks,
    uncached_bench,
    usual_results,
)

NOT_SWEPT = {
    "they report a failed reading": "channel directory health_readable remote_shell",
    "they need only the version or name, without which the server counts as unread": (
        "computer_names edition new_update newest_update release_notes rollback version_path windows_level"
    ),
    "they read a state file, for which the lab has no failed reading": "earlier_health other_runs",
    "they are for other topologies": "connector optimizer server_monitors terminal_services",
}
CASES = [(name, reading) for name, faulty in ESTATES.items() for reading in faulty.readings]


@pytest.mark.ci
def test_every_check_has_its_fault_or_a_reason() -> None:
    listed = " ".join([*NOT_SWEPT.values(), *(faulty.checks for faulty in ESTATES.values())])
    assert set(listed.split()) == set(gates())


@pytest.mark.release(ci=["standalone-Get-MailboxDatabase"])
@pytest.mark.parametrize(("name", "reading"), CASES)
def test_a_failed_reading_hides_no_fault(name: str, reading: str) -> None:
    faulty = ESTATES[name]
    usual = usual_results(name)
    with_fault = [key for key, results in usual.items() if results & {"failed", "warning"} and "passed" not in results]
    assert set(faulty.checks.split()) - {check for check, _host in with_fault} == set()
    with uncached_bench(faulty.estate) as lab:
        faulty.arrange(lab)
        was_asked = fail_reading(lab, reading)
        now = run_checks(lab)
        assert was_asked()
    assert [key for key in with_fault if "passed" in now.get(key, ())] == []
    # A check may leave the word to the one that reports the failed reading.
    if silent := [key for key in with_fault if key not in now]:
        assert any((results - usual.get(key, set())) & {"failed", "warning"} for key, results in now.items()), silent
