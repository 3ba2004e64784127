# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The needs of the update windows-updates: the collection ansible.windows, and a connection for its modules."""

from typing import Any

from ansible.plugins.loader import action_loader

from ..exchange.catalogue.load import builtin_updates
from ..formats.update import Update
from ..updates.task_updates import WINDOWS_UPDATES

MODULE = "ansible.windows.win_updates"


def is_called_by(update: Update) -> bool:
    """Return whether an update calls win_updates."""
    return bool(update.get("client")) and update.get("client") == builtin_updates()[WINDOWS_UPDATES]["client"]


def find_obstacle(update: Update, connection: Any) -> tuple[str, str] | None:
    """Return why an update cannot call win_updates on a host, and what to do, or None if it can or does not call it.

    ``connection``: the collection's connection to the host.
    """
    if not is_called_by(update):
        return None
    if not action_loader.find_plugin_with_context(MODULE).resolved:
        return f"the module {MODULE} is not installed", "Install it: ansible-galaxy collection install ansible.windows"
    if getattr(connection, "beside", None) is None:
        return (
            f"{MODULE} cannot run over the connection {connection.transport}",
            "For port 5985, set ansible_connection: psrp, ansible_psrp_protocol: http, and ansible_psrp_auth: kerberos"
            " or ntlm. Without the protocol, psrp uses https on port 5986. This collection works with psrp, winrm or"
            " ssh.",
        )
    return None
