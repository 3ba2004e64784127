# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan's notice for a password from a secret store."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any
from unittest.mock import MagicMock

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.password_lookup import (
    password_lookup_notice,
)
from ansible_collections.mailops.exchange.tests.unit.action.site import Site, servers

STORE = "{{ lookup('community.hashi_vault.hashi_vault', 'secret=mail token=Token1') }}"
ENV = "{{ lookup('env', 'PASSWORD') }}"


@pytest.mark.parametrize(
    "variables",
    [
        {"ansible_password": STORE},
        {"ansible_password": "{{ query('pipe', 'get Token1') | first }}"},
        {"ansible_password": "{{ lookup('env', 'A') or lookup(plugin, 'Token1') }}"},
        {"ansible_password": "{{ own }}", "own": "{{ other | trim }}", "other": STORE},
        {"ansible_password": "{{ secrets.mail['password'] }}", "secrets": {"mail": {"password": STORE}}},
        {"ansible_password": "{{ secrets.password }}", "secrets": STORE},
        {"ansible_password": "{{ secrets[inventory_hostname] }}", "secrets": {"ex1": STORE}},
        {"ansible_password": "{{ secrets.get('ex1') }}", "secrets": {"ex1": STORE}},
        {"ansible_password": "{{ secrets[0] }}", "secrets": [STORE]},
    ],
)
def test_a_lookup_is_found_and_only_the_variable_is_named(variables: dict[str, Any]) -> None:
    notice = password_lookup_notice([{}, variables])
    assert notice.startswith("ansible_password comes from a lookup")
    assert "Token1" not in notice


@pytest.mark.parametrize(
    "variables",
    [
        {},
        {"ansible_password": "lookup('pipe', 'x')"},
        {"ansible_password": "a{{b"},
        {"ansible_password": 4711},
        {"ansible_password": ENV, "other": STORE},
        {"ansible_password": "{{ lookup('ansible.builtin.file', '/run/secret') }}"},
        {"ansible_password": "{{ secrets.mail }}", "secrets": {"mail": ENV, "database": STORE}},
        {"ansible_password": "{{ undefined }}"},
        {"ansible_password": "{{ circle }}", "circle": "{{ ansible_password }}"},
    ],
)
def test_other_passwords_get_no_notice(variables: dict[str, Any]) -> None:
    assert password_lookup_notice([variables]) == ""


def test_hostvars_is_not_read_because_it_would_evaluate_the_lookup() -> None:
    hostvars = MagicMock(spec=Mapping)
    assert password_lookup_notice([{"ansible_password": "{{ hostvars.dc1.password }}", "hostvars": hostvars}]) == ""
    assert hostvars.mock_calls == []


@pytest.mark.ci
def test_the_plan_has_one_notice_and_keeps_its_digest(tmp_path: Path) -> None:
    site = Site(tmp_path, servers("mbx1", "mbx2"))
    usual = site.plan()
    site.own = {host: {"ansible_password": STORE} for host in site.world.hosts}
    result = site.plan()
    (notice,) = set(result["plan"]["notices"]) - set(usual["plan"]["notices"])
    assert "It must work until the run ends" in notice
    assert result["plan"]["notices"].count(notice) == 1
    assert result["failed"] is False
    assert result["digest"] == usual["digest"]
    assert "Token1" not in str(result)
