# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server with Exchange in the estate."""

import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from ..dag.state import UNRESTRICTED
from ..exchange.maintenance.default_start_types import default_start_type
from ..formats.components import REQUESTERS, restrictions, restrictions_by_component
from ..formats.host import Exchange, HostFacts, PreflightFacts, ServiceFacts
from ..formats.incoming import read_as
from ..formats.organization import MailboxDatabase, OrganizationServer
from ..gates.authentication import SERVER_AUTHENTICATION
from ..gates.model import preflight_facts, read_data
from ..settings.spec import PREFIX
from ..updates.procedures import PROCEDURES, procedure_of
from ..updates.versions import is_modern, version_tuple
from . import machines
from .observed_servers import EstateNames, EstatePart, ObservedServers, hours

YEAR_HOURS = 8760.0
_HOTFIX = re.compile(r"(KB|Q)[0-9]{6,7}")
_START_TYPES = {"auto": "automatic", "manual": "manual", "disabled": "disabled"}
_BALANCERS = {"nlb": "nlb", "hook": "hardware", "none": "none"}
#: Services of every server with Exchange 5.5. All others belong to optional components.
_CORE_55 = ("MSExchangeSA", "MSExchangeDS", "MSExchangeIS", "MSExchangeMTA", "MSExchangeMCA")
#: Services that are off after an installation of Exchange 2000 and 2003 [R]. The estate names them if they are in use.
_DISABLED_BY_DEFAULT = ("POP3Svc", "IMAP4Svc", "NntpSvc")


def server(observed: ObservedServers, names: EstateNames, name: str) -> EstatePart:
    """Return the host of the estate. ``name``: its name in the inventory."""
    host = observed.hosts[name]
    exchange = host["exchange"]
    facts = observed.preflight_facts(name)
    system = exchange["os"]["name"]

    model: EstatePart = {"os": "windows11" if system == "workstation" else system}
    if name != names.hosts[name]:
        model["inventory_name"] = name
    if exchange["os"]["service_pack"] or not is_modern(exchange):
        model["os_service_pack"] = exchange["os"]["service_pack"]
    if not is_modern(exchange):
        model["channel"] = observed.connections.get(name) or "winrm"

    model["product"] = exchange["product"]
    modern = is_modern(exchange)
    if modern:
        model |= _modern_server(observed, name) | machines.exchange_drives(facts)
    else:
        model |= _legacy_server(observed, names, name)
    if fixes := [fix for fix in exchange["hotfixes"] if _HOTFIX.fullmatch(fix)]:
        model["hotfixes"] = fixes

    model |= _load_balancing(host) | machines.machine(facts)
    if facts.get("keeps_no_passwords"):
        model["keeps_no_passwords"] = True
    elif observed.has_failed_check("setup_account", name) and observed.account.get("accepted") is not False:
        model["setup_rights"] = False
    if restart_reason := machines.pending_restart(facts):
        model["pending_restart"] = restart_reason if is_modern(exchange) else True
    listed = observed.settings_by_host.get(name, {}).get(f"{PREFIX}interfering_services") or ()
    if services := {**machines.services(host, listed, modern=is_modern(exchange)), **_components(exchange)}:
        model["services"] = services
    if shell_settings := facts.get("command_processor"):
        estate_entries = {"AutoRun": ("autorun", "rem"), "DelayedExpansion": ("delayed_expansion", True)}
        model["command_processor"] = dict(estate_entries[setting] for setting in shell_settings)

    backups = (
        _modern_backups(observed, exchange) if modern else machines.backups(facts, _cluster_node_facts(observed, host))
    )
    if not procedure_of(exchange["product"]).logs_backups:
        # Their age is unknown. The lab's operator confirms a backup of the usual age.
        backups.pop("databases", None)
    if backups:
        model["backups"] = backups
    return model


def _cluster_node_facts(observed: ObservedServers, host: HostFacts) -> list[PreflightFacts]:
    """Return the facts of the nodes in the same cluster."""
    cluster = host["cluster"] and host["cluster"]["name"]
    nodes = [
        facts
        for facts in observed.usable_hosts.values()
        if cluster and facts["cluster"] and facts["cluster"]["name"] == cluster
    ]
    return [preflight_facts(facts) for facts in nodes]


