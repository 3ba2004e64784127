# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Installers on an Edge Transport server, where no account of the domain can log on.

The same is true for a computer with only the management tools, whose administrators may be local accounts.
"""

from ...formats.update import Update
from ...hosts.console.job_starter import SYSTEM
from ...updates.kinds import Kind

Account = tuple[str | None, str | None]
"""A name and its password."""
_EXTENDED_PROTECTION_SWITCH = "/DoNotEnableEP"


def account_for(kind: Kind, setup_account: Account) -> Account:
    """Return the account for the installer. ``setup_account``: user and password for a cumulative update.

    A security update is installed by the system, as by Windows Update [V]. The system always has full rights, unlike a
    local account that logs on from another computer. The setup of a cumulative update is meant for an administrator [V,
    Microsoft's document on unattended setup]. No source says whether the system can run it.
    """
    if kind.installs_as_system:
        return SYSTEM, None
    return setup_account


def adapt_update(update: Update) -> Update:
    """Return the update with the command line for such a server. Without a web server, there is nothing to protect."""
    if not update["command"]:
        return update.copy()
    words = [word for word in str(update["command"]).split(" ") if not word.startswith(_EXTENDED_PROTECTION_SWITCH)]
    return {**update, "command": " ".join(words)}
