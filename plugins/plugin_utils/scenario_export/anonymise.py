# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An estate without real names, to be passed on. The same name always gets the same replacement."""

from typing import Any

from ..gates import interfering
from ..settings.spec import PREFIX
from .observed_servers import EstatePart

DOMAIN = "contoso.example"
#: Keys of an estate with names as their value or below them, and the beginning of the new names.
_COMPUTER = "server"
_CLUSTER = "cluster"
_GROUP = "Group"
_DATABASE = "DB"
_PREFIX_BY_KEY = {
    **dict.fromkeys(("hosts", "controllers", "nodes", "members", "core", "copies", "active", "host"), _COMPUTER),
    **dict.fromkeys(("owner", "possible_owners", "preferred_owners", "monitors", "schema_master"), _COMPUTER),
    **dict.fromkeys(("activation_suspended", "states", "lag_hours", "witness"), _COMPUTER),
    **dict.fromkeys(("clusters", "cluster"), _CLUSTER),
    **dict.fromkeys(("virtual_servers", "other_groups", "group", "disk_of"), _GROUP),
    "network_name": "EVS",
    "dags": "DAG",
    "databases": _DATABASE,
    **dict.fromkeys(("site", "hub_sites"), "Site"),
    "send_connectors": "Connector",
    "load_balanced": "set",
    "organizations": "organisation",
}
#: Keys without names below them, although their keys look like that.
_KEYS_WITHOUT_NAMES = ("backups", "packages", "package", "settings", "gates", "services", "tools")
_USUAL_SITE = "Default-First-Site-Name"
#: Settings with names of servers, and texts of people.
_SERVER_SETTINGS = (f"{PREFIX}dead_members", f"{PREFIX}front_ends_done")
_ADDED_SERVICES = f"{PREFIX}interfering_services"
_KEPT_SERVICES = f"{PREFIX}keep_services"
_NEUTRAL_TEXTS = {"who": "somebody", "what": "said so", "reason": "known"}


class _Pseudonyms:
    """The new names, assigned when the old ones first occur."""

    def __init__(self) -> None:
        self._new: dict[tuple[str, str], str] = {}
        self._count: dict[str, int] = {}

    def of(self, kind: str, name: Any) -> Any:
        """Return the new name. Values that are not texts stay as they are."""
        if not isinstance(name, str) or name == _USUAL_SITE:
            return name
        key = kind, name.casefold()
        if key not in self._new:
            self._count[kind] = self._count.get(kind, 0) + 1
            self._new[key] = f"{kind}{self._count[kind]}"
        return self._new[key]


def anonymise_estate(estate: EstatePart) -> EstatePart:
    """Return an estate without names of computers, groups, databases, sites, organisations, people and services."""
    names = _Pseudonyms()
    inventory = {settings.get("inventory_name", name): name for name, settings in estate["hosts"].items()}
    anonymous = {key: _anonymise_value(key, value, names) for key, value in estate.items()}
    anonymous |= {"domain": DOMAIN, "settings": _anonymise_settings(estate["settings"], inventory, names)}
    if "tools" in estate:
        anonymous["tools"] = {key: _anonymise_value("members", hosts, names) for key, hosts in estate["tools"].items()}
    if "mail_test" in anonymous:
        anonymous["mail_test"] = f"mailtest@{DOMAIN}"
    for settings in anonymous["hosts"].values():
        settings.pop("inventory_name", None)
        if "settings" in settings:
            settings["settings"] = _anonymise_settings(settings["settings"], inventory, names)
    for settings in anonymous.get("controllers", {}).values():
        settings.pop("inventory_name", None)
    _anonymise_services(anonymous, names)
    return anonymous


