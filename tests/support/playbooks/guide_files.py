# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the guides print: the files to write, the commands to type, and their output."""

import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
_TIME_OF_DAY = re.compile(r"\b\d\d:\d\d\b")
_MEASURED = re.compile(r"\b\d+ min(?: \d+ s)?\b")


def printed_blocks(page: str, heading: str, language: str) -> list[str]:
    """Return the code blocks in this language between a heading and the next one. There must be at least one."""
    section = (ROOT / page).read_text(encoding="utf-8").partition(f"# {heading}\n")[2].partition("\n##")[0]
    blocks = re.findall(rf"```{language}\n(.*?)```", section, re.DOTALL)
    assert blocks, f"{page} has no {language} block below the heading {heading!r}"
    return blocks


def printed_commands(page: str, heading: str) -> list[str]:
    """Return the commands below a heading."""
    return "".join(printed_blocks(page, heading, "console")).splitlines()


def files_of(page: str, heading: str = "The inventory") -> dict[str, str]:
    """Return the files that a section of a page tells its reader to write, by name."""
    named = (re.fullmatch(r"# (\S+)\n(.*)", block, re.DOTALL) for block in printed_blocks(page, heading, "yaml"))
    return {found[1]: found[2] for found in named if found}


def _comparable(text: str) -> str:
    """Return a text without what differs between runs: line breaks, times of day, and the record's measured minutes."""
    progress, title, record = _TIME_OF_DAY.sub("TIME", " ".join(text.split())).partition("CHANGE RECORD")
    return progress + title + _MEASURED.sub("MINUTES", record)


def missing_passages(excerpt: str, output: str) -> list[str]:
    """Return the passages of an excerpt that the output lacks, or has in another order. ``...`` separates them."""
    rest = _comparable(output)
    missing = []
    for passage in filter(None, map(str.strip, _comparable(excerpt).split("..."))):
        if passage in rest:
            rest = rest.partition(passage)[2]
        else:
            missing.append(passage)
    return missing


def assert_printed(page: str, heading: str, output: str) -> None:
    """Check that the output below a heading is an excerpt of this real output."""
    missing = missing_passages("...".join(printed_blocks(page, heading, "text")), output)
    assert not missing, f"{page} shows {missing}, but the output is:\n{output}"