def _legacy_server(observed: ObservedServers, names: EstateNames, name: str) -> EstatePart:
    """Return what only a server with Exchange 2003 or earlier has."""
    host = observed.hosts[name]
    exchange = host["exchange"]
    model: EstatePart = {"service_pack": exchange["service_pack"] or 0}
    if exchange["edition"]:
        model["edition"] = exchange["edition"]
    if exchange["suite_service_pack"]:
        model["suite_service_pack"] = exchange["suite_service_pack"]

    entry = observed.directory_entry(exchange["computer_name"])
    is_front_end = host.get("front_end")
    if is_front_end is None and entry:
        is_front_end = entry["front_end"]
    if is_front_end and PROCEDURES[str(exchange["product"])].front_end_role:
        model["role"] = "front_end"
    if exchange["clustered"] and host["cluster"] and (cluster := host["cluster"]["name"]):
        model["cluster"] = cluster

    path = str(observed.preflight_facts(name).get("install_path") or "C:")
    if path[:1].upper() != "C":
        model["exchange_drive"] = path[0].upper()

    exchange55 = host["exchange55"] or {}
    if addons := list(exchange55.get("addons") or {}):
        model["addons"] = addons
    if watched := names.all_of(exchange55.get("monitors") or []):
        model["monitors"] = watched
    if missing_hotfixes := _missing_hotfixes(exchange):
        model["lacks"] = missing_hotfixes
    return model


def _missing_hotfixes(exchange: Exchange) -> list[str]:
    """Return the missing hotfix of Windows. In an estate, a server outside a cluster has it by default."""
    hotfix = "KB831464"
    system = exchange["os"]
    is_required = system["name"] == "server2003" and system["service_pack"] == 0 and not exchange["clustered"]
    return [hotfix] if is_required and hotfix not in exchange["hotfixes"] else []


def _components(exchange: Exchange) -> dict[str, Any]:
    """Return the optional services of a version, and those that are off after its installation."""
    if is_modern(exchange):
        return {}
    if not PROCEDURES[str(exchange["product"])].uses_active_directory:
        extra = [name for name in exchange["services"] if name.startswith("MSExchange") and name not in _CORE_55]
    else:
        extra = [name for name in _DISABLED_BY_DEFAULT if _is_enabled(exchange["services"].get(name))]
    return {name: _plain_service(name, exchange["services"][name]) for name in extra}


def _is_enabled(service: ServiceFacts | None) -> bool:
    return service is not None and service["start_type"] != "disabled"


def _plain_service(name: str, service: ServiceFacts) -> Any:
    return machines.service(name, "", "running" if service["state"] == "running" else "stopped", service["start_type"])


def _modern_server(observed: ObservedServers, name: str) -> EstatePart:
    """Return what only a server with Exchange 2013 or later has."""
    host = observed.hosts[name]
    exchange = host["exchange"]
    facts = observed.preflight_facts(name)
    computer = exchange["computer_name"]
    server_facts = observed.organization["servers"].get(computer or "") or read_as(OrganizationServer, {}, name)
    entry = observed.directory_entry(computer)

    model: EstatePart = {"build": exchange["build"]}
    if exchange["role"] != "mailbox":
        model["role"] = exchange["role"]
    if exchange["role"] == "edge" and entry:
        model["subscribed"] = True
    if edition := str(server_facts["edition"] or "").lower():
        model["edition"] = "enterprise" if edition.startswith("enterprise") else "standard"

    if site := server_facts["site"] or (entry and entry["site"]) or exchange.get("site"):
        model["site"] = site
    if host.get("internet_facing"):
        model["internet_facing"] = True
    if exchange["unfinished_setup"] == "install":
        model["installation_broken_off"] = True

    model |= _activation_limits(observed, str(computer), server_facts)
    if components := dict(_inactive_components(server_facts, host.get("component_requests", {}))):
        model["components"] = components
    if types := _start_types(exchange["services"]):
        model["start_types"] = types
    if lacks := _missing_prerequisites(facts.get("setup") or {}):
        model["lacks"] = lacks

    if any(name.endswith(":444") for name in facts.get("lost_web_certificates") or []):
        model["lost_certificate"] = True
    ends = _hours_until_expiry(server_facts, facts, facts["time"] or 0)
    if ends is not None and ends < YEAR_HOURS - 24:
        model["certificate_ends"] = ends
    return model


