# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The services of a host: those of its Windows, of installed products, and of its estate."""

from collections.abc import Iterable, Iterator, MutableMapping, ValuesView
from functools import cache
from typing import Any

from ..errors import EstateError
from ..tables import sentence, table
from .services import Service
from .systems import TODAY
lazy from .host import Host

Row = dict[str, Any]


class Services(MutableMapping[str, Service]):
    """Services by name, in any case."""

    def __init__(self) -> None:
        self._found: dict[str, Service] = {}

    def __getitem__(self, name: str) -> Service:
        return self._found[name.lower()]

    def __setitem__(self, name: str, service: Service) -> None:
        self._found[name.lower()] = service

    def __delitem__(self, name: str) -> None:
        del self._found[name.lower()]

    def __iter__(self) -> Iterator[str]:
        return iter([service.name for service in self._found.values()])

    def __len__(self) -> int:
        return len(self._found)

    def values(self) -> ValuesView[Service]:
        """Return the services."""
        return self._found.values()


@cache
def windows_today(system: str) -> tuple[Row, ...]:
    """Return the services of a modern Windows as in data/windows_today.yml, including those of each user."""
    data = table("windows_today")
    own = data["systems"][system]
    found = windows_today(own["like"]) if "like" in own else tuple(data["services"])
    gone = {name.lower() for name in own.get("without", [])}
    rows = {row["name"].lower(): row for row in found if row["name"].lower() not in gone}
    return tuple((rows | {row["name"].lower(): row for row in own.get("rows", [])}).values())


def rows_of_today(system: str, *, exchange: bool, controller: bool = False) -> list[Row]:
    """Return the services that run without a logged-on user. ``exchange``: with those that Exchange depends on."""
    data = table("windows_today")
    left_out = () if exchange else data["for_exchange"]
    rows = [row for row in windows_today(system) if not row.get("per_user") and row["name"] not in left_out]
    return rows + (data["controller"] if controller else [])


def build_services(host: Host, beyond: dict[str, Any], more: list[Row]) -> Services:
    """Create the services of a host, all stopped.

    `more`: those of installed products; `beyond`: those that the estate adds or changes.
    """
    tables = table("services")
    managed: Iterable[str] = ()
    if host.os in TODAY:
        rows = rows_of_today(host.os, exchange=bool(host.product) and host.role != "tools", controller=host.controller)
    else:
        rows = _older(host, beyond)
        managed = tables["cluster_managed_55" if host.product == "5.5" else "cluster_managed"]

    services = Services()
    for row in [*rows, *more]:
        services[row["name"]] = service = service_of(row)
        if service.name.startswith("MSExchange"):
            service.display = sentence(host.world.language, service.name, service.display)
        if host.cluster_name and service.name in managed:
            service.cluster_managed = True
            service.start_type = "manual"

    if "ClusSvc" in services:
        services["ClusSvc"].account = f"{host.world.prefix}\\cluster"
    for name, wanted in beyond.items():
        settings = wanted if isinstance(wanted, dict) else {"state": wanted}
        runs = settings.get("state", "running") == "running"
        service = services.setdefault(name, Service(name, name, image=f"{name.lower()}.exe", own_process=True))
        service.start_type = settings.get("start_type", "auto" if runs else "manual")
        service.display = settings.get("display_name", service.display)
        service.needs_store = settings.get("needs_store", False)
        service.refuses = settings.get("refuses", service.refuses)
        service.after += [each for each in settings.get("needs", []) if each not in service.after]

    for service in services.values():
        service.after = [services[name].name if name in services else name for name in service.after]
    for name, wanted in beyond.items():
        if isinstance(wanted, dict) and "needs" in wanted:
            _check_needs(host, services, name, wanted["needs"])
    return services


def _check_needs(host: Host, services: Services, name: str, needs: list[str]) -> None:
    """Raise EstateError for a missing service, and for services that depend on each other (error 1059)."""
    here = f"hosts.{host.name}.services.{name}.needs"
    for each in needs:
        if each not in services:
            raise EstateError(f"{here}: found {each}, expected a service of the host")
    seen = set()
    left = [services[each].name for each in needs]
    while left:
        one = left.pop()
        if one == services[name].name:
            raise EstateError(f"{here}: {name} would need itself; expected services that run without it")
        if one not in seen and one in services:
            seen.add(one)
            left += services[one].after


def service_of(row: Row) -> Service:
    """Return the service of a row of the tables, in the state stopped."""
    start, stop = row.get("seconds", [2, 2])
    return Service(
        row["name"],
        row["display"],
        start_type=row.get("start", "auto"),
        image=row.get("image", "svchost.exe"),
        own_process=row.get("own", False),
        after=list(row.get("after", [])),
        start_seconds=start,
        stop_seconds=stop,
        pausable=row.get("pausable", False),
        refuses=row.get("refuses", ""),
        wakes=row.get("wakes", False),
        delayed=row.get("delayed", False),
        ends=row.get("ends", 0.0),
        workers=tuple(row.get("workers", ())),
    )


def _older(host: Host, beyond: dict[str, Any]) -> list[Row]:
    """Return the services of Windows up to Server 2003, and of the Exchange that runs there."""
    tables = table("services")
    rows = [*tables["windows"], *(tables["windows_since_2000"] if host.os != "nt4" else tables["windows_nt4"])]
    rows += tables["winrm"] if host.channel == "winrm" else []
    rows += tables["cluster"] if host.cluster_name else []
    rows += tables["exchange"].get(host.product, [])
    rows += tables["exchange_2003_only"] if host.product == "2003" else []
    rows += tables["conferencing"] if host.edition == "conferencing" else []
    rows += [row for row in tables["optional"].get(host.product, []) if row["name"] in beyond]
    rows += tables["controller"] if host.controller and host.os != "nt4" else []
    return rows
