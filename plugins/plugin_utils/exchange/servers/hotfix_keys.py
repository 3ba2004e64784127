# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The hotfixes of a host up to Server 2003, from the names of their registry keys.

reg.exe prints all of these keys in one round trip. Over RPC each name takes one, and an old server has hundreds of
updates, each with a key for every file. So that channel reads only names, and only those that its caller needs.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from typing import Final, TypedDict

from ...formats.update import Update
from ...hosts.session import RegistryReading, Session
from ...updates.kinds import kind_of
from ...updates.levels import hotfix_number
from ...wording.names import is_among
from ..catalogue.builds import load_data, normal_hotfix

NO_HOTFIXES: Final = ()
"""For a reading whose caller does not look at the hotfixes."""
_FILE_LIST = "Filelist"
"""The key with the files of an update [V, KB 282784]."""
_ENDINGS = ("", *(f"-v{release}" for release in range(2, 10)))
"""The highest one in a published list of Server 2003 is that of KB915800-v9 [V, an output of systeminfo]."""
_LATER_RELEASE = re.compile(r"-v(\d+)(?:\\|$)", re.IGNORECASE)


class _UpdatesKey(TypedDict):
    """The registry key with a folder for each product."""

    key: str
    exchange: dict[str, list[str]]
    windows: list[str]


class _HotfixKeys(TypedDict):
    """The content of data/hotfix_keys.yml, which explains the keys."""

    updates: _UpdatesKey
    flat: list[str]


def _hotfix_keys() -> _HotfixKeys:
    table: _HotfixKeys = load_data("hotfix_keys.yml")
    return table


def _updates_key() -> str:
    return "HKLM\\" + _hotfix_keys()["updates"]["key"]


def _flat_keys() -> list[str]:
    return ["HKLM\\" + key for key in _hotfix_keys()["flat"]]


def hotfixes_showing(update: Update) -> list[str]:
    """Return the hotfixes on which it depends whether a host has the update. A service pack has none."""
    match kind_of(update).shown_by:
        case "hotfix":
            return [hotfix_number(update)]
        case "tasks" | "restart":
            return [update["kb"]] if update["kb"] else []
        case _:
            return []


def hotfix_questions(session: Session) -> dict[str, list[str]]:
    """Return the ``trees`` and ``subkeys`` that ``read_hotfix_keys`` expects in its reading of the registry."""
    if not session.uses_console_programs:
        return {"trees": [], "subkeys": []}
    return {"trees": [_updates_key()], "subkeys": _flat_keys()}


def read_hotfix_keys(
    session: Session, registry: RegistryReading, product: str | None, needed: Collection[str] | None
) -> tuple[list[str], list[str]]:
    """Return the keys below Updates, and the flat ones. With ``needed``, those of other hotfixes may be missing."""
    if session.uses_console_programs:
        flat = [name for key in _flat_keys() for name in registry.subkeys[key] or []]
        return list(registry.tree(_updates_key()) or {}), flat
    if needed is not None and not needed:
        return [], []

    names = None if needed is None else [name for hotfix in needed for name in _key_names(hotfix)]
    keys = _hotfix_keys()["updates"]
    updates: list[str] = []
    for folder in session.registry_subkeys(_updates_key()) or []:
        if is_among(folder, keys["exchange"].get(product or "", [])):
            updates += _read_keys_below(session, folder, None)
        elif is_among(folder, keys["windows"]):
            updates += _read_keys_below(session, folder, names)

    flat = [name for key in _flat_keys() for name in session.registry_subkeys(key, among=names) or []]
    return updates, flat


def _key_names(hotfix: str) -> list[str]:
    """Return the names that the key of a hotfix can have."""
    number = hotfix.upper().removeprefix("KB")
    return [f"{prefix}{number}{ending}" for prefix in ("KB", "Q", "") for ending in _ENDINGS]


def _read_keys_below(session: Session, folder: str, names: Collection[str] | None) -> Iterator[str]:
    """Yield the paths of the hotfixes below a folder of Updates. ``names``: only these keys matter.

    The folder of a product is listed in any case, because it has the folders of the service packs.
    """
    is_product = "\\" not in folder
    for name in session.registry_subkeys(f"{_updates_key()}\\{folder}", among=None if is_product else names) or []:
        if normal_hotfix(name):
            yield f"{folder}\\{name}"
        elif not is_among(name, [_FILE_LIST]):
            yield from _read_keys_below(session, f"{folder}\\{name}", names)


def find_hotfixes(
    updates: Iterable[str], flat: list[str], product: str | None, service_pack: int | None
) -> tuple[list[str], list[str]]:
    """Return installed hotfixes and those of an earlier service pack, from the keys below Updates and the flat ones.

    A hotfix is in the folder of the next service pack, so a key of Exchange counts if its folder is a later service
    pack than the server's. If it is only in the folder of a service pack that is installed by now, it was made for an
    earlier level (KB912442 exists for 2003 SP1 and for SP2, with different files). Then a key of the same number
    elsewhere proves nothing.
    """
    keys = _hotfix_keys()["updates"]
    exchange_folders = [folder.lower() for folder in keys["exchange"].get(product or "", [])]
    windows_folders = [folder.lower() for folder in keys["windows"]]

    installed: set[str] = set()
    earlier: set[str] = set()
    for key in updates:
        parts = key.split("\\")
        hotfix = next(filter(None, map(normal_hotfix, parts[1:])), None)
        if not hotfix:
            continue

        if parts[0].lower() in windows_folders:
            installed.add(hotfix)
        elif parts[0].lower() in exchange_folders:
            folder = re.fullmatch(r"SP(\d+)", parts[1], re.IGNORECASE)
            is_earlier = folder is not None and service_pack is not None and int(folder[1]) <= service_pack
            if is_earlier:
                earlier.add(hotfix)
            else:
                installed.add(hotfix)

    for name in flat:
        hotfix = normal_hotfix(name)
        if hotfix and hotfix not in earlier:
            installed.add(hotfix)
    return sorted(installed), sorted(earlier - installed)


def find_later_releases(
    updates: Collection[str], flat: list[str], product: str | None, service_pack: int | None
) -> dict[str, int]:
    """Return hotfix -> the highest number in an ending such as -v2, for the installed hotfixes that have one."""
    releases: dict[str, int] = {}
    for number in sorted(set(map(_release_number, (*updates, *flat))) - {1}):
        of_updates = [key for key in updates if _release_number(key) == number]
        of_flat = [name for name in flat if _release_number(name) == number]
        installed, _earlier = find_hotfixes(of_updates, of_flat, product, service_pack)
        releases |= dict.fromkeys(installed, number)
    return releases


def _release_number(key: str) -> int:
    ending = _LATER_RELEASE.search(key)
    return int(ending[1]) if ending else 1
