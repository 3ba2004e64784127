# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make install` writes where docs/security.md says. It downloads from PyPI, so this is a nightly test."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from ansible_collections.mailops.exchange.tests.lab.support import LIMIT, ROOT

FLAGGED = ("secretsdump.py", "psexec.py", "ntlmrelayx*")
"""Some of impacket's programs. A part of each is in its package ``examples``."""


def install(home: Path, temporary: Path, *options: str) -> None:
    own = ("ANSIBLE_", "XDG_", "MAKE", "UV_CACHE_DIR", "PIP_CACHE_DIR", "FOLDER")
    environment = {name: value for name, value in os.environ.items() if not name.startswith(own)}
    # pip asks rustc for its version, and rustup then creates its folder.
    environment |= {"HOME": str(home), "TMPDIR": str(temporary), "RUSTUP_HOME": str(home.with_name("rustup"))}
    # Kerberos would take minutes to compile, into the same environment.
    command = ["make", "install", f"PYTHON={sys.executable}", "KERBEROS=no", *options]
    done = subprocess.run(
        command, cwd=ROOT, env=environment, capture_output=True, text=True, timeout=LIMIT, check=False
    )
    assert done.returncode == 0, done.stdout + done.stderr


def test_it_writes_into_two_folders_and_brings_impacket_only_on_request_and_without_programs(tmp_path: Path) -> None:
    home, temporary = tmp_path / "home", tmp_path / "tmp"
    home.mkdir()
    temporary.mkdir()
    before = set(ROOT.iterdir())
    install(home, temporary)
    assert list(tmp_path.rglob("impacket*")) == []
    install(home, temporary, "LEGACY=1")
    assert {each.name for each in home.iterdir()} - {".cache"} == {"exchange", ".ansible"}
    assert {each.name for each in home.glob(".cache/*")} <= {"uv", "pip"}
    assert [each for each in temporary.rglob("*") if each.suffix != ".lock"] == []
    assert set(ROOT.iterdir()) - before <= {ROOT / ".cache"}
    assert (home / ".ansible/collections/ansible_collections/mailops/exchange/MANIFEST.json").exists()
    subprocess.run([home / "exchange/venv/bin/python", "-c", "import impacket.smbconnection"], check=True)
    assert [path for name in (*FLAGGED, "impacket/examples") for path in tmp_path.rglob(name)] == []
