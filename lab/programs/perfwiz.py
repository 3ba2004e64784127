# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""The program ``perfwiz``: the Performance Optimizer of Exchange 5.5 (see ``lab/exchange/optimizer.py``)."""

from collections.abc import Sequence

from ..exchange.optimizer import run
from ..shell.call import Call, Program, finder
from ..shell.interpreter import Shell


def _changing(argv: Sequence[str]) -> bool:
    return not any(word[1:2].lower() == "r" for word in argv if word[:1] in ("-", "/"))


def perfwiz(call: Call) -> int:
    """Run ``perfwiz -s | -f FILE | -r``."""
    return run(call.context, call.path, call.argv)


@finder
def find_perfwiz(shell: Shell, path: str, rest: str) -> Program | None:
    """Return the program for a file, which is recognised by its content."""
    entry = shell.disk.find(path)
    if entry is None or entry.tag.get("tool") != "perfwiz":
        return None
    return Program("perfwiz", perfwiz, changing=_changing)
