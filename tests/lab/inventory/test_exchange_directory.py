# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory plugin exchange_directory, run by ansible-inventory against the lab's directory."""

import json
import os
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.hostvars import HostVars
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.lab.estate.loader import complete
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.settings.lost_settings import LossFinder

TOOL = Path(sys.executable).parent / "ansible-inventory"
ESTATE: dict[str, Any] = {
    "update": "exchange2003-sp2",
    "speed": 0,
    "hosts": {
        "fe1": {"role": "front_end"},
        "mbx1": {"service_pack": 0},
        "old": {"product": "2000", "service_pack": 3},
        "older": {"product": "5.5", "os": "nt4", "service_pack": 4},
        "n1": {"cluster": "mail"},
        "n2": {"cluster": "mail"},
    },
    "clusters": {"mail": {"virtual_servers": {"EVS1": {}}}},
    "organizations": {"Contoso Süd": ["fe1", "mbx1", "old", "older", "n1", "n2"]},
}


@pytest.fixture(scope="module")
def lab() -> Iterator[Lab]:
    with Lab(complete(ESTATE)) as running:
        yield running


def unwrapped(value: Any) -> Any:
    """Return the output of ansible-inventory without its marks for unsafe texts."""
    if isinstance(value, dict):
        return (
            value["__ansible_unsafe"]
            if set(value) == {"__ansible_unsafe"}
            else {key: unwrapped(each) for key, each in value.items()}
        )
    return [unwrapped(each) for each in value] if isinstance(value, list) else value


class Source:
    """A configuration file of the plugin, with the output of ansible-inventory for it."""

    def __init__(self, lab: Lab, folder: Path) -> None:
        self.lab = lab
        self.path = folder / "estate.exchange_directory.yml"
        self.ca_file = folder / "ca.pem"
        self.ca_file.write_text(lab.authority.pem, encoding="ascii")

    def run(self, *, said: str | None = None, **options: Any) -> subprocess.CompletedProcess[str]:
        settings = {
            "plugin": "mailops.exchange.exchange_directory",
            "uri": f"ldaps://{self.lab.controller_address}:{self.lab.ldaps_port}",
            "user": "exadmin@contoso.example",
            "password": "{{ lookup('ansible.builtin.env', 'DIRECTORY_PASSWORD') }}",
            "ca_file": str(self.ca_file),
            **options,
        }
        self.path.write_text(yaml.safe_dump(settings, allow_unicode=True), encoding="utf-8")
        password = self.lab.password("exadmin") if said is None else said
        environment = os.environ | {"DIRECTORY_PASSWORD": password, "ANSIBLE_INVENTORY_UNPARSED_FAILED": "true"}
        environment["ANSIBLE_INVENTORY_ENABLED"] = "mailops.exchange.exchange_directory"
        return subprocess.run(
            [str(TOOL), "-i", str(self.path), "--list"],
            capture_output=True,
            text=True,
            env=environment,
            timeout=60,
            check=False,
        )

    def read(self, **options: Any) -> dict[str, Any]:
        done = self.run(**options)
        assert done.returncode == 0, done.stderr
        listed: dict[str, Any] = unwrapped(json.loads(done.stdout))
        return listed


@pytest.fixture
def source(lab: Lab, tmp_path: Path) -> Source:
    return Source(lab, tmp_path)


