# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The name by which Exchange's cmdlets are aimed at a server."""

from pathlib import Path

from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.maintenance.maintenance_base import (
    identify_server,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.exchange.state_files.server_record import (
    MAINTENANCE,
    write_entries,
)
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.wmi.session import WindowsSession
from ansible_collections.mailops.exchange.tests.support.sessions.winrm_lab import TODAY, begin, opened


def test_the_state_file_does_not_choose_the_server(tmp_path: Path) -> None:
    """An administrator of one server can write it."""
    lab = begin(tmp_path, system=TODAY)
    try:
        with opened(lab, WindowsSession) as session:
            write_entries(session, {MAINTENANCE: {"name": "EX2", "offline": True}})
            assert identify_server(session)[0] == "N1"
            # A name that the inventory confirms needs no registry.
            session.host = "ex2.contoso.example"
            assert identify_server(session)[0] == "EX2"
    finally:
        lab.stop()
