# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The commands in a run's mail. Each works after a fresh logon, in any folder."""

import shlex
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from ..reports.next_step import NextStep
from ..wording.advice import APPLY, SAME
from ..wording.commands import quote_word
from .last_resort import is_proxy_with_logon

_OUTSIDE_OF_WINDOW = (
    "Outside of the maintenance window, apply returns servers to service, and waits for the next weekly window."
)


@dataclass(frozen=True)
class Service:
    """The service that has run.

    ``unit``: such as exchange@apply.service. ``command``: its words before the name of the playbook.
    ``next_update``: when the timer starts ``apply`` next, if that is known.
    """

    unit: str
    machine: str
    account: str
    folder: str
    command: Sequence[str]
    next_update: datetime | None = None

    @property
    def playbook(self) -> str:
        """The playbook that it has run."""
        return self.unit.partition("@")[2].removesuffix(".service")

    def describe_step(self, step: NextStep) -> list[str]:
        """Return the lines that tell the next step. The service runs it if it can, because then a mail follows."""
        playbook = self.playbook if step.playbook == SAME else step.playbook
        if step.playbook == APPLY and step.limit and not step.variables:
            # The service takes no limit. Its update is the one that was interrupted.
            step = replace(step, limit=None, remark="in its window, this updates all servers that are due")
        if options := step.command.options:
            return self.describe_playbook(step.heading, playbook, options)
        unit = f"{self.unit.partition('@')[0]}@{playbook}"
        lines = [f"{step.heading} as root on {self.machine}:", f"systemctl start --no-block {shlex.quote(unit)}"]
        if playbook == APPLY:
            lines += ["", _OUTSIDE_OF_WINDOW]
        return lines

    def describe_playbook(self, heading: str, playbook: str, options: Sequence[str]) -> list[str]:
        """Return the lines that tell how to run a playbook by hand."""
        # A unit of release 1.4.0 may have a proxy with a password.
        words = []
        for word in self.command:
            name, _equals, value = word.partition("=")
            if not is_proxy_with_logon(name, value):
                words.append(word)
        words += [f"mailops.exchange.{playbook}", *options]
        command = f"cd {quote_word(self.folder)} && {' '.join(map(quote_word, words))}"
        return [f"{heading} as {self.account} on {self.machine}:", command]