def test_hosts_variables_and_groups(source: Source) -> None:
    listed = source.read(virtual_servers=["evs?"])
    variables = listed["_meta"]["hostvars"]
    assert set(variables) == {"fe1", "mbx1", "old", "older"}
    assert variables["fe1"] == {
        "ansible_host": "fe1.contoso.example",
        "exchange_name": "FE1",
        "exchange_fqdn": "fe1.contoso.example",
        "exchange_product": "2003",
        "exchange_service_pack": 1,
        "exchange_build": 7226,
        "exchange_serial_number": "Version 6.5 (Build 7226.6: Service Pack 1)",
        "exchange_front_end": True,
        "exchange_organization": "Contoso Süd",
        "exchange_administrative_group": "First Administrative Group",
        **dict.fromkeys(["exchange_role", "exchange_site", "exchange_dag"]),
    }

    hosts = {name: group.get("hosts") for name, group in listed.items() if name != "_meta"}
    assert hosts["exchange_front_ends"] == ["fe1"]
    assert sorted(hosts["exchange_back_ends"]) == ["mbx1", "old", "older"]
    assert hosts["exchange_2003_sp1"] == ["fe1"]
    assert hosts["exchange_2003_rtm"] == ["mbx1"]
    assert hosts["exchange_2000_sp3"] == ["old"]
    assert hosts["exchange_5_5_sp4"] == ["older"]
    assert sorted(listed["exchange_2003"]["children"]) == ["exchange_2003_rtm", "exchange_2003_sp1"]

    assert sorted(listed["exchange_servers"]["children"]) == [
        "exchange_2000",
        "exchange_2003",
        "exchange_5_5",
        "exchange_administrative_group_first_administrative_group",
        "exchange_back_ends",
        "exchange_front_ends",
        "exchange_organization_contoso_süd",
    ]
    assert sorted(hosts["exchange_administrative_group_first_administrative_group"]) == sorted(variables)


def test_an_address_outside_the_forest_is_reported_and_not_used(
    lab: Lab, source: Source, monkeypatch: pytest.MonkeyPatch
) -> None:
    domain = "DC=contoso,DC=example"
    partitions = {"dn": f"CN=Partitions,CN=Configuration,{domain}", "attributes": {"objectClass": ["top"]}}
    told = {"objectClass": ["top", "crossRef"], "nCName": [domain], "systemFlags": ["3"]}
    known = [*lab.world.directory, partitions, {"dn": f"CN=CONTOSO,{partitions['dn']}", "attributes": told}]
    monkeypatch.setattr(lab.world.directory_model, "entries", known)
    mbx1 = next(each["attributes"] for each in known if each["dn"].startswith("CN=MBX1,CN=Servers,"))
    monkeypatch.setitem(mbx1, "networkAddress", ["ncacn_ip_tcp:mbx1.elsewhere.example"])
    done = source.run()
    variables = unwrapped(json.loads(done.stdout))["_meta"]["hostvars"]
    assert variables["fe1"]["ansible_host"] == "fe1.contoso.example"
    assert "ansible_host" not in variables["mbx1"]
    assert variables["mbx1"]["exchange_fqdn"] is None
    assert "which is not in a domain of the forest" in " ".join(done.stderr.split())


def test_later_versions_go_by_their_cumulative_update(tmp_path: Path) -> None:
    hosts = {
        "ex1": {"product": "2019", "os": "server2019", "build": "15.2.1748.39", "site": "Rom, Süd"},
        "ex2": {"product": "se", "os": "server2025"},
        "old": {},
        "cas1": {"product": "2013", "role": "client_access", "site": "Bonn"},
        "edge1": {"product": "2016", "role": "edge", "site": "Bonn", "subscribed": True},
        "edge2": {"product": "2019", "role": "edge"},
    }
    with Lab(complete({"speed": 0, "hosts": hosts, "dags": {"DAG-1": {"members": ["ex1"]}}})) as lab:
        listed = Source(lab, tmp_path).read()

    assert "edge2" not in listed["_meta"]["hostvars"]
    groups = {name for name, group in listed.items() if "ex1" in group.get("hosts", ())}
    assert {"exchange_dag_dag_1", "exchange_site_rom__süd", "exchange_mailbox_servers"} < groups
    assert listed["exchange_site_bonn"]["hosts"] == listed["exchange_client_access_servers"]["hosts"] == ["cas1"]
    assert listed["exchange_edge_servers"]["children"] == ["exchange_edge_servers_bonn"]
    assert listed["exchange_edge_servers_bonn"]["hosts"] == ["edge1"]

    variables = listed["_meta"]["hostvars"]["ex1"]
    assert variables["exchange_product"] == "2019"
    assert variables["exchange_build"].startswith("15.2.1748.")
    told = [variables[f"exchange_{key}"] for key in ("role", "site", "dag")]
    assert told == ["mailbox", "Rom, Süd", "DAG-1"]
    assert variables["exchange_service_pack"] is variables["exchange_front_end"] is None
    assert listed["exchange_2019_cu15"]["hosts"] == ["ex1"]
    assert listed["exchange_se_rtm"]["hosts"] == ["ex2"]
    assert listed["exchange_back_ends"]["hosts"] == ["old"]


