# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Windows Installer for a real package that only writes to the registry.

Exit codes, events and their texts: [V, Windows Installer's pages on error codes and on event logging]. Where a product
is registered: [V, Microsoft's article 971187]. Without a user interface, ScheduleReboot restarts Windows unless that is
suppressed [V, its page, and that of REBOOT]. A condition is a property, or NOT and a property.
"""

from collections.abc import Callable, Mapping
from contextlib import suppress

from ..errors import Win32Error
from .msi_tables import Tables, read_tables
lazy from .host import Host

FATAL = 1603
UNKNOWN_PRODUCT = 1605
NOT_OPENED = 1619
INVALID = 1620
RESTARTS = 1641
NEEDS_RESTART = 3010
_TYPE_BITS = 0x3F
_PROGRAM_IN_PROPERTY = 50
"""The only type of custom action that is run [V, Windows Installer's page on type 50]."""
_WINDOWS = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion"
_UNINSTALL = rf"{_WINDOWS}\Uninstall"
_PRODUCTS = rf"{_WINDOWS}\Installer\UserData\S-1-5-18\Products"


def install(host: Host, content: bytes, given: Mapping[str, str], log: list[str], run: Callable[[str], int]) -> int:
    """Install a package, and return the exit code.

    ``given``: properties of the command line; ``log`` gets lines; ``run`` runs the command line of a custom action.
    """
    tables = read_tables(content)
    if tables is None:
        return INVALID
    values = _properties(tables) | dict(given)

    def holds(condition: str) -> bool:
        return bool(values.get(condition.removeprefix("NOT "))) != condition.startswith("NOT ")

    def tell(number: int, kind: str, words: str) -> None:
        log.append(f"Product: {values['ProductName']} -- {words}")
        host.log_event("Application", "MsiInstaller", number, kind, log[-1], [log[-1]])

    log += [f"Property(S): {name} = {value}" for name, value in values.items()]
    for condition, message in tables["LaunchCondition"]:
        if not holds(condition):
            tell(10005, "error", message)
            tell(11708, "information", "Installation failed.")
            return FATAL
    steps = tables["InstallExecuteSequence"]
    actions = {action for action, when, _number in steps if not when or holds(when)}
    for action, kind, source, arguments, *_unused in tables["CustomAction"]:
        if action in actions and int(kind) & _TYPE_BITS == _PROGRAM_IN_PROPERTY:
            run(f"{values[source]} {arguments}")
    code = values["ProductCode"]
    for _id, _root, key, name, value, _component in tables["Registry"]:
        host.registry.set(rf"HKLM\{key}", name, "REG_SZ", value)
    host.files.make_dirs(rf"{host.system_root}\Installer")
    host.files.write(_cached(host, code), content)
    for key in (rf"{_UNINSTALL}\{code}", rf"{_PRODUCTS}\{_packed(code)}\InstallProperties"):
        host.registry.set(key, "DisplayName", "REG_SZ", values["ProductName"])
    host.registry.set(rf"{_PRODUCTS}\{_packed(code)}\InstallProperties", "LocalPackage", "REG_SZ", _cached(host, code))
    tell(11707, "information", "Installation completed successfully.")
    if "ScheduleReboot" not in actions:
        return 0
    if values.get("REBOOT") == "ReallySuppress":
        return NEEDS_RESTART
    host.shutdown(restart=True, delay=5, cause="installer")
    return RESTARTS


def remove(host: Host, code: str) -> int:
    """Remove a product by its code, and return the exit code."""
    entry = host.files.find(_cached(host, code)) if host.registry.exists(rf"{_UNINSTALL}\{code}") else None
    tables = read_tables(entry.content or b"") if entry else None
    if tables is None:
        return UNKNOWN_PRODUCT
    own = [rf"HKLM\{row[2]}" for row in tables["Registry"]]
    for key in (*own, rf"{_UNINSTALL}\{code}", rf"{_PRODUCTS}\{_packed(code)}"):
        with suppress(Win32Error):
            host.registry.delete(key)
    host.files.delete(_cached(host, code))
    text = f"Product: {_properties(tables)['ProductName']} -- Removal completed successfully."
    host.log_event("Application", "MsiInstaller", 11724, "information", text, [text])
    return 0


def _properties(tables: Tables) -> dict[str, str]:
    return {row[0]: row[1] for row in tables["Property"]}


def _cached(host: Host, code: str) -> str:
    return rf"{host.system_root}\Installer\{code[1:7].lower()}.msi"


def _packed(code: str) -> str:
    """Return a product code as the registry has it: three parts backwards, then each pair of digits swapped."""
    parts = code.strip("{}").upper().split("-")
    rest = "".join(parts[3:])
    return "".join(part[::-1] for part in parts[:3]) + "".join(rest[at : at + 2][::-1] for at in range(0, 16, 2))
