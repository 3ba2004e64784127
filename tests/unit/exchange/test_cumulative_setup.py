# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Cumulative updates in the catalogue, and the verdict on their setup: exit code, log and version must agree."""

from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.check import CatalogueError
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.installer.cumulative_outcome import (
    evaluate_setup,
    has_changed_nothing,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.formats.host import no_exchange

KEY = "exchange2019-cu15"
HEAD = [
    "Starting Microsoft Exchange Server 2019 Setup",
    "Setup version: 15.2.1748.10.",
    "Command Line Parameter Name='mode', Value='Upgrade'.",
]
SUCCESS = ["The Exchange Server setup operation completed successfully.", "CurrentResult setupbase.maincore:396: 0"]
FAILED = ["Setup is stopping now because of one or more critical errors.", "CurrentResult setupbase.maincore:396: 1"]
REFUSED = [
    "[REQUIRED] Setup can't continue with the upgrade because the powershell (4711) has open files.",
    "Exchange Server installation failed during prereq check. Trying to restore the server state back to active.",
]


def site(folder: Path, text: str) -> dict[str, Any]:
    """Return the catalogue's entry with the settings of a custom catalogue."""
    path = folder / "site.yml"
    path.write_text(f"{KEY}: {text}\n", encoding="utf-8")
    return load([str(path)])[KEY]


@pytest.mark.parametrize(
    ("choices", "switches"),
    [
        ("diagnostic_data: true, extended_protection: true", "_DiagnosticDataON"),
        ("diagnostic_data: false, extended_protection: false", "_DiagnosticDataOFF /DoNotEnableEP"),
        ("diagnostic_data: false, extended_protection: except_ews", "_DiagnosticDataOFF /DoNotEnableEP_FEEWS"),
    ],
)
def test_the_chosen_options_appear_on_the_command_line(tmp_path: Path, choices: str, switches: str) -> None:
    command = site(tmp_path, f"{{choices: {{{choices}}}}}")["command"]
    assert command == f'"{{package}}" /Mode:Upgrade /IAcceptExchangeServerLicenseTerms{switches}'


@pytest.mark.parametrize(
    ("text", "words"),
    [
        (r"{package: {path: '\\fs1\iso\ExchangeServer2019-x64-CU15.ISO'}}", "cannot mount an ISO file"),
        ("{choices: {diagnostic_data: perhaps}}", "true or false"),
        ("{choices: {telemetry: true}}", "diagnostic_data, extended_protection and product_key"),
    ],
)
def test_invalid_settings_are_reported_before_anything_starts(tmp_path: Path, text: str, words: str) -> None:
    with pytest.raises(CatalogueError, match=words):
        site(tmp_path, text)


def verdict(code: int | None, *texts: str, build: str = "15.2.1748.10", **more: Any) -> tuple[bool, str]:
    lines = [f"[12/13/2026 22:00:{at:02}.0123] [1] {text}" for at, text in enumerate(texts)]
    after = no_exchange() | {"product": "2019", "build": build, "service_pack": 0, "unfinished_setup": ""}
    outcome = evaluate_setup(load()[KEY], code, lines, after, **more)
    assert has_changed_nothing(lines) == (not texts or "prereq" in texts[-1])
    return outcome.success, " ".join(f"{each['what']} {each['remedy']}" for each in outcome.problems)


def test_success_needs_all_three() -> None:
    assert verdict(0, *HEAD, *SUCCESS) == (True, "")
    # If an operator has run the setup, its exit code is unknown.
    assert verdict(None, *HEAD, *SUCCESS) == (True, "")
    for told, words in (
        (verdict(0, *HEAD, *SUCCESS, build="15.2.1544.25"), "the server shows build 15.2.1544.25"),
        (verdict(1, *HEAD, *SUCCESS), "exit code 1"),
        (verdict(0, HEAD[0], "Setup version: 15.2.1544.4.", *SUCCESS), "version 15.2.1544.4 ran instead"),
        (verdict(1), "wrote nothing"),
        (verdict(1, *HEAD, *FAILED, build="15.2.1544.25"), "resumes where it failed"),
        (verdict(1, *HEAD, *FAILED), "no run repeats it"),
        (verdict(1, *HEAD, *REFUSED, build="15.2.1544.25"), "Setup has changed nothing"),
        (verdict(None, *HEAD, interruption="by a restart of the host"), "interrupted by a restart"),
    ):
        assert not told[0]
        assert words in told[1]
