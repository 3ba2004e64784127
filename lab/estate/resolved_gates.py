# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Change an estate as if an administrator had resolved what closes its gates.

A model that was captured days before the run has pending restarts, open consoles and old backups. They would stop the
run on the model, but not the real one, because the gates have them resolved first.
"""

import copy
from collections.abc import Collection
from typing import Any

from .limits import Estate

_YEAR = 8760
_USUAL_BACKUPS = {"databases": 6, "system_state": 6, "controllers": 6}
_BACKUPS = ("backup_databases", "backup_system_state", "backup_controllers", "backup_running")
_PROGRAMS = ("setup_running", "open_files", "interfering_services", "backup_running")
#: Gate -> the settings of a host with which it is open.
_HOSTS: dict[str, dict[str, Any]] = {
    **{gate: {"processes": []} for gate in _PROGRAMS},
    **{gate: {"lacks": []} for gate in ("prerequisites", "installer_packages")},
    **{gate: {"node_state": "up"} for gate in ("cluster_nodes", "dag_members")},
    "server_monitors": {"processes": [], "monitors": []},
    "pending_restart": {"pending_restart": False},
    "disk_space": {"free_mb": None},
    "in_service": {"components": {}},
    "certificates": {"certificate_ends": _YEAR, "lost_certificate": False},
    "clock": {"clock_skew": 0},
    "setup_account": {"setup_rights": True, "keeps_no_passwords": False},
    "channel": {"admin_rights": True, "command_processor": {}},
}
_ACCOUNTS = ("setup_account", "remote_shell", "organisation_right", "directory_prepared")


def resolve_gates(estate: Estate, gates: Collection[str]) -> None:
    """Change a completed estate so that these gates are open, as far as the lab can."""
    for machine in [*estate["hosts"].values(), *estate["controllers"].values()]:
        for gate in gates:
            well = copy.deepcopy(_HOSTS.get(gate, {}))
            machine |= {key: value for key, value in well.items() if machine.get(key) is not None}
        if not set(gates).isdisjoint(_BACKUPS):
            machine["backups"] = {}
        if "services_enabled" in gates:
            types = machine.get("start_types") or {}
            machine["start_types"] = {name: each for name, each in types.items() if each != "disabled"}
            machine["event_logs"] = {}
        if "prerequisites" in gates:
            machine["services"] = {name: each for name, each in machine["services"].items() if _runs(each)}

    if not set(gates).isdisjoint(_BACKUPS):
        estate["backups"] = dict(_USUAL_BACKUPS)
    if not set(gates).isdisjoint(_ACCOUNTS):
        estate["accounts"] = {}

    if "package" in gates:
        estate["package"] = {}
    if "auth_certificate" in gates:
        estate["auth_certificate"] = {"ends": 5 * _YEAR, "missing": False}

    if "system_mailboxes" in gates:
        estate["directory"]["lost_mailbox"] = False
    for cluster in estate["clusters"].values():
        if "msdtc" in gates:
            cluster["msdtc"] = "online"
        if "failback" in gates:
            for server in cluster["virtual_servers"].values():
                server["failback"] = False


def _runs(service: Any) -> bool:
    """Return whether a service is running and starts with Windows."""
    if isinstance(service, dict):
        return bool(service.get("state", "running") == "running" and service.get("start_type", "auto") == "auto")
    return bool(service == "running")
