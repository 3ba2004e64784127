# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real servers as an estate of the lab, converted from the data that preflight has read."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import datetime
from typing import Any

from ..formats.host import DirectoryServer, HostFacts
from ..gates.authentication import SERVER_AUTHENTICATION
from ..gates.model import preflight_facts
from ..hosts.errors import Refused
from ..settings.spec import PREFIX
from ..settings.values import is_blank
from ..updates.kinds import kind_of
from ..updates.saved_progress import saved_progress
from . import groups, machines
from .observed_servers import LONGEST, Names, ObservedServers, Written, hours
from .packages import offers, packages, tools, wrong
from .servers import YEAR, server
from .settings import ALLOWED, describe_replaced_settings, model_settings

#: The languages of the lab, by the number of the language in Windows without its country.
LANGUAGES = {"09": "en", "10": "it", "07": "de"}
FIVE_YEARS = 5 * YEAR
#: Gates for which the referee has to know that the operator has signed them.
_FOR_REFEREE = ("backup_databases", "backup_system_state", "backup_controllers", "package")
_DOCTOR = "The playbook mailops.exchange.doctor says what is missing."
_LOCKED = {"is locked out": "locked", "has expired": "expired", "password is wrong": "wrong_password"}


def estate(seen: ObservedServers) -> Written:
    """Return the estate, with its keys in a readable order. Raises Refused if no server is known well enough."""
    if not seen.usable_hosts:
        why = "; ".join(not_modelled(seen)) or "the inventory has none"
        raise Refused(f"no server can be in the model: {why}", remedy=_DOCTOR)
    names = Names(seen)
    common, own = model_settings(seen)
    hosts = {
        names.hosts[name]: server(seen, names, name) | offers(host_facts)
        for name, host_facts in seen.usable_hosts.items()
    }
    for name, state in groups.down(seen, names).items():
        hosts[name]["node_state"] = state
    for name, settings in own.items():
        if settings:
            hosts[names.hosts[name]]["settings"] = settings
    written: Written = {"update": _one(seen.named), "speed": 0, "language": _language(seen)}
    written["domain"] = _domain(seen)
    written |= _around(seen, names)
    if first := [str(each["id"]) for each in seen.updates if each["prerequisite"]]:
        written["prerequisites"] = first
    if trouble := wrong(seen):
        written["package"] = trouble
    if given := packages(seen):
        written["packages"] = given
    if own_tools := tools(seen, names.hosts):
        written["tools"] = own_tools
    # The lab must not assume more statements than the operator has made.
    written["settings"] = {f"{PREFIX}statements": [], **common}
    allowed = {name: value for name in ALLOWED if (value := _first_setting(seen, name)) is not None}
    if allowed:
        written["operator"] = allowed
    if overridden := _stood_for(common):
        written["gates"] = {"overridden": overridden}
    written |= _routes(seen, names, {host.get("site") for host in hosts.values()})
    written["hosts"] = hosts
    if clusters := groups.clusters(seen, names):
        written["clusters"] = clusters
    dags = groups.groups(seen, names)
    if dags:
        written["dags"] = dags
    if databases := groups.databases(seen, names, dags):
        written["databases"] = databases
    return written


def _routes(seen: ObservedServers, names: Names, sites: Collection[Any]) -> Written:
    """Return the hub sites and the Send connectors, as far as servers of the estate are in them."""
    routes = seen.organization["routes"]
    if not routes:
        return {}
    connectors = {name: names.all_of(sources) for name, sources in routes["send_connectors"].items()}
    written = {
        "hub_sites": [site for site in routes["hub_sites"] if site in sites],
        "send_connectors": {name: sources for name, sources in connectors.items() if sources},
    }
    return {key: value for key, value in written.items() if value}


def _one(keys: Sequence[str]) -> Any:
    return keys[0] if len(keys) == 1 else list(keys)


def _language(seen: ObservedServers) -> str:
    return next((LANGUAGES[number] for number in _numbers(seen) if number in LANGUAGES), "en")


def _numbers(seen: ObservedServers) -> list[str]:
    return [str(seen.preflight_facts(name).get("language") or "")[-2:] for name in seen.usable_hosts]


def _domain(seen: ObservedServers) -> str:
    """Return the domain of most servers. Edge Transport servers have none."""
    domains = [str(domain) for each in seen.usable_hosts.values() if (domain := each["exchange"]["domain"])]
    first, _dot, rest = (max(domains, key=domains.count) if domains else "contoso.example").partition(".")
    return f"{first[:LONGEST]}.{rest or 'example'}"


def _around(seen: ObservedServers, names: Names) -> Written:
    """Return the surroundings of the servers: domain controllers, directory, accounts, connector, organisations."""
    written: Written = {}
    controllers = {names.controllers[name]: _controller(seen, names, name) for name in seen.controllers}
    if controllers:
        written["controllers"] = controllers
    directory = seen.directory
    if not directory:
        # Without a configured directory, the estate needs none that does not respond.
        written["directory"] = {"given": bool(_first_setting(seen, "directory"))}
        next(iter(controllers.values()), {})["ldap"] = not written["directory"]["given"]
    elif (preparation := directory["preparation"]) and (prepared := preparation["prepared_for"]):
        written["directory"] = {"prepared_for": prepared[0]}
        master = str((preparation.get("master") or {}).get("name") or "").partition(".")[0]
        if master.casefold() in {name.casefold(): name for name in controllers}:
            written["directory"]["schema_master"] = master
        if (lost := directory.get("lost_mailboxes")) and lost["names"]:
            written["directory"]["lost_mailbox"] = True
    organizations = directory["organizations"] if directory else {}
    if any(not each.get("content_filter", True) for each in organizations.values()):
        written["content_filter"] = False
    if not _first_setting(seen, "setup_user") and not seen.is_gate_closed("setup_account"):
        written["logon"] = "typed"
    if account := _account(seen):
        written["accounts"] = {"exsetup": account}
    if connector := _connector(seen, names):
        written["directory_connector"] = connector
    if certificate := _authentication(seen):
        written["auth_certificate"] = certificate
    if _first_setting(seen, "mail_test"):
        written["mail_test"] = f"mailtest@{_domain(seen)}"
    return written | _organizations(seen, names)


