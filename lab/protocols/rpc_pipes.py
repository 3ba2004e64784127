# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Named pipes of a host, and the interfaces behind each."""

from . import rpc_svcctl_changes
from .rpc_eventlog import EVENTLOG
from .rpc_interface import Interface
from .rpc_lsarpc import LSARPC
from .rpc_samr import SAMR
from .rpc_shutdown import INITSHUTDOWN
from .rpc_srvsvc import SRVSVC, WKSSVC
from .rpc_svcctl import SVCCTL
from .rpc_winreg import WINREG
lazy from ..windows.host import Host

#: Module that adds operations to the interface of the service control manager.
PARTS = (rpc_svcctl_changes,)
PIPES: dict[str, list[Interface]] = {
    "eventlog": [EVENTLOG],
    "initshutdown": [INITSHUTDOWN],
    "lsarpc": [LSARPC],
    "samr": [SAMR],
    "srvsvc": [SRVSVC],
    "svcctl": [SVCCTL],
    "winreg": [WINREG],
    "wkssvc": [WKSSVC],
}
#: Pipes that exist only while a service runs. On NT 4.0, winreg belongs to Windows itself.
_SERVICES = {"eventlog": "Eventlog", "winreg": "RemoteRegistry"}


def interfaces_of(host: Host, pipe: str) -> list[Interface]:
    """Return the interfaces behind a pipe, or an empty list if the host does not have that pipe now."""
    service = _SERVICES.get(pipe)
    if pipe == "winreg" and host.os == "nt4":
        service = None
    if service is not None and not host.service_running(service):
        return []
    if pipe == "initshutdown" and host.os == "nt4":
        return []
    return PIPES.get(pipe, [])
