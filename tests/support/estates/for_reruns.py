# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Standalone servers and a later maintenance window, for the tests of what a killed run leaves behind."""

import time
from contextlib import AbstractContextManager
from pathlib import Path
from typing import Any

from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, calm_bench

SE = {"product": "se"}
UPDATED = "15.2.2562.56"
SITES = {name: {**SE, "site": name.title()} for name in ("bergen", "oslo")}


def security_update_bench(
    folder: Path, faults: list[dict[str, Any]] | None = None, **estate: Any
) -> AbstractContextManager[Bench]:
    return calm_bench(folder, {"update": "exchange-2026-10-su", "hosts": {"post": SE}, **estate}, *(faults or ()))


def in_three_hours() -> dict[str, str]:
    return {"mailops_exchange_start_after": time.strftime("%Y-%m-%d %H:%M", time.localtime(time.time() + 3 * 3600))}
