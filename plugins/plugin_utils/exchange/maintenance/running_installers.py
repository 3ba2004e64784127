# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the installer that is at work on a server, whoever has started it.

The preflight check and all guards ask ``read_installer``. Only proof counts, because an installer keeps the server out
of service. An idle service, a user's program with an installer's name, and a reading that fails are no proof.

Exchange's installers stop WMI, which lists the processes. Of the signs of an installer, only Windows Installer's mark
can be read then. The mark counts only while that service runs, because a crash leaves it behind. Without the mark, the
run starts WMI, and checks the processes before it enables any other service.
"""

import re
from collections.abc import Collection, Sequence
from contextlib import suppress
from pathlib import PureWindowsPath

from ...formats.host import RunningInstaller
from ...hosts.console.commands import quote
from ...hosts.errors import Unreadable
from ...hosts.process_names import MODERN_INSTALLERS, running, running_on
from ...hosts.session import Session

IN_PROGRESS_KEY = r"HKLM\SOFTWARE\Microsoft\Windows\CurrentVersion\Installer\InProgress"
"""Windows Installer's mark: it exists during an installation, and after an interrupted one [V, the page on Msizap]."""
IN_PROGRESS_FILE = r"Installer\inprogressinstallinfo.ipi"
"""The same mark in the folder of Windows. Since Server 2016 it seems to be the only one [I, published logs of Windows
Installer 5.00.10011, which look for this file, and no longer for the key]."""
_MSIEXEC = "msiexec.exe"
"""Its service (``/V``) and programs that it has started for a package stay for minutes after an installation [R]."""
_MSI_SERVICE = "msiserver"
_INSTALL_ARGUMENTS = re.compile(r"\s[/-](?:[ipxfaj]|package|update|uninstall)", re.IGNORECASE)
"""Arguments with which msiexec installs, repairs or removes something [V, Microsoft's page on msiexec]."""
_ARGUMENT = re.compile(r'"([^"]*)"|([^\s"]+)')
_MAY_BE_EXCHANGE = re.compile(r"^exchange|exchangeserver|languagepack|~|^[0-9a-f]+\.msi$", re.IGNORECASE)
"""Exchange's packages [V, its setup logs], and names that tell nothing: short ones, and those in Windows' cache."""
_BEGUN, _ENDED = 1040, 1042
"""Events of a transaction. Their second string is the id of the process that has asked for it [V, published events]."""
_EVENT_SECONDS = 24 * 3600


def in_progress_command(session: Session) -> str:
    """Return the command line that asks for ``IN_PROGRESS_FILE``, for callers that prefetch it with the key."""
    path = f"{session.system_root}\\{IN_PROGRESS_FILE}"
    return f"if exist {quote(path)} (echo yes) else (echo no)"


def read_installer(
    session: Session, processes: Sequence[tuple[str, int]] | None = None, problems: list[str] | None = None
) -> RunningInstaller | None:
    """Return what is installing something now. While WMI is off, only Windows Installer's mark can be seen.

    ``processes``: those of the host, if they were just read. ``problems``: receives why they cannot be read.
    """
    has_mark = has_open_installation(session)
    packages: dict[int, str] = {}
    try:
        processes = processes or session.processes()
        if programs := running_on(session, MODERN_INSTALLERS, processes):
            return {"sign": "setup", "programs": programs}
        packages = _read_msiexec_packages(session, processes)
    except Unreadable as error:
        if problems is not None:
            problems.append(error.message)
    if not all(packages.values()):
        return {"sign": "unknown_package", "programs": [_MSIEXEC]}
    if not has_mark:
        # Another product's setup may have been waiting at its last page for weeks.
        return None
    if packages and _may_own_mark(session, packages.keys()):
        return {"sign": "other_product", "programs": sorted({f"{_MSIEXEC} ({name})" for name in packages.values()})}
    return {"sign": "mark", "programs": [_MSIEXEC]}


def read_open_installation(session: Session) -> RunningInstaller | None:
    """Return the installation that Windows Installer's mark shows, for a host that reports no command lines."""
    return {"sign": "mark", "programs": [_MSIEXEC]} if has_open_installation(session) else None


def has_open_installation(session: Session) -> bool:
    """Return whether Windows Installer is at work. Its mark alone may be left from a crash."""
    with suppress(Unreadable):
        lines = [] if session.is_legacy else [in_progress_command(session)]
        answers = session.ask(lines, values=[IN_PROGRESS_KEY])
        if (
            any(output.stdout.strip() == "yes" for output in answers.outputs)
            or answers.registry.key(IN_PROGRESS_KEY).exists
        ):
            service = session.services([_MSI_SERVICE]).get(_MSI_SERVICE)
            return service is not None and service.state == "running"
    return False


def other_products_package(command_line: str) -> str:
    """Return the file name of the package in a command line of msiexec, or "" if it may be Exchange's.

    Only an .msi names its product. Exchange's updates are patches of any name, and a product code names nothing.
    """
    arguments = [quoted or plain for quoted, plain in _ARGUMENT.findall(command_line)]
    names = [PureWindowsPath(path).name for path in arguments if path.casefold().endswith((".msi", ".msp"))]
    if not names or any(name.casefold().endswith(".msp") or _MAY_BE_EXCHANGE.search(name) for name in names):
        return ""
    return names[0] if names[0].isprintable() else ""


def _read_msiexec_packages(session: Session, processes: Sequence[tuple[str, int]]) -> dict[int, str]:
    """Return ``other_products_package`` for each msiexec that was started for a package, by the id of its process."""
    if not running((image for image, _process in processes), [_MSIEXEC]):
        return {}
    return {
        process: other_products_package(command_line)
        for process, command_line in session.command_lines(_MSIEXEC).items()
        if _INSTALL_ARGUMENTS.search(command_line) and not session.is_users_process(process)
    }


def _may_own_mark(session: Session, processes: Collection[int]) -> bool:
    """Return False if the event log says that another process has begun the open installation, or cannot be read.

    Configuration Manager may begin Exchange's update, without an msiexec of its own, beside a forgotten setup.
    """
    since = session.clock.now() - _EVENT_SECONDS
    try:
        events = session.events("Application", source="MsiInstaller", ids=(_BEGUN, _ENDED), since=since, limit=1)
    except Unreadable:
        return False
    if not events or events[0].id == _ENDED:
        return True
    return any(str(process) in events[0].strings for process in processes)
