# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A person at the terminal of the runs in this process."""

import os
import select
import threading
from contextlib import contextmanager
from types import SimpleNamespace
from unittest.mock import patch

from ansible_collections.mailops.exchange.plugins.plugin_utils.actions import terminal as terminals

PROMPT = "Type yes to continue:"
CONFIRMATION = "Type yes to confirm this, or no:"
NAME = "Your name, for the change record:"


@contextmanager
def person_at_terminal():
    """Yield somebody who types ``answer`` at each question, and remembers the ``questions``.

    They type ``confirms`` when asked for a confirmation, and then their ``name``. Those prompts go into ``asked``.
    """
    person = SimpleNamespace(answer="no\n", confirms="yes\n", name="Dana\n", questions=[], asked=[], screen="")
    screen, terminal = os.openpty()
    ended = threading.Event()

    def watch():
        shown = ""
        while not ended.is_set():
            if select.select([screen], [], [], 0.2)[0]:
                shown += os.read(screen, 4096).decode()
                person.screen = shown
            if PROMPT in shown:
                person.questions.append(shown)
                shown = ""
                os.write(screen, person.answer.encode())
            elif CONFIRMATION in shown or NAME in shown:
                keys = person.name if NAME in shown else person.confirms
                person.asked.append(shown)
                shown = ""
                os.write(screen, keys.encode())

    thread = threading.Thread(target=watch)
    thread.start()
    try:
        with (
            patch.object(terminals, "_TERMINAL", terminals.Terminal(terminal, terminal, True, os.getpid())),
            patch.object(terminals.Terminal, "is_in_foreground", True),
        ):
            yield person
    finally:
        ended.set()
        thread.join()
        os.close(screen)
        os.close(terminal)


def starts(lab, playbook="apply", **extra):
    """Return whether a run gets as far as its lock, where it is cancelled."""
    calls = lab.world.journal.entries
    before = len(calls)
    return lab.run(
        playbook, extra=extra, between=lambda kill: any(call["changes"] for call in calls[before:]) and kill()
    ).killed
