# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make rehearse`: the variables of its command line, and its exit status."""

import os
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """Return a checkout with the real Makefile, and a lab that only exits with the status in LAB_STATUS."""
    folder = tmp_path / "a clone (1)"
    for name in ("Makefile", "requirements", "scripts"):
        source, target = ROOT / name, folder / name
        target.parent.mkdir(parents=True, exist_ok=True)
        if source.is_dir():
            shutil.copytree(source, target)
        else:
            shutil.copy(source, target)
    (folder / "lab").mkdir()
    (folder / "lab/__main__.py").write_text(
        "import os, sys\nprint(sys.argv[1:])\nsys.exit(int(os.environ['LAB_STATUS']))\n"
    )
    # The environment of this test replaces the one that make would create.
    (folder / ".venv/bin").mkdir(parents=True)
    (folder / ".venv/bin/python").symlink_to(sys.executable)
    (folder / ".venv/made-for").write_text(f"{folder}\npython\n")
    for name in ("run", "legacy"):
        (folder / f".venv/{name}.ready").touch()
    return folder


def rehearse(checkout: Path, status: int, *arguments: str) -> subprocess.CompletedProcess[str]:
    # Variables that an outer `make test` exports would affect this make.
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "MFLAGS"))}
    for name in ("PYTHON", "ESTATE", "FAULTS", "OUT", "ARGS", "CHECK", "PLAYBOOK"):
        inherited.pop(name, None)
    return subprocess.run(
        ["make", "-C", str(checkout), *arguments, "rehearse"],
        env={**inherited, "LAB_STATUS": str(status)},
        capture_output=True,
        text=True,
        check=False,
        timeout=60,
    )


@pytest.mark.parametrize(("status", "ended"), [(0, 0), (2, 2), (3, 2)])
def test_make_fails_where_the_rehearsal_does(checkout: Path, status: int, ended: int) -> None:
    assert rehearse(checkout, status).returncode == ended


def test_the_variables_of_the_command_line_reach_the_rehearsal(checkout: Path) -> None:
    done = rehearse(
        checkout, 0, "-s", "ESTATE=my estate.yml", "CHECK=1", "FAULTS=f;x.yml", "OUT=x dir", "ARGS=--limit n1 -v"
    )
    expected = [
        "rehearse",
        "--check",
        "--faults",
        "f;x.yml",
        "--out",
        "x dir",
        "my estate.yml",
        "--",
        "--limit",
        "n1",
        "-v",
    ]
    assert str(expected) in done.stdout, done.stderr


def test_a_playbook_of_the_user_reaches_the_rehearsal(checkout: Path) -> None:
    assert str(["rehearse", "--playbook", "my site.yml"]) in rehearse(checkout, 0, "PLAYBOOK=my site.yml").stdout
