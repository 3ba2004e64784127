# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installers of Windows Installer, and the doctor's readings."""

from ansible_collections.mailops.exchange.lab.windows import installer_service
from ansible_collections.mailops.exchange.lab.windows.environment import SYSTEM
from ansible_collections.mailops.exchange.tests.release.comparison import Command, Row
from ansible_collections.mailops.exchange.tests.support.estates.for_guards import PAIR, SINGLE
from ansible_collections.mailops.exchange.tests.support.playbooks.bench import Bench

PREFLIGHT = {"preflight": Command("preflight")}
DOCTOR = {"doctor": Command("doctor", limit=["ex2"])}


def mark_an_installation(lab: Bench) -> None:
    installer_service.begin_installation(lab.world.hosts["ex2"])


def start_a_patch(lab: Bench) -> None:
    lab.world.hosts["ex2"].spawn("msiexec.exe", SYSTEM, command=r"msiexec.exe /p C:\Temp\su.msp")


def hold(lab: Bench) -> None:
    assert lab.run("maintenance", limit=["ex2"], extra={"maintenance": "entered"}).status == 0


ROWS = {
    "the_mark_of_an_installation_alone": Row(SINGLE, mark_an_installation, commands=PREFLIGHT),
    "a_patch_that_may_be_exchanges": Row(
        SINGLE,
        start_a_patch,
        commands=PREFLIGHT,
    ),
    "the_doctor_on_a_member_in_maintenance_mode": Row(PAIR, hold, commands=DOCTOR),
    "the_doctor_on_a_dag_that_cannot_be_read": Row(
        PAIR,
        commands=DOCTOR,
        faults=[{"host": "ex2", "on": "answer Get-MailboxDatabaseCopyStatus Status", "do": "missing", "times": 99}],
    ),
}
