# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ansible's own configuration. Its names are made at run time, so the type checker does not know them."""

from pathlib import Path
from typing import Any

from ansible import constants


def ansible_setting(name: str) -> Any:
    """Return a value by the name that ``ansible-config dump`` shows."""
    return vars(constants)[name]


def temporary_folder() -> Path:
    """Return the private folder that the workers of this command share, and that Ansible removes at its end."""
    return Path(ansible_setting("DEFAULT_LOCAL_TMP"))
