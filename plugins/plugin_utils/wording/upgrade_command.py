# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The warning of the plan and the modules for a command that upgrades no virtual server."""

UNUSED_UPGRADE_COMMAND = (
    "mailops_exchange_upgrade_command is set, but runs only with the method command. Otherwise a virtual server stays"
    " offline until an operator has upgraded it. Set mailops_exchange_upgrade_method: command, or remove the command."
)
