# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of cmd's built-in commands."""

from collections.abc import Callable
from dataclasses import dataclass

from .call import Call


@dataclass(frozen=True)
class Quiet:
    """A return code that decides ``&&`` and ``||``, but does not set ERRORLEVEL by itself."""

    code: int


# None: the command succeeded, and leaves ERRORLEVEL unchanged.
Answer = int | Quiet | None
Run = Callable[[Call], Answer]


@dataclass(frozen=True)
class Builtin:
    """A built-in command of cmd; ``changes``: True if it can change files on the host."""

    run: Run
    changes: bool = False


BUILTINS: dict[str, Builtin] = {}


def builtin(*names: str, changes: bool = False) -> Callable[[Run], Run]:
    """Register a command under its names."""

    def register(function: Run) -> Run:
        for name in names:
            BUILTINS[name] = Builtin(function, changes)
        return function

    return register


def succeeded(call: Call) -> Answer:
    """Return the result of a successful set, path or prompt, which clears ERRORLEVEL only in a ``.cmd`` file.

    [V] public tables of "what sets ERRORLEVEL" (the difference between .bat and .cmd).
    """
    frame = call.shell.frame
    return 0 if frame is not None and frame.path.lower().endswith(".cmd") else None
