# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The page of a public module begins with what the module does. Special cases belong to its options and notes."""

from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions.base.specification import read_documentation

PUBLIC = sorted(path.stem for path in (Path(__file__).parents[3] / "plugins/modules").glob("*.py"))
MAX_WORDS = 60


def test_a_description_is_short() -> None:
    words = {name: len(" ".join(read_documentation(name)["description"]).split()) for name in PUBLIC}
    assert "update_install" in words
    assert {name: count for name, count in words.items() if count > MAX_WORDS} == {}
