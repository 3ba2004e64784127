# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn a user's task of an upgrade command that the inventory has, and that would not run."""

from __future__ import annotations

from ...actions.delegation import SettingSource
from ...actions.setting_defaults import read_site_setting
from ...hosts.session import Session
from ...wording.upgrade_command import UNUSED_UPGRADE_COMMAND


def warn_of_unused_command(session: Session, source: SettingSource) -> None:
    """Warn if the settings have a command without its method. Ansible shows a warning only after the task."""
    if session.caller.is_ours:
        return
    command, _mistakes = read_site_setting("upgrade_command", *source)
    method, _mistakes = read_site_setting("upgrade_method", *source)
    if command and method != "command":
        session.caller.warnings.append(UNUSED_UPGRADE_COMMAND)
        if not session.read_only:
            session.progress(UNUSED_UPGRADE_COMMAND)
