# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the collection's own YAML files."""

from functools import cache
from pathlib import Path
from typing import Any

import yaml


@cache
def read_table(file: Path) -> Any:
    """Return the content of a file. It is read only once, so callers must not change it."""
    with file.open(encoding="utf-8") as stream:
        return yaml.load(stream, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
