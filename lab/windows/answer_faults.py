# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Odd answers of WMI and the registry that the estate's faults ask for (``answer Win32_Service State``).

Only remote clients receive them. Windows itself goes on using the real values.
"""

from ..errors import Win32Error
from .registry import ACCESS_DENIED, FILE_NOT_FOUND, ROOTS, Data, Values, split_key
lazy from ..faults import Fault
lazy from .host import Host
lazy from .wmi import Instance

#: Empty value of each type; all other types have an empty text.
_EMPTY: dict[str, Data] = {"REG_DWORD": 0, "REG_MULTI_SZ": [], "REG_BINARY": b"", "REG_NONE": b""}


def instances(host: Host, class_: str, found: list[Instance]) -> list[Instance]:
    """Return the instances for a query, changed by the faults; raises Win32Error 5 if one refuses access."""
    for fault in host.world.faults.odd(class_, [host.name]):
        if fault.do == "refused":
            host.world.faults.strike(fault)
            raise Win32Error(ACCESS_DENIED, class_)
        wanted = fault.part.lower()
        if not any(not wanted or wanted == name.lower() for each in found for name in each):
            continue
        host.world.faults.strike(fault)
        found = [_instance(each, fault) for each in found] if wanted else []
    return found


def _instance(instance: Instance, fault: Fault) -> Instance:
    name = next((each for each in instance if each.lower() == fault.part.lower()), None)
    if name is None:
        return instance
    if fault.do == "missing":
        return {key: value for key, value in instance.items() if key != name}
    return {**instance, name: None if fault.do == "null" else fault.instead(isinstance(instance[name], str))}


def values(host: Host, path: str) -> Values:
    """Return the values of a key, changed by the faults; raises Win32Error 2 (missing) or 5 (access denied)."""
    parts = split_key(path)
    short = next((name for name, root in ROOTS.items() if root == parts[0]), parts[0])
    found = host.registry.values(path)
    for root in (parts[0], short):
        for fault in host.world.faults.odd("\\".join([root, *parts[1:]]), [host.name]):
            name = next((each for each in found if each.lower() == fault.part.lower()), None) if fault.part else ""
            if name is None:
                continue
            host.world.faults.strike(fault)
            if not fault.part:
                raise Win32Error(ACCESS_DENIED if fault.do == "refused" else FILE_NOT_FOUND, path)
            rest = {key: value for key, value in found.items() if key != name}
            found = rest if fault.do == "missing" else {**rest, name: _value(found[name], fault)}
    return found


def _value(value: tuple[str, Data], fault: Fault) -> tuple[str, Data]:
    kind, data = value
    if fault.do == "null":
        return kind, _EMPTY.get(kind, "")
    found = fault.instead(isinstance(data, str))
    if isinstance(found, list):
        return "REG_MULTI_SZ", [str(each) for each in found]
    return ("REG_DWORD", int(found)) if isinstance(found, int) else ("REG_SZ", str(found))
