# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The task of the playbook packages tells what a run would make of each file."""

import os
import subprocess
from hashlib import sha256
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.plugins.action import package_report
from ansible_collections.mailops.exchange.plugins.plugin_utils.files import signatures

from ...support.data.signed_packages import medium, program
from ...support.data.update_guide import run_on_control_node

NAME = "ExchangeSubscriptionEdition-KB5128895-x64-en.exe"
TITLE = "Security Update for Exchange Server Subscription Edition RTM (KB5128895)"


def report(*sources):
    return run_on_control_node(package_report.ActionModule, {"sources": [str(source) for source in sources]})


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "packages").mkdir()
    return tmp_path / "packages"


@pytest.fixture
def signed(monkeypatch):
    """Stand in for Microsoft's signature."""
    monkeypatch.setattr(signatures, "signature_problem", lambda path: "")


def test_each_file_is_listed(folder, signed, capsys):
    (folder / NAME).write_bytes(program({"FileDescription": TITLE}))
    medium((15, 2, 1748, 10), folder / "download.iso")
    (folder / "notes\x1b[2J.txt").touch()
    result = report(folder)
    output = " ".join(capsys.readouterr().out.split())
    assert result.get("failed", False) is False
    assert result["changed"] is False
    assert f"recognized: {NAME} Security update of October 2026 for Exchange SE RTM" in output
    assert "(exchangese-rtm-kb5128895, KB5128895, build 15.2.2562.56)" in output
    assert "recognized: download.iso" in output
    assert "exchange2019-cu15" in output
    assert "not used: notes [2J.txt" in output


def test_a_package_without_a_signature_fails(folder, capsys):
    (folder / NAME).write_bytes(program({"FileDescription": TITLE}))
    result = report(folder)
    assert result["failed"]
    assert f"{NAME} is not signed" in result["msg"]
    assert NAME not in capsys.readouterr().out


def test_a_package_that_only_its_name_identifies_needs_its_hash(folder, signed):
    content = program({"FileDescription": "Setup"})
    (folder / NAME).write_bytes(content)
    result = report(folder)
    assert result["failed"]
    assert sha256(content).hexdigest() in result["remedy"]
    catalogue = Path(folder.parent, "site.yml")
    catalogue.write_text("\n".join(result["remedy"].splitlines()[1:3]))
    assert not report(folder, catalogue).get("failed")


@pytest.mark.parametrize(
    ("name", "words"), [("notes.txt", "there is no package"), ("exchange2019-kb5128896.cab", "is a cabinet file")]
)
def test_a_folder_without_a_package_fails(folder, name, words):
    (folder / name).write_bytes(b"MSCF")
    result = report(folder)
    assert result["failed"]
    assert words in result["msg"].lower()


def test_a_missing_folder_is_named(folder):
    result = report(folder / "missing")
    assert result["failed"]
    assert "package_sources" in result["msg"]


@pytest.mark.ci
def test_the_playbook_needs_no_inventory_and_writes_no_record(folder):
    (folder / NAME).write_bytes(program({"FileDescription": TITLE}))
    (folder / "notes.txt").touch()
    environment = {**os.environ, "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record"}
    command = ["ansible-playbook", "mailops.exchange.packages"]
    done = subprocess.run(command, cwd=folder.parent, env=environment, capture_output=True, text=True, input="")
    assert done.returncode == 2
    assert f"{NAME} is not signed" in done.stdout
    assert "not used: notes.txt" in done.stdout
    assert not Path(os.environ["MAILOPS_EXCHANGE_RECORD_DIR"]).exists()
