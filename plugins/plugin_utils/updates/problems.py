# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Problems that prevent a plan, collected and reported at once, each with its remedy."""

from ..formats.host import HostFacts
from ..formats.rules import Name


def why_not_read(facts: HostFacts | None) -> tuple[str, str]:
    """Return why a host was not read, and what to do, in the words of the original error.

    ``facts``: the host's data with ``unreachable`` and ``remedy``. It is empty if the host has dropped out of the run
    before.
    """
    reason = facts.get("unreachable") if facts else None
    if not reason:
        return "an earlier task failed for it", "Follow the message of that task."
    # Ansible puts these words before the message of the connection.
    message = reason if isinstance(reason, str) else "it returned nothing"
    remedy = facts.get("remedy") if facts else None
    return message.removeprefix("Task failed: "), remedy or "Fix this, so that the host can be read."


def problem(host: str, what: str, remedy: str, rule: Name | None = None) -> dict[str, str]:
    """Return a problem of ``host`` ("": of none in particular). ``rule``: the rule that it breaks, if any."""
    row = {"host": host, "what": what, "remedy": remedy}
    if rule:
        row["rule"] = rule
    return row


class NoPlan(Exception):
    """No plan can be made from the data. Nothing has been changed.

    ``message``: one sentence. ``remedy``: what to do. ``problems``: each with ``host``, ``what`` and ``remedy``.
    ``heading``: what replaces the message where all problems are listed.
    """

    def __init__(
        self, message: str, remedy: str = "", problems: list[dict[str, str]] | None = None, *, heading: str = ""
    ) -> None:
        """Keep the sentences and the problems."""
        super().__init__(message)
        self.message = message
        self.remedy = remedy
        self.problems = problems or []
        self.heading = heading


class Problems:
    """A collection of problems without repetitions."""

    def __init__(self) -> None:
        """Start without problems."""
        self.found: list[dict[str, str]] = []

    def add(self, host: str, what: str, remedy: str, rule: Name | None = None) -> None:
        """Add a problem of ``host`` ("": of none in particular). ``rule``: the rule that it breaks, if any."""
        new = problem(host, what, remedy, rule)
        if new not in self.found:
            self.found.append(new)

    def stop_if_any(self) -> None:
        """Raise NoPlan with all problems, sorted by host, if there are any."""
        if not self.found:
            return
        problems = sorted(self.found, key=lambda row: (row["host"], row["what"]))
        first = problems[0]
        host_prefix = f"{first['host']}: " if first["host"] else ""
        if len(problems) == 1:
            raise NoPlan(f"No plan can be made. {host_prefix}{first['what']}", first["remedy"], problems)
        heading = f"No plan can be made: {len(problems)} problems were found."
        message = f"{heading} The first: {host_prefix}{first['what']}"
        raise NoPlan(message, "See `problems` for what to do about each.", problems, heading=heading)
