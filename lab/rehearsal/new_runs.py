# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice a new run in a lab that only listens, so that the failures of the last run do not count against it.

A run locks its servers before it changes them, and the lock file has the run's name. That works with any inventory.
"""

import re
from typing import Any

from ..windows.host import Host
from ..windows.unprivileged_user import NAME
from ..world import World

_RUN_NAME = re.compile(rb'"run":\s*"([\w-]+)"')


def watch_new_runs(world: World) -> None:
    """Tell the referee when a server is locked by a run that was not seen before."""
    seen: set[bytes] = set()

    def observe(kind: str, facts: dict[str, Any]) -> None:
        if kind != "call" or facts["host"] not in world.hosts:
            return
        run = _locking_run(world.hosts[facts["host"]])
        if run and run not in seen:
            seen.add(run)
            world.referee.run_started()

    world.observers.append(observe)


def _locking_run(host: Host) -> bytes | None:
    lock = host.files.find(f"{host.system_root}\\{NAME}\\roll\\run.json")
    name = _RUN_NAME.search(lock.content) if lock and lock.content else None
    return name[1] if name else None
