# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notice that a worker of Ansible has died without its result, as when the kernel kills it for lack of memory.

Ansible looks for such a worker only with the strategy ``linear``, and only until another one has taken its place.
Otherwise it waits for ever [V, ansible/plugins/strategy/free.py].
"""

import signal
import time
from typing import Any

from ...ansible_internals import awaited_hosts, running_strategy, starting_worker, workers_of
from ...wording.lists import summarise_names

SECONDS_BETWEEN_CHECKS = 10.0
REMEDY = "Check the control node's free memory, and its log (journalctl -k). With fewer --forks, a run needs less."


class DeadWorkers:
    """The latest worker of each host in the current play."""

    def __init__(self) -> None:
        self._strategy: Any = None
        self._worker_by_host: dict[str, Any] = {}
        self._started_tasks = 0

    def task_started(self, host: str) -> None:
        """Save the worker that Ansible is about to start."""
        strategy = running_strategy()
        if strategy is not self._strategy:
            self._worker_by_host = {}
            self._strategy = strategy
        self._worker_by_host[host] = starting_worker(strategy)
        self._started_tasks += 1

    def wait_for_standstill(self) -> list[str]:
        """Return the hosts whose workers are dead, once all other hosts have ended their part of the play."""
        earlier = None
        while True:
            time.sleep(SECONDS_BETWEEN_CHECKS)
            # Between two tasks, another host has no worker either. So nothing may have begun since the last check.
            state = (self._started_tasks, self._hosts_that_hold_up_play())
            if state == earlier and state[1]:
                return state[1]
            earlier = state

    def killed_hosts(self) -> list[str]:
        """Return the hosts whose workers a signal has killed. After an error, Ansible itself ends all with SIGTERM."""
        codes = {host: code for host, code in self._exit_codes().items() if code}
        return [host for host, code in codes.items() if code < 0 and code != -signal.SIGTERM]

    def _hosts_that_hold_up_play(self) -> list[str]:
        """Return the hosts that Ansible waits for, unless the result of any of them can still come."""
        # While the terminal blocks, Ansible may wait for a worker that it has neither started nor announced.
        if self._strategy is None or any(_exit_code(worker) is None for worker in workers_of(self._strategy)):
            return []
        codes = self._exit_codes()
        return list(codes) if all(codes.values()) else []

    def _exit_codes(self) -> dict[str, int | None]:
        """Return that of each worker whose result Ansible waits for. It is None while the worker lives."""
        awaited = awaited_hosts(self._strategy) if self._strategy else []
        workers = self._worker_by_host.copy()
        return {host: _exit_code(workers[host]) for host in awaited if host in workers}


def _exit_code(worker: Any) -> int | None:
    try:
        code: int | None = worker.exitcode
    except ValueError:
        # Another worker has taken its place, and the code is lost. Results arrive in their order. So if this one has
        # sent its result, Ansible also waits for its successor, which then lives or has ended with 0.
        return 1
    return code


def describe(hosts: list[str]) -> str:
    """Return why the run ends."""
    return f"Ansible's process for {summarise_names(hosts)} has died on the control node, and nothing was restored."
