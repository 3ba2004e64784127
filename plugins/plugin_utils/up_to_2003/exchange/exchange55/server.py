# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Reads the state of a server with Exchange 5.5, except its level. Nothing is changed.

The run stops and starts the services of Exchange around a service pack. Afterwards the Performance Optimizer has to run
(KB 328839, C2), and two components need their own setup (C3). State files on the host show what an interrupted run has
left: ``exchange.json`` (``services``) and ``optimizer.json`` (``optimizer``).
"""

from collections.abc import Mapping, Sequence
from functools import cache
from typing import Any, TypedDict, TypeGuard

from ....exchange.catalogue.builds import load_data
from ....exchange.state_files.json_files import path_of, read_json
from ....formats.host import Exchange
from ....formats.state_files import SavedOptimizer, SavedService
from ....formats.states import SAVED_STATES, START_TYPES
from ....formats.update import Update
from ....hosts.errors import Unreadable
from ....hosts.models import Service
from ....hosts.session import Session
from ....updates.kinds import kind_of
from ....updates.versions import version_tuple
from ..servers.connector import program_of

PRODUCT = "5.5"
SERVICES_FILE = "exchange.json"
"""State file with the services of Exchange that a run has stopped: service -> ``state``, ``start_type``."""
OPTIMIZER_FILE = "optimizer.json"
"""State file with the progress of the Performance Optimizer."""
_SERVICES_KEY = r"HKLM\SYSTEM\CurrentControlSet\Services"


class Addon(TypedDict):
    """An installed add-on."""

    version: str | None
    """None if it is unknown."""
    due: bool
    """Whether it is older than the service pack."""


@cache
def exchange55_data() -> dict[str, Any]:
    """Return the services, add-ons and optimizer of Exchange 5.5 as data/exchange55.yml describes them."""
    table: dict[str, Any] = load_data("exchange55.yml")
    return table


def read_exchange55(
    session: Session,
    exchange: Exchange,
    updates: Sequence[Update],
    *,
    services: Mapping[str, Service] | None = None,
    processes: Sequence[tuple[str, int]] | None = None,
) -> dict[str, Any] | None:
    """Return the state of a server with Exchange 5.5, or None if the host has another version or none.

    ``exchange``: result of ``read_exchange``. ``updates``: catalogue entries of the run. ``services`` and
    ``processes``: results of ``all_services`` and ``processes``, if the caller has them. The result contains:

    * ``running``: services of Exchange that are not stopped, service -> ``display_name``, ``start_type``, in the order
      in which they start;
    * ``disabled``: the names of its disabled services;
    * ``note``: services that a run has stopped and not yet started again, service -> ``state``, ``start_type``; or
      null;
    * ``optimizer``: ``due`` (after a service pack the Performance Optimizer was not started yet), ``begun``, or null;
    * ``tuning_saved``: whether the registry values that it sets were saved;
    * ``addons``: installed add-ons, name -> ``version`` (null: unknown), ``due`` (older than the newest service pack on
      the host or in the run);
    * ``monitors``: running programs that monitor Exchange, image names in lower case.

    Raises Unreadable if the state file of an earlier run cannot be read.
    """
    if exchange["product"] != PRODUCT:
        return None

    all_services = session.all_services() if services is None else services
    images = session.processes() if processes is None else processes
    installed = in_start_order(filter(is_exchange_service, all_services))
    running = [name for name in installed if all_services[name].state != "stopped"]
    lacks_start_types = any(all_services[name].start_type is None for name in installed)
    with_start_types = session.services(installed) if lacks_start_types else dict(all_services)
    state_file = read_optimizer_state(session)
    return {
        "running": {
            name: {
                "display_name": all_services[name].display_name or name,
                "start_type": with_start_types[name].start_type,
            }
            for name in running
            if name in with_start_types
        },
        "disabled": [
            name for name, service in with_start_types.items() if name in installed and service.start_type == "disabled"
        ],
        "note": read_saved_services(session),
        "optimizer": optimizer_due(state_file, exchange),
        "tuning_saved": bool(state_file and state_file["tuning_saved"]),
        "addons": read_addons(session, newest_build(exchange, updates), all_services),
        "monitors": sorted({image.lower() for image, unused in images} & set(exchange55_data()["monitors"])),
    }


def is_exchange_service(name: str) -> bool:
    """Return whether a service belongs to Exchange 5.5."""
    return name.casefold().startswith(exchange55_data()["services"]["prefix"].casefold())


def in_start_order(names: Any) -> list[str]:
    """Return services of Exchange in the order in which they start. Unknown services come last."""
    known = [
        name.casefold() for name in (*exchange55_data()["services"]["core"], *exchange55_data()["services"]["optional"])
    ]
    position = {name: index for index, name in enumerate(known)}
    return sorted(names, key=lambda name: (position.get(name.casefold(), len(known)), name.casefold()))


def newest_build(exchange: Exchange, updates: Sequence[Update]) -> int:
    """Return the build of the newest service pack on the host or among the run's updates, or 0 if there is none."""
    builds = [
        int(update["result"]["build"])
        for update in updates
        if update["product"] == PRODUCT and kind_of(update).is_service_pack
    ]
    # Without a service pack on the host, no add-on can be behind it.
    installed_build = int(exchange["build"] or 0) if exchange["service_pack"] else 0
    return max([installed_build, *builds], default=0)


