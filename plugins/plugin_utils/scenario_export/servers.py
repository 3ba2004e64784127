# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server with Exchange in the estate."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from typing import Any

from ..dag.state import UNRESTRICTED
from ..exchange.maintenance.default_start_types import default_start_type
from ..formats.host import Exchange, HostFacts, PreflightFacts, ServiceFacts
from ..formats.incoming import read_as
from ..formats.organization import OrganizationServer
from ..gates.authentication import SERVER_AUTHENTICATION
from ..gates.model import preflight_facts, read_data
from ..updates.procedures import PROCEDURES
from . import machines
from .observed_servers import Names, ObservedServers, Written, hours, is_modern

YEAR = 8760.0
_HOTFIX = re.compile(r"(KB|Q)[0-9]{6,7}")
_START = {"auto": "automatic", "manual": "manual", "disabled": "disabled"}
_BALANCERS = {"nlb": "nlb", "hook": "hardware", "none": "none"}
#: Services of every server with Exchange 5.5. All others belong to optional components.
_CORE_55 = ("MSExchangeSA", "MSExchangeDS", "MSExchangeIS", "MSExchangeMTA", "MSExchangeMCA")
#: Services that are off after an installation of Exchange 2000 and 2003 [R]. The estate names them if they are in use.
_OFF_AT_FIRST = ("POP3Svc", "IMAP4Svc", "NntpSvc")


def server(seen: ObservedServers, names: Names, name: str) -> Written:
    """Return the host of the estate. ``name``: its name in the inventory."""
    host = seen.hosts[name]
    exchange, facts = host["exchange"], seen.preflight_facts(name)
    system = exchange["os"]["name"]
    written: Written = {"os": "windows11" if system == "workstation" else system}
    if name != names.hosts[name]:
        written["inventory_name"] = name
    if exchange["os"]["service_pack"] or not is_modern(exchange):
        written["os_service_pack"] = exchange["os"]["service_pack"]
    if not is_modern(exchange):
        written["channel"] = seen.connections.get(name) or "winrm"
    written["product"] = exchange["product"]
    written |= (
        _modern_server(seen, names, name) | machines.places(facts)
        if is_modern(exchange)
        else _legacy_server(seen, names, name)
    )
    if fixes := [fix for fix in exchange["hotfixes"] if _HOTFIX.fullmatch(fix)]:
        written["hotfixes"] = fixes
    written |= _load_balancing(host) | machines.machine(facts)
    if facts.get("keeps_no_passwords"):
        written["keeps_no_passwords"] = True
    elif seen.is_gate_closed("setup_account", name) and seen.account.get("accepted") is not False:
        written["setup_rights"] = False
    if mark := machines.restart(facts):
        written["pending_restart"] = mark if is_modern(exchange) else True
    if services := {**machines.services(host, modern=is_modern(exchange)), **_components(exchange)}:
        written["services"] = services
    if habits := facts.get("command_processor"):
        words = {"AutoRun": ("autorun", "rem"), "DelayedExpansion": ("delayed_expansion", True)}
        written["command_processor"] = dict(words[habit] for habit in habits)
    modern = is_modern(exchange)
    if backups := _modern_backups(seen, exchange) if modern else machines.backups(facts, _nodes(seen, host)):
        written["backups"] = backups
    return written


def _nodes(seen: ObservedServers, host: HostFacts) -> list[PreflightFacts]:
    """Return the facts of the nodes in the same cluster."""
    cluster = host["cluster"] and host["cluster"]["name"]
    nodes = [
        each
        for each in seen.usable_hosts.values()
        if cluster and each["cluster"] and each["cluster"]["name"] == cluster
    ]
    return [preflight_facts(each) for each in nodes]


def _legacy_server(seen: ObservedServers, names: Names, name: str) -> Written:
    """Return what only a server with Exchange 2003 or earlier has."""
    host = seen.hosts[name]
    exchange = host["exchange"]
    written: Written = {"service_pack": exchange["service_pack"] or 0}
    if exchange["edition"]:
        written["edition"] = exchange["edition"]
    if exchange["suite_service_pack"]:
        written["suite_service_pack"] = exchange["suite_service_pack"]
    entry = seen.directory_entry(exchange["computer_name"])
    said = host.get("front_end")
    if (entry and entry["front_end"] if said is None else said) and PROCEDURES[str(exchange["product"])].front_end_role:
        written["role"] = "front_end"
    if exchange["clustered"] and host["cluster"] and (cluster := host["cluster"]["name"]):
        written["cluster"] = cluster
    path = str(seen.preflight_facts(name).get("install_path") or "C:")
    if path[:1].upper() != "C":
        written["exchange_drive"] = path[0].upper()
    own = host["exchange55"] or {}
    if addons := list(own.get("addons") or {}):
        written["addons"] = addons
    if watched := names.all_of(own.get("monitors") or []):
        written["monitors"] = watched
    lacking = _lacking_fixes(exchange)
    return written | ({"lacks": lacking} if lacking else {})


def _lacking_fixes(exchange: Exchange) -> list[str]:
    """Return the missing hotfix of Windows. In an estate, a server outside a cluster has it by default."""
    asked = "KB831464"
    system = exchange["os"]
    due = system["name"] == "server2003" and system["service_pack"] == 0 and not exchange["clustered"]
    return [asked] if due and asked not in exchange["hotfixes"] else []


def _components(exchange: Exchange) -> dict[str, Any]:
    """Return the optional services of a version, and those that are off after its installation."""
    if is_modern(exchange):
        return {}
    if not PROCEDURES[str(exchange["product"])].uses_active_directory:
        extra = [name for name in exchange["services"] if name.startswith("MSExchange") and name not in _CORE_55]
    else:
        extra = [name for name in _OFF_AT_FIRST if _runs(exchange["services"].get(name))]
    return {name: _plain_service(name, exchange["services"][name]) for name in extra}


