# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of all actions, and the argument specification of each."""

import importlib
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[3]
PLUGINS = "ansible_collections.mailops.exchange.plugins"
NAMES = sorted(path.stem for path in (ROOT / "plugins/action").glob("[!_]*.py"))


def specification(name: str) -> dict[str, Any]:
    spec = importlib.import_module(f"{PLUGINS}.action.{name}").ActionModule.spec
    assert isinstance(spec, dict)
    return spec