def read_addons(session: Session, build: int, services: Mapping[str, Service] | None = None) -> dict[str, Addon]:
    """Return the installed add-ons by name. ``build``: that of the service pack; see data/exchange55.yml."""
    addon_data = exchange55_data()["addons"]
    service_by_addon = {name: entry["service"] for name, entry in addon_data.items()}
    if services is None:
        services = session.services(list(service_by_addon.values()))
    installed_services = {service.casefold() for service in services}
    installed_addons = [name for name, service in service_by_addon.items() if service.casefold() in installed_services]
    addons: dict[str, Addon] = {}
    for name, program in addon_programs(session, installed_addons).items():
        version = session.file_version(program) if program else None
        addons[name] = {"version": version, "due": is_due(version, build)}
    return addons


def addon_programs(session: Session, names: Sequence[str]) -> dict[str, str | None]:
    """Return the program of each add-on's service, or None if the registry has no path."""
    keys = {name: rf"{_SERVICES_KEY}\{exchange55_data()['addons'][name]['service']}" for name in names}
    service_keys = session.registry_keys(list(keys.values())) if keys else []
    return {name: program_of(key) for name, key in zip(keys, service_keys, strict=True)}


def is_due(version: str | None, build: int) -> bool:
    """Return whether an add-on with this file version (``5.5.2650.0``) is older than the build of a service pack."""
    return bool(build) and (version is None or version_tuple(version)[:3] < (5, 5, build))


# ---- what is saved on the host ------------------------------------------------------------------------------


def read_saved_services(session: Session) -> dict[str, SavedService] | None:
    """Return the services that were stopped for an update, or None. Raises Unreadable."""
    state_file = read_json(session, SERVICES_FILE)
    return None if state_file is None else _checked_services(session, SERVICES_FILE, state_file)


def read_optimizer_state(session: Session) -> SavedOptimizer | None:
    """Return the progress of the Performance Optimizer, or None if there is no state file. Raises Unreadable."""
    state_file = read_json(session, OPTIMIZER_FILE)
    if state_file is None:
        return None
    if not _is_optimizer_state(state_file):
        raise Unreadable(
            f"{path_of(session, OPTIMIZER_FILE)} of {session.host} does not contain the Performance Optimizer's state",
            remedy="Check the file on the host; run the Performance Optimizer manually, then delete it",
        )
    return {**state_file, "stopped": _checked_services(session, OPTIMIZER_FILE, state_file["stopped"])}


def _is_optimizer_state(content: Mapping[str, object]) -> TypeGuard[SavedOptimizer]:
    return (
        content.get("optimizer", "") in (None, "due", "begun")
        and isinstance(content.get("tuning_saved"), bool)
        and isinstance(content.get("update"), str | None)
        and isinstance(content.get("stopped"), dict)
    )


def optimizer_due(state_file: SavedOptimizer | None, exchange: Exchange) -> str | None:
    """Return ``due`` or ``begun`` if the Performance Optimizer still has to run, or else None.

    It is saved as due before a service pack is installed. If the host still has the same level, that has not happened.
    The service pack may have been removed from the run, and then there is no need for the optimizer.
    """
    if state_file is None:
        return None
    current_level = [exchange["service_pack"], exchange["build"]]
    if state_file["optimizer"] == "due" and state_file.get("level") == current_level:
        return None
    return state_file["optimizer"]


def _are_services(entries: Mapping[str, object]) -> TypeGuard[dict[str, SavedService]]:
    return all(
        isinstance(entry, dict)
        and entry.get("start_type") in (*START_TYPES, None)
        and entry.get("state") in SAVED_STATES
        for entry in entries.values()
    )


def _checked_services(session: Session, name: str, entries: Mapping[str, object]) -> dict[str, SavedService]:
    """Return the services of the state file ``name``. Their start types may be missing: no run changes them."""
    if not _are_services(entries):
        raise Unreadable(
            f"{path_of(session, name)} on {session.host} does not contain the service states saved before an update",
            remedy="Check the file on the host; restore the services manually, then delete it",
        )
    for entry in entries.values():
        entry.setdefault("start_type", None)
    return entries
