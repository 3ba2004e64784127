# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An administrator's desktop session, which is only disconnected: its programs run until the next restart.

Since Server 2016 each user has services of his own, whose names end with a suffix that changes at each logon [V,
exported services]. An administrator logs on again after a restart, so that they return under other names [R].
"""

from ..tables import table
from .service_list import service_of, windows_today
from .systems import TODAY
lazy from .host import Host

#: Seconds between the start of Windows and the next logon.
_LOOKS_IN = 600.0
_CONSOLE = "mmc.exe"


def log_on(host: Host, *, console: bool = True) -> None:
    """Log an administrator on. ``console``: a management console is left open."""
    if host.os not in TODAY:
        return
    host.desktops += 1
    suffix = f"{host.numbers.randrange(0x20000, 0x4000000):x}"
    for row in windows_today(host.os):
        if row.get("per_user"):
            own = {key: f"{row[key]}_{suffix}" for key in ("name", "display")}
            host.services[own["name"]] = service = service_of(row | own)
            service.per_user = True
            if service.start_type == "auto":
                host.service_manager.set_at_once(service.name, "running", "boot")
    for image in table("windows_today")["desktop"]:
        if console or image != _CONSOLE:
            host.spawn(image, f"{host.world.prefix}\\exadmin", "interactive", session=host.desktops + 1)


def look_in_later(host: Host) -> None:
    """Let an administrator log on some minutes after a restart, and leave no console open."""
    booted = host.boot_time

    def arrive() -> None:
        if host.up and host.boot_time == booted:
            log_on(host, console=False)

    if host.os in TODAY:
        host.world.clock.at(host.world.clock.time + _LOOKS_IN, arrive, awaited=False)
