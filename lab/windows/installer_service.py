# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service of Windows Installer, as other programs see it during and after an installation.

A mark exists during an installation, and stays after one that was interrupted. It is a registry key [V, the page on
Msizap], or since Server 2016 a file [I, published logs]. The service continues for some minutes after each
installation [R]. The events of a transaction: [V, published event logs].
"""

from collections.abc import Iterator
from contextlib import contextmanager

from .systems import TODAY
lazy from .host import Host

SERVICE = "msiserver"
LINGERS = 600.0
IN_PROGRESS = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\InProgress"


def mark_file(host: Host) -> str:
    """Return the path of the file that marks an installation."""
    return rf"{host.system_root}\Installer\inprogressinstallinfo.ipi"


def begin_installation(host: Host) -> None:
    """Start the service, and mark the installation as the host's ``setup.mark`` says."""
    host.service_manager.set_at_once(SERVICE, "running", "windows")
    if host.setup.get("mark") == "key" or host.os not in TODAY:
        host.registry.set(IN_PROGRESS, "", "REG_SZ", r"C:\Windows\Installer\1a2b.ipi")
    else:
        host.files.make_dirs(rf"{host.system_root}\Installer")
        host.files.write(mark_file(host), b"ipi")


def end_installation(host: Host) -> None:
    """Remove the mark, unless the service was cut off. The service ends when it has been idle for a while."""

    def stop_if_idle() -> None:
        if not _has_mark(host):
            host.service_manager.set_at_once(SERVICE, "stopped", "windows")

    if not host.service_running(SERVICE) or not _has_mark(host):
        return
    if host.registry.exists(IN_PROGRESS):
        host.registry.delete(IN_PROGRESS)
    if host.files.exists(mark_file(host)):
        host.files.delete(mark_file(host))
    host.world.clock.after(LINGERS, stop_if_idle)


def cut_off(host: Host) -> None:
    """End the service if it is installing. The mark stays, and no result is logged [I]."""
    if host.service_running(SERVICE) and _has_mark(host):
        host.service_manager.set_at_once(SERVICE, "stopped", "killed")


@contextmanager
def transaction(host: Host, package: str, client: int) -> Iterator[None]:
    """Install during the block, with the mark and the events. ``client``: the id of the process that asks for it."""

    def log(number: int, verb: str) -> None:
        text = f"{verb} a Windows Installer transaction: {package}. Client Process Id: {client}."
        if host.setup.get("events", True):
            host.log_event("Application", "MsiInstaller", number, "information", text, [package, str(client)])

    begin_installation(host)
    log(1040, "Beginning")
    try:
        yield
    finally:
        if host.service_running(SERVICE):
            log(1042, "Ending")
        end_installation(host)


def _has_mark(host: Host) -> bool:
    return host.registry.exists(IN_PROGRESS) or host.files.exists(mark_file(host))
