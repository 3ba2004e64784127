# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory files in the guide and in the examples: they are valid as they are written there."""

import re
import shutil
from hashlib import sha256
from pathlib import Path
from textwrap import indent

import pytest
import yaml

from ansible.inventory.manager import InventoryManager
from ansible.parsing.dataloader import DataLoader
from ansible.vars.manager import VariableManager
from ansible_collections.mailops.exchange.lab.cli import EXAMPLE
from ansible_collections.mailops.exchange.lab.estate.loader import load_estate
from ansible_collections.mailops.exchange.lab.protocols.weather import chosen
from ansible_collections.mailops.exchange.lab.rehearsal.inventory import catalogue
from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.tests.support.playbooks.guide_files import ROOT, files_of, missing_passages
from ansible_collections.mailops.exchange.tests.support.services.certificate_authority import Authority
from ansible_collections.mailops.exchange.tests.support.sessions.settings_runner import run


@pytest.fixture
def files() -> dict[str, str]:
    return files_of("docs/inventory.md")


@pytest.fixture
def folder(files: dict[str, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Return the folder of a reader who has followed the page up to the first command."""
    for name, text in files.items():
        path = tmp_path / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    for authority in re.findall(r"ca_file: (\S+)", files["inventory.yml"]):
        (tmp_path / authority).write_bytes(Authority().pem)
    (tmp_path / "packages").mkdir()
    monkeypatch.chdir(tmp_path)
    return tmp_path


def test_the_files_are_those_that_the_inventory_needs(files: dict[str, str]) -> None:
    named = re.findall(r"mailops_exchange_catalogue: \[(\S+)\]", files["inventory.yml"])
    catalogues = [name for name in named if name != "packages"]
    assert sorted(files) == ["group_vars/all/vault.yml", "inventory.yml", *catalogues]
    asked = set(re.findall(r"\{\{ (\w+) \}\}", files["inventory.yml"]))
    assert asked == set(re.findall(r"^(\w+):", files["group_vars/all/vault.yml"], re.MULTILINE))


def test_the_readme_inventory_is_valid_as_written(files: dict[str, str], folder: Path) -> None:
    result = run(folder, files["inventory.yml"])
    assert result["msg"] == "The settings are valid."


def test_without_the_vault_the_first_command_names_what_is_missing(files: dict[str, str], folder: Path) -> None:
    (folder / "group_vars/all/vault.yml").unlink()
    result = run(folder, files["inventory.yml"])
    assert "ansible_password names vault_exadmin_password, which is not defined" in result["msg"]


def first_block(page: str, language: str) -> str:
    return re.findall(rf"```{language}\n(.*?)```", (ROOT / page).read_text(encoding="utf-8"), re.DOTALL)[0]


def test_the_rehearsals_of_the_readme_have_no_random_weather() -> None:
    commands = first_block("README.md", "console")
    assert commands.partition("#")[0].strip() == "make rehearse"
    for estate in (EXAMPLE, *re.findall(r"ESTATE=(\S+)", (ROOT / "README.md").read_text(encoding="utf-8"))):
        assert chosen(load_estate(ROOT / estate)) is None


def test_the_default_rehearsal_gets_no_more_than_the_example_has() -> None:
    with Lab(load_estate(EXAMPLE)) as lab:
        entry = catalogue(lab)["exchange2003-sp2"]
        assert all("KB938397" in host.lacks for host in lab.world.hosts.values())
    assert {key: list(value) for key, value in entry.items()} == {"package": ["path", "sha256"]}


@pytest.mark.parametrize(
    "file", ["extensions/molecule/exchange2003_cluster/converge.yml", "examples/exchange2003-cluster/site.yml"]
)
def test_the_playbook_of_the_readme_is_the_one_that_tests_run(file: str) -> None:
    assert (ROOT / file).read_text(encoding="utf-8").endswith(first_block("README.md", "yaml"))


@pytest.mark.parametrize("example", ["exchange2003-cluster", "exchange2000-hotfix", "exchange55-service-pack"])
def test_the_inventory_of_an_example_is_valid(example: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    folder = shutil.copytree(ROOT / "examples" / example, tmp_path / example)
    catalogue = (folder / "site-updates.yml").read_text(encoding="utf-8")
    for package, hash_file in re.findall(r"path: (\S+), sha256: (\S+)}", catalogue):
        (folder / package).write_bytes(b"MZ")
        (folder / hash_file).write_text(f"{sha256(b'MZ').hexdigest()}  {package}\n", encoding="ascii")
    monkeypatch.chdir(folder)
    inventory = (folder / "inventory.yml").read_text(encoding="utf-8")
    assert run(folder, inventory, play={"ansible_password": "typed"})["msg"] == "The settings are valid."


@pytest.mark.parametrize("example", sorted(path.parent.name for path in ROOT.glob("examples/*/inventory.yml")))
def test_an_example_has_the_configuration_of_the_manual_and_no_setting_in_the_group_all(example: str) -> None:
    """AWX 24.6.1 keeps a variable of that group after it was removed from Git."""
    folder = ROOT / "examples" / example
    assert (folder / "ansible.cfg").read_text(encoding="utf-8") == first_block("docs/control-node.md", "ini")
    inventory = yaml.safe_load((folder / "inventory.yml").read_text(encoding="utf-8"))
    assert "mailops_" not in str(inventory.get("all"))
    assert "mailops_exchange_update" in inventory["exchange_servers"]["vars"]


@pytest.mark.parametrize("example", sorted(path.parent.name for path in ROOT.glob("examples/*/ansible.cfg")))
def test_an_example_asks_and_takes_the_window_at_its_end(example: str, tmp_path: Path) -> None:
    folder = shutil.copytree(ROOT / "examples" / example, tmp_path / example)
    (inventory,) = [*folder.glob("inventory.yml"), *folder.glob("inventories/*/hosts.yml")]
    text = inventory.read_text(encoding="utf-8")
    (margin,) = re.findall(r"^( *)mailops_exchange_ask:", text, re.MULTILINE)
    window = first_block("docs/maintenance-window.md", "yaml")
    inventory.write_text(text + indent(window, margin), encoding="utf-8")

    loader = DataLoader()
    hosts = InventoryManager(loader, [str(inventory)])
    expected = {"mailops_exchange_ask": "always", **yaml.safe_load(window)}
    assert hosts.get_hosts("exchange_servers")
    for host in hosts.get_hosts("exchange_servers"):
        variables = VariableManager(loader, hosts).get_vars(host=host)
        assert {name: variables.get(name) for name in expected} == expected


@pytest.mark.parametrize(
    ("excerpt", "missing"),
    [
        ("22:00 n2 5/28 Stop\n...\nCHANGE RECORD  SP2: done\n  offline 3 min 45 s", []),
        ("n2 6/28 Stop", ["n2 6/28 Stop"]),
        ("for 2 min", ["for 2 min"]),
        ("Install\n...\nStop", ["Stop"]),
        ("Stop\nCHANGE RECORD", ["Stop CHANGE RECORD"]),
    ],
    ids=["other times", "other step", "other estimate", "other order", "unmarked gap"],
)
def test_printed_output_may_differ_from_the_real_one_only_in_its_times(excerpt: str, missing: list[str]) -> None:
    output = "for 9 min\n09:15 n2  5/28 Stop\n09:16 n2  6/28 Install\n\nCHANGE RECORD  SP2: done\n  offline 4 min\n"
    assert missing_passages(excerpt, output) == missing
