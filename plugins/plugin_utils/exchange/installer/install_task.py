# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the parts of one installation share, whoever runs its Setup."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Protocol

from ...formats.cluster_node import NodeReport
from ...formats.host import Exchange
from ...hosts.deadline import Deadline
from ...hosts.session import Session
from . import stray_files
from .installer import Installer
from .setup_job import SetupJob


class OutageWatch(Protocol):
    """Measures the outage that an installation causes."""

    @property
    def is_before_outage(self) -> bool:
        """True if the last reading has shown that Setup has not stopped Exchange yet."""

    def poll(self) -> None:
        """Read the server once."""

    def follow_restart(self) -> None:
        """Take note of a restart at the prompt, whose outage may end long before Setup begins."""


@dataclass(frozen=True)
class InstallTask:
    """One call of ``install.install``, which explains the options."""

    session: Session
    installer: Installer
    setup: SetupJob
    before: Exchange
    """The host when the task began."""
    limit: Deadline
    database_timeout: float
    package: str | None = None
    prove: Callable[[str], None] | None = None
    watch: OutageWatch | None = None
    peers: Sequence[NodeReport] = ()
    product_key: str | None = field(default=None, repr=False)

    def prove_package(self) -> str | None:
        """Return the path from which the package may run. Raises an error if the file has been replaced."""
        path = stray_files.isolate_package(self.session, self.installer, self.package) if self.package else None
        if path and self.prove is not None:
            self.prove(path)
        return path
