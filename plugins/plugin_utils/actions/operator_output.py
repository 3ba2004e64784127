# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Show the collection's own lines to the operator, without breaking output that a program reads."""

import os
import select
import sys
from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from .ansible_config import ansible_setting


def has_own_stdout_callback() -> bool:
    """Return whether the collection's callback ``terminal`` writes the output."""
    return str(ansible_setting("DEFAULT_STDOUT_CALLBACK")) == "mailops.exchange.terminal"


def show(display: Any, text: str, **options: Any) -> None:
    """Display a text. It goes to standard error if the stdout callback writes JSON, as ansible.posix.json does."""
    callback = str(ansible_setting("DEFAULT_STDOUT_CALLBACK"))
    if "json" in callback.rpartition(".")[2]:
        options["stderr"] = True
    display.display(text, **options)


def show_last_lines(display: Any, lines: Sequence[str]) -> None:
    """Display lines at once. They go to the terminal if nobody reads the output any more: Ctrl-C also ends ``tee``."""
    for line in lines:
        _replace_broken_pipes()
        with suppress(BrokenPipeError):
            show(display, line)
            sys.stdout.flush()


def _replace_broken_pipes() -> None:
    outputs = select.poll()
    for descriptor in (1, 2):
        outputs.register(descriptor, select.POLLOUT)
    for descriptor, events in outputs.poll(0):
        if events & (select.POLLERR | select.POLLHUP):
            redirect_to_terminal(descriptor)


def redirect_to_terminal(descriptor: int) -> None:
    """Send an output to the terminal, or to standard error if the run has none."""
    try:
        terminal = os.open("/dev/tty", os.O_WRONLY)
    except OSError:
        terminal = os.dup(2)
    os.dup2(terminal, descriptor)
    os.close(terminal)
