# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operator on call, who knows the manual's commands, and of the servers only what the mails say."""

from __future__ import annotations

import re
from dataclasses import dataclass, field

#: What the operator can do -> the words that ask for it. The groups are all that the operator learns.
REMEDIES = {
    "download": r"Download it into your package folder: https://\S+q=(KB\d+)",
    "download again": r"(KB\d+)\S* is incomplete, or was changed after it was signed",
    "extract": r"cabextract (\S+\.cab)",
    "confirm": r"Read them \(https://support.microsoft.com/help/(\d+)\)",
    "type": r"(?:in maintenance mode by mistake: |if nobody is, [a-z ]+\()([A-Z]\w+-\w+ (\w+)[\w ;-]*)",
}
#: Remedies that need no more than a look, or patience.
_UNDERSTOOD = (
    r"Download it from Microsoft again",
    r"Check whether the host is up",
    r"^Check the network",
    r"^Start \w+ and its Cluster service",
    r"^Wait (?:until|for) ",
    # This site has no access to the Security Update Guide, and lives with the warning.
    r"^Add Microsoft's current builds",
)
_LAST_COMMAND = r"(?:Next[^:]*|run): ansible-playbook \S+ \S+ mailops\.exchange\.(\w+)"


class CannotFollow(Exception):
    """A mail reports a failure, and its text does not say what to do about it."""


@dataclass
class Advice:
    """The requests of a mail: things to do with their arguments, and then a playbook."""

    steps: list[tuple[str, ...]] = field(default_factory=list)
    playbook: str = ""


def read(text: str) -> Advice:
    """Return what the mail of a failure asks for."""
    words = " ".join(text.split())
    advice = Advice()
    for action, pattern in REMEDIES.items():
        advice.steps += dict.fromkeys((action, *found.groups()) for found in re.finditer(pattern, words))
    for hint in re.findall(r"^ *do: (.*(?:\n {4}(?!why:|do:).*)*)", text, re.MULTILINE):
        if not any(re.search(pattern, " ".join(hint.split())) for pattern in (*REMEDIES.values(), *_UNDERSTOOD)):
            raise CannotFollow(f"the operator cannot follow this remedy: {' '.join(hint.split())}")
    commands = re.findall(_LAST_COMMAND, words)
    advice.playbook = commands[-1] if commands else ""
    if not advice.playbook:
        raise CannotFollow("the mail reports a failure, and names no command")
    return advice
