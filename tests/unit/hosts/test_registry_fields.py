# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Registry values that are missing, empty or of another type: they never become a value."""

from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.registry_fields import Key, fields
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.typed_fields import NotKnown
from ansible_collections.mailops.exchange.tests.support.faults.odd_fields import check

EVERY = [(key, name) for key, table in fields().items() for name in table if name != "*"]
WINDOWS = r"HKLM\SOFTWARE\Microsoft\Windows NT\CurrentVersion"


def typed(found: Mapping[str, Any]) -> dict[str, Any]:
    """Return values as a session has them, with names in upper case."""
    return {name.upper(): ("REG_SZ", data) for name, data in found.items()}


@pytest.mark.parametrize(("key", "name"), EVERY, ids=[" ".join(each) for each in EVERY])
def test_each_value_by_its_kind(key: str, name: str) -> None:
    there = key.replace("*", "x")
    check(fields()[key], name, lambda found: Key(there, "ex2", typed(found)), there, "the registry of ex2")


def test_a_key_that_is_not_there() -> None:
    windows = Key(WINDOWS, "ex2", None)
    assert not windows.exists
    assert Key(WINDOWS, "ex2", {}).exists
    assert windows["CSDVersion"] is None
    with pytest.raises(NotKnown, match="which does not exist"):
        windows["CurrentVersion"]


def test_values_whose_names_a_site_has_given() -> None:
    shares = Key(
        r"HKLM\SYSTEM\CurrentControlSet\Services\LanmanServer\Shares",
        "ex2",
        {"Updates": ("REG_MULTI_SZ", [r"Path=D:\updates"]), "Odd": ("REG_DWORD", 7)},
    )
    assert shares.known_fields() == {"Updates": [r"Path=D:\updates"]}


def test_a_value_that_is_in_no_table_is_a_mistake_of_ours() -> None:
    for key in (WINDOWS, r"HKLM\SOFTWARE\Nix"):
        with pytest.raises(KeyError):
            Key(key, "ex2", {"RegisteredOwner": ("REG_SZ", "x")})["RegisteredOwner"]
