# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of the files on a server also has the state files that only a rare run writes."""

import re
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.playbooks.server_files import listed_files, unlisted

SOURCES = Path(__file__).resolve().parents[3] / "plugins/plugin_utils"


def test_each_state_file_in_the_code_has_a_row() -> None:
    code = "\n".join(path.read_text(encoding="utf-8") for path in SOURCES.glob("**/exchange/**/*.py"))
    in_code = set(re.findall(r'"([\w-]+\.(?:json|txt))"', code))
    in_table = {listed.rpartition("\\")[2] for listed in listed_files()}

    assert in_code - in_table == set()
    assert {name for name in in_table if name.endswith(".json")} - in_code == set()


def test_no_placeholder_hides_a_new_file() -> None:
    new_files = {r"roll\new.json", r"roll\exit.txt", r"exchange2003-sp2\new.txt", "new.txt"}

    assert unlisted(new_files) == new_files
