# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With Kerberos chosen, nothing logs on to the directory by NTLM."""

import sys
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import spnego
import yaml

from ansible.errors import AnsibleParserError
from ansible.inventory.data import InventoryData
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import inventory_loader
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.action import (
    adc_schema_maps,
    connection_doctor,
    directory_info,
    first_inventory,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.logon.kerberos import is_kerberos_chosen
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.directory.controller import Directory
from ansible_collections.mailops.exchange.tests.support.services.directory_servers import server

from ...support.sessions.action_runner import make

CHOSEN = {"mailops_exchange_transport": "kerberos"}
NOT_TRIED = "NTLM is not tried because Kerberos is chosen"


class NoTicket(Exception):
    """The error of Kerberos' library if no KDC responds."""

    err_code = -1765328228


@pytest.fixture(scope="module")
def reader() -> Iterator[dict[str, str]]:
    with Lab(complete({"speed": 0, "hosts": {"mbx1": None}})) as lab:
        uri = f"ldap://{lab.controller_address}:{lab.ldap_port}"
        yield {"uri": uri, "user": "exadmin@contoso.example", "password": lab.password("exadmin")}


@pytest.fixture
def protocols(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return the protocols by which logons begin, while Kerberos gives no ticket."""
    begun, client = [], spnego.client

    def without_ticket(*arguments: Any, protocol: str, **options: Any) -> Any:
        begun.append(protocol)
        if protocol == "kerberos":
            raise NoTicket
        return client(*arguments, protocol=protocol, **options)

    monkeypatch.setattr(spnego, "client", without_ticket)
    return begun


def run(module: Any, arguments: dict[str, Any], transport: str = "local", **variables: Any) -> Any:
    action = make(module.ActionModule, arguments, transport=transport)
    action._templar = SimpleNamespace(template=lambda value: value)
    action._loader = DataLoader()
    action._task.register, action._task.get_search_path = "result", list
    return action.run(task_vars={"inventory_hostname": "n1", **variables})


@pytest.mark.parametrize(
    ("variables", "chosen"),
    [
        ({}, False),
        ({"ansible_winrm_transport": ["Kerberos"]}, True),
        ({"ansible_winrm_transport": "kerberos,ntlm"}, False),
        ({"ansible_psrp_auth": "kerberos"}, True),
        ({"ansible_connection": "psrp", "ansible_psrp_auth": "kerberos", "ansible_winrm_transport": "ntlm"}, True),
        ({"ansible_connection": "ansible.builtin.winrm", "ansible_user": "exadmin@contoso.example"}, True),
        ({"ansible_connection": "psrp", "ansible_user": "exadmin@contoso.example"}, False),
        ({"ansible_winrm_transport": "kerberos", "mailops_exchange_transport": "ntlm"}, False),
    ],
)
def test_the_choice_is_that_of_the_connection(variables: dict[str, Any], chosen: bool) -> None:
    assert is_kerberos_chosen(variables.get) is chosen


def test_the_environment_chooses_too(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("MAILOPS_EXCHANGE_TRANSPORT", "kerberos")
    assert is_kerberos_chosen({"ansible_winrm_transport": "ntlm"}.get)


def test_without_the_choice_ntlm_follows(reader: dict[str, str], protocols: list[str]) -> None:
    assert not run(directory_info, reader)["failed"]
    assert "ntlm" in protocols


def test_no_action_tries_ntlm(reader: dict[str, str], protocols: list[str], tmp_path: Path) -> None:
    setup = {"setup_account": "CONTOSO\\exsetup", "setup_password": "any"}
    for module, arguments in (
        (directory_info, reader),
        (adc_schema_maps, {"directory": reader, "host": "n1", "state": "exported", "folder": str(tmp_path)}),
        (connection_doctor, {"directory": reader, **setup}),
    ):
        result = run(module, arguments, **CHOSEN)
        assert result["failed"], result
        assert NOT_TRIED in str(result), result
        assert "port 88" in str(result), result
    assert protocols == ["kerberos"] * 4, "the doctor tries the setup account, too"


def test_begin_follows_the_servers_of_an_inventory(
    reader: dict[str, str], protocols: list[str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    arguments = {"controller": reader["uri"], "user": reader["user"], "password": reader["password"]}
    inventory = {"groups": {"exchange_servers": ["ex1"]}, "hostvars": {"ex1": CHOSEN}}
    assert NOT_TRIED in run(first_inventory, arguments, inventory_hostname="localhost", **inventory)["msg"]
    assert protocols == ["kerberos"]


@pytest.mark.parametrize(
    ("group_vars", "of_server", "warned"),
    [
        ("", None, True),
        ("mailops_exchange_transport: ntlm", None, True),
        ("not: [YAML", None, True),
        ("mailops_exchange_shell: {transport: negotiate}", None, False),
        ("", {"mailops_exchange_cmdlets": "local"}, False),
        ("mailops_exchange_cmdlets: local", {"mailops_exchange_cmdlets": "remote"}, True),
    ],
)
def test_begin_warns_if_the_cmdlets_lack_their_libraries(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, group_vars: str, of_server: dict[str, str] | None, warned: bool
) -> None:
    said: list[str] = []
    (tmp_path / "group_vars").mkdir()
    (tmp_path / "group_vars/exchange_servers.yml").write_text(group_vars, encoding="utf-8")
    inventory = {"groups": {"exchange_servers": ["ex1"]}, "hostvars": {"ex1": of_server}} if of_server else {}
    monkeypatch.chdir(tmp_path)
    monkeypatch.setitem(sys.modules, "krb5", None)
    monkeypatch.setattr(first_inventory.display, "warning", said.append)
    found = first_inventory.DirectoryData({"EX1": server("EX1")}, {}, "a@contoso.example", "ldap://192.0.2.1")
    monkeypatch.setattr(first_inventory.ActionModule, "_read", lambda *unused: found)
    arguments = {"controller": found.uri, "user": found.user, "password": "any"}
    assert run(first_inventory, arguments, **inventory)["changed"]
    assert len(said) == warned
    assert all("The Kerberos libraries are missing" in each and "pypsrp[kerberos]" in each for each in said)


@pytest.mark.parametrize("named", [{}, {"mailops_exchange_hosts": "mail"}])
def test_a_task_on_the_control_node_follows_servers_of_another_group(
    reader: dict[str, str], protocols: list[str], named: dict[str, str]
) -> None:
    inventory = {"groups": {"all": ["ex1"], "mail": ["ex1"]}, "hostvars": {"ex1": {"ansible_psrp_auth": "kerberos"}}}
    assert NOT_TRIED in run(directory_info, reader, inventory_hostname="localhost", **inventory, **named)["msg"]
    assert protocols == ["kerberos"]


@pytest.mark.parametrize(
    ("host", "playing", "group", "counts"),
    [
        ("old", ["old", "other"], "mail", True),
        ("old", ["old"], "exchange_servers", True),
        ("old", ["old"], "exchange_controllers", True),
        ("localhost", ["localhost"], "mail", True),
        # It has nothing to do with the run.
        ("old", ["old"], "web", False),
    ],
)
def test_the_choice_of_any_host_of_the_run_counts(
    reader: dict[str, str], protocols: list[str], host: str, playing: list[str], group: str, counts: bool
) -> None:
    ntlm = {"mailops_exchange_transport": "ntlm"}
    groups = {"exchange_servers": ["old"]}
    groups[group] = [*groups.get(group, ()), "other"]
    variables = {"groups": groups, "hostvars": {"old": ntlm, "other": CHOSEN}, "ansible_play_hosts_all": playing}
    transport = "local" if host == "localhost" else "mailops.exchange.winrm"
    result = run(directory_info, reader, transport, inventory_hostname=host, **variables, **ntlm)
    assert (NOT_TRIED in result["msg"]) == counts
    assert ("ntlm" in protocols) == (not counts)


@pytest.mark.parametrize("place", ["vars", "all", "exchange_servers", "windows", "exchange_se"])
def test_the_inventory_plugin_follows_the_variables_of_its_servers(
    reader: dict[str, str], protocols: list[str], tmp_path: Path, place: str
) -> None:
    name, source = "mailops.exchange.exchange_directory", tmp_path / "exchange_directory.yml"
    source.write_text(yaml.safe_dump({"plugin": name, **reader, "vars": CHOSEN if place == "vars" else {}}))
    (tmp_path / "group_vars").mkdir()
    (tmp_path / f"group_vars/{place}.yml").write_text(yaml.safe_dump(CHOSEN))
    with pytest.raises(AnsibleParserError, match=NOT_TRIED):
        inventory_loader.get(name).parse(InventoryData(), DataLoader(), str(source))
    assert protocols == ["kerberos"]


def test_a_disabled_setup_account_is_refused_as_such(
    reader: dict[str, str], protocols: list[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(NoTicket, "err_code", -1765328366)
    directory = Directory(reader["uri"], reader["user"], reader["password"], kerberos_only=True)
    assert directory.logon("exsetup@contoso.example", "any") == ("the account is locked or disabled", {})
    assert protocols == ["kerberos"]
