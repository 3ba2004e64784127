# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Exit codes of cluster.exe and their meaning."""

import re
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from ...formats.tables import read_table
from ...hosts.errors import CommandFailed
from ...hosts.session import Output

_SYSTEM_ERROR = re.compile(r"\b(\d{2,5})\b[^\n]*\(0x([0-9a-fA-F]{8})\)")


@dataclass(frozen=True)
class ExitCode:
    """An exit code and its meaning. ``kind`` says how to treat it: pending, retry, done or failed."""

    number: int
    name: str
    meaning: str
    kind: str
    remedy: str = ""


@cache
def _load_exit_codes() -> dict[int, ExitCode]:
    table = read_table(Path(__file__).with_name("data").joinpath("errors.yml"))
    return {number: ExitCode(number, **entry) for number, entry in table.items()}


def explain_code(output: Output) -> ExitCode:
    """Return the meaning of the exit code of cluster.exe. An unknown code is a failure.

    If the exit code is only 1, the error number is taken from the first line of the message (``System error 5078 has
    occurred (0x000013d6).``, seen in captures).
    """
    number = output.exit_code & 0xFFFFFFFF
    if number == 1:
        match = _SYSTEM_ERROR.search(output.text)
        if match and int(match[1]) == int(match[2], 16):
            number = int(match[1])
    return _load_exit_codes().get(number, ExitCode(number, "UNKNOWN", "cluster.exe failed", "failed"))


def command_error(operation: str, output: Output) -> CommandFailed:
    """Return the exception for a failed command of cluster.exe."""
    code = explain_code(output)
    return CommandFailed(
        f"{operation}: {code.meaning} (exit code {code.number}, {code.name})",
        exit_code=output.exit_code,
        output=output.text,
        remedy=code.remedy or "Check the System log of the node (source ClusSvc).",
    )
