# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The main job, as a user does it: begin, download an update that the collection does not know, apply, verify."""

import json
import os
import subprocess
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.tests.support.data.signed_packages import needs_osslsigncode
from ansible_collections.mailops.exchange.tests.support.estates.new_update import (
    COLLECTION,
    ESTATE,
    FILE,
    NEW,
    download,
    installed,
)
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, lead_to_lab, serving

__all__ = ["installed"]


@pytest.mark.ci
@needs_osslsigncode
def test_from_an_empty_folder_to_an_updated_dag(tmp_path: Path, installed: Path) -> None:
    folder = tmp_path / "exchange"
    folder.mkdir()
    # The ansible.cfg that `begin` writes has to be enough.
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MAILOPS_"))}
    environment |= {"ANSIBLE_COLLECTIONS_PATH": str(installed), "ANSIBLE_HOME": str(tmp_path / "home")}
    environment |= {"PWD": str(folder), "PYTHONPATH": f"{installed}:{os.environ['PYTHONPATH']}", "no_proxy": "*"}

    printed: dict[str, list[str]] = {}

    with serving(tmp_path, ESTATE) as lab:

        def play(playbook: str, *arguments: str) -> tuple[int, str]:
            typed = "--connection-password-file", str(lab.out / "connection-password")
            command = ["ansible-playbook", f"mailops.exchange.{playbook}", *typed, *arguments]
            done = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=LIMIT)
            printed[playbook] = (done.stderr + done.stdout).splitlines()
            return done.returncode, " ".join((done.stdout + done.stderr).split())

        theirs = yaml.safe_load(lab.inventory.read_text(encoding="utf-8"))["all"]["children"]["exchange_servers"]
        controller = f"controller={theirs['vars']['mailops_exchange_directory']['uri']}"
        status, said = play("begin", "-e", controller, "-u", "exsetup@contoso.example")
        assert status == 0, said
        lead_to_lab(folder, theirs)
        download(folder, installed / COLLECTION)

        status, said = play("verify")
        assert status == 2, said
        assert f"Its package is {folder / 'packages' / FILE}." in said, said
        assert "Download from Microsoft" not in said
        assert "mailops.exchange.apply" in printed["verify"][-1], said

        status, said = play("apply", "-e", "stated='A. Rossi: release_notes backup_system_state'")
        assert status == 0, said
        # Checks that passed are counted. test_first_update.py counts the lines of the whole guide.
        assert said.count("The preflight checks passed: ") == 1, said
        assert "disk_space" not in said, said
        assert len(printed["apply"]) <= 130, said
        assert "mailops.exchange.verify" in printed["apply"][-1], said

        status, said = play("verify")
        assert status == 0, said
        assert "All 2 servers have the specified updates" in said, said
        assert len(printed["verify"]) <= 20, said
        assert "mailops.exchange.ready" in printed["verify"][-1], said

    referee = json.loads((lab.out / "referee.json").read_text(encoding="utf-8"))
    assert referee["violations"] == []
    assert referee["installations"] == {"ex1": 1, "ex2": 1}
    assert [referee["final"][name]["build"] for name in ("ex1", "ex2")] == [NEW, NEW]
    assert referee["final"]["DAG1"]["databases"] == {"DB01": "ex1"}
