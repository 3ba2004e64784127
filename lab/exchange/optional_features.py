# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Features of some hosts: databases that the store upgrades, Small Business Server 2000, parts of Exchange 5.5."""

from dataclasses import dataclass, field

lazy from ..windows.host import Host
lazy from .edge import EdgeTransport
lazy from .update_client import UpdateClient


@dataclass
class Additions:
    """The state of one host that most other hosts do not have."""

    #: Version of the store that last opened the databases.
    database_version: str = ""
    #: Minutes that a newer store takes to upgrade the databases.
    database_minutes: float = 0.0
    #: Service pack of Small Business Server 2000 itself.
    suite_service_pack: int = 0
    #: Service packs of Windows and of the suite that take effect at the next start.
    after_restart: tuple[int, int] | None = None
    #: Updates of a modern Windows that take effect at the next start.
    hotfixes_after_restart: list[str] = field(default_factory=list)
    #: Hotfix -> what follows its number in the name of its key, such as -v2.
    hotfix_endings: dict[str, str] = field(default_factory=dict)
    #: A security update, or an update up to Exchange 2003, has replaced files, and was neither completed nor rolled
    #: back.
    half_patched: bool = False
    #: Registry key of a role -> the build for which it was configured, unless that is the build of the files.
    configured_builds: dict[str, str] = field(default_factory=dict)
    #: Keys of the roles that have a watermark while Setup is unfinished. None: all of them.
    marked_roles: tuple[str, ...] | None = None
    #: A step of the service pack's Setup has failed, and no later Setup has succeeded.
    failed_step: bool = False
    #: Kind of registry mark that shows a pending restart (see `views.restart_marks`).
    restart_mark: str = "servicing"
    #: Old files of a browser wait to be deleted at the next start, and new ones after it [V, reports on such recurring
    #: marks].
    left_over: bool = False
    #: Components with a setup of their own.
    addons: list[str] = field(default_factory=list)
    #: The Performance Optimizer has run since the last service pack, or there was no service pack.
    optimized: bool = True
    #: Custom settings in `web.config` and similar files.
    site_settings: dict[str, dict[str, dict[str, str]]] = field(default_factory=dict)
    #: Mail of an Edge Transport server.
    edge: EdgeTransport | None = None
    #: Windows Update, on a host with Exchange 2013 or later.
    update_client: UpdateClient | None = None

    def waiting_hotfixes(self) -> list[str]:
        """Return the installed updates of Windows that wait for its next start."""
        of_client = self.update_client.waiting_hotfixes() if self.update_client else []
        return [*self.hotfixes_after_restart, *of_client]

    def restarted(self, host: Host) -> None:
        """Apply the changes that waited for the start of Windows."""
        replaced = self.update_client.replaced_by(self.hotfixes_after_restart) if self.update_client else set()
        host.hotfixes = [each for each in (*host.hotfixes, *self.hotfixes_after_restart) if each not in replaced]
        host.hotfix_times |= dict.fromkeys(self.hotfixes_after_restart, host.world.clock.now())
        self.hotfixes_after_restart = []
        self.restart_mark = "servicing"
        if self.update_client is not None:
            self.update_client.restarted()
        if self.after_restart is not None:
            windows, self.suite_service_pack = self.after_restart
            host.os_service_pack = max(host.os_service_pack, windows)
            self.after_restart = None