def _inactive_components(
    server_facts: OrganizationServer, registry: dict[str, dict[str, str]]
) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield each component that somebody has set inactive, with the state for each requester that the lab knows."""
    components = server_facts.get("components")
    # No cmdlet shows those of an Edge Transport server.
    requests = registry if components is None else restrictions_by_component(components, registry)
    for name, states in requests.items():
        if known := {requester: state for requester, state in restrictions(states).items() if requester in REQUESTERS}:
            yield name, known


def _activation_limits(observed: ObservedServers, computer: str, server_facts: OrganizationServer) -> EstatePart:
    """Return an administrator's limits for the databases that the server takes over."""
    member = next((dag["members"][computer] for dag in observed.dags.values() if computer in dag["members"]), None)
    policy = (member and member.get("policy")) or server_facts["activation_policy"]
    model: EstatePart = {"activation_policy": policy} if policy not in (None, UNRESTRICTED) else {}
    if member and member.get("move_now"):
        model["move_now"] = True
    if member and member["max_active"] is not None:
        model["max_active"] = member["max_active"]
    if member and member["max_preferred"] is not None:
        model["max_preferred"] = member["max_preferred"]
    return model


def _start_types(services: Mapping[str, ServiceFacts]) -> dict[str, str]:
    """Return the start types of Exchange's services that differ from those after an installation."""
    types = {
        name: (default_start_type(name), service["start_type"])
        for name, service in services.items()
        if name.startswith("MSE")
    }
    return {
        name: _START_TYPES[current]
        for name, (default, current) in types.items()
        if default and current in _START_TYPES and default != current
    }


def _missing_prerequisites(setup: Mapping[str, Any]) -> list[str]:
    """Return the prerequisites of setup that Windows lacks, in the words of the estate."""
    if not setup:
        return []
    programs = read_data("setup.yml")["programs"]
    minimum_framework = read_data("setup.yml")["releases"]["4.8"]
    missing = [program for program, row in programs.items() if "least" not in row and program not in setup["found"]]
    missing += [
        program
        for program, version in setup.get("versions", {}).items()
        if version_tuple(version) < version_tuple(programs[program]["least"])
    ]
    if (setup["framework"] or 0) < minimum_framework:
        missing.append("framework")
    if setup["lost_packages"]:
        missing.append("installer_package")
    if setup["lost_folders"]:
        missing.append("folder")
    return missing


def _hours_until_expiry(server_facts: OrganizationServer, facts: PreflightFacts, now: float) -> float | None:
    """Return the hours until the first certificate expires that a service of Exchange uses."""
    bound = facts.get("web_certificates") or []
    ends = [
        (datetime.fromisoformat(certificate["ends"]).timestamp() - now) / 3600
        for certificate in server_facts.get("certificates") or []
        if SERVER_AUTHENTICATION not in certificate["services"]
        and (certificate["services"] or certificate["thumbprint"] in bound)
    ]
    return hours(min(ends, default=None))


def _modern_backups(observed: ObservedServers, exchange: Exchange) -> EstatePart:
    """Return the oldest last backups of the databases that are active on the server, and whether one is running."""
    databases = observed.organization["databases"]
    active = [database for database in (databases or {}).values() if database["server"] == exchange["computer_name"]]
    active = [database for database in active if not database["recovery"] and database["mounted"] is not False]
    if databases is None or not active:
        return {}
    running = {"running": True} if any(database.get("backup_running") for database in active) else {}
    backups = [database["last_full_backup"] for database in active if database["last_full_backup"]]
    if len(backups) < len(active):
        return {**running, "databases": None}
    now = observed.time
    oldest = min(datetime.fromisoformat(backup).timestamp() for backup in backups)
    oldest_of_any_kind = min(map(_last_backup, active))
    incremental = {"incremental": hours((now - oldest_of_any_kind) / 3600)} if oldest_of_any_kind > oldest else {}
    return {**running, "databases": hours((now - oldest) / 3600), **incremental}


def _last_backup(database: MailboxDatabase) -> float:
    """Return when a database that has a full backup was last backed up in any way."""
    partial_backups = (database.get("last_incremental_backup"), database.get("last_differential_backup"))
    times = filter(None, (database["last_full_backup"], *partial_backups))
    return max(datetime.fromisoformat(time).timestamp() for time in times)


def _load_balancing(host: HostFacts) -> EstatePart:
    """Return the load-balanced pool of the server."""
    rotation = host["rotation"]
    if not rotation or not rotation.get("set"):
        return {}
    method = _BALANCERS.get(str(rotation.get("method")), "hardware")
    modern = is_modern(host["exchange"])
    return {"load_balanced": rotation["set"], "balancer": "hardware" if modern and method == "nlb" else method}
