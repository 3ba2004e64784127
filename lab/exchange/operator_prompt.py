# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the operator reads in the note with which a run calls him."""

import re
from dataclasses import dataclass

NOTE = "WAITING-FOR-OPERATOR.txt"
#: The command with which he reports a failure, typed at a command prompt of the server.
_REPORT = re.compile(r"^\s*echo .*> *(C:\\\S+)\s*$", re.MULTILINE)
#: The command that stops Exchange 5.5 before its Setup [V, Q235978], or a mail scanner.
_STOP = re.compile(r'net stop (?:"([^"]+)"|(\S+)) /yes')
#: The command for a Setup whose success the server cannot prove. Release 2.0.0 has it in words.
_MARKS = re.compile(r"the run still waits, (?:delete|confirm that[^:]*: del) (\w:\\\S*\w(?:(?: and)? \w:\\\S*\w)*)")
#: The command with which he confirms a good Setup, whether or not the run waits.
_CONFIRMATION = re.compile(r"(?<!still waits, )confirm that[^:]*: del((?: \w:\\\S+)+)")
_OWNS_GROUP = re.compile(r"Begin only while \S+ owns the Exchange group")
_PAUSED = re.compile(r"wait until the run has paused the service (\w+)")


@dataclass(frozen=True)
class Prompt:
    """The text of a note, and the folder on the server that has it."""

    folder: str
    text: str

    def values(self, name: str) -> list[str]:
        """Return the values of the lines ``name: value``."""
        lines = self.text.splitlines()
        return [line.partition(":")[2].strip() for line in lines if line.lower().startswith(f"{name}:")]

    @property
    def report_file(self) -> str:
        """The file in which he reports a failure, or an empty text."""
        found = _REPORT.search(self.text)
        return found[1] if found else ""

    @property
    def services_to_stop(self) -> list[str]:
        """The services that he has to stop before Setup, in their order."""
        return [quoted or plain for quoted, plain in _STOP.findall(self._in_one_line)]

    @property
    def says_to_unpack(self) -> bool:
        """True if he is told that the package is not Setup itself."""
        return "Unpack the package" in self._in_one_line

    @property
    def wants_cluster_service_stopped(self) -> bool:
        """True if he must not begin while the Cluster service runs."""
        return "Begin only while the Cluster service is stopped" in self._in_one_line

    @property
    def wants_group_on_node(self) -> bool:
        """True if he must not begin while another node owns the group of Exchange."""
        return bool(_OWNS_GROUP.search(self._in_one_line))

    @property
    def services_to_be_paused(self) -> list[str]:
        """The services for whose pause he has to wait after a restart."""
        return _PAUSED.findall(self._in_one_line)

    @property
    def marks(self) -> list[str]:
        """The files that he deletes if the run still waits after a good Setup."""
        found = _MARKS.search(self._in_one_line)
        return found[1].replace(" and ", " ").split() if found else []

    @property
    def confirmations(self) -> list[str]:
        """The files that he deletes after a good Setup."""
        return [file for files in _CONFIRMATION.findall(self._in_one_line) for file in files.split()]

    @property
    def _in_one_line(self) -> str:
        return " ".join(self.text.split())
