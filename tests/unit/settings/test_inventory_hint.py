# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reasons for an inventory without servers: Ansible cannot parse it, or the inventory group has another name."""

from pathlib import Path

import pytest

from ansible import context
from ansible.module_utils.common.collections import ImmutableDict
from ansible_collections.mailops.exchange.plugins.filter.__internal.inventory_hint import inventory_hint

GROUP = "exchange_servers"
INVENTORY = f"{GROUP}:\n  hosts:\n    ex1: {{ansible_host: 192.0.2.1}}\n"


@pytest.fixture(autouse=True)
def private_folder(tmp_path, monkeypatch):
    """Leave the clone, which gets a hint of its own if everybody may write it."""
    monkeypatch.chdir(tmp_path)


@pytest.mark.parametrize(
    ("data", "groups", "hint"),
    [
        (INVENTORY.replace("    ex1", "\tex1").encode(), ["all"], "line 3, is indented with a tab"),
        (INVENTORY.replace("    ex1", "\u00a0 \u00a0 ex1").encode(), ["all"], "line 3, has a no-break space"),
        (INVENTORY.replace("ex1: ", "ex1:\u00a0").encode(), ["all"], "line 3, has a no-break space"),
        (f"# Site:\u00a0Paris\n{INVENTORY}".encode(), ["all"], ""),
        (f"{INVENTORY}  vars:\nstop_after: +6h\n    a: b\n".encode(), ["all"], "check the indentation"),
        (f"{INVENTORY}  vars:\nstop_after: '04:00'\n    a: b\n".encode(), ["all"], "check the indentation"),
        (f"{INVENTORY}  vars:\n    a: b\n   stop_after: +6h\n".encode(), ["all"], "check the indentation"),
        (b"\r\n", ["all"], "is empty"),
        (INVENTORY.encode("utf-16"), ["all"], "UTF-16, which Ansible does not read. Save the file as UTF-8"),
        (INVENTORY.replace("}}", "").replace("}", "").encode(), ["all"], "line "),
        (f"{INVENTORY}  vars: {{a: 2026-13-01}}\n".encode(), ["all"], "line 4: 2026-13-01 is not a date"),
        (
            INVENTORY.encode(),
            ["all", "Exchange_Servers"],
            "It has the group Exchange_Servers: rename it to exchange_servers",
        ),
        (INVENTORY.encode(), ["all", "ungrouped", "web"], ""),
        (f"{INVENTORY}  vars: {{a: !unsafe 'x{{{{', b: !vault x}}\n".encode(), ["all"], ""),
    ],
)
def test_the_reason_is_named(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, data: bytes, groups: list[str], hint: str
) -> None:
    path = tmp_path / "inventory.yml"
    path.write_bytes(data)
    monkeypatch.setattr(context, "CLIARGS", ImmutableDict(inventory=(str(path), "ex2,")))
    said = inventory_hint(GROUP, groups)
    assert hint in said
    assert bool(said) == bool(hint)


def test_a_configuration_in_an_open_folder_is_named(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """As on every drive of Windows in WSL. Without the configuration, there is no inventory either."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.delenv("ANSIBLE_CONFIG", raising=False)
    (tmp_path / "ansible.cfg").touch()
    assert inventory_hint(GROUP, ["all"]) == ""
    tmp_path.chmod(0o777)
    assert "Ansible ignores the ansible.cfg in it" in inventory_hint(GROUP, ["all"])


def test_an_extension_in_capitals_is_named(tmp_path, monkeypatch):
    (tmp_path / "inventory.YML").write_text(INVENTORY)
    monkeypatch.setattr(context, "CLIARGS", ImmutableDict(inventory=[str(tmp_path / "inventory.YML")]))
    assert "rename it to inventory.yml" in inventory_hint(GROUP, ["all"])
