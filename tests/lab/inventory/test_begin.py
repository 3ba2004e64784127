# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first command of a new user works with only a domain controller, an account and its password."""

import os
import re
import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.mailops.exchange.lab.protocols.connections import LDAP_PORT, LDAPS_PORT
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import AUTHORITY
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.kerberos_packages import missing_library
from ansible_collections.mailops.exchange.plugins.plugin_utils.settings.first_inventory import (
    CONFIGURATION_WITH_INVENTORY,
    CONFIGURATION_WITHOUT_INVENTORY,
)

from ...support.playbooks.rehearsal import LIMIT, ROOT, serving
from ...support.services.name_server import name_server

ESTATE: dict[str, Any] = {
    "speed": 0,
    "update": "exchange-2026-10-su",
    "hosts": {"ex1": {"product": "se"}, "ex2": {"product": "2019"}},
}


@pytest.fixture(scope="module")
def directory(tmp_path_factory: pytest.TempPathFactory) -> Any:
    """Yield the addresses of the lab's domain controller, and an account that may read there."""
    with serving(tmp_path_factory.mktemp("lab"), ESTATE) as lab:
        found = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))["all"]["children"]["exchange_servers"]
        there = found["vars"]["mailops_exchange_directory"]
        address, _colon, port = there["uri"].removeprefix("ldap://").partition(":")
        yield {
            **there,
            "tls": f"{address}:{int(port) - LDAP_PORT + LDAPS_PORT}",
            "authority": str(lab.inventory.with_name(AUTHORITY)),
            "server": found["hosts"]["ex1"]["ansible_host"],
        }


#: Lets the command use this DNS server, and find the lab's domain controller. Other names are unknown.
SURROUNDING = """
import socket

import dns.resolver

resolver = dns.resolver.default_resolver = dns.resolver.Resolver(configure=False)
resolver.nameservers, resolver.port = ["127.0.0.1"], {port}
usual = socket.getaddrinfo


def getaddrinfo(host, port, *more, **options):
    host, port = {{"dc1.contoso.example": {controller}}}.get(host, (host, port))
    if not str(host)[:1].isdigit():
        raise socket.gaierror(socket.EAI_NONAME, f"{{host}} is unknown")
    return usual(host, port, *more, **options)


socket.getaddrinfo = getaddrinfo
"""
LISTED = {"_ldap._tcp.dc._msdcs.contoso.example": "dc1.contoso.example"}
HOSTILE = "ncacn_ip_tcp:{{ lookup('ansible.builtin.pipe', 'echo x') }}"


def begin(
    folder: Path, directory: dict[str, str], *arguments: str, password: str = "", known: str = "", path: str = ""
) -> tuple[int, str]:
    """Run the command in a folder. ``path``: first entry of Python's search path."""
    (folder.parent / "typed").write_text(password or directory["password"], encoding="utf-8")
    typed = "--connection-password-file", str(folder.parent / "typed")
    command = (
        "ansible-playbook",
        "mailops.exchange.begin",
        "-e",
        known or f"controller={directory['uri']}",
        "-u",
        directory["user"],
    )

    done = subprocess.run(
        [*command, *typed, *arguments],
        cwd=folder,
        env={**os.environ, "PWD": str(folder), **({"PYTHONPATH": path} if path else {})},
        capture_output=True,
        text=True,
        timeout=LIMIT,
        check=False,
    )
    return done.returncode, done.stdout + done.stderr


