# Copyright (c) 2026 the mailops.exchange contributors
# GNU General Public License v3.0+ (see LICENSES or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Properties of a Windows host as a whole: all services, its drives, its clock, its administrators.

They are read by wmic and net, which are part of Server 2003. Windows does not translate names of classes and
properties, nor the values of StartMode and State [I, PSAppDeployToolkit compares StartMode with "Auto" in every
language]. In the output of ``net localgroup`` only the position of the rows matters. Nothing here writes.
"""

import re
from collections.abc import Iterable

from ..errors import Refused, Unreadable
from ..models import Output, Service
from ..rights import ADMINISTRATORS
from ..wmi_fields import Row, rows, services_of
from . import output as console
from .commands import command, quote
lazy from ..session import Session

_SERVICES_QUERY = ("service", "DisplayName,Name,StartMode,State")
_DRIVES_QUERY = ("logicaldisk", "DeviceID,FreeSpace")
_TIME_QUERY = ("os", "LocalDateTime")
PROCESSES = "tasklist /fo csv /nh"
BOOT_TIME = "wmic os get LastBootUpTime /value <nul"


def instances(text: str) -> list[dict[str, str]]:
    r"""Return the instances in the output of ``wmic ... get A,B /value``: property -> value.

    wmic prints the properties of an instance on separate lines, always in the same order, so a repeated property begins
    the next instance. Empty lines and carriage returns have no meaning.
    """
    rows: list[dict[str, str]] = []
    for line in console.normalise_newlines(text.replace("\0", "")).split("\n"):
        row = re.match(r"([A-Za-z]\w*)=(.*)\Z", line.strip("\r\ufeff"), re.ASCII)
        if row is None:
            continue
        if not rows or row[1] in rows[-1]:
            rows.append({})
        rows[-1][row[1]] = row[2].strip()
    return rows


def all_services(session: Session) -> dict[str, Service]:
    """Return all services by their short names, with state, start type and display name."""
    services, in_unknown_state = services_of(
        rows("Win32_Service", session.host, instances(_run_wmic(session, _SERVICES_QUERY, "services")))
    )
    if in_unknown_state:
        services |= session.services(in_unknown_state)
    if not services:
        raise Unreadable(f"{session.host} lists no services", remedy="check whether `wmic service` works on the host")
    return services


def free_space(session: Session, drive: str) -> int | None:
    """Return the free bytes of a drive, or None if it does not exist."""
    return space_of(
        rows("Win32_LogicalDisk", session.host, instances(_run_wmic(session, _DRIVES_QUERY, "drives"))), drive
    )


def space_of(disks: Iterable[Row], drive: str) -> int | None:
    """Return a drive's free bytes from the instances of Win32_LogicalDisk, or None without this drive or a disk."""
    wanted = drive_of(drive)
    return next((disk["FreeSpace"] for disk in disks if disk["DeviceID"].upper() == wanted), None)


def drive_of(path: str) -> str:
    """Return the drive of a path: ``C:\\WINDOWS`` -> ``C:``. Raises Refused for a path without one."""
    match = re.match(r"([A-Za-z]):(?:\\|\Z)", path)
    if match is None:
        raise Refused(f"{path!r} does not begin with a drive")
    return f"{match[1].upper()}:"


def local_time(session: Session) -> float:
    """Return the time of the host's clock in epoch seconds."""
    text = _run_wmic(session, _TIME_QUERY, "time")
    moment: float = Row("Win32_OperatingSystem", session.host, console.wmic_values(text))["LocalDateTime"]
    return moment


def administrators(session: Session) -> list[str] | None:
    """Return the direct members of the local administrators, or None if they are unknown."""
    where = quote(f"LocalAccount=TRUE and SID='{ADMINISTRATORS}'")
    line = command("wmic", "path", "win32_group", "where", where, "get") + " Name /value <nul"
    output = session.run(line, changes=False, timeout=120)
    return members_of(session, console.wmic_values(output.stdout).get("Name") if output.exit_code == 0 else None)


def members_of(session: Session, group: str | None) -> list[str] | None:
    """Return the direct members of a local group, or None if its name or the members are unknown."""
    return members(session.run(command("net", "localgroup", quote(group)), changes=False)) if group else None


def prefetch_lines() -> list[str]:
    """Return the lines that read processes and drives, drives as often as they are checked; for ``ask_ahead``.

    Queries whose results may contain non-ASCII characters are left out: wmic may write UTF-16 into a pipe, which is
    only readable as a whole output [V, fortra/impacket #339]. The time is left out, because it would be outdated.
    """
    return [PROCESSES, *[_wmic_line(_DRIVES_QUERY)] * 3]


def members(output: Output) -> list[str] | None:
    """Return the members in the output of ``net localgroup NAME``, or None if it has another form.

    They are between the dashed line and the last line, which says in the host's language that the command succeeded [V,
    structure].
    """
    lines = [line.strip() for line in console.normalise_newlines(output.stdout).split("\n")]
    lines = [line for line in lines if line]
    dashes = [index for index, line in enumerate(lines) if re.fullmatch(r"-{10,}", line)]
    if output.exit_code != 0 or len(dashes) != 1 or dashes[0] >= len(lines) - 1:
        return None
    return lines[dashes[0] + 1 : -1]


def _wmic_line(query: tuple[str, str]) -> str:
    # wmic reads its standard input even if it needs none, and hangs without this redirection.
    alias, properties = query
    return f"wmic {alias} get {properties} /value <nul"


def _run_wmic(session: Session, query: tuple[str, str], what: str) -> str:
    output = session.run(_wmic_line(query), changes=False, timeout=600)
    if output.exit_code != 0:
        raise Unreadable(
            f"the {what} of {session.host} cannot be read: {console.first_line(output.text)}",
            remedy=f"check whether `wmic {query[0]}` works on the host",
        )
    return output.stdout
