# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A detached job that counts how often it has run."""

from ansible_collections.mailops.exchange.lab.rehearsal.simulation import Lab
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.jobs import Job
from ansible_collections.mailops.exchange.plugins.plugin_utils.hosts.winrm.session import WinrmSession

FOLDER = "C:\\mailops\\exchange2003-sp2"
LINES = [
    ">>C:\\runs.txt echo run",
    "ping -n 120 127.0.0.1 >nul",
    ">>C:\\setup.log echo [10:00:00] FileInUse:: Added to FileList: store.exe",
    "cmd /c exit 3010",
]


def start(lab: Lab, job: Job) -> None:
    job.start(LINES, f"{lab.world.prefix}\\exsetup", lab.password("exsetup"), "C:\\setup.log")


def runs(session: WinrmSession) -> str | None:
    return session.read_text("C:\\runs.txt")
