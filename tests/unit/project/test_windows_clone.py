# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A clone with the defaults of Git for Windows: CRLF, and text files in place of symbolic links."""

import os
import shutil
import subprocess
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange import plugins

ROOT = Path(__file__).resolve().parents[3]
FILES = (
    ".gitattributes",
    "Makefile",
    "scripts/install.sh",
    "scripts/environment.mk",
    "scripts/checks.mk",
    "plugins/filter/filters.py",
)
ENVIRONMENT = {"PATH": os.environ["PATH"], "GIT_CONFIG_GLOBAL": os.devnull, "LC_ALL": "C"}


def run(folder: Path, *command: str) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=folder, env=ENVIRONMENT, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def clone(tmp_path_factory: pytest.TempPathFactory) -> Path:
    origin = tmp_path_factory.mktemp("origin")
    for name in FILES:
        (origin / name).parent.mkdir(parents=True, exist_ok=True)
        shutil.copy(ROOT / name, origin / name, follow_symlinks=False)
    for command in (
        "init --quiet",
        "add --all",
        "-c user.name=test -c user.email=test@contoso.example commit --quiet --message files",
        "clone --quiet -c core.symlinks=false -c core.autocrlf=true . clone",
    ):
        run(origin, "git", *command.split()).check_returncode()
    return origin / "clone"


def test_the_scripts_start(clone: Path) -> None:
    done = run(clone, "make", "help")
    assert done.returncode == 0
    assert done.stderr == ""
    assert done.stdout.startswith("First steps\n  rehearse ")


@pytest.mark.parametrize("target", ["rehearse", "test", "install"])
def test_make_names_the_lost_links_in_one_message(clone: Path, target: str) -> None:
    done = run(clone, "make", "--dry-run", target)
    (message,) = done.stderr.splitlines()
    assert done.returncode == 2
    assert done.stdout == ""
    assert "symbolic links" in message
    assert "git clone . " in message


def test_the_plugins_name_the_lost_links(clone: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    plugins.end_if_unusable()
    monkeypatch.setattr(plugins, "__file__", str(clone / "plugins/__init__.py"))
    with pytest.raises(SystemExit, match=r"symbolic links .* Git for Windows"):
        plugins.end_if_unusable()
