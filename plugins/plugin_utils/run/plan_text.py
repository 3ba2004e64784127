# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packs a plan into one text for the next jobs of a workflow, because jobs of AWX do not share files.

The text is encoded, because AWX has Ansible evaluate texts again. That would turn a hotfix or a build into a number.
``reports/plan/saved_plans.py`` reads it.
"""

import json
import zlib
from base64 import b64encode
from collections.abc import Mapping
from typing import Any

from ..rolling.data_format import Plan


def pack(plan: Plan) -> str:
    """Return a plan as a text."""
    as_json = json.dumps(_native(plan)).encode("ascii")
    return b64encode(zlib.compress(as_json, level=9)).decode("ascii")


def _native(value: Any) -> Any:
    """Return a value with Python's own dicts and lists. Those of Ansible evaluate their content only on access."""
    if isinstance(value, Mapping):
        return {key: _native(item) for key, item in value.items()}
    if isinstance(value, list | tuple):
        return [_native(item) for item in value]
    return value
