# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Running a file of an update package: choosing its installer, or unpacking it."""

from collections.abc import Callable
from typing import Any, Protocol

from ..tables import table
from .addons import PART, run_setup
from .addons import unpack as unpack_addons
from .connector import package_maps
from .connector import run_setup as run_connector
from .cumulative_setup import CumulativeSetup
from .dialogs import dialog
from .directory_setup import DirectorySetup, prepares
from .installer import CANCELLED, FIRST_PAGE, Installation
from .installers_55 import GuiHotfix, ServicePack55
from .installers_2000 import RequiringHotfix, SuiteInstallation
from .security_updates import SecurityUpdate
lazy from ..windows.files import Entry
lazy from ..world import Context


class Running(Protocol):
    """A run of an installer."""

    def run(self) -> int:
        """Run the installer to its end, and return the exit code."""


Installer = Callable[["Context", str, dict[str, Any], list[str], list[str]], Running]


class AddonSetup:
    """The setup of a component that a service pack does not update."""

    addon = ""

    def __init__(
        self, context: Context, image: str, package: dict[str, Any], arguments: list[str], switches: list[str]
    ) -> None:
        self._context = context
        self._image = image
        self._package = package
        self._arguments = arguments

    def run(self) -> int:
        """Run the setup, and return its exit code."""
        return run_setup(self._context, self._image, self.addon, self._package, self._arguments)


def program_of(entry: Entry, package: dict[str, Any]) -> Installer:
    """Return the installer for a file; called with (context, image, package, arguments, the same in lower case)."""
    if entry.tag["part"] == PART:
        return type("AddonSetup", (AddonSetup,), {"addon": str(entry.tag["addon"])})
    if package.get("form") == "security_update":
        return SecurityUpdate
    if package.get("form") == "cumulative_update":
        return CumulativeSetup
    if package.get("form") == "sms_installer":
        return GuiHotfix
    if "suite" in package:
        return SuiteInstallation
    if package["product"] == "5.5":
        return ServicePack55
    return RequiringHotfix if "requires" in package else Installation


def is_program(entry: Entry) -> bool:
    """Return whether a file is an installer that `run` knows."""
    return "package" in entry.tag


def run(context: Context, path: str, arguments: list[str]) -> int:
    """Run a package's file, or the setup program that was unpacked from it, and return its exit code.

    `arguments` is the list of the program's arguments. Raises Win32Error if the file is missing.
    """
    entry = context.host.files.entry(path, context)
    package = context.world.packages.package(entry.tag["package"])
    package["altered"] = bool(entry.tag.get("altered"))
    switches = [argument.lower() for argument in arguments]
    if entry.tag["part"] == "archive":
        return _unpack(context, entry.name, package, arguments)
    if entry.tag["part"] == "connector":
        return run_connector(context, path, package, arguments)
    if package.get("form") == "cumulative_update" and prepares(switches):
        return DirectorySetup(context, entry.name, package, arguments, switches).run()
    return program_of(entry, package)(context, entry.name, package, arguments, switches).run()


def cancel(context: Context, path: str) -> None:
    """Open an installer, and cancel it on its first page."""
    entry = context.host.files.entry(path, context)
    package = context.world.packages.package(entry.tag["package"])
    installer = program_of(entry, package)(context, entry.name, package, [], [])
    if isinstance(installer, Installation):
        installer.cancel()
        return
    # The others begin their log only with the installation.
    process = context.host.spawn(entry.name, context.user, context.logon, session=context.terminal)
    context.world.clock.wait_until(lambda: process.ended, FIRST_PAGE)
    context.host.end_process(process, CANCELLED)


def _unpack(context: Context, image: str, package: dict[str, Any], arguments: list[str]) -> int:
    host = context.host
    process = host.spawn(image, context.user, context.logon, session=context.terminal)
    code = 1
    try:
        target = next((a[3:].strip('"') for a in arguments if a.lower().startswith("/x:")), "")
        # No source has the switches of these archives, or their top folder [U], so the estate decides.
        unpacks = context.world.packages.fault(package["key"]).get("unpacks")
        if not target or unpacks == "dialog":
            return dialog(context, process)
        if context.world.clock.wait_until(lambda: process.ended, table("packages")["extract_seconds"]):
            return 1

        if unpacks == "subfolder":
            target += "\\" + package["file"].rpartition(".")[0]
        parts = [(package["setup"], "setup")]
        maps = package_maps(package["product"], package["service_pack"])
        parts += [("ADC\\I386\\setup.exe", "connector")] if maps else []
        for relative, part in parts:
            tag = {"package": package["key"], "part": part, "altered": package["altered"]}
            host.files.write_virtual(f"{target}\\{relative}", 262144, tag=tag, context=context)

        for relative, content in maps.items():
            host.files.write(f"{target}\\{relative}", content, context)
        unpack_addons(context, target, package)
        code = 0
        return code
    finally:
        host.end_process(process, code)
