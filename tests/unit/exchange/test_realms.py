# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data for Kerberos from a domain controller: the domains with their controllers, and the account's own name."""

from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.realms import Realms

ESTATE = {
    "controllers": {"dc1": {}, "dc2": {}},
    "hosts": {"ex1": {"product": "se"}},
    "update": "exchange-2026-10-su",
}


def test_a_suffix_that_is_no_domain(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Companies whose domain ends with .local often let users log on with their mail address."""
    with Lab(complete(ESTATE)) as lab:
        (tmp_path / "ca.pem").write_text(lab.authority.pem, encoding="ascii")
        uri = f"ldaps://{lab.controller_address}:{lab.ldaps_port}"
        (entry,) = [each for each in lab.world.directory if each["attributes"].get("sAMAccountName") == ["exsetup"]]
        entry["attributes"]["userPrincipalName"] = ["a.rossi@mail.example"]
        check, names = lab.accounts.check, {"a.rossi@mail.example": "exsetup@contoso.example"}
        monkeypatch.setattr(lab.accounts, "check", lambda name, password: check(names.get(name, name), password))
        found = {
            user: Realms(uri, user, lab.password("exsetup"), str(tmp_path / "ca.pem")).realms()
            for user in ("a.rossi@mail.example", "exsetup@Contoso.Example", r"CONTOSO\exsetup")
        }
    assert {domain: sorted(names) for domains, user in found.values() for domain, names in domains.items()} == {
        "contoso.example": ["dc1.contoso.example", "dc2.contoso.example"]
    }
    assert [user for domains, user in found.values()] == [
        "exsetup@contoso.example",
        "exsetup@Contoso.Example",
        r"CONTOSO\exsetup",
    ]
