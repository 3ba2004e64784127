# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make build` and `make install` take the project's own files, and none of a user."""

import json
import runpy
import subprocess
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[3]
SCRIPT = runpy.run_path(str(ROOT / "scripts/own_files.py"))
OWN = ["README.md", "examples/dag/ansible.cfg", "examples/dag/inventory.yml", "playbooks/apply.yml"]
BESIDE = [".vault-password", "inventory.yml", "group_vars/all/vault.yml", "venv/pyvenv.cfg", "lab/__pycache__/a.pyc"]
AMONG = ["examples/dag/.vault-password", "examples/dag/secrets.yml", "playbooks/group_vars/all.yml", "roles/key"]


def create(root, names):
    for name in names:
        (root / name).parent.mkdir(parents=True, exist_ok=True)
        (root / name).touch()


@pytest.mark.parametrize("origin", ["archive", "clone", "tarball"])
def test_the_files_of_a_user_stay_behind(tmp_path, origin):
    root, copy = tmp_path / "root", tmp_path / "copy"
    create(root, OWN)
    if origin == "clone":
        subprocess.run(["sh", "-ec", "git init --quiet; git add --all --force"], cwd=root, check=True)
    if origin == "tarball":
        (root / "FILES.json").write_text(json.dumps({"files": [{"name": name} for name in OWN]}))
    strays = AMONG if origin == "archive" else [*AMONG, "playbooks/mine.yml"]
    create(root, [*BESIDE, *strays])
    assert set(map(str, SCRIPT["copy_collection"](root, copy))) == set(strays)
    assert {str(file.relative_to(copy)) for file in copy.rglob("*") if file.is_file()} - {"FILES.json"} == set(OWN)


def test_an_archive_loses_no_file_of_the_project():
    tracked = SCRIPT["read_list"](ROOT)
    if tracked is None:
        pytest.skip("only a clone has a list to compare with")
    ignored = yaml.safe_load((ROOT / "galaxy.yml").read_text(encoding="utf-8"))["build_ignore"]
    wanted = {file for file in tracked if file.name not in ("", ".gitkeep") and file.parts[0] not in ignored}
    taken = filter(SCRIPT["has_own_name"], SCRIPT["files_in_folders"](ROOT))
    assert wanted - {*taken, *map(Path, SCRIPT["TOP_FILES"])} == set()
