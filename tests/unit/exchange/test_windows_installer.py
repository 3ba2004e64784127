# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Results, and causes of a failure, in the events of Windows Installer."""

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.windows_installer import (
    find_causes,
    find_success,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Event


def event(number: int, text: str) -> Event:
    return Event(0.0, "MsiInstaller", number, "information", f"Product: Exchange -- {text}", ())


def test_a_success_of_another_package_is_no_cause() -> None:
    """The newest event comes first."""
    found = [
        event(11724, "Removal completed successfully."),
        event(11920, "Service 'MSExchangeTransport' failed to start."),
        event(11728, "Configuration completed successfully."),
        event(11707, "Installation completed successfully."),
    ]
    assert find_causes(found) == (["Service 'MSExchangeTransport' failed to start."], "")


def test_an_internal_error_is_the_cause_and_the_summary_is_none() -> None:
    internal = "The installer has encountered an unexpected error installing this package. The error code is 2771."
    summary = event(11729, "Configuration failed.")
    assert find_causes([summary, event(10005, internal)]) == ([internal], "")
    assert find_causes([Event(0.0, "MsiInstaller", 10005, "error", internal, ())]) == ([internal], "")
    assert find_causes([summary, event(11708, "Installation failed.")]) == ([], "")


def test_every_failure_of_a_security_update_has_a_remedy() -> None:
    codes = catalogue.load([])["exchangese-rtm-kb5128895"]["exit_codes"]
    assert [code for code, meaning in codes.items() if not (meaning["success"] or meaning.get("remedy"))] == []
    assert "Return value 3" in codes[1603]["remedy"]
    assert "ServiceControl.log" in codes[1603]["remedy"]


OWN = "Security Update for Exchange Server 2019 Cumulative Update 12 (KB5019758) 15.2.1118.20"


@pytest.mark.parametrize(
    ("kb", "logged", "time"),
    [
        ("KB5019758", [(1022, OWN), (1023, OWN)], 9.0),
        (None, [(1023, "An agent's patch"), (1022, OWN)], 8.0),
        ("KB5019758", [(1019, OWN), (1022, OWN)], None),
        ("KB5019758", [(1023, OWN), (1022, OWN)], None),
        ("KB5019758", [(1022, "Security Update for Exchange Server 2019 (KB5019077) 15.2.1118.201")], None),
        ("KB5019758", [], None),
    ],
)
def test_only_the_last_result_of_the_same_update_proves_success(
    kb: str | None, logged: list[tuple[int, str]], time: float | None
) -> None:
    events = [
        Event(9.0 - age, "MsiInstaller", number, "information", "", ("Microsoft Exchange Server", name))
        for age, (number, name) in enumerate(logged)
    ]
    assert find_success(events, {"kb": kb, "result": {"build": "15.2.1118.20"}}) == time
