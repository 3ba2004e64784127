# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hints after a refused logon about the way in which user and password are written, as Ansible itself reads them."""

from pathlib import Path
from typing import Any

import pytest

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.credential_hints import hints


def told(folder: Path, content: str, name: str = "hosts.ini", host: str = "mbx1", **arrived: str) -> list[str]:
    """Return the hints for a host. ``arrived`` has user and password as the connection received them."""
    path = folder / name
    path.write_text(content, encoding="utf-8")
    loader = DataLoader()
    found = InventoryManager(loader=loader, sources=[str(path)])
    variables = VariableManager(loader=loader, inventory=found).get_vars(host=found.get_host(host))
    variables["ansible_inventory_sources"] = [str(path)]
    user = arrived.get("user", variables.get("ansible_user"))
    return hints(variables, host, user, arrived.get("password", variables.get("ansible_password")))


@pytest.mark.parametrize(
    ("written", "words"),
    [
        (r"ansible_user=CONTOSO\exadmin", "the backslash of ansible_user is lost"),
        (r"ansible_password=a\bc", "the backslash of ansible_password is lost"),
        ("ansible_password=abc#def", "what follows the # of ansible_password is lost"),
        ('ansible_password=abc"d"', "a quotation mark of ansible_password is lost"),
    ],
)
def test_a_value_damaged_in_an_ini_host_line_gets_a_quoting_hint(tmp_path: Path, written: str, words: str) -> None:
    (hint,) = told(tmp_path, f"[exchange_servers]\n# a comment\nmbx1 ansible_host=a {written}\n")
    assert hint.startswith(f"In hosts.ini, line 3, {words}: put the value in single quotes")
    assert "abc" not in hint


def test_a_host_line_with_a_range(tmp_path: Path) -> None:
    (hint,) = told(tmp_path, "mbx[1:3] ansible_user=CONTOSO\\exadmin\n", host="mbx2")
    assert "hosts.ini, line 1" in hint


@pytest.mark.parametrize(
    "content",
    [
        "mbx1 ansible_user='CONTOSO\\exadmin' ansible_password='a#b\\c'",
        r"mbx1 ansible_user=CONTOSO\\exadmin",
        "mbx1\n[all:vars]\nansible_user=CONTOSO\\exadmin\nansible_password=a#b",
        "mbx2 ansible_user=CONTOSO\\exadmin\nmbx1 ansible_user=exadmin@contoso.example",
    ],
)
def test_valid_input_gets_no_hint(tmp_path: Path, content: str) -> None:
    assert told(tmp_path, content) == []


def yaml_inventory(**variables: str) -> str:
    lines = "".join(f"    {name}: {value}\n" for name, value in variables.items())
    return f"exchange_servers:\n  hosts: {{mbx1: }}\n  vars:\n{lines}"


@pytest.mark.parametrize(
    ("name", "value", "words"),
    [
        ("ansible_password", "0123456", "was read as a number"),
        ("ansible_password", "yes", "was read as yes or no"),
        ("ansible_password", "'secret '", "begins or ends with a space"),
        ("ansible_user", r'"CONTOSO\exadmin"', "a control character, caused by a backslash in double quotes"),
        ("ansible_user", r"CONTOSO\\exadmin", "two backslashes"),
        ("ansible_user", "CONTOSO/exadmin", "a slash instead of a backslash"),
    ],
)
def test_a_value_converted_by_yaml_gets_a_hint(tmp_path: Path, name: str, value: str, words: str) -> None:
    (hint,) = told(tmp_path, yaml_inventory(**{name: value}), "hosts.yml")
    assert hint.startswith(name)
    assert words in hint
    assert "secret" not in hint


def test_braces_are_named_where_they_were_evaluated_only(tmp_path: Path) -> None:
    content = yaml_inventory(ansible_password="'pa{{ 1 }}ss'")
    (hint,) = told(tmp_path, content, "hosts.yml", password="pa1ss")
    assert "!unsafe" in hint
    assert "{{ 1 }}" not in hint
    assert told(tmp_path, content.replace("'pa", "!unsafe 'pa"), "hosts.yml") == []


def test_a_secret_of_a_vault_is_looked_at_as_it_arrived(tmp_path: Path) -> None:
    content = yaml_inventory(ansible_password='"{{ vault_password }}"')
    assert told(tmp_path, content, "hosts.yml", password="abc") == []
    (hint,) = told(tmp_path, content, "hosts.yml", password="abc\n")
    assert "a line break" in hint


def test_unset_variables_get_no_hint() -> None:
    nothing: dict[str, Any] = {"ansible_user": "", "ansible_password": None}
    assert hints(nothing, "mbx1", None, None) == []
