# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Replay cmd.exe: split a line into its commands, each of which has its own answer in the capture."""

import re
from collections.abc import Iterator

from . import replay_defaults
from .replay_book import Book

UNKNOWN = 9009
"""Exit code of cmd.exe for an unknown program, which no client takes for an answer."""
_GROUP = re.compile(r"\((.*)\)(?:\s*(2>&1))?", re.DOTALL)
_ECHO = re.compile(r"(?:call )?echo (.*)", re.DOTALL)
_HABITS = re.compile(r"Command Processor\"? /v AutoRun", re.IGNORECASE)
_EARLIER = re.compile(r'if exist "?[a-z]:\\mailops\\"? echo \S+', re.IGNORECASE)
_OWN_FOLDER = re.compile(r'if exist "?%SystemRoot%\\mailops\\"? \(echo (\w+)& dir .*\)', re.IGNORECASE | re.DOTALL)
_PAGE = re.compile(r"Nls\\CodePage\"? /v OEMCP", re.IGNORECASE)
_COMPONENTS = re.compile(r'reg query "(.*\\ServerComponentStates)" /s', re.IGNORECASE)


def run(book: Book, server: str, line: str) -> tuple[int, str, str, str]:
    """Return exit code, both outputs, and the time of the last answer."""
    whole = book.program(server, line)
    if whole is not None:
        return *whole, book.when(server, line)
    code = 0
    out = ""
    err = ""
    at = ""

    for command in commands(line):
        said = _ECHO.fullmatch(command)
        group = _GROUP.fullmatch(command)
        if said:
            text = said[1].replace("%^ERRORLEVEL%", str(code))
            out += "" if text.endswith(">&2") else f"{text}\n"
            err += f"{text.removesuffix('>&2')}\n" if text.endswith(">&2") else ""
        elif command.casefold() == "ver >nul":
            code = 0
        else:
            asked = group[1] if group else command
            code, more, errors = _answer(book, server, asked)
            at = max(at, book.when(server, asked))
            out = out + more
            err = err + errors
            if group and group[2]:
                out = out + errors
                err = err.removesuffix(errors)

    return code, out, err, at


def _answer(book: Book, server: str, line: str) -> tuple[int, str, str]:
    found = book.program(server, line)
    if found is not None:
        return found
    if _PAGE.search(line):
        # Every session requests the code page. It is known from the encoding of the answers.
        page = "65001" if book.page(server) == "utf-8" else book.page(server).removeprefix("cp")
        return 0, f"\n    OEMCP    REG_SZ    {page}\n\n", ""
    if _HABITS.search(line):
        # Every session requests this, too. The effects of AutoRun are no longer visible in the answers.
        return 1, "", ""

    if _EARLIER.fullmatch(line):
        # Checks for files of an earlier release. They are found in the new folder instead.
        return 0, "", ""
    own = _OWN_FOLDER.fullmatch(line)
    if own:
        # Every session requests this. If the folder existed, the next request concerned its permissions.
        return 0, f"{own[1]}\n" if book.knows_rights_of_runs(server) else "", ""

    book.miss(server, line)
    components = _COMPONENTS.fullmatch(line)
    if components and (offline := book.program(server, rf'reg query "{components[1]}\ServerWideOffline"')):
        # Releases up to 1.8.0 requested only this key of the tree. It shows a manual maintenance.
        return offline

    absent = replay_defaults.answer(line)
    if absent is not None:
        return *absent, ""
    return UNKNOWN, "", "The capture has no answer to this question.\n"


def commands(line: str) -> Iterator[str]:
    """Yield the commands between ``&`` outside quotes and brackets."""
    start = depth = 0
    quoted = False
    for at, character in enumerate(line):
        if character == '"':
            quoted = not quoted
        elif quoted:
            continue
        elif character in "()":
            depth += 1 if character == "(" else -1
        elif (
            character == "&"
            and depth == 0
            and line[at - 1 : at] not in (">", "&", "^")
            and line[at + 1 : at + 2] != "&"
        ):
            yield line[start:at].strip()
            start = at + 1
    if line[start:].strip():
        yield line[start:].strip()
