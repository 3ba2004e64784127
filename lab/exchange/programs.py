# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Exchange's own programs on a host."""

from . import modern_exchange, prerequisites
lazy from ..windows.host import Host

_FILES = ("store.exe", "mad.exe", "exsetdata.dll")


def set_exchange_files(host: Host) -> None:
    """Write Exchange's programs with the version of the installed level."""
    if host.exchange_build:
        modern_exchange.place_files(host)
        prerequisites.place_files(host)
        return
    for name in _FILES:
        path = f"{host.exchange_root}\\bin\\{name}"
        host.files.write_virtual(path, 4194304, tag={"version": host.file_version})
