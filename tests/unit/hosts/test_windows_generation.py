# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory decides whether a host is an older server, and no header does."""

from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.host_generation import is_legacy_host
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.errors import Refused
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession

TODAY = "exchange-2026-10-su"
BEFORE = "exchange2003-sp2"
UNKNOWN = "our-own-fix"


@pytest.mark.parametrize(
    ("groups", "product", "updates", "older"),
    [
        ([], None, [TODAY], False),
        ([], None, [BEFORE], True),
        ([], None, [BEFORE, TODAY], None),
        ([], None, [UNKNOWN], None),
        ([], None, [], None),
        ([], "2003", [BEFORE, TODAY], True),
        (["exchange_2019"], None, [BEFORE, TODAY], False),
        (["windows_2003"], None, [TODAY], True),
        (["exchange_controllers"], None, [TODAY], None),
    ],
)
def test_the_inventory_tells_it(groups: list[str], product: str | None, updates: list[str], older: bool | None) -> None:
    assert is_legacy_host(groups, product, updates, "exchange_controllers") is older


@pytest.mark.parametrize("header", ["2.0", "1.0", ""])
def test_a_header_makes_no_older_server(monkeypatch: pytest.MonkeyPatch, header: str) -> None:
    session = WindowsSession.__new__(WindowsSession)
    session.host, session.is_legacy_in_inventory = "ex1", lambda: False
    connected: Any = SimpleNamespace(server=f"Microsoft-HTTPAPI/{header}" if header else "")
    monkeypatch.setattr(session, "_get_connection", lambda: connected, raising=False)
    monkeypatch.setattr(session, "query", lambda read: None)
    if header == "1.0":
        with pytest.raises(Refused, match="the inventory says a later version") as refused:
            session.is_after_server_2003()
        assert "windows_2003" in refused.value.remedy
    else:
        assert session.is_after_server_2003()
