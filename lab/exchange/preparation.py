# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The preparation of Active Directory for Exchange 2013 and later: version numbers of schema, organisation, domain.

Objects and attributes: [V, the vendor's document on preparing Active Directory]. A preparation never lowers a number.
It is made on the schema master; an entry keeps its `history`, because replication to the other domain controllers takes
time.
"""

from collections.abc import Iterable
from typing import Any

from ..tables import table
from .forest import schema_master, site_of
from .servers import escaped
lazy from ..world import World

PARTS = ("schema", "organization", "domain")
_ORGANIZATION = "msExchOrganizationContainer"


def levels() -> dict[str, dict[str, Any]]:
    """Return the levels after each cumulative update, by its key; the oldest first."""
    found: dict[str, dict[str, Any]] = table("exchange_today")["prepared"]
    return found


def numbers(world: World, key: str) -> list[int]:
    """Return the numbers of `PARTS` after a cumulative update.

    For an update that the lab does not know, they come from its package in the estate, else from the last known update.
    """
    given = (world.estate.get("packages") or {}).get(key, {}).get("directory")
    if given or key not in levels():
        product = world.packages.described(key)["product"]
        last = [entry for name, entry in levels().items() if name.startswith(f"exchange{product}-")][-1]
        return [int((given or {}).get(part, usual)) for part, usual in zip(PARTS, last["numbers"], strict=True)]
    return [int(number) for number in levels()[key]["numbers"]]


def newest_of(hosts: Iterable[dict[str, Any]]) -> str | None:
    """Return the newest cumulative update among the hosts of an estate, for which the directory is prepared."""
    reached = [
        key
        for key, entry in levels().items()
        for host in hosts
        if host["build"]
        and key.startswith(f"exchange{host['product']}-")
        and int(host["build"].split(".")[2]) >= entry["build"]
    ]
    order = list(levels())
    return max(reached, key=order.index, default=None)


def found_prepared(world: World, key: str) -> None:
    """Set the initial state: the directory was prepared long ago, and every domain controller shows it."""
    prepare(world, key)
    for entry in world.directory:
        entry.pop("history", None)


def prepare(world: World, key: str, parts: Iterable[str] = PARTS) -> None:
    """Prepare these parts of the directory for a cumulative update."""
    for name, settings in world.controllers.items():
        if name != schema_master(world):
            # Wakes programs that wait for the replication.
            world.clock.after(60.0 * float(settings.get("replicates_after") or 0), world.changed)

    directory = world.directory_model
    schema = f"CN=Schema,{directory.configuration}"
    wanted = dict(zip(PARTS, numbers(world, key), strict=True))
    for part in parts:
        if part == "schema":
            _entry(world, schema, "dMD", "Schema")
            name = "ms-Exch-Schema-Version-Pt"
            found = _entry(world, f"CN={name},{schema}", "attributeSchema", name)
            _raise(world, found, "rangeUpper", wanted[part])
        elif part == "domain":
            name = "Microsoft Exchange System Objects"
            found = _entry(world, f"CN={name},{directory.base}", "msExchSystemObjectsContainer", name)
            _raise(world, found, "objectVersion", wanted[part])
        else:
            names = {escaped(host.organization or world.prefix.lower()) for host in world.hosts.values()}
            for entry in directory.entries:
                here = entry["dn"].removesuffix(f",{directory.exchange}").removeprefix("CN=")
                if _ORGANIZATION in entry["attributes"]["objectClass"] and here in names:
                    _raise(world, entry, "objectVersion", wanted[part])


def lacking(world: World, key: str) -> list[str]:
    """Return the parts that are not yet prepared for a cumulative update."""
    found = {part: 0 for part in PARTS}
    for entry in world.directory_model.entries:
        attributes = entry["attributes"]
        if "rangeUpper" in attributes:
            found["schema"] = int(attributes["rangeUpper"][0])
        elif "objectVersion" in attributes:
            part = "organization" if _ORGANIZATION in attributes["objectClass"] else "domain"
            found[part] = int(attributes["objectVersion"][0])
    return [part for part, number in zip(PARTS, numbers(world, key), strict=True) if found[part] < number]


def behind(world: World, key: str, site: str) -> str | None:
    """Return a domain controller of a site that does not show the preparation for an update yet, or None."""
    master = schema_master(world)
    if lacking(world, key):
        return master
    raised = max((moment for entry in world.directory for moment, *unused in entry.get("history", [])), default=0.0)
    for name, settings in world.controllers.items():
        lag = 60.0 * float(settings.get("replicates_after") or 0)
        if name != master and site_of(world, name) == site and world.clock.time < raised + lag:
            return name
    return None


def _entry(world: World, dn: str, kind: str, name: str) -> dict[str, Any]:
    directory = world.directory_model
    known = next((entry for entry in directory.entries if entry["dn"] == dn), None)
    return known or directory._container(dn, kind, name)


def _raise(world: World, entry: dict[str, Any], attribute: str, number: int) -> None:
    before = entry["attributes"].get(attribute, [])
    if int([*before, "0"][0]) < number:
        entry.setdefault("history", []).append((world.clock.time, attribute, before))
        entry["attributes"][attribute] = [str(number)]
