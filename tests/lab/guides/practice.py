# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Type commands into the shell of `make practice`."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import LIMIT, ROOT

LAB = sys.executable, "-m", "lab"


@contextmanager
def practice_shell(tmp_path: Path, *arguments: str) -> Iterator[tuple[subprocess.Popen[str], str]]:
    """Yield the shell of `make practice`, and its first words."""
    environment = {name: value for name, value in os.environ.items() if not name.startswith(("ANSIBLE_", "MAILOPS_"))}
    environment |= {"SHELL": "/bin/sh", "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".cache/tree")}
    command = [*LAB, "practice", "--out", str(tmp_path), *arguments]
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "stderr": subprocess.STDOUT}
    with subprocess.Popen(command, cwd=ROOT, env=environment, text=True, **pipes) as shell:
        welcome = ""
        while "ends the lab" not in welcome:
            welcome += (line := shell.stdout.readline())
            assert line, welcome
        (tmp_path / "typed").write_text(re.findall(r"password is (.+)", welcome)[0], encoding="utf-8")
        yield shell, welcome


def type_commands(shell: subprocess.Popen[str], typed: list[str]) -> str:
    """Run commands, and end the shell. Return their output, each with a line for its status."""
    return shell.communicate("".join(map(_line, typed)), 4 * LIMIT)[0]


def type_command(shell: subprocess.Popen[str], command: str) -> tuple[int, str]:
    """Run one command, and return its status and its output."""
    shell.stdin.write(_line(f"timeout {LIMIT} {command}"))
    shell.stdin.flush()
    said = ""
    while not (status := re.fullmatch(r"status (\d+)\n", line := shell.stdout.readline())):
        assert line, said
        said += line
    return int(status[1]), said


def _line(command: str) -> str:
    return f'{command} </dev/null; echo "status $?"\n'.replace(" -k ", " --connection-password-file ../typed ")