def _first_setting(seen: ObservedServers, setting: str) -> Any:
    """Return a setting from the first server that has it, or None."""
    values = (each.get(f"{PREFIX}{setting}") for each in seen.said.values())
    return next((value for value in values if not is_blank(value)), None)


def _controller(seen: ObservedServers, names: Names, name: str) -> Written:
    if name in names.hosts:
        return {}
    controller = seen.controllers[name]
    facts = preflight_facts(controller)
    written: Written = {"inventory_name": name} if names.controllers[name] != name else {}
    if facts["system"]:
        written["os"] = facts["system"]
    return written | machines.machine(facts) | ({"backups": machines.backups(facts)} if controller.get("facts") else {})


def _account(seen: ObservedServers) -> Written:
    """Return what is wrong with the account that runs setups."""
    if not _first_setting(seen, "setup_user") and seen.is_gate_closed("setup_account"):
        return {"not_given": True}
    if seen.is_gate_closed("remote_shell"):
        return {"not_organization_admin": True}
    told = seen.account
    if told.get("accepted") is False:
        return {word: True for words, word in _LOCKED.items() if words in str(told.get("problem"))}
    written: Written = {}
    if (joined := told.get("groups")) is not None:
        lacking = {518: "not_schema_admin", 519: "not_enterprise_admin"}
        written |= {word: True for number, word in lacking.items() if number not in joined}
    if told.get("organization_management") is False:
        written["not_exchange_admin"] = True
    if told.get("may_add_content_filter") and not all(told["may_add_content_filter"].values()):
        written["not_organization_admin"] = True
    return written


def _connector(seen: ObservedServers, names: Names) -> Written:
    for name, facts in seen.usable_hosts.items():
        connector = facts["connector"] or {}
        if connector.get("installed"):
            written: Written = {"host": names.hosts[name]}
            if connector.get("custom_maps"):
                written["custom_maps"] = True
            if connector.get("custom_maps") and connector.get("maps_given"):
                written["maps_given"] = True
            return written
    return {}


def _authentication(seen: ObservedServers) -> Written:
    """Return the state of the certificate with which the servers authenticate to each other."""
    organization = seen.organization
    told = organization["authentication"]
    if told is None:
        return {}
    certificates = [each for row in organization["servers"].values() for each in row.get("certificates") or []]
    ends = [
        each["ends"] for each in certificates if each["thumbprint"] == told or SERVER_AUTHENTICATION in each["services"]
    ]
    if not ends:
        return {"missing": True}
    now = seen.time
    left = hours(min((datetime.fromisoformat(each).timestamp() - now) / 3600 for each in ends)) or 0
    return {"ends": left} if left < FIVE_YEARS - 24 else {}


def _organizations(seen: ObservedServers, names: Names) -> Written:
    """Return the hosts of each organisation, if there are several, or one with another name than the domain."""
    members: dict[str, list[str]] = {}
    for name, each in seen.usable_hosts.items():
        entry = seen.directory_entry(each["exchange"]["computer_name"]) or _of_cluster(seen, each)
        members.setdefault((entry["organization"] if entry else None) or "", []).append(names.hosts[name])
    nameless = members.pop("", [])
    if not members or list(members) == [_domain(seen).partition(".")[0]]:
        return {}
    # The directory does not show the organisation of some servers, as of Exchange 5.5. They are added to the first one.
    next(iter(members.values())).extend(nameless)
    return {"organizations": members}


def _of_cluster(seen: ObservedServers, facts: HostFacts) -> DirectoryServer | None:
    """Return the directory's entry of a virtual server that a node may own."""
    groups = facts["cluster"]["groups"].values() if facts["cluster"] else ()
    named = [seen.directory_entry(str(group["network_name"]).upper()) for group in groups if group["virtual_server"]]
    return next(filter(None, named), None)


def _stood_for(settings: Mapping[str, Any]) -> list[str]:
    rows = [*settings.get(f"{PREFIX}statements", []), *settings.get(f"{PREFIX}overrides", [])]
    return [gate for gate in _FOR_REFEREE if any(row.get("gate") == gate for row in rows)]


def not_modelled(seen: ObservedServers) -> list[str]:
    """Return sentences on parts of the real servers that the estate lacks or simulates differently."""
    return list(_not_modelled(seen))


def _not_modelled(seen: ObservedServers) -> Iterator[str]:
    yield from (f"{name} is not in the model: {why}" for name in seen.hosts if (why := seen.missing(name)))
    for group, computers in groups.left_out(seen, Names(seen)).items():
        yield f"{group} is in the model without {', '.join(computers)}, which this run does not read."
    for key in (each["id"] for each in seen.updates if kind_of(each).installs_by_tasks):
        yield f"{key}: a lab tool replaces its installer."
    if begun := [name for name, each in seen.usable_hosts.items() if saved_progress(each).begun_here_or_in_dag]:
        yield f"An earlier run has left work to finish on {', '.join(begun)}: the model begins without its state files."
    unknown = sorted({number for number in _numbers(seen) if number and number not in LANGUAGES})
    if unknown:
        yield "The model's Windows is English: the only other languages in the lab are German and Italian."
    yield from (f"{words}." for words in describe_replaced_settings(seen))
