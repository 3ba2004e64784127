# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The operator on call, who knows the manual's commands, and of the servers only what the mails say."""

import re
from dataclasses import dataclass, field

from ansible_collections.mailops.exchange.tests.year.control_node import Mail

#: What the operator can do -> the words that ask for it. The groups are all that the operator learns.
REMEDIES = {
    "download": r"(?:Download it into your package folder:|\(KB\d+\):|the \.msp from) https://\S+q=(KB\d+)",
    "download again": r"(KB\d+)\S* is incomplete, or was changed after it was signed",
    "extract": r"cabextract (\S+\.cab)",
    "start": r"Unless that is intended, type on (\w+): (Start-Service [\w ;-]*)",
    "type": r"(?:in maintenance mode by mistake: |if nobody is, [a-z ]+\()([A-Z]\w+-\w+ (\w+)[\w ;$-]*)",
}
#: Remedies that need no more than a look, or patience.
_UNDERSTOOD = (
    r"Download it from Microsoft again",
    r"^Read them \(https://support.microsoft.com/help/\d+\)",
    r"(?i)check (?:whether|that) the (?:host|server) is up",
    r"(?i)^check the network",
    r"^Start \w+ and its Cluster service",
    r"^Wait (?:until|for) ",
    r"^Let a run complete",
    r"^The playbook apply makes these checks",
    # This site overrides the check backup_system_state. After an installer has started, it is a warning instead.
    r"^Back up Windows with its system state",
)
_CONFIRM = r"^cd .* mailops\.exchange\.confirm .*$"
_START = r"^systemctl start --no-block \S+@(\w+)$"


class CannotFollow(Exception):
    """A mail reports a failure, and its text does not say what to do about it."""


@dataclass
class Advice:
    """The requests of a mail: things to do with their arguments, and then a playbook."""

    steps: list[tuple[str, ...]] = field(default_factory=list)
    playbook: str = ""


def read(mail: Mail) -> Advice:
    """Return what the mail of a failure asks for. The operator copies commands from the body alone."""
    words = " ".join(mail.text.split())
    advice = Advice()
    for action, pattern in REMEDIES.items():
        advice.steps += dict.fromkeys((action, *found.groups()) for found in re.finditer(pattern, words))
    advice.steps += [("confirm", command) for command in re.findall(_CONFIRM, mail.body, re.MULTILINE)]
    for hint in _hints(mail):
        if not any(re.search(pattern, hint) for pattern in (*REMEDIES.values(), *_UNDERSTOOD)):
            raise CannotFollow(f"the operator cannot follow this remedy: {hint}")
    commands = re.findall(_START, mail.body, re.MULTILINE)
    if not commands:
        raise CannotFollow("the mail reports a failure, and names no command")
    advice.playbook = commands[-1]
    return advice


def _hints(mail: Mail) -> list[str]:
    """Return the remedies of the preflight checks, and all those of ``ready``."""
    hints = re.findall(r"^ *do: (.*(?:\n {4}(?!why:|do:).*)*)", mail.output, re.MULTILINE)
    if mail.playbook == "ready" or "The last lines say what has failed" in " ".join(mail.output.split()):
        hints += re.findall(r"^What to do: (.*)", mail.body, re.MULTILINE)
    return [" ".join(hint.split()) for hint in hints]
