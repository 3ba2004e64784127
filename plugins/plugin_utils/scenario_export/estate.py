# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The real servers as an estate of the lab, converted from the data that preflight has read."""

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
from .observed_servers import MAX_NAME_LENGTH, EstateNames, EstatePart, ObservedServers, hours
from .packages import offers, package_problems, packages, tools
from .servers import YEAR_HOURS, server
from .settings import OPERATOR_LIMITS, describe_replaced_settings, model_settings

#: The languages of the lab, by the number of the language in Windows without its country.
LANGUAGES = {"09": "en", "10": "it", "07": "de"}
FIVE_YEARS_HOURS = 5 * YEAR_HOURS
#: Preflight checks for which the referee has to know that the operator has confirmed or overridden them.
_REFEREE_GATES = ("backup_databases", "backup_system_state", "backup_controllers", "package")
_DOCTOR = "The playbook mailops.exchange.doctor says what is missing."
_ACCOUNT_FLAGS = {"is locked out": "locked", "has expired": "expired", "password is wrong": "wrong_password"}


def estate(observed: ObservedServers) -> EstatePart:
    """Return the estate, with its keys in a readable order. Raises Refused if no server is known well enough."""
    if not observed.usable_hosts:
        reasons = "; ".join(not_modelled(observed)) or "the inventory has none"
        raise Refused(f"no server can be in the model: {reasons}", remedy=_DOCTOR)

    names = EstateNames(observed)
    common, host_settings = model_settings(observed)
    hosts = {
        names.hosts[name]: server(observed, names, name) | offers(host_facts)
        for name, host_facts in observed.usable_hosts.items()
    }
    for name, state in groups.unavailable_nodes(observed, names).items():
        hosts[name]["node_state"] = state
    for name, settings in host_settings.items():
        if settings:
            hosts[names.hosts[name]]["settings"] = settings

    model: EstatePart = {"update": _one_or_list(observed.update_names), "speed": 0, "language": _language(observed)}
    model["domain"] = _domain(observed)
    model |= _surroundings(observed, names)

    if prerequisites := [str(update["id"]) for update in observed.updates if update["prerequisite"]]:
        model["prerequisites"] = prerequisites
    if package_problem := package_problems(observed):
        model["package"] = package_problem
    if package_files := packages(observed):
        model["packages"] = package_files
    if own_tools := tools(observed, names.hosts):
        model["tools"] = own_tools

    # The lab must not assume more confirmations than the operator has made.
    model["settings"] = {f"{PREFIX}statements": [], **common}
    allowed = {name: value for name in OPERATOR_LIMITS if (value := _first_setting(observed, name)) is not None}
    if allowed:
        model["operator"] = allowed
    if overridden := _confirmed_gates(common):
        model["gates"] = {"overridden": overridden}

    model |= _routes(observed, names, {host.get("site") for host in hosts.values()})
    model["hosts"] = hosts
    if clusters := groups.clusters(observed, names):
        model["clusters"] = clusters
    dags = groups.dag_models(observed, names)
    if dags:
        model["dags"] = dags
    if databases := groups.databases(observed, names, dags):
        model["databases"] = databases
    return model


def _routes(observed: ObservedServers, names: EstateNames, sites: Collection[Any]) -> EstatePart:
    """Return the hub sites and the Send connectors, as far as servers of the estate are in them."""
    routes = observed.organization["routes"]
    if not routes:
        return {}
    connectors = {name: names.all_of(sources) for name, sources in routes["send_connectors"].items()}
    model = {
        "hub_sites": [site for site in routes["hub_sites"] if site in sites],
        "send_connectors": {name: sources for name, sources in connectors.items() if sources},
    }
    return {key: value for key, value in model.items() if value}


def _one_or_list(keys: Sequence[str]) -> Any:
    return keys[0] if len(keys) == 1 else list(keys)


def _language(observed: ObservedServers) -> str:
    return next((LANGUAGES[number] for number in _language_numbers(observed) if number in LANGUAGES), "en")


