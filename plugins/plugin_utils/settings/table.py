# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One row for each setting: its scope, and the part of a run that reads it.

Its type, default and description are in the argument specs of the role exchange_roll.
"""

from enum import Enum, auto


class Scope(Enum):
    """The servers for which one value counts."""

    RUN = auto()
    """All of them. It is read once: by the plan, or by a task with ``run_once``."""
    SERVER = auto()
    """Each server can have its own value."""


class Reader(Enum):
    """The part of a run that reads a setting. That decides whether a user's play with a role may have another value."""

    START = auto()
    """Only the plays before the role. The role's play need not have the setting, but cannot change it."""
    CHECKS = auto()
    """Like ``START``, and the preflight checks get it: ``view.setting(name)`` is the value of the checked server."""
    ROLE = auto()
    """Only the role, so its play decides."""
    ROLE_AND_WARNINGS = auto()
    """Like ``ROLE``. The preflight checks get it, too. Most only warn, because the role's play may still give it."""
    ROLE_AND_OTHERS = auto()
    """The role, and other parts of the run. Any difference is a mistake."""
    OTHER = auto()
    """The setting is for another playbook or the record, or is the answer of custom tasks. It is not compared."""


ROWS: dict[str, tuple[Scope, Reader]] = {
    "addon_commands": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "addon_source": (Scope.SERVER, Reader.ROLE),
    "addons": (Scope.RUN, Reader.START),
    "approved_plan": (Scope.RUN, Reader.START),
    "ask": (Scope.RUN, Reader.START),
    "backup_age": (Scope.RUN, Reader.START),
    "backup_timeout": (Scope.RUN, Reader.START),
    "canary": (Scope.RUN, Reader.START),
    "catalogue": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "clock_tolerance": (Scope.SERVER, Reader.CHECKS),
    "cmdlets": (Scope.SERVER, Reader.ROLE),
    "components_failure": (Scope.SERVER, Reader.ROLE),
    "connector": (Scope.RUN, Reader.START),
    "connector_command": (Scope.SERVER, Reader.ROLE),
    "connector_maps": (Scope.SERVER, Reader.ROLE),
    "connector_method": (Scope.SERVER, Reader.ROLE),
    "connector_shipped_maps": (Scope.SERVER, Reader.ROLE),
    "connector_source": (Scope.SERVER, Reader.ROLE),
    "controller_timeout": (Scope.RUN, Reader.START),
    "controllers": (Scope.RUN, Reader.START),
    "copies_failure": (Scope.SERVER, Reader.ROLE),
    "copies_left": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "copy_medium": (Scope.SERVER, Reader.START),
    "copy_timeout": (Scope.SERVER, Reader.START),
    "database_timeout": (Scope.SERVER, Reader.ROLE),
    "databases_failure": (Scope.SERVER, Reader.ROLE),
    "databases_home": (Scope.RUN, Reader.START),
    "dead_members": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "directory": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "directory_controllers": (Scope.RUN, Reader.START),
    "directory_preparation": (Scope.RUN, Reader.START),
    "disk_space": (Scope.SERVER, Reader.CHECKS),
    "drain_timeout": (Scope.SERVER, Reader.ROLE),
    "elsewhere_timeout": (Scope.RUN, Reader.START),
    "events_failure": (Scope.SERVER, Reader.ROLE),
    "failover_test": (Scope.RUN, Reader.START),
    "front_end": (Scope.SERVER, Reader.START),
    "front_ends_done": (Scope.RUN, Reader.START),
    "group_timeout": (Scope.SERVER, Reader.ROLE),
    "health_failure": (Scope.SERVER, Reader.ROLE),
    "home": (Scope.RUN, Reader.START),
    "hooks": (Scope.SERVER, Reader.ROLE),
    "hooks.after_run": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "hooks.after_wave": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "hooks.always": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "hooks.before_run": (Scope.RUN, Reader.START),
    "hooks.before_wave": (Scope.RUN, Reader.ROLE),
    "hosts": (Scope.RUN, Reader.START),
    "install_timeout": (Scope.SERVER, Reader.ROLE),
    "interfering_services": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "internet_facing": (Scope.SERVER, Reader.START),
    "join_timeout": (Scope.SERVER, Reader.ROLE),
    "keep_services": (Scope.SERVER, Reader.ROLE),
    "lanes": (Scope.RUN, Reader.START),
    "language": (Scope.SERVER, Reader.START),
    "load_balanced": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "mail_failure": (Scope.SERVER, Reader.ROLE),
    "mail_port": (Scope.SERVER, Reader.ROLE),
    "mail_test": (Scope.SERVER, Reader.ROLE),
    "max_virtual_servers": (Scope.RUN, Reader.START),
    "members_at_once": (Scope.RUN, Reader.START),
    "metrics": (Scope.RUN, Reader.OTHER),
    "optimizer": (Scope.SERVER, Reader.ROLE_AND_WARNINGS),
    "optimizer_timeout": (Scope.SERVER, Reader.ROLE),
    "overrides": (Scope.RUN, Reader.START),
    "passive_cluster_service": (Scope.RUN, Reader.START),
    "product_key": (Scope.SERVER, Reader.ROLE_AND_WARNINGS),
    "queue_timeout": (Scope.SERVER, Reader.ROLE),
    "reach_timeout": (Scope.SERVER, Reader.ROLE),
    "records": (Scope.RUN, Reader.START),
    "rehearsal": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "rehearsed": (Scope.RUN, Reader.START),
    "replication_timeout": (Scope.RUN, Reader.START),
    "restart_timeout": (Scope.SERVER, Reader.ROLE),
    "rotation": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "rotation_join_tasks": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "rotation_leave_tasks": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "rotation_state": (Scope.SERVER, Reader.OTHER),
    "rotation_state_tasks": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "service_timeout": (Scope.SERVER, Reader.ROLE),
    "set_failure": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "setup_method": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "setup_password": (Scope.SERVER, Reader.ROLE),
    "setup_trial": (Scope.SERVER, Reader.START),
    "setup_user": (Scope.SERVER, Reader.ROLE),
    "share": (Scope.SERVER, Reader.OTHER),
    "share_password": (Scope.SERVER, Reader.ROLE),
    "share_user": (Scope.SERVER, Reader.ROLE),
    "shell": (Scope.SERVER, Reader.ROLE),
    "show_plan": (Scope.RUN, Reader.START),
    "sites_at_once": (Scope.RUN, Reader.START),
    "snap_in": (Scope.SERVER, Reader.ROLE),
    "standby_copies": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "start_after": (Scope.RUN, Reader.START),
    "statements": (Scope.RUN, Reader.START),
    "step_tasks": (Scope.SERVER, Reader.ROLE),
    "step_tasks.export_schema_maps": (Scope.SERVER, Reader.START),
    "step_tasks.note_databases": (Scope.SERVER, Reader.START),
    "step_tasks.note_owners": (Scope.SERVER, Reader.START),
    "step_tasks.prepare_directory": (Scope.SERVER, Reader.START),
    "step_tasks.save_tuning": (Scope.SERVER, Reader.START),
    "step_tasks.stage_package": (Scope.SERVER, Reader.START),
    "stop_after": (Scope.RUN, Reader.START),
    "take_over": (Scope.RUN, Reader.START),
    "ticket": (Scope.RUN, Reader.OTHER),
    "update": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "upgrade_command": (Scope.SERVER, Reader.ROLE),
    "upgrade_method": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "upgrade_timeout": (Scope.SERVER, Reader.ROLE),
    "verify_package": (Scope.SERVER, Reader.ROLE_AND_OTHERS),
    "web_failure": (Scope.SERVER, Reader.ROLE),
    "web_port": (Scope.SERVER, Reader.ROLE),
    "width": (Scope.RUN, Reader.START),
    "windows_accept": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "windows_categories": (Scope.RUN, Reader.ROLE_AND_OTHERS),
    "windows_reject": (Scope.RUN, Reader.ROLE_AND_OTHERS),
}
"""By name without the prefix. A key of a setting has a row if it differs from the setting. The settings of the
connections have none: they count for each server, and each play uses its own."""

RUN_SETTINGS = frozenset(path for path, (scope, _reader) in ROWS.items() if scope is Scope.RUN)


def read_by(*readers: Reader) -> frozenset[str]:
    """Return the settings, and keys of settings, that have one of these readers."""
    return frozenset(path for path, (_scope, reader) in ROWS.items() if reader in readers)
