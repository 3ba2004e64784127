# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of the inventory that the estate contains. Connections and secrets are left out."""

from collections.abc import Mapping
from typing import Any

from ..settings.spec import PREFIX
from ..settings.values import is_blank
from .observed_servers import EstatePart, ObservedServers

#: Limits for what is out of service at once. The estate has them elsewhere, so that the lab's referee knows them, too.
OPERATOR_LIMITS = ("members_at_once", "sites_at_once", "copies_left")
#: Settings that the lab sets itself, or that the estate expresses differently.
NOT_COPIED = frozenset(
    {
        "hosts",
        "controllers",
        "update",
        "catalogue",
        "directory",
        "directory_controllers",
        "shell",
        "language",
        "rehearsal",
        "rehearsed",
        "approved_plan",
        "ticket",
        "ask",
        "setup_user",
        "setup_password",
        "product_key",
        "mail_test",
        "mail_port",
        "web_port",
        "share",
        "share_user",
        "share_password",
        "share_address",
        "share_port",
        "time_scale",
        "poll_interval",
        "front_end",
        "internet_facing",
        "load_balanced",
        "rotation",
        "rotation_state",
        "connector_shipped_maps",
        "host",
        "port",
        "user",
        "password",
        "domain",
        "netbios_name",
        "signing",
        "ntlm",
        "scheme",
        "path",
        "transport",
        "message_encryption",
        "cert_validation",
        "ca_trust_path",
        "certificate_pem",
        "certificate_key_pem",
        "certificate_key_password",
        "kerberos_hostname_override",
        "kerberos_service",
        "kerberos_delegation",
        "connection_timeout",
        "operation_timeout",
        "read_timeout",
        "command_timeout",
        "smb_port",
        "codepage",
        "records",
        "metrics",
        *OPERATOR_LIMITS,
    }
)
#: Custom parts of a run that the lab cannot simulate, and what happens instead.
NOT_SIMULATED = {
    "start_after": "",
    "stop_after": "the end of the maintenance window is ignored",
    "hooks": "",
    "step_tasks": "the collection's own steps replace your custom tasks",
    "rotation_state_tasks": "the lab's load balancer replaces yours",
    "rotation_leave_tasks": "",
    "rotation_join_tasks": "",
    "upgrade_command": "a lab tool upgrades the virtual servers",
    "connector_command": "the lab simulates the setup of Active Directory Connector",
    "connector_source": "",
    "connector_maps": "",
    "addon_commands": "a simulated operator runs the setup of the add-ons",
    "addon_source": "",
}


def model_settings(observed: ObservedServers) -> tuple[EstatePart, dict[str, EstatePart]]:
    """Return the settings that all hosts share, and the remaining ones of each host."""
    by_host = {name: _copied_settings(observed.settings_by_host.get(name) or {}) for name in observed.usable_hosts}
    first: Mapping[str, Any] = next(iter(by_host.values()), {})
    common = {
        key: value for key, value in first.items() if all(settings.get(key) == value for settings in by_host.values())
    }
    return common, {
        name: {key: settings[key] for key in settings if key not in common} for name, settings in by_host.items()
    }


def _copied_settings(settings: Mapping[str, Any]) -> EstatePart:
    excluded = {f"{PREFIX}{name}" for name in (*NOT_COPIED, *NOT_SIMULATED)}
    return {name: value for name, value in sorted(settings.items()) if name not in excluded and not is_blank(value)}


def describe_replaced_settings(observed: ObservedServers) -> list[str]:
    """Return sentences on the settings that the lab simulates differently."""
    given = {
        name
        for settings in observed.settings_by_host.values()
        for name, value in settings.items()
        if not is_blank(value)
    }
    return [
        f"{PREFIX}{name}: {replacement}"
        for name, replacement in NOT_SIMULATED.items()
        if replacement and f"{PREFIX}{name}" in given
    ]
