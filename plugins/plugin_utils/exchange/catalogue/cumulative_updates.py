# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Cumulative updates of Exchange 2013 and later as entries of the catalogue (data/cumulative_setup.yml)."""

import re
from collections.abc import Iterable, Mapping
from functools import cache
from typing import Any

from ...updates.cumulative import CHOICES
from ...updates.kinds import has_four_part_build, kind_of
from ...updates.versions import build_numbers
from .builds import load_data
from .directory_levels import cumulative_update_key
from .merging import mapping_in, merge
from .modern_exchange import product_of

_SOURCE = "Microsoft's table of build numbers"


@cache
def builtin_entries() -> dict[str, dict[str, Any]]:
    """Return the specific fields of each entry by its key; ``with_defaults`` adds the common ones."""
    table = load_data("cumulative_updates.yml")
    entries = {}
    for number, setup in load_data("cumulative_setup.yml")["updates"].items():
        row = table[number]
        entries[cumulative_update_key(row)] = {
            "title": setup["title"],
            "kind": "cumulative_update",
            "product": row["product"],
            "kb": row["kb"],
            "from": [],
            "result": {"build": row["build"]},
            "upgrades": dict(setup["upgrades"]),
            "choices": dict.fromkeys(setup["asks"]),
            "directory": dict(row["directory"]) if "directory" in row else None,
            "notes": [{"about": f"released {row['date']}", "sureness": "V", "source": _SOURCE}],
        }
        if "fixes_until" in row:
            entries[cumulative_update_key(row)]["fixes_until"] = row["fixes_until"]
    return entries


def is_newer_than_table(build: str) -> bool:
    """Return whether a build is a cumulative update newer than the table, of a product that still gets some."""
    product = product_of(build)
    number = build_numbers(build)[2:3]
    last_known = max((key,) for key, row in load_data("cumulative_updates.yml").items() if row["product"] == product)
    return product in load_data("cumulative_setup.yml")["new"] and number > last_known


def new_entry(build: str, name: str | None = None) -> dict[str, Any]:
    """Return an entry for an update that is newer than the table, from its build. ``name``: short name, such as CU2.

    No file says what the update requires of Active Directory and Windows, so ``directory`` is missing, and a preflight
    check asks for it.
    """
    product = str(product_of(build))
    setup = load_data("cumulative_setup.yml")["new"][product]
    return {
        "title": f"{setup['title']} {name}" if name else f"{setup['title']}, build {build}",
        "kind": "cumulative_update",
        "product": product,
        "from": [],
        "result": {"build": build},
        "upgrades": dict(setup["upgrades"]),
        "choices": dict.fromkeys(setup["asks"]),
        "notes": [{"about": "product and build", "sureness": "V", "source": "ExSetup.exe of its medium"}],
    }


def complete_new_entry(key: str, entry: Mapping[str, Any]) -> Mapping[str, Any]:
    """Complete a custom entry that gives only build and medium of a new update. Return any other entry as it is."""
    path = str(mapping_in(entry, "package").get("path") or "")
    if (
        "kind" in entry
        or not has_four_part_build(entry)
        or not re.search(r"([\\/]setup\.exe|\.iso)$", path, re.IGNORECASE)
    ):
        return entry
    build = str(entry["result"]["build"])
    if not is_newer_than_table(build):
        return entry
    name = re.search(r"-(cu\d+)$", key, re.IGNORECASE)
    defaults = new_entry(build, name[1].upper() if name else None)
    if "choices" in entry:
        # The questions of a new Setup are only assumed, so the site's own list of them counts.
        del defaults["choices"]
    return dict(merge(defaults, entry))


def site_choices(files: Iterable[Mapping[str, Any]]) -> dict[str, Any]:
    """Return the ``choices`` that the custom files make for any cumulative update. The last file wins."""
    choices: dict[str, Any] = {}
    for entry in (entry for entries in files for entry in entries.values()):
        entry_choices = entry.get("choices") if isinstance(entry, Mapping) else None
        if isinstance(entry_choices, Mapping):
            choices |= {name: value for name, value in entry_choices.items() if value in CHOICES.get(name, ())}
    return choices


def apply_site_choices(entry: Mapping[str, Any], answers: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return an entry with its open ``choices`` answered as in the custom entry of another update.

    They concern the organisation and not one update, so they need not be repeated every half year.
    """
    choices = entry.get("choices")
    if not kind_of(entry).is_cumulative_update or not isinstance(choices, Mapping):
        return entry
    return {
        **entry,
        "choices": {name: answers.get(name) if value is None else value for name, value in choices.items()},
    }


def with_defaults(entry: Mapping[str, Any]) -> dict[str, Any]:
    """Return a cumulative update with the fields that all of them share, and any other entry as it is.

    The command line contains the operator's choices, but no switch for an open one.
    """
    if not kind_of(entry).is_cumulative_update:
        return dict(entry)
    data = load_data("cumulative_setup.yml")
    chosen = mapping_in(entry, "choices")
    switches = {name: data["choices"].get(name, {}).get(value, "") for name, value in chosen.items()}
    licence = switches.pop("diagnostic_data", data["licence"])
    command = " ".join(filter(None, [data["every"]["command"], licence, *switches.values()]))
    # If the directory is prepared before that choice is made, no diagnostic data is sent.
    licence = licence or data["choices"]["diagnostic_data"][False]
    # Microsoft publishes the hash of the whole medium, not of files in it, so the version has to prove them.
    package = {"verify": "size"}
    defaults = {**data["every"], "command": command, "licence": licence, "package": package}
    completed: dict[str, Any] = merge(defaults, entry)
    if completed["package"] is None:
        completed["package"] = package
    return completed
