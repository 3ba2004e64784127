# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The user's answers to the playbook ``timer``, apart from the mail settings and the password."""

import json
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

from ..files import limits
from ..hosts.errors import Refused
from .generated_files import read_existing

ANSWERS_FILE = "timer/answers.json"


@dataclass(frozen=True)
class Answers:
    """The answers, which a rerun keeps. An empty text leaves that setting to the user's own files."""

    start: str = ""
    end: str = ""
    delay: bool = False
    """Whether each update is one week later."""
    updates: str = ""
    """With commas between them."""
    override_reason: str = ""
    """Why the update may start although nobody has confirmed a backup of the system state."""
    override_databases: bool = False
    """Whether that reason also overrides the check of the databases' backups."""
    catalogue: bool = False
    """Whether Microsoft's list of builds is read each month."""
    environment: dict[str, str] = field(default_factory=dict)
    """Variables of the user's shell that the service needs, too."""
    hidden: dict[str, list[Any]] = field(default_factory=dict)
    """Each of the timer's settings -> the user's own value at that time, over which it has priority."""


def answers_text(answers: Answers) -> str:
    """Return the content of ``ANSWERS_FILE``."""
    return json.dumps(asdict(answers), indent=2) + "\n"


def read_answers(folder: Path) -> Answers | None:
    """Return the answers of the last run, or None if this is the first. Raises Refused."""
    path = folder / ANSWERS_FILE
    text = read_existing(path)
    if text is None:
        return None
    try:
        content = limits.parse_json(text)
    except ValueError:
        content = None
    if isinstance(content, dict):
        # Release 1.4.0 has no delay. Up to 1.5.0, the override is only for the system state.
        content.setdefault("delay", False)
        content.setdefault("override_databases", False)
    types = {key: type(value) for key, value in asdict(Answers()).items()}
    if not isinstance(content, dict) or {key: type(value) for key, value in content.items()} != types:
        raise Refused(
            f"{path} is damaged, or another kind of file", remedy="Move it away, and answer the questions again."
        )
    return Answers(**content)