def test_a_virtual_server_that_is_not_named_becomes_a_host(source: Source) -> None:
    assert "evs1" in source.read()["_meta"]["hostvars"]


def test_constructed_groups_and_names(source: Source) -> None:
    listed = source.read(
        virtual_servers=["EVS1"],
        hostnames=["fqdn", "name"],
        compose={"short": "exchange_name | lower", "ansible_connection": "'mailops.exchange.winrm'"},
        groups={"behind": "exchange_product == '2003' and exchange_service_pack < 1"},
        keyed_groups=[{"key": "exchange_build | string", "prefix": "build"}],
        strict=True,
    )
    variables = listed["_meta"]["hostvars"]
    assert set(variables) == {f"{name}.contoso.example" for name in ("fe1", "mbx1", "old", "older")}
    assert variables["fe1.contoso.example"]["short"] == "fe1"
    assert "ansible_host" not in variables["fe1.contoso.example"]
    assert listed["behind"]["hosts"] == ["mbx1.contoso.example"]
    assert listed["build_7226"]["hosts"] == ["fe1.contoso.example"]


def test_variables_of_all_hosts_are_templates_where_they_are_written_so(source: Source) -> None:
    play = source.path.with_name("play.yml")
    said = {"msg": "{{ secret }} of {{ inventory_hostname }}"}
    play.write_text(
        yaml.safe_dump([{"hosts": "old", "gather_facts": False, "tasks": [{"debug": said}]}]), encoding="utf-8"
    )
    source.read(vars={"secret": "{{ lookup('ansible.builtin.env', 'NIGHT') }}"})
    environment = os.environ | {"DIRECTORY_PASSWORD": source.lab.password("exadmin"), "NIGHT": "the secret"}
    command = [str(TOOL.with_name("ansible-playbook")), "-i", str(source.path), str(play)]
    done = subprocess.run(command, capture_output=True, text=True, env=environment, timeout=60, check=False)
    assert "the secret of old" in done.stdout, done.stdout + done.stderr


def test_strict_does_not_swallow_a_mistake(source: Source) -> None:
    wrong = {"compose": {"x": "no_such_variable + 1"}}
    assert "x" not in source.read(**wrong)["_meta"]["hostvars"]["fe1"]
    assert source.run(strict=True, **wrong).returncode != 0


def test_the_cache_answers_without_the_directory(source: Source, tmp_path: Path) -> None:
    kept = {"cache": True, "cache_plugin": "ansible.builtin.jsonfile", "cache_connection": str(tmp_path / "kept")}
    first = source.read(**kept)
    calls = len(source.lab.world.journal.entries)
    assert source.read(**kept) == first
    assert len(source.lab.world.journal.entries) == calls
    text = "".join(path.read_text(encoding="utf-8") for path in (tmp_path / "kept").iterdir())
    assert source.lab.password("exadmin") not in text


@pytest.mark.parametrize(
    ("said", "options", "words"),
    [
        ("not-the-Password1", {}, "does not accept the logon of exadmin@contoso.example"),
        (None, {"uri": "http://dc1"}, "http://dc1 is not an LDAP address"),
        (None, {"hostnames": ["serial"]}, "serial"),
    ],
)
def test_errors_are_reported_without_the_password(
    source: Source, said: str | None, options: dict[str, Any], words: str
) -> None:
    done = source.run(said=said, **options)
    assert done.returncode != 0
    assert words in " ".join(done.stderr.split())
    assert "not-the-Password1" not in done.stderr
    assert source.lab.password("exadmin") not in done.stderr


def test_the_name_of_the_file_tells_whose_it_is(source: Source) -> None:
    source.read()
    other = source.path.with_name("estate.yml")
    source.path.rename(other)
    source.path = other
    assert source.run().returncode != 0


def test_a_name_that_looks_like_a_template_stays_a_text(source: Source) -> None:
    entry = source.lab.world.directory_model.server("OLD")
    kept = entry["attributes"]["serialNumber"]
    entry["attributes"]["serialNumber"] = ["Version 6.0 {{ 1 + 1 }}"]
    try:
        done = source.run()
    finally:
        entry["attributes"]["serialNumber"] = kept
    assert done.returncode == 0, done.stderr
    listed = unwrapped(json.loads(done.stdout))
    assert listed["_meta"]["hostvars"]["old"]["exchange_serial_number"] == "Version 6.0 {{ 1 + 1 }}"
    assert "old" not in listed["exchange_2003_sp1"]["hosts"]
    assert "no group of a version" in " ".join(done.stderr.split())


