# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether the inventory's upgrade command would run, while the virtual server still has mail."""

from ...actions.delegation import SettingSource
from ...actions.settings.setting_defaults import read_site_setting
from ...hosts.console.commands import check_single_line
from ...hosts.errors import Refused
from ...hosts.session import Session
from ...rolling.data_format import Plan
from ...wording.upgrade_command import UNUSED_UPGRADE_COMMAND
from ..exchange.installer.virtual_server import fill_command

_STEP = "upgrade_virtual_server"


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


def check_command_before_outage(session: Session, source: SettingSource, group: str) -> None:
    """Raise Refused if a run would take a virtual server offline for a command that cannot run.

    The plan refuses such a command, but a rerun still finishes an interrupted node, which ends with this outage.
    """
    command, _mistakes = read_site_setting("upgrade_command", *source)
    if not (command and session.caller.is_ours and _plan_runs_command(source, group)):
        return

    try:
        line = fill_command(command, group, "", "")
        session.check_text(line)
        if session.uses_console_programs:
            check_single_line(line)
    except Refused as error:
        raise Refused(
            f"{group} stays online, because mailops_exchange_upgrade_command cannot run: {error.message}",
            remedy=error.remedy or "Correct the command.",
        ) from None


def _plan_runs_command(source: SettingSource, group: str) -> bool:
    """Return whether the run upgrades a virtual server with the command. Custom tasks may do without it."""
    plan: Plan | None = source.templar.template(source.variables.get("exchange_roll_current"))
    step_tasks, _mistakes = read_site_setting("step_tasks", *source)
    if not plan or plan["by_hand"]["upgrade"] or _STEP in (step_tasks or {}):
        return False
    return any(step["step"] == _STEP and step["object"] == group for step in plan["steps"])