def _language_numbers(observed: ObservedServers) -> list[str]:
    return [str(observed.preflight_facts(name).get("language") or "")[-2:] for name in observed.usable_hosts]


def _domain(observed: ObservedServers) -> str:
    """Return the domain of most servers. Edge Transport servers have none."""
    domains = [str(domain) for facts in observed.usable_hosts.values() if (domain := facts["exchange"]["domain"])]
    first, _dot, rest = (max(domains, key=domains.count) if domains else "contoso.example").partition(".")
    return f"{first[:MAX_NAME_LENGTH]}.{rest or 'example'}"


def _surroundings(observed: ObservedServers, names: EstateNames) -> EstatePart:
    """Return the surroundings of the servers: domain controllers, directory, accounts, connector, organisations."""
    model: EstatePart = {}
    controllers = {names.controllers[name]: _controller(observed, names, name) for name in observed.controllers}
    if controllers:
        model["controllers"] = controllers

    directory = observed.directory
    if not directory:
        # Without a configured directory, the estate needs none that does not respond.
        model["directory"] = {"given": bool(_first_setting(observed, "directory"))}
        next(iter(controllers.values()), {})["ldap"] = not model["directory"]["given"]
    elif (preparation := directory["preparation"]) and (prepared := preparation["prepared_for"]):
        model["directory"] = {"prepared_for": prepared[0]}
        master = str((preparation.get("master") or {}).get("name") or "").partition(".")[0]
        if master.casefold() in {name.casefold(): name for name in controllers}:
            model["directory"]["schema_master"] = master
        if (lost := directory.get("lost_mailboxes")) and lost["names"]:
            model["directory"]["lost_mailbox"] = True

    organizations = directory["organizations"] if directory else {}
    if any(not organization.get("content_filter", True) for organization in organizations.values()):
        model["content_filter"] = False

    if not _first_setting(observed, "setup_user") and not observed.has_failed_check("setup_account"):
        model["logon"] = "typed"
    if account := _account(observed):
        model["accounts"] = {"exsetup": account}
    if connector := _connector(observed, names):
        model["directory_connector"] = connector
    if certificate := _auth_certificate(observed):
        model["auth_certificate"] = certificate
    if _first_setting(observed, "mail_test"):
        model["mail_test"] = f"mailtest@{_domain(observed)}"
    return model | _organizations(observed, names)


def _first_setting(observed: ObservedServers, setting: str) -> Any:
    """Return a setting from the first server that has it, or None."""
    values = (settings.get(f"{PREFIX}{setting}") for settings in observed.settings_by_host.values())
    return next((value for value in values if not is_blank(value)), None)


def _controller(observed: ObservedServers, names: EstateNames, name: str) -> EstatePart:
    if name in names.hosts:
        return {}
    controller = observed.controllers[name]
    facts = preflight_facts(controller)
    model: EstatePart = {"inventory_name": name} if names.controllers[name] != name else {}
    if facts["system"]:
        model["os"] = facts["system"]
    model |= machines.machine(facts)
    if controller.get("facts"):
        model["backups"] = machines.backups(facts)
    return model


def _account(observed: ObservedServers) -> EstatePart:
    """Return what is wrong with the account that runs setups."""
    if not _first_setting(observed, "setup_user") and observed.has_failed_check("setup_account"):
        return {"not_given": True}
    if observed.has_failed_check("remote_shell"):
        return {"not_organization_admin": True}
    logon = observed.account
    if logon.get("accepted") is False:
        return {flag: True for phrase, flag in _ACCOUNT_FLAGS.items() if phrase in str(logon.get("problem"))}
    model: EstatePart = {}
    if (account_groups := logon.get("groups")) is not None:
        flag_by_group = {518: "not_schema_admin", 519: "not_enterprise_admin"}
        model |= {flag: True for number, flag in flag_by_group.items() if number not in account_groups}
    if logon.get("organization_management") is False:
        model["not_exchange_admin"] = True
    if logon.get("may_add_content_filter") and not all(logon["may_add_content_filter"].values()):
        model["not_organization_admin"] = True
    return model


