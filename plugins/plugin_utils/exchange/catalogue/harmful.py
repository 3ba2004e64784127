# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Updates that harm Exchange: the built-in list (data/harmful_updates.yml), extended by custom catalogue files."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from ...updates.harmful import Harm, HarmfulUpdate, comparable_build_numbers
from .builds import load_data
from .catalogue_file import CatalogueFile, read

PART = "harmful"
"""Key of these updates in a catalogue file."""
_EXPECTED_FORM = "harm (a string) and updates (article: {until: the first build without that problem}) are expected"


def harmful(paths: Sequence[str] = ()) -> dict[str, Harm]:
    """Return all harmful updates. Custom entries replace built-in ones. Raises CatalogueError for incomplete ones."""
    harms = dict(load_data("harmful_updates.yml"))
    for path in paths:
        if not Path(path).is_dir():
            file = read(path)
            harms |= {name: _parse_entry(file, f"{PART}.{name}", entry) for name, entry in file.harmful.items()}
    return harms


def _parse_entry(file: CatalogueFile, key_path: str, entry: Any) -> Harm:
    updates = entry.get("updates") if isinstance(entry, Mapping) else None
    if not isinstance(updates, Mapping) or not updates or not isinstance(entry.get("harm"), str):
        raise file.mistake(key_path, _EXPECTED_FORM)
    meanwhile = entry.get("meanwhile") or {}
    if isinstance(meanwhile, str):
        meanwhile = {"do": meanwhile}
    rows = {str(name): _parse_update(file, f"{key_path}.updates.{name}", row) for name, row in updates.items()}
    return {"harm": entry["harm"], "updates": rows, "meanwhile": {"do": str(meanwhile.get("do") or "")}}


def _parse_update(file: CatalogueFile, key_path: str, row: Any) -> HarmfulUpdate:
    if not isinstance(row, Mapping):
        raise file.mistake(key_path, _EXPECTED_FORM)
    # The original text, because YAML reads 20348.5870 as a number and drops the last 0.
    builds = {name: file.text(f"{key_path}.{name}", row.get(name)) for name in ("from", "until")}
    for name, build in builds.items():
        if (build or name == "until") and not comparable_build_numbers(build):
            raise file.mistake(
                f"{key_path}.{name}", "a build is expected, such as 20348.5870 for Windows or 15.2.2562.56"
            )
    repaired = row.get("repaired_by")
    return {"from": builds["from"], "until": builds["until"], "repaired_by": str(repaired) if repaired else None}