def _runs(service: ServiceFacts | None) -> bool:
    return service is not None and service["start_type"] != "disabled"


def _plain_service(name: str, service: ServiceFacts) -> Any:
    return machines.service(name, "", "running" if service["state"] == "running" else "stopped", service["start_type"])


def _modern_server(seen: ObservedServers, names: Names, name: str) -> Written:
    """Return what only a server with Exchange 2013 or later has."""
    host = seen.hosts[name]
    exchange, facts = host["exchange"], seen.preflight_facts(name)
    computer = exchange["computer_name"]
    told = seen.organization["servers"].get(computer or "") or read_as(OrganizationServer, {}, name)
    entry = seen.directory_entry(computer)
    written: Written = {"build": exchange["build"]}
    if exchange["role"] != "mailbox":
        written["role"] = exchange["role"]
    if exchange["role"] == "edge" and entry:
        written["subscribed"] = True
    if edition := str(told["edition"] or "").lower():
        written["edition"] = "enterprise" if edition.startswith("enterprise") else "standard"
    if site := told["site"] or (entry and entry["site"]) or exchange.get("site"):
        written["site"] = site
    if host.get("internet_facing"):
        written["internet_facing"] = True
    if exchange["unfinished_setup"] == "install":
        written["installation_broken_off"] = True
    written |= _member(seen, str(computer), told)
    if components := dict(_inactive_components(told)):
        written["components"] = components
    if types := _start_types(exchange["services"]):
        written["start_types"] = types
    if lacks := _lacks(facts.get("setup") or {}):
        written["lacks"] = lacks
    if any(name.endswith(":444") for name in facts.get("lost_web_certificates") or []):
        written["lost_certificate"] = True
    ends = _certificate(told, facts, facts["time"] or 0)
    return written | ({"certificate_ends": ends} if ends is not None and ends < YEAR - 24 else {})


def _inactive_components(told: OrganizationServer) -> Iterator[tuple[str, dict[str, str]]]:
    """Yield each component that somebody has set inactive, with the state for each requester."""
    for part, each in (told.get("components") or {}).items():
        if states := (each["registry"] or {}) | (each["directory"] or {}):
            yield part, states


def _member(seen: ObservedServers, computer: str, told: OrganizationServer) -> Written:
    """Return an administrator's limits for the databases that the server takes over."""
    member = next((dag["members"][computer] for dag in seen.dags.values() if computer in dag["members"]), None)
    policy = (member and member.get("policy")) or told["activation_policy"]
    written: Written = {"activation_policy": policy} if policy not in (None, UNRESTRICTED) else {}
    if member and member.get("move_now"):
        written["move_now"] = True
    if member and member["max_active"] is not None:
        written["max_active"] = member["max_active"]
    if member and member["max_preferred"] is not None:
        written["max_preferred"] = member["max_preferred"]
    return written


def _start_types(services: Mapping[str, ServiceFacts]) -> dict[str, str]:
    """Return the start types of Exchange's services that differ from those after an installation."""
    types = {
        name: (default_start_type(name), each["start_type"])
        for name, each in services.items()
        if name.startswith("MSE")
    }
    return {name: _START[now] for name, (was, now) in types.items() if was and now in _START and was != now}


def _lacks(setup: Mapping[str, Any]) -> list[str]:
    """Return the prerequisites of setup that Windows lacks, in the words of the estate."""
    if not setup:
        return []
    programs = read_data("setup.yml")["programs"]
    least = read_data("setup.yml")["releases"]["4.8"]
    lacking = [word for word in programs if word not in setup["found"]]
    if (setup["framework"] or 0) < least:
        lacking.append("framework")
    if setup["lost_packages"]:
        lacking.append("installer_package")
    if setup["lost_folders"]:
        lacking.append("folder")
    return lacking


def _certificate(told: OrganizationServer, facts: PreflightFacts, now: float) -> float | None:
    """Return the hours until the first certificate expires that a service of Exchange uses."""
    bound = facts.get("web_certificates") or []
    ends = [
        (datetime.fromisoformat(each["ends"]).timestamp() - now) / 3600
        for each in told.get("certificates") or []
        if SERVER_AUTHENTICATION not in each["services"] and (each["services"] or each["thumbprint"] in bound)
    ]
    return hours(min(ends, default=None))


def _modern_backups(seen: ObservedServers, exchange: Exchange) -> Written:
    """Return the oldest last full backup of the databases that are active on the server, and whether one is running."""
    databases = seen.organization["databases"]
    own = [each for each in (databases or {}).values() if each["server"] == exchange["computer_name"]]
    own = [each for each in own if not each["recovery"] and each["mounted"] is not False]
    if databases is None or not own:
        return {}
    running = {"running": True} if any(each.get("backup_running") for each in own) else {}
    backups = [each["last_full_backup"] for each in own if each["last_full_backup"]]
    if len(backups) < len(own):
        return {**running, "databases": None}
    now = seen.time
    oldest = min(datetime.fromisoformat(each).timestamp() for each in backups)
    return {**running, "databases": hours((now - oldest) / 3600)}


def _load_balancing(host: HostFacts) -> Written:
    """Return the load-balanced set of the server."""
    rotation = host["rotation"]
    if not rotation or not rotation.get("set"):
        return {}
    method = _BALANCERS.get(str(rotation.get("method")), "hardware")
    modern = is_modern(host["exchange"])
    return {"load_balanced": rotation["set"], "balancer": "hardware" if modern and method == "nlb" else method}
