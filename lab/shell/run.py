# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry points for the remote shell and the task scheduler: run a line, a batch file or a command."""

import dataclasses
from dataclasses import dataclass

from ..errors import ProcessEnded
from . import builtins_files, builtins_flow, builtins_listing, builtins_text  # registers the commands
from .command_processor import begin
from .exits import ExitBatch, ExitShell
from .interpreter import Shell
from .streams import Capture, Discard, Source, Streams
lazy from ..world import Context

OWN_COMMANDS = (builtins_files, builtins_flow, builtins_listing, builtins_text)


@dataclass(frozen=True)
class Result:
    """The result of a line. ``changing``: a command that can change the host was executed, even if it failed.

    ``interrupted``: the host went down meanwhile, so the client cannot receive the rest.
    """

    exit_code: int
    stdout: str
    stderr: str
    changing: bool
    interrupted: bool = False


def _own(context: Context) -> Context:
    """Return a copy of the context, whose environment and directory can change without affecting the caller's."""
    return dataclasses.replace(context, environment=dict(context.environment))


def run_line(context: Context, line: str, stdin: bytes = b"") -> Result:
    """Run a line as ``cmd /c "line"`` does. The caller holds the world's lock, and waiting releases it.

    ``stdin``: the data sent to the shell's input. If it is empty, a program that reads its input waits.
    """
    shell = Shell(_own(context))
    out = Capture()
    err = Capture()
    source = Source(stdin.decode(shell.encoding, errors="replace"), ends=bool(stdin))
    interrupted = False
    try:
        streams = Streams(source, out, err)
        begin(shell, streams)
        code = shell.line(line, streams)
    except ExitShell as ended:
        code = ended.code
    except ProcessEnded:
        code = 1
        interrupted = True
    return Result(code, out.text, err.text, shell.changing, interrupted)


def run_batch(context: Context, path: str, arguments: str = "") -> int:
    """Run a batch file in this process, and return its exit code. Raises ProcessEnded if the process is ended."""
    return run_command(context, f'call "{path}" {arguments}')


def run_command(context: Context, command: str) -> int:
    """Run a scheduled task's command without input and output, and return its exit code.

    A program or a batch file is started directly, not by ``cmd``, so operators have no meaning. Raises ProcessEnded if
    the process is ended.
    """
    shell = Shell(_own(context))
    streams = Streams(Source(""), Discard(), Discard())
    try:
        name, rest = first_word(command.strip())
        if name.lower() == "call" or name.strip('"').lower().endswith((".cmd", ".bat")):
            begin(shell, streams)
        if name.lower() == "call":
            return shell.line(command, streams)
        return shell.execute(name, rest, streams)
    except ExitShell as ended:
        return ended.code
    except ExitBatch as ended:
        return shell.errorlevel if ended.code is None else ended.code


def first_word(command: str) -> tuple[str, str]:
    """Split a command after its first word; a quoted part belongs to the word, and the rest keeps its leading blank."""
    quoted = False
    for index, char in enumerate(command):
        if char == '"':
            quoted = not quoted
        elif char in " \t" and not quoted:
            return command[:index], command[index:]
    return command, ""
