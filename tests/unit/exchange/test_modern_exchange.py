# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role of a server with Exchange 2013 or later, by the registry keys of its setup."""

from types import SimpleNamespace
from typing import Any, cast

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.modern_exchange import (
    SETUP_KEY,
    read_installed,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key

ROOT = r"C:\Program Files\Microsoft\Exchange Server\V15"


@pytest.mark.parametrize(
    ("keys", "role"),
    [
        (["AdminTools", "HubTransportRole", "CafeRole", "ClientAccessRole", "MailboxRole"], "mailbox"),
        (["AdminTools", "CafeRole", "FrontendTransportRole"], "client_access"),
        (["AdminTools", "EdgeTransportRole"], "edge"),
        (["AdminTools"], "tools"),
        (["AdminTools", "Services"], "mailbox"),
    ],
)
def test_what_a_server_is_for(keys: list[str], role: str) -> None:
    """Each role has a key. If only the tools are installed, the value Services is missing."""

    def values(wanted: list[str]) -> list[Any]:
        setup = {"MsiInstallPath": ("REG_SZ", ROOT), **({"Services": ("REG_SZ", ROOT)} if "Services" in keys else {})}
        there = {key: {} for key in wanted if key.rpartition("\\")[2] in keys} | {SETUP_KEY: setup}
        return [Key(key, "ex1", there.get(key)) for key in wanted]

    session = SimpleNamespace(registry_keys=values, file_version=lambda path: "15.02.1748.055")
    found = read_installed(cast("Any", session))
    assert found is not None
    assert found.product == "2019"
    assert found.role == role


@pytest.mark.parametrize("version", ["ConfiguredVersion", "UnpackedVersion"])
def test_the_old_version_is_removed_and_the_new_one_not_there(version: str) -> None:
    """Setup was interrupted. Without this check, a server without its roles would count as one without Exchange."""
    role = {
        version: ("REG_SZ", "15.2.1544.4"),
        "Watermark": ("REG_SZ", "1"),
        "Action": ("REG_SZ", "BuildToBuildUpgrade"),
    }

    def values(wanted: list[str]) -> list[Any]:
        there = {key: role for key in wanted if key.endswith("MailboxRole")} | {SETUP_KEY: {}}
        return [Key(key, "ex1", there.get(key)) for key in wanted]

    found = read_installed(cast("Any", SimpleNamespace(registry_keys=values)))
    assert found is not None
    assert found.product == "2019"
    assert found.build == "15.2.1544.4"
    assert found.unfinished == "upgrade"
