# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Registry settings that affect every line of cmd.exe, and lines that work in spite of them.

Two values below ``Software\Microsoft\Command Processor`` of the machine or the user matter [V, ``cmd /?``]. ``AutoRun``
is a command that runs before each line, so its output precedes each output. With ``DelayedExpansion`` a text loses its
``!``. The switches ``/d`` and ``/v:off`` disable both, but a WinRM shell starts cmd.exe itself, and can only omit it
(``WINRS_SKIP_CMD_SHELL``) up to Server 2012 [V, pypsrp's documentation]. Therefore an output only counts from a marker
on, and a line with a ``!`` is passed to a second cmd.exe that has the switches.

That cmd.exe also removes the first and the last quote of a line that begins with one [V, ``cmd /?``; for WinRM, the
tests of WinRb/WinRM, and issue 3189 of vividus]. A marker before a quoted program keeps its quotes. A whole command
in quotes relies on that rule, and stays as it is.
"""

import re
from dataclasses import dataclass

from .commands import escape

MACHINE_KEY = r"HKLM\SOFTWARE\Microsoft\Command Processor"
USER_KEY = r"HKCU\Software\Microsoft\Command Processor"
_OUTPUT_MARKER = "here"
_SETTINGS_MARKER = "asked"
_QUOTED_WORD = re.compile(r'"(?P<word>[^"]*[^"\s])"(?P<rest>[\s<>&|/].*)?')
_PATH = re.compile(r"(?:[A-Za-z]:|[\w.]*\\|%[^%]+%)[^:<>|*?]*")
_PROGRAM_EXTENSIONS = (".exe", ".com", ".cmd", ".bat")


@dataclass(frozen=True)
class ShellSettings:
    """Settings of cmd.exe on a host."""

    autorun: bool
    """True if a command runs before each line."""
    delayed: bool
    """True if ``!`` has a meaning in lines."""


def settings_query(token: str) -> str:
    """Return a line that shows the settings of cmd.exe, for ``parse_settings``. Other commands may follow an ``&``.

    AutoRun is read from the registry, because it may print nothing now and something later. Whether a ``!`` gets lost
    is tried out, because that is what matters, wherever it is set.
    """
    keys = " & ".join(f'reg query "{key}" /v AutoRun' for key in (MACHINE_KEY, USER_KEY))
    return f"echo {token}{_SETTINGS_MARKER}!& ({keys}) 2>nul"


def parse_settings(answer: bytes, token: str) -> ShellSettings:
    """Return the settings from the output of the line of ``settings_query``."""
    _before, marker, rest = answer.partition(f"{token}{_SETTINGS_MARKER}".encode())
    autorun_value = re.search(rb"AutoRun\s+REG_", rest, re.IGNORECASE)
    return ShellSettings(autorun=bool(autorun_value), delayed=bool(marker) and rest[:1] != b"!")


def add_marker(line: str, token: str) -> str:
    """Return the line after a marker on both outputs, and with ERRORLEVEL 0 as usual; see ``after_marker``."""
    mark = f"echo {token}{_OUTPUT_MARKER}"
    return f"ver >nul& {mark}& {mark}>&2& {_without_extra_quotes(line)}"


def _has_extra_quotes(line: str) -> bool:
    """Return whether the line's author has put it into a further pair of quotes, for cmd.exe to remove."""
    return line.lstrip().startswith('""')


def _without_extra_quotes(line: str) -> str:
    """Remove that further pair, which cmd.exe leaves alone as soon as something precedes the line."""
    if not _has_extra_quotes(line):
        return line
    inner, _last_quote, rest = line.lstrip()[1:].rpartition('"')
    return inner + rest


def would_lose_quotes(line: str) -> bool:
    """Return whether cmd.exe would remove quotes that the line needs, if nothing preceded the line."""
    match = _QUOTED_WORD.fullmatch(line.lstrip())
    if not match:
        return False
    # With a further quote, cmd.exe would remove one half of each of two pairs.
    return '"' in (match["rest"] or "") or _is_path_of_program(match["word"])


def _is_path_of_program(text: str) -> bool:
    """Return whether a text is one path, and not a command with its arguments."""
    text = text.lower()
    has_arguments = " /" in text or any(f"{extension} " in text for extension in _PROGRAM_EXTENSIONS)
    if has_arguments or not _PATH.fullmatch(text):
        return False
    return text.endswith(_PROGRAM_EXTENSIONS) or " " not in text.rpartition("\\")[2]


def split(output: bytes, token: str) -> tuple[bytes, bytes | None]:
    """Return the output before the marker of ``add_marker``, and that of the line itself (None without a marker)."""
    match = re.search(f"{token}{_OUTPUT_MARKER}".encode() + rb"[ \r]*\n", output)
    return (output[: match.start()], output[match.end() :]) if match else (output, None)


def after_marker(output: bytes, token: str) -> bytes:
    """Return the output of the line itself, or the whole output if there is no marker."""
    before, behind = split(output, token)
    return before if behind is None else behind


def protect_exclamation_marks(line: str) -> str:
    """Return a line for a cmd.exe with delayed expansion that passes it unchanged to a second one without.

    If a part of a command contains a ``!``, delayed expansion removes one ``^`` before each character [V, public
    analyses of cmd's parser], after the normal parser has removed its own.
    """
    if "!" not in line:
        return line
    inner = _without_extra_quotes(line).replace("^", "^^").replace("!", "^!")
    quoted = escape(f'"{inner}"')
    return f"%COMSPEC% /d /v:off /s /c {quoted}"


def adapt_line(line: str, settings: ShellSettings, token: str) -> str:
    """Return the line as it must be sent to a cmd.exe with these settings."""
    if settings.delayed:
        line = protect_exclamation_marks(line)
    return add_marker(line, token) if settings.autorun or would_lose_quotes(line) else line
