# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give the record the last word when a run ends early. Ansible has no callback for that."""

import atexit
import os
import signal
import threading
import time
from collections.abc import Callable
from types import FrameType
from typing import Any

from ansible.errors import AnsibleError

from ..lost_output import OUTPUT_GUARD
from ..stopped_workers import end_with_workers
from . import dead_workers

SECONDS_TO_EXIT = 3.0
"""How long the last lines wait for Ansible's own after Ctrl-C. It hangs if a worker has died with a queue's lock."""
SECONDS_TO_ABORT = 120.0
"""How long Ansible may take to end after the death of a worker, which may hold that lock, too."""


class EarlyEnd:
    """Calls a function at the exit, before a kill, and if Ansible hangs after Ctrl-C. It may be called repeatedly."""

    def __init__(self, end: Callable[[], None]) -> None:
        self.by_signal = False
        self.is_overdue = False
        """True if Ansible still runs long after Ctrl-C."""
        self._end = end
        self._main_process = 0
        self._earlier_handlers: dict[int, Any] = {}
        self._workers = dead_workers.DeadWorkers()
        self._dead_hosts: list[str] = []
        self._must_abort = False

    @property
    def problem(self) -> tuple[str, str] | None:
        """What has happened and what to do, if the run ends because a worker has died."""
        hosts = self._dead_hosts or self._workers.killed_hosts()
        return (dead_workers.describe(hosts), dead_workers.REMEDY) if hosts else None

    def watch(self) -> None:
        """Install the handlers, once."""
        if self._main_process or threading.current_thread() is not threading.main_thread():
            return
        self._main_process = os.getpid()
        atexit.register(self._end_undisturbed)
        # A closed terminal, or a lost connection to it, sends SIGHUP, which `nohup` ignores.
        for number in (signal.SIGTERM, signal.SIGHUP, signal.SIGINT):
            self._intercept(number)
        threading.Thread(target=self._abort_at_standstill, daemon=True).start()

    def task_started(self, host: str) -> None:
        """Watch the worker of a task."""
        if self._main_process:
            self._workers.task_started(host)

    def _abort_at_standstill(self) -> None:
        """End the run with an error, as Ansible does where it finds a dead worker. Only a signal reaches its thread."""
        self._dead_hosts = self._workers.wait_for_standstill()
        self._must_abort = True
        os.kill(self._main_process, signal.SIGTERM)
        time.sleep(SECONDS_TO_ABORT)
        os.kill(self._main_process, signal.SIGTERM)

    def _intercept(self, number: int) -> None:
        if signal.getsignal(number) not in (signal.SIG_IGN, self._on_signal):
            self._earlier_handlers[number] = signal.signal(number, self._on_signal)

    def _on_signal(self, number: int, frame: FrameType | None) -> None:
        if self._must_abort:
            self._must_abort = False
            raise AnsibleError(dead_workers.describe(self._dead_hosts))

        is_first_interrupt = number == signal.SIGINT and not self.by_signal
        self.by_signal = True
        OUTPUT_GUARD.is_run_stopping = True
        if os.getpid() != self._main_process:
            self._pass_on(number, frame)
        elif is_first_interrupt:
            timer = threading.Timer(SECONDS_TO_EXIT, self._end_overdue)
            timer.daemon = True
            timer.start()
            try:
                self._pass_on(number, frame)
            finally:
                # Ansible's handler lets a second Ctrl-C kill the process.
                self._intercept(number)
        else:
            self._end_undisturbed()
            self._pass_on(number, frame)

    def _pass_on(self, number: int, frame: FrameType | None) -> None:
        earlier_handler = self._earlier_handlers[number]
        if callable(earlier_handler):
            earlier_handler(number, frame)
        else:
            end_with_workers(number)

    def _end_overdue(self) -> None:
        self.is_overdue = True
        self._end()

    def _end_undisturbed(self) -> None:
        # A lost terminal may first fail a write, and then send SIGHUP.
        handlers = {number: signal.signal(number, signal.SIG_IGN) for number in (signal.SIGINT, signal.SIGHUP)}
        try:
            self._end()
        finally:
            for number, handler in handlers.items():
                signal.signal(number, handler)
