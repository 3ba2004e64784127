# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a failed write, the guard stops the process only if work goes on."""

import errno
import os
import signal
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import pytest

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import lost_output


@pytest.mark.parametrize("stream_name", ["__stdout__", "__stderr__"])
@pytest.mark.parametrize(
    ("error", "events", "stops"),
    [
        (None, "write flush fork worker", False),
        (errno.EPIPE, "worker", True),
        (errno.ENOSPC, "worker", True),
        (errno.EIO, "worker worker fork", True),
        (errno.EPIPE, "write fork", True),
        (errno.ENOSPC, "flush fork", True),
        (errno.EPIPE, "fork write flush", False),
        (errno.EPIPE, "signal worker fork", False),
        (errno.EPIPE, "summary worker write flush", False),
        (errno.EPIPE, "summary worker fork", True),
    ],
)
def test_when_the_run_is_stopped(tmp_path: Path, stream_name: str, error: int | None, events: str, stops: bool) -> None:
    write = mock.Mock(side_effect=error and OSError(error, os.strerror(error)))
    stream = SimpleNamespace(write=write, flush=write)
    guard = lost_output.OutputGuard()

    with (
        mock.patch.multiple(sys, __stdout__=None, __stderr__=None),
        mock.patch.object(sys, stream_name, stream),
        mock.patch.object(lost_output, "temporary_folder", return_value=tmp_path),
        mock.patch.object(os, "dup2"),
        mock.patch.object(os, "kill") as kill,
        mock.patch.object(os, "register_at_fork") as register,
        ThreadPoolExecutor() as results_thread,
    ):
        guard.watch()
        acts: dict[str, Callable[[], object]] = {
            "write": lambda: stream.write("a line"),
            "flush": stream.flush,
            "fork": register.call_args.kwargs["before"],
            "worker": lambda: results_thread.submit(stream.write, "a line").result(),
            "summary": lost_output.begin_last_lines,
            "signal": lambda: setattr(guard, "is_run_stopping", True),
        }
        for event in events.split():
            acts[event]()

    assert kill.call_args_list == ([mock.call(os.getpid(), signal.SIGTERM)] if stops else [])
