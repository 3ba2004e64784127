# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main jobs as a user starts them: from `make install` and a copy of an example, up to `verify`.

It downloads, so only the release check runs it. Each test leaves what the user has seen in ``terminal.txt``.
"""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.lab import new_update
from ansible_collections.mailops.exchange.tests.lab.guides.example_site import (
    CLUSTER_EXAMPLE,
    ExampleSite,
    printed_commands,
)
from ansible_collections.mailops.exchange.tests.lab.support import LIMIT, ROOT, Serving, serving, two_nodes
from ansible_collections.mailops.exchange.tests.lab.unaided import unaided
from ansible_collections.mailops.exchange.tests.unit.files.programs import needs_osslsigncode

COLLECTION = f".ansible/collections/{new_update.COLLECTION}"
HASH, CONFIRM = printed_commands(CLUSTER_EXAMPLE)[:2]
READY, APPLY, VERIFY = (f"ansible-playbook -k mailops.exchange.{name}" for name in ("ready", "apply", "verify"))
SITE = "ansible-playbook -k site.yml"
SP2 = "exchange2003-sp2"
NODES = "n1: {ansible_host: n1.contoso.example}\n    n2: {ansible_host: n2.contoso.example}"
OVER_RPC = {"mailops.exchange.winrm": "mailops.exchange.rpc"}
HOUR = 3600


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the home directory of a user who has installed the collection."""
    folder = tmp_path_factory.mktemp("home")
    environment = {
        name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MAKE", "XDG_"))
    }
    environment |= {"HOME": str(folder), "PYTHON": sys.executable}
    command = ["make", "install", "LEGACY=1", "KERBEROS=no", f"FOLDER={folder}/exchange"]
    subprocess.run(command, cwd=ROOT, env=environment, timeout=LIMIT, check=True)
    return folder


def copy_example(home: Path, tmp_path: Path, lab: Serving, name: str = CLUSTER_EXAMPLE) -> ExampleSite:
    """Return a copy of an installed example, whose commands use nothing of the clone."""
    environment = {"HOME": str(home), "PATH": f"{home}/exchange/venv/bin:{os.defpath}"}
    environment |= {"PYTHONPATH": "", "PYTHONPYCACHEPREFIX": "", "ANSIBLE_HOME": str(home / ".ansible")}
    return ExampleSite(home / COLLECTION / "examples" / name, tmp_path / "site", lab, environment)


def test_service_pack_2_on_the_cluster_of_the_article(home: Path, tmp_path: Path) -> None:
    with serving(tmp_path, unaided(two_nodes(logon="typed", content_filter=False))) as lab:
        site = copy_example(home, tmp_path, lab)
        for command in printed_commands(CLUSTER_EXAMPLE):
            site.run(command)
    referee = site.assert_updated("n1", "n2")
    assert [referee["final"][name]["service_pack"] for name in ("n1", "n2")] == [2, 2]
    assert referee["availability"]["mail/EVS1"]["before_failover_test"]["times"] == 1


def test_service_pack_2_on_front_ends_and_a_back_end_with_nobody_present(home: Path, tmp_path: Path) -> None:
    hosts = {name: {"role": "front_end", "load_balanced": "web"} for name in ("fe1", "fe2")} | {"mbx1": {}}
    estate = {"speed": 0, "logon": "typed", "update": SP2, "hosts": hosts, "operator": None, "content_filter": False}
    with serving(tmp_path, unaided(estate)) as lab:
        site = copy_example(home, tmp_path, lab)
        pool = "{mailops_exchange_load_balanced: web}"
        site.edit("inventory.yml", {NODES: f"mbx1:\n    fe1: {pool}\n    fe2: {pool}"})
        site.edit("site-updates.yml", {"  package:": "  answer_file: sp2.ini\n  package:"})
        (site.folder / "sp2.ini").write_text("[Version]\r\n[InstallOrder]\r\n", encoding="utf-16")
        for command in (HASH, CONFIRM, READY, APPLY, VERIFY):
            site.run(command)
    referee = site.assert_updated(*hosts)
    assert [referee["final"][name]["service_pack"] for name in hosts] == [2, 2, 2]


def test_an_unknown_hotfix_on_an_active_active_cluster_of_exchange_2000(home: Path, tmp_path: Path) -> None:
    key = "exchange2000-kb123456"
    file = "Exchange2000-KB123456-x86-ENU.exe"
    estate = two_nodes(
        logon="typed",
        update=key,
        operator=None,
        packages={
            key: {"product": "2000", "from": [3], "hotfix": "KB123456", "file": file, "store_version": "6.0.6620.1"}
        },
        controllers={"dc1": {"os": "2000"}},
        hosts={name: {"os": "2000", "service_pack": 3} for name in ("n1", "n2")},
        clusters={"mail": {"virtual_servers": {"EVS2": {"owner": "n2", "preferred_owners": ["n2"]}}}},
    )
    with serving(tmp_path, unaided(estate)) as lab:
        site = copy_example(home, tmp_path, lab)
        site.edit("inventory.yml", {SP2: key, **OVER_RPC})
        digest = site.run(f"sha256sum {file}").split()[0]
        site.run(f"echo '{key}: {{package: {{path: {file}, sha256: {digest}}}}}' >site-updates.yml")
        for command in (CONFIRM.replace(SP2, key), READY, SITE, VERIFY):
            site.run(command)
    referee = site.assert_updated("n1", "n2")
    assert all("KB123456" in referee["final"][name]["hotfixes"] for name in ("n1", "n2"))
    assert [referee["final"]["mail"][name]["owner"] for name in ("EVS1", "EVS2")] == ["n1", "n2"]


def test_service_pack_4_on_exchange_5_5_whose_operator_is_an_hour_late(home: Path, tmp_path: Path) -> None:
    key = "exchange55-sp4"
    estate = {
        "speed": 0,
        "logon": "typed",
        "update": key,
        "operator": {"reacts_after": HOUR},
        "controllers": {"dc1": {"os": "nt4"}},
        "hosts": {"mbx1": {"os": "nt4", "service_pack": 3}},
    }
    with serving(tmp_path, unaided(estate)) as lab:
        site = copy_example(home, tmp_path, lab)
        server = "mbx1: {mailops_exchange_optimizer: {users: 1, server_type: [public, private, connectors]}}"
        directory = "mailops_exchange_directory"
        site.edit("inventory.yml", {SP2: key, NODES: server, directory: f"# {directory}", **OVER_RPC})
        site.edit("site-updates.yml", {SP2: key, "E3SP2ENG": "SP4_550I"})
        site.run(HASH.replace("E3SP2ENG", "SP4_550I"))
        advised = site.run(READY, status=2).strip().splitlines()[-1]
        for command in (advised, READY, APPLY, VERIFY):
            site.run(command)
    referee = site.assert_updated("mbx1")
    assert referee["final"]["mbx1"]["service_pack"] == 4
    # Mail runs until the operator is there.
    assert 0 < site.read_record()["closing"]["servers"]["mbx1"]["away"] < HOUR


@needs_osslsigncode
def test_a_security_update_on_a_dag(home: Path, tmp_path: Path) -> None:
    with serving(tmp_path, new_update.ESTATE) as lab:
        site = copy_example(home, tmp_path, lab, "dag")
        site.run("mkdir packages")
        new_update.download(site.folder, home / COLLECTION)
        for command in printed_commands("dag"):
            site.run(command)
    referee = site.assert_updated("ex1", "ex2")
    assert {referee["final"][name]["build"] for name in ("ex1", "ex2")} == {new_update.NEW}
