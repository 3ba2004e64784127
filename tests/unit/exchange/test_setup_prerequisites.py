# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Conditions outside of Exchange for updates of Exchange 2013 and later, read from the output of reg.exe and dir."""

from types import SimpleNamespace
from typing import Any, cast

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue import load as catalogue
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.servers import setup_prerequisites
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.models import Answers, Output, RegistryReading

INSTALLER = r"HKEY_LOCAL_MACHINE\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\UserData\S-1-5-18"
PRODUCT = "442189DC8B9EA5040962A6BED9EC1F1F"
PATCH = "0F" * 16
RUNTIME = "1926E8D15D0BCE53481466615F760A7F"
NAMES = {
    rf"Products\{PRODUCT}\InstallProperties": "Microsoft Exchange Server",
    rf"Products\{PRODUCT}\Patches\{PATCH}": "Security Update for Exchange Server 2019 Cumulative Update 14 (KB5049233)",
    rf"Products\{RUNTIME}\InstallProperties": "Microsoft Visual C++ 2010 x64 Redistributable",
}
PACKAGES = {
    rf"Products\{PRODUCT}\InstallProperties": r"C:\Windows\Installer\3f1a2b.msi",
    rf"Products\{RUNTIME}\InstallProperties": r"C:\Windows\Installer\1c02.msi",
}
PATCHES = {rf"Patches\{PATCH}": r"C:\Windows\Installer\77aa01.msp"}
SERVER = {"product": "2019", "build": "15.2.1544.25", "role": "mailbox"}
KNOWN = catalogue.load([])


def updates(*keys: str) -> list[dict[str, Any]]:
    return [{**KNOWN[key], "id": key} for key in keys]


def printed(values: dict[str, str], name: str) -> Output:
    """Return the output of reg.exe for a search below a key."""
    rows = [f"\n{INSTALLER}\\{key}\n    {name}    REG_SZ    {data}\n" for key, data in values.items()]
    return Output(0, "".join(rows) + f"\nEnd of search: {len(rows)} match(es) found.\n")


def read(cached: str, *, services: str = "", policy: dict[str, Any] | None = None, rights: str = "") -> dict[str, Any]:
    """Return the conditions on a host with these files in C:\\Windows\\Installer."""

    def ask(lines: list[str], values: list[str]) -> Answers:
        outputs = [
            printed(NAMES, "DisplayName"),
            printed(PACKAGES, "LocalPackage"),
            printed(PATCHES, "LocalPackage"),
            Output(0, cached),
            Output(0, ""),
            Output(1, services),
        ]
        assert len(outputs) == len(lines)
        registry = dict.fromkeys(values) | {setup_prerequisites.POLICY_KEY: policy}
        registry[setup_prerequisites.EVENT_LOG_KEY] = {"CustomSD": ("REG_SZ", rights)} if rights else {}
        return Answers(outputs, RegistryReading(values=registry), {})

    session = cast(
        "Any", SimpleNamespace(ask=ask, host="ex1", system_root=r"C:\Windows", file_version=lambda _path: None)
    )
    return setup_prerequisites.read(session, SERVER, updates("exchange2019-cu15"))


def test_packages_that_windows_has_lost() -> None:
    """The packages of Exchange and its security updates count, those of other products do not."""
    whole = read("3F1A2B.msi\n77aa01.msp\n")
    assert whole["lost_packages"] == whole["lost_patches"] == []
    tidied = read("other.msi\n")
    assert tidied["lost_packages"] == [r"Microsoft Exchange Server (C:\Windows\Installer\3f1a2b.msi)"]
    (patch,) = tidied["lost_patches"]
    assert "KB5049233" in patch
    assert r"Installer\77aa01.msp" in patch
    # Without any output, the folder may contain every file.
    assert read("")["lost_packages"] == []


def test_what_the_registry_tells_beside_that() -> None:
    assert read("x")["script_policy"] is False
    assert read("x")["deleted_services"] == []
    assert read("x", policy={"ExecutionPolicy": ("REG_SZ", "RemoteSigned")})["script_policy"]
    assert not read("x", policy={"EnableModuleLogging": ("REG_DWORD", 1)})["script_policy"]
    keys = (r"MSExchangeRPC", r"MSExchangeRPC\Performance", "SomeDriver")
    marked = "".join(
        f"\nHKEY_LOCAL_MACHINE\\SYSTEM\\CurrentControlSet\\Services\\{key}\n    DeleteFlag    REG_DWORD    0x1\n"
        for key in keys
    )
    assert read("x", services=marked)["deleted_services"] == ["MSExchangeRPC"]


@pytest.mark.parametrize(
    ("rights", "closed"),
    [
        ("", False),
        ("O:BAG:SYD:(D;;0xf0007;;;AN)(A;;0xf0007;;;SY)(A;;0x7;;;BA)(A;;0x3;;;IU)", False),
        ("O:BAG:SYD:(A;;0xf0007;;;SY)(A;;0x1;;;BA)", True),
        ("O:BAG:SYD:(A;;0xf0007;;;SY)(A;;GR;;;BA)", True),
        ("O:BAG:SYD:(A;;0xf0007;;;SY)(A;;GRGW;;;S-1-5-32-544)", False),
    ],
)
def test_who_may_write_to_the_event_log(rights: str, closed: bool) -> None:
    assert read("x", rights=rights)["event_log_closed"] is closed


@pytest.mark.parametrize(
    ("key", "build", "due"),
    [
        ("exchange2019-cu15", "15.2.1544.25", True),
        ("exchange2019-cu15", "15.2.1748.10", False),
        ("exchange2019-cu15-kb5128896", "15.2.1748.10", True),
        ("exchange2019-cu15-kb5128896", "15.2.1748.55", False),
        ("exchange2019-cu15-kb5128896", "15.2.1544.25", False),
        ("exchange2003-sp2", "15.2.1748.10", False),
    ],
)
def test_who_is_asked(key: str, build: str, due: bool) -> None:
    """Only servers that still get a cumulative or a security update are checked."""
    assert setup_prerequisites.are_needed(updates(key), {**SERVER, "build": build}) is due
