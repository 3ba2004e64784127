# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The Jinja environment for the templates of record and plan."""

from pathlib import Path

from jinja2 import Environment, FileSystemLoader, StrictUndefined


def create_environment(*, autoescape: bool) -> Environment:
    """Return an environment for the templates next to this file. An undefined variable is an error."""
    return Environment(
        loader=FileSystemLoader(Path(__file__).parent / "templates"),
        autoescape=autoescape,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
    )
