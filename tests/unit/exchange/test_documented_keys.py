# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each example in the manual's table of catalogue keys can be typed as it stands."""

import re
from pathlib import Path

import pytest
import yaml

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.catalogue.load import load

PAGE = (Path(__file__).parents[3] / "docs/reference/packages.md").read_text(encoding="utf-8")
ROWS = PAGE.partition("| Key | Meaning | Example |\n|---|---|---|\n")[2].partition("\n\n")[0].split("\n")
HOTFIX = "exchange2003-kb123456"
OTHER_UPDATES = {
    "answer_file": "exchange2003-sp2",
    **dict.fromkeys(("applies", "tasks", "client"), "windows-updates"),
    **dict.fromkeys(("choices", "tenant_configuration", "directory", "licence", "upgrades"), "exchange2019-cu15"),
}
"""Key that a hotfix does not take -> an update that takes it."""


@pytest.mark.parametrize("row", ROWS, ids=lambda row: row.split("`")[1])
def test_a_catalogue_file_takes_the_example(row: str, tmp_path: Path) -> None:
    key, *_, example = re.findall(r"`([^`]+)`", row)
    name = OTHER_UPDATES.get(key, HOTFIX)
    entry = {"package": {"path": r"\\files\updates\fix.exe", "sha256": "a" * 64}} if name == HOTFIX else {}
    section, _, field = key.rpartition(".")
    mapping = entry.setdefault(section, {}) if section else entry
    mapping.update(yaml.safe_load(f"{field}: {example}"))
    if example.endswith((".sha256", ".ini", ".yml")):
        (tmp_path / example).write_text("a" * 64, encoding="utf-8")
    catalogue = tmp_path / "site-updates.yml"
    catalogue.write_text(yaml.safe_dump({name: entry}), encoding="utf-8")

    update = load([str(catalogue)])[name]

    assert (update[section] if section else update)[field] is not None
