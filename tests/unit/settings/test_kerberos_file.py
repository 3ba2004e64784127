# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The krb5.conf next to the inventory: it hides no domain controller, and a name from the directory adds no lines."""

import re

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import kerberos_file
from ansible_collections.mailops.exchange.tests.support.data.kerberos_files import EARLIER

FOREST = {
    "contoso.example": ["dc2.contoso.example", "dc1.contoso.example"],
    "west.contoso.example": ["dc3.contoso.example"],
}


def settings(domains: dict[str, list[str]], *told: str) -> list[str]:
    """Return the lines that Kerberos reads."""
    text = kerberos_file.render(domains, told)
    assert text is not None
    return [line for line in text.splitlines() if not line.startswith("#")]


def test_where_dns_tells_the_controllers_none_is_named() -> None:
    assert settings(FOREST, *FOREST) == [
        "[libdefaults]",
        "rdns = false",
        "[domain_realm]",
        ".contoso.example = CONTOSO.EXAMPLE",
        "contoso.example = CONTOSO.EXAMPLE",
        ".west.contoso.example = WEST.CONTOSO.EXAMPLE",
        "west.contoso.example = WEST.CONTOSO.EXAMPLE",
    ]


def test_else_all_are_named_in_their_order() -> None:
    realm = ["CONTOSO.EXAMPLE = {", "  kdc = dc2.contoso.example", "  kdc = dc1.contoso.example", "}"]
    assert settings(FOREST, "west.contoso.example")[-5:] == ["[realms]", *realm]


@pytest.mark.parametrize("name", ["dc1\n}\n[plugins]\n x", "dc 1", "{{ 7 * 6 }}", "dc1}", "-dc1", "dc1;"])
def test_a_name_that_is_none_writes_no_line(name: str) -> None:
    assert kerberos_file.render({name: ["dc1.contoso.example"]}, []) is None
    found = settings({"contoso.example": [f"{name}.contoso.example", "DC1.contoso.example."]})
    assert [line for line in found if "kdc" in line] == ["  kdc = dc1.contoso.example"]
    assert kerberos_file.domain_of(f"{name}.contoso.example") is None


@pytest.mark.parametrize("controller", ["dc1", "192.0.2.7", "2001:db8::7", "fe80::1%eth0", "dc1.a}b"])
def test_a_controller_without_a_domain_tells_none(controller: str) -> None:
    assert not kerberos_file.domain_of(controller)
    assert kerberos_file.domain_of("DC_1.Contoso.Example.") == "contoso.example"


def test_a_file_of_an_earlier_release_is_known_unless_a_person_has_changed_it() -> None:
    assert kerberos_file.domain_in_old_file(EARLIER) == "contoso.example"
    assert kerberos_file.domain_in_old_file(re.sub(r"(  kdc.*\n)", r"\1\1", EARLIER)) is None
    assert (
        kerberos_file.domain_in_old_file(str(kerberos_file.render({"contoso.example": ["dc1.contoso.example"]}, [])))
        is None
    )
