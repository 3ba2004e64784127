# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A recorder for the queries and responses of every channel. There is none unless a run requests a capture.

It belongs to the process: each task of Ansible is a fork of a process that either has a recorder or has not.
"""

from collections.abc import Sequence
from typing import Any, Protocol


class Recorder(Protocol):
    """Receiver of queries and responses as the channel has them. Its methods must not raise."""

    def add_answer(self, channel: str, where: Any, question: Any, answer: Any) -> None:
        """Record a response.

        ``channel``: program, calls, registry, wmi, cmdlet or directory; ``where``: the server or the session.
        """

    def exclude_secrets(self, secrets: Sequence[str]) -> None:
        """Exclude texts that must never be written to a file."""


recorder: Recorder | None = None


def record_answer[T](channel: str, where: Any, question: Any, answer: T) -> T:
    """Pass a response to the recorder, if there is one, and return it."""
    if recorder is not None and getattr(where, "is_recorded", True):
        recorder.add_answer(channel, where, question, answer)
    return answer


def exclude_secrets(secrets: Sequence[str]) -> None:
    """Tell the recorder which texts must never be written to a file."""
    if recorder is not None:
        recorder.exclude_secrets(secrets)
