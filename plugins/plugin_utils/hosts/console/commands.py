# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Command lines for cmd.exe in a WinRM shell, where they behave like lines typed at the prompt.

Two parsers read such a line: first cmd.exe, then the program's own parser of arguments. Inside double quotes cmd.exe
only interprets ``%``. A ``"`` cannot be passed to every program, ``!`` has a meaning if delayed expansion is enabled,
and a line end ends the command. Therefore names with one of these characters are refused, and all other names are put
in double quotes. Text for ``echo`` has no quotes, but a ``^`` before each special character.

All lines here are for a cmd.exe without delayed expansion; ``command_processor`` adapts them to one that has it.
"""

import re
from collections.abc import Callable, Sequence

from ...wording.commands import NOT_IN_COMMAND_LINE
from ..errors import Refused

LINE_LIMIT = 8000
"""Maximum length of our lines. cmd.exe accepts 8191 characters on Server 2003 (Microsoft, "command line string
limitation")."""

_PLAIN = re.compile(r"[A-Za-z0-9_.:\\/=+-]+\Z")
_CONTROL_CHARACTER = re.compile(r"[\x00-\x1f\x7f]")
_SPECIAL = frozenset('&|<>^()"!')


class Raw(str):
    """Part of a command line that needs no quotes or escaping."""

    __slots__ = ()


def check_name(value: str, what: str = "name") -> str:
    """Return a value that is safe in a command line, or raise Refused with the reason."""
    text = str(value)
    forbidden = NOT_IN_COMMAND_LINE.search(text)
    if forbidden:
        found_character = forbidden.group()
        character = found_character if found_character.isprintable() else f"character 0x{ord(found_character):02x}"
        raise Refused(
            f"the {what} {text!r} contains {character} and cannot be passed safely to a Windows command line",
            remedy='rename the object; line breaks, control characters and the characters " % ! are not allowed here',
        )
    return text


def longest_safe_part(text: str) -> str:
    """Return the longest part of a text that ``check_name`` accepts. It may be empty."""
    parts: list[str] = NOT_IN_COMMAND_LINE.split(text)
    return max(parts, key=len)


def quote(value: str) -> Raw:
    r"""Return a value in double quotes, as both cmd.exe and the program read it.

    Backslashes at the end are doubled, because the usual parser of arguments reads ``\"`` as a quotation mark. Raises
    Refused like check_name.
    """
    text = check_name(value, "value")
    return Raw('"' + text + "\\" * (len(text) - len(text.rstrip("\\"))) + '"')


def switch(name: str, value: str | int | None = None) -> Raw:
    """Return ``/name``, ``/name:300`` or ``/name:"NODE 1"``. cluster.exe needs the quotes after the colon."""
    if value is None:
        return Raw(f"/{name}")
    if isinstance(value, int):
        return Raw(f"/{name}:{value}")
    return Raw(f"/{name}:{quote(value)}")


def command(program: str, *arguments: str | int) -> str:
    """Return a command line. Plain words and Raw parts stay as they are; everything else is put in double quotes."""
    parts = [program]
    for argument in arguments:
        text = str(argument)
        needs_no_quotes = isinstance(argument, (Raw, int)) or (_PLAIN.match(text) and not text.endswith("\\"))
        parts.append(text if needs_no_quotes else quote(text))
    return " ".join(parts)


def secret(value: str) -> Raw:
    r"""Return a password in quotes. Unlike a name it may contain ``"``, ``%`` and ``!``, which are escaped for cmd.exe.

    Raises Refused, without showing the value, if it contains a line end or another control character.
    """
    text = str(value)
    if _CONTROL_CHARACTER.search(text):
        raise Refused(
            "a password contains a line break or another control character and cannot be passed to Windows",
            remedy="look for a stray line break in the vaulted value",
        )
    if not NOT_IN_COMMAND_LINE.search(text):
        return quote(text)
    # Double the backslashes before a quotation mark and at the end, because parsers of arguments halve them.
    inner = re.sub(r'(\\*)"', r'\1\1\\"', text)
    inner += "\\" * (len(inner) - len(inner.rstrip("\\")))
    return Raw(escape(f'"{inner}"'))


def escape(text: str) -> str:
    """Return the text with escapes, so that cmd.exe passes exactly this text on.

    A ``%`` needs more than a ``^``: variables are expanded before carets are read, so the next character gets a ``^``
    as well. The text between two percent signs then begins with ``^``, and no variable has such a name.
    """
    escaped: list[str] = []
    after_percent = False
    for character in text:
        if character == "%":
            escaped.append("^%")
            after_percent = True
            continue
        escaped.append("^" + character if after_percent or character in _SPECIAL else character)
        after_percent = False
    return "".join(escaped)


def echo(text: str) -> str:
    """Return an ``echo`` command that writes exactly this text and a line end.

    ``echo`` alone, ``echo on``, ``echo off`` and ``echo /?`` have other meanings, also with the separators ``,;=``
    around them. ``echo(`` has none of these. Raises Refused for line ends and control characters.
    """
    if _CONTROL_CHARACTER.search(text):
        raise Refused(f"the line {text!r} contains a control character and cannot be written with echo")
    has_other_meaning = text.strip(" ,;=").lower() in ("", "on", "off") or "/?" in text
    return f"echo{'(' if has_other_meaning else ' '}{escape(text)}"


def check_single_line(line: str) -> None:
    """Raise Refused if ``echo`` cannot write a site's command line. It is not quoted: it may have a password."""
    if _CONTROL_CHARACTER.search(line):
        raise Refused(
            "the command has several lines, a tab or another control character, which WinRM cannot pass on",
            remedy="Write one line, and join several commands with &&.",
        )


def _redirect(path: str, echoes: Sequence[str], *, append: bool) -> str:
    """Return a command that writes or appends output to a file. The redirection is first, so ``7>x`` is harmless."""
    body = "& ".join(echoes)
    operator = ">>" if append else ">"
    if not body:
        return f"type nul{operator}{quote(path)}"
    return f"{operator}{quote(path)} ({body})"


def write_files(path: str, lines: Sequence[str], length: Callable[[str], int] = len) -> list[str]:
    """Return commands that write lines to a file, several if one would be too long: the first creates the file.

    ``length``: returns the length of a command as it is sent to the host.
    """
    commands: list[str] = []
    block: list[str] = []
    for line in map(echo, lines):
        if block and length(_redirect(path, [*block, line], append=bool(commands))) > LINE_LIMIT:
            commands.append(_redirect(path, block, append=bool(commands)))
            block = []
        block.append(line)
    commands.append(_redirect(path, block, append=bool(commands)))
    for text in commands:
        if length(text) > LINE_LIMIT:
            raise Refused("a line is too long to be written with a Windows command line", path=path)
    return commands
