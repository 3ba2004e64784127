# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The catalogue as the plan of a run has read it. The tasks after the plan use this copy.

So it does not matter what arrives in a package folder, or changes in a catalogue file, while servers are out of
service. The copy is stored in Ansible's temporary folder of the run, which only its user can open.
"""

import json
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from ...exchange.catalogue import load
from ...files import atomic_files
from ...formats.update import Update
from ...rolling.digest import sha256
from ...run.run_state import RunState
from ...updates.harmful import Harm
from ..ansible_config import temporary_folder


@dataclass(frozen=True)
class Catalogue:
    """The built-in catalogue with a site's files and package folders."""

    updates: dict[str, Update]
    harms: dict[str, Harm]


def save(run: RunState, setting: Sequence[str], catalogue: Catalogue) -> None:
    """Save what the plan has read from the files and folders of a ``setting``. Raises OSError."""
    built_in = load.load()
    custom_updates = {key: update for key, update in catalogue.updates.items() if update != built_in.get(key)}
    content = json.dumps({"updates": custom_updates, "harms": catalogue.harms}, default=str)
    atomic_files.write(_path(run, setting), content, private=True)


def read(run: RunState, setting: Sequence[str]) -> Catalogue | None:
    """Return what ``save`` has saved, or None if the plan has not read this setting."""
    try:
        content = json.loads(_path(run, setting).read_bytes())
    except OSError:
        return None
    for update in content["updates"].values():
        update["exit_codes"] = {int(code): meaning for code, meaning in update["exit_codes"].items()}
    return Catalogue(load.load() | content["updates"], content["harms"])


def _path(run: RunState, setting: Sequence[str]) -> Path:
    """Return the file. One command can have several runs."""
    return temporary_folder() / f"catalogue-{sha256([run.began, *setting])}.json"
