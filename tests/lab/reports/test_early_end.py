# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After Ctrl-C the last lines reach the terminal, once, whatever becomes of the output and of Ansible."""

import os
import signal
from pathlib import Path

import pexpect
import pytest

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, TOOLS, write

HANGING_CALLBACK = """
import os, time
from ansible.plugins.callback import CallbackBase

class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0

    def v2_playbook_on_task_start(self, task, is_conditional):
        if task.name == "Work":
            try:
                print("at work", flush=True)
                time.sleep(600)
            finally:
                time.sleep(int(os.environ["HANGS"]))
"""
# The failure of an action is enough for a record.
TASKS = [{"block": [{"mailops.exchange.rolling_plan": {}}], "rescue": [{"name": "Work", "ansible.builtin.debug": {}}]}]


@pytest.mark.parametrize(
    ("redirection", "hangs"),
    [
        pytest.param("2>&1 | tee log", False, id="tee", marks=pytest.mark.ci),
        pytest.param("| tee -i log", False, id="tee_that_survives"),
        pytest.param("| tee log", True, id="hanging"),
    ],
)
@pytest.mark.usefixtures("all_forks")
def test_the_last_lines_arrive_once(tmp_path: Path, redirection: str, hangs: bool) -> None:
    (tmp_path / "callback_plugins").mkdir()
    (tmp_path / "callback_plugins/hanging.py").write_text(HANGING_CALLBACK)
    write(tmp_path, "site.yml", [{"hosts": "localhost", "gather_facts": False, "tasks": TASKS}])
    environment = os.environ | {
        "ANSIBLE_CALLBACKS_ENABLED": "mailops.exchange.change_record",
        "MAILOPS_EXCHANGE_RECORD_DIR": str(tmp_path / "record"),
        "HANGS": "600" if hangs else "0",
    }

    with pexpect.spawn(
        "bash",
        ["-c", f"trap : INT; {TOOLS}/ansible-playbook site.yml {redirection}; true"],
        cwd=tmp_path,
        env=environment,
        encoding="utf-8",
        timeout=LIMIT,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),
    ) as terminal:
        terminal.expect("at work")
        terminal.sendintr()
        terminal.expect("rerun:")
        screen = terminal.before
        if hangs:
            assert "Ctrl-C again" in screen
            terminal.sendintr()
        screen += terminal.read()

    assert screen.count("CHANGE RECORD") == 1
    assert "record is not complete" not in screen
    assert "output cannot be written" not in screen
