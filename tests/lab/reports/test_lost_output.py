# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ansible-playbook ends when its output can no longer be written, and one rerun finishes the update."""

import json
import os
import resource
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.mailops.exchange.tests.support.estates.topologies import BY_TOOL, QUICK
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import (
    LIMIT,
    ROOT,
    TOOLS,
    serving,
    two_nodes,
    write,
)

pytestmark = pytest.mark.usefixtures("all_forks")

CALLBACKS = {
    "ours": ("mailops.exchange.terminal", "mailops.exchange.change_record"),
    "default with record": ("default", "mailops.exchange.change_record"),
    "default": ("default", "default"),
}
DISK_SIZE = 2**30
"""The output is written behind so many bytes of a sparse file. A limit of that size then spares all other files."""
# The failure of an action is enough for a record.
FIRST_TASK = {"mailops.exchange.rolling_plan": {}, "ignore_errors": True}
# Each retry is a line of a worker.
WAIT = {"name": "Wait", "ansible.builtin.debug": {}, "until": "'go' is exists", "retries": LIMIT, "delay": 1}


@contextmanager
def started(folder: Path, callbacks: str, *arguments: str, **options: Any) -> Iterator[subprocess.Popen[str]]:
    """Start ansible-playbook without a terminal, as a scheduler does."""
    stdout_callback, other_callback = CALLBACKS[callbacks]
    environment = os.environ | {
        "ANSIBLE_STDOUT_CALLBACK": stdout_callback,
        "ANSIBLE_CALLBACKS_ENABLED": other_callback,
        "MAILOPS_EXCHANGE_RECORD_DIR": str(folder / "record"),
    }
    environment.pop("PYTHONUNBUFFERED", None)
    options = {
        "cwd": folder,
        "stdin": subprocess.DEVNULL,
        "stdout": subprocess.PIPE,
        "stderr": subprocess.STDOUT,
        **options,
    }
    command = [str(TOOLS / "ansible-playbook"), *arguments]
    with subprocess.Popen(command, env=environment, text=True, start_new_session=True, **options) as process:
        try:
            yield process
        finally:
            process.kill()


def close_pipe_after(process: subprocess.Popen[str], words: str) -> None:
    assert process.stdout
    assert any(words in line for line in process.stdout)
    process.stdout.close()


def write_play(folder: Path, *tasks: dict[str, Any]) -> str:
    return str(write(folder, "site.yml", [{"hosts": "localhost", "gather_facts": False, "tasks": list(tasks)}]))


@pytest.mark.explore(release=["ours"])
@pytest.mark.parametrize("callbacks", ["ours", "default"])
def test_a_rerun_finishes_after_a_pipe_was_closed_while_mail_is_offline(tmp_path: Path, callbacks: str) -> None:
    node = {"hotfixes": ["KB831464"]}
    estate = two_nodes(hosts={"n1": node, "n2": node}, operator={"upgrades_virtual_servers": False})
    settings = ("-e", json.dumps(QUICK | BY_TOOL))
    with serving(tmp_path, estate) as lab:
        with started(
            lab.out, callbacks, "-i", str(lab.inventory), "mailops.exchange.apply", *settings, cwd=ROOT
        ) as run:
            close_pipe_after(run, "Move EVS1")
            assert run.wait(LIMIT) == -signal.SIGTERM
        if callbacks == "ours":
            assert json.loads((lab.out / "record/record.json").read_text())["outcome"] == "stopped"

        assert lab.play("apply", *settings).record["outcome"] == "done"


@pytest.mark.parametrize("callbacks", CALLBACKS)
def test_a_full_disk_stops_the_run_and_says_why(tmp_path: Path, callbacks: str) -> None:
    play = write_play(tmp_path, FIRST_TASK, WAIT, {"ansible.builtin.command": "touch went_on"})
    with (tmp_path / "log").open("wb+") as log:
        log.seek(DISK_SIZE)
        with started(tmp_path, callbacks, play, stdout=log, stderr=subprocess.PIPE) as run:
            while b"[Wait]" not in os.pread(log.fileno(), 2**16, DISK_SIZE):
                assert run.poll() is None
                time.sleep(0.1)
            resource.prlimit(run.pid, resource.RLIMIT_FSIZE, (DISK_SIZE, DISK_SIZE))
            (tmp_path / "go").touch()
            errors = run.communicate(timeout=LIMIT)[1]

    assert run.returncode == -signal.SIGTERM
    assert errors.count("The run stops, because its output cannot be written: File too large.") == 1
    assert not (tmp_path / "went_on").exists()


@pytest.mark.parametrize("callbacks", ["ours", "default"])
def test_a_closed_pipe_ends_a_task_that_waits(tmp_path: Path, callbacks: str) -> None:
    with started(tmp_path, callbacks, write_play(tmp_path, FIRST_TASK, WAIT)) as run:
        close_pipe_after(run, "RETRYING")
        assert run.wait(LIMIT) == -signal.SIGTERM


def test_a_run_that_loses_only_its_last_lines_is_not_stopped(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "go")
    failure = {"name": "Wait", "mailops.exchange.rolling_plan": {}, "when": "lookup('pipe', 'cat go') == ''"}
    with started(tmp_path, "ours", write_play(tmp_path, failure), stderr=subprocess.PIPE) as run:
        with (tmp_path / "go").open("w"):
            close_pipe_after(run, "[Wait]")
        assert run.wait(LIMIT) == 2
        assert run.stderr
        assert "CHANGE RECORD" in run.stderr.read()
