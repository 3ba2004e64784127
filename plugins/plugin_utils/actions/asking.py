# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tell an action whether its run has yet to ask a person at the terminal (``mailops_exchange_ask``)."""

from collections.abc import Mapping
from typing import Any

_QUESTION = "exchange_roll_question"
"""The last result of the module ``start_question``."""


def will_ask(variables: Mapping[str, Any]) -> bool:
    """Return whether the question of the run is still to come. ``variables``: those of a task."""
    return bool((variables.get(_QUESTION) or {}).get("asks"))
