# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read which files a run has left on a server."""

from __future__ import annotations

import re
from fnmatch import fnmatch

from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT

PLACE = r"C:\Windows\mailops"
PAGE = (ROOT / "docs/security.md").read_text(encoding="utf-8")
STATE_FILES = (ROOT / "plugins/plugin_utils/exchange/state_files/__init__.py").read_text(encoding="utf-8")
"""The list to which the table refers for the state files."""


def kept(lab: Bench) -> set[str]:
    """Return the state files and the other folders on the server, which the table has to list."""
    files, roll = lab.world.hosts["ex1"].files, rf"{PLACE}\roll"
    names = set(files.listdir(PLACE)) - {"roll"} if files.exists(PLACE) else set()
    paths = {f"{name}\\" for name in names if files.listdir(rf"{PLACE}\{name}")}
    paths |= {rf"roll\{name}" for name in files.listdir(roll)} if files.exists(roll) else set()
    cells = " ".join(re.findall(r"^\| (`.*?) \|", PAGE.partition("| Kept until |")[2], re.MULTILINE))
    listed = [re.sub(r"(?<=\\)<\w+>\\", "", each) for each in re.findall(r"`(.*?)`", cells)]
    listed.remove(r"roll\*.json")
    listed += [rf"roll\{name}" for name in re.findall(r"^\* ``(.*?)``", STATE_FILES, re.MULTILINE)]
    patterns = [each.replace("<update>", "exchange*") for each in listed]
    assert [path for path in paths if not any(fnmatch(path, pattern) for pattern in patterns)] == []
    return paths
