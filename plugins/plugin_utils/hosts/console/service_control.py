# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Dependent services and start types, by sc.exe."""

import re

from ...formats.states import StartSetting
from ..errors import CommandFailed, Refused, Unreadable
from . import output as console
from .commands import command, quote
lazy from ..session import Session

# sc.exe's own words ("start= demand") [V].
WORDS = {
    "auto": "auto",
    "delayed": "delayed-auto",
    "manual": "demand",
    "disabled": "disabled",
    "boot": "boot",
    "system": "system",
}
# sc.exe's own buffer has 1 KB. This is the maximum that Server 2003 without a service pack accepts [R].
_BUFFER_BYTES = 65535
_TITLE_ROW = re.compile(r"^(?! )[^:\n]+:[ \t]*(\S[^\n]*)$")


def dependents(session: Session, name: str) -> list[str]:
    """Return the names of dependent services, running or not, in the order of the service control manager.

    That is the reverse of their start order (EnumDependentServices [V]). Raises CommandFailed if the service does not
    exist, and Unreadable if the output has another form.
    """
    output = session.run(f"sc enumdepend {quote(name)} {_BUFFER_BYTES}", changes=False)
    if output.exit_code != 0:
        raise CommandFailed(
            f"what depends on the service {name} of {session.host} cannot be read: error {output.exit_code}, "
            f"{console.first_line(output.text)}",
            exit_code=output.exit_code,
            output=output.text,
            service=name,
        )
    return parse_dependents(output.stdout)


def parse_dependents(text: str) -> list[str]:
    """Return the services in the output of ``sc enumdepend``: the first title row of each block with two numbers.

    The titles are translated, so only the form counts: a row that begins with a word in the first column and has a
    colon, in a block that also has the rows of a service's type and state. Raises Unreadable if the first line has
    another number of services.
    """
    names = []
    for block in re.split(r"\n[ \t]*\n", console.normalise_newlines(text)):
        lines = block.strip("\n").split("\n")
        rows = [line for line in lines if console.SERVICE_ROW.match(line)]
        title = next((match for match in map(_TITLE_ROW.match, lines) if match), None)
        if title and len(rows) >= 2:
            names.append(title[1].rstrip(" \t"))
    announced = re.match(r"[^=\n]*=\s*(\d+)", console.first_line(text))
    if announced and int(announced[1]) != len(names):
        raise Unreadable(f"sc.exe lists {announced[1]} dependent services, but only {len(names)} can be read")
    return names


def set_start_type(session: Session, name: str, start_type: StartSetting) -> None:
    """Change the start type of a service. Raises Refused for a type that is not in ``WORDS``, and CommandFailed."""
    word = WORDS.get(start_type)
    if word is None:
        raise Refused(f"{start_type} is not a service start type; use one of {', '.join(WORDS)}")
    # sc.exe needs a blank after "start=" [V].
    line = command("sc", "config", quote(name), "start=", word)
    session.retry_if_lost(lambda: session.change(line, f"setting the start type of the service {name} to {start_type}"))