def _connector(observed: ObservedServers, names: EstateNames) -> EstatePart:
    for name, facts in observed.usable_hosts.items():
        connector = facts["connector"] or {}
        if connector.get("installed"):
            model: EstatePart = {"host": names.hosts[name]}
            if connector.get("custom_maps"):
                model["custom_maps"] = True
            if connector.get("custom_maps") and connector.get("maps_given"):
                model["maps_given"] = True
            return model
    return {}


def _auth_certificate(observed: ObservedServers) -> EstatePart:
    """Return the state of the certificate with which the servers authenticate to each other."""
    organization = observed.organization
    thumbprint = organization["authentication"]
    if thumbprint is None:
        return {}
    certificates = [
        certificate for row in organization["servers"].values() for certificate in row.get("certificates") or []
    ]
    ends = [
        certificate["ends"]
        for certificate in certificates
        if certificate["thumbprint"] == thumbprint or SERVER_AUTHENTICATION in certificate["services"]
    ]
    if not ends:
        return {"missing": True}
    now = observed.time
    hours_left = hours(min((datetime.fromisoformat(certificate).timestamp() - now) / 3600 for certificate in ends)) or 0
    return {"ends": hours_left} if hours_left < FIVE_YEARS_HOURS - 24 else {}


def _organizations(observed: ObservedServers, names: EstateNames) -> EstatePart:
    """Return the hosts of each organisation, if there are several, or one with another name than the domain."""
    members: dict[str, list[str]] = {}
    for name, facts in observed.usable_hosts.items():
        entry = observed.directory_entry(facts["exchange"]["computer_name"]) or _virtual_server_entry(observed, facts)
        members.setdefault((entry["organization"] if entry else None) or "", []).append(names.hosts[name])
    without_organization = members.pop("", [])
    if not members or list(members) == [_domain(observed).partition(".")[0]]:
        return {}
    # The directory does not show the organisation of some servers, as of Exchange 5.5. They are added to the first one.
    next(iter(members.values())).extend(without_organization)
    return {"organizations": members}


def _virtual_server_entry(observed: ObservedServers, facts: HostFacts) -> DirectoryServer | None:
    """Return the directory's entry of a virtual server that a node may own."""
    groups = facts["cluster"]["groups"].values() if facts["cluster"] else ()
    entries = [
        observed.directory_entry(str(group["network_name"]).upper()) for group in groups if group["virtual_server"]
    ]
    return next(filter(None, entries), None)


def _confirmed_gates(settings: Mapping[str, Any]) -> list[str]:
    rows = [*settings.get(f"{PREFIX}statements", []), *settings.get(f"{PREFIX}overrides", [])]
    return [gate for gate in _REFEREE_GATES if any(row.get("gate") == gate for row in rows)]


def not_modelled(observed: ObservedServers) -> list[str]:
    """Return sentences on parts of the real servers that the estate lacks or simulates differently."""
    return list(_not_modelled(observed))


def _not_modelled(observed: ObservedServers) -> Iterator[str]:
    yield from (
        f"{name} is not in the model: {reason}" for name in observed.hosts if (reason := observed.why_unusable(name))
    )
    for group, computers in groups.missing_members(observed, EstateNames(observed)).items():
        yield f"{group} is in the model without {', '.join(computers)}, which this run does not read."
    for key in (update["id"] for update in observed.updates if kind_of(update).installs_by_tasks):
        yield f"{key}: a lab tool replaces its installer."
    hosts = observed.usable_hosts
    if unfinished := ", ".join(name for name, facts in hosts.items() if saved_progress(facts).begun_here_or_in_dag):
        yield f"An earlier run has left work to finish on {unfinished}: the model begins without its state files."
    unknown = sorted({number for number in _language_numbers(observed) if number and number not in LANGUAGES})
    if unknown:
        yield "The model's Windows is English: the only other languages in the lab are German and Italian."
    yield from (f"{sentence}." for sentence in describe_replaced_settings(observed))
