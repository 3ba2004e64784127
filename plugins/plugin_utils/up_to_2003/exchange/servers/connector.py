# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
r"""Reads the state of Active Directory Connector on its host: its version, and whether its map files are customised.

A service pack of Exchange does not upgrade the connector, not even on the same server. The connector's own setup is in
the service pack's folder ``ADC\I386`` (KB 328839, G6). If its map files are customised, the new ones have to be
customised before that setup runs (G7). ``connector_setup`` runs the setup; nothing is changed here.
"""

import re
from collections.abc import Mapping, Sequence
from functools import cache
from typing import TypedDict

from ....exchange.catalogue.builds import load_data
from ....exchange.state_files.json_files import read_json
from ....files.hashes import read_hash
from ....formats.host import Connector
from ....formats.update import Update
from ....hosts.errors import CommandFailed, Refused
from ....hosts.registry_fields import Key
from ....hosts.session import Session
from ....updates.versions import version_tuple

STATE_FILE = "connector.json"
"""State file that exists from before the connector's setup until its schema maps have been compared."""
_ALGORITHM_BY_LENGTH = {32: "md5", 40: "sha1", 64: "sha256"}


class ConnectorData(TypedDict):
    """The content of data/connector.yml, which explains the keys."""

    service: str
    files: dict[str, str]
    package_folder: str
    setup: str
    products: dict[str, str]
    versions: dict[str, dict[int, str]]


@cache
def connector_data() -> ConnectorData:
    """Return the service, files and versions of the connector as data/connector.yml describes them."""
    table: ConnectorData = load_data("connector.yml")
    return table


@cache
def shipped_hashes() -> tuple[str, ...]:
    """Return the known hashes of original map files (data/connector_maps.yml)."""
    return tuple(load_data("connector_maps.yml")["shipped"])


def read_connector(
    session: Session,
    updates: Sequence[Update],
    shipped: Sequence[str] = (),
    new_maps: Mapping[str, str | None] | None = None,
) -> Connector | None:
    """Return the state of the connector on a host, or None if it is not installed.

    ``updates``: catalogue entries of the run. The last service pack with a connector of the same product has the target
    version. ``shipped``: hashes of original map files in addition to the known ones. ``new_maps``: the new customised
    map files (``local``, ``remote``).
    """
    known_hashes = [*shipped_hashes(), *check_hashes(shipped)]
    queries = connector_queries()
    name = queries["services"][0]
    key = queries["values"][0]
    answers = session.ask(**queries)
    service = answers.services.get(name)
    if service is None:
        return None

    program = program_of(answers.registry.key(key))
    version = session.file_version(program) if program else None
    folder = program.rpartition("\\")[0] if program else None
    maps = {
        kind: _origin_of_map(session, folder, file, known_hashes) for kind, file in connector_data()["files"].items()
    }
    maybe_custom = [kind for kind, origin in maps.items() if origin != "shipped"]
    update = matching_service_pack(updates, version)
    state_file = read_json(session, STATE_FILE)
    return {
        "installed": True,
        "version": version,
        "program": program,
        "folder": folder,
        "state": service.state,
        "maps": maps,
        "custom_maps": _has_custom_maps(maps),
        "maps_given": all((new_maps or {}).get(kind) for kind in maybe_custom),
        "update": update["id"] if update else None,
        "due": state_file is not None or (update is not None and not has_version(version, update)),
        "begun": state_file is not None,
    }


def connector_queries() -> dict[str, list[str]]:
    """Return the first queries of ``read_connector`` for ``Session.ask``: the connector's service and registry key."""
    name = connector_data()["service"]
    return {"values": [rf"HKLM\SYSTEM\CurrentControlSet\Services\{name}"], "services": [name]}


def program_of(service: Key) -> str | None:
    """Return the program of a service from its registry key, or None if the key has no full path."""
    path = service.value("ImagePath", "")
    match = re.match(r'\s*"?([A-Za-z]:\\[^"]*?\.exe)(?:"|\s|$)', path, re.IGNORECASE)
    return match[1] if match else None


def matching_service_pack(updates: Sequence[Update], version: str | None) -> Update | None:
    """Return the last service pack with a connector for the product of this version, or for any if it is unknown."""
    major_and_minor = ".".join((version or "").split(".")[:2])
    product = connector_data()["products"].get(major_and_minor)
    products = [product] if product else list(connector_data()["versions"])
    fitting = [update for update in updates if update["product"] in products and minimum_version(update) is not None]
    return fitting[-1] if fitting else None


def minimum_version(update: Update) -> str | None:
    """Return the lowest version of adc.exe that belongs to a service pack, or None if it has no connector."""
    version = (
        connector_data()["versions"].get(str(update["product"]), {}).get(update["result"].get("service_pack") or 0)
    )
    return str(version) if version else None


def has_version(version: str | None, update: Update) -> bool:
    """Return whether adc.exe has at least the version of a service pack. It is False for an unknown version."""
    return version is not None and version_tuple(version) >= version_tuple(minimum_version(update) or "0")


def _has_custom_maps(origins: Mapping[str, str]) -> bool | None:
    """Return whether a map file is customised, or None if that is unknown."""
    if "custom" in origins.values():
        return True
    return None if "unknown" in origins.values() else False


def _origin_of_map(session: Session, folder: str | None, file: str, known_hashes: Sequence[str]) -> str:
    """Return whether a map file is shipped (original), custom or unknown."""
    if folder is None or not known_hashes:
        return "unknown"
    known_lengths = {len(digest) for digest in known_hashes}
    algorithms = [name for length, name in reversed(_ALGORITHM_BY_LENGTH.items()) if length in known_lengths]
    was_hashed = False
    for algorithm in algorithms:
        try:
            digest = session.file_hash(f"{folder}\\{file}", algorithm)
        except CommandFailed:
            return "unknown"
        if digest in known_hashes:
            return "shipped"
        was_hashed = was_hashed or digest is not None
    return "custom" if was_hashed else "unknown"


def check_hashes(texts: Sequence[str]) -> list[str]:
    """Return the hashes of map files in lower case. Raises Refused for an invalid one."""
    hashes = []
    for text in texts:
        try:
            hashes.append(read_hash(text, tuple(_ALGORITHM_BY_LENGTH)))
        except ValueError as error:
            raise Refused(
                f"{text!r} is not a valid map file hash: {error}",
                remedy="Specify SHA-256, SHA-1 or MD5 as hexadecimal digits (mailops_exchange_connector_shipped_maps).",
            ) from None
    return hashes
