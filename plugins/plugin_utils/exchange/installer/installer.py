# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Installer of an update on a host, with everything that follows from its entry in the catalogue."""

from dataclasses import dataclass
from functools import cached_property

from ...formats.host import Exchange
from ...formats.update import Update
from ...updates.kinds import Kind, kind_of
from ...updates.procedures import Procedure, procedure_for
from ...updates.programs import programs
from ..catalogue.load import is_msu, log_path
from .outcome import shows_update_or_pending_msu


@dataclass(frozen=True)
class Installer:
    """The installer of an update. ``update``: its catalogue entry; ``run_folder``: of all runs on the host."""

    update: Update
    run_folder: str

    @property
    def key(self) -> str:
        """Id of the update, as plans and operators use it."""
        return str(self.update["id"])

    @property
    def title(self) -> str:
        """Title of the update, for sentences."""
        return str(self.update["title"])

    @property
    def task(self) -> str:
        """Name of the job on the host that runs the installer."""
        return f"mailops-{self.key}"

    @cached_property
    def kind(self) -> Kind:
        """Properties of this kind of update."""
        return kind_of(self.update)

    @cached_property
    def procedure(self) -> Procedure:
        """Properties of the product that it updates."""
        return procedure_for(self.update)

    @cached_property
    def folder(self) -> str:
        """The update's own folder on the host."""
        return f"{self.run_folder}\\{self.key}"

    @cached_property
    def log(self) -> str | None:
        """Path of the installer's log on the host, or None if unknown."""
        return log_path(self.update, self.folder)

    @property
    def log_to_read(self) -> str | None:
        """The installer's log for messages: its path, or its folder if the installer chooses the name."""
        folder = self.update["log"]["folder"]
        if is_msu(self.update) and not (folder or self.log):
            return "the Setup event log (source WUSA)"
        return f"the newest file in {folder}" if folder else self.log

    @cached_property
    def programs(self) -> set[str]:
        """Image names, in lower case, of programs that run during the installation."""
        return programs(self.update)

    @property
    def minutes(self) -> float:
        """Usual duration in minutes."""
        return float(self.update["minutes"])

    @property
    def returns_early(self) -> bool:
        """True if the package returns before the programs that it has started have ended."""
        return bool(self.update["returns_early"])

    def was_blocked_by_other_installer(self, exit_code: int | None) -> bool:
        """Return whether, by its exit code, another installation prevented this one before it changed anything."""
        meaning = None if exit_code is None else self.update["exit_codes"].get(exit_code)
        return bool(meaning and meaning.get("again"))

    def is_repeated_on(self, exchange: Exchange) -> bool:
        """Return whether an interrupted installer is started again, on a host that shows this."""
        return self.kind.is_started_again(shows_update=shows_update_or_pending_msu(self.update, exchange))
