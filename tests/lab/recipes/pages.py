# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read a recipe of the manual, and run its commands on a bench."""

import re
import shlex

from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench, Ended
from ansible_collections.mailops.exchange.tests.support.playbooks.rehearsal import ROOT


def code_blocks(page: str, language: str) -> list[str]:
    """Return the blocks of a page that are in this language."""
    text = (ROOT / "docs" / page).read_text(encoding="utf-8")
    return re.findall(rf"^```{language}\n(.*?)^```", text, re.MULTILINE | re.DOTALL)


def commands(page: str) -> list[str]:
    """Return the commands for the control node."""
    return "".join(code_blocks(page, "console")).splitlines()


def run_command(lab: Bench, command: str, settings: dict[str, object]) -> Ended:
    """Run a command of the manual. ``settings``: what the reader has put into the inventory."""
    program, prompt, playbook, *words = shlex.split(command)
    options = list(zip(words[::2], words[1::2], strict=True))
    assert program == "ansible-playbook"
    assert prompt == "-k"
    assert {name for name, _ in options} <= {"-e", "--limit"}
    variables = dict(value.split("=", 1) for name, value in options if name == "-e")
    limit = dict(options).get("--limit")
    name = playbook.removeprefix("mailops.exchange.")
    return lab.run(name, limit=limit.split(",") if limit else None, extra=settings | variables)


def problems(run: Ended) -> str:
    """Return the problems of a run."""
    return " ".join(problem["what"] for problem in run.record["problems"])