def test_from_an_empty_folder_to_the_inventory(tmp_path: Path, directory: dict[str, str]) -> None:
    """No certificate is needed, because the logon encrypts everything."""
    folder = tmp_path / "exchange"
    folder.mkdir()
    status, said = begin(folder, directory, "--check")
    assert status == 0
    assert list(folder.iterdir()) == []

    # `make install` leaves this file in the folder.
    (folder / "ansible.cfg").write_text(CONFIGURATION_WITHOUT_INVENTORY, encoding="utf-8")
    status, said = begin(folder, directory)
    assert status == 0, said
    warnings = re.findall(r"WARNING\W*([^.]*)", said)
    assert warnings == (["The Kerberos libraries are missing"] if missing_library() else [])
    assert (folder / "ansible.cfg").read_text(encoding="utf-8") == CONFIGURATION_WITH_INVENTORY
    assert f"ansible-playbook mailops.exchange.doctor --connection-password-file {tmp_path / 'typed'}\n" in said
    assert sorted(each.name for each in folder.iterdir()) == ["ansible.cfg", "inventory.yml", "packages"]
    texts = "".join(each.read_text(encoding="utf-8") for each in folder.iterdir() if each.is_file())
    assert directory["password"] not in texts + said
    found = yaml.safe_load((folder / "inventory.yml").read_text(encoding="utf-8"))["exchange_servers"]
    assert sorted(found["hosts"]) == ["ex1", "ex2"]
    assert found["vars"]["mailops_exchange_directory"] == {"uri": directory["uri"]}

    # An administrator has edited the inventory, and a server was added.
    mine = "# mine\nexchange_servers: {hosts: {ex2: }, vars: {ansible_password: !unsafe 'x{{'}}\n"
    (folder / "inventory.yml").write_text(mine, encoding="utf-8")
    status, said = begin(folder, directory)
    assert status == 0, said
    assert "    ex1: {ansible_host: ex1.contoso.example}" in said
    assert f"ansible-playbook mailops.exchange.doctor --connection-password-file {tmp_path / 'typed'}\n" in said
    assert (folder / "inventory.yml").read_text(encoding="utf-8") == mine


def test_tls_is_used_if_there_is_no_other_ldap(tmp_path: Path, directory: dict[str, str]) -> None:
    """The port given here accepts only TLS, as if port 389 were closed."""
    folder, port = tmp_path / "exchange", f"controller={directory['tls']}"
    folder.mkdir()
    status, said = begin(folder, directory, known=port)
    # The certificate authority is unknown yet, and the command sends nothing to an unknown server.
    (fingerprint,) = set(re.findall(r"-e trust=([0-9A-F]{64})", said))
    assert status == 2
    assert list(folder.iterdir()) == []
    # The remedy is printed once, and not in Ansible's line of JSON.
    assert said.count("(certlm.msc, Personal)") == 1, said
    assert '"remedy"' not in said, said
    status, said = begin(folder, directory, "-e", f"trust={'0' * 64}", known=port)
    assert status == 2
    assert list(folder.iterdir()) == []
    status, said = begin(folder, directory, "-e", f"trust={fingerprint}", known=port)
    assert status == 0, said
    found = yaml.safe_load((folder / "inventory.yml").read_text(encoding="utf-8"))["exchange_servers"]
    assert found["vars"]["mailops_exchange_directory"] == {
        "uri": f"ldaps://{directory['tls']}",
        "ca_file": "authority.pem",
    }


def test_an_inventory_of_an_earlier_release_reads_the_directory(tmp_path: Path, directory: dict[str, str]) -> None:
    """It names TLS and the authority that somebody had to confirm."""
    inventory = ROOT / "tests/lab/first_format/inventory.yml"
    text = inventory.read_text(encoding="utf-8").replace("dc1.contoso.example", directory["tls"])
    (tmp_path / "inventory.yml").write_text(text, encoding="utf-8")
    shutil.copy(directory["authority"], tmp_path / "authority.pem")
    (tmp_path / "packages").mkdir()
    (tmp_path / "typed").write_text(directory["password"], encoding="utf-8")
    command = ["ansible", "-i", "inventory.yml", "--connection-password-file", "typed", "ex1"]
    done = subprocess.run(
        [*command, "-m", "mailops.exchange.directory_info"], cwd=tmp_path, capture_output=True, text=True, timeout=LIMIT
    )
    assert done.returncode == 0, done.stdout + done.stderr
    assert '"EX2"' in done.stdout, done.stdout + done.stderr


