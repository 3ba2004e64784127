# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice when the user has changed a setting that a value of the timer hides."""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from ...hosts.errors import Refused
from ...timer.answers import read_answers
from ...timer.site_variables import SETTINGS_FILE
from ..folders import folders
from ..settings.variable_sources import VariableSources


def hidden_change_notices(variables: Mapping[str, Any], loader: Any, templar: Any, group: str) -> list[str]:
    """Return a notice for each such setting. It stops no run, because a server may be waiting for its return."""
    try:
        answers = next(filter(None, (read_answers(Path(folder)) for folder in folders().working)), None)
        if not answers or not answers.hidden:
            return []
        sources = VariableSources(variables["hostvars"], loader, templar, group)
        # ``hidden`` has the user's own value of each setting from when the timer was set up.
        own_variables = {name: sources.read(name) for name in answers.hidden}
    except Refused as error:
        return [f"The timer's settings were not compared with your own: {error.message}."]
    if not (sources.folder / SETTINGS_FILE).exists():
        return []
    return [
        f"{name} in {variable.definitions[0].place} has changed, but does not count: "
        f"{sources.folder / SETTINGS_FILE} has priority. Run mailops.exchange.timer to take over the change."
        for name, variable in own_variables.items()
        if variable.definitions and variable.items != answers.hidden[name] and not variable.definitions[0].has_priority
    ]
