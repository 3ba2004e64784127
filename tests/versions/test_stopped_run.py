# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A run that is stopped leaves no worker behind, whichever callbacks it has."""

import os
import select
import signal
import subprocess
from contextlib import suppress
from pathlib import Path

import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, write

# The worker holds the pipe open for as long as it lives.
WAITING_ACTION = """
import os, time
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        with open("worker", "w") as pipe:
            print(os.getpid(), file=pipe, flush=True)
            time.sleep(3600)
"""
TASKS = [{"mailops.exchange.rolling_plan": {}, "ignore_errors": True}, {"waiting": {}}]
RECORD = "mailops.exchange.change_record"
PATIENCE = 60
"""Seconds after which a worker counts as left over."""


@pytest.mark.parametrize(("callback", "name"), [(RECORD, "SIGTERM"), (RECORD, "SIGHUP"), ("default", "SIGTERM")])
def test_a_signal_for_the_main_process_ends_the_worker(tmp_path: Path, callback: str, name: str) -> None:
    (tmp_path / "action_plugins").mkdir()
    (tmp_path / "action_plugins/waiting.py").write_text(WAITING_ACTION)
    write(tmp_path, "site.yml", [{"hosts": "localhost", "gather_facts": False, "tasks": TASKS}])
    os.mkfifo(tmp_path / "worker")
    environment = {"ANSIBLE_CALLBACKS_ENABLED": callback, "MAILOPS_EXCHANGE_RECORD_DIR": str(tmp_path / "record")}

    with (
        os.fdopen(os.open(tmp_path / "worker", os.O_RDONLY | os.O_NONBLOCK), "rb", buffering=0) as pipe,
        subprocess.Popen(
            [TOOLS / "ansible-playbook", "site.yml"],
            cwd=tmp_path,
            env=os.environ | environment,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            preexec_fn=lambda: signal.signal(signal.SIGHUP, signal.SIG_DFL),
        ) as run,
    ):
        assert select.select([pipe], [], [], LIMIT)[0]
        worker = int(pipe.read())
        run.send_signal(signal.Signals[name])
        has_ended = bool(select.select([pipe], [], [], PATIENCE)[0])
        if not has_ended:
            with suppress(ProcessLookupError):
                os.kill(worker, signal.SIGKILL)

    assert has_ended
    assert run.returncode == -signal.Signals[name]
