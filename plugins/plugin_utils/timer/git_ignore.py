# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the vault's password file out of Git."""

import os
import re
import subprocess
from pathlib import Path

GITIGNORE = ".gitignore"


def with_ignored(content: bytes, file: Path) -> bytes:
    """Return a .gitignore that names a file below its folder, and keeps all its own lines."""
    pattern = re.sub(rb"([\\*?\[ ])", rb"\\\1", os.fsencode(file))
    lines = [line.rstrip(b"\r") for line in content.split(b"\n")]
    if b"/" + pattern in lines or (pattern in lines and not pattern.startswith((b"#", b"!"))):
        return content
    newline = b"\r\n" if b"\r\n" in content else b"\n"
    if content and not content.endswith(b"\n"):
        content += newline
    return content + b"/" + pattern + newline


def is_tracked(file: Path) -> bool:
    """Return whether Git already has a file, on which .gitignore then has no effect."""
    command = ["git", "--literal-pathspecs", "ls-files", "--error-unmatch", "--", file.name]
    try:
        return subprocess.run(command, cwd=file.parent, capture_output=True, timeout=30, check=False).returncode == 0
    except OSError, subprocess.TimeoutExpired:
        return False