@pytest.mark.parametrize(
    ("name", "address", "host", "words"),
    [
        ("{{ 6 * 7 }}", "", "", 'Left out: a server is called "(( 6 * 7 ))"'),
        ("{{ 6 * 7 }}", "old.contoso.example.", "old.contoso.example", 'is called "(( 6 * 7 ))" in Active Directory'),
        ("OLD", "{{ 6 * 7 }}", "old", 'has "(( 6 * 7 ))" as the address of old'),
        ("OLD", "", "old", ""),
    ],
)
def test_only_a_name_of_a_computer_is_that_of_a_host(
    source: Source, name: str, address: str, host: str, words: str
) -> None:
    attributes = source.lab.world.directory_model.server("OLD")["attributes"]
    kept = {key: attributes[key] for key in ("name", "networkAddress")}
    attributes |= {"name": [name], "networkAddress": [f"ncacn_ip_tcp:{address}"]}
    try:
        done = source.run(virtual_servers=["evs?"])
    finally:
        attributes |= kept
    assert done.returncode == 0, done.stderr
    assert words in " ".join(done.stderr.split())
    assert bool(words) is ("Active Directory" in done.stderr)
    variables = unwrapped(json.loads(done.stdout))["_meta"]["hostvars"]
    assert set(variables) == {"fe1", "mbx1", "older", *filter(None, [host])}
    assert "ansible_host" not in variables.get(host, {})


def test_the_manuals_file_works_in_awx_without_the_lines_that_the_credential_replaces(lab: Lab, tmp_path: Path) -> None:
    docs, file = Path(__file__).parents[3] / "docs", tmp_path / "estate.exchange_directory.yml"
    (example,) = re.findall(
        r"```yaml\n(# estate.*?)```", (docs / "inventory.md").read_text(encoding="utf-8"), re.DOTALL
    )
    assert "every line with `uri`, `user` or `password`" in (docs / "awx.md").read_text(encoding="utf-8")
    file.write_text(re.sub(r".*(uri|user|password).*\n", "", example), encoding="utf-8")
    credential = {
        "MAILOPS_EXCHANGE_DIRECTORY_URI": f"ldap://{lab.controller_address}:{lab.ldap_port}",
        "MAILOPS_EXCHANGE_DIRECTORY_USER": "exadmin@contoso.example",
        "MAILOPS_EXCHANGE_DIRECTORY_PASSWORD": lab.password("exadmin"),
    }
    listed = subprocess.check_output([TOOL, "-i", file, "--list"], env=os.environ | credential, text=True)
    assert json.loads(listed)["_meta"]["hostvars"]["mbx1"]["ansible_connection"] == "mailops.exchange.winrm"


def test_no_setting_of_the_manuals_file_counts_as_lost(lab: Lab, tmp_path: Path, monkeypatch: Any) -> None:
    page = (Path(__file__).parents[3] / "docs/inventory.md").read_text(encoding="utf-8")
    (example,) = re.findall(r"```yaml\n(# estate.*?)```", page, re.DOTALL)
    file = tmp_path / "estate.exchange_directory.yml"
    text = example.replace("ldap://dc1.contoso.example", f"ldap://{lab.controller_address}:{lab.ldap_port}")
    file.write_text(f"{text}compose:\n  mailops_exchange_load_balanced: exchange_product\n", encoding="utf-8")
    monkeypatch.setenv("EXADMIN_PASSWORD", lab.password("exadmin"))
    monkeypatch.chdir(tmp_path)
    loader = DataLoader()
    inventory = InventoryManager(loader, [str(file)])
    hostvars = HostVars(inventory, VariableManager(loader, inventory), loader)
    assert "mailops_exchange_directory" in hostvars.raw_get("mbx1")

    play = SimpleNamespace(get_path=lambda: "apply.yml:1", vars={})
    assert LossFinder(play, loader, hostvars, {"mbx1": []}).find().lines == []