def _anonymise_services(estate: EstatePart, names: _Pseudonyms) -> None:
    """Rename the site's own services. Each list of services in the settings then names exactly what it has matched."""
    hosts = list(estate["hosts"].values())
    all_settings = [estate["settings"], *(host["settings"] for host in hosts if "settings" in host)]
    added = [entry for settings in all_settings for entry in settings.get(_ADDED_SERVICES, ())]
    services = [item for host in hosts for item in host.get("services", {}).items()]
    new_names = {name: names.of("Service", name) for name, service in services if _is_of_site(name, service, added)}

    stoppable = [(name, service) for name, service in services if not interfering.is_never_stopped(name)]
    # A site may also keep a program running.
    computers = [*hosts, *estate.get("controllers", {}).values()]
    programs = [(image, "running") for computer in computers for image in computer.get("processes", ())]
    for settings in all_settings:
        for key, candidates in ((_ADDED_SERVICES, stoppable), (_KEPT_SERVICES, services + programs)):
            if key in settings:
                matches = {name for name, service in candidates if _is_listed(name, service, settings[key])}
                settings[key] = sorted(new_names.get(name, name) for name in matches)

    for host in hosts:
        if "services" in host:
            host["services"] = {
                new_names.get(name, name): _anonymise_service(name, service, new_names)
                for name, service in host["services"].items()
            }


def _details(service: str | EstatePart) -> EstatePart:
    """Return a service of the estate as a mapping. It may be written as its state alone."""
    return {"state": service} if isinstance(service, str) else dict(service)


def _is_listed(name: str, service: str | EstatePart, entries: list[str]) -> bool:
    return interfering.is_listed(name, {"display_name": _details(service).get("display_name", name)}, entries)


def _is_of_site(name: str, service: str | EstatePart, added: list[str]) -> bool:
    """Return whether a service may have a name of the site. The names that the collection knows decide the plan."""
    display = _details(service).get("display_name", name)
    if interfering.interferes(name, display) or interfering.is_never_stopped(name, display):
        return False
    return "needs" in _details(service) or _is_listed(name, service, added)


def _anonymise_service(name: str, service: str | EstatePart, new_names: dict[str, str]) -> str | EstatePart:
    if isinstance(service, str):
        return service
    details = dict(service)
    if name in new_names:
        details.pop("display_name", None)
    if "needs" in details:
        details["needs"] = [new_names.get(needed, needed) for needed in details["needs"]]
    return details


def _anonymise_value(key: str, value: Any, names: _Pseudonyms) -> Any:
    """Return the value of a key with all names replaced, also below it."""
    if key in _KEYS_WITHOUT_NAMES:
        return dict(value) if isinstance(value, dict) else value
    kind = _PREFIX_BY_KEY.get(key)
    if kind is None:
        return _anonymise_mapping(value, names)
    if isinstance(value, dict) and key in ("organizations", "send_connectors"):
        return {names.of(kind, name): _anonymise_value("members", members, names) for name, members in value.items()}
    if isinstance(value, dict):
        return {names.of(kind, name): _anonymise_mapping(content, names) for name, content in value.items()}
    return [names.of(kind, name) for name in value] if isinstance(value, list) else names.of(kind, value)


def _anonymise_mapping(value: Any, names: _Pseudonyms) -> Any:
    """Return what is below a name with all names replaced: a mapping with keys of its own, or a plain value."""
    return (
        {key: _anonymise_value(key, content, names) for key, content in value.items()}
        if isinstance(value, dict)
        else value
    )


def _anonymise_settings(settings: EstatePart, inventory: dict[str, str], names: _Pseudonyms) -> EstatePart:
    """Return settings without names of servers and people. Servers get their new names."""
    anonymous = {}
    for name, value in settings.items():
        if name in _SERVER_SETTINGS:
            anonymous[name] = [names.of(_COMPUTER, inventory.get(host, host)) for host in value]
        elif name in (f"{PREFIX}statements", f"{PREFIX}overrides"):
            anonymous[name] = [_anonymise_signature(row, inventory, names) for row in value]
        else:
            anonymous[name] = value
    return anonymous


def _anonymise_signature(row: EstatePart, inventory: dict[str, str], names: _Pseudonyms) -> EstatePart:
    hosts = [names.of(_COMPUTER, inventory.get(host, host)) for host in row.get("hosts") or []]
    anonymous: EstatePart = {key: _NEUTRAL_TEXTS.get(key, value) for key, value in row.items() if key != "hosts"}
    if hosts:
        anonymous["hosts"] = hosts
    return anonymous