def begin_at_server(
    folder: Path, directory: dict[str, str], listed: dict[str, str] = LISTED, *, refused: bool = True
) -> str:
    """Run the command with an Exchange server instead of a domain controller, and return its output in one line."""
    path = folder / "path"
    path.mkdir()
    host, _colon, port = directory["uri"].removeprefix("ldap://").partition(":")
    with name_server(listed) as dns:
        text = SURROUNDING.format(port=dns, controller=(host, int(port)))
        (path / "sitecustomize.py").write_text(text, encoding="utf-8")
        known = f"server={directory['server']}"
        status, said = begin(folder, directory, known=known, path=str(path))
    assert (status, [*folder.iterdir()] == [path]) == ((2, True) if refused else (0, False)), said
    return " ".join(said.split())


def test_an_exchange_server_names_the_domain_controller(tmp_path: Path, directory: dict[str, str]) -> None:
    begin_at_server(tmp_path, directory, refused=False)
    found = yaml.safe_load((tmp_path / "inventory.yml").read_text(encoding="utf-8"))["exchange_servers"]
    assert found["vars"]["mailops_exchange_directory"] == {"uri": "ldap://dc1.contoso.example"}


def test_without_dns_a_person_names_the_domain_controller(tmp_path: Path, directory: dict[str, str]) -> None:
    said = begin_at_server(tmp_path, directory, {})
    assert f"DNS lists no domain controller for the domain of {directory['server']} or exadmin@contoso.example" in said
    assert "-e controller=dc1.contoso.example" in said


def test_a_wrong_password_writes_nothing(tmp_path: Path, directory: dict[str, str]) -> None:
    folder = tmp_path / "exchange"
    folder.mkdir()
    status, said = begin(folder, directory, password="something else")
    assert status == 2
    assert [*folder.iterdir()] == []
    assert "does not accept the logon" in said


def test_a_person_learns_what_the_directory_has_for_an_address(tmp_path: Path) -> None:
    """The address contains a template, which Ansible would run on this machine."""
    odd = {"host": "dc1", "on": "answer ldap networkAddress", "do": "other", "value": [HOSTILE], "times": 99}
    folder = tmp_path / "exchange"
    folder.mkdir()
    with serving(tmp_path / "lab", ESTATE, [odd]) as lab:
        found = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))["all"]["children"]["exchange_servers"]
        directory = found["vars"]["mailops_exchange_directory"]
        status, said = begin(folder, directory)
    assert status == 0, said
    text = (folder / "inventory.yml").read_text(encoding="utf-8")
    assert yaml.safe_load(text)["exchange_servers"]["hosts"] == {"ex1": {}, "ex2": {}}
    remark = "as the address of ex1, which is not a DNS name. It is reached as ex1: if DNS cannot resolve that, set"
    assert remark in " ".join(said.split())
    assert remark in " ".join(text.replace("#", "").split())
    assert "{{" not in text + said


def test_a_server_that_names_itself_gets_no_password(tmp_path: Path) -> None:
    key = r"HKLM\SYSTEM\CurrentControlSet\Services\Tcpip\Parameters /v Domain"
    odd = {"host": "ex1", "on": f"answer {key}", "do": "other", "value": "ex1.contoso.example", "times": 99}
    (tmp_path / "exchange").mkdir()
    with serving(tmp_path / "lab", ESTATE, [odd]) as lab:
        found = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))["all"]["children"]["exchange_servers"]
        server = found["hosts"]["ex1"]["ansible_host"]
        said = begin_at_server(tmp_path / "exchange", {**found["vars"]["mailops_exchange_directory"], "server": server})
    assert 'names "ex1.contoso.example" as its domain controller, but DNS does not list it as one' in said
    assert "-e controller=dc1.contoso.example" in said
