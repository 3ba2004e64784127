# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real PowerShell can use the lab's Exchange endpoint like an administrator."""

import json
from collections.abc import Iterator
from typing import Any

import pytest
from pypsrp.wsman import WSMan

from ...support.estates.exchange_site import ADMIN, PASSWORD, Site, served
from ...support.services.powershell_engine import program
from .client import carried

pytestmark = pytest.mark.skipif(program() is None, reason="no pwsh (make powershell, or PowerShell 7 on the PATH)")

LINES = {
    "all": "Get-ExchangeServer",
    "one": "Get-ExchangeServer ex2",
    "variable": "Get-ExchangeServer -Identity $using:name",
    "switch": "Get-MailboxDatabase -Server ex1 -Status",
    "bare": "Get-MailboxDatabase -Server ex1",
    "copies": "Get-MailboxDatabaseCopyStatus *",
    "change": "Set-ServerComponentState ex1 -Component HubTransport -Requester Maintenance -State Draining",
    "changed": "Get-ServerComponentState ex1 -Component HubTransport",
    "certificate": "Get-ExchangeCertificate -Server ex1",
    "nobody": "Get-ServerComponentState -Identity ex9",
    "unknown": "Get-User",
    "parameter": "Get-Queue -Sever ex1",
    "script": "$env:PATH",
}
SCRIPT = """
$ErrorActionPreference = 'Stop'
$name = 'EX3'
function Open {
    $way = [Management.Automation.Runspaces.NamedPipeConnectionInfo]::new('exchange')
    $runspace = [runspacefactory]::CreateRunspace($way, $Host, $null)
    $runspace.Open()
    [Management.Automation.Runspaces.PSSession]::Create($runspace, 'lab', $null)
}
$session, $other = (Open), (Open)
$told = @{}
foreach ($each in (ConvertFrom-Json '%s' -AsHashtable).GetEnumerator()) {
    $errors = @()
    try {
        $line = [scriptblock]::Create($each.Value)
        $found = @(Invoke-Command $session $line -ErrorVariable errors -ErrorAction SilentlyContinue)
    } catch { $found, $errors = @(), @($_) }
    $told[$each.Key] = @{ Found = $found; Errors = @($errors | ForEach-Object { $_.CategoryInfo.Reason }) }
}
$told.beside = @(Invoke-Command $other { Get-MailboxDatabase }).Count
Remove-PSSession $session
$told.states = "$($session.State) $($other.State)"
Remove-PSSession $other
ConvertTo-Json $told -Depth 4 -Compress
"""


@pytest.fixture(scope="module")
def site() -> Iterator[Site]:
    with served() as running:
        yield running


@pytest.fixture(scope="module")
def told(site: Site) -> dict[str, Any]:
    """Return the results of one process with two sessions."""

    def connect() -> WSMan:
        way = {"port": site.http, "ssl": False, "auth": "ntlm", "no_proxy": True, "path": "PowerShell"}
        return WSMan(site.addresses["ex1"], username=ADMIN, password=PASSWORD, **way)

    with carried(connect) as run:
        found: dict[str, Any] = json.loads(run(SCRIPT % json.dumps(LINES)))
    return found


def test_objects_arrive(told: dict[str, Any]) -> None:
    assert [each["Name"] for each in told["all"]["Found"]] == ["EX1", "EX2", "EX3"]
    assert [told[line]["Found"][0]["Name"] for line in ("one", "variable")] == ["EX2", "EX3"]
    assert {each["Status"] for each in told["copies"]["Found"]} == {"Mounted"}
    assert len(told["certificate"]["Found"][0]["RawData"]) > 200
    assert not [line for line in told if isinstance(told[line], dict) and told[line]["Found"] and told[line]["Errors"]]


def test_typed_parameters_mean_what_they_say(told: dict[str, Any], site: Site) -> None:
    """PowerShell sends names and values of a typed line separately, and only the server knows which are switches."""
    (full,), (bare,) = told["switch"]["Found"], told["bare"]["Found"]
    assert full["Name"] == "DB01"
    assert full["Mounted"] is True
    assert bare["Mounted"] is None
    assert told["change"] == {"Found": [], "Errors": []}
    assert told["changed"]["Found"][0]["State"] == "Draining"


@pytest.mark.parametrize(
    ("line", "reason"),
    [
        ("nobody", "ManagementObjectNotFoundException"),
        ("unknown", "CommandNotFoundException"),
        ("parameter", "ParameterBindingException"),
        ("script", "ParseException"),
    ],
)
def test_errors_have_their_kind(told: dict[str, Any], line: str, reason: str) -> None:
    assert told[line] == {"Found": [], "Errors": [reason]}


def test_sessions_live_by_themselves_and_leave_nothing(told: dict[str, Any], site: Site) -> None:
    assert told["beside"] == 2
    assert told["states"] == "Closed Opened"
    assert site.endpoints["ex1"].shells.open_shells(ADMIN) == 0
