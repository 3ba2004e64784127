# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Results of preflight checks, as a plan stores them."""

from typing import Any


def gate(host: str, result: str = "passed", **more: Any) -> dict[str, Any]:
    return {"id": "channel", "title": "Reached", "host": host, "result": result, "overridden": None, **more}
