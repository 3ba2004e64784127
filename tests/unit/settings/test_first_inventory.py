# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first inventory, made from Active Directory, whatever names are there."""

from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.mailops.exchange.plugins.plugin_utils.settings import first_inventory as first
from ansible_collections.mailops.exchange.tests.support.services.directory_servers import server

OLDER = {"product": "2003", "cumulative_update": None, "full_build": None, "role": None, "site": None}


def written(*servers: dict[str, Any], user: str = "exadmin@contoso.example", kerberos: bool = False) -> str:
    named = {each["name"].upper(): each for each in servers}
    return first.inventory(named, "ldaps://dc1", user, authority=True, day="2026-12-22", kerberos=kerberos)


def test_the_output_is_a_valid_inventory() -> None:
    content = yaml.safe_load(written(server("EX1"), server("EX2")))["exchange_servers"]
    assert content["hosts"] == {name: {"ansible_host": f"{name}.contoso.example"} for name in ("ex1", "ex2")}
    assert content["vars"] == {
        "ansible_connection": "psrp",
        "ansible_psrp_protocol": "http",
        "ansible_psrp_auth": "ntlm",
        "ansible_psrp_ignore_proxy": True,
        "ansible_user": "exadmin@CONTOSO.EXAMPLE",
        "mailops_exchange_update": "exchange-newest-su",
        "mailops_exchange_catalogue": ["packages"],
        "mailops_exchange_ask": "always",
        "mailops_exchange_directory": {"uri": "ldaps://dc1", "ca_file": "authority.pem"},
    }


def test_older_servers_are_in_a_group_of_their_version() -> None:
    unknown = server("X", **{**OLDER, "product": None})
    content = yaml.safe_load(written(server("MBX1", **OLDER), server("MBX2", **OLDER), unknown))["exchange_servers"]
    assert list(content["children"]["exchange_2003"]["hosts"]) == ["mbx1", "mbx2"]
    assert list(content["hosts"]) == ["x"]
    assert content["vars"]["ansible_connection"] == "mailops.exchange.winrm"


def test_the_inventory_uses_kerberos_where_possible() -> None:
    """NTLM does not authenticate the server. Exchange 2003 and earlier has no remote shell that would need Kerberos."""
    for servers, kerberos, transport in (([server("EX1")], True, "kerberos"), ([server("MBX1", **OLDER)], True, None)):
        variables = yaml.safe_load(written(*servers, kerberos=kerberos))["exchange_servers"]["vars"]
        assert variables.get("ansible_psrp_auth") == transport


def test_an_edge_server_waits_for_an_account_of_its_own() -> None:
    text = written(server("EX1"), server("EDGE1", role="edge"))
    assert list(yaml.safe_load(text)["exchange_servers"]["hosts"]) == ["ex1"]
    edge = yaml.safe_load(text.replace("# edge1:", "edge1:"))["exchange_servers"]["hosts"]["edge1"]
    assert edge["ansible_user"] == "EDGE1\\Administrator"
    assert edge["ansible_password"] == "{{ vault_edge1_password }}"
    assert edge["ansible_psrp_auth"] == "ntlm"
    assert "-k -J" in text


def test_a_server_is_described_by_version_and_role() -> None:
    assert (
        first.describe_server(server("EX1", site="Rome", dag="DAG1")) == "Exchange 2019 CU15, site Rome, member of DAG1"
    )
    assert first.describe_server(server("EX1", product="se", cumulative_update="RTM")) == "Exchange SE RTM"
    old = first.describe_server(server("FE1", **{**OLDER, "service_pack": 1, "front_end": True}))
    assert old == "Exchange 2003 SP1, front-end, if it is a cluster, list its nodes instead"
    assert first.describe_server(server("X", **{**OLDER, "product": None})) == "unknown version"


