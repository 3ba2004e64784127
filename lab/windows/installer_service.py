# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service of Windows Installer, as other programs see it during and after an installation.

A registry key exists during an installation, and stays after one that was interrupted [V, Microsoft's page on Msizap].
The service continues for some minutes after each installation [R].
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .host import Host

SERVICE, LINGERS = "msiserver", 600.0
IN_PROGRESS = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\InProgress"


def begin_installation(host: Host) -> None:
    """Start the service, and mark the installation in the registry."""
    host.service_manager.set_at_once(SERVICE, "running", "windows")
    host.registry.set(IN_PROGRESS, "", "REG_SZ", r"C:\Windows\Installer\1a2b.ipi")


def end_installation(host: Host) -> None:
    """Remove the mark, unless the service was cut off. The service ends when it has been idle for a while."""

    def stop_if_idle() -> None:
        if not host.registry.exists(IN_PROGRESS):
            host.service_manager.set_at_once(SERVICE, "stopped", "windows")

    if host.service_running(SERVICE) and host.registry.exists(IN_PROGRESS):
        host.registry.delete(IN_PROGRESS)
        host.world.clock.after(LINGERS, stop_if_idle)
