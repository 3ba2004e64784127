# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Update the list of steps in docs/record.schema.json from steps.yml. ``make generate`` runs it."""

import re
from collections.abc import Iterable
from pathlib import Path

import yaml

ROOT = Path(__file__).resolve().parents[2]
STEPS = ROOT / "plugins/plugin_utils/rolling/data/steps.yml"
SCHEMA = ROOT / "docs/record.schema.json"
LIST = re.compile(r'(steps\.yml[^{}]*?"enum": \[\n)( +)[^\]]*"')
"""The list of the property whose description names steps.yml: the text before it, and its indentation."""


def renewed(schema: str, words: Iterable[str]) -> str:
    """Return the text of the schema with these steps. Its layout stays as it is."""
    return LIST.sub(lambda at: at[1] + ",\n".join(f'{at[2]}"{word}"' for word in words), schema)


if __name__ == "__main__":
    steps = yaml.safe_load(STEPS.read_text(encoding="utf-8"))
    SCHEMA.write_text(renewed(SCHEMA.read_text(encoding="utf-8"), steps), encoding="utf-8")