def test_servers_missing_from_the_inventory_are_listed_as_new() -> None:
    known = yaml.safe_load("""
        all:
          children:
            exchange_servers:
              hosts: {EX1: , front: {ansible_host: ex2.contoso.example}}
            others: {hosts: {}}
    """)
    everybody = {name: server(name) for name in ("EX1", "EX2", "EX3")}
    assert [each["name"] for each in first.new_servers(everybody, known)] == ["EX3"]
    assert len(first.new_servers(everybody, None)) == 3


HOSTILE = [
    "{{ 7 * 6 }}",
    "{% if 1 %}42{% endif %}",
    "{# 42 #}",
    "x\n  evil: {ansible_host: x}",
    "a b",
    "x # y",
    "'",
    '"',
]


@pytest.mark.parametrize("text", HOSTILE)
def test_an_address_that_is_none_is_no_template(text: str) -> None:
    """Ansible would evaluate a template on the control node."""
    lines = written(server("EX1", fqdn=text), server("EX2")).splitlines()
    content = yaml.safe_load("\n".join(lines))["exchange_servers"]["hosts"]
    assert content == {"ex1": {}, "ex2": {"ansible_host": "ex2.contoso.example"}}
    above = " ".join(line.strip(" #") for line in lines[lines.index("  hosts:") + 1 :] if line.startswith("    # "))
    assert "as the address of ex1, which is not a DNS name" in above
    assert "set ansible_host" in above
    assert "{" not in above


@pytest.mark.parametrize("text", HOSTILE)
def test_an_invalid_host_name_is_reported_and_left_out(text: str) -> None:
    lost = written(server(text, fqdn=text), server("EX2"))
    assert list(yaml.safe_load(lost)["exchange_servers"]["hosts"]) == ["ex2"]
    assert "    # Left out: " in lost
    assert "{{" not in lost
    # Its DNS name may be valid.
    found = written(server(text, fqdn="EX1.Contoso.Example."), server("EX2"))
    hosts = yaml.safe_load(found)["exchange_servers"]["hosts"]
    assert hosts == {"ex1.contoso.example": {}, "ex2": {"ansible_host": "ex2.contoso.example"}}
    assert "    # ex1.contoso.example is called" in found


def test_a_person_learns_of_a_server_without_an_address() -> None:
    servers = {"EX1": server("EX1", fqdn=None), "EX2": server("EX2")}
    (remark,) = first.remarks(servers)
    assert remark.startswith("Active Directory has no address for ex1.")
    assert remark in " ".join(line.strip(" #") for line in written(*servers.values()).splitlines())


def test_a_skipped_server_is_reported_again() -> None:
    """It is left out only if the inventory has this name, which an earlier release may have written."""
    lost = {"R&D": server("R&D", fqdn=None)}
    assert first.new_servers(lost, {"all": {"hosts": {"ex1": None}}}) == [lost["R&D"]]
    assert first.new_servers(lost, {"all": {"hosts": {"r&d": None}}}) == []


def test_the_account_is_what_was_typed() -> None:
    """An account name in Windows may contain braces."""

    class Loader(yaml.SafeLoader):
        pass

    Loader.add_constructor("!unsafe", lambda loader, node: {"as it stands": node.value})
    found = yaml.load(written(server("EX1"), user="a{{b}}@contoso.example"), Loader)["exchange_servers"]["vars"]
    assert found["ansible_user"] == {"as it stands": "a{{b}}@CONTOSO.EXAMPLE"}


@settings(max_examples=100)
@given(*(st.text(max_size=20) for _each in range(4)))
def test_any_name_stays_a_name(name: str, site: str, fqdn: str, user: str) -> None:
    """A user who can name a server or a site in the directory must not be able to add lines to the inventory."""
    text = written(server(name, site=site, dag=site, fqdn=fqdn), server("last"), user=user)
    content = yaml.safe_load(text.replace("ansible_user: !unsafe", "ansible_user:"))["exchange_servers"]
    assert set(content["hosts"]) <= {name.lower(), fqdn.lower().removesuffix("."), "last"}
    assert "last" in content["hosts"]
    assert str(content["vars"]["ansible_user"]).lower() == user.lower()
    assert not any("{{" in line or "{%" in line for line in text.splitlines() if "ansible_user" not in line)
