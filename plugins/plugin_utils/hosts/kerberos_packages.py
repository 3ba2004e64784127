# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Packages of the control node's Linux distribution that pip needs to compile the libraries for Kerberos."""

import importlib
import platform
import shutil
import sys
import sysconfig
from pathlib import Path

_INSTALL_COMMANDS = {
    "debian": "sudo apt install gcc {}-dev libkrb5-dev",
    "fedora": "sudo dnf install gcc {}-devel krb5-devel",
    "suse": "sudo zypper install gcc {}-devel krb5-devel",
}
"""Command that installs everything, by the family of the distribution (ID and ID_LIKE of os-release)."""
_PIP = f"{sys.executable} -P -m pip install 'pypsrp[kerberos]'"


def missing_library() -> str:
    """Return which of the libraries cannot be imported and why, or an empty text."""
    for module in ("krb5", "gssapi"):
        try:
            importlib.import_module(module)
        except Exception as error:
            # Compiled libraries fail in many ways, for example if Kerberos' own library is missing.
            return f"{module} is missing, needed for Kerberos authentication ({' '.join(str(error).split())[:150]})"
    return ""


def kerberos_install_remedy() -> str:
    """Return a sentence with the commands to run, for the Python that runs Ansible."""
    install_command = prerequisites_command()
    if install_command is None:
        return f"Install gcc and the Python and Kerberos headers, then run `{_PIP}`"
    return f"Run `{install_command}`, then `{_PIP}`" if install_command else f"Run `{_PIP}`, which compiles it"


def prerequisites_command() -> str | None:
    """Return the command that installs what is missing, empty if nothing is, or None for an unknown distribution."""
    headers = Path(sysconfig.get_path("include"), "Python.h").is_file()
    if headers and shutil.which("krb5-config") and shutil.which("gcc"):
        return ""
    family = _distribution_family()
    return _INSTALL_COMMANDS[family].format(_python_package(family, headers=headers)) if family else None


def _python_package(family: str, *, headers: bool) -> str:
    """Return the distribution's name for this Python. One that is not the default version has its own headers."""
    versioned_name = f"python3.{sys.version_info[1]}"
    if headers or Path("/usr/bin/python3").resolve().name == versioned_name:
        return "python3"
    return versioned_name.replace(".", "") if family == "suse" else versioned_name


def _distribution_family() -> str:
    """Return the family of this distribution, or empty if the table has none."""
    try:
        release = platform.freedesktop_os_release()
    except OSError:
        return ""
    names = f"{release.get('ID', '')} {release.get('ID_LIKE', '')}".lower().split()
    return next((family for name in names for family in _INSTALL_COMMANDS if family in name), "")
