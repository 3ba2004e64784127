# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The terminal at which Ansible was typed, as a worker can use it."""

import os
import select
import termios
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path

from ..wording.wrapping import wrap_text

_POLL_SECONDS = 0.2
_LONGEST_LINE = 4096


@dataclass(frozen=True)
class Terminal:
    """Its descriptors, which outlast the standard streams of a worker."""

    keyboard: int
    screen: int
    shows_output: bool
    """False if Ansible's output is redirected."""
    ansible_process: int

    @property
    def is_in_foreground(self) -> bool:
        """False if the keyboard now belongs to another program, as after Ctrl-Z."""
        with suppress(OSError):
            return os.tcgetpgrp(self.keyboard) == os.getpgrp()
        # A worker with a session of its own cannot ask the terminal. Nor does Ctrl-Z stop it.
        with suppress(OSError):
            after_name = Path(f"/proc/{self.ansible_process}/stat").read_bytes().rpartition(b")")[2]
            state, _parent, group, _session, _device, foreground_group = after_name.split()[:6]
            return group == foreground_group and state != b"T"
        # Ansible has ended, or this system cannot tell.
        return not Path("/proc/self").exists()

    def wrap(self, text: str) -> str:
        """Return a text with lines that fit the screen."""
        width = os.get_terminal_size(self.screen).columns or 80
        return "\n".join(wrap_text(line, width - 1, hang=0) for line in text.split("\n"))

    def write(self, text: str) -> None:
        """Show a text, unless the terminal was closed."""
        with suppress(OSError):
            os.write(self.screen, os.fsencode(text))

    def read_answer(self, question: str, seconds: float) -> str | None:
        """Return the line that is typed after the question, or None for Ctrl-D. Raises TimeoutError.

        No key is taken while Ansible is in the background. When it returns, the question is shown again.
        """
        deadline = time.monotonic() + seconds
        is_shown = False
        has_line = False
        with suppress(termios.error):
            while time.monotonic() < deadline:
                if not self.is_in_foreground:
                    is_shown = False
                    time.sleep(_POLL_SECONDS)
                    continue
                if not is_shown:
                    termios.tcflush(self.keyboard, termios.TCIFLUSH)
                    self.write(f"{self.wrap(question)} ")
                    is_shown = True
                elif has_line:
                    return self._read_line()
                has_line = bool(select.select([self.keyboard], [], [], _POLL_SECONDS)[0])
        self.write("\n")
        raise TimeoutError

    def _read_line(self) -> str | None:
        with suppress(OSError):
            line = os.read(self.keyboard, _LONGEST_LINE)
            if line.endswith(b"\n"):
                return os.fsdecode(line).strip()
        self.write("\n")
        return None


def _keep_terminal() -> Terminal | None:
    """Return the terminal, if it is Ansible's input, and Ansible runs in its foreground."""
    if not _is_our_terminal(0):
        return None
    shows_output = _is_our_terminal(1)
    with suppress(OSError):
        screen = os.dup(1) if shows_output else os.open("/dev/tty", os.O_WRONLY)
        return Terminal(os.dup(0), screen, shows_output, os.getpid())
    return None


def _is_our_terminal(descriptor: int) -> bool:
    with suppress(OSError):
        return os.tcgetpgrp(descriptor) == os.getpgrp()
    return False


# ansible-playbook loads an action before it forks the worker, which then gives up its standard streams.
_TERMINAL = _keep_terminal()


def terminal_of_command() -> Terminal | None:
    """Return the terminal at which Ansible was typed, even if it has been sent to the background since."""
    return _TERMINAL


def foreground_terminal() -> Terminal | None:
    """Return the terminal at which Ansible was typed, if it still runs in its foreground."""
    return _TERMINAL if _TERMINAL and _TERMINAL.is_in_foreground else None
